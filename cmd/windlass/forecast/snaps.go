// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// inPlace iterates over the planned in-place upgrades with their clusters.
func (r *Rollout) inPlace(yield func(*fleetv1.ClusterUpgrade, *fleetv1.WorkloadCluster) bool) {
	clusters := model.ByName(r.Hub.WorkloadClusters)
	for _, cu := range r.Hub.ClusterUpgrades {
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		if wc != nil && cu.Spec.Ineligible == nil && model.Traits(cu).InstallsSnap && !yield(cu, wc) {
			return
		}
	}
}

// refreshes states which clusters are refreshed by revision, and why the others are not. Only a followed channel has that choice.
func (r *Rollout) refreshes() []string {
	if !followsChannel(r.Policy.Spec.Target) {
		return nil
	}
	v := r.Hub.Rollout.Spec.Target.Version
	var found term.Groups
	for cu, wc := range r.inPlace {
		cause := ""
		switch {
		case cu.Spec.Snap == nil:
			cause = cmp.Or(r.Hub.WhyByChannel(r.Policy, v, wc), "the revisions of this release have not been read from the snap store")
		case !cu.Spec.Snap.ByRevision:
			cause = cmp.Or(r.Hub.WhyByChannel(r.Policy, v, wc), "the running rollout was planned that way")
		}
		found.Add(wc.Path(), describeRefresh(cause))
	}
	return found.Lines(policy.JoinNames)
}

// nextRefreshes is refreshes for a policy that has no release to install.
func (s *Series) nextRefreshes() []string {
	p := s.chosen()
	if !followsChannel(p.Spec.Target) || isMinorPolicy(p) || slices.ContainsFunc(s.steps, func(step *seriesStep) bool { return step.Policy == p }) {
		return nil
	}
	var found term.Groups
	for _, wc := range s.seriesOf(p).Selected() {
		if model.SupportsInPlace(wc) {
			found.Add(wc.Path(), describeRefresh(s.state.WhyByChannel(p, "", wc)))
		}
	}
	return found.Lines(policy.JoinNames)
}

func followsChannel(t fleetv1.Target) bool { return t.Follow != nil && t.Channel != nil }

func describeRefresh(causeOfChannel string) string {
	if causeOfChannel == "" {
		return "refreshed by revision, because the snap is held. The release stays installable if its channel moves on."
	}
	return "refreshed by channel, because " + causeOfChannel + ". A cluster starts only while the channel offers the release."
}
