// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// details returns the state of the clusters that the simulator needs in addition to the fleet.
func (r *Rollout) details() map[string]simulate.Details {
	all, clusters := make(map[string]simulate.Details, len(r.Hub.ClusterUpgrades)), model.ByName(r.Hub.WorkloadClusters)
	groups := r.unfinishedGroups()
	for i := range r.Fleet.Clusters {
		cu, work := r.Hub.ClusterUpgrades[i], r.Fleet.Clusters[i].Work
		d := simulate.Details{StartedAt: fleetv1.Instant(cu.Status.StartedAt), NodeGroups: groups[i]}
		d.Running, d.RunningSince = machinesInProgress(cu)
		if at := groupStartedAt(cu); d.Running == 0 && len(work) > 0 && work[0].Whole && !at.IsZero() { // it continues, with or without Machines
			d.Running, d.RunningSince = 1, policy.Later(at, fleetv1.Instant(cu.Status.LastProgressAt))
		}
		r.addReview(&d, cu, &r.Fleet.Clusters[i])
		for _, o := range cu.Spec.Owners {
			for _, architecture := range nodeGroup(clusters[cu.Spec.WorkloadCluster.Name], o).ByArchitecture {
				if architecture.Name != inventory.Unknown && !slices.Contains(d.Architectures, architecture.Name) {
					d.Architectures = append(d.Architectures, architecture.Name)
				}
			}
		}
		all[cu.Name] = d
	}
	return all
}

// unfinishedGroups names the items of each cluster's work. That omits the node groups without any, so where some are omitted, the
// hub's code estimates an upgrade of each group alone.
func (r *Rollout) unfinishedGroups() [][]simulate.NodeGroup {
	all := make([][]simulate.NodeGroup, len(r.Fleet.Clusters))
	single := r.Hub
	single.ClusterUpgrades = nil
	var clusterOf []int
	for i, c := range r.Fleet.Clusters {
		cu := r.Hub.ClusterUpgrades[i]
		switch {
		case len(cu.Status.Owners) > 0:
			for _, o := range cu.Status.Owners {
				if o.Done < o.Total {
					all[i] = append(all[i], simulate.NodeGroup{Kind: o.Kind, Name: o.Name})
				}
			}
		case len(c.Work) == len(cu.Spec.Owners):
			for _, o := range cu.Spec.Owners {
				all[i] = append(all[i], simulate.NodeGroup{Kind: o.Kind, Name: o.Name})
			}
		default:
			for k := range cu.Spec.Owners {
				part := *cu
				part.Spec.Owners = cu.Spec.Owners[k : k+1]
				part.Spec.Position = int32(len(clusterOf))
				single.ClusterUpgrades = append(single.ClusterUpgrades, &part)
				clusterOf = append(clusterOf, i)
			}
		}
	}
	if len(clusterOf) == 0 {
		return all
	}
	for k, c := range model.Fleet(single).Clusters {
		if i, o := clusterOf[k], single.ClusterUpgrades[k].Spec.Owners[0]; len(c.Work) > 0 {
			all[i] = append(all[i], simulate.NodeGroup{Kind: o.Kind, Name: o.Name})
		}
	}
	return all
}

// machinesInProgress counts the machines that are being upgraded, and returns when the last of them started.
func machinesInProgress(cu *fleetv1.ClusterUpgrade) (count int, since time.Time) {
	for _, m := range cu.Status.Machines {
		if m.StartedAt != nil && m.EndedAt == nil {
			count, since = count+1, policy.Later(since, m.StartedAt.Time)
		}
	}
	return count, since
}

// groupStartedAt returns when the first unfinished node group was given the target, or zero if it was not.
func groupStartedAt(cu *fleetv1.ClusterUpgrade) time.Time {
	for _, o := range cu.Status.Owners {
		if o.Done < o.Total {
			return fleetv1.Instant(o.GrantedAt)
		}
	}
	return time.Time{}
}

// nodeGroup returns the status of a node group, or an empty one if the group or its cluster was deleted.
func nodeGroup(wc *fleetv1.WorkloadCluster, o fleetv1.UpgradeOwner) *fleetv1.OwnerStatus {
	return cmp.Or(model.GroupStatus(o, wc), &fleetv1.OwnerStatus{})
}
