// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
)

// soaking returns a fleet whose canary succeeded at noon and soaks for 30 minutes, followed by a wave of two.
func soaking(edits ...func(*policy.Fleet)) policy.Fleet {
	f := build(fleet(1, 2), catchUp, inWave(0, func(w *policy.Wave) { w.Soak = 30 * time.Minute }), succeeds(0, 0))
	return build(f, edits...)
}

func TestNextWaveWaitsForTheSoak(t *testing.T) {
	s := newHub(t, soaking())
	s.wants("Progressing", "Soaking", "Soaking")
	want := policy.Waiting{
		Reason: "Soaking", Since: noon, Until: noon.Add(30 * time.Minute),
		Message: "wave canaries soaks until 2026-12-01T12:30:00Z: its clusters must stay healthy for 30m",
	}
	if diff := cmp.Diff(want, *s.last.Waiting); diff != "" {
		t.Errorf("the wait (-want +got):\n%s", diff)
	}
	if !s.last.Recheck.Equal(want.Until) || !s.last.Waves[0].SoakUntil.Equal(want.Until) || !s.last.Waves[0].Closed {
		t.Errorf("recheck %s, wave %+v", s.last.Recheck, s.last.Waves[0])
	}
	s.at(30*time.Minute - 1).writes("")
	s.at(30 * time.Minute).writes("c1=Run")
	s.wants("Progressing", "Progressing", "MaxConcurrency")
}

