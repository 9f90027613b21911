// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// recordForRevert sets the fields of a new commit that its revert needs, unless they do not fit or a revert would lower a version.
func recordForRevert(u method.Upgrade, c *fleetv1.CommitStatus, edits []commit.Edit) {
	markers, missing := u.Repository.Markers, missingParts(u)
	if max(len(markers), len(missing)) > fleetv1.MaxMarkerChanges || gitIsBehind(u, nil) {
		return
	}
	var all []fleetv1.MarkerChange
	for _, m := range markers {
		change := fleetv1.MarkerChange{ID: markerID(m, markers), From: m.Literal(), To: m.Literal()}
		if i := slices.IndexFunc(edits, func(e commit.Edit) bool { return e.Path == m.Path && e.Line == m.Line }); i >= 0 {
			change.To = edits[i].NewLiteral()
		}
		if max(len(change.From), len(change.To)) > maxMarkedLength {
			return
		}
		all = append(all, change)
	}
	c.Edits = all
	c.Missing = missing
}

// gitIsBehind reports whether a spec has a later version than all markers after some edits, as after a user's revert that was not applied.
func gitIsBehind(u method.Upgrade, edits []commit.Edit) bool {
	versions := valuesAfter(u.Repository.Markers, edits, func(m commit.Marker) string {
		m.Value = strings.Trim(m.Value, `"'`) // A revert restores the quotes too.
		return m.Version()
	})
	status := declaredStatus(u)
	return status.ControlPlane == nil || slices.ContainsFunc(commit.DeclaredVersions(status), func(spec string) bool {
		return !slices.ContainsFunc(versions, func(marked string) bool { return marked != "" && !version.Newer(spec, marked) })
	})
}

// RevertEdits returns the changes that undo the commit of an upgrade. It overwrites no marked value that was changed since.
func (Method) RevertEdits(u method.Upgrade) (edits []commit.Edit, err error) {
	markers, changes := u.Repository.Markers, u.Object.Status.Commit.Edits
	changed := errors.New("markers were added, removed or moved since")
	if len(markers) != len(changes) {
		return nil, changed
	}
	for i, m := range markers {
		switch c := changes[i]; {
		case markerID(m, markers) != c.ID:
			return nil, changed
		case m.Literal() != c.To:
			return nil, fmt.Errorf("%s:%d was changed since", m.Path, m.Line)
		case c.From != c.To:
			edit, err := m.Restore(c.From)
			if err != nil {
				return nil, err
			}
			edits = append(edits, edit)
		}
	}
	return edits, nil
}

// hasPreviousValues reports whether all markers are as before the commit.
func hasPreviousValues(u method.Upgrade, c *fleetv1.CommitStatus) bool {
	return slices.EqualFunc(u.Repository.Markers, c.Edits, func(m commit.Marker, e fleetv1.MarkerChange) bool { return m.Literal() == e.From })
}

// withOwnRevert adds the result of the hub's revert to a pushed commit. If a user then commits the target, that commit is adopted. It
// returns nil if a user has changed the markers of a cluster that is deferred and untouched.
func withOwnRevert(u method.Upgrade, c *fleetv1.CommitStatus) *fleetv1.CommitStatus {
	r, status := u.Repository, &u.Object.Status
	switch {
	case c.Revert == nil:
		return c
	case c.Revert.Hash == "":
		c.Revert.Hash = r.Revert.Hash
		return c
	case r.At.IsZero(), len(r.Markers) == 0, cluster.Final(u.Observation.Phase):
		return c
	}
	untouched := status.Settled && c.AppliedAt == nil
	switch {
	case untouched && hasTarget(u):
		return nil
	case untouched && !hasPreviousValues(u, c) && arrivedPart(u) == "":
		return nil
	case hasTarget(u):
		c.Hash, c.Since, c.Adopted = r.Head, *fleetv1.WholeSeconds(r.At), true
		c.Revert = nil
	}
	return c
}

// observeOwnRevert completes the observation of a pushed commit.
func observeOwnRevert(u method.Upgrade, c *cluster.Commit) {
	r, stored := u.Repository, u.Object.Status.Commit
	c.Own = cluster.OwnRevert{
		Offered: stored.Proposal == nil && !r.Deleted, Enabled: r.Spec.RevertsOnTimeout(r.Guarded), Hash: stored.RevertHash(),
		CommittedAt: stored.Since.Time, Pushing: r.Pushing, NotBefore: r.Revert.NotBefore, Error: r.Revert.Error,
	}
	if c.Phase == cluster.CommitPushed {
		c.Own.Arrived = arrivedPart(u)
		c.Own.Refusal = revertRefusal(u)
	}
	if c.Own.Hash != "" { // That is known without a read.
		c.Own.Cause = stored.Revert.Cause
		c.Reverted = cmp.Or(c.Reverted, "the hub has reverted it")
	}
}

func revertRefusal(u method.Upgrade) string {
	switch spec, c := &u.Object.Spec, u.Object.Status.Commit; {
	case c.Adopted:
		return "another author has pushed it"
	case spec.Repair, len(spec.Repository.Restore) > 0:
		return "it rolls back or repairs the cluster"
	case len(c.Edits) == 0:
		return "it has no record of previous values that are safe to restore"
	case len(u.Repository.Markers) == 0: // The revert waits for a read.
		return ""
	}
	edits, err := (Method{}).RevertEdits(u)
	if err != nil {
		return err.Error()
	}
	if gitIsBehind(u, edits) {
		return "the cluster has got a later version than the revert would restore"
	}
	return ""
}

// observeToolForRevert adds the state of the GitOps tool, or the error with which its read has failed.
func observeToolForRevert(c *cluster.Commit, r *method.Repository, tool workload.Tool, err error) {
	c.Own.Enabled = r.Spec.RevertsOnTimeout(r.Guarded && tool.FollowsEachPush())
	c.Own.LikelyCause = tool.LikelyCause()
	c.Own.Refusal = cmp.Or(c.Own.Refusal, tool.MayBeApplying())
	if err != nil {
		c.Own.Refusal = cmp.Or(c.Own.Refusal, "the GitOps tool may be applying it, and its read has failed: "+err.Error())
	}
}
