// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// clock is how much of progressDeadline has passed, in minutes.
type clock struct {
	ran   int64
	since *metav1.Time
}

func clockOf(s fleetv1.ClusterUpgradeStatus) clock { return clock{s.RunSeconds / 60, s.RunningSince} }

func TestTheProgressClockStopsWhileHeldAndRestartsWithEachMachine(t *testing.T) {
	h := newHistory()
	at1 := func(works bool, machines ...cluster.Machine) outcome.Input {
		l := working(machines...)
		l.Step.WorkAllowed = works
		return l
	}
	begin := at1(true, waitingMachine("cp-1"), waitingMachine("cp-2"))
	begin.Step.Starts = true
	held := outcome.Input{Claimed: true, Step: cluster.Step{Phase: policy.Holding, Reason: policy.ReasonMemberUnreachable}}
	back := outcome.Input{Step: cluster.Step{Phase: policy.Pending, Reason: policy.ReasonWaiting, Settled: true}}
	for _, c := range []struct {
		minute int
		input  outcome.Input
		want   clock
		why    string
	}{
		{0, begin, clock{0, at(0)}, "begun"},
		{5, at1(true, inFlight("cp-1"), waitingMachine("cp-2")), clock{0, at(0)}, "at work"},
		{10, held, clock{10, nil}, "away"},
		{60, held, clock{10, nil}, "still away"},
		{70, at1(true, inFlight("cp-1"), waitingMachine("cp-2")), clock{10, at(70)}, "back"},
		{80, at1(false, inFlight("cp-1"), waitingMachine("cp-2")), clock{20, nil}, "held"},
		{90, at1(false, proven("cp-1"), waitingMachine("cp-2")), clock{0, nil}, "a machine ends under the hold"},
		{95, at1(true, proven("cp-1"), waitingMachine("cp-2")), clock{0, at(95)}, "the hold ends"},
		{99, at1(true, proven("cp-1"), inFlight("cp-2")), clock{0, at(95)}, "the next begins"},
		{110, at1(true, proven("cp-1"), proven("cp-2")), clock{0, at(110)}, "and ends"},
		{120, back, clock{0, nil}, "its slot is given back"},
	} {
		if diff := cmp.Diff(c.want, clockOf(h.report(c.minute, c.input)), cmp.AllowUnexported(clock{})); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.why, diff)
		}
	}
}

func TestBlockedTimeIsCountedTowardsDeferral(t *testing.T) {
	h := newHistory()
	step := func(phase policy.ClusterPhase, blocked bool) outcome.Input {
		return outcome.Input{Step: cluster.Step{Phase: phase, Reason: policy.ReasonClusterUnhealthy, Blocked: blocked}}
	}
	for _, c := range []struct {
		minute int
		input  outcome.Input
		want   clock
		why    string
	}{
		{0, step(policy.Holding, true), clock{0, at(0)}, "no machine can begin"},
		{4, step(policy.Progressing, true), clock{0, at(0)}, "nor later"},
		{5, step(policy.Holding, false), clock{5, nil}, "the rollout holds it"},
		{60, step(policy.Holding, true), clock{5, at(60)}, "the hold ends"},
		{62, step(policy.Progressing, false), clock{0, nil}, "a machine begins"},
	} {
		s := h.report(c.minute, c.input)
		if diff := cmp.Diff(c.want, clock{s.BlockedSeconds / 60, s.BlockedSince}, cmp.AllowUnexported(clock{})); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.why, diff)
		}
	}
}

// Annotations that remain on a deferred cluster must be removed later (invariant "Nothing is left behind").
func TestADeferredClusterKeepsItsStartTimeUntilCleanupIsDone(t *testing.T) {
	h := newHistory()
	h.report(0, outcome.Input{Step: cluster.Step{Phase: policy.Progressing, Starts: true}})
	deferred := outcome.Input{Step: cluster.Step{Phase: policy.Deferred, Reason: policy.ReasonAccessReadOnly}}
	if s := h.report(1, deferred); !s.StartedAt.Equal(at(0)) {
		t.Errorf("with marks on it: begun %s", s.StartedAt)
	}
	deferred.Step.Settled = true
	if s := h.report(2, deferred); s.StartedAt != nil {
		t.Errorf("without: begun %s", s.StartedAt)
	}
}

