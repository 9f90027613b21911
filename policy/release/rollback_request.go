// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// RequestedRollback returns the repair of a cluster that a user requests, or else why there is none. It needs neither a fault nor
// a setting of the policy.
func (s *State) RequestedRollback(path string) (r *Rollback, refusal string) {
	w := policy.First(s.Fleet.Selected(), func(w *Workload) bool { return w.Path == path })
	if w == nil {
		return nil, fmt.Sprintf("policy %s does not select %s", s.Status.Name, path)
	}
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
	if other := s.lastRollbackOf(u); other != nil && other.Running && !other.wasCancelled() && other.Phase != policy.PhaseHalted {
		return nil, fmt.Sprintf("rollout %s already repairs %s: windlass explain %[2]s -n %[3]s shows what it waits for", other.Name, path, s.Policy.Namespace)
	}
	var whyNot string
	if r.To, whyNot = s.wayBack(withoutReturns(history, last, s.rollout), w, true); whyNot == "" {
		return r, ""
	}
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

// otherWayBack ends a refusal with what lets the cluster of an upgrade return nevertheless.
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

// withoutReturns returns the changes of a cluster from an index on, preceded by the corrections that have followed that one.
func withoutReturns(history []*Upgrade, last int, rollout func(name string) *Record) []*Upgrade {
	corrections := policy.Filter(history[:last], func(u *Upgrade) bool { return rollout(u.Rollout).isCorrection() })
	return slices.Concat(corrections, history[last:])
}
