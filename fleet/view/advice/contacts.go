// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// Contact is a team or person that the annotation fleet.windlass.dev/contact of some Clusters names.
type Contact struct {
	// Name is written by a cluster owner. Show it as text, never as a link or markup.
	Name string `json:"name"`
	// Clusters are the sorted paths of its clusters among those of the item.
	Clusters []string `json:"clusters"`
}

// withContacts adds to each item the contacts of the clusters that it names.
func withContacts(s *hubstate.State, items []Item) []Item {
	if len(items) == 0 {
		return items
	}
	type cluster struct{ namespace, path string }
	contactOf := map[cluster]string{}
	for _, wc := range s.WorkloadClusters {
		if wc.Status.Contact != "" {
			contactOf[cluster{wc.Namespace, wc.Path()}] = wc.Status.Contact
		}
	}
	for i := range items {
		item := &items[i]
		clustersOf := map[string][]string{}
		for _, path := range namedClusters(s, *item) {
			if name, found := contactOf[cluster{item.Namespace, path}]; found {
				clustersOf[name] = append(clustersOf[name], path)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(clustersOf)) {
			item.Contacts = append(item.Contacts, Contact{Name: name, Clusters: clustersOf[name]})
		}
	}
	return items
}

// namedClusters returns the sorted paths of the clusters that an item is about.
func namedClusters(s *hubstate.State, item Item) []string {
	paths := item.clusters()
	switch item.Kind {
	case "WorkloadCluster":
		paths = append(paths, item.Name)
	case "Rollout":
		// A halt may name the cluster that has failed only in its message.
		if ro := s.Rollout(item.Namespace, item.Name); ro != nil && ro.Status.Phase == fleetv1.RolloutHalted {
			for _, failed := range ro.Status.Failing {
				paths = append(paths, failed.Name)
			}
		}
	}
	for _, hold := range item.CausedHolds {
		paths = append(paths, hold.Cluster)
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}
