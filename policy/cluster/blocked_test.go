// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// partiallyUpgraded returns a cluster whose control plane is upgraded and whose pool-a has an upgrade request. The engine runs only
// when the test calls it.
func partiallyUpgraded(t *testing.T) *simulation {
	t.Helper()
	w := &simulation{o: idle(), now: noon}
	w.o.WaveOpen = true
	for range 6 {
		w.settle(t)
		w.engine()
	}
	w.settle(t)
	for i := range w.o.Groups {
		for k := range w.o.Groups[i].Machines {
			w.o.Groups[i].Machines[k].InFlight = false
		}
	}
	if len(w.o.Groups) != 3 || !find(&w.o, "pool-a").HasTo {
		t.Fatalf("pool-a is not being upgraded:\n%s", w.log.String())
	}
	return w
}

// advanceMinutes advances time one minute at a time, and returns the last step.
func (w *simulation) advanceMinutes(t *testing.T, minutes int) cluster.Step {
	t.Helper()
	step := w.settle(t)
	for range minutes {
		w.now = w.now.Add(time.Minute)
		step = w.settle(t)
	}
	return step
}

// A partially upgraded cluster that is blocked for any reason releases its slot, and is retried once the reason is resolved.
func TestBlockedUpgradeIsDeferredAfterTenMinutes(t *testing.T) {
	for reason, c := range map[string]struct{ breaks, heals edit }{
		policy.ReasonClusterUnhealthy: {health(cluster.False), health(cluster.True)},
		policy.ReasonClusterDeleting: {
			func(o *cluster.Observation) { o.Deleting = true }, func(o *cluster.Observation) { o.Deleting = false },
		},
		policy.ReasonClusterPaused: {paused, func(o *cluster.Observation) { o.Paused = false }},
		policy.ReasonOwnerPaused: {
			change("pool-a", func(o *cluster.NodeGroup) { o.Paused = "an annotation" }), change("pool-a", func(o *cluster.NodeGroup) { o.Paused = "" }),
		},
		policy.ReasonOwnerMissing: {
			change("pool-a", func(o *cluster.NodeGroup) { o.Present = false }),
			change("pool-a", func(o *cluster.NodeGroup) { o.Present = true }),
		},
		policy.ReasonProviderAbsent: {providerAbsent, func(o *cluster.Observation) { o.ProviderAbsent = false }},
		policy.ReasonEngineAbsent: {
			func(o *cluster.Observation) { o.EngineAbsent = true }, func(o *cluster.Observation) { o.EngineAbsent = false },
		},
		policy.ReasonDeferredByOwner: {
			ownerRequests(cluster.OwnerRequest{Hold: true}), ownerRequests(cluster.OwnerRequest{}),
		},
	} {
		t.Run(reason, func(t *testing.T) {
			w := partiallyUpgraded(t)
			c.breaks(&w.o)
			if step := w.advanceMinutes(t, 9); step.Phase.Ended() || w.o.Claim.State != cluster.ClaimOurs {
				t.Fatalf("after 9 minutes: %v", step)
			}
			step := w.advanceMinutes(t, 2)
			if step.Phase != policy.Deferred || step.Reason != reason || !step.Settled || w.o.Claim.State != cluster.ClaimNone {
				t.Fatalf("after 11 minutes: %v, claim %q\n%s", step, w.o.Claim.State, w.log.String())
			}
			w.o.Intent = policy.Wait // The rollout reacts with this intent.
			if step := w.advanceMinutes(t, 30); step.Phase != policy.Deferred || step.Reason != reason {
				t.Errorf("while nothing has changed: %v: %s", step, step.Message)
			}
			c.heals(&w.o)
			if step := w.settle(t); step.Phase != policy.Pending || step.Reason != policy.ReasonWaiting {
				t.Errorf("once the reason is gone: %v: %s", step, step.Message)
			}
			w.o.Intent = policy.Run
			w.runToEnd(t)
			if w.o.Phase != policy.Succeeded {
				t.Errorf("in the end: %s(%s)\n%s", w.o.Phase, w.o.Reason, w.log.String())
			}
		})
	}
}

// A failed request replaces the stored reason. If the cleanup ended with that, the status would alternate between the two.
func TestTheCleanupOfABlockedUpgradeOutlastsAFailedRequest(t *testing.T) {
	for _, failure := range []string{policy.ReasonRequestFailed, policy.ReasonStopFailed} {
		w := partiallyUpgraded(t)
		w.o.Paused = true
		w.advanceMinutes(t, 9)
		w.o.Intent = policy.Hold
		w.settle(t)
		w.o.Blocked = policy.Clock{Elapsed: 10 * time.Minute}
		w.o.Reason = policy.ReasonClusterPaused
		cleanup := cluster.Next(w.o, w.now)
		w.o.Reason = failure
		if diff := cmp.Diff(cleanup.String(), cluster.Next(w.o, w.now).String()); diff != "" || cleanup.Action == cluster.None {
			t.Errorf("after %s, the cleanup is %v (-before +after):\n%s", failure, cleanup, diff)
		}
	}
}

