// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// waveDeadline gives a wave a deadline.
func waveDeadline(i int, after time.Duration) func(*policy.Fleet) {
	return inWave(i, func(w *policy.Wave) { w.Deadline = after })
}

// continueAfterDeadline lets a rollout continue after the deadline of a wave.
func continueAfterDeadline(i int) func(*policy.Fleet) {
	return inWave(i, func(w *policy.Wave) { w.DeadlineContinue = true })
}

// nights applies a calendar to all clusters that opens daily at 22:00 UTC for the given number of hours.
func nights(t *testing.T, hours int) func(*policy.Fleet) {
	t.Helper()
	calendar, _, err := window.Compile(window.Spec{
		Windows: []window.Recurrence{{Schedule: "0 22 * * *", Duration: time.Duration(hours) * time.Hour}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return func(f *policy.Fleet) {
		f.Calendars = map[string]policy.Calendar{"nights": {Name: "nights", Hours: calendar}}
		for i := range f.Clusters {
			f.Clusters[i].Calendars = []string{"nights"}
		}
	}
}

func reachable(yes bool) func(*policy.Fleet) {
	return func(f *policy.Fleet) {
		f.Members["a"] = policy.Member{Ready: yes, Upgrade: true, Since: noon.Add(40 * time.Minute)}
	}
}

func TestCanaryTimeoutHaltsTheRollout(t *testing.T) {
	t.Run("a canary exceeds 30m although the next wave may take 4h", func(t *testing.T) {
		s := newHub(t, build(fleet(1, 6), catchUp, waveDeadline(0, 30*time.Minute), waveDeadline(1, 4*time.Hour)))
		s.writes("c0=Run")
		s.at(0, is(0, "Run Progressing"))
		if s.last.Waves[0].DeadlineRuns != true || !s.last.Waves[0].DeadlineAt.IsZero() {
			t.Errorf("the clock has not been started: %+v", s.last.Waves[0])
		}
		s.at(time.Minute)
		if at := s.last.Waves[0].DeadlineAt; !at.Equal(noon.Add(30*time.Minute)) || !s.last.Recheck.Equal(at) {
			t.Errorf("deadline at %s, recheck at %s", at, s.last.Recheck)
		}
		s.at(30*time.Minute-1).wants("Progressing", "Progressing", "")
		s.at(30*time.Minute).wants("Halted", "CanaryTimedOut", "CanaryTimedOut")
		s.writes("c0=Hold")
		for _, words := range []string{"a/ns/c0", "30m", "6 other clusters were not started"} {
			if !strings.Contains(s.last.Message, words) {
				t.Errorf("%q does not say %q", s.last.Message, words)
			}
		}
		if diff := cmp.Diff(map[string]bool{"c0": true}, s.started); diff != "" {
			t.Errorf("what began (-want +got):\n%s", diff)
		}
		s.at(100*time.Hour, is(0, "Hold Succeeded settled v1.33.9")).wants("Halted", "CanaryTimedOut", "CanaryTimedOut")
	})
	t.Run("DeadlineContinue does not apply to canaries", func(t *testing.T) {
		s := newHub(t, build(fleet(1, 1), catchUp, waveDeadline(0, 30*time.Minute), continueAfterDeadline(0)))
		s.at(0, is(0, "Run Progressing"))
		s.at(time.Hour).wants("Halted", "CanaryTimedOut", "CanaryTimedOut")
	})
	t.Run("a canary failure takes precedence", func(t *testing.T) {
		s := newHub(t, build(fleet(1, 1), catchUp, waveDeadline(0, 30*time.Minute)))
		s.at(0, is(0, "Run Progressing"))
		s.at(time.Hour, is(0, "Run Failed")).wants("Halted", "CanaryFailed", "CanaryFailed")
	})
}

func TestEachWaveHasItsOwnDeadline(t *testing.T) {
	t.Run("after a wave that timed out the next has its full hour", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 2, 1), catchUp, waveDeadline(1, time.Hour), continueAfterDeadline(1), waveDeadline(2, time.Hour),
			func(f *policy.Fleet) { f.HasCanaries = false }))
		s.writes("c0=Run")
		s.at(0, is(0, "Run Progressing"))
		s.at(30*time.Minute, succeeds(0, 30)).writes("c1=Run")
		s.at(30*time.Minute, is(1, "Run Progressing"))
		s.at(time.Hour-1).wants("Progressing", "Progressing", "")
		s.at(time.Hour, concurrency(2)).writes("c2=Run")
		if !s.last.Waves[1].Closed || s.last.Current != "w2" {
			t.Errorf("not closed: %s", s.last)
		}
		s.at(time.Hour, is(2, "Run Progressing"))
		s.at(2*time.Hour-1).wants("Progressing", "Progressing", "")
		if at := s.last.Waves[2].DeadlineAt; !at.Equal(noon.Add(2 * time.Hour)) {
			t.Errorf("the next wave is due at %s", at)
		}
		s.at(2*time.Hour).wants("Halted", "DeadlineExceeded", "DeadlineExceeded")
	})
	t.Run("the deadline counts from the first start in the wave", func(t *testing.T) {
		s := newHub(t, build(fleet(1, 1), catchUp, waveDeadline(1, time.Hour)))
		s.at(0, is(0, "Run Progressing"))
		s.at(5*time.Hour, succeeds(0, 300)).writes("c1=Run")
		s.at(5*time.Hour, is(1, "Run Progressing"))
		s.at(6*time.Hour-1).wants("Progressing", "Progressing", "")
		s.at(6*time.Hour).wants("Halted", "DeadlineExceeded", "DeadlineExceeded")
	})
	t.Run("90m are ninety minutes", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 1), catchUp, waveDeadline(1, 90*time.Minute)))
		s.at(0, is(0, "Run Progressing"))
		s.at(90*time.Minute-1).wants("Progressing", "Progressing", "")
		s.at(90*time.Minute).wants("Halted", "DeadlineExceeded", "DeadlineExceeded")
	})
}

