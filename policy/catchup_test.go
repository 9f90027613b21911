// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

// afterCanary returns a fleet with a successful canary, followed by pending waves of two clusters and one cluster.
func afterCanary(edits ...func(*policy.Fleet)) policy.Fleet {
	return build(build(fleet(1, 2, 1), catchUp, succeeds(0, 0)), edits...)
}

// withoutSuccess returns a fleet without any success: a wave of three whose first cluster was removed, and a wave of one.
func withoutSuccess(edits ...func(*policy.Fleet)) policy.Fleet {
	return build(build(fleet(0, 3, 1), catchUp, is(0, "Wait Removed")), edits...)
}

// catchUpFor limits the catch-up period.
func catchUpFor(d time.Duration) func(*policy.Fleet) {
	return func(f *policy.Fleet) { f.CatchUpFor = d }
}

func counts(w policy.WaveState) [4]int { return [4]int{w.Planned, w.Succeeded, w.Deferred, w.Pending} }

func TestClusterDeferredByItsOwnerMovesToCatchUp(t *testing.T) {
	s := newHub(t, afterCanary(is(1, "Wait Deferred DeferredByOwner")))
	s.writes("c2=Run")
	s.at(time.Minute, succeeds(2, 1)).writes("c3=Run")
	if diff := cmp.Diff([4]int{2, 1, 1, 0}, counts(s.last.Waves[1])); diff != "" || !s.last.Waves[1].Closed {
		t.Errorf("the wave is complete without it: planned, succeeded, deferred, pending (-want +got):\n%s", diff)
	}
	s.at(2*time.Minute, is(1, "Wait Pending"), func(f *policy.Fleet) { f.Clusters[1].Reason = "" }).writes("")
	if diff := cmp.Diff([4]int{1, 0, 0, 1}, counts(s.last.Waves[3])); diff != "" {
		t.Errorf("it belongs to catch-up (-want +got):\n%s", diff)
	}
	s.at(3*time.Minute, succeeds(3, 3))
	s.wants("CatchingUp", "CatchingUp", "")
	s.writes("c1=Run")
	s.at(4*time.Minute, succeeds(1, 4)).wants("Succeeded", "Succeeded", "")
	if diff := cmp.Diff([4]int{2, 1, 1, 0}, counts(s.last.Waves[1])); diff != "" {
		t.Errorf("what the wave was stays true (-want +got):\n%s", diff)
	}
	if s.last.Message != "4 of 4 clusters succeeded" {
		t.Errorf("%q", s.last.Message)
	}
}

func TestClusterThatRecoversBeforeItsWaveClosesStartsInThatWave(t *testing.T) {
	s := newHub(t, afterCanary(is(1, "Wait Deferred DeferredByOwner")))
	s.at(time.Minute, is(2, "Run Progressing"), is(1, "Wait Pending")).wants("Progressing", "Progressing", "MaxConcurrency")
	s.at(2*time.Minute, succeeds(2, 2), func(f *policy.Fleet) { f.Clusters[1].Reason = "" }).writes("c1=Run")
	if s.last.Current != "w1" {
		t.Errorf("in %s", s.last.Current)
	}
}

func TestClosedWaveStaysClosed(t *testing.T) {
	s := newHub(t, afterCanary(succeeds(1, 0), succeeds(2, 0)))
	s.writes("c3=Run")
	s.at(time.Minute, func(f *policy.Fleet) { f.Clusters = append(f.Clusters[:1:1], f.Clusters[2:]...) })
	if s.last.Current != "w2" || !s.last.Waves[1].Closed {
		t.Errorf("back in %s: %+v", s.last.Current, s.last.Waves[1])
	}
	s.wants("Progressing", "Progressing", "PlanIncomplete")
}