func TestATimetableKnowsARunningSoakWithoutItsEvidence(t *testing.T) {
	running := inWave(0, func(w *policy.Wave) { w.SoakClock = policy.Clock{Since: noon} })
	now := noon.Add(10 * time.Minute)
	for name, tc := range map[string]struct {
		fleet policy.Fleet
		want  time.Time
	}{
		"with evidence":          {soaking(running), noon.Add(30 * time.Minute)},
		"without evidence":       {soaking(running, health(0, policy.HealthUnknown, 5)), noon.Add(30 * time.Minute)},
		"the hub has stopped it": {soaking(health(0, policy.HealthUnknown, 5)), now},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, policy.NewTimetable(tc.fleet, now).NotBefore(&tc.fleet.Clusters[1], now)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestSoakRequiresContinuousHealth(t *testing.T) {
	t.Run("a node that is NotReady from +12m to +17m moves the next wave to +47m", func(t *testing.T) {
		s := newHub(t, soaking())
		s.at(12*time.Minute, health(0, policy.Unhealthy, 12)).wants("Progressing", "SoakStopped", "SoakStopped")
		s.at(17*time.Minute, health(0, policy.Healthy, 17)).wants("Progressing", "Soaking", "Soaking")
		s.at(47*time.Minute - 1).writes("")
		s.at(47 * time.Minute).writes("c1=Run")
	})
	t.Run("also when the hub did not see it", func(t *testing.T) {
		s := newHub(t, soaking())
		s.at(20*time.Minute, health(0, policy.Healthy, 17)).wants("Progressing", "Soaking", "Soaking")
		s.at(47*time.Minute - 1).writes("")
		s.at(47 * time.Minute).writes("c1=Run")
	})
	t.Run("unknown health suspends the soak", func(t *testing.T) {
		s := newHub(t, soaking())
		s.at(15*time.Minute, health(0, policy.HealthUnknown, 12)).wants("Progressing", "SoakStopped", "SoakStopped")
		if diff := cmp.Diff(policy.Clock{Elapsed: 12 * time.Minute}, s.last.Waves[0].SoakClock); diff != "" {
			t.Errorf("the clock (-want +got):\n%s", diff)
		}
		s.at(40*time.Minute).wants("Progressing", "SoakStopped", "SoakStopped")
		s.at(50*time.Minute, health(0, policy.Healthy, 50)).wants("Progressing", "Soaking", "Soaking")
		s.at(68*time.Minute - 1).writes("")
		s.at(68 * time.Minute).writes("c1=Run")
	})
	t.Run("one unhealthy cluster stops the soak until all are healthy", func(t *testing.T) {
		f := build(fleet(2, 1), catchUp, inWave(0, func(w *policy.Wave) { w.Soak = 30 * time.Minute }), succeeds(0, 0),
			succeeds(1, 0))
		s := newHub(t, f)
		s.at(10*time.Minute, health(0, policy.Unhealthy, 10), health(1, policy.HealthUnknown, 5))
		s.at(20*time.Minute, health(0, policy.Healthy, 20)).wants("Progressing", "SoakStopped", "SoakStopped")
		s.at(25*time.Minute, health(1, policy.Healthy, 25)).wants("Progressing", "Soaking", "Soaking")
		s.at(55*time.Minute - 1).writes("")
		s.at(55 * time.Minute).writes("c2=Run")
	})
}

func TestSoakRunsFromLastSuccessAndStaysFinished(t *testing.T) {
	t.Run("it starts at the last success", func(t *testing.T) {
		f := build(fleet(2, 1), catchUp, inWave(0, func(w *policy.Wave) { w.Soak = 30 * time.Minute }), succeeds(0, 0),
			succeeds(1, 25))
		s := newHub(t, f)
		s.at(55*time.Minute - 1).writes("")
		s.at(55 * time.Minute).writes("c2=Run")
	})
	t.Run("a promotion ends it", func(t *testing.T) {
		newHub(t, soaking(inWave(0, func(w *policy.Wave) { w.Promoted = true }))).writes("c1=Run")
	})
	t.Run("a success without a timestamp stops it", func(t *testing.T) {
		s := newHub(t, soaking(func(f *policy.Fleet) { f.Clusters[0].EndedAt = time.Time{} }))
		s.at(100*time.Hour).wants("Progressing", "SoakStopped", "SoakStopped")
	})
	t.Run("an empty wave between does not shorten it", func(t *testing.T) {
		f := build(fleet(1, 0, 1), catchUp, inWave(0, func(w *policy.Wave) { w.Soak = 30 * time.Minute }), succeeds(0, 0))
		s := newHub(t, f)
		s.at(30*time.Minute - 1).writes("")
		s.at(30 * time.Minute).writes("c1=Run")
	})
	t.Run("health no longer matters once the next wave has started", func(t *testing.T) {
		s := newHub(t, soaking()).at(30 * time.Minute)
		s.at(40*time.Minute, health(0, policy.Healthy, 39), succeeds(1, 40)).writes("c2=Run")
		s = newHub(t, soaking()).at(30 * time.Minute)
		s.at(40*time.Minute, health(0, policy.Unhealthy, 40), succeeds(1, 40)).writes("c2=Run")
	})
	t.Run("a late success restarts a suspended soak", func(t *testing.T) {
		late := func(w *policy.Wave) { w.Soak, w.Deadline, w.DeadlineContinue = 30*time.Minute, time.Minute, true }
		s := newHub(t, build(fleet(0, 2, 1), catchUp, concurrency(2), inWave(1, late), succeeds(0, 0), is(1, "Run Progressing"),
			func(f *policy.Fleet) { f.HasCanaries = false }))
		s.at(time.Minute).wants("Progressing", "Soaking", "Soaking")
		s.at(26*time.Minute, health(0, policy.HealthUnknown, 25)).wants("Progressing", "SoakStopped", "SoakStopped")
		s.at(28*time.Minute, succeeds(1, 28))
		s.at(29*time.Minute, health(0, policy.Healthy, 29)).wants("Progressing", "Soaking", "Soaking")
		s.at(59*time.Minute - 1).writes("")
		s.at(59 * time.Minute).writes("c2=Run")
	})
	t.Run("it stays over while the next wave waits for its window", func(t *testing.T) {
		silent := func(ready bool) func(*policy.Fleet) {
			return func(f *policy.Fleet) { f.Members["a"] = policy.Member{Ready: ready, Upgrade: true} }
		}
		s := newHub(t, soaking(silent(false)))
		s.at(35*time.Minute).wants("Progressing", "Progressing", "MemberUnreachable")
		s.at(40*time.Minute, health(0, policy.Unhealthy, 40)).wants("Progressing", "Progressing", "MemberUnreachable")
		s.at(50*time.Minute, silent(true)).writes("c1=Run")
	})
	t.Run("the last wave soaks before the rollout succeeds", func(t *testing.T) {
		f := build(fleet(0, 1), catchUp, inWave(1, func(w *policy.Wave) { w.Soak = 30 * time.Minute }), succeeds(0, 0),
			func(f *policy.Fleet) { f.Verified = map[string]string{"amd64": "v1.33.9"} })
		s := newHub(t, f)
		s.wants("Progressing", "Soaking", "Soaking")
		s.at(30*time.Minute).wants("Succeeded", "Succeeded", "")
		s.at(40*time.Minute, health(0, policy.Unhealthy, 35)).wants("Succeeded", "Succeeded", "")
		s.at(50*time.Minute, health(0, policy.Healthy, 49)).wants("Succeeded", "Succeeded", "")
		if got := s.last.Waves[1].SoakClock; got != (policy.Clock{Elapsed: 30 * time.Minute}) {
			t.Errorf("its clock is %+v", got)
		}
	})
	t.Run("a finished soak continues if it is extended", func(t *testing.T) {
		silent := func(ready bool) func(*policy.Fleet) {
			return func(f *policy.Fleet) { f.Members["a"] = policy.Member{Ready: ready, Upgrade: true} }
		}
		s := newHub(t, soaking(silent(false))).at(31 * time.Minute)
		s.at(32*time.Minute, inWave(0, func(w *policy.Wave) { w.Soak = time.Hour })).wants("Progressing", "Soaking", "Soaking")
		s.at(time.Hour-1, silent(true)).writes("")
		s.at(time.Hour).writes("c1=Run")
	})
	t.Run("a paused rollout soaks and starts nothing", func(t *testing.T) {
		pause := func(on bool) func(*policy.Fleet) { return func(f *policy.Fleet) { f.Paused = on } }
		s := newHub(t, soaking(pause(true)))
		s.at(31*time.Minute).wants("Paused", "Paused", "Paused")
		s.at(32*time.Minute, pause(false)).writes("c1=Run")
	})
	t.Run("health that was never seen does not end it", func(t *testing.T) {
		s := newHub(t, soaking(func(f *policy.Fleet) { f.Clusters[0].Health, f.Clusters[0].HealthSince = "", time.Time{} }))
		s.at(1000*time.Hour).wants("Progressing", "SoakStopped", "SoakStopped")
	})
}

func TestClockSkewDoesNotShortenSoak(t *testing.T) {
	t.Run("the hub's clock steps back five minutes", func(t *testing.T) {
		s := newHub(t, soaking()).at(20 * time.Minute)
		s.at(15*time.Minute).wants("Progressing", "Soaking", "Soaking")
		s.at(30*time.Minute - 1).writes("")
		s.at(30 * time.Minute).writes("c1=Run")
	})
	t.Run("to before the success", func(t *testing.T) {
		s := newHub(t, soaking()).at(-5 * time.Minute)
		if got := s.last.Waves[0].SoakClock.At(s.now); got != 0 {
			t.Errorf("soaked for %s", got)
		}
		s.at(30*time.Minute - 1).writes("")
		s.at(30 * time.Minute).writes("c1=Run")
	})
	t.Run("unknown health with a future timestamp adds no time", func(t *testing.T) {
		s := newHub(t, soaking())
		d := policy.Decide(build(cloneFleet(s.fleet), health(0, policy.HealthUnknown, 40)), noon.Add(10*time.Minute))
		if !d.Recheck.Equal(noon.Add(40 * time.Minute)) {
			t.Errorf("looks again at %s", d.Recheck)
		}
		s.at(10*time.Minute, health(0, policy.HealthUnknown, 40)).wants("Progressing", "SoakStopped", "SoakStopped")
		s.at(12*time.Minute, health(0, policy.Healthy, 12))
		s.at(42*time.Minute - 1).writes("")
		s.at(42 * time.Minute).writes("c1=Run")
	})
	t.Run("good health with a future timestamp counts from then", func(t *testing.T) {
		s := newHub(t, soaking())
		s.at(10*time.Minute, health(0, policy.Healthy, 20))
		s.at(50*time.Minute - 1).writes("")
		s.at(50 * time.Minute).writes("c1=Run")
	})
}

// This test generates the health of the canaries for each minute, and independently counts how long all have been healthy.
// The next wave must start in exactly the minute in which that count reaches the soak duration.
func TestSoakEndsNeitherEarlyNorLate(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		canaries := rapid.IntRange(1, 3).Draw(t, "canaries")
		long := rapid.IntRange(1, 12).Draw(t, "soak")
		f := build(fleet(canaries, 1), catchUp, concurrency(canaries))
		f.Waves[0].Soak = time.Duration(long) * time.Minute
		w := &simulation{fleet: f, now: noon, started: map[string]bool{}}
		ends := make([]int, canaries)
		for i := range ends {
			ends[i] = rapid.IntRange(0, 8).Draw(t, "ends")
		}
		var last policy.Decision
		well, polls := 0, rapid.Bool().Draw(t, "polls")
		for minute := range 60 {
			w.now = noon.Add(time.Duration(minute) * time.Minute)
			changed := w.advanceCanaries(t, ends, minute)
			w.decideIfDue(changed || polls || minute == 0, &last)
			if begun := w.started["c"+string(rune('0'+canaries))]; begun != (well >= long) {
				t.Fatalf("minute %d: healthy for %d of %d minutes, next wave begun: %v", minute, well, long, begun)
			}
			if well >= long {
				return
			}
			well = soaked(w.fleet.Clusters[:canaries], well)
		}
	})
}

