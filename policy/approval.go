// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
)

// A wave gets its two approvals on Monday, and its clusters start over several days. On Tuesday a user makes an edit that changes the
// digest of the plan. If approvals were counted only when the wave opens, its remaining clusters would start with settings that no one
// has approved. They are therefore counted before each start, and only for the current digest. A rejection works the other way round:
// once it has counted, it outlasts a change of the digest, or an edit of the policy would remove it.

// artifactsNamed is how many artifacts of a wave a message names.
const artifactsNamed = 3

// approvals returns the users who approved a wave, and a wait if it is rejected or needs more approvals. Approvals are
// checked before each start, so an expired approval or a changed plan blocks the next cluster. gate has the number of approvals.
func (s *rolloutSnapshot) approvals(w *wave, gate *Wave) (given []string, why *Waiting) {
	needed := gate.ApprovalsNeeded()
	if needed <= 0 && !s.hasKeptRejection() {
		return nil, nil
	}
	var rejected *Approval
	latest := s.latestApprovals(w.Name, s.decisionTime)
	for i := range latest {
		switch a := &latest[i]; {
		case needed <= 0 && !a.Kept:
		case !a.Rejected:
			given = append(given, a.By)
		case rejected == nil:
			rejected = a
		}
	}
	switch {
	case rejected != nil:
		why = wait(ReasonApprovalRejected, "%s rejected wave %s%s", cmp.Or(rejected.By, rejected.Name), w.Name, s.valuesNote(w))
		if rejected.Reason != "" {
			why.Message += ": " + rejected.Reason
		}
	case len(given) < needed:
		why = wait(ReasonAwaitingApproval, "wave %s has %d of %d approvals for plan %s%s", w.Name, len(given), needed,
			ShortDigest(s.Digest), s.valuesNote(w))
		why.Message += describeMissingApprovals(gate, given, s.requesterMissing())
		if s.Caveat != "" {
			why.Message += "; warning: " + s.Caveat
		}
	}
	return given, why
}

// describeMissingApprovals continues the message of a wave that has too few approvals.
func describeMissingApprovals(gate *Wave, given []string, requesterMissing bool) (details string) {
	if len(given) > 0 {
		details += ": from " + strings.Join(given, ", ")
	}
	if requesterMissing {
		details += "; no approval is valid until the policy sets spec.change.requestedBy"
	}
	if len(given) >= gate.Approvals {
		details += fmt.Sprintf("; ManagementCluster %s requires %d (minApprovals)", gate.MinApprovalsOf, gate.ApprovalsNeeded())
	}
	if gate.ApprovalsLowered {
		details += "; the lower count in the policy applies from the next rollout"
	}
	return details
}

// valuesNote names the artifacts of a wave in parentheses, so that approvers can tell two images of one version apart. It is empty if
// they have no values.
func (s *rolloutSnapshot) valuesNote(w *wave) string {
	if w.valuesNote != nil {
		return *w.valuesNote
	}
	var names []string
	for i := range s.Clusters {
		c := &s.Clusters[i]
		if c.Wave == w.index && ParseArtifact(c.Artifact).Values != "" && !slices.Contains(names, c.Artifact) {
			names = append(names, c.Artifact)
		}
	}
	note := ""
	if len(names) > 0 {
		note = " (" + text.Abbreviate(names, artifactsNamed) + ")"
	}
	w.valuesNote = &note
	return note
}

// ApprovalsNeeded returns how many distinct users must approve before a cluster of the wave starts.
func (w *Wave) ApprovalsNeeded() int { return max(w.Approvals, w.MinApprovals) }

// ShortDigest abbreviates a digest for messages. Only the full digest identifies a plan.
func ShortDigest(digest string) string { return digest[:min(len(digest), 12)] }

// unapproved returns a wait if the wave that the cluster was planned for is not approved, even if the cluster starts outside
// that wave.
func (s *rolloutSnapshot) unapproved(c *Cluster) *Waiting {
	if c.Wave < 0 || c.Wave >= len(s.waves) {
		return nil
	}
	w := &s.waves[c.Wave]
	_, why := s.approvals(w, s.strictestGate(w))
	// Only a trial needs the approvals of the canaries. Any other cluster needs just those of its wave.
	if why != nil && why.Reason == ReasonAwaitingApproval && !s.wouldTry(c) {
		_, why = s.approvals(w, w.Wave)
	}
	return why
}

