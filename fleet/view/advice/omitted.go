// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// A policy selects all clusters, but Flux keeps applying the version of one, and would undo its upgrade. The policy omits that cluster by
// default. Its author may not know that, so the cluster requires action until someone decides how it is patched.

// omittedClusters returns an item for each policy that omits clusters without saying so. It names each cluster once.
func omittedClusters(state *hubstate.State, listed []Item) (items []Item) {
	for _, p := range state.Policies {
		// The patch policies report the clusters of a minor upgrade, and NoClusters names those of a policy that omits all.
		namesAll := func(item Item) bool {
			return item.Reason == policy.ReasonNoClusters && item.Namespace == p.Namespace && item.Policy == p.Name
		}
		if p.Spec.Clusters.ContinuouslyApplied != "" || p.HasPatchPolicies() || slices.ContainsFunc(listed, namesAll) {
			continue
		}
		s := advisor{State: state}.subjectOf(p)
		var all []Cause
		for _, wc := range OmittedByAll(state, p) {
			if !slices.ContainsFunc(items, func(item Item) bool { return item.concerns(wc) }) {
				s.clusters = append(s.clusters, unplanned(wc))
				all = append(all, Cause{wc.Path(), action(clusterOmitted, wc.Status.DeclaredBy.Name+" keeps applying its version, and would undo an upgrade", nil)})
			}
		}
		if len(all) > 0 {
			items = append(items, s.item(clusterOmitted, "policy "+s.label()+" omits "+text.Count(len(all), "cluster"), all...))
		}
	}
	return items
}

// OmittedByAll returns the clusters that a policy omits, and that no other one includes.
func OmittedByAll(state *hubstate.State, p *fleetv1.RolloutPolicy) []*fleetv1.WorkloadCluster {
	if state.Lacks(model.KindRepository) { // One of them may declare the clusters.
		return nil
	}
	omitted := state.Series(p).Omitted()
	for _, other := range state.Policies {
		if len(omitted) > 0 && other != p && other.Namespace == p.Namespace {
			included := model.ByName(state.Series(other).Selected())
			omitted = slices.DeleteFunc(omitted, func(wc *fleetv1.WorkloadCluster) bool { return included[wc.Name] != nil })
		}
	}
	return omitted
}

func acceptOmission(s subject) []Step {
	return kubectl("accept that the policy does not upgrade such clusters", "patch", []string{"rp", s.policyName},
		"--type=merge", "-p", `{"spec":{"clusters":{"continuouslyApplied":"Omit"}}}`)
}