// Only a new request can show whether the engine responds.
func TestClusterWithUnresponsiveEngineIsRetriedAfterAnHour(t *testing.T) {
	w := partiallyUpgraded(t)
	step := w.advanceMinutes(t, 12)
	if step.Phase != policy.Deferred || step.Reason != policy.ReasonEngineSilent || w.o.Claim.State != cluster.ClaimNone {
		t.Fatalf("%v\n%s", step, w.log.String())
	}
	w.o.Intent = policy.Wait
	step = w.advanceMinutes(t, 50)
	if step.Phase != policy.Deferred || step.WaitUntil.IsZero() || step.WaitUntil.After(w.now.Add(10*time.Minute)) {
		t.Errorf("50 minutes later: %v until %s", step, step.WaitUntil)
	}
	if step = w.advanceMinutes(t, 11); step.Phase != policy.Pending || step.Reason != policy.ReasonWaiting {
		t.Errorf("61 minutes later: %v", step)
	}
}

func TestOnlyAllowedTimeCountsTowardDeferral(t *testing.T) {
	for name, stop := range map[string]struct{ begins, ends edit }{
		"it is held": {intent(policy.Hold), intent(policy.Run)},
		"the window is over": {
			func(o *cluster.Observation) { o.NotAfter = noon }, func(o *cluster.Observation) { o.NotAfter = time.Time{} },
		},
		"its management cluster is unreachable": {unreachable, func(o *cluster.Observation) { o.Reachable = true }},
	} {
		t.Run(name, func(t *testing.T) {
			w := partiallyUpgraded(t)
			health(cluster.False)(&w.o)
			w.advanceMinutes(t, 6)
			stop.begins(&w.o)
			if step := w.advanceMinutes(t, 300); step.Phase != policy.Holding {
				t.Fatalf("%v\n%s", step, w.log.String())
			}
			stop.ends(&w.o)
			if step := w.advanceMinutes(t, 3); step.Phase.Ended() {
				t.Errorf("after 9 minutes in which work was allowed: %v", step)
			}
			if step := w.advanceMinutes(t, 2); step.Phase != policy.Deferred {
				t.Errorf("after 11 minutes in which work was allowed: %v\n%s", step, w.log.String())
			}
		})
	}
}

func TestMachineInProgressFinishesBeforeDeferral(t *testing.T) {
	w := partiallyUpgraded(t)
	machine("pool-a", 1, func(m *cluster.Machine) {
		busy(m)
		m.EndsBy = w.now.Add(20 * time.Minute) // In a paused cluster, the end of a refresh is not recorded.
	})(&w.o)
	paused(&w.o)
	if step := w.advanceMinutes(t, 20); step.Phase != policy.Holding || step.CurrentMachine != "pool-a-1" {
		t.Errorf("while it is in flight: %v", step)
	}
	if step := w.advanceMinutes(t, 10); step.Phase != policy.Holding || w.o.Claim.State != cluster.ClaimOurs {
		t.Errorf("before the ten minutes are over: %v", step)
	}
	if step := w.advanceMinutes(t, 2); step.Phase != policy.Deferred || step.Reason != policy.ReasonClusterPaused || !step.Settled {
		t.Errorf("afterwards: %v\n%s", step, w.log.String())
	}
}

// After the timeout, the cluster is cleaned up and deferred even if it is held or becomes healthy meanwhile.
func TestDeferralCompletesOnceCleanupHasStarted(t *testing.T) {
	for name, meanwhile := range map[string]edit{"held": intent(policy.Hold), "healthy": health(cluster.True)} {
		t.Run(name, func(t *testing.T) {
			w := partiallyUpgraded(t)
			health(cluster.False)(&w.o)
			first := w.advanceMinutes(t, 10)
			for first.Action == cluster.None {
				w.now = first.Recheck
				first = cluster.Next(w.o, w.now)
			}
			if first.Action != cluster.WithdrawOwner || first.Phase != policy.Holding || first.Reason != policy.ReasonClusterUnhealthy {
				t.Fatalf("%v", first)
			}
			w.storeStatus(first)
			w.apply(first)
			meanwhile(&w.o)
			for range 10 {
				step := cluster.Next(w.o, w.now)
				if w.storeStatus(step); step.Phase == policy.Deferred {
					return
				}
				w.apply(step)
			}
			t.Errorf("%s(%s)\n%s", w.o.Phase, w.o.Reason, w.log.String())
		})
	}
}

// The slot is released although the annotations stay. They are removed once the hub may write again.
func TestUnwritableClusterIsDeferredWithoutCleanup(t *testing.T) {
	for name, c := range map[string]struct {
		breaks, heals edit
		after         int
	}{
		"read-only access, after the permission expires": {
			func(o *cluster.Observation) { o.Access = false }, func(o *cluster.Observation) { o.Access = true }, 70,
		},
		"another upgrade has claimed it": {foreign, unclaimed, 10},
	} {
		t.Run(name, func(t *testing.T) {
			w := partiallyUpgraded(t)
			c.breaks(&w.o)
			if step := w.advanceMinutes(t, 9); step.Phase != policy.Holding {
				t.Errorf("after 9 minutes: %v", step)
			}
			if step := w.advanceMinutes(t, c.after-8); step.Phase != policy.Deferred || step.Settled {
				t.Fatalf("after %d minutes: %v\n%s", c.after+1, step, w.log.String())
			}
			w.o.Intent = policy.Wait
			if step := w.advanceMinutes(t, 5); step.Phase != policy.Deferred || step.Settled {
				t.Errorf("later: %v", step)
			}
			c.heals(&w.o)
			if step := w.settle(t); step.Phase != policy.Pending || !step.Settled || find(&w.o, "pool-a").Ours {
				t.Errorf("once it may be written to: %v\n%s", step, w.log.String())
			}
		})
	}
}

