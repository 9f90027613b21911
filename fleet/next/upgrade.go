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
	// Warnings are about what a user may not expect.
	Warnings []Warning `json:"warnings,omitempty"`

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
}

const dayLayout, timeLayout = "Mon 2006-01-02", "Mon 2006-01-02 15:04 MST"

// When returns the expected window, or the expected day of a cluster without a calendar. It is empty if that is unknown.
func (u *Upgrade) When() string {
	if u.Expected.IsZero() {
		return ""
	}
	return cmp.Or(u.Window, u.Expected.UTC().Format(dayLayout)+" (UTC)")
}

// Describe returns the answer in sentences, for an upgrade that has not started.
func (u *Upgrade) Describe(now time.Time) string {
	text := u.Release + ", by policy " + u.Policy
	if u.Continues {
		text = "the rest of " + text
	}
	if u.NotBefore.After(now) {
		text += ", not before " + u.NotBefore.UTC().Format(timeLayout)
	}
	switch {
	case u.Expected.IsZero():
	case u.Proposal:
		text += ". Its pull request is expected at about " + u.Expected.UTC().Format(timeLayout)
	default:
		text += ". It is expected to start at about " + u.Expected.UTC().Format(timeLayout)
	}
	if u.Window != "" {
		text += ", in the window " + u.Window
	}
	if len(u.Delays) > 0 {
		text += ". It waits for " + u.Waits()
	}
	if u.Expedited != "" {
		text += ". It is expedited " + u.Expedited
	}
	return text + "."
}

// Waits joins the delays. All approvals are one clause.
func (u *Upgrade) Waits() string {
	waits := u.Delays
	if n := len(u.unapproved); n > 1 {
		waves := strings.Join(u.unapproved[:n-1], ", ") + " and " + u.unapproved[n-1]
		waits = append(slices.Clone(waits[:len(waits)-n]), "the approvals of waves "+waves)
	}
	return strings.Join(waits, ", and for ")
}

// Brief returns the release and its day for a table, such as "v1.35.8, Sat 23 Jan".
func (u *Upgrade) Brief(now time.Time) string {
	short := func(t time.Time) string {
		if t.UTC().Truncate(day).Equal(now.UTC().Truncate(day)) {
			return t.UTC().Format("15:04Z")
		}
		return t.UTC().Format("Mon 2 Jan")
	}
	switch {
	case u.Started:
		return u.Release + ", now"
	case !u.Expected.IsZero():
		return u.Release + ", " + short(u.Expected)
	case u.NotBefore.After(now):
		return u.Release + ", from " + short(u.NotBefore)
	}
	return u.Release + ", no date"
}

// precedes reports whether an upgrade is likely to start before another one of the same cluster.
func (u *Upgrade) precedes(other *Upgrade) bool {
	if u.Started != other.Started {
		return u.Started
	}
	// An estimate takes approvals for granted, but the other upgrade does not wait for them.
	sharesWindow := !u.Opens.IsZero() && u.Opens.Equal(other.Opens)
	if waits, otherWaits := len(u.unapproved) > 0, len(other.unapproved) > 0; sharesWindow && waits != otherWaits {
		return otherWaits
	}
	// An expedited release has no estimate while it is in staging, but follows within hours. A new rollout gets its estimates in minutes.
	if u.Expected.IsZero() != other.Expected.IsZero() && u.Expedited+other.Expedited == "" && !u.Estimating && !other.Estimating {
		return other.Expected.IsZero()
	}
	own, theirs := cmp.Or(u.Expected, u.NotBefore), cmp.Or(other.Expected, other.NotBefore)
	return !own.Equal(theirs) && policy.Earlier(own, theirs).Equal(own)
}
