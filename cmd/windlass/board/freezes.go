// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// Each page shows the Freezes that concern it with the template "freezes", which also offers to thaw them.

func foldFreezes(all []*status.Freeze) foldedList[*status.Freeze] {
	return fold(first(all, pageSize), overviewEntries)
}

func thawStep(f *status.Freeze) advice.Step {
	return advice.Step{Verb: "thaw", Args: []string{f.Name}, Namespace: f.Namespace}
}

// freezesIn returns the Freezes that cover some of the clusters.
func freezesIn(fleet *status.Fleet, clusters []*status.Cluster) []*status.Freeze {
	return slices.DeleteFunc(slices.Clone(fleet.Freezes), func(f *status.Freeze) bool {
		return !slices.ContainsFunc(clusters, func(c *status.Cluster) bool { return slices.Contains(c.Progress.Freezes, f) })
	})
}

// freezesOf returns the Freezes that stop a policy in some of its clusters. The policy is nil once it is deleted.
func (s *hubView) freezesOf(p *fleetv1.RolloutPolicy) []*status.Freeze {
	selected := slices.DeleteFunc(slices.Clone(s.status.Clusters), func(c *status.Cluster) bool { return !slices.Contains(c.Policies, p) })
	return slices.DeleteFunc(freezesIn(s.status, selected), func(f *status.Freeze) bool { return len(f.Policies) > 0 && !slices.Contains(f.Policies, p.Name) })
}

// repeatsFreeze reports whether a step would create a Freeze like one that already lasts until it is thawed.
func (s *hubView) repeatsFreeze(step advice.Step) bool {
	return step.Verb == "freeze" && slices.ContainsFunc(s.Freezes, func(f *fleetv1.Freeze) bool {
		flag, name, _ := strings.Cut(step.Flags[0], "=")
		scope := f.Spec.Scope
		hasScope := map[string]bool{"--all": scope.All != nil, "--policy": slices.Contains(scope.Policies, name), "--cluster": slices.Contains(scope.Clusters, name)}
		isOpenEnded := f.Spec.Until == nil && !fleetv1.Instant(f.Spec.From).After(s.status.Time)
		return isOpenEnded && f.Namespace == step.Namespace && hasScope[flag]
	})
}
