// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// With minAge: 72h, v1.35.6 is published on Monday and v1.35.7 on Wednesday. On Thursday a policy starts v1.35.6: waiting for the newest
// release would patch nothing while releases come often. A snap channel can install only its newest release, so such a policy has to wait
// until Saturday.
//
// This file chooses the newest release that has qualified. If none has, it finds the one that is expected first, and why that waits.

// Release is a release of one minor version that a policy may follow.
type Release struct {
	Version   string
	FirstSeen time.Time
	Blocked   bool
	// BlockedValue is set, as NAME=VALUE, if only that is blocked and not the version.
	BlockedValue string
	// Verified is when the followed policy verified the release, or zero if it has not.
	Verified time.Time
	// TimeoutAt is when it no longer waits for that verification, or zero if that is not known. TimeoutHeld then explains why, if
	// the wait has a timeout.
	TimeoutAt   time.Time
	TimeoutHeld string
	// Retained identifies its values if the catalog has replaced and retained them. It is empty for the current ones.
	Retained string
	// Suspended has a reason if the followed policy has evidence against it.
	Suspended policy.Waiting
	// Overridden explains why a rollout of the followed policy has succeeded without verifying the release, if one has.
	Overridden string
	// Confirmed is when its source was last read; zero if it does not depend on a source.
	Confirmed time.Time
	// Ahead means that only some architectures have it. It is never a target, but a channel installs it on those.
	Ahead bool
	// Awaits then names the architectures whose build is late, if that is the cause.
	Awaits string
	// Missing describes the values that it lacks, and ValuesSince is when its values last changed.
	Missing     string
	ValuesSince time.Time
	// NewValues means that its values are newer than the last rollout, although its version is not. Restored means that an earlier one has verified
	// the current ones, or that a user has accepted them, so that the release does not wait.
	NewValues, Restored bool
	// ExpeditedUntil is how long minAge is waived for it.
	ExpeditedUntil time.Time
}

// follows reports whether the release is a new target after a rollout of a version.
func (r Release) follows(last string) bool {
	return last == "" || r.NewValues || version.CompareReleases(r.Version, last) > 0
}

func (r Release) hasTimedOut(now time.Time) bool {
	return !r.TimeoutAt.IsZero() && !now.Before(r.TimeoutAt)
}

func (r Release) label() string {
	if r.ValuesSince.IsZero() {
		return r.Version
	}
	if r.Retained != "" {
		return r.Version + " with its earlier values"
	}
	return r.Version + " with its current values"
}

// Following holds the rules by which a policy selects its next release.
type Following struct {
	// After is the policy that must have verified a release, if any.
	After  string
	MinAge time.Duration
	// OnlyNewest is true if only the newest release can be installed, as with a snap channel.
	OnlyNewest bool
}

// Next returns the newest release after last that may start now. If there is none, it returns the one that is expected first,
// and the reason for the wait. Both are empty if no release is left.
func (f Following) Next(releases []Release, last string, now time.Time) (next string, why policy.Waiting) {
	chosen, why := f.Choose(releases, last, now)
	return chosen.Version, why
}

// Choose returns the newest release after last that may start now, or else the one that is expected first, with its wait. Releases may
// have the same version; the caller lists the one with the newest values first.
func (f Following) Choose(releases []Release, last string, now time.Time) (next Release, why policy.Waiting) {
	releases = slices.SortedStableFunc(slices.Values(releases), func(a, b Release) int { return version.CompareReleases(b.Version, a.Version) })
	if next, why = f.chooseComplete(slices.Clone(releases), last, now); next.Version != "" {
		return next, why
	}
	for _, r := range releases {
		if r.Awaits != "" && !r.Blocked && r.follows(last) {
			return r, policy.Waiting{Reason: policy.ReasonArchitectureLate, Message: "the snap store does not have " + r.Version + " for " + r.Awaits + " yet"}
		}
	}
	return next, why
}

// chooseComplete chooses among the releases that all architectures have. They must be sorted, the newest first.
func (f Following) chooseComplete(releases []Release, last string, now time.Time) (next Release, why policy.Waiting) {
	var ahead []Release
	all := releases
	releases = slices.DeleteFunc(slices.Clone(all), func(r Release) bool { return r.Ahead })
	if f.OnlyNewest {
		releases, ahead = releases[:min(1, len(releases))], slices.DeleteFunc(all, func(r Release) bool { return !r.Ahead })
	}
	for _, r := range releases {
		if !r.follows(last) {
			continue
		}
		switch w := f.waitForAll(r, ahead, now); {
		case w.Reason == "":
			return r, w
		case r.Blocked && why.Reason == "":
			why = w
		case !r.Blocked && (next.Version == "" || comesFirst(r, w, next, why)):
			next, why = r, w
		}
	}
	return next, why
}

