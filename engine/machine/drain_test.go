// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/engine/k8sd"
	"github.com/windlass-dev/windlass/engine/machine"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const drainPlan = `{"expectedVersion":"v1.34","maxAttempts":2,"backoff":"1m","drain":{"timeout":"10m"}}`

// fakeDrainer is a Drainer of one node.
type fakeDrainer struct {
	fixture *fixture
	// pods are the results of the calls to Drain; the last one is repeated. err is the error of Drain.
	pods [][]machine.Pod
	err  error
	// uncordonErr is the error of Uncordon.
	uncordonErr error
	// by is who cordoned the node, or empty if it is not cordoned.
	by string
	// drains and uncordons count calls. empty is whether the last Drain found no pods.
	drains, uncordons int
	empty             bool
}

const person = "a person"

func (d *fakeDrainer) Drain(_ context.Context, at k8sd.Node, by string) ([]machine.Pod, error) {
	d.drains++
	if _, found := d.fixture.machine().GetAnnotations()[protocol.DrainKey]; !found {
		d.fixture.t.Error("a node is touched before that is recorded")
	}
	if at.NodeName != "node-0" || by != "uid-m0" {
		d.fixture.t.Errorf("drains %s in the name of %q", at, by)
	}
	if d.err != nil {
		return nil, d.err
	}
	if d.by == "" {
		d.by = by
	}
	d.fixture.crashPoint()
	left := d.pods[min(d.drains, len(d.pods))-1]
	d.empty = len(left) == 0
	return left, nil
}

func (d *fakeDrainer) Uncordon(_ context.Context, at k8sd.Node, by string) error {
	d.uncordons++
	if d.uncordonErr != nil {
		return d.uncordonErr
	}
	if at.NodeName != "node-0" || by != "uid-m0" {
		d.fixture.t.Errorf("uncordons %s in the name of %q", at, by)
	}
	if d.by == by {
		d.by, d.empty = "", false
	}
	d.fixture.crashPoint()
	return nil
}

// crashPoint simulates a crash inside a call.
func (w *fixture) crashPoint() {
	if err := w.AtWrite(); err != nil {
		panic(err)
	}
}

var (
	none    = []machine.Pod{}
	going   = []machine.Pod{{Name: "shop/web-0"}}
	blocked = []machine.Pod{
		{Name: "shop/web-0"},
		{
			Name: "shop/web-1", Reason: "PodDisruptionBudget: The disruption budget web needs 2 healthy pods and has 2 currently",
		},
	}
)

// newDrainFixture returns a healthy machine with a requested upgrade and a plan with a drain.
func newDrainFixture(t *testing.T, pods ...[]machine.Pod) (*fixture, *fakeDrainer) {
	t.Helper()
	w := newFixture(t, map[string]string{keys.To: target, protocol.PlanKey: drainPlan})
	w.healthy(true)
	d := &fakeDrainer{fixture: w, pods: pods}
	w.drains = d
	w.restart()
	w.node.refreshes = []func() (string, error){func() (string, error) {
		if d.by == "" || !d.empty {
			t.Errorf("a refresh finds the node cordoned by %q, empty: %t", d.by, d.empty)
		}
		w.runs(newVersion)
		return "1", nil
	}}
	w.node.statuses = reports(doing, done)
	return w, d
}

func (w *fixture) healthy(yes bool) {
	w.t.Helper()
	status := map[bool]string{true: "True", false: "False"}[yes]
	w.change(func(m *unstructured.Unstructured) {
		_ = unstructured.SetNestedSlice(m.Object, []any{
			map[string]any{"type": "NodeReady", "status": status},
			map[string]any{"type": "NodeHealthy", "status": status},
		}, "status", "conditions")
	})
}

func (w *fixture) record() string { return w.machine().GetAnnotations()[protocol.DrainKey] }

