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
	for i := range r.Fleet.Clusters {
		cu, work := r.Hub.ClusterUpgrades[i], r.Fleet.Clusters[i].Work
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		d := simulate.Details{StartedAt: fleetv1.Instant(cu.Status.StartedAt), NodeGroups: r.unfinishedGroups(cu, wc, work)}
		d.Running, d.RunningSince = machinesInProgress(cu)
		if at := groupStartedAt(cu); d.Running == 0 && len(work) > 0 && work[0].Whole && !at.IsZero() { // it continues, with or without Machines
			d.Running, d.RunningSince = 1, policy.Later(at, fleetv1.Instant(cu.Status.LastProgressAt))
		}
		r.addReview(&d, cu, &r.Fleet.Clusters[i])
		for _, o := range cu.Spec.Owners {
			for _, architecture := range nodeGroup(wc, o).ByArchitecture {
				if architecture.Name != inventory.Unknown && !slices.Contains(d.Architectures, architecture.Name) {
					d.Architectures = append(d.Architectures, architecture.Name)
				}
			}
		}
		all[cu.Name] = d
	}
	return all
}

// unfinishedGroups names the items of a cluster's work, which omits the node groups that have nothing left to do.
func (r *Rollout) unfinishedGroups(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, work []policy.Work) (all []simulate.NodeGroup) {
	for _, o := range cu.Status.Owners {
		if o.Done < o.Total {
			all = append(all, simulate.NodeGroup{Kind: o.Kind, Name: o.Name})
		}
	}
	if len(cu.Status.Owners) > 0 {
		return all
	}
	for k, o := range cu.Spec.Owners {
		if len(work) == len(cu.Spec.Owners) || wc == nil || hasWork(r.Hub, *cu, wc, k) {
			all = append(all, simulate.NodeGroup{Kind: o.Kind, Name: o.Name})
		}
	}
	return all
}

// hasWork reports whether the hub would start an upgrade that had only its k-th node group.
func hasWork(h model.Hub, cu fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, k int) bool {
	h.WorkloadClusters = []*fleetv1.WorkloadCluster{wc}
	cu.Spec.Owners = cu.Spec.Owners[k : k+1]
	role, _ := model.NextGroup(h, &cu)
	return role != ""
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
