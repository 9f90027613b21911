// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"context"
	"fmt"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/orchestrate"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// These tests check that the engine avoids known defects of the providers' orchestrators (docs/development/in-place-upgrade-protocol.md).

func TestAnEmptyOldMachineSetDoesNotMakeAPoolDone(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.machineSet("a-1-old", 0, 0) // the first by name
	w.machineSet("a-2-new", 2, 2, "a-0", "a-1")
	w.grant("a")
	for _, m := range []string{"a-0", "a-1"} {
		w.settle("a")
		same(t, "marked", []string{m}, w.marked())
		w.startRefresh(m)
		w.completeUpgrade(m)
	}
	w.settle("a")
	same(t, "owner", "{status=done,release="+target+",planned}", w.marks("a"))
}

func TestPoolThatRollsOutNeitherStartsNorFinishes(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.machineSet("a-1-old", 1, 1, "a-0")
	w.machineSet("a-2-new", 1, 1, "a-1")
	for _, m := range []string{"a-0", "a-1"} {
		w.annotate(m, map[string]string{keys.Status: "done", onMachine.Release: target})
		w.setKubeletVersion(m, newVersion)
	}
	w.grant("a")
	w.settle("a")
	same(t, "owner", "{to,planned}", w.marks("a"))
	same(t, "reason shown", orchestrate.RolloutRunning, w.waits("a"))
}

func TestRecordedReleaseDoesNotRequestAnUpgrade(t *testing.T) {
	w := newFixture(t, 3, 2)
	for _, name := range []string{"a", "cp"} {
		w.annotate(name, map[string]string{keys.Status: "done", onMachine.Release: target})
		w.setKubeletVersion(name+"-0", "v1.35.0") // as after a rollout: newer, without a release
		w.settle(name)
	}
	same(t, "writes", 0, len(w.Writes))
}

func TestMachineOfALaterMinorIsSkipped(t *testing.T) {
	w := newFixture(t, 3, 2)
	w.grant("a")
	w.setKubeletVersion("a-0", "v1.35.0")
	w.settle("a")
	same(t, "marked", []string{"a-1"}, w.marked())
	w.startRefresh("a-1")
	w.completeUpgrade("a-1")
	w.settle("a")
	same(t, "machine", "{}", w.marks("a-0"))
	same(t, "reason shown", orchestrate.WouldDowngrade, w.waits("a"))
}

func TestFailedNodeGroupKeepsItsRequest(t *testing.T) {
	for _, name := range []string{"cp", "a"} {
		w := newFixture(t, 3, 2)
		w.annotate(name, map[string]string{keys.Status: "done", onMachine.Release: "revision=1"})
		w.grant(name)
		w.settle(name)
		w.quarantine(name + "-0")
		w.settle(name)
		same(t, "asked for", target, w.get(name).GetAnnotations()[keys.To])
		w.startRefresh(name + "-0")
		w.completeUpgrade(name + "-0")
		w.settle(name)
		same(t, "marked once it has recovered", []string{name + "-1"}, w.marked())
	}
}

// lockConfig creates the lock like another client.
func (w *fixture) lockConfig(data map[string]string, cluster types.UID) {
	w.t.Helper()
	err := w.Client.Create(context.Background(), &corev1.ConfigMap{
		Namespace: "shop", Name: lockName, OwnerReferences: []metav1.OwnerReference{{
			APIVersion: "cluster.x-k8s.io/v1beta1", Kind: "Cluster", Name: "eu", UID: cluster,
		}},
		Data: data,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	w.Writes, w.trace = nil, nil
}

func TestMalformedLockIsNotAFailureAndIsRepairedOnceIdle(t *testing.T) {
	for name, data := range map[string]map[string]string{
		"without data":       {},
		"half an object":     {protocol.LockDataKey: "{"},
		"without a machine":  {protocol.LockDataKey: `{"machineNamespace":"shop"}`},
		"of another cluster": {protocol.LockDataKey: `{"machineName":"cp-9","machineNamespace":"shop"}`},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 0)
			w.lockConfig(data, "uid-of-a-cluster-before")
			w.grant("cp")
			w.settle("cp")
			same(t, "marked", []string{"cp-0"}, w.marked())
			same(t, "lock", "cp-0", w.holder())
			same(t, "owner", "{to,status=in-progress,planned}", w.marks("cp"))
		})
	}
	t.Run("while a machine is in flight", func(t *testing.T) {
		w := newFixture(t, 3, 0)
		w.annotate("cp-1", map[string]string{keys.To: target})
		w.startRefresh("cp-1")
		w.lockConfig(map[string]string{protocol.LockDataKey: "{"}, "uid-eu")
		w.grant("cp")
		w.settle("cp")
		same(t, "writes of marks and locks", []string(nil), w.trace)
		same(t, "owner", "{to,planned}", w.marks("cp"))
		same(t, "reason shown", orchestrate.AskedByHand, w.waits("cp"))
	})
}