func TestDeferredClusterDoesNotCountAsSuccess(t *testing.T) {
	t.Run("a fully deferred wave completes after an earlier success", func(t *testing.T) {
		s := newHub(t, afterCanary(is(1, "Wait Deferred DeferredByOwner"), is(2, "Wait Deferred MemberUnreachable")))
		s.writes("c3=Run")
		s.at(time.Minute, succeeds(3, 1))
		if got := s.last.Waves[3]; got.Deferred != 2 {
			t.Errorf("catch-up: %+v", got)
		}
	})
	t.Run("the first success is always waited for", func(t *testing.T) {
		s := newHub(t, withoutSuccess(is(1, "Wait Deferred DeferredByOwner"), is(2, "Wait Deferred MemberUnreachable")))
		s.wants("Progressing", "Progressing", "NoSuccessYet")
		s.at(time.Minute, is(2, "Wait Pending"), func(f *policy.Fleet) { f.Clusters[2].Reason = "" }).writes("c2=Run")
	})
	t.Run("clusters left after catch-up are not upgraded", func(t *testing.T) {
		s := newHub(t, afterCanary(succeeds(2, 1), succeeds(3, 1), is(1, "Wait Deferred MemberUnreachable"), catchUpFor(time.Hour)))
		s.at(time.Minute).wants("CatchingUp", "CatchingUp", "MemberUnreachable")
		if !s.last.Recheck.Equal(noon.Add(time.Hour)) {
			t.Errorf("looks again at %s", s.last.Recheck)
		}
		s.at(time.Hour-1).wants("CatchingUp", "CatchingUp", "MemberUnreachable")
		s.at(time.Hour).wants("CompletedWithFailures", "ClustersNotUpgraded", "")
		if want := "3 of 4 upgraded; a/ns/c1 was deferred"; s.last.Message != want {
			t.Errorf("says %q, want %q", s.last.Message, want)
		}
		s.at(2*time.Hour, is(1, "Wait Pending")).wants("CompletedWithFailures", "ClustersNotUpgraded", "")
	})
}

func TestDeferredCanaryBlocksTheRollout(t *testing.T) {
	s := newHub(t, build(fleet(2, 1), catchUp, is(0, "Wait Deferred DeferredByOwner"), func(f *policy.Fleet) {
		f.Clusters[0].Message = "hold: month's end"
	}))
	s.wants("Progressing", "Progressing", "CanaryDeferred")
	s.writes("")
	if w := s.last.Waiting; !w.RequiresAction || !strings.Contains(w.Message, "a/ns/c0") || !strings.Contains(w.Message, "month's end") {
		t.Errorf("waiting is %+v", w)
	}
	s.at(time.Minute, is(0, "Wait Deferred MemberUnreachable"))
	if s.last.Waiting.RequiresAction {
		t.Error("what is silent comes back without an act")
	}
	s.at(time.Hour, is(0, "Wait Pending"), func(f *policy.Fleet) { f.Clusters[0].Reason = "" }).writes("c0=Run")
}

func TestAddedAndRemovedClustersDoNotAbortTheRollout(t *testing.T) {
	s := newHub(t, build(fleet(0, 3), catchUp, func(f *policy.Fleet) { f.HasCanaries = false }, is(0, done)))
	s.at(0, is(1, "Run Progressing"))
	s.at(time.Minute, is(2, "Wait Removed"), func(f *policy.Fleet) {
		f.Clusters = append(f.Clusters, policy.Cluster{ID: "d", Path: "a/ns/d", Member: "a", Wave: 2})
	}).wants("Progressing", "Progressing", "")
	if got := s.last.Waves[1]; got.Planned != 3 || got.Succeeded != 1 || got.Skipped != 1 || got.Active != 1 {
		t.Errorf("%+v", got)
	}
	s.at(2*time.Minute, succeeds(1, 2)).wants("CatchingUp", "CatchingUp", "")
	s.writes("d=Run")
	if !s.last.Waves[1].Closed {
		t.Error("the wave is not complete with a and b")
	}
}