func TestWaveDeadlineCountsOnlyWhileWorkIsAllowed(t *testing.T) {
	inProgress := func(edits ...func(*policy.Fleet)) policy.Fleet {
		return build(build(fleet(0, 2), catchUp, waveDeadline(1, time.Hour), is(0, "Run Progressing")), edits...)
	}
	for name, tc := range map[string]struct {
		stop, resume func(*policy.Fleet)
	}{
		"while it is unreachable": {reachable(false), reachable(true)},
		"while it may only be read": {
			func(f *policy.Fleet) { f.Members["a"] = policy.Member{Ready: true} }, reachable(true),
		},
		"while the policy is paused": {
			func(f *policy.Fleet) { f.Paused = true }, func(f *policy.Fleet) { f.Paused = false },
		},
		"while its owner has paused it": {
			with(is(0, "Run Holding ClusterPaused"), is(1, "Wait Pending ClusterPaused")),
			with(is(0, "Run Progressing"), func(f *policy.Fleet) { f.Clusters[0].Reason = "" }),
		},
		"while it is frozen from then on": {
			func(f *policy.Fleet) {
				f.Freezes = []policy.Freeze{{Name: "stop", All: true, From: noon.Add(40 * time.Minute)}}
			},
			func(f *policy.Fleet) { f.Freezes = nil },
		},
		"while it is frozen": {
			func(f *policy.Fleet) { f.Freezes = []policy.Freeze{{Name: "stop", All: true}} },
			func(f *policy.Fleet) { f.Freezes = nil },
		},
	} {
		t.Run(name+" the clock stops", func(t *testing.T) {
			s := newHub(t, inProgress())
			s.at(40*time.Minute, tc.stop)
			if s.last.Waves[1].DeadlineRuns || !s.last.Waves[1].DeadlineAt.IsZero() {
				t.Errorf("counts: %+v", s.last.Waves[1])
			}
			if s.at(20 * time.Hour); s.last.Phase == policy.PhaseHalted {
				t.Errorf("halted: %s", s.last)
			}
			s.at(21*time.Hour, tc.resume)
			if s.at(21*time.Hour + 20*time.Minute - 1); s.last.Phase != policy.PhaseProgressing {
				t.Errorf("early: %s", s.last)
			}
			s.at(21*time.Hour+20*time.Minute).wants("Halted", "DeadlineExceeded", "DeadlineExceeded")
		})
	}
	t.Run("while one of them may be worked on it runs", func(t *testing.T) {
		s := newHub(t, inProgress(func(f *policy.Fleet) {
			f.Members["b"] = policy.Member{Since: noon}
			f.Clusters[0].Member = "b"
		}))
		s.at(time.Hour).wants("Halted", "DeadlineExceeded", "DeadlineExceeded")
	})
	t.Run("the clock stops if a NoNewClusters Freeze blocks all remaining clusters", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 2), catchUp, waveDeadline(1, time.Hour), succeeds(0, 0), func(f *policy.Fleet) {
			f.Freezes = []policy.Freeze{{Name: "quarter's end", All: true, NewClustersOnly: true, Until: noon.Add(time.Hour)}}
			f.HasCanaries = false
		}))
		if s.wants("Progressing", "Progressing", "Frozen"); s.last.Waves[1].DeadlineRuns {
			t.Error("counts")
		}
		if s.at(time.Hour); !s.last.Waves[1].DeadlineRuns {
			t.Error("does not count")
		}
	})
	checkRecheck := func(t *testing.T, s *hub, works bool, after time.Duration) {
		t.Helper()
		if want := noon.Add(after); s.last.Waves[1].DeadlineRuns != works || !s.last.Recheck.Equal(want) {
			t.Errorf("works: %v, looks again at %s, want %v and %s", s.last.Waves[1].DeadlineRuns, s.last.Recheck, works, want)
		}
	}
	lost := func(clusters ...int) func(*policy.Fleet) {
		return func(f *policy.Fleet) {
			for _, i := range clusters {
				f.Clusters[i].Calendars = []string{"lost"}
			}
		}
	}
	t.Run("window boundaries cause a recheck even if the cluster waits for a slot", func(t *testing.T) {
		f := build(fleet(0, 3), catchUp, nights(t, 4), waveDeadline(1, 9*time.Hour), is(0, "Run Progressing"), lost(0, 1))
		s := newHub(t, f)
		checkRecheck(t, s, false, 10*time.Hour)
		checkRecheck(t, s.at(11*time.Hour), true, 14*time.Hour)
	})
	t.Run("Freeze boundaries cause a recheck", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 3), catchUp, waveDeadline(1, 9*time.Hour), is(0, "Run Progressing"), lost(0, 1), func(f *policy.Fleet) {
			f.Freezes = []policy.Freeze{{
				Name: "c2", NewClustersOnly: true, From: noon.Add(time.Hour), Until: noon.Add(2 * time.Hour),
				Clusters: map[string]bool{"c2": true},
			}}
		}))
		checkRecheck(t, s, true, time.Hour)
		checkRecheck(t, s.at(time.Hour), false, 2*time.Hour)
		if s.at(2 * time.Hour); !s.last.Waves[1].DeadlineRuns {
			t.Error("does not count after the freeze")
		}
	})
	t.Run("hub downtime counts until the window closed", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 1), catchUp, waveDeadline(1, 5*time.Hour), nights(t, 4)))
		s.at(10 * time.Hour)
		s.at(10*time.Hour, is(0, "Run Progressing"))
		s.at(20*time.Hour).wants("Progressing", "Progressing", "")
		if got := s.fleet.Waves[1].DeadlineClock; got != (policy.Clock{Elapsed: 4 * time.Hour}) {
			t.Errorf("counts %+v", got)
		}
	})
	t.Run("hub downtime counts until the last management cluster became unreachable", func(t *testing.T) {
		f := build(fleet(0, 3), catchUp, overMembers(3), maxUnknown(3), waveDeadline(1, 3*time.Hour), is(0, "Run Progressing"),
			is(1, "Run Progressing"), is(2, "Run Progressing"))
		s := newHub(t, f)
		s.at(10*time.Hour, unreachableSince(60, "a"), unreachableSince(120, "b"), unreachableSince(90, "c"))
		if got := s.fleet.Waves[1].DeadlineClock; got != (policy.Clock{Elapsed: 2 * time.Hour}) || s.last.Phase == policy.PhaseHalted {
			t.Errorf("counts %+v: %s", got, s.last)
		}
	})
	t.Run("a wave that has ended in time and is cleaned up later is not late", func(t *testing.T) {
		s := newHub(t, build(fleet(0, 1), catchUp, waveDeadline(1, time.Hour), is(0, "Run Succeeded v1.33.9"), func(f *policy.Fleet) {
			f.HasCanaries, f.Waves[1].DeadlineClock = false, policy.Clock{Elapsed: time.Hour}
		}))
		s.wants("Progressing", "Progressing", "")
	})
	t.Run("three hours of work take two nights of two hours", func(t *testing.T) {
		f := build(fleet(0, 1), catchUp, waveDeadline(1, 3*time.Hour), nights(t, 2))
		s := newHub(t, f)
		if s.wants("Progressing", "Progressing", "WindowClosed"); s.last.Waves[1].DeadlineRuns {
			t.Error("counts before the first start")
		}
		s.at(10 * time.Hour).writes("c0=Run")
		s.at(10*time.Hour, is(0, "Run Progressing"))
		if diff := cmp.Diff(noon.Add(12*time.Hour), s.last.Recheck); diff != "" {
			t.Errorf("looks again (-want +got):\n%s", diff)
		}
		s.at(12 * time.Hour)
		if s.last.Waves[1].DeadlineRuns {
			t.Error("counts while it is closed")
		}
		s.at(34 * time.Hour)
		s.at(35*time.Hour-1).wants("Progressing", "Progressing", "")
		s.at(35*time.Hour).wants("Halted", "DeadlineExceeded", "DeadlineExceeded")
	})
}

