// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// others lists the recorded clusters that are in none of the rollouts shown.
func (x *index) others(shown []Rollout) []status.RolloutCluster {
	taken := map[*fleetv1.WorkloadCluster]bool{}
	for _, ro := range shown {
		for _, cu := range x.UpgradesIn(x.Rollout(ro.Namespace, ro.Name)) {
			taken[x.ClusterOf(cu)] = true
		}
	}
	var list []status.RolloutCluster
	for _, c := range x.status.Clusters {
		if !taken[c.Object] {
			list = append(list, c.OutsideRollouts())
		}
	}
	return list
}

// covered returns the management clusters of a report's rollouts, and the report's existing clusters without duplicates.
func covered(r Report) (members map[key]bool, clusters []*status.RolloutCluster) {
	members, clusters = map[key]bool{}, pointers(r.OtherClusters)
	known := map[key]bool{}
	for _, ro := range r.Rollouts {
		for c := range ro.Clusters {
			members[key{c.Namespace, c.ManagementCluster}] = true
			if id := (key{c.Namespace, c.Name}); !known[id] && !c.Deleted {
				known[id] = true
				clusters = append(clusters, c)
			}
		}
	}
	return members, clusters
}

// sum computes the totals of a report.
func sum(r Report, clusters []*status.RolloutCluster) Fleet {
	f := Fleet{ManagementClusters: len(r.ManagementClusters)}
	for _, mc := range r.ManagementClusters {
		if mc.Reachable == string(metav1.ConditionTrue) {
			f.Reachable++
		}
	}
	release, kubelet := map[string]int{}, map[string]int{}
	for _, c := range clusters {
		for _, o := range c.Groups {
			f.Machines += add(kubelet, o.ByKubelet)
			add(release, o.ByRelease)
		}
	}
	f.ByRelease, f.ByKubelet = ranked(release), ranked(kubelet)
	for _, ro := range r.Rollouts {
		if ro.Current {
			f.Upgrades.Add(ro.Upgrades)
		}
	}
	return f
}

func add(to map[string]int, counts []status.Count) int {
	all := 0
	for _, c := range counts {
		to[c.Name] += c.Count
		all += c.Count
	}
	return all
}

// ranked sorts counts in descending order, and then by name.
func ranked(of map[string]int) []status.Count {
	list := []status.Count{}
	for _, name := range slices.Sorted(maps.Keys(of)) {
		list = append(list, status.Count{Name: name, Count: of[name]})
	}
	slices.SortStableFunc(list, func(a, b status.Count) int { return cmp.Compare(b.Count, a.Count) })
	return list
}

func pointers[T any](objects []T) (all []*T) {
	for i := range objects {
		all = append(all, &objects[i])
	}
	return all
}
