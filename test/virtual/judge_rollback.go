// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"fmt"
	"maps"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func (h *history) isRollback(u *seenUpgrade) bool { return h.rollouts[u.rollout].IsRollback() }

// isCorrection reports whether a rollback installs the catalog's new values instead of the previous ones.
func (h *history) isCorrection(u *seenUpgrade) bool {
	return h.isRollback(u) && h.rollouts[u.rollout].Spec.Rollback.Correction
}

// isRequested reports whether a user's Rollback action for its cluster has created a rollback.
func (h *history) isRequested(u *seenUpgrade) bool {
	for _, a := range h.actions {
		isForIt := a.Name == h.rollouts[u.rollout].Spec.Action && slices.Contains(a.Spec.Clusters, u.path())
		if isForIt && a.Spec.Verb == fleetv1.VerbRollback && a.Status.Result != fleetv1.ActionRefused {
			return true
		}
	}
	return false
}

// rollsBackUnasked finds a rollback that neither a user nor the policy has asked for.
func (h *history) rollsBackUnasked(u *seenUpgrade) string {
	switch mode := u.plannedWith.Rollback; {
	case !h.isRollback(u), h.isRequested(u), mode == fleetv1.RollbackPatches:
		return ""
	case mode == fleetv1.RollbackImages && !h.isCorrection(u):
		return ""
	}
	return "the policy does not allow that rollback"
}

// nodeSpec is what a machine is created from.
type nodeSpec struct{ version, image string }

// nodeSpecs returns the spec of a node group, and then the spec of each machine.
func (g *group) nodeSpecs() []nodeSpec {
	all := []nodeSpec{{g.version(), g.image()}}
	for _, m := range g.machines {
		all = append(all, nodeSpec{text(m, "spec", "version"), g.env.Node(m.GetName()).Image})
	}
	return all
}

func (c clusterView) nodeSpecs() map[string][]nodeSpec {
	all := map[string][]nodeSpec{}
	for _, g := range c.groups {
		all[g.object.GetName()] = g.nodeSpecs()
	}
	return all
}

// specsBefore returns what the node groups of a cluster had before the upgrades that a rollback may undo.
func (h *history) specsBefore(u *seenUpgrade) (all []nodeSpec) {
	for _, earlier := range h.upgrades {
		if earlier.clusterUID == u.clusterUID && !h.isRollback(earlier) {
			all = append(all, slices.Concat(slices.Collect(maps.Values(earlier.before))...)...)
		}
	}
	return all
}

// endsOnOtherImage finds a successful rollback that has given a node group an image which the cluster has not had before.
func (h *history) endsOnOtherImage(u *seenUpgrade) string {
	if !h.isRollback(u) || h.isCorrection(u) {
		return ""
	}
	known := h.specsBefore(u)
	for name, specs := range h.env.view(u.server, u.cluster).nodeSpecs() {
		if before := u.before[name]; len(before) == 0 || before[0] == specs[0] {
			continue
		}
		for _, spec := range specs[1:] {
			if !slices.Contains(known, spec) {
				return fmt.Sprintf("a node of %s has the image %s, which the cluster did not have before", spec.version, spec.image)
			}
		}
	}
	return ""
}

// restoresInGit reports whether a rollback has the claim, and a key has had a value in an earlier commit.
func (c clusterView) restoresInGit(name, value string) bool {
	path := FileOf(c.name)
	had := func(commit GitCommit) bool { return valuesIn(commit.files[path])[name] == value }
	ro := c.claimedRollout()
	return ro != nil && ro.Spec.Rollback != nil && slices.ContainsFunc(c.env.Git.History(path), had)
}