func TestCompletionConsidersEveryWaveAndPreservesItsCounts(t *testing.T) {
	timedOut := func() policy.Fleet {
		return build(fleet(0, 2, 1), catchUp, waveDeadline(1, time.Hour), continueAfterDeadline(1), succeeds(0, 0), is(1, "Run Progressing"),
			catchUpFor(24*time.Hour), concurrency(2), func(f *policy.Fleet) { f.HasCanaries = false })
	}
	s := newHub(t, timedOut())
	s.at(time.Hour).writes("c2=Run")
	s.at(2*time.Hour, succeeds(2, 120)).wants("CatchingUp", "CatchingUp", "")
	if got := s.last.Waves[3]; got.Active != 1 || got.Planned != 1 {
		t.Errorf("what timed out is in flight still: %+v", got)
	}
	s.at(3*time.Hour, is(1, "Run Failed"), func(f *policy.Fleet) { f.Clusters[1].EndedAt = noon.Add(3 * time.Hour) })
	s.wants("Halted", "FailureBudgetExceeded", "FailureBudgetExceeded")
	if want := "a/ns/c1 failed in wave catch-up, whose maxFailures is 0"; !strings.HasPrefix(s.last.Message, want) {
		t.Errorf("says %q, want %q", s.last.Message, want)
	}

	for name, tc := range map[string]struct {
		ends   func(*policy.Fleet)
		phase  policy.Phase
		reason string
	}{
		"it recovers": {succeeds(1, 180), "Succeeded", "Succeeded"},
		"it fails within the budget of the last wave": {
			with(is(1, "Withdraw Failed settled"), func(f *policy.Fleet) { f.Clusters[1].EndedAt = noon.Add(3 * time.Hour) }),
			"CompletedWithFailures", "FailuresWithinBudget",
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHub(t, build(timedOut(), inWave(3, func(w *policy.Wave) { w.MaxFailures = 1 })))
			s.at(time.Hour)
			s.at(2*time.Hour, succeeds(2, 120))
			s.at(3*time.Hour, tc.ends).wants(tc.phase, tc.reason, "")
			if got := s.last.Waves[1]; got.Deferred != 1 || got.Succeeded != 1 || got.Failed != 0 {
				t.Errorf("that it timed out is not to be seen: %+v", got)
			}
		})
	}
	t.Run("the last wave is done, an earlier one is not: not complete", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 2, 1), catchUp, succeeds(0, 0), is(1, "Run Progressing"), succeeds(2, 0),
			func(f *policy.Fleet) { f.HasCanaries = false }))
		s.wants("Progressing", "Progressing", "")
	})
}

func TestExpiredCatchUpLetsClustersInProgressFinish(t *testing.T) {
	s := newHub(t, afterCanary(succeeds(2, 0), succeeds(3, 0), is(1, "Wait Deferred MemberUnreachable"), catchUpFor(time.Hour), func(f *policy.Fleet) {
		f.Clusters = append(f.Clusters, policy.Cluster{ID: "d", Path: "a/ns/d", Member: "a", Wave: 3})
	}))
	s.writes("d=Run")
	s.at(time.Minute, is(4, "Run Progressing"))
	s.at(time.Hour, is(1, "Wait Pending"), func(f *policy.Fleet) { f.Clusters[1].Reason = "" })
	s.wants("CatchingUp", "CatchingUp", "CatchingUp")
	s.writes("")
	s.at(2*time.Hour, succeeds(4, 120)).wants("CompletedWithFailures", "ClustersNotUpgraded", "")
}

