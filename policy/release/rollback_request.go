// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// eu-1 has got the image ami-b, and passes all checks, but its owner finds that it is slow. The hub sees no fault, so it would never undo
// that upgrade, and the user runs windlass rollback.
//
// This file answers such a request. It finds the last upgrade that has changed the cluster, and returns the cluster to what it had before.
// If that is impossible, as after a new version with a ClusterClass, it takes a corrected image from the catalog. Otherwise it refuses,
// and names the next step. rollback_due.go has the rollbacks that the hub starts by itself.

// RequestedRollback returns the rollback or the correction that a user requests for the cluster with a path, or else a message that says
// why there is none. Unlike an automatic one, it needs no fault, and ignores spec.rollback of the policy.
func (s *State) RequestedRollback(path string) (r *Rollback, refusal string) {
	w := policy.First(s.Fleet.Selected(), func(w *Workload) bool { return w.Path == path })
	if w == nil {
		return nil, fmt.Sprintf("policy %s does not select %s", s.Status.Name, path)
	}
	// The history starts with the latest change. Rollbacks are skipped, so that a second request does not undo the first.
	history := s.timeline(w.ID).changes(w.UID)
	last := slices.IndexFunc(history, func(u *Upgrade) bool { return !s.rollout(u.Rollout).isRollback() })
	if last < 0 {
		return nil, "no Rollout that still exists has changed " + path + ", so the hub does not know what it had before"
	}
	u := history[last]
	r = &Rollback{Of: s.rollout(u.Rollout), Upgrade: u}
	if r.Of == nil {
		return nil, fmt.Sprintf("rollout %s of another policy has last changed %s", u.Rollout, path)
	}
	// A rollback that has halted or was cancelled repairs nothing, so another one may take its place.
	if other := s.lastRollbackOf(u); other != nil && other.Running && !other.wasCancelled() && other.Phase != policy.PhaseHalted {
		return nil, fmt.Sprintf("rollout %s already repairs %s: windlass explain %[2]s -n %[3]s shows what it waits for", other.Name, path, s.Policy.Namespace)
	}
	var whyNot string
	if r.To, whyNot = s.wayBack(withoutReturns(history, last, s.rollout), w, true); whyNot == "" {
		return r, ""
	}
	// The cluster cannot go back. It gets a correction, unless an earlier rollback or correction has already succeeded there.
	isRepaired := slices.ContainsFunc(history[:last], (*Upgrade).succeeded)
	if c, found := s.correctionFor(u, w); found && !isRepaired {
		return &Rollback{Of: r.Of, Upgrade: u, Correction: &c.target, Artifact: c.artifact}, ""
	}
	refusal = fmt.Sprintf("%s cannot go back, because %s", path, whyNot)
	switch {
	case r.Of.Target.hasValues() && !isRepaired:
		refusal += fmt.Sprintf(". To correct it instead, add another image for %s to the catalog, and repeat this", r.Of.Version)
	case !u.WritesVersion:
		refusal += ". Block the release, and let the next one repair the cluster (docs/tasks/roll-back.md)"
	}
	return nil, refusal + Blocks{s}.otherWayBack(u, r.To.Block)
}

// otherWayBack returns the last sentence of a refusal: the command that lifts the block on the previous release, or else the page with the
// manual steps. It is empty if neither applies, as after an in-place upgrade.
func (s Blocks) otherWayBack(u *Upgrade, block ReturnBlock) string {
	switch {
	case block.Version != "":
		command := fmt.Sprintf("windlass catalog unblock %s %s -n %s", s.Policy.Catalog, block.Version, s.Policy.Namespace)
		if block.Value != "" {
			command += " --value '" + block.Value + "'"
		}
		return ". If the blocked release is safe to install, lift the block: " + command
	case u.WritesVersion && block.Message == "":
		return ". See docs/on-call.md#go-back-by-hand"
	}
	return ""
}

// withoutReturns removes the rollbacks that have followed history[last], but keeps the corrections among them. If a cluster went from
// ami-a to ami-b and then got the correction ami-c, its way back leads through both changes, to ami-a.
func withoutReturns(history []*Upgrade, last int, rollout func(name string) *Record) []*Upgrade {
	corrections := policy.Filter(history[:last], func(u *Upgrade) bool { return rollout(u.Rollout).isCorrection() })
	return slices.Concat(corrections, history[last:])
}