// advanceCanaries finishes the canaries that are due and randomly changes the health of finished ones.
func (w *simulation) advanceCanaries(t *rapid.T, ends []int, minute int) (changed bool) {
	for i, end := range ends {
		c := &w.fleet.Clusters[i]
		switch {
		case end == minute:
			set(&w.fleet, i, done)
			c.EndedAt, c.Health, c.HealthSince = w.now, policy.Healthy, w.now
			changed = true
		case minute > end && rapid.IntRange(0, 7).Draw(t, "health moves") == 0:
			health := rapid.SampledFrom([]policy.Health{policy.Healthy, policy.Unhealthy, policy.HealthUnknown}).Draw(t, "health")
			if health != c.Health {
				c.Health, c.HealthSince = health, w.now
				changed = true
			}
		}
	}
	return changed
}

// soaked returns the soak progress in minutes after one more minute.
func soaked(canaries []policy.Cluster, minutes int) int {
	unknown := false
	for _, c := range canaries {
		switch {
		case c.Phase != policy.Succeeded || c.Health == policy.Unhealthy:
			return 0
		case c.Health != policy.Healthy:
			unknown = true
		}
	}
	if unknown {
		return minutes
	}
	return minutes + 1
}

func TestSoakDoesNotEndOnStaleHealth(t *testing.T) {
	asOf := func(minute int) func(*policy.Fleet) {
		return func(f *policy.Fleet) {
			f.HealthAsOf = map[string]time.Time{f.Clusters[0].Member: noon.Add(time.Duration(minute) * time.Minute)}
		}
	}
	t.Run("it ends when the health is confirmed", func(t *testing.T) {
		s := newHub(t, soaking(asOf(29)))
		s.at(31 * time.Minute).writes("")
		if len(s.last.AwaitsHealthOf) != 1 {
			t.Errorf("it asks for the health of %q", s.last.AwaitsHealthOf)
		}
		s.at(32*time.Minute, asOf(30)).writes("c1=Run")
	})
	for name, h := range map[string]policy.Health{"unhealthy": policy.Unhealthy, "unknown": policy.HealthUnknown} {
		t.Run("it does not end if a stale cache has hidden that a cluster is "+name, func(t *testing.T) {
			s := newHub(t, soaking(asOf(29)))
			s.at(32*time.Minute, health(0, h, 32)).wants("Progressing", "SoakStopped", "SoakStopped")
			s.at(40 * time.Minute).writes("")
		})
	}
}

