// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/sample"
)

// repairKind is how a broken cluster has come back.
type repairKind string

const (
	undone    repairKind = "undone"
	aborted   repairKind = "aborted"
	corrected repairKind = "corrected"
)

// repairs counts the repairs of a kind. longest is timed from when the repair was possible, without the Freeze.
type repairs struct {
	count   int
	longest time.Duration
}

// verdictTime is how long the hub may watch a broken cluster before it repairs that.
const verdictTime = 3 * time.Hour

func TestASeasonWithBadMonthlyPatches(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, tc := range map[string]struct {
		spec seasonSpec
		want map[repairKind]int
	}{
		"with a ClusterClass, and a correction that fails too": {
			seasonSpec{delivery: withVariable, weeks: 7, badBuilds: map[int]flaw{1: {damage: neverBoots}, 2: {damage: neverReady}}},
			map[repairKind]int{corrected: 1},
		},
		"without one": {
			seasonSpec{delivery: withImages, weeks: 7, controlPlane: 3, badBuilds: map[int]flaw{1: {damage: neverBoots}, 2: {damage: breaksApplication, tier: production}}},
			map[repairKind]int{aborted: 1, corrected: 1},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tc.spec.cadence = patchInterval
			tc.spec.staging = 2
			tc.spec.production = 2
			s := newSeason(t, tc.spec)
			s.live()
			s.judgeCalm()
			s.calls.requireOnePerCause()
			got := map[repairKind]int{}
			for kind, r := range s.repairs {
				got[kind] = r.count
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				s.object("the repairs (-want +got):\n%s", diff)
			}
		})
	}
}

// recordRepair notes that a broken cluster has only ready nodes with good images again.
func (s *season) recordRepair(c *cluster) {
	now := s.now()
	notReady := func(node string) bool { return !s.NodeState(node).Ready }
	if c.brokenBy == nil || !c.exists.until.IsZero() || now.Before(c.damagedUntil) || s.hasFlaw(c) || slices.ContainsFunc(s.nodesOf(c), notReady) {
		return
	}
	s.note("  %s is back", c.name)
	kind, since := s.expectedRepair(c)
	if build, _ := s.buildsIn(c); kind == corrected && build < slices.Index(s.builds, c.brokenBy) {
		s.object("%s was rolled back without evidence against its image", c.name)
	}
	if build, _ := s.buildsIn(c); build >= 0 && s.builds[build].at.After(c.brokenBy.at) {
		for n := len(c.reached) - 1; n >= 0 && c.reached[n].After(c.brokenAt); n-- {
			c.corrected[n] = true
		}
	}
	if c.brokenBy.damage != corruptsData && !since.IsZero() {
		took := now.Sub(since) - covered(s.freezes(), period{since, now})
		s.repairs[kind] = repairs{s.repairs[kind].count + 1, max(s.repairs[kind].longest, took)}
	}
	s.endCauses(badImage, c.name)
	c.brokenBy = nil
}

// expectedRepair returns what brings a broken cluster back, and since when that is possible. The time is zero until a correction
// is published.
func (s *season) expectedRepair(c *cluster) (repairKind, time.Time) {
	switch {
	case c.brokeFrom == c.brokenBy.version && s.isEvidence(c):
		return undone, c.brokenAt
	case s.canAbort(c):
		return aborted, c.brokenAt
	}
	for _, b := range s.builds {
		if b.version == c.brokenBy.version && b.at.After(c.brokenBy.at) && !b.affects(c.tier, c.member) {
			return corrected, policy.Later(c.brokenAt, b.at)
		}
	}
	return corrected, time.Time{}
}

// isEvidence reports whether the damage allows a rollback: a new machine has failed, or the application of a canary or a trial has broken
// before its pass.
func (s *season) isEvidence(c *cluster) bool {
	b := c.brokenBy
	if b.damage == breaksApplication || b.damage == corruptsData {
		return c.wentFirst[slices.Index(s.builds, b)] && b.delay < afterSoak
	}
	return b.delay == 0
}

// canAbort reports whether no Node has got the new patch of a broken cluster, and its control plane can lose the stuck machine.
func (s *season) canAbort(c *cluster) bool {
	keepsQuorum := c.brokenBy.damage == neverBoots && s.controlPlane >= 3
	return s.delivery == withImages && (keepsQuorum || c.brokenBy.damage == getsNoInstance)
}

// judgeRepair requires that a broken cluster is back when the first window closes in which it can go back, or has a correction. If it
// is broken for longer than a day, a person must have been called.
func (s *season) judgeRepair(c *cluster) {
	if c.brokenBy == nil {
		return
	}
	now := s.now()
	if kind, since := s.expectedRepair(c); !since.IsZero() {
		due := policy.Later(policy.Later(since.Add(reactionTime), c.brokenAt.Add(verdictTime)), c.damagedUntil)
		if s.windows(c, period{due, now.Add(-windowLasts)}) > 0 {
			s.object("%s is still broken after the first window in which it could be %s", c.name, kind)
		}
	}
	called := func(x *cause) bool {
		return len(x.calls) > 0 && (x.build == c.brokenBy || x.contains(now) && slices.Contains(x.clusters, c))
	}
	unseen := covered(s.periodsOf(hubOutage, unreachable), period{c.brokenAt, now})
	if now.Sub(c.brokenAt)-unseen > day+windowLasts && !slices.ContainsFunc(s.causes, called) {
		s.object("%s has been broken for more than a day, and no person was called", c.name)
	}
}
