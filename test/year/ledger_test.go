// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"
)

// ledger is the test's own record of what people have published and decided. The judges read it instead of the hub's status.
type ledger struct {
	// releases are in the order of their publication.
	releases []*release
	// vulnerabilities is how many have been fixed so far.
	vulnerabilities int
	stops           []*stop
	causes          []*cause
	// entries are the actions of the user, and the starts outside a window.
	entries []entry
	// actions are the same actions, each with the policy, rollout or cluster that its command names.
	actions []entry
	// urgent are the repairs that the user has started outside their windows, by the name of their Rollout.
	urgent []string
	// gated means that each wave of the patch policies needs an approval. reviews are in the order of their commands.
	gated   bool
	reviews []*review
	// minor is the latest minor upgrade that the user has started.
	minor minorUpgrade
}

// review is an approval or a rejection of one wave.
type review struct {
	rollout, wave, by, reason string
	at                        time.Time
	rejects                   bool
	// unasked means that nobody has called for it, so that the previous approval of the wave stays valid.
	unasked bool
	// voidedAt is when the user has loosened a gate of its rollout, or zero.
	voidedAt time.Time
}

// approvalsAt returns the approvals of a wave that count at a time. The user is called only for a wave that has no valid one, so
// each answer replaces all earlier ones.
func (l *ledger) approvalsAt(rollout, wave string, at time.Time) (valid []*review) {
	for _, r := range l.reviews {
		if r.rollout != rollout || r.wave != wave || r.at.After(at) {
			continue
		}
		if !r.unasked {
			valid = nil
		}
		isVoid := period{from: r.voidedAt}.contains(at)
		if !r.rejects && !isVoid {
			valid = append(valid, r)
		}
	}
	return valid
}

type minorUpgrade struct {
	policy string
	to     int
	// lasts ends when Windlass reports that it has finished.
	lasts period
	// clearedAt is when the user has last let it continue, by applying its policy or with an approval.
	clearedAt time.Time
}

type stopKind string

const (
	freeze stopKind = "a Freeze"
	// A deferral lets an upgrade finish that has started.
	deferral stopKind = "a deferral"
	// A cancellation stops only the minor upgrade.
	cancellation stopKind = "a cancellation"
)

// stop is a period in which a person wants no upgrade.
type stop struct {
	period
	kind stopKind
	// cluster is nil if it covers the whole fleet.
	cluster *cluster
}

func (s *stop) covers(c *cluster) bool { return s.cluster == nil || s.cluster == c }

// isStopped reports whether a stop of one kind covers a cluster. With nil, it has to cover the whole fleet.
func (l *ledger) isStopped(c *cluster, kind stopKind, at time.Time) bool {
	return slices.ContainsFunc(l.stops, func(s *stop) bool { return s.kind == kind && s.covers(c) && s.contains(at) })
}

func (l *ledger) freezes() (all []period) {
	for _, s := range l.stops {
		if s.kind == freeze {
			all = append(all, s.period)
		}
	}
	return all
}

// period has not begun while from is zero, and has no end while until is zero.
type period struct{ from, until time.Time }

func (p period) contains(t time.Time) bool {
	if p.from.IsZero() || t.Before(p.from) {
		return false
	}
	return p.until.IsZero() || t.Before(p.until)
}

func (p period) length(now time.Time) time.Duration {
	if p.until.IsZero() {
		return now.Sub(p.from)
	}
	return p.until.Sub(p.from)
}

func within(all []period, t time.Time) bool {
	return slices.ContainsFunc(all, func(p period) bool { return p.contains(t) })
}

// covered returns how much of a period is in any of some others, in whole hours.
func covered(by []period, p period) (d time.Duration) {
	for t := p.from; t.Before(p.until) && !t.IsZero(); t = t.Add(time.Hour) {
		if within(by, t) {
			d += time.Hour
		}
	}
	return d
}
