// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
)

func TestTransientErrorIsRetriedInTheNextWindow(t *testing.T) {
	s := newHub(t, build(fleet(1, 1), catchUp, nights(t, 4), succeeds(0, 0)))
	s.at(10 * time.Hour).writes("c1=Run")
	// The API server returns 503 in the first window. The upgrade controller reports the error and counts the attempt, but
	// attempts remain.
	s.at(11*time.Hour, is(1, "Run Progressing EngineError"), func(f *policy.Fleet) { f.Clusters[1].LastError = "503" })
	s.at(14 * time.Hour).writes("c1=Hold")
	if got := s.last.Waves[1]; got.Failed != 0 || got.Active != 1 {
		t.Errorf("a blip counts as a failure: %+v", got)
	}
	s.at(20*time.Hour, is(1, "Hold Holding OnHold")).wants("Progressing", "Progressing", "WindowClosed")
	s.at(34 * time.Hour).writes("c1=Run")
	s.at(35*time.Hour, is(1, "Run Failed MachineQuarantined")).wants("Halted", "FailureBudgetExceeded", "FailureBudgetExceeded")
}

func TestNextWaveStartsWithoutAnEvent(t *testing.T) {
	through := func() policy.Fleet {
		return build(fleet(1, 2, 2), catchUp, succeeds(0, 0), succeeds(1, 0), succeeds(2, 0))
	}
	t.Run("a restarted hub starts the next wave immediately", func(t *testing.T) {
		newHub(t, through()).writes("c3=Run")
	})
	t.Run("the wave starts at Recheck", func(t *testing.T) {
		f := build(through(), inWave(1, func(w *policy.Wave) { w.Soak = time.Hour }))
		d := policy.Decide(f, noon)
		if len(d.Intents) > 0 || !d.Recheck.Equal(noon.Add(time.Hour)) {
			t.Fatalf("recheck %s: %s", d.Recheck, d)
		}
		if got := summary(policy.Decide(f, d.Recheck)).Intents; got != "c3=Run" {
			t.Errorf("writes %q", got)
		}
	})
}

func TestExceedingTheFailureBudgetHaltsTheRollout(t *testing.T) {
	f := build(fleet(0, 10), catchUp, concurrency(2), failures(1), func(f *policy.Fleet) {
		f.Clusters = slices.Insert(f.Clusters, 0, policy.Cluster{ID: "c", Path: "a/ns/c", Member: "a", Wave: 1})
		f.Clusters = f.Clusters[:10]
		for i := range f.Clusters {
			f.Clusters[i].ID = "c" + string(rune('1'+i))
			f.Clusters[i].Path = "a/ns/" + f.Clusters[i].ID
		}
		f.HasCanaries = false
	}, succeeds(0, 0), is(1, "Withdraw Failed settled"), succeeds(2, 0), succeeds(3, 0), is(4, "Run Progressing"),
		is(5, "Run Progressing"))
	s := newHub(t, f)
	s.wants("Progressing", "Progressing", "MaxConcurrency")
	s.at(time.Minute, is(4, "Run Failed")).wants("Halted", "FailureBudgetExceeded", "FailureBudgetExceeded")
	s.writes("c5=Withdraw c6=Hold")
	if want := "a/ns/c2, a/ns/c5 failed in wave w1, whose maxFailures is 1"; !strings.HasPrefix(s.last.Message, want) {
		t.Errorf("says %q, want %q", s.last.Message, want)
	}
	if !strings.Contains(s.last.Message, "4 other clusters were not started") {
		t.Errorf("%q", s.last.Message)
	}
	s.at(2*time.Minute, is(5, "Hold Succeeded settled v1.33.9"), failures(9)).wants("Halted", "FailureBudgetExceeded",
		"FailureBudgetExceeded")
	s.writes("")
}

func TestBrieflyMissingClusterChangesNothing(t *testing.T) {
	s := newHub(t, build(fleet(1, 3), catchUp, succeeds(0, 0), is(1, "Run Progressing")))
	before := policy.Decide(s.fleet, s.now)
	seen := slices.Clone(s.fleet.Clusters)
	s.at(time.Second, func(f *policy.Fleet) { f.Clusters = slices.Delete(slices.Clone(f.Clusters), 1, 2) })
	s.wants("Progressing", "Progressing", "PlanIncomplete")
	s.writes("")
	s.at(4*time.Second, func(f *policy.Fleet) { f.Clusters = seen })
	if diff := cmp.Diff(before, s.last); diff != "" {
		t.Errorf("(-before +after):\n%s", diff)
	}
}

func TestSlotFollowsTheReportedClusterState(t *testing.T) {
	for name, tc := range map[string]struct{ found, writes string }{
		"nothing is on its machines":          {"Wait Pending", "c1=Run"},
		"it is pending and blocked":           {"Run Pending MemberUnreachable", "c1=Wait"},
		"it is at the target":                 {done, "c2=Run"},
		"it is in progress":                   {"Run Progressing", ""},
		"it was deferred":                     {"Run Deferred ClusterPaused", "c1=Wait"},
		"its deferral is confirmed":           {"Wait Deferred ClusterPaused", "c2=Run"},
		"it failed and is not cleaned up":     {"Withdraw Failed", ""},
		"it failed and nothing of it is left": {"Withdraw Failed settled", "c2=Run"},
	} {
		t.Run(name, func(t *testing.T) {
			newHub(t, build(fleet(1, 3), catchUp, failures(1), succeeds(0, 0), is(1, tc.found))).writes(tc.writes)
		})
	}
}

