// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Someone applies an old manifest, and Cluster API replaces every machine with the previous image. No rollout has a part in that, and
// the WorkloadCluster forgets the revert once it is corrected.

// reverts returns an episode for each cluster of the policy that another client has set back.
func (o observer) reverts() (all []fleetv1.Episode) {
	reverted := o.Series
	reverted.WorkloadClusters = nil
	for _, wc := range o.WorkloadClusters {
		if wc.Status.Verified.WentBack() {
			reverted.WorkloadClusters = append(reverted.WorkloadClusters, wc)
		}
	}
	if len(reverted.WorkloadClusters) == 0 || o.Policy.HasPatchPolicies() { // Its patch policies have the same clusters.
		return nil
	}
	for _, wc := range reverted.Selected() {
		revert := wc.Status.Verified.Revert
		e := fleetv1.Episode{Kind: fleetv1.EpisodeReverted, Cluster: wc.Path(), From: revert.Time, Message: fleetv1.BoundTo(maxMessage, revert.Message)}
		if revert.Writer != nil {
			e.By = fleetv1.BoundTo(maxMessage, revert.Writer.Name)
		}
		all = append(all, e)
	}
	slices.SortFunc(all, func(a, b fleetv1.Episode) int { return cmp.Compare(a.Cluster, b.Cluster) })
	return all
}
