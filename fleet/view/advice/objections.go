// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/version"
)

// A step such as windlass retry continues an upgrade. If its release has been blocked since, following that advice would install it after
// all. This file finds what speaks against a step, so that the advice can say so.

// objectionTo returns the end of the sentence of a step that would install a bad artifact. It is empty for any other step.
func (s subject) objectionTo(step Step) string {
	for _, cu := range s.continuedBy(step) {
		// A refresh mostly fails for a cause on its node, and the target of a rollback has worked before.
		if !model.Traits(cu).WritesVersion || s.ownRollout().IsRollback() {
			continue
		}
		switch objection := s.objection(cu); {
		case objection == "":
		case step.Verb == "cleanup": // Its introduction names what it installs.
			return ", which " + objection
		default:
			return ". That installs " + cu.Spec.Artifact + ", which " + objection
		}
	}
	return ""
}

// continuedBy returns the upgrades whose artifacts a step installs.
func (s subject) continuedBy(step Step) []*fleetv1.ClusterUpgrade {
	switch step.Verb {
	case "retry":
		return withDistinctArtifacts(s.clusters)
	case "cleanup":
		return slices.DeleteFunc(s.stoppedChanges(), func(cu *fleetv1.ClusterUpgrade) bool { return !s.holdsTarget(cu) })
	case "restart", "resume", "promote":
		if ro := s.Rollout(s.namespace, step.Args[0]); ro != nil && !s.restartsWithNewerRelease(ro) {
			return withDistinctArtifacts(s.UpgradesIn(ro))
		}
	}
	return nil
}

func withDistinctArtifacts(upgrades []*fleetv1.ClusterUpgrade) (first []*fleetv1.ClusterUpgrade) {
	for _, cu := range upgrades {
		if !slices.ContainsFunc(first, func(other *fleetv1.ClusterUpgrade) bool { return other.Spec.Artifact == cu.Spec.Artifact }) {
			first = append(first, cu)
		}
	}
	return first
}

// objection returns what is known against the artifact of an upgrade, such as "is blocked". Its policy may have been deleted.
func (a advisor) objection(cu *fleetv1.ClusterUpgrade) string {
	deleted := &fleetv1.RolloutPolicy{Namespace: cu.Namespace}
	return a.Series(cmp.Or(a.Policy(cu.Namespace, cu.Labels[model.PolicyLabel]), deleted)).Objection(cu.Spec.Artifact, cu.Path())
}

// hasBadArtifact reports whether going back or a correction is better than continuing an upgrade.
func (a advisor) hasBadArtifact(cu *fleetv1.ClusterUpgrade) bool {
	return model.MayBlameArtifact(cu) || a.objection(cu) != ""
}

// holdsTarget reports whether releasing the holds of a cluster continues an upgrade. Its owner may have set the pools back. A hold
// warns by itself of a blocked version.
func (a advisor) holdsTarget(cu *fleetv1.ClusterUpgrade) bool {
	wc := a.ClusterOf(cu)
	hasVersion := func(h Hold) bool { return h.BlockedBy == "" && version.Same(h.Version, cu.Spec.Owners[0].Version) }
	return slices.ContainsFunc(HoldsOf(wc, a.Catalogs), hasVersion) && model.KeepsTarget(wc, cu)
}