// comesFirst reports whether a waiting release is reported rather than another one. Missing values may never be added, so a
// complete release comes first. Among the others, one whose values are due does.
func comesFirst(r Release, w policy.Waiting, other Release, otherWait policy.Waiting) bool {
	complete, otherComplete := r.Missing == "", other.Missing == ""
	switch {
	case complete != otherComplete:
		return complete
	case otherWait.Reason == policy.ReasonValueMissing:
		return false
	}
	return w.Reason == policy.ReasonValueMissing || endsSooner(w, otherWait)
}

// endsSooner reports whether one wait is expected to end before another one.
func endsSooner(a, b policy.Waiting) bool {
	return !a.Until.IsZero() && (b.Until.IsZero() || a.Until.Before(b.Until))
}

// waitForAll returns the longest wait of a release and of those that its channel installs on other architectures.
func (f Following) waitForAll(r Release, ahead []Release, now time.Time) policy.Waiting {
	longest := f.wait(r, now)
	for _, other := range ahead {
		w := f.wait(other, now)
		longer := longest.Reason == "" || !longest.Until.IsZero() && (w.Until.IsZero() || w.Until.After(longest.Until))
		if w.Reason != "" && longer {
			longest = w
			longest.Message += "; the channel installs it on some architectures"
		}
	}
	return longest
}

// wait reports missing values as the reason only when nothing else is left, because an image is built after its release.
func (f Following) wait(r Release, now time.Time) policy.Waiting {
	w := f.waitExceptForValues(r, now)
	switch {
	case r.Blocked, r.Missing == "":
		return w
	case w.Reason == "":
		return policy.Waiting{Reason: policy.ReasonValueMissing, Message: r.Missing}
	}
	w.Message += "; " + r.Missing + " yet"
	return w
}

// ageOf returns the time from which minAge counts, and what happened then.
func (f Following) ageOf(r Release) (since time.Time, event string) {
	since, event = r.FirstSeen, "was first seen"
	if f.After != "" && !r.Verified.IsZero() {
		since, event = policy.Later(r.FirstSeen, r.Verified), "was verified by policy "+f.After
	}
	if f.MinAge > 0 && r.ValuesSince.After(since) {
		since, event = r.ValuesSince, "got its current values"
		if r.Retained != "" {
			event = "got its next values"
		}
	}
	return since, event
}

func (f Following) waitExceptForValues(r Release, now time.Time) policy.Waiting {
	if now.Before(r.ExpeditedUntil) {
		f.MinAge = 0
	}
	since, event := f.ageOf(r)
	switch until := since.Add(f.MinAge); {
	case r.BlockedValue != "":
		return policy.Waiting{Reason: policy.ReasonNoNewerVersion, Message: r.BlockedValue + " of " + r.Version + " is blocked, and there is no newer release"}
	case r.Blocked:
		return policy.Waiting{Reason: policy.ReasonNoNewerVersion, Message: r.Version + " is blocked, and there is no newer release"}
	case r.Suspended.Reason != "":
		return r.Suspended
	case r.Restored:
	case f.After != "" && r.Verified.IsZero() && !r.hasTimedOut(now):
		return f.notVerified(r, until)
	case now.Before(until):
		return policy.Waiting{
			Reason: policy.ReasonVersionTooNew, Until: until, Message: fmt.Sprintf("%s %s less than %s ago (minAge)", r.Version, event, text.Duration(f.MinAge)),
		}
	case f.MinAge > 0 && !r.Confirmed.IsZero() && r.Confirmed.Before(until):
		return policy.Waiting{
			Reason:  policy.ReasonVersionNotConfirmed,
			Message: r.Version + " has reached minAge, and starts once its source has been read again, or it has accepted: true in the catalog",
		}
	}
	return policy.Waiting{}
}

// notVerified returns the wait for the followed policy. oldEnough is when the release reaches minAge without a verification.
func (f Following) notVerified(r Release, oldEnough time.Time) policy.Waiting {
	w := policy.Waiting{Reason: policy.ReasonVersionNotVerified, Message: fmt.Sprintf("policy %s has not verified %s", f.After, r.label())}
	switch {
	case r.Overridden != "":
		w.Message += ": " + r.Overridden
	case r.TimeoutHeld != "":
		w.Message += "; afterTimeout waits while " + r.TimeoutHeld
	case !r.TimeoutAt.IsZero():
		w.Until = policy.Later(r.TimeoutAt, oldEnough)
		w.Message += "; without a result, this policy tries it at " + w.Until.UTC().Format(time.RFC3339) + " (afterTimeout)"
	}
	return w
}
