// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/test/golden"
)

// This test simulates one cluster, one minute at a time, and compares the log with a golden file.
func TestScenariosMatchGoldenLogs(t *testing.T) {
	for name, tc := range map[string]struct {
		fate []string
		at   map[int]edit
	}{
		"one-failure-then-done": {fate: []string{"ok", "fail"}},
		"quarantined":           {fate: []string{"ok", "fail", "fail", "fail"}},
		"held-and-resumed":      {at: map[int]edit{2: intent(policy.Hold), 6: intent(policy.Run)}},
		"withdrawn":             {at: map[int]edit{3: intent(policy.Withdraw)}},
		"claim-taken-away":      {at: map[int]edit{3: unclaimed}},
		"member-away": {
			at: map[int]edit{2: unreachable, 5: func(o *cluster.Observation) { o.Reachable = true }},
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := &simulation{o: idle(), now: noon, results: tc.fate}
			for minute := range 25 {
				if edit := tc.at[minute]; edit != nil {
					edit(&w.o)
				}
				w.settle(t)
				w.engine()
			}
			golden.Equal(t, "testdata/"+name+".golden", w.log.String())
		})
	}
}

// This test simulates outages, pauses, lost claims and failures under random intents, and validates every step with
// checkStep. Finally it withdraws the upgrade, which must leave nothing behind.
func TestClaimAndCleanupInvariantsHoldForRandomClusters(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := &simulation{o: idle(), now: noon}
		for range rapid.IntRange(1, 40).Draw(t, "minutes") {
			w.disturb(t)
			w.settle(t)
			checkStable(t, w.o, w.now)
			w.engine()
		}
		w.o.UnreachableSince = time.Time{}
		w.o.Intent, w.o.Reachable, w.o.Access, w.o.Paused = policy.Withdraw, true, true, false
		if w.o.Claim.State == cluster.ClaimOther {
			w.o.Claim = cluster.Claim{}
		}
		for range 5 {
			w.settle(t)
			w.engine()
		}
		if step := w.settle(t); !step.Phase.Ended() || !step.Settled {
			t.Fatalf("not ended: %v\n%s", step, w.log.String())
		}
		for _, o := range w.o.Groups {
			for _, m := range o.Machines {
				if o.Ours || o.HasTo || w.o.Present && m.Leftovers || w.o.Claim.State == cluster.ClaimOurs {
					t.Fatalf("left behind on %s: %+v\n%s", o.ID(), o, w.log.String())
				}
			}
		}
	})
}

func (w *simulation) disturb(t *rapid.T) {
	rare := func(name string) bool { return rapid.IntRange(0, 19).Draw(t, name) == 0 }
	w.o.Reachable, w.o.Paused, w.o.Access = !rare("silent"), rare("paused"), !rare("readOnly")
	w.o.ProviderAbsent, w.o.EngineAbsent = rare("absent"), rare("no engine")
	if rare("orders") { // Another client or an orchestrator annotates a node group.
		s := &w.o.ProviderOrders[rapid.IntRange(0, len(w.o.ProviderOrders)-1).Draw(t, "owner")]
		s.Release, s.HasTo = rapid.SampledFrom([]string{older, text}).Draw(t, "release"), rapid.Bool().Draw(t, "to")
	}
	w.o.Health.Status = rapid.SampledFrom([]cluster.Status{
		cluster.True, cluster.True, cluster.True, cluster.True, cluster.False, cluster.Unknown,
	}).Draw(t, "health")
	w.results = rapid.SliceOfN(rapid.SampledFrom([]string{"ok", "ok", "ok", "fail"}), 1, 1).Draw(t, "fate")
	w.o.Intent = rapid.SampledFrom([]policy.Intent{
		policy.Run, policy.Run, policy.Run, policy.Run, policy.Run, policy.Hold, policy.Wait,
	}).Draw(t, "intent")
	switch {
	case rare("vanishes"):
		w.o.Claim = cluster.Claim{}
	case rare("another") && w.o.Claim.State == cluster.ClaimNone:
		foreign(&w.o)
	case w.o.Claim.State == cluster.ClaimOther:
		w.o.Claim = cluster.Claim{}
	}
	w.drawOwnerRequest(t)
	if w.o.UnreachableSince = (time.Time{}); !w.o.Reachable {
		w.o.UnreachableSince = w.now.Add(-time.Duration(rapid.IntRange(0, 60).Draw(t, "silent for")) * time.Second)
	}
	w.o.NotAfter = time.Time{}
	if rare("ends") {
		w.o.NotAfter = w.now.Add(time.Duration(rapid.IntRange(-60, 600).Draw(t, "notAfter")) * time.Second)
	}
}

// drawOwnerRequest randomly sets or clears the cluster owner's deferral.
func (w *simulation) drawOwnerRequest(t *rapid.T) {
	w.o.WaveOpen, w.o.Deferral.Max = rapid.Bool().Draw(t, "open"), 5*time.Minute
	w.o.ProgressDeadline = 20 * time.Minute
	switch rapid.IntRange(0, 19).Draw(t, "request") {
	case 0:
		w.o.Deferral.OwnerRequest = cluster.OwnerRequest{Hold: true}
	case 1:
		w.o.Deferral.OwnerRequest = cluster.OwnerRequest{Problem: "odd"}
	case 2:
		w.o.Deferral.OwnerRequest = cluster.OwnerRequest{DeferUntil: w.now.Add(time.Duration(rapid.IntRange(-60, 600).Draw(t, "until")) * time.Second)}
	case 3, 4, 5, 6:
		w.o.Deferral.OwnerRequest = cluster.OwnerRequest{}
	}
}

// checkStable checks that the step does not change before Recheck.
func checkStable(t *rapid.T, o cluster.Observation, now time.Time) {
	step := cluster.Next(o, now)
	ahead := 100 * time.Hour
	if !step.Recheck.IsZero() {
		ahead = step.Recheck.Sub(now)
	}
	if ahead <= 0 {
		return
	}
	later := now.Add(time.Duration(rapid.Int64Range(0, int64(ahead)-1).Draw(t, "later")))
	if diff := cmp.Diff(step, cluster.Next(o, later)); diff != "" {
		t.Fatalf("%s later, before %s, the step is another:\n%s\n%+v", later.Sub(now), step.Recheck, diff, o)
	}
}

func TestUnobstructedUpgradeSucceeds(t *testing.T) {
	w := &simulation{o: idle(), now: noon}
	for range 40 {
		if step := w.settle(t); step.Phase == policy.Succeeded && step.Settled {
			return
		}
		w.engine()
	}
	t.Fatalf("not through:\n%s", w.log.String())
}
