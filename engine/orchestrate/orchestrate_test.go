// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand"
	"strings"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
)

const (
	lockFor  = `lock {"machineName":"%s","machineNamespace":"shop"}`
	finished = "{status=done,release=" + target + "}"
)

// The sequence is that of docs/development/in-place-upgrade-protocol.md (one node group). As with the providers, there is no plan.
func TestASuccessfulControlPlaneUpgradeFollowsTheProtocol(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.annotate("cp", map[string]string{keys.To: target})
	for _, m := range []string{"cp-0", "cp-1", "cp-2"} {
		w.settle("cp")
		same(t, "marked", []string{m}, w.marked())
		same(t, "lock", m, w.holder())
		w.startRefresh(m)
		w.ready(2)
		w.settle("cp")
		w.completeUpgrade(m)
		w.settle("cp")
		same(t, "marked while a replica is not ready", []string(nil), w.marked())
		w.ready(3)
	}
	w.settle("cp")

	same(t, "trace", []string{
		fmt.Sprintf(lockFor, "cp-0"), "cp-0 {to,planned}", "cp {to,status=in-progress}",
		"unlock", "cp-0 " + finished,
		fmt.Sprintf(lockFor, "cp-1"), "cp-1 {to,planned}",
		"unlock", "cp-1 " + finished,
		fmt.Sprintf(lockFor, "cp-2"), "cp-2 {to,planned}",
		"unlock", "cp-2 " + finished,
		"cp " + finished,
	}, w.trace)
	var want []string
	for _, m := range []string{"cp-0", "cp-1", "cp-2"} {
		want = append(want,
			fmt.Sprintf("Normal InPlaceUpgradeInProgress Machine %q is upgrading to %q", m, target),
			fmt.Sprintf("Normal InPlaceUpgradeInProgress In-place upgrade is in-progress for %q", m))
		if m != "cp-2" {
			want = append(want, "Normal InPlaceUpgradeWaiting In-place upgrade is waiting: control plane cp has 2 of 3 replicas ready (3 exist)")
		}
	}
	same(t, "events", append(want, "Normal InPlaceUpgradeDone In-place upgrade is done"), w.NewEvents())
	same(t, "annotations of a machine", map[string]string{keys.Status: "done", onMachine.Release: target},
		w.get("cp-0").GetAnnotations())
}

func TestASuccessfulPoolUpgradeFollowsTheProtocol(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.controlPlaneRuns(newVersion)
	w.annotate("a", map[string]string{keys.To: target, keys.Status: "done", keys.Release: "revision=1"})
	w.annotate("a-0", map[string]string{keys.Status: "done", onMachine.Release: "revision=1"})
	for _, m := range []string{"a-0", "a-1"} {
		w.settle("a")
		same(t, "marked", []string{m}, w.marked())
		w.startRefresh(m)
		w.completeUpgrade(m)
	}
	w.settle("a")
	same(t, "trace", []string{
		"a-0 {to,release=revision=1,planned}", "a {to,status=in-progress}",
		"a-0 " + finished, "a-1 {to,planned}", "a-1 " + finished, "a " + finished,
	}, w.trace)
	same(t, "lock", "", w.holder())
}

func TestPlanAndHolderStayOnTheMachineUntilItIsVerified(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("a")
	w.settle("a")
	same(t, "marked machine", map[string]string{
		keys.To: target, protocol.PlanKey: plan, protocol.HolderKey: "hub/1",
		capi.SkipRemediationAnnotation: "", protocol.SkipRemediationKey: protocol.SkipRemediationSet,
	}, w.get("a-0").GetAnnotations())
	w.startRefresh("a-0")
	w.finishRefresh("a-0")
	w.settle("a")
	same(t, "before the node shows the version", "{status=done,release="+target+",planned}", w.marks("a-0"))
	w.setKubeletVersion("a-0", newVersion)
	w.settle("a")
	same(t, "proven machine", map[string]string{keys.Status: "done", onMachine.Release: target}, w.get("a-0").GetAnnotations())
	same(t, "owner", "{status=done,release="+target+",planned}", w.marks("a"))
}

