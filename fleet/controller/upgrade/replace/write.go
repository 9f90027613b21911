// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// started reports whether the status records a write to any node group.
func started(u method.Upgrade) bool { return stored.FirstWrite(&u.Object.Status).Started() }

// writeState returns the current state of the write that gives the group its target. hasTarget means that its spec has that.
func (g group) writeState(hasTarget bool) cluster.WriteState {
	u, state := g.upgrade, g.observed.Write
	if together(u) && !state.Started() { // It may have been added since.
		state = stored.FirstWrite(&u.Object.Status)
	}
	if u.Repository != nil {
		return stored.NextWrite(state, seeCommit(u.Object.Status.Commit, hasTarget))
	}
	return stored.NextWrite(state, g.seePatch(hasTarget))
}

// seePatch relies on the annotation that is part of each direct write.
func (g group) seePatch(hasTarget bool) stored.WriteEvent {
	switch marked := marks(g.upgrade, g.target()); {
	case marked && hasTarget:
		return stored.WritePresent
	case marked:
		return stored.WriteOverwritten
	case hasTarget:
		return stored.WriteMatching
	case g.versionWritten():
		return stored.WritePartial
	}
	return stored.WriteMissing
}

// seeCommit relies on the stored commit. It is nil before a push, and if the upgrade continues the rollout of an earlier commit.
func seeCommit(c *fleetv1.CommitStatus, hasTarget bool) stored.WriteEvent {
	switch {
	case c == nil && hasTarget:
		return stored.WriteMatching
	case c == nil, c.Hash == "":
		return stored.WriteUnknown
	case c.AppliedAt == nil:
		return stored.WriteAcknowledge
	case hasTarget:
		return stored.WritePresent
	}
	return stored.WriteOverwritten
}

// isOwn reports whether the target of the group comes from this upgrade, which announces a commit before it sends it.
func (g group) isOwn() bool { return g.observed.Write.Started() || g.observed.Replacement.Marked }

// changesClass reports whether the target has another ClusterClass than the Cluster.
func changesClass(u method.Upgrade) bool {
	has, wants := u.State.Cluster.Class, u.Object.Spec.ClusterAPI.ClusterClass
	return has != "" && wants != "" && has != wants
}
