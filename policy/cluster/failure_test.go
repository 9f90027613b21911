// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// worked sets a progressDeadline of four hours, and the state of its clock.
func worked(elapsed time.Duration, since time.Time) edit {
	return func(o *cluster.Observation) {
		o.ProgressDeadline, o.Worked = 4*time.Hour, policy.Clock{Elapsed: elapsed, Since: since}
	}
}

func TestProgressDeadlineFailsClusterOnlyWhileWorkIsAllowed(t *testing.T) {
	inProgress := []edit{claimed, granted("cp"), machine("cp", 0, busy)}
	with := func(edits []edit, more ...edit) []edit { return append(append([]edit{}, edits...), more...) }
	late := with(inProgress, worked(3*time.Hour, noon.Add(-time.Hour)))
	for name, r := range map[string]row{
		"fails the cluster and revokes its request": {
			late, "Failed ProgressDeadlineExceeded WithdrawOwner CK8sControlPlane/cp",
		},
		"not a moment before": {with(inProgress, worked(3*time.Hour, noon.Add(time.Second-time.Hour))), "Progressing Upgrading"},
		"the machine in progress finishes": {
			with(late, change("cp", func(o *cluster.NodeGroup) { o.HasTo, o.Ours, o.To = false, false, "" })),
			"Failed ProgressDeadlineExceeded",
		},
		"whatever the cluster waits for, when it might work": {
			[]edit{claimed, health(cluster.False), worked(4*time.Hour, noon)}, "Failed ProgressDeadlineExceeded Settle",
		},
		"zero disables the deadline": {
			with(late, func(o *cluster.Observation) { o.ProgressDeadline = 0 }), "Progressing Upgrading",
		},
		"not while it is held": {
			with(late, intent(policy.Hold), permitted(noon)), "Holding OnHold",
		},
		"not past the end of the intent": {with(late, notAfter(noon), permitted(noon)), "Holding WindowEnded"},
		"not while it is paused":         {with(late, paused), "Holding ClusterPaused"},
		"not while it is unreachable":    {with(late, unreachable), "Holding MemberUnreachable"},
		"not while its owner defers it": {
			with(late, permitted(noon), ownerRequests(cluster.OwnerRequest{Hold: true})), "Holding DeferredByOwner",
		},
		"not with the intent Wait": {[]edit{intent(policy.Wait), worked(5*time.Hour, noon)}, "Pending Waiting"},
		"not before the start":     {[]edit{worked(5*time.Hour, noon)}, "Progressing Starting TakeClaim"},
		"not one that is being verified": {
			[]edit{claimed, finished("cp", "pool-a", "pool-b"), worked(5*time.Hour, noon)}, "Verifying Confirming",
		},
		"a machine failure takes precedence": {
			with(late, machine("cp", 0, quarantined)), "Failed MachineQuarantined WithdrawOwner CK8sControlPlane/cp",
		},
	} {
		t.Run(name, r.check)
	}
}

// Success depends on verification, regardless of who upgraded the cluster.
func TestFailedClusterSucceedsOnceVerifiedAtTheTarget(t *testing.T) {
	failed := func(o *cluster.Observation) {
		o.Phase, o.Reason, o.Message, o.Settled = policy.Failed, "MachineQuarantined", "machine cp-1 failed 3 times", true
		o.Intent = policy.Withdraw
	}
	all := finished("cp", "pool-a", "pool-b")
	for name, tc := range map[string]row{
		"it is as it was":                  {[]edit{failed}, "Failed MachineQuarantined"},
		"all but one machine are there":    {[]edit{failed, finished("cp", "pool-a")}, "Failed MachineQuarantined"},
		"one read is not enough":           {[]edit{failed, all}, "Failed MachineQuarantined"},
		"two reads are too close together": {[]edit{failed, all, proven(noon.Add(-9 * time.Second))}, "Failed MachineQuarantined"},
		"two reads are enough":             {[]edit{failed, all, proven(noon.Add(-10 * time.Second))}, "Succeeded UpgradedElsewhere"},
		"not while it is unhealthy":        {[]edit{failed, all, proven(noon.Add(-time.Hour)), health(cluster.False)}, "Failed MachineQuarantined"},
		"not of one that cannot be seen":   {[]edit{failed, all, proven(noon.Add(-time.Hour)), unreachable}, "Failed MachineQuarantined"},
		"not before it is cleaned up":      {[]edit{failed, all, claimed, func(o *cluster.Observation) { o.Settled = false }}, "Failed MachineQuarantined Settle"},
		"a skipped cluster stays skipped": {
			[]edit{failed, all, proven(noon.Add(-time.Hour)), func(o *cluster.Observation) { o.Phase = policy.Skipped }},
			"Skipped MachineQuarantined",
		},
	} {
		t.Run(name, tc.check)
	}
	w := &simulation{o: idle(), now: noon}
	failed(&w.o)
	all(&w.o)
	w.settle(t)
	w.now = w.now.Add(cluster.ConfirmAfter)
	step := w.settle(t)
	if want := "the cluster reached the target after it had failed: machine cp-1 failed 3 times"; step.Message != want || step.LastError != "" || step.Versions["amd64"] != latest {
		t.Errorf("%+v", step)
	}
}

func TestBackwardClockStepNeitherShortensNorResetsDeadline(t *testing.T) {
	o := idle()
	for _, edit := range []edit{claimed, granted("cp"), worked(time.Hour, noon)} {
		edit(&o)
	}
	for back, want := range map[time.Duration]policy.ClusterPhase{
		-5 * time.Minute: policy.Progressing, 0: policy.Progressing, 3*time.Hour - 1: policy.Progressing, 3 * time.Hour: policy.Failed,
	} {
		step := cluster.Next(o, noon.Add(back))
		if step.Phase != want {
			t.Errorf("%s after the time began to count: %v", back, step)
		}
		if counted := o.Worked.Run(false, noon.Add(back)); counted.Elapsed < time.Hour {
			t.Errorf("%s after the time began to count, %s have counted", back, counted.Elapsed)
		}
	}
}

// This test simulates a refresh that never finishes, and independently counts the minutes in which work was allowed. The
// cluster must fail exactly when that count reaches the deadline.
func TestProgressDeadlineCountsOnlyAllowedTime(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := &simulation{o: idle(), now: noon}
		w.o.ProgressDeadline = 30 * time.Minute
		w.settle(t)
		machine("cp", 0, busy)(&w.o)
		allowed := time.Duration(0)
		for range 200 {
			w.o.Intent = rapid.SampledFrom([]policy.Intent{policy.Run, policy.Run, policy.Hold}).Draw(t, "intent")
			w.o.Reachable = rapid.IntRange(0, 4).Draw(t, "silent") > 0
			w.o.Paused = rapid.IntRange(0, 4).Draw(t, "paused") == 0
			w.o.NotAfter = w.now.Add(time.Duration(rapid.IntRange(0, 4).Draw(t, "notAfter")) * time.Minute)
			step := w.settle(t)
			works := w.o.Intent == policy.Run && w.o.Reachable && !w.o.Paused && w.now.Before(w.o.NotAfter)
			if failed := step.Phase == policy.Failed; failed != (works && allowed >= 30*time.Minute) {
				t.Fatalf("after %s of allowed work: %v", allowed, step)
			} else if failed {
				return
			}
			w.now = w.now.Add(time.Minute)
			if works {
				allowed += time.Minute
			}
		}
	})
}