func TestCanariesAreNeverSkippedSilently(t *testing.T) {
	t.Run("one is removed during its upgrade", func(t *testing.T) {
		s := newHub(t, build(fleet(1, 2), catchUp))
		s.at(0, is(0, "Run Progressing"))
		s.at(time.Minute, is(0, "Run Removed")).wants("Halted", "CanaryRemoved", "CanaryRemoved")
		if len(s.started) != 1 || !strings.Contains(s.last.Message, "canary a/ns/c0 no longer exists") {
			t.Errorf("%v began: %s", s.started, s.last.Message)
		}
	})
	t.Run("one is absent from the list", func(t *testing.T) {
		f := build(fleet(1, 2), catchUp, func(f *policy.Fleet) { f.Clusters = f.Clusters[1:] })
		s := newHub(t, f)
		s.wants("Progressing", "Progressing", "PlanIncomplete")
		s.writes("")
	})
	t.Run("the plan names one that does not exist", func(t *testing.T) {
		f := build(fleet(1, 2), func(f *policy.Fleet) {
			f.Committed, f.PlanReason, f.PlanMessage = false, policy.ReasonClusterNotFound, "can-typo"
		})
		s := newHub(t, f)
		s.wants("Planning", "ClusterNotFound", "ClusterNotFound")
		s.writes("")
	})
	t.Run("all were verified at the target during planning", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 2), catchUp, func(f *policy.Fleet) { f.Verified = map[string]string{"amd64": "v1.33.9"} }))
		s.writes("c0=Run")
		if s.last.Waves[0].Phase != policy.WaveEmpty {
			t.Errorf("canaries are %s", s.last.Waves[0].Phase)
		}
	})
}

func TestWaitingRolloutCanBeCanceled(t *testing.T) {
	for name, edit := range map[string]func(*policy.Fleet){
		"for an approval":                       inWave(1, func(w *policy.Wave) { w.Approvals = 1 }),
		"for an unreachable management cluster": with(is(1, "Run Holding MemberUnreachable"), reachable(false)),
		"for a soak":                            inWave(0, func(w *policy.Wave) { w.Soak = time.Hour }),
		"for a canary deferred":                 is(0, "Wait Deferred DeferredByOwner"),
		"while it is halted":                    func(f *policy.Fleet) { f.Stopped, f.StoppedReason = "Halted", "CanaryFailed" },
	} {
		t.Run(name, func(t *testing.T) {
			s := newHub(t, build(fleet(1, 2), catchUp, succeeds(0, 0), edit))
			s.at(time.Second, func(f *policy.Fleet) { f.Cancelled = true }).wants("Cancelled", "Cancelled", "")
			for _, c := range s.fleet.Clusters {
				if c.Intent != policy.Wait && c.Intent != policy.Withdraw && !c.Phase.Ended() {
					t.Errorf("%s is still to %s", c.ID, c.Intent)
				}
			}
		})
	}
}

func TestUnknownClusterStateIsNotSuccess(t *testing.T) {
	for name, edit := range map[string]func(*policy.Fleet){
		"nothing was ever reported": func(f *policy.Fleet) { f.Clusters[2].Phase = "" },
		"it is not seen at all":     func(f *policy.Fleet) { f.Clusters = f.Clusters[:2] },
		"its controller has a phase that is not known": func(f *policy.Fleet) {
			f.Clusters[2].Phase, f.Clusters[2].Intent = "odd", policy.Run
		},
		"it is removed":        is(2, "Run Removed"),
		"it turned ineligible": is(2, "Wait Ineligible"),
	} {
		t.Run(name, func(t *testing.T) {
			s := newHub(t, build(fleet(1, 2, 1), catchUp, succeeds(0, 0), succeeds(1, 0), edit))
			if s.last.Waves[1].Succeeded != 1 || s.last.Phase == policy.PhaseSucceeded {
				t.Errorf("%s: %+v", s.last, s.last.Waves[1])
			}
			ended := name == "it is removed" || name == "it turned ineligible"
			if s.last.Waves[1].Closed != ended {
				t.Errorf("closed: %v", s.last.Waves[1].Closed)
			}
		})
	}
}

func TestClustersStayInTheirPlannedWave(t *testing.T) {
	t.Run("a cluster in progress stays in its wave", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 2, 2), catchUp, is(0, "Run Progressing"), func(f *policy.Fleet) { f.HasCanaries = false }))
		s.at(time.Minute, succeeds(0, 1)).writes("c1=Run")
		s.at(2*time.Minute, succeeds(1, 2)).writes("c2=Run")
		for i, w := range s.last.Waves {
			if w.Planned != w.Succeeded+w.Active+w.Pending+w.Failed+w.Skipped+w.Deferred {
				t.Errorf("wave %d: %+v", i, w)
			}
		}
	})
	for _, index := range []int{-1, 3, 99} {
		t.Run("a wave that does not exist is neither a panic nor a start", func(t *testing.T) {
			s := newHub(t, build(fleet(1, 2), catchUp, succeeds(0, 0), func(f *policy.Fleet) { f.Clusters[1].Wave = index }))
			s.wants("Progressing", "Progressing", "PlanIncomplete")
			s.writes("")
		})
	}
}