func TestNoTimeIsCountedTwiceWhenTheClockStepsBack(t *testing.T) {
	h := newHistory()
	l := working(inFlight("cp-1"))
	l.Step.WorkAllowed, l.Step.Starts = true, true
	h.report(10, l)
	l.Step.Starts, l.Step.WorkAllowed = false, false
	if s := h.report(5, l); s.RunSeconds != 0 || s.RunningSince != nil {
		t.Errorf("%+v", clockOf(s))
	}
	l.Step.WorkAllowed = true
	if s := h.report(6, l); s.RunSeconds != 0 || !s.RunningSince.Equal(at(6)) {
		t.Errorf("%+v", clockOf(s))
	}
}

// Only windows in which a machine started count, and each counts once.
func TestWindowsAreCounted(t *testing.T) {
	h := newHistory()
	waits, works := working(waitingMachine("cp-1"), waitingMachine("cp-2")), working(inFlight("cp-1"), waitingMachine("cp-2"))
	next, done := working(proven("cp-1"), inFlight("cp-2")), working(proven("cp-1"), proven("cp-2"))
	for _, c := range []struct {
		minute int
		intent fleetv1.Intent
		until  *metav1.Time
		input  outcome.Input
		want   int32
		why    string
	}{
		{0, fleetv1.IntentRun, at(60), waits, 0, "nothing has begun"},
		{1, fleetv1.IntentRun, at(60), works, 1, "the first machine"},
		{2, fleetv1.IntentRun, at(30), works, 1, "the window is shortened"},
		{30, fleetv1.IntentRun, at(30), works, 1, "it is over"},
		{31, fleetv1.IntentHold, nil, works, 1, "and held"},
		{100, fleetv1.IntentRun, at(120), works, 1, "the next, and nothing has begun in it"},
		{101, fleetv1.IntentHold, nil, works, 1, "it passes"},
		{200, fleetv1.IntentRun, at(220), next, 2, "the one after it"},
		{201, fleetv1.IntentHold, nil, next, 2, "held"},
		{300, fleetv1.IntentRun, at(320), done, 2, "a machine that ends uses none"},
	} {
		h.cu.Spec.Intent, h.cu.Spec.NotAfter = c.intent, c.until
		if s := h.report(c.minute, c.input); s.Windows != c.want {
			t.Errorf("%s: %d windows, want %d", c.why, s.Windows, c.want)
		}
	}
}