func TestPoolWithMissingMachineDoesNotBlockOtherPools(t *testing.T) {
	w := &simulation{o: idle(), now: noon}
	w.o.WaveOpen = true
	change("pool-a", func(o *cluster.NodeGroup) { o.Replicas = 3 })(&w.o)
	done := func(name string) bool {
		o := find(&w.o, name)
		for _, m := range o.Machines {
			if !m.Verified.Good() {
				return false
			}
		}
		return true
	}
	for range 12 {
		w.settle(t)
		w.engine()
		if o := find(&w.o, "pool-a"); done("pool-a") && o.Ours {
			o.To, o.HasTo = text, true // The engine does not finish a node group that lacks a machine.
		}
	}
	if !done("pool-a") || !done("pool-b") || w.o.Phase == policy.Deferred {
		t.Fatalf("the machines that are there are not upgraded: %s(%s)\n%s", w.o.Phase, w.o.Reason, w.log.String())
	}
	step := w.advanceMinutes(t, 11)
	if step.Phase != policy.Deferred || step.Reason != policy.ReasonOwnerScaling || !step.Settled {
		t.Fatalf("%v\n%s", step, w.log.String())
	}
	w.o.Intent = policy.Wait
	if step := w.advanceMinutes(t, 120); step.Phase != policy.Deferred {
		t.Errorf("while it lacks the machine: %v", step)
	}
	change("pool-a", func(o *cluster.NodeGroup) {
		o.Machines = append(o.Machines, owner(cluster.Workers, "", "late", 1).Machines...)
	})(&w.o)
	if step := w.settle(t); step.Phase != policy.Pending || step.Reason != policy.ReasonWaiting {
		t.Errorf("once the machine is there: %v", step)
	}
	w.o.Intent = policy.Run
	w.runToEnd(t)
	if w.o.Phase != policy.Succeeded {
		t.Errorf("in the end: %s(%s)\n%s", w.o.Phase, w.o.Reason, w.log.String())
	}
}

func TestWorkersWaitForControlPlaneWithMissingMachine(t *testing.T) {
	row{
		[]edit{claimed, granted("cp"), finished("cp"), change("cp", func(o *cluster.NodeGroup) { o.Replicas = 5 })},
		"Progressing OwnerScaling",
	}.check(t)
}

// A machine that is being drained or is backing off counts as in progress.
func TestMachineBeingPreparedIsReported(t *testing.T) {
	w := partiallyUpgraded(t)
	machine("pool-a", 1, func(m *cluster.Machine) { m.Requested, m.Preparing, m.LastError = true, true, "snap refused" })(&w.o)
	step := w.advanceMinutes(t, 60)
	want := "MachineDeployment/pool-a: machine pool-a-1 is being prepared for its next attempt (snap refused), 1 of 2 verified"
	if step.Reason != policy.ReasonUpgrading || step.CurrentMachine != "pool-a-1" || step.Message != want {
		t.Errorf("%v: %s", step, step.Message)
	}
}

// Checks do not run in an unhealthy cluster, and the progress deadline does not count before they have passed.
func TestStuckMachineOfAnEarlierUpgradeBlocksAClusterBeforeItsChecks(t *testing.T) {
	o := idle()
	for _, edit := range []edit{claimed, replaced, health(cluster.False)} {
		edit(&o)
	}
	find(&o, "cp").Machines[0].InFlight = true
	o.Checks = []policy.Check{{Name: "backup", At: policy.BeforeCluster}}
	if step := cluster.Next(o, noon); step.WorkAllowed || !step.Blocked {
		t.Errorf("%v: WorkAllowed is %t and Blocked is %t, want only Blocked", step, step.WorkAllowed, step.Blocked)
	}
}

func TestExpiredChecksEndTheAttemptWithoutBlamingAnotherClient(t *testing.T) {
	o := idle()
	o.Intent = policy.Run
	o.StartedAt = noon.Add(-2 * time.Hour)
	o.Checks = []policy.Check{{Name: "backup", At: policy.BeforeCluster, Result: policy.CheckPassed, Done: true, ObservedAt: o.StartedAt}}
	o.Claimed = true
	var got []string
	for _, o.Claim.State = range []cluster.ClaimState{cluster.ClaimOurs, cluster.ClaimNone} {
		step := cluster.Next(o, noon)
		got = append(got, fmt.Sprint(step.Action, " ", step.Phase, " ", step.Settled))
	}
	if diff := cmp.Diff([]string{"ReleaseClaim Holding false", "None Pending true"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