func TestAWaveWithoutASuccessHasNothingToSoak(t *testing.T) {
	resumed := func(f *policy.Fleet) { f.Clusters[1].EndedAt, f.ResumedAt = noon, noon }
	skipped := func(f *policy.Fleet) { f.Clusters[1].Skip = true }
	tolerated := inWave(1, func(w *policy.Wave) { w.MaxFailures = 1 })
	for name, tc := range map[string]struct {
		edits []func(*policy.Fleet)
		want  string
	}{
		"deferred":                  {[]func(*policy.Fleet){is(1, "Wait Deferred DeferredByOwner")}, "c2=Run"},
		"skipped":                   {[]func(*policy.Fleet){is(1, "Withdraw Skipped settled"), skipped}, "c2=Run"},
		"failed within maxFailures": {[]func(*policy.Fleet){is(1, "Withdraw Failed settled"), tolerated}, "c2=Run"},
		"failed":                    {[]func(*policy.Fleet){is(1, "Withdraw Failed settled")}, ""},
		"removed and resumed":       {[]func(*policy.Fleet){is(1, "Wait Removed settled"), resumed}, "c2=Run"},
		"removed":                   {[]func(*policy.Fleet){is(1, "Wait Removed settled")}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := build(fleet(1, 1, 1), catchUp, succeeds(0, 0), inWave(1, func(w *policy.Wave) { w.Soak = time.Hour }))
			newHub(t, build(f, tc.edits...)).writes(tc.want)
		})
	}
}

func TestAWaveKeepsSoakingWhileItsOnlySuccessIsMissing(t *testing.T) {
	f := build(fleet(1, 1, 1), catchUp, succeeds(0, 0), is(1, "Wait Deferred DeferredByOwner"),
		inWave(1, func(w *policy.Wave) { w.Soak, w.Planned, w.ClosedAt = time.Hour, 2, noon }))
	if got := policy.Decide(f, noon).Waves[1]; !got.Soaking {
		t.Errorf("the soak is over: %+v", got)
	}
}