func TestFrozenClusterMovesToCatchUp(t *testing.T) {
	frozen := func(f *policy.Fleet) {
		f.Freezes = []policy.Freeze{{Name: "c1", Clusters: map[string]bool{"c1": true}, Until: noon.Add(time.Hour)}}
	}
	s := newHub(t, afterCanary(frozen))
	s.writes("c2=Run")
	s.at(time.Minute, succeeds(2, 1)).writes("c3=Run")
	if !s.last.Recheck.Equal(noon.Add(time.Hour)) {
		t.Errorf("looks again at %s", s.last.Recheck)
	}
	if diff := cmp.Diff([4]int{2, 1, 1, 0}, counts(s.last.Waves[1])); diff != "" {
		t.Errorf("planned, succeeded, deferred, pending (-want +got):\n%s", diff)
	}
	s.at(2*time.Minute, succeeds(3, 2)).wants("CatchingUp", "CatchingUp", "Frozen")
	s.at(time.Hour).writes("c1=Run")
	t.Run("a freeze of all stops the wave itself", func(t *testing.T) {
		s := newHub(t, afterCanary(succeeds(2, 1), func(f *policy.Fleet) { f.Freezes = []policy.Freeze{{Name: "all", All: true}} }))
		s.wants("Progressing", "Progressing", "Frozen")
		if s.last.Current != "w1" {
			t.Errorf("in %s", s.last.Current)
		}
	})
}

func TestWaveAwaitsApprovalOnlyWhileAClusterCouldStart(t *testing.T) {
	gated := inWave(1, func(w *policy.Wave) { w.Approvals = 1 })
	s := newHub(t, afterCanary(gated))
	s.wants("AwaitingApproval", "AwaitingApproval", "AwaitingApproval")
	s.at(time.Minute, is(1, "Run Progressing"), is(2, "Run Progressing")).wants("Progressing", "Progressing", "")
	soaks := inWave(0, func(w *policy.Wave) { w.Soak = time.Hour })
	newHub(t, afterCanary(gated, soaks)).wants("Progressing", "Soaking", "Soaking")
}

// A cluster owner can defer an upgrade until a given time or indefinitely.
func TestRolloutReportsWhenAClusterWaitExpires(t *testing.T) {
	ends := func(i int, minutes int) func(*policy.Fleet) {
		return func(f *policy.Fleet) { f.Clusters[i].Until = noon.Add(time.Duration(minutes) * time.Minute) }
	}
	acts := func(i int) func(*policy.Fleet) { return func(f *policy.Fleet) { f.Clusters[i].RequiresAction = true } }
	recovering := func(i int, since time.Duration) func(*policy.Fleet) {
		return func(f *policy.Fleet) {
			f.Recovers = true
			set(f, i, "Wait Deferred ClusterUnhealthy")
			f.Clusters[i].Since = noon.Add(-since)
		}
	}
	canary := func(edits ...func(*policy.Fleet)) policy.Fleet {
		return build(build(fleet(1, 1), catchUp, is(0, "Wait Deferred DeferredByOwner")), edits...)
	}
	wave := func(second string, edits ...func(*policy.Fleet)) policy.Fleet {
		return build(withoutSuccess(is(1, "Wait Deferred DeferredByOwner"), is(2, second)), edits...)
	}
	last := func(edits ...func(*policy.Fleet)) policy.Fleet {
		return build(afterCanary(is(1, "Wait Deferred DeferredByOwner"), succeeds(2, 0), succeeds(3, 0)), edits...)
	}
	for name, tc := range map[string]struct {
		fleet policy.Fleet
		want  string
	}{
		"a canary":                        {canary(ends(0, 60)), "CanaryDeferred until 2026-12-01T13:00:00Z"},
		"a canary without an expiry":      {canary(), "CanaryDeferred act"},
		"a past expiry is ignored":        {canary(ends(0, 0)), "CanaryDeferred act"},
		"a canary in another rollout":     {canary(is(0, "Wait Deferred ClaimedByOther")), "CanaryDeferred"},
		"an unhealthy canary":             {canary(is(0, "Wait Deferred ClusterUnhealthy")), "CanaryDeferred act"},
		"a wave that may recover":         {wave("Wait Deferred ClusterPaused", recovering(1, time.Hour)), "NoSuccessYet until 2026-12-01T13:00:00Z"},
		"a wave that stays unhealthy":     {wave("Wait Deferred ClusterPaused", recovering(1, 2*time.Hour)), "NoSuccessYet act"},
		"a fully deferred wave":           {wave("Wait Deferred MemberUnreachable", ends(1, 60)), "NoSuccessYet until 2026-12-01T13:00:00Z"},
		"the earlier of two expiries":     {wave("Wait Deferred DeferredByOwner", ends(1, 60), ends(2, 30)), "NoSuccessYet until 2026-12-01T12:30:00Z"},
		"an event ends one wait":          {wave("Wait Deferred MemberUnreachable", acts(1)), "NoSuccessYet"},
		"both require action":             {wave("Wait Deferred ClusterPaused", acts(1)), "NoSuccessYet act"},
		"in catch-up":                     {last(ends(1, 60)), "DeferredByOwner until 2026-12-01T13:00:00Z"},
		"in catch-up, action is required": {last(acts(1)), "DeferredByOwner act"},
		"a blocked pending cluster": {
			build(afterCanary(succeeds(2, 0), is(1, "Wait Pending ForeignUpgrade")), ends(1, 5)), "ForeignUpgrade until 2026-12-01T12:05:00Z",
		},
	} {
		t.Run(name, func(t *testing.T) {
			d := policy.Decide(tc.fleet, noon)
			if got := short(*d.Waiting); got != tc.want {
				t.Errorf("%q, want %q", got, tc.want)
			}
			if !d.Waiting.Until.IsZero() && !d.Recheck.Equal(d.Waiting.Until) {
				t.Errorf("looks again at %s", d.Recheck)
			}
			checkStable(t, tc.fleet, noon)
		})
	}
}