// Other controllers that use the lock must not start either until the machine is verified.
func TestLockIsKeptUntilItsHolderIsVerified(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.grant("cp")
	w.settle("cp")
	w.startRefresh("cp-0")
	w.finishRefresh("cp-0") // its node does not report the new version yet
	w.settle("cp")
	same(t, "lock before the node shows its version", "cp-0", w.holder())
	w.healthy("cp-0", false)
	w.setKubeletVersion("cp-0", newVersion)
	w.settle("cp")
	same(t, "lock before the node is healthy", "cp-0", w.holder())
	same(t, "marked", []string(nil), w.marked())
	w.healthy("cp-0", true)
	w.settle("cp")
	same(t, "lock", "cp-1", w.holder())
}

func TestStaleCacheDoesNotReleaseTheLock(t *testing.T) {
	for name, since := range map[string]func(w *fixture){
		"from before the machine was marked": func(w *fixture) { w.grant("cp") },
		"from before the request":            func(*fixture) {},
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 3, 0)
			since(w)
			old := w.freezeCache()
			w.grant("cp")
			w.settle("cp")
			w.Writes, w.trace = nil, nil
			for range 3 {
				if _, err := w.orchestrator(old).Reconcile(t.Context(), request("cp")); err != nil {
					t.Fatal(err)
				}
			}
			same(t, "writes", 0, len(w.Writes))
			same(t, "lock", "cp-0", w.holder())
			same(t, "marked", []string{"cp-0"}, w.marked())
		})
	}
}

func TestTheNextWorkerWaitsForTheHealthOfTheOneBefore(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.settle("a")
	w.startRefresh("a-0")
	w.completeUpgrade("a-0")
	w.healthy("a-0", false)
	w.settle("a")
	same(t, "marked", []string(nil), w.marked())
	same(t, "reason shown", orchestrate.MachineNotProven, w.waits("a"))
	w.healthy("a-0", true)
	w.settle("a")
	same(t, "marked once it is healthy", []string{"a-1"}, w.marked())
}

func TestAMachineThatIsBeingDeletedOrPausedIsNeverWritten(t *testing.T) {
	for name, prepare := range map[string]func(w *fixture){
		"being deleted": func(w *fixture) { w.deleting("a-0") },
		"paused":        func(w *fixture) { w.annotate("a-0", map[string]string{"cluster.x-k8s.io/paused": ""}) },
	} {
		t.Run(name, func(t *testing.T) {
			w := newFixture(t, 1, 2)
			prepare(w)
			before := w.get("a-0").GetResourceVersion()
			w.grant("a")
			w.settle("a")
			same(t, "marked", []string{"a-1"}, w.marked())
			w.startRefresh("a-1")
			w.completeUpgrade("a-1")
			w.settle("a")
			same(t, "resource version", before, w.get("a-0").GetResourceVersion())
			same(t, "owner", "{to,status=in-progress,planned}", w.marks("a"))
		})
	}
}

func TestFinishedNodeGroupEmitsNoFurtherEvents(t *testing.T) {
	w := newFixture(t, 1, 1)
	w.grant("a")
	w.settle("a")
	w.startRefresh("a-0")
	w.completeUpgrade("a-0")
	w.settle("a")
	told := w.NewEvents()
	same(t, "told as done", 1, count(told, "Normal InPlaceUpgradeDone In-place upgrade is done"))
	writes := len(w.Writes)
	for range 5 {
		w.settle("a")
	}
	same(t, "told again", []string(nil), w.NewEvents())
	same(t, "writes", writes, len(w.Writes))
}

func TestFailureIsReportedOnceAcrossReconciles(t *testing.T) {
	w := newFixture(t, 1, 2)
	w.grant("a")
	w.settle("a")
	w.quarantine("a-0")
	for range 5 {
		w.settle("a")
	}
	same(t, "told", 1, count(w.NewEvents(), fmt.Sprintf("Warning InPlaceUpgradeFailed In-place upgrade failed for machine %q.", "a-0")))
}

func count(all []string, of string) int {
	return len(slices.DeleteFunc(slices.Clone(all), func(s string) bool { return s != of }))
}