func TestOverdueWaveClosesOnlyAfterASuccess(t *testing.T) {
	s := newHub(t, build(fleet(0, 2, 1), catchUp, waveDeadline(1, time.Hour), continueAfterDeadline(1), is(0, "Run Progressing"),
		func(f *policy.Fleet) { f.HasCanaries = false }))
	s.at(time.Hour)
	s.at(2*time.Hour).wants("Progressing", "NoSuccessYet", "MaxConcurrency")
	if s.last.Current != "w1" || s.last.Waves[1].Closed {
		t.Errorf("goes on though nothing has succeeded: %s", s.last)
	}
	words := "wave w1 did not finish within 1h of allowed time, and none of its clusters has succeeded: the next wave waits for " +
		"the first success; check a/ns/c0, a/ns/c1"
	if s.last.Message != words {
		t.Errorf("says %q, want %q", s.last.Message, words)
	}
	s.at(3*time.Hour, succeeds(0, 180)).writes("c2=Run")
	if got := s.last.Waves[1]; !got.Closed || got.Deferred != 1 || got.Succeeded != 1 {
		t.Errorf("%+v", got)
	}
}

// Without NoSuccessYet, a wave whose clusters are all in progress would report no wait, and one whose clusters are all
// deferred would report only a deferral.
func TestOverdueWaveWithoutSuccessExplainsItsWait(t *testing.T) {
	wave := func(first, second string) policy.Fleet {
		return build(fleet(0, 2, 1), catchUp, waveDeadline(1, time.Hour), continueAfterDeadline(1), concurrency(2), is(0, first), is(1, second),
			func(f *policy.Fleet) {
				f.HasCanaries, f.Waves[1].DeadlineClock = false, policy.Clock{Elapsed: time.Hour}
			})
	}
	for name, tc := range map[string]struct {
		fleet        policy.Fleet
		reason, wait string
		act          bool
	}{
		"all in progress":          {wave("Run Progressing", "Run Progressing"), "NoSuccessYet", "NoSuccessYet", false},
		"one held":                 {wave("Run Progressing", "Hold Holding OnHold"), "NoSuccessYet", "NoSuccessYet", false},
		"one deferred":             {wave("Run Progressing", "Wait Deferred MemberUnreachable"), "NoSuccessYet", "NoSuccessYet", false},
		"all deferred":             {wave("Wait Deferred ClusterPaused", "Wait Deferred MemberUnreachable"), "Progressing", "NoSuccessYet", false},
		"all deferred by users":    {wave("Wait Deferred ClusterPaused", "Wait Deferred ClusterPaused"), "Progressing", "NoSuccessYet", true},
		"one failed, one deferred": {build(wave("Run Failed settled", "Wait Deferred ClusterPaused"), failures(1)), "Progressing", "NoSuccessYet", true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHub(t, tc.fleet)
			s.wants("Progressing", tc.reason, tc.wait)
			if s.last.Waiting.RequiresAction != tc.act {
				t.Errorf("%+v", *s.last.Waiting)
			}
			for _, words := range []string{"waits for the first success", "the next wave"} {
				if !strings.Contains(s.last.Waiting.Message, words) {
					t.Errorf("%q does not say %q", s.last.Waiting.Message, words)
				}
			}
			if s.last.Current != "w1" {
				t.Errorf("in %s", s.last.Current)
			}
		})
	}
}

