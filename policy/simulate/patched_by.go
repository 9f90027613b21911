// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// A minor upgrade shares its clusters and their windows with the rollouts in Input.PatchedBy. The hub reads from their objects which
// goes first, and which has to wait for a soak of the other. This file derives that from the simulated rollouts.

func isPatchedBy(r, other *rollout) bool {
	return slices.Contains(r.in.PatchedBy, other.in.Name)
}

func areLinked(a, b *rollout) bool { return isPatchedBy(a, b) || isPatchedBy(b, a) }

func isExpedited(r *rollout) bool {
	return r.fleet.Expedite.Soak > 0 && r.now.Before(r.fleet.Expedite.Until)
}

// goesFirst reports whether a rollout has precedence over a linked one.
func goesFirst(r, other *rollout) bool {
	return cmp.Or(
		policy.CompareBools(isExpedited(r), isExpedited(other)),
		cmp.Compare(r.in.Priority, other.in.Priority),
		policy.CompareBools(isPatchedBy(r, other), isPatchedBy(other, r)),
	) > 0
}

// canStartSoon reports whether a rollout waits only for a slot, or for a window that has just opened.
func canStartSoon(why *policy.Waiting, now time.Time) bool {
	hasOpened := policy.ReasonIs(why.Reason, policy.ForWindow) && !why.Until.IsZero() && !now.Before(why.Until)
	return hasOpened || why.Reason == policy.ReasonMaxConcurrency
}

// awaitSoak lets a cluster wait while it soaks in a linked rollout. A patch waits only for the trial of the minor upgrade. In a wave of
// several clusters, the hub may wait longer, because their common soak starts with the last one.
func awaitSoak(r *rollout, theirs *rolloutCluster) {
	if !areLinked(r, theirs.rollout) || isExpedited(r) {
		return
	}
	own, c := r.byPath[theirs.path], &theirs.fleet.Clusters[theirs.index]
	if own == nil || c.Phase != policy.Succeeded || c.Wave < 0 {
		return
	}
	wave := &theirs.fleet.Waves[c.Wave]
	var soak time.Duration
	switch {
	case wave.Promoted, theirs.fleet.Stopped != "":
	case !wave.ClosedAt.IsZero() && c.EndedAt.After(wave.ClosedAt): // It has caught up, without the soak of its wave.
	case c.Trial:
		soak = theirs.fleet.Trials.Soak
	case wave.Canary, isPatchedBy(r, theirs.rollout):
		soak = wave.Soak
	}
	others, until := &r.fleet.Clusters[own.index].Others, c.EndedAt.Add(soak)
	if until.After(policy.Later(r.now, others.SoaksUntil)) {
		others.SoaksFor = theirs.in.Name
		others.SoaksUntil = until
		r.incremental = nil
		r.needsDecision = true
	}
}