func TestAPoolUpgradesAsManyAtOnceAsItsPlanAllows(t *testing.T) {
	w := newFixture(t, 1, 5)
	w.grant("a")
	w.annotate("a", map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","maxConcurrentMachines":2}`})
	w.settle("a")
	same(t, "marked", []string{"a-0", "a-1"}, w.marked())
	w.startRefresh("a-0")
	w.startRefresh("a-1")
	w.finishRefresh("a-0")
	w.settle("a")
	same(t, "marked before a-0 is proven", []string{"a-1"}, w.marked())
	w.setKubeletVersion("a-0", newVersion)
	w.healthy("a-0", false)
	w.settle("a")
	same(t, "marked before a-0 is healthy", []string{"a-1"}, w.marked())
	w.healthy("a-0", true)
	w.settle("a")
	same(t, "marked", []string{"a-1", "a-2"}, w.marked())
}

func TestAnUnhealthyWorkerDoesNotStopTheOthers(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.healthy("a-0", false)
	w.settle("a")
	same(t, "marked", []string{"a-1"}, w.marked())
}

func TestAMachineAtTheTargetWithAnOlderKubeletIsRefreshedAgain(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("a")
	w.annotate("a-0", map[string]string{keys.Status: "done", onMachine.Release: target})
	w.settle("a")
	same(t, "machine", "{to,release="+target+",planned}", w.marks("a-0"))
}

func TestNodeGroupIsRequeuedWhenThePermissionExpires(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	same(t, "recheck", time.Hour, w.settle("a"))
	w.startRefresh("a-0")
	w.Clock.Step(time.Hour)
	w.completeUpgrade("a-0")
	w.settle("a")
	same(t, "machine that had begun", finished, w.marks("a-0"))
	same(t, "marked after the end", []string(nil), w.marked())
}

// The number of machines must match the wanted number.
func TestANodeGroupWithoutItsMachinesIsNotDone(t *testing.T) {
	for name, c := range map[string]struct {
		replicas any
		want     string
	}{
		"two are wanted":               {int64(2), "{to,planned}"},
		"the replica count is unknown": {nil, "{to,planned}"},
		"none are wanted, so it is":    {int64(0), "{status=done,release=" + target + ",planned}"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 0)
			w.grant("a")
			w.change("a", func(o *unstructured.Unstructured) {
				o.Object["spec"] = map[string]any{"replicas": c.replicas, "clusterName": "eu"}
			})
			w.settle("a")
			same(t, "owner", c.want, w.marks("a"))
		})
	}
}

func TestAnnotationsOfAnOldUpgradeDoNotStopANewOne(t *testing.T) {
	const failed = "Sat, 19 Oct 2024 20:30:00 +0400"
	for name, left := range map[string]map[string]string{
		"a failed attempt":                    {keys.LastFailed: failed},
		"a status":                            {keys.Status: "in-progress"},
		"a status, and a failed attempt":      {keys.Status: "in-progress", keys.LastFailed: failed},
		"a status that nobody knows":          {keys.Status: "DONE"},
		"a failed attempt of another release": {keys.Status: "failed", keys.LastFailed: failed, onMachine.Release: "revision=1"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, owner := range []string{"cp", "a"} {
				w := newFixture(t, 3, 1)
				w.grant(owner)
				w.annotate(owner+"-0", left)
				w.settle(owner)
				m := onMachine.Read(w.get(owner + "-0").GetAnnotations())
				same(t, "machine", protocol.Annotations{To: target, HasTo: true, Release: left[onMachine.Release]}, m)
			}
		})
	}
}

