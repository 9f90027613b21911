// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"slices"

	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// A cluster that is created during a minor upgrade is in no plan. A user who reads that all clusters are done would delete the policy.

// policyWith returns the policy that has a rollout as its current one, or the zero value.
func (p *page) policyWith(ro Rollout) Policy {
	for _, entry := range p.Policies {
		if entry.Namespace == ro.Namespace && entry.Rollout == ro.Name {
			return entry
		}
	}
	return Policy{}
}

// without returns the paths that the plan of a rollout lacks.
func (ro Rollout) without(paths []string) []string {
	if len(paths) == 0 || ro.Plan == nil {
		return nil
	}
	planned := map[string]bool{}
	for c := range ro.Clusters {
		planned[c.Name] = !c.Deleted
	}
	return slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return planned[path] })
}

// unfinishedClusters names the clusters that have stopped midway, and those that each minor upgrade has left, unless a running rollout
// shows them.
func (p *page) unfinishedClusters() (all []string) {
	var partial []string
	for _, ro := range p.Rollouts {
		for c := range ro.Clusters {
			if c.PartiallyUpgraded && c.Stage == status.StageHolding {
				partial = append(partial, p.name(c.Namespace, c.Name))
			}
		}
	}
	if len(partial) > 0 {
		all = append(all, wrap("", "  ", "Partially upgraded: "+policy.JoinNames(partial)+"; "+policy.PartialUpgradeWarning+"."))
	}
	for _, entry := range p.Policies {
		i := slices.IndexFunc(p.Rollouts, func(ro Rollout) bool { return ro.Namespace == entry.Namespace && ro.Name == entry.Rollout })
		paths := entry.Remaining
		if i >= 0 && !p.Rollouts[i].Ended() {
			paths = p.Rollouts[i].without(paths)
		}
		if len(paths) > 0 {
			all = append(all, wrap("", "  ", "Policy "+p.name(entry.Namespace, entry.Name)+" has yet to upgrade "+policy.JoinNames(paths)+"."))
		}
	}
	return all
}