func TestANodeIsDrainedBeforeItsRefreshAndUncordonedAfterIt(t *testing.T) {
	w, d := newDrainFixture(t, blocked, going, none)
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
	same(t, "refreshes", 1, w.node.posts)
	same(t, "looks", 3, d.drains)
	same(t, "uncordoned", 1, d.uncordons)
	same(t, "cordoned by", "", d.by)
	same(t, "record", "", w.record())
	same(t, "events", []string{"Normal InPlaceUpgradeDraining Draining node node-0", began, ended}, w.NewEvents())
}

func TestNothingIsSentWhileANodeIsDrained(t *testing.T) {
	w, d := newDrainFixture(t, blocked)
	w.settle(9 * time.Minute)
	same(t, "refreshes", 0, w.node.posts)
	same(t, "marks", "{to}", describe(w.machine().GetAnnotations()))
	same(t, "attempt", protocol.Attempt{}, w.attempt())
	same(t, "cordoned by", "uid-m0", d.by)
	record, err := protocol.ParseNodeDrain(w.record())
	if err != nil {
		t.Fatal(err)
	}
	same(t, "record", protocol.NodeDrain{
		Node: "node-0", By: "uid-m0", Target: target, Since: start,
		Blocked: "pod " + blocked[1].Name + ": " + blocked[1].Reason,
	}, record)
}

func TestDrainIsCheckedEveryFiveSecondsAndRecordedOnlyOnChange(t *testing.T) {
	w, d := newDrainFixture(t, blocked)
	w.settle(time.Minute)
	same(t, "looks in a minute", 13, d.drains)
	before := w.machine().GetResourceVersion()
	for range 5 { // extra reconciles
		if _, err := w.reconciler.Reconcile(t.Context(), request()); err != nil {
			t.Fatal(err)
		}
	}
	w.settle(time.Minute)
	same(t, "looks in two minutes", 25, d.drains)
	same(t, "resourceVersion", before, w.machine().GetResourceVersion())
}

func TestADrainContinuesWhenTheRecordCannotListAllPods(t *testing.T) {
	var many []machine.Pod
	for i := range 100 {
		many = append(many, machine.Pod{Name: fmt.Sprintf("shop/web-%d", i), Reason: "PodDisruptionBudget"})
	}
	w, d := newDrainFixture(t, many)
	w.settle(time.Minute)
	same(t, "looks in a minute", 13, d.drains)
	d.pods = [][]machine.Pod{none}
	w.settle(time.Minute)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
}

func TestADrainThatDoesNotFinishIsAFailedAttempt(t *testing.T) {
	const why = "drain: not finished after 10m: pod shop/web-0 is still terminating; pod shop/web-1: PodDisruptionBudget: The " +
		"disruption budget web needs 2 healthy pods and has 2 currently"
	w, d := newDrainFixture(t, blocked)
	w.settle(11 * time.Minute)
	a := w.attempt()
	same(t, "attempt", protocol.Attempt{
		Target: target, Count: 1, From: oldVersion, FailedAt: start.Add(10 * time.Minute), LastError: why,
	}, a)
	same(t, "marks", "{to,status=failed,last-failed}", describe(w.machine().GetAnnotations()))
	w.settle(24 * time.Hour)
	a = w.attempt()
	same(t, "attempts", 2, a.Count)
	same(t, "quarantined", true, a.Quarantined)
	same(t, "second drain after a pause of 1m", start.Add(21*time.Minute), a.FailedAt.Truncate(time.Minute))
	same(t, "refreshes", 0, w.node.posts)
	same(t, "cordoned by", "", d.by)
	same(t, "record", "", w.record())
	happened := w.NewEvents()
	same(t, "events", []string{happened[0], failure + why, happened[0], failure + why}, happened)
}

func TestANodeIsUncordonedBetweenAttemptsOfADrain(t *testing.T) {
	w, d := newDrainFixture(t, blocked)
	w.settle(10*time.Minute + 30*time.Second)
	same(t, "attempts", 1, w.attempt().Count)
	same(t, "cordoned by", "", d.by)
	same(t, "record", "", w.record())
	d.pods = [][]machine.Pod{none}
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
	same(t, "cordoned by", "", d.by)
}

