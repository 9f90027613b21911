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
	members = map[key]bool{}
	for i := range r.OtherClusters {
		clusters = append(clusters, &r.OtherClusters[i])
	}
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
	release, kubelet := map[string]int32{}, map[string]int32{}
	for _, c := range clusters {
		for _, o := range c.Groups {
			for _, count := range o.ByKubelet {
				kubelet[count.Name] += count.Count
				f.Machines += int(count.Count)
			}
			for _, count := range o.ByRelease {
				release[count.Name] += count.Count
			}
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

// ranked sorts counts in descending order, and then by name.
func ranked(of map[string]int32) []fleetv1.VersionCount {
	list := []fleetv1.VersionCount{}
	for _, name := range slices.Sorted(maps.Keys(of)) {
		list = append(list, fleetv1.VersionCount{Name: name, Count: of[name]})
	}
	slices.SortStableFunc(list, func(a, b fleetv1.VersionCount) int { return cmp.Compare(b.Count, a.Count) })
	return list
}
