// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package next answers when a cluster is upgraded next, across all policies. windlass explain and status, the dashboard, the annotation
// of the Cluster and the notifications all render that answer.
package next

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Upgrade is the next upgrade of a cluster.
type Upgrade struct {
	// Namespace is the namespace on the hub, and Cluster is <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	// Release is a version, such as "v1.35.6" or "v1.35.5 with a new image".
	Release string `json:"release"`
	// Policy installs it. Rollout is empty until that exists.
	Policy  string `json:"policy"`
	Rollout string `json:"rollout,omitempty"`
	// Started means that the upgrade is in progress. Continues means that it has stopped midway, and that the times say when it resumes.
	Started   bool `json:"started,omitempty"`
	Continues bool `json:"continues,omitempty"`
	// Proposal means that it starts with a pull request. The times are then those of that, because a reviewer decides when it is merged.
	Proposal bool `json:"proposal,omitempty"`
	// NotBefore is a promise: only a user or a repair starts the cluster earlier. It is zero if a Freeze or a calendar closes it for good.
	NotBefore time.Time `json:"notBefore,omitzero"`
	// Expected is an estimate of the start, or zero. Window describes its maintenance window in local time, if it has one.
	Expected time.Time `json:"expected,omitzero"`
	Window   string    `json:"window,omitempty"`
	// Expedited says who has expedited the release, and until when.
	Expedited string `json:"expedited,omitempty"`
	// Delays describe what could delay it.
	Delays []string `json:"delays,omitempty"`
	// OverrulesDeferral means that deferral.max ends before the request of the cluster owner does.
	OverrulesDeferral bool `json:"overrulesDeferral,omitempty"`

	// Planned is the same upgrade for the table of findings. Overlap is set if a policy with a higher priority selects the cluster too.
	Planned Planned  `json:"-"`
	Overlap *Overlap `json:"-"`

	// Stop is a user's refusal that has no end, such as "wave rest is rejected". It is empty if the upgrade has none.
	Stop string `json:"-"`
	// Version is the target of its first node group.
	Version string `json:"-"`
	// Opens is the start of Window, or else of the day of Expected in UTC.
	Opens time.Time `json:"-"`
	// MayOpen is like Opens, but for NotBefore. It is set only if Expected is missing because of a wait that clears by itself.
	MayOpen time.Time `json:"-"`
	// Estimating means that Expected is missing only because the hub has not stored all predictions of a new rollout yet.
	Estimating bool `json:"-"`
	// ValidUntil is when the times have to be computed again, even if no object changes.
	ValidUntil time.Time `json:"-"`

	// minor means that it changes the minor version. unapproved are the waves whose approval it awaits, which Delays ends with.
	minor      bool
	unapproved []string
	// stopped means that its rollout continues only after a user's action.
	stopped bool
	// likely ranks a catch-up that has no Expected. It is the first window after the expected end of the rollout before it.
	likely time.Time
}

// When returns the expected window, or the expected day of a cluster without a calendar. It is empty if that is unknown.
// Programs read this form in the annotation of the Cluster. People get Timing.
func (u *Upgrade) When() string {
	if u.Expected.IsZero() {
		return ""
	}
	return cmp.Or(u.Window, u.Expected.UTC().Format("Mon 2006-01-02")+" (UTC)")
}

// Timing returns the expected start for a sentence, such as "on Sat 9 Jan 02:00 UTC" or "at 14:45 UTC". It is empty if that is unknown.
// Like Describe and Brief, it uses the zone of now, and names it: the same start is on another day elsewhere.
func (u *Upgrade) Timing(now time.Time) string {
	if u.Expected.IsZero() {
		return ""
	}
	return text.At(u.Expected.In(now.Location()), now)
}

// Describe returns the answer in sentences, for an upgrade that has not started: "v1.35.8 on Sat 9 Jan 02:00 UTC, by policy prod".
func (u *Upgrade) Describe(now time.Time) string {
	answer, timing := u.Release, u.Timing(now)
	if u.Continues {
		answer = "the rest of " + answer
	}
	if timing != "" && !u.Proposal {
		answer += " " + timing
	}
	answer += ", by policy " + u.Policy
	repeatsEstimate := timing != "" && u.Expected.Sub(u.NotBefore) < time.Hour
	if u.NotBefore.After(now) && !repeatsEstimate {
		answer += ", not before " + text.When(u.NotBefore.In(now.Location()), now)
	}
	if timing != "" && u.Proposal {
		answer += ". Its pull request is expected " + timing
	}
	if len(u.Delays) > 0 {
		answer += ". It waits for " + u.Waits()
	}
	if u.Expedited != "" {
		answer += ". It is expedited " + u.Expedited
	}
	return answer + "."
}

// AwaitsApproval reports whether the upgrade needs an approval, which Expected takes for granted.
func (u *Upgrade) AwaitsApproval() bool { return len(u.unapproved) > 0 }

// Waits joins the delays. All approvals are one clause.
func (u *Upgrade) Waits() string {
	waits := u.Delays
	if n := len(u.unapproved); n > 1 {
		waves := strings.Join(u.unapproved[:n-1], ", ") + " and " + u.unapproved[n-1]
		waits = append(slices.Clone(waits[:len(waits)-n]), "the approvals of waves "+waves)
	}
	return strings.Join(waits, ", and for ")
}

// Brief returns the release and its start for a table, such as "v1.35.8, Sat 23 Jan 02:00 UTC".
func (u *Upgrade) Brief(now time.Time) string {
	switch {
	case u.Started:
		return u.Release + ", now"
	case u.Stop != "":
		return u.Release + ", but " + u.Stop
	case !u.Expected.IsZero():
		return u.Release + ", " + text.When(u.Expected.In(now.Location()), now)
	case u.NotBefore.After(now):
		return u.Release + ", from " + text.When(u.NotBefore.In(now.Location()), now)
	}
	return u.Release + ", no date"
}

// precedes reports whether an upgrade is likely to start before another one of the same cluster.
func (u *Upgrade) precedes(other *Upgrade) bool {
	if u.Started != other.Started {
		return u.Started
	}
	if u.yieldsTo(other) != other.yieldsTo(u) {
		return other.yieldsTo(u)
	}
	own, theirs := cmp.Or(u.Expected, u.likely), cmp.Or(other.Expected, other.likely)
	// An expedited release has no estimate while it is in staging, but follows within hours. A new rollout gets its estimates in minutes.
	followsSoon := u.Expedited+other.Expedited != "" || u.Estimating || other.Estimating
	if own.IsZero() != theirs.IsZero() && !followsSoon {
		return theirs.IsZero()
	}
	own, theirs = cmp.Or(own, u.NotBefore), cmp.Or(theirs, other.NotBefore)
	if own.Equal(theirs) {
		return u.Expedited != "" && other.Expedited == ""
	}
	return policy.Earlier(own, theirs).Equal(own)
}

// yieldsTo reports whether an upgrade lacks an approval, and another one is ahead for that reason. An estimate takes approvals for granted.
func (u *Upgrade) yieldsTo(other *Upgrade) bool {
	if len(u.unapproved) == 0 || len(other.unapproved) > 0 {
		return false
	}
	sharesWindow := !u.Opens.IsZero() && u.Opens.Equal(other.Opens)
	// The estimate of an unapproved minor upgrade moves on with each window, so it would overtake a patch, and then fall behind it again.
	patchIsComing := u.minor && !other.minor && !other.stopped && !other.NotBefore.IsZero()
	return sharesWindow || patchIsComing
}