func TestDrainOfAnUnreachableNodeEventuallyFailsTheAttempt(t *testing.T) {
	w, d := newDrainFixture(t, none)
	d.err = errors.New("dial tcp 192.0.2.1:6443: connect: connection refused")
	w.settle(10 * time.Minute)
	same(t, "last error", "drain: not finished after 10m: "+d.err.Error(), w.attempt().LastError)
	d.err = nil
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
}

func TestCordonByAUserIsKept(t *testing.T) {
	w, d := newDrainFixture(t, going, none)
	d.by = person
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
	same(t, "cordoned by", person, d.by)
	same(t, "record", "", w.record())
}

func TestANodeStaysCordonedUntilItIsHealthyAndOfTheExpectedVersion(t *testing.T) {
	w, d := newDrainFixture(t, none)
	w.node.refreshes = accepts("1") // the node reports the new version later
	w.healthy(false)
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
	same(t, "neither", "uid-m0", d.by)
	w.runs(newVersion)
	w.settle(time.Hour)
	same(t, "not healthy", "uid-m0", d.by)
	w.runs(oldVersion)
	w.healthy(true)
	w.settle(time.Hour)
	same(t, "an old version", "uid-m0", d.by)
	w.runs(newVersion)
	w.settle(time.Hour)
	same(t, "both", "", d.by)
	same(t, "record", "", w.record())
}