func TestMachinesThatEndUnobservedOutsideAWindowAreReported(t *testing.T) {
	away := outcome.Input{Claimed: true, Step: cluster.Step{Phase: policy.Holding, Reason: policy.ReasonMemberUnreachable}}
	busy, ended := working(inFlight("cp-1"), waitingMachine("cp-2")), working(proven("cp-1"), waitingMachine("cp-2"))
	type look struct {
		minute int
		intent fleetv1.Intent
		input  outcome.Input
	}
	for name, c := range map[string]struct {
		inputs []look
		want   string
	}{
		"it ended while unreachable": {
			[]look{{61, fleetv1.IntentRun, away}, {90, fleetv1.IntentHold, away}, {120, fleetv1.IntentHold, ended}},
			"True OutsideWindow: machines cp-1 finished between 2026-11-30T03:01:00Z and 2026-11-30T04:00:00Z, while their management " +
				"cluster was unreachable and no machine was allowed to start",
		},
		"the next window is open when it is seen": {
			[]look{{70, fleetv1.IntentHold, away}, {120, fleetv1.IntentRun, ended}},
			"True OutsideWindow: machines cp-1 finished between 2026-11-30T03:10:00Z and 2026-11-30T04:00:00Z, while their management " +
				"cluster was unreachable and no machine was allowed to start",
		},
		"it is still unreachable": {
			[]look{{61, fleetv1.IntentRun, away}},
			"Unknown NotObserved: machine cp-1 was being upgraded at the start deadline, and its management cluster is unreachable",
		},
		"it is still in progress":                            {[]look{{61, fleetv1.IntentHold, away}, {120, fleetv1.IntentHold, busy}}, ""},
		"it ended before the window did":                     {[]look{{30, fleetv1.IntentRun, away}, {50, fleetv1.IntentRun, ended}}, ""},
		"it was seen to end":                                 {[]look{{61, fleetv1.IntentHold, busy}, {90, fleetv1.IntentHold, ended}}, ""},
		"nothing was in progress when it became unreachable": {[]look{{20, fleetv1.IntentRun, ended}, {61, fleetv1.IntentHold, away}}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHistory()
			h.cu.Spec.Intent, h.cu.Spec.NotAfter = fleetv1.IntentRun, at(60)
			begin := busy
			begin.Step.Starts = true
			h.report(0, begin)
			for _, l := range c.inputs {
				if h.cu.Spec.Intent, h.cu.Spec.NotAfter = l.intent, nil; l.intent == fleetv1.IntentRun {
					h.cu.Spec.NotAfter = at(60)
				}
				if l.minute >= 100 && l.intent == fleetv1.IntentRun {
					h.cu.Spec.NotAfter = at(180)
				}
				h.report(l.minute, l.input)
			}
			got := ""
			if c := meta.FindStatusCondition(h.cu.Status.Conditions, fleetv1.OutsideWindowCondition); c != nil {
				got = fmt.Sprintf("%s %s: %s", c.Status, c.Reason, c.Message)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// The deferral is timed until it is removed, even while the management cluster is unreachable.
func TestADeferralByTheOwnerIsTimed(t *testing.T) {
	h := newHistory()
	deferred := func(seen, deferred bool) outcome.Input {
		return outcome.Input{Seen: seen, Step: cluster.Step{
			Phase: policy.Deferred, Reason: policy.ReasonDeferredByOwner, DeferralCounts: deferred, Settled: true,
		}}
	}
	for _, c := range []struct {
		minute int
		input  outcome.Input
		want   *metav1.Time
	}{
		{0, deferred(true, false), nil},
		{1, deferred(true, true), at(1)},
		{2, deferred(true, true), at(1)},
		{3, deferred(false, false), at(1)},
		{4, deferred(true, false), nil},
		{5, deferred(true, true), at(5)},
	} {
		s := h.report(c.minute, c.input)
		if !s.DeferredSince.Equal(c.want) || s.EndedAt != nil || s.Phase != fleetv1.UpgradeDeferred {
			t.Errorf("minute %d: since %s, want %s; ended %s", c.minute, s.DeferredSince, c.want, s.EndedAt)
		}
	}
}

// A machine whose end was not observed has no start.
func TestMachineStartAndEndTimesAreRecorded(t *testing.T) {
	row := func(h *history) fleetv1.MachineProgress { return h.cu.Status.Machines[0] }
	inputWith := func(m cluster.Machine) outcome.Input {
		l := working(m)
		l.Groups[0].Target = "t"
		return l
	}
	away := outcome.Input{Claimed: true, Step: cluster.Step{Phase: policy.Holding, Reason: policy.ReasonMemberUnreachable}}
	sick := cluster.Machine{Name: "cp-1", Release: "t"}
	for name, c := range map[string]struct {
		inputs                []outcome.Input
		machineStarted, ended *metav1.Time
	}{
		"started and verified":         {[]outcome.Input{inputWith(inFlight("cp-1")), inputWith(proven("cp-1"))}, at(0), at(1)},
		"refreshed and verified later": {[]outcome.Input{inputWith(inFlight("cp-1")), inputWith(sick), inputWith(proven("cp-1"))}, at(0), at(2)},
		"verified from the start":      {[]outcome.Input{inputWith(proven("cp-1"))}, nil, at(0)},
		"its end was not seen":         {[]outcome.Input{inputWith(inFlight("cp-1")), away, inputWith(proven("cp-1"))}, nil, at(2)},
		"its request was revoked":      {[]outcome.Input{inputWith(inFlight("cp-1")), inputWith(waitingMachine("cp-1"))}, nil, nil},
		"unhealthy for a while later": {
			[]outcome.Input{inputWith(inFlight("cp-1")), inputWith(proven("cp-1")), inputWith(sick), inputWith(proven("cp-1"))}, nil, at(3),
		},
		"refreshed once more": {
			[]outcome.Input{inputWith(inFlight("cp-1")), inputWith(proven("cp-1")), inputWith(inFlight("cp-1")), inputWith(proven("cp-1"))}, at(2), at(3),
		},
	} {
		t.Run(name, func(t *testing.T) {
			h := newHistory()
			for i, l := range c.inputs {
				h.report(i, l)
			}
			if got := row(h); !got.StartedAt.Equal(c.machineStarted) || !got.EndedAt.Equal(c.ended) {
				t.Errorf("from %s to %s, want from %s to %s", got.StartedAt, got.EndedAt, c.machineStarted, c.ended)
			}
		})
	}
}

func TestMachinesInProgressAndTheLastFinishedAreListed(t *testing.T) {
	h := newHistory()
	l := working()
	for i := range 200 {
		l.Groups[0].Machines = append(l.Groups[0].Machines, waitingMachine(fmt.Sprintf("cp-%03d", i)))
	}
	for i := range 20 {
		l.Groups[0].Machines[180+i] = inFlight(l.Groups[0].Machines[180+i].Name)
	}
	h.report(0, l)
	for i := range 19 {
		l.Groups[0].Machines[180+i] = proven(l.Groups[0].Machines[180+i].Name)
		h.report(1+i, l)
	}
	s := h.cu.Status
	if len(s.Machines) != fleetv1.MaxMachines || s.Machines[0].Name != "cp-199" {
		t.Errorf("%d machines, the first is %+v", len(s.Machines), s.Machines[0])
	}
	if last := s.Machines[40]; last.Name != "cp-198" || !last.StartedAt.Equal(at(0)) || !last.EndedAt.Equal(at(19)) {
		t.Errorf("the last that ended: %+v", last)
	}
}

func TestAPartlyUpgradedClusterIsCountedButHasNotSucceeded(t *testing.T) {
	group := func(role cluster.Role, name string, machines ...cluster.Machine) cluster.NodeGroup {
		return cluster.NodeGroup{Kind: "K", Name: name, Role: role, Replicas: len(machines), Machines: machines}
	}
	l := outcome.Input{Seen: true, Groups: []cluster.NodeGroup{
		group(cluster.ControlPlane, "cp", proven("cp-1"), proven("cp-2"), proven("cp-3")),
		group(cluster.Workers, "md-a", proven("a-1"), proven("a-2"), proven("a-3")),
		group(cluster.Workers, "md-b", proven("b-1"), cluster.Machine{Name: "b-2", Quarantined: true, Attempts: 3}, waitingMachine("b-3")),
	}, Step: cluster.Step{Phase: policy.Failed, Reason: policy.ReasonMachineQuarantined, CurrentMachine: "b-2"}}
	s := newHistory().report(0, l)
	want := &fleetv1.UpgradeSummary{Cluster: "mgmt-a/shop/eu-1", CP: "3/3", Workers: "4/6", Tries: "3/3"}
	if diff := cmp.Diff(want, s.Summary); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if diff := cmp.Diff([]string{"Stalled"}, holding(s.Conditions)); diff != "" || s.Owners[2].Phase != fleetv1.UpgradeFailed {
		t.Errorf("%+v (-want +got):\n%s", s.Owners[2], diff)
	}
}

// Cluster API continues to replace machines while the hub is down.
func TestMachinesCreatedAfterTheWindowAreNamed(t *testing.T) {
	h := newHistory()
	h.cu.Spec.Intent, h.cu.Spec.NotAfter = fleetv1.IntentHold, at(10)
	created := func(name string, minute int) cluster.Machine {
		m := proven(name)
		m.Created = at(minute).Time
		return m
	}
	h.report(20, working(created("in-time", 9), created("at-once", 10)))
	if c := meta.FindStatusCondition(h.cu.Status.Conditions, fleetv1.OutsideWindowCondition); c != nil {
		t.Errorf("%+v", c)
	}
	h.report(30, working(created("in-time", 9), created("late", 12)))
	c := meta.FindStatusCondition(h.cu.Status.Conditions, fleetv1.OutsideWindowCondition)
	if c == nil || c.Status != metav1.ConditionTrue || !strings.Contains(c.Message, "created late after the maintenance window ended at 2026-11-30T") {
		t.Errorf("%+v", c)
	}
}