// The stored deadline clock keeps running while the hub is down.
func TestDeadlineExcludesFreezesDuringHubDowntime(t *testing.T) {
	after := func(minutes int) time.Time { return noon.Add(time.Duration(minutes) * time.Minute) }
	for name, tc := range map[string]struct {
		freeze policy.Freeze
		counts int
	}{
		"one without a start applies from its creation": {policy.Freeze{Created: after(30)}, 30},
		"one from then on":                                    {policy.Freeze{From: after(30), Created: after(-60)}, 30},
		"one that was created after its start":                {policy.Freeze{From: after(-60), Created: after(30)}, 30},
		"one that was made right before and was not seen yet": {policy.Freeze{Created: after(-1)}, 0},
		"one that is over by now":                             {policy.Freeze{Created: after(30), Until: after(60)}, 30},
		"one that was over before":                            {policy.Freeze{Created: after(-60), Until: after(-30)}, 300},
		"one with an unknown creation time":                   {policy.Freeze{}, 300},
		"NoNewClusters lets work continue":                    {policy.Freeze{Created: after(30), NewClustersOnly: true}, 300},
		"one of other clusters too":                           {policy.Freeze{Created: after(30), Clusters: map[string]bool{"c1": true}}, 300},
		"one of zero length has no effect":                    {policy.Freeze{Created: after(30), Until: after(30)}, 300},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHub(t, build(fleet(0, 1), catchUp, waveDeadline(1, 9*time.Hour), is(0, "Run Progressing"),
				func(f *policy.Fleet) { f.HasCanaries = false }))
			f := tc.freeze
			f.Name, f.All = "brake", f.Clusters == nil
			s.at(5*time.Hour, func(fleet *policy.Fleet) { fleet.Freezes = []policy.Freeze{f} })
			if got := s.fleet.Waves[1].DeadlineClock.At(s.now); got != time.Duration(tc.counts)*time.Minute {
				t.Errorf("counts %s, want %d minutes", got, tc.counts)
			}
		})
	}
}