func TestAMachineThatUsedUpItsAttemptsFailsItsNodeGroupOnce(t *testing.T) {
	for _, name := range []string{"cp", "a"} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 2)
			w.grant(name)
			w.settle(name)
			w.quarantine(name + "-0")
			w.ready(2) // a failure must show even now
			w.NewEvents()
			w.settle(name)
			w.settle(name)
			same(t, "owner", "{to,status=failed,planned}", w.marks(name))
			same(t, "events", []string{
				fmt.Sprintf("Warning InPlaceUpgradeFailed In-place upgrade failed for machine %q.", name+"-0"),
			}, w.NewEvents())
			same(t, "marked", []string{name + "-0"}, w.marked())
		})
	}
}

func TestFailedNodeGroupContinuesWithANewTargetOrPlan(t *testing.T) {
	for name, c := range map[string]struct {
		change map[string]string
		want   protocol.Attempt
	}{
		"a new target": {map[string]string{keys.To: other}, protocol.Attempt{
			Target: target, Count: 3, SentAt: start, FailedAt: start, LastError: "cannot download", Quarantined: true,
		}},
		"a new plan": {map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","timeout":"1h"}`}, protocol.Attempt{
			Target: target, LastError: "cannot download",
		}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.grant("a")
			w.settle("a")
			w.quarantine("a-0")
			w.settle("a")
			w.annotate("a", c.change)
			w.settle("a")
			a := w.get("a").GetAnnotations()
			m := w.get("a-0").GetAnnotations()
			same(t, "owner", "{to,status=in-progress,planned}", w.marks("a"))
			same(t, "target and plan", [2]string{a[keys.To], a[protocol.PlanKey]}, [2]string{m[keys.To], m[protocol.PlanKey]})
			same(t, "the old change, which the upgrader asks about", "3", m[keys.ChangeID])
			got, err := protocol.ParseAttempt(m[protocol.AttemptKey])
			if err != nil {
				t.Fatal(err)
			}
			same(t, "attempt", c.want, got)
		})
	}
}

// An invalid target or plan is never copied to machines and is reported at once.
func TestATargetOrPlanThatCannotBeReadFailsTheNodeGroupAtOnce(t *testing.T) {
	for name, change := range map[string]map[string]string{
		"no option":       {keys.To: "1.34"},
		"empty":           {keys.To: ""},
		"misspelt plan":   {protocol.PlanKey: `{"maxConcurrentMachine":5}`},
		"two values in 1": {keys.To: "channel=a=b"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			w.grant("a")
			w.annotate("a", change)
			w.settle("a")
			w.settle("a")
			same(t, "owner", "{to,status=failed,planned}", w.marks("a"))
			same(t, "marked", []string(nil), w.marked())
			happened := w.NewEvents()
			if len(happened) != 1 || !strings.HasPrefix(happened[0], "Warning InPlaceUpgradeFailed In-place upgrade failed: ") {
				t.Errorf("events %q", happened)
			}
			w.annotate("a", map[string]string{keys.To: target, protocol.PlanKey: plan})
			w.settle("a")
			same(t, "owner, once corrected", "{to,status=in-progress,planned}", w.marks("a"))
		})
	}
}

// A new target never starts a second control plane machine or a second refresh.
func TestNewTargetLetsTheUpgradingMachineFinishFirst(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.grant("cp")
	w.settle("cp")
	w.startRefresh("cp-0")
	w.annotate("cp", map[string]string{keys.To: other})
	w.settle("cp")
	same(t, "marked", []string{"cp-0"}, w.marked())
	same(t, "target in flight", target, w.get("cp-0").GetAnnotations()[keys.To])
	w.completeUpgrade("cp-0")
	w.settle("cp")
	same(t, "marked next", []string{"cp-0"}, w.marked())
	same(t, "target next", other, w.get("cp-0").GetAnnotations()[keys.To])
	same(t, "lock", "cp-0", w.holder())
}