func TestARolloutDoesNotSucceedWhileUpgradesOfClosedWavesAreMissing(t *testing.T) {
	f := build(fleet(1, 1), catchUp, func(f *policy.Fleet) { f.Clusters, f.Waves[0].ClosedAt, f.Waves[1].ClosedAt = nil, noon, noon })
	if d := policy.Decide(f, noon); d.Ended || d.Waiting == nil || d.Waiting.Reason != policy.ReasonPlanIncomplete {
		t.Errorf("%s: %s; waiting for %+v", d, d.Message, d.Waiting)
	}
}

func TestARetryOfAHaltedRolloutStartsAfterCatchUpHasExpired(t *testing.T) {
	closed := time.Unix(1_800_000_000, 0)
	f := policy.Fleet{
		Committed: true, Members: map[string]policy.Member{"": {Ready: true, Upgrade: true}},
		Stopped: policy.PhaseHalted, StoppedReason: policy.ReasonRetrying, CatchUpFor: time.Hour,
		Waves: []policy.Wave{{Name: "rest", Planned: 3, MaxConcurrency: 2, ClosedAt: closed}, {Name: "catch-up", MaxConcurrency: 2, CatchUp: true}},
		Clusters: []policy.Cluster{
			{ID: "a", Intent: policy.Run, Phase: policy.Succeeded, Settled: true, EndedAt: closed},
			{ID: "b", Retries: 1},
			{ID: "c"},
		},
	}
	if d := policy.Decide(f, closed.Add(2*time.Hour)); len(d.Intents) != 1 || d.Intents[0] != (policy.IntentChange{ID: "b", Intent: policy.Run}) {
		t.Errorf("want only b to start, got %s", d.String())
	}
	f.Clusters[1] = policy.Cluster{ID: "b", Retries: 1, Phase: policy.Deferred, Reason: policy.ReasonCommitRefused, Since: closed}
	if d := policy.Decide(f, closed.Add(2*time.Hour)); d.Waiting == nil || !d.Waiting.RequiresAction {
		t.Errorf("a blocked retry requires no action: %s", d.String())
	}
	f.Clusters[1] = policy.Cluster{ID: "b", Retries: 1, Intent: policy.Run, Phase: policy.Succeeded, Settled: true, EndedAt: closed.Add(2 * time.Hour)}
	if d := policy.Decide(f, closed.Add(3*time.Hour)); d.Reason != policy.ReasonClustersNotUpgraded {
		t.Errorf("want the end without c, got %s", d.String())
	}
}