// strictestGate returns a wave with the most approvals that one of its clusters needs: a trial needs as many as the canaries.
func (s *rolloutSnapshot) strictestGate(w *wave) *Wave {
	if s.Trials.Approvals <= w.Approvals {
		return w.Wave
	}
	if w.gate == nil {
		w.gate = w.Wave
		if s.expectsTrial(w) {
			w.gate = new(*w.Wave)
			w.gate.Approvals = s.Trials.Approvals
		}
	}
	return w.gate
}

// expectsTrial reports whether a cluster that was planned for a wave is a trial, or is likely to become one.
func (s *rolloutSnapshot) expectsTrial(w *wave) bool {
	triedEarlier := map[*artifact]bool{}
	for i := range s.Clusters {
		switch c := &s.Clusters[i]; {
		case c.Wave == w.index && c.Trial:
			return true
		case c.final() || !s.wouldTry(c):
		case c.Wave == w.index && (!triedEarlier[s.artifacts.of(c)] || c.Urgent != nil || c.Retries > 0):
			return true
		case c.Wave >= s.current && c.Wave < w.index:
			triedEarlier[s.artifacts.of(c)] = true
		}
	}
	return false
}

// awaitedApproval returns a wait if no pending cluster of the current wave can start for lack of approvals.
func (s *rolloutSnapshot) awaitedApproval() *Waiting {
	w := s.wave()
	_, why := s.approvals(w, s.strictestGate(w))
	if why == nil || w.pending == 0 {
		return nil
	}
	lacking := false
	for _, c := range w.all() {
		switch {
		case !c.notStarted():
		case s.unapproved(c) != nil:
			lacking = true
		case s.untried(c) == nil:
			return nil
		}
	}
	if !lacking {
		return nil
	}
	return why
}

// Requested reports whether a user requested the change, in which case their approval does not count.
func (f *Fleet) Requested(by string) bool {
	return by == f.RequestedBy || slices.Contains(f.RequestedBefore, by)
}

func (f *Fleet) requesterMissing() bool { return f.RequestedBy == "" && !f.RequesterOptional }

// latestApprovals returns each author's newest approval or rejection that counts for a wave, sorted by author. If the newest entry
// has ended, it is dropped and no older one takes its place.
func (f *Fleet) latestApprovals(wave string, m *decisionTime) []Approval {
	var all []Approval
	for _, a := range f.Approvals {
		if a.Wave == wave && f.accepts(&a) {
			all = append(all, a)
		}
	}
	slices.SortStableFunc(all, func(x, y Approval) int {
		// A rejection sorts before an approval with the same timestamp.
		return cmp.Or(strings.Compare(x.By, y.By), y.At.Compare(x.At), CompareBools(y.Rejected, x.Rejected), strings.Compare(x.Name, y.Name))
	})
	all = slices.CompactFunc(all, func(x, y Approval) bool { return x.By == y.By })
	return slices.DeleteFunc(all, func(a Approval) bool {
		m.recheckAt(a.ExpiresAt)
		switch {
		case !a.ExpiresAt.IsZero() && !m.now.Before(a.ExpiresAt):
			return true
		case a.Rejected:
			return f.isWithdrawn(&a)
		}
		return f.requesterMissing()
	})
}

// accepts reports whether an Approval applies to the plan. An approval must be verified, and must not come from a requester. A
// rejection counts regardless, so that the check fails closed.
func (f *Fleet) accepts(a *Approval) bool {
	if a.Rejected {
		return a.Kept || a.Digest == f.Digest
	}
	return a.Digest == f.Digest && a.Verified && a.By != "" && !f.Requested(a.By)
}

// isWithdrawn reports whether the author of a rejection has approved its wave since. That approval need not count itself: its plan may
// have changed again, or its author may have become a requester by correcting the policy.
func (f *Fleet) isWithdrawn(rejection *Approval) bool {
	return slices.ContainsFunc(f.Approvals, func(a Approval) bool {
		return !a.Rejected && a.Verified && a.By == rejection.By && a.Wave == rejection.Wave && a.At.After(rejection.At)
	})
}

// keptRejections returns the names of the rejections that have counted, and that still block a wave.
func (f *Fleet) keptRejections(wave string, m *decisionTime) (names []string) {
	if !f.hasKeptRejection() {
		return nil
	}
	for _, a := range f.latestApprovals(wave, m) {
		if a.Kept {
			names = append(names, a.Name)
		}
	}
	return names
}

func (f *Fleet) hasKeptRejection() bool {
	return slices.ContainsFunc(f.Approvals, func(a Approval) bool { return a.Kept })
}