func TestNewTargetReachesAMachineThatHasNotStarted(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.grant("cp")
	w.settle("cp")
	w.annotate("cp", map[string]string{keys.To: other})
	w.settle("cp")
	same(t, "marked", []string{"cp-0"}, w.marked())
	same(t, "target", other, w.get("cp-0").GetAnnotations()[keys.To])
}

func TestAWithdrawalStopsAtAMachineBoundaryAndLeavesNothing(t *testing.T) {
	withdraw := func(w *fixture, name string) {
		w.annotate(name, nil, keys.To, protocol.PlanKey, protocol.HolderKey)
	}
	for _, name := range []string{"cp", "a"} {
		first := name + "-0"
		t.Run("of "+name+" before the machine has begun", func(t *testing.T) {
			w := newFixture(t, 3, 2)
			w.annotate(first, map[string]string{onMachine.Release: "revision=1"})
			w.grant(name)
			w.settle(name)
			withdraw(w, name)
			w.settle(name)
			same(t, "owner", "{}", w.marks(name))
			same(t, "machine", "{release=revision=1}", w.marks(first))
			same(t, "lock", "", w.holder())
		})
		t.Run("of "+name+" while the machine is in flight", func(t *testing.T) {
			w := newFixture(t, 3, 2)
			w.grant(name)
			w.settle(name)
			w.startRefresh(first)
			withdraw(w, name)
			w.settle(name)
			same(t, "machine in flight", "{to,status=in-progress,change-id=1,planned}", w.marks(first))
			w.completeUpgrade(first)
			w.settle(name)
			same(t, "marked", []string(nil), w.marked())
			same(t, "machine", finished, w.marks(first))
			same(t, "owner", "{}", w.marks(name))
			same(t, "lock", "", w.holder())
		})
		t.Run("of "+name+" after the machine gave up", func(t *testing.T) {
			w := newFixture(t, 3, 2)
			w.grant(name)
			w.settle(name)
			w.quarantine(first)
			withdraw(w, name)
			w.settle(name)
			same(t, "annotations", map[string]string{}, w.get(first).GetAnnotations())
			same(t, "lock", "", w.holder())
		})
	}
}

func TestAnnotationsOfOthersAreLeftAlone(t *testing.T) {
	w := newFixture(t, 3, 2)
	w.annotate("a-0", map[string]string{keys.To: target})
	w.annotate("cp-0", map[string]string{protocol.Provider.To: target})
	w.settle("a")
	w.settle("cp")
	same(t, "writes", []string(nil), w.trace)
}

func TestLockOfADeletedMachineIsReleased(t *testing.T) {
	w := newFixture(t, 4, 0)
	w.grant("cp")
	w.settle("cp")
	w.remove("cp-0")
	w.settle("cp")
	same(t, "holder", "cp-1", w.holder())
}

func TestLockOfTheProvidersIsNotReleased(t *testing.T) {
	for name, c := range map[string]struct {
		lock func(w *fixture)
		want string
	}{
		"ours, of a machine that lost its marks": {func(w *fixture) {
			w.grant("cp")
			w.settle("cp")
			w.annotate("cp-0", nil, keys.To, protocol.PlanKey, protocol.HolderKey)
			w.annotate("cp", nil, keys.To)
		}, ""},
		"theirs, taken before they mark the machine": {func(w *fixture) {
			w.lockConfig(map[string]string{protocol.LockDataKey: `{"machineName":"cp-0","machineNamespace":"shop"}`}, "uid-eu")
		}, "cp-0"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 0)
			c.lock(w)
			w.settle("cp")
			same(t, "holder", c.want, w.holder())
		})
	}
}

func TestControlPlaneWaitsForTheLockOfOtherControllers(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.lockConfig(map[string]string{protocol.LockDataKey: `{"machineName":"cp-1","machineNamespace":"shop"}`}, "uid-eu")
	w.annotate("cp-1", map[string]string{keys.Status: protocol.StatusDone, onMachine.Release: target})
	w.setKubeletVersion("cp-1", newVersion)
	w.grant("cp")
	w.settle("cp")
	same(t, "reason", orchestrate.Locked, w.waits("cp"))
	same(t, "marked", []string(nil), w.marked())
	same(t, "holder", "cp-1", w.holder())
}

