// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"errors"
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// observeCommit compares Git with the target and with the cluster. It returns nil for a cluster that is written directly.
func observeCommit(u method.Upgrade) *cluster.Commit {
	if u.Repository == nil {
		return nil
	}
	c := observePush(u)
	observeProposal(u, c)
	return c
}

// observePush returns the state of an upgrade's commit, from its stored status and the last read of the repository. It ignores a proposal.
func observePush(u method.Upgrade) *cluster.Commit {
	r, previous := u.Repository, u.Object.Status.Commit
	c := &cluster.Commit{
		Repository: r.Name, ReadAt: r.At, Problem: r.Problem, PushError: r.PushError, Rejected: r.Rejected,
		Abandoned: r.Deleted || r.Deleting || u.Object.Spec.Skip,
	}
	if previous == nil {
		if started(u) { // It continues the rollout of an earlier commit.
			observeRevert(u, c)
		}
		if c.Reverted == "" {
			observeEdits(u, c)
		}
		return c
	}
	c.Hash, c.Since, c.SyncTimeout = previous.Hash, previous.Since.Time, u.Object.Spec.Repository.SyncTimeout.Duration
	switch state := stored.NextWrite(cluster.WriteSent, seeCommit(previous, true)); {
	case !state.Confirmed():
		c.Phase = cluster.CommitUnconfirmed
		return c
	case state.Observed():
		c.Phase, c.Since = cluster.CommitApplied, previous.AppliedAt.Time
	default:
		c.Phase, c.Missing, c.RevertedAt = cluster.CommitPushed, missingInSpecs(u), fleetv1.Instant(previous.RevertedAt)
		c.Intervening = interveningVersion(u)
		if c.Missing == "" && lacksNewTemplates(u) {
			c.Missing, c.Restores = "no node group has a new template", true
		}
		c.Missing = cmp.Or(c.Missing, missingImage(u))
	}
	observeRevert(u, c)
	observeOwnRevert(u, c)
	return c
}

func observeRevert(u method.Upgrade, c *cluster.Commit) {
	if edits, err := fill(u.Repository.Markers, u.Object, declaredStatus(u)); err != nil {
		c.Problem = commit.Refusal(c.Repository, err)
	} else if len(edits) > 0 {
		c.Reverted = fmt.Sprintf("%s:%d has %.100q instead of %q", edits[0].Path, edits[0].Line, edits[0].Value, edits[0].To)
	}
}

// observeEdits finds out whether a commit is due.
func observeEdits(u method.Upgrade, c *cluster.Commit) {
	if len(u.Repository.Markers) == 0 {
		return
	}
	switch edits, err := (Method{}).PlannedEdits(u); {
	case err != nil:
		c.Problem = commit.Refusal(c.Repository, err)
	case len(edits) > 0 && u.Repository.Deleting:
		c.Problem = commit.Refusal(c.Repository, errors.New("it is being deleted"))
	case len(edits) > 0:
		c.Phase, c.Announced, c.Problem = cluster.CommitDue, isAnnounced(u, edits), u.Repository.ReadOnly
	case missingInSpecs(u) != "":
		c.Problem = commit.Refusal(c.Repository, errors.New("all marked values have the target, but "+missingInSpecs(u)+"; check the markers and the GitOps tool"))
	}
}

// missingInSpecs describes a version, class or variable that is not that of the target; empty if there is none.
func missingInSpecs(u method.Upgrade) string {
	c, t := u.State.Cluster, u.Object.Spec.ClusterAPI
	for _, p := range u.Groups {
		g := group{upgrade: u}
		if g.NodeGroup, g.observed = u.ObserveGroup(p); !g.observed.Present || g.observed.Gone || g.versionWritten() {
			continue
		}
		if c.Class != "" {
			return "the Cluster has version " + c.TopologyVersion
		}
		return g.ID() + " has version " + g.Version
	}
	if changesClass(u) {
		return "the Cluster has ClusterClass " + c.Class
	}
	if changes, err := u.State.VariableChanges(t); err != nil {
		return err.Error()
	} else if len(changes) > 0 {
		return fmt.Sprintf("variable %s is %s", changes[0].Label(), changes[0].From)
	}
	return ""
}

// missingImage describes a node group whose machine template lacks an image of the target; empty if there is none.
func missingImage(u method.Upgrade) string {
	for _, g := range u.State.Groups {
		if (group{NodeGroup: g, upgrade: u}).lacksImages() {
			return "the machine template of " + g.ID() + " lacks the new image"
		}
	}
	return ""
}

// interveningVersion finds a version that the topology got between the push and its sync, for example from a commit that was reverted
// too late.
func interveningVersion(u method.Upgrade) string {
	topology := u.State.Cluster.TopologyVersion
	for _, p := range u.Groups {
		g := group{upgrade: u}
		g.NodeGroup, g.observed = u.ObserveGroup(p)
		isPool := g.observed.Present && !g.observed.Gone && g.observed.Role != cluster.ControlPlane
		if isPool && !g.versionWritten() && version.Newer(topology, g.Version) {
			return topology
		}
	}
	return ""
}

// awaitsCommit reports whether all node groups count as outdated, because the hub cannot tell which of them a commit changes.
func awaitsCommit(u method.Upgrade) bool {
	c := u.Observation.Replacement.Commit
	if c == nil || c.Phase != cluster.CommitNone {
		return c != nil && c.Phase != cluster.CommitApplied
	}
	// Machines that are being replaced must stay stoppable while the repository is unreachable.
	return !started(u) && len(u.Object.Spec.ClusterAPI.MarkedValues()) > 0 && !hasUsableMarkers(u, c)
}

// keepsAnnouncement reports whether an upgrade that ends leaves a commit behind that may still be applied.
func keepsAnnouncement(u method.Upgrade) bool {
	c := u.Observation.Replacement.Commit
	if _, pending := u.State.PendingCommit(); !pending || c == nil {
		return false
	}
	if c.Phase == cluster.CommitApplied { // After a rollback, the tool may apply it again.
		return c.Reverted == "" && (c.Missing != "" || u.Observation.Replacement.Reverted != "")
	}
	return announcedInGit(u) || mayBeOnBranch(u, c) || c.Revert == cluster.RevertBlocked
}

func hasUsableMarkers(u method.Upgrade, c *cluster.Commit) bool {
	return len(u.Repository.Markers) > 0 && c.Problem.Reason == ""
}

// mayBeOnBranch reports whether a commit was sent, and is not known to have been reverted.
func mayBeOnBranch(u method.Upgrade, c *cluster.Commit) bool {
	reverted := u.Observation.Reason == policy.ReasonChangedByOther || u.Observation.Recovery.Last.Reason == policy.ReasonWriteReverted
	return c.Phase >= cluster.CommitUnconfirmed && c.Reverted == "" && !reverted
}
