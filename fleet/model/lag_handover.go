// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// A cluster has lacked a patch for three weeks when its label is removed and restored, or its policy is renamed. It is no less behind
// for that. A policy therefore keeps the lags of the clusters that leave it, and reads those of other policies for the ones that join.

// unselectedLags returns the recorded lags of the clusters that the policy no longer selects, for as long as they run the same version.
// It also keeps those of clusters that the hub has yet to read.
func (s Series) unselectedLags(current []ClusterLag) (kept []fleetv1.LagGroup) {
	recorded := value(s.Policy.Status.Lag).Groups
	if len(recorded) == 0 {
		return nil
	}
	clusters, mayAppear := s.observedByKey(), s.mayLackClusters()
	lagging := sets.New[string]()
	for _, l := range current {
		lagging.Insert(clusterKey(l.Cluster.Name))
	}
	selected := sync.OnceValue(func() map[string]*fleetv1.WorkloadCluster { return ByName(s.Selected()) })
	for _, g := range recorded {
		had, _ := release.SplitArtifact(g.Has)
		keys := slices.DeleteFunc(strings.Split(g.Clusters, ","), func(key string) bool {
			wc := clusters[key]
			switch {
			case lagging.Has(key):
				return true
			case wc == nil:
				return !mayAppear
			}
			return OldestKubelet(wc) != had || selected()[wc.Name] != nil
		})
		if len(keys) > 0 {
			g.Clusters = strings.Join(keys, ",")
			g.Unselected = true
			kept = append(kept, g)
		}
	}
	return kept
}

// inheritedLags implements release.Status.InheritedLag. Of several records, it returns the longest.
func inheritedLags(p *fleetv1.RolloutPolicy, policies []*fleetv1.RolloutPolicy) func(cluster string) release.Lag {
	follow := p.Spec.Target.Follow
	if follow == nil {
		return nil
	}
	records := sync.OnceValue(func() (all []func(string) release.Lag) {
		for _, other := range policies {
			isPeer := other.Name != p.Name && value(other.Spec.Target.Follow).Catalog == follow.Catalog
			if record := recordedLags(other); isPeer && record != nil {
				all = append(all, record)
			}
		}
		return all
	})
	return func(cluster string) (longest release.Lag) {
		for _, record := range records() {
			lag := record(cluster)
			if lag.Since.IsZero() {
				continue
			}
			if longest.Since.IsZero() || lag.Since.Before(longest.Since) {
				longest = lag
			}
		}
		return longest
	}
}