func TestACrashBetweenAnyTwoWritesIsContinued(t *testing.T) {
	for cut := range 22 { // crash before and after each write
		t.Run(fmt.Sprint(cut), func(t *testing.T) {
			w := newFixture(t, 3, 0)
			w.grant("cp")
			passed := 0
			w.AtWrite = func() error {
				if passed++; passed == cut+1 {
					return errCrash
				}
				return nil
			}
			for _, m := range []string{"cp-0", "cp-1", "cp-2"} {
				w.settle("cp")
				same(t, "marked", []string{m}, w.marked())
				w.startRefresh(m)
				w.settle("cp")
				same(t, "owner", "{to,status=in-progress,planned}", w.marks("cp"))
				w.completeUpgrade(m)
			}
			w.settle("cp")
			same(t, "owner", "{status=done,release="+target+",planned}", w.marks("cp"))
			same(t, "lock", "", w.holder())
		})
	}
}

// Without a lock nothing else keeps a control plane to one machine at a time.
func TestStepFromAStaleCacheIsRevalidated(t *testing.T) {
	for name, change := range map[string]func(w *fixture, owner string){
		"another machine is upgrading": func(w *fixture, owner string) {
			w.annotate(owner+"-1", map[string]string{keys.To: target})
		},
		"the target is withdrawn": func(w *fixture, owner string) { w.annotate(owner, nil, keys.To) },
		"the permission is withdrawn": func(w *fixture, _ string) {
			w.annotate("eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(start)})
		},
	} {
		for _, owner := range []string{"a", "cp"} {
			t.Run(name+", "+owner, func(t *testing.T) {
				w := newFixture(t, 3, 3)
				w.noLock = true
				w.grant(owner)
				old := w.freezeCache()
				change(w, owner)
				result, err := w.orchestrator(old).Reconcile(t.Context(), request(owner))
				if err != nil || result.RequeueAfter == 0 {
					t.Errorf("Reconcile: %v, %v", result, err)
				}
				same(t, "writes", []string(nil), w.trace)
			})
		}
	}
}

// The test changes node groups, machines and targets and crashes the orchestrator in random order. In about half of the
// steps the orchestrator's cache is old. Every second run is without a lock.
func TestAnyOrderOfEventsKeepsTheLimits(t *testing.T) {
	for seed := range int64(20) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := rand.New(rand.NewSource(seed))
			w := newFixture(t, 3, 3)
			w.noLock = seed%2 == 1
			w.grant("cp")
			w.grant("a")
			old := w.freezeCache()
			for range 60 {
				w.anyEvent(r)
				seen := w.freezeCache()
				if r.Intn(2) == 0 {
					seen = old
				}
				old = w.freezeCache()
				w.AtWrite = func() error {
					if r.Intn(20) == 0 {
						return errCrash
					}
					return nil
				}
				_, err := w.orchestrator(seen).Reconcile(t.Context(), request(oneOf(r, "cp", "a")))
				if err != nil && !errors.Is(err, errCrash) {
					t.Fatal(err)
				}
				w.checkLimits()
			}
			w.AtWrite = func() error { return nil }
			w.finish()
			for _, name := range []string{"cp", "a"} {
				same(t, "owner "+name, "{status=done,release="+target+",planned}", w.marks(name))
			}
			same(t, "lock", "", w.holder())
		})
	}
}

