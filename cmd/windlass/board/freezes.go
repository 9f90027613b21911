// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// Each page shows the Freezes that concern it with the template "freezes", which also offers to thaw them.

// freezeList is the input of that template. A long list is folded, so that the page itself stays in view.
type freezeList struct {
	Open   []*status.Freeze
	Folded truncatedList[*status.Freeze]
}

func foldFreezes(all []*status.Freeze) freezeList {
	open := first(all, overviewEntries).List
	return freezeList{open, first(all[len(open):], pageSize)}
}

func thawStep(f *status.Freeze) advice.Step {
	return advice.Step{Verb: "thaw", Args: []string{f.Name}, Namespace: f.Namespace}
}

// freezesIn returns the Freezes that cover some of the clusters.
func freezesIn(fleet *status.Fleet, clusters []*status.Cluster) []*status.Freeze {
	covers := map[*status.Freeze]bool{}
	for _, c := range clusters {
		for _, f := range c.Progress.Freezes {
			covers[f] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(fleet.Freezes), func(f *status.Freeze) bool { return !covers[f] })
}

// freezesOf returns the Freezes that stop a policy in some of its clusters. The policy is nil once it is deleted.
func (s *hubView) freezesOf(p *fleetv1.RolloutPolicy) []*status.Freeze {
	selected := slices.DeleteFunc(slices.Clone(s.status.Clusters), func(c *status.Cluster) bool { return !slices.Contains(c.Policies, p) })
	return slices.DeleteFunc(freezesIn(s.status, selected), func(f *status.Freeze) bool { return len(f.Policies) > 0 && !slices.Contains(f.Policies, p.Name) })
}

// repeatsFreeze reports whether a step would create a Freeze like one that already lasts until it is thawed.
func (s *hubView) repeatsFreeze(step advice.Step) bool {
	return step.Verb == "freeze" && slices.ContainsFunc(s.Freezes, func(f *fleetv1.Freeze) bool {
		isOpenEnded := f.Spec.Until == nil && !fleetv1.Instant(f.Spec.From).After(s.status.Time)
		return isOpenEnded && f.Namespace == step.Namespace && slices.Contains(scopeFlags(f.Spec.Scope), step.Flags[0])
	})
}

// scopeFlags returns a scope as the flags of the dashboard's own Freeze buttons.
func scopeFlags(scope fleetv1.FreezeScope) (flags []string) {
	if scope.All != nil {
		flags = append(flags, "--all")
	}
	for _, name := range scope.Policies {
		flags = append(flags, "--policy="+name)
	}
	for _, path := range scope.Clusters {
		flags = append(flags, "--cluster="+path)
	}
	return flags
}