func TestCordonIsRemovedWhenNoLongerNeeded(t *testing.T) {
	for name, c := range map[string]struct {
		pods   [][]machine.Pod
		before func(w *fixture)
		after  func(w *fixture)
	}{
		"the request is withdrawn while the node is drained": {
			pods: [][]machine.Pod{blocked}, after: func(w *fixture) { w.annotate(nil, keys.To, protocol.PlanKey) },
		},
		"the request is withdrawn, the plan and an older release stay": {
			pods: [][]machine.Pod{blocked},
			before: func(w *fixture) {
				w.annotate(map[string]string{keys.Status: "done", keys.Release: "channel=1.33-classic/stable"})
			},
			after: func(w *fixture) { w.annotate(nil, keys.To) },
		},
		"the request is withdrawn after a failed attempt, the plan and an older release stay": {
			pods: [][]machine.Pod{none},
			before: func(w *fixture) {
				w.annotate(map[string]string{keys.Status: "done", keys.Release: "channel=1.33-classic/stable"})
				w.node.refreshes = []func() (string, error){refuses(k8sd.Rejected, "500")}
				w.annotate(map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","backoff":"10m","drain":{}}`})
			},
			after: func(w *fixture) { w.annotate(nil, keys.To) },
		},
		"permission ends while the node is drained": {
			pods:   [][]machine.Pod{blocked},
			before: func(w *fixture) { w.permit(protocol.FormatStartBefore(start.Add(5 * time.Minute))) },
			after:  func(w *fixture) { w.Clock.Step(3 * time.Minute) },
		},
		"attempts are used up": {
			pods: [][]machine.Pod{none},
			before: func(w *fixture) {
				w.node.statuses = reports(failed)
				w.annotate(map[string]string{protocol.PlanKey: `{"maxAttempts":2,"backoff":"10m","drain":{}}`})
			},
			after: func(w *fixture) { w.Clock.Step(time.Hour) },
		},
		"the request is withdrawn after a failed attempt": {
			pods:   [][]machine.Pod{none},
			before: func(w *fixture) { w.node.statuses = reports(doing) },
			after: func(w *fixture) {
				w.node.statuses = reports(failed)
				w.annotate(nil, keys.To, protocol.PlanKey)
			},
		},
		"the plan is removed before the machine is verified": {
			pods:   [][]machine.Pod{none},
			before: func(w *fixture) { w.healthy(false) },
			after:  func(w *fixture) { w.annotate(nil, protocol.PlanKey) },
		},
		"the record cannot be read": {
			pods:   [][]machine.Pod{blocked},
			before: func(w *fixture) { w.annotate(map[string]string{protocol.DrainKey: "?"}) },
			after:  func(w *fixture) { w.annotate(nil, keys.To, protocol.PlanKey) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			w, d := newDrainFixture(t, c.pods...)
			if c.before != nil {
				c.before(w)
			}
			w.settle(4 * time.Minute)
			same(t, "cordoned by, before", "uid-m0", d.by)
			c.after(w)
			w.settle(time.Hour)
			same(t, "cordoned by, after", "", d.by)
			same(t, "record", "", w.record())
			if w.node.posts > 2 {
				t.Errorf("%d refreshes", w.node.posts)
			}
		})
	}
}

func TestMachineDoesNotStartIfItsPermissionExpiresDuringTheDrain(t *testing.T) {
	w, d := newDrainFixture(t, blocked)
	w.permit(protocol.FormatStartBefore(start.Add(10 * time.Minute)))
	w.settle(24 * time.Hour) // the drain fails at the end of the permission, and the next attempt needs another
	same(t, "refreshes", 0, w.node.posts)
	same(t, "looks at the node", 120, d.drains)
	d.pods = [][]machine.Pod{none}
	w.permit(protocol.FormatStartBefore(w.Clock.Now().Add(time.Hour)))
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
}

func TestAPausedClusterIsNeitherDrainedNorUncordoned(t *testing.T) {
	w, d := newDrainFixture(t, blocked)
	w.settle(time.Minute)
	looks := d.drains
	w.cluster(func(c *unstructured.Unstructured) { c.Object["spec"] = map[string]any{"paused": true} })
	w.annotate(nil, keys.To, protocol.PlanKey)
	w.settle(time.Hour)
	same(t, "looks", looks, d.drains)
	same(t, "cordoned by", "uid-m0", d.by)
	w.cluster(func(c *unstructured.Unstructured) { c.Object["spec"] = map[string]any{} })
	w.settle(time.Hour)
	same(t, "cordoned by", "", d.by)
}

func TestUncordonIsRetriedUntilItSucceeds(t *testing.T) {
	w, d := newDrainFixture(t, none)
	d.uncordonErr = errors.New("connection refused")
	w.settle(time.Minute)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
	same(t, "cordoned by", "uid-m0", d.by)
	record, err := protocol.ParseNodeDrain(w.record())
	if err != nil {
		t.Fatal(err)
	}
	same(t, "record", protocol.NodeDrain{
		Node: "node-0", By: "uid-m0", Target: target, Blocked: "uncordon: connection refused",
	}, record)
	if d.uncordons < 10 || d.uncordons > 13 {
		t.Errorf("tried %d times in a minute", d.uncordons)
	}
	d.uncordonErr = nil
	w.settle(time.Minute)
	same(t, "cordoned by", "", d.by)
}

func TestADrainThatResumesAfterAFailedUncordonHasItsWholeTimeout(t *testing.T) {
	for name, stored := range map[string]string{
		"a blocked drain": "",
		"a record of an earlier release, with both the start of the drain and the error": protocol.NodeDrain{
			Node: "node-0", By: "uid-m0", Target: target, Since: start, Blocked: "uncordon: timeout",
		}.Format(),
	} {
		t.Run(name, func(t *testing.T) {
			w, d := newDrainFixture(t, blocked)
			d.uncordonErr = errors.New("connection refused")
			w.settle(time.Minute)
			w.permit(protocol.FormatStartBefore(w.Clock.Now()))
			if stored != "" {
				w.annotate(map[string]string{protocol.DrainKey: stored})
			}
			w.settle(time.Minute)
			d.uncordonErr = errors.New("a later error")
			w.settle(10 * time.Minute)
			ended := protocol.NodeDrain{Node: "node-0", By: "uid-m0", Target: target, Blocked: "uncordon: connection refused"}
			same(t, "record", ended.Format(), w.record())

			resumed := w.Clock.Now()
			w.permit(protocol.FormatStartBefore(resumed.Add(time.Hour)))
			w.settle(10*time.Minute + 30*time.Second)
			same(t, "time until the drain fails", 10*time.Minute, w.attempt().FailedAt.Sub(resumed))
			same(t, "attempts", 1, w.attempt().Count)

			d.pods, d.uncordonErr = [][]machine.Pod{none}, nil
			w.settle(time.Hour)
			same(t, "marks", finished, describe(w.machine().GetAnnotations()))
			same(t, "cordoned by", "", d.by)
		})
	}
}

func TestPlanWithADrainIsRefusedWithoutADrainer(t *testing.T) {
	w := newFixture(t, map[string]string{keys.To: target, protocol.PlanKey: drainPlan})
	w.settle(24 * time.Hour)
	same(t, "refreshes", 0, w.node.posts)
	a := w.attempt()
	same(t, "quarantined", true, a.Quarantined)
	if !strings.Contains(a.LastError, "windlass.dev/plan: drain") {
		t.Errorf("last error %q does not name the field", a.LastError)
	}
}

func TestWithoutADrainInThePlanNoNodeIsTouched(t *testing.T) {
	w, d := newDrainFixture(t, none)
	w.annotate(map[string]string{protocol.PlanKey: plan})
	w.node.refreshes = accepts("1")
	w.settle(time.Hour)
	same(t, "marks", finished, describe(w.machine().GetAnnotations()))
	same(t, "looks", 0, d.drains+d.uncordons)
}

// Crashes happen before and after each write to the machine, after the cordon, after each drain and after the
// uncordon.
func TestACrashAnywhereLeadsToOneRefreshAndAnUncordonedNode(t *testing.T) {
	for cut := range 20 {
		t.Run(fmt.Sprint(cut), func(t *testing.T) {
			w, d := newDrainFixture(t, blocked, going, none)
			passed, crashed := 0, false
			w.AtWrite = func() error {
				passed++
				if passed == cut+1 {
					crashed = true
					return errCrash
				}
				return nil
			}
			w.settle(2 * time.Hour)
			same(t, "it crashed", true, crashed)
			same(t, "marks", finished, describe(w.machine().GetAnnotations()))
			same(t, "refreshes", 1, w.node.posts)
			same(t, "cordoned by", "", d.by)
			same(t, "record", "", w.record())
		})
	}
}

// For any annotations: a refresh is sent only to a node that is empty, and each cordon is recorded.
func TestNextNeverSendsToANodeThatIsNotEmpty(t *testing.T) {
	record := protocol.NodeDrain{Node: "node-0", By: "uid-m0", Target: target, Since: start}
	failing := protocol.NodeDrain{Node: "node-0", By: "uid-m0", Target: target, Since: start, Blocked: "x"}
	begun := protocol.NodeDrain{Node: "node-0", By: "uid-m0", Target: target, Since: start.Add(time.Minute)}
	sent := protocol.NodeDrain{Node: "node-0", By: "uid-m0", Target: target}
	for name, c := range map[string]struct {
		change func(o *machine.Observation)
		want   machine.Action
		patch  member.Patch
	}{
		"no record: it is written": {
			func(o *machine.Observation) { o.Drain.Record = nil }, machine.Write,
			member.Patch{protocol.DrainKey: begun.Format()},
		},
		"the record of an earlier attempt: it is renewed": {
			func(o *machine.Observation) { o.Drain.Record = &sent }, machine.Write,
			member.Patch{protocol.DrainKey: begun.Format()},
		},
		"not checked": {func(*machine.Observation) {}, machine.Drain, nil},
		"checked just now": {func(o *machine.Observation) {
			o.Drain.NextTry = start.Add(2 * time.Minute)
		}, machine.Wait, nil},
		"a failed call is recorded": {func(o *machine.Observation) {
			o.Drain.Drained = &machine.DrainResult{Err: errors.New("x")}
		}, machine.Write, nil},
		"another failed call": {func(o *machine.Observation) {
			o.Drain.Drained, o.Drain.Record = &machine.DrainResult{Err: errors.New("y")}, &failing
		}, machine.Wait, nil},
		"terminating pods": {func(o *machine.Observation) {
			o.Drain.Drained = &machine.DrainResult{Remaining: going}
		}, machine.Wait, nil},
		"the record of another node": {func(o *machine.Observation) {
			o.NodeName, o.Drain.Drained = "node-1", &machine.DrainResult{}
		}, machine.Uncordon, nil},
		"empty": {func(o *machine.Observation) { o.Drain.Drained = &machine.DrainResult{} }, machine.Send, nil},
	} {
		t.Run(name, func(t *testing.T) {
			o := observed(func(o *machine.Observation) {
				o.Plan.Drain = &protocol.Drain{}
				o.Drain = machine.DrainState{Supported: true, MachineUID: "uid-m0", Record: &record, Healthy: true}
			})
			c.change(&o)
			step := machine.Next(o, start.Add(time.Minute))
			same(t, "action", c.want, step.Action)
			if c.patch != nil {
				same(t, "patch", c.patch, step.Patch)
			}
			if step.Action == machine.Send {
				same(t, "record", any(sent.Format()), step.Patch[protocol.DrainKey])
			}
		})
	}
}

// For any order of events: a refresh is sent only to a node that is cordoned and empty, a user's cordon is never removed,
// and after a withdrawal the node is not cordoned and the machine has no annotations left.
func TestInTheEndNoNodeStaysCordoned(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		w, d := newDrainFixture(t, blocked)
		careful := w.node.refreshes[0]
		sends := func() (string, error) {
			if strings.Contains(w.machine().GetAnnotations()[protocol.PlanKey], "drain") {
				return careful()
			}
			return "1", nil
		}
		w.node.refreshes = []func() (string, error){sends}
		happens := map[string]func(){
			"pods go":      func() { d.pods = [][]machine.Pod{none} },
			"pods stay":    func() { d.pods = [][]machine.Pod{blocked} },
			"node away":    func() { d.err, d.uncordonErr = errors.New("x"), errors.New("x") },
			"node back":    func() { d.err, d.uncordonErr = nil, nil },
			"restart":      w.restart,
			"withdrawn":    func() { w.annotate(nil, keys.To, protocol.PlanKey) },
			"asked":        func() { w.annotate(map[string]string{keys.To: target, protocol.PlanKey: drainPlan}) },
			"a new target": func() { w.annotate(map[string]string{keys.To: "revision=640"}) },
			"no drain":     func() { w.annotate(map[string]string{protocol.PlanKey: plan}) },
			"sick":         func() { w.healthy(false) },
			"well":         func() { w.healthy(true) },
			"changes fail": func() { w.node.statuses = reports(failed) },
			"changes run":  func() { w.node.statuses = reports(doing) },
			"refused":      func() { w.node.refreshes = []func() (string, error){refuses(k8sd.Rejected, "500")} },
			"accepted":     func() { w.node.refreshes = []func() (string, error){sends} },
			"old":          func() { w.runs(oldVersion) },
			"a person":     func() { d.by = person },
		}
		names := slices.Sorted(maps.Keys(happens))
		for range rapid.IntRange(1, 5).Draw(r, "events") {
			name := rapid.SampledFrom(names).Draw(r, "event")
			happens[name]()
			persons := d.by == person
			w.settle(rapid.SampledFrom([]time.Duration{0, 20 * time.Second, 11 * time.Minute}).Draw(r, "then"))
			if persons && d.by != person {
				r.Fatalf("the cordon of a person is lifted after %q", name)
			}
		}
		happens["node back"]()
		happens["withdrawn"]()
		w.node.statuses = reports(failed) // the running change fails
		w.settle(40 * time.Minute)
		if d.by != "" && d.by != person || w.record() != "" {
			r.Fatalf("cordoned by %q, record %s", d.by, w.record())
		}
	})
}