// anyEvent makes a random change that does not come from the orchestrator.
func (w *fixture) anyEvent(r *rand.Rand) {
	owner := oneOf(r, "cp", "a")
	name := fmt.Sprintf("%s-%d", owner, r.Intn(3))
	marks := keys.Read(w.get(name).GetAnnotations())
	switch event := r.Intn(12); {
	case event < 5 && marks.State() == protocol.Requested:
		w.startRefresh(name)
	case event < 5 && marks.State() == protocol.InProgress:
		w.finishRefresh(name)
	case event < 8 && !marks.Busy() && marks.Release != "":
		w.setKubeletVersion(name, newVersion)
	case event == 8:
		w.annotate(owner, nil, keys.To)
	case event == 9:
		w.annotate(owner, map[string]string{keys.To: oneOf(r, target, other)})
	case event == 10:
		w.healthy(name, r.Intn(3) > 0)
	}
}

func (w *fixture) checkLimits() {
	w.t.Helper()
	count := map[string]int{}
	for _, name := range w.marked() {
		count[name[:strings.IndexByte(name, '-')]]++
	}
	if count["cp"] > 1 || count["a"] > 1 {
		w.t.Fatalf("in flight at once: %v, after %s", w.marked(), strings.Join(w.trace, "\n"))
	}
}

// finish lets every upgrade succeed from now on.
func (w *fixture) finish() {
	w.t.Helper()
	w.grant("cp")
	w.grant("a")
	for i := range 3 {
		w.healthy(fmt.Sprintf("cp-%d", i), true)
		w.healthy(fmt.Sprintf("a-%d", i), true)
	}
	for range 30 {
		for _, owner := range []string{"cp", "a"} {
			for i := range 3 {
				name := fmt.Sprintf("%s-%d", owner, i)
				switch keys.Read(w.get(name).GetAnnotations()).State() {
				case protocol.Requested:
					w.startRefresh(name)
				case protocol.InProgress:
					w.finishRefresh(name)
				default:
					w.setKubeletVersion(name, newVersion)
				}
			}
			w.settle(owner)
			w.checkLimits()
		}
		if !keys.Read(w.get("cp").GetAnnotations()).HasTo && !keys.Read(w.get("a").GetAnnotations()).HasTo {
			return
		}
	}
}

// freezeCache returns a cache that keeps its current objects.
func (w *fixture) freezeCache() frozenCache {
	w.t.Helper()
	s := frozenCache{}
	for _, gvk := range kinds.All() {
		list := capi.List(gvk)
		if err := w.Client.List(context.Background(), list); err != nil {
			w.t.Fatal(err)
		}
		s[gvk.Kind] = list.Items
	}
	return s
}

type frozenCache map[string][]unstructured.Unstructured

func (s frozenCache) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	o := into.(*unstructured.Unstructured)
	for _, found := range s[o.GetKind()] {
		if found.GetName() == key.Name {
			found.DeepCopyInto(o)
			return nil
		}
	}
	return apierrors.NewNotFound(schema.GroupResource{Resource: o.GetKind()}, key.Name)
}

func (s frozenCache) List(_ context.Context, into client.ObjectList, _ ...client.ListOption) error {
	list := into.(*unstructured.UnstructuredList)
	for _, found := range s[strings.TrimSuffix(list.GetKind(), "List")] {
		list.Items = append(list.Items, *found.DeepCopy())
	}
	return nil
}

func oneOf[T any](r *rand.Rand, of ...T) T { return of[r.Intn(len(of))] }

// A hub's engine adds its ID to the plan of the machines that it starts.
func TestManualRequestIsHandledByOneEngine(t *testing.T) {
	for _, hub := range []string{"", "hub-1"} {
		w := newFixture(t, 3, 2)
		w.hub = hub
		w.annotate("cp", map[string]string{keys.To: target})
		w.settle("cp")
		got, err := protocol.ParsePlan(w.get("cp-0").GetAnnotations()[protocol.PlanKey])
		same(t, "error", nil, err)
		same(t, "the plan of the machine", protocol.Plan{ExpectedVersion: "v1.34", Hub: hub}.WithDefaults(), got)
	}
}