func TestNoNewClustersFreezeStopsDeadlineIfOnlyPendingClustersRemain(t *testing.T) {
	s := newHub(t, build(fleet(0, 2), catchUp, waveDeadline(1, 9*time.Hour), succeeds(0, 0), func(f *policy.Fleet) {
		f.HasCanaries, f.OtherActive = false, 1
	}))
	s.at(5*time.Hour, func(f *policy.Fleet) {
		f.Freezes = []policy.Freeze{{Name: "brake", All: true, NewClustersOnly: true, Created: noon.Add(30 * time.Minute)}}
	})
	if got := s.fleet.Waves[1].DeadlineClock; got != (policy.Clock{Elapsed: 30 * time.Minute}) {
		t.Errorf("counts %+v", got)
	}
}

// obstacles prevent work on a cluster, minute by minute.
type obstacles struct {
	opensAt     int // The daily one-hour window opens at this minute of the day.
	unreachable bool
	frozen      bool // A Freeze covers only this cluster.
	finished    bool
}

// This test generates windows, Freezes, outages and pauses, and independently counts the minutes in which work was allowed
// on any cluster. The rollout must halt in exactly the minute in which that count reaches the deadline.
func TestDeadlineMatchesIndependentCountOfAllowedTime(t *testing.T) {
	calendars := map[string]policy.Calendar{}
	for hour, schedule := range map[string]string{"12": "0 12 * * *", "13": "0 13 * * *", "14": "30 13 * * *"} {
		calendar, _, err := window.Compile(window.Spec{
			Windows: []window.Recurrence{{Schedule: schedule, Duration: time.Hour}},
		})
		if err != nil {
			t.Fatal(err)
		}
		calendars[hour] = policy.Calendar{Name: hour, Hours: calendar}
	}
	rapid.Check(t, func(t *rapid.T) {
		due := rapid.IntRange(1, 100).Draw(t, "deadline")
		f := build(fleet(0, 3), catchUp, concurrency(3), spread)
		f.HasCanaries, f.Calendars = false, calendars
		f.Waves[1].Deadline = time.Duration(due) * time.Minute
		perCluster := make([]obstacles, 3)
		for i := range perCluster {
			key := rapid.SampledFrom([]string{"12", "13", "14"}).Draw(t, "calendar")
			f.Clusters[i].Calendars = []string{key}
			f.Clusters[i].Intent, f.Clusters[i].Phase = policy.Run, policy.Progressing
			perCluster[i].opensAt = map[string]int{"12": 12 * 60, "13": 13 * 60, "14": 13*60 + 30}[key]
		}
		w := &simulation{fleet: f, now: noon, started: map[string]bool{}}
		var last policy.Decision
		worked := 0
		for minute := range 180 {
			w.now = noon.Add(time.Duration(minute) * time.Minute)
			changed := w.drawObstacles(t, perCluster)
			w.decideIfDue(changed || minute == 0, &last)
			if halted := w.fleet.Stopped == policy.PhaseHalted; halted != (worked >= due) {
				t.Fatalf("minute %d: worked %d of %d minutes, halted: %v", minute, worked, due, halted)
			}
			if worked >= due {
				return
			}
			if !w.fleet.Paused && anyOpen(perCluster, 12*60+minute) {
				worked++
			}
		}
	})
}

// spread puts each cluster in its own management cluster.
func spread(f *policy.Fleet) {
	f.Unreachable.MaxUnknown = 9
	for i := range f.Clusters {
		member := string(rune('a' + i))
		f.Clusters[i].Member = member
		f.Members[member] = policy.Member{Ready: true, Upgrade: true}
	}
	f.Members["z"] = policy.Member{Ready: true, Upgrade: true}
}

// drawObstacles generates the obstacles of each cluster for this minute. At least one cluster stays unfinished.
func (w *simulation) drawObstacles(t *rapid.T, perCluster []obstacles) (changed bool) {
	flips := func(name string) bool {
		flip := rapid.IntRange(0, 19).Draw(t, name) == 0
		changed = changed || flip
		return flip
	}
	if flips("paused") {
		w.fleet.Paused = !w.fleet.Paused
	}
	for i := range perCluster {
		y, c := &perCluster[i], &w.fleet.Clusters[i]
		if flips("silent") {
			y.unreachable = !y.unreachable
			w.fleet.Members[c.Member] = policy.Member{Ready: !y.unreachable, Upgrade: true, Since: w.now}
		}
		if flips("frozen") {
			y.frozen = !y.frozen
		}
		if i > 0 && flips("finished") && !y.finished {
			y.finished = true
			set(&w.fleet, i, done)
			c.EndedAt = w.now
		}
	}
	if changed {
		w.freeze(perCluster)
	}
	return changed
}

func (w *simulation) freeze(perCluster []obstacles) {
	before := w.fleet.Freezes
	w.fleet.Freezes = nil
	for i, y := range perCluster {
		if id := w.fleet.Clusters[i].ID; y.frozen {
			from := w.now
			for _, f := range before {
				if f.Clusters[id] {
					from = f.From
				}
			}
			w.fleet.Freezes = append(w.fleet.Freezes, policy.Freeze{Name: id, From: from, Clusters: map[string]bool{id: true}})
		}
	}
}

func anyOpen(perCluster []obstacles, minute int) bool {
	for _, y := range perCluster {
		if !y.unreachable && !y.frozen && !y.finished && minute >= y.opensAt && minute < y.opensAt+60 {
			return true
		}
	}
	return false
}
