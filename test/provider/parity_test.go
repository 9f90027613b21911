// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/provider"
)

const (
	// upgraded are the annotations of a machine or node group that is at the target.
	upgraded = "{status=done,release=" + target + "}"
	// failure is the prefix of the event of a failed refresh.
	failure = "Warning InPlaceUpgradeFailed Failed to perform in place upgrade with " + target + ": "
)

func pool(machines int32) func(build.ClusterSpec) build.ClusterSpec {
	return func(c build.ClusterSpec) build.ClusterSpec { return c.Pool("a", machines) }
}

func TestAMachineIsUpgradedWithOneRefreshAndTwoEvents(t *testing.T) {
	w := given(t, pool(1))
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})

	w.passes(machineGVK, "eu-a-0", "{to}", "{to,status=in-progress,change-id=1}", "{to,status=done,change-id=1}", upgraded)
	w.same("refreshes", []string{target}, w.refreshes("eu-a-0"))
	w.same("events", []string{
		"Normal InPlaceUpgradeInProgress Performing in place upgrade with " + target,
		"Normal InPlaceUpgradeDone Successfully performed in place upgrade with " + target,
	}, w.events["eu-a-0"])
}

func TestAFailedMachineIsRefreshedAgain(t *testing.T) {
	w := given(t, pool(1))
	undone := failed("")
	undone.end.Status = "Undone"
	w.next["eu-a-0"] = []change{failed("no space left on device"), undone}
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})

	w.passes(machineGVK, "eu-a-0",
		"{to}", "{to,status=in-progress,change-id=1}", "{to,status=failed,change-id=1,last-failed}", "{to,last-failed}",
		"{to,status=in-progress,change-id=2,last-failed}", "{to,status=failed,change-id=2,last-failed}", "{to,last-failed}",
		"{to,status=in-progress,change-id=3,last-failed}", "{to,status=done,change-id=3,last-failed}", upgraded)
	w.same("refreshes", []string{target, target, target}, w.refreshes("eu-a-0"))
	begun := "Normal InPlaceUpgradeInProgress Performing in place upgrade with " + target
	w.same("events", []string{
		begun, failure + "no space left on device", begun, failure + "invalid refresh status",
		begun, "Normal InPlaceUpgradeDone Successfully performed in place upgrade with " + target,
	}, w.events["eu-a-0"])
}

func TestAControlPlaneIsUpgradedOneMachineAtATime(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(3) })
	w.annotate(controlPlane, "eu-cp", map[string]any{keys.To: target})

	w.passes(controlPlane, "eu-cp", "{to}", "{to,status=in-progress}", upgraded)
	for i, r := range w.sent[1:] {
		if before := w.sent[i]; r.at.Before(before.at.Add(time.Second)) {
			t.Errorf("%s was refreshed while %s was", r.machine, before.machine)
		}
	}
	w.same("number of refreshes", 3, len(w.sent))
	want := map[string]int{"Normal InPlaceUpgradeDone In-place upgrade is done": 1}
	for _, m := range []string{"eu-cp-0", "eu-cp-1", "eu-cp-2"} {
		w.has(machineGVK, m, upgraded)
		want[`Normal InPlaceUpgradeInProgress Machine "`+m+`" is upgrading to "`+target+`"`] = 1
		want[`Normal InPlaceUpgradeInProgress In-place upgrade is in-progress for "`+m+`"`] = 1
	}
	got := map[string]int{}
	for _, e := range w.events["eu-cp"] {
		got[e]++
	}
	w.same("events", want, got)
	lock := types.NamespacedName{Namespace: namespace, Name: protocol.LockName("eu")}
	if err := w.stored.Get(t.Context(), lock, &corev1.ConfigMap{}); !apierrors.IsNotFound(err) {
		t.Errorf("the lock: %v", err)
	}
}

func TestTheLockHasTheFormThatOthersRead(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(1) })
	w.annotate(controlPlane, "eu-cp", map[string]any{keys.To: target})
	w.until("a refresh", func() bool { return len(w.sent) == 1 })

	lock := &corev1.ConfigMap{}
	w.must(w.stored.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: "eu-cp-inplace-upgrade-lock"}, lock))
	w.same("data", map[string]string{
		"lock-information": `{"machineName":"eu-cp-0","machineNamespace":"` + namespace + `"}`,
	}, lock.Data)
	w.same("labels", map[string]string{"cluster.x-k8s.io/cluster-name": "eu"}, lock.Labels)
}

func TestAPoolContinuesWhenItsFailedMachineSucceeds(t *testing.T) {
	w := given(t, pool(2))
	w.next["eu-a-0"] = []change{failed("no"), done(time.Minute)}
	w.annotate(poolGVK, "eu-a", map[string]any{keys.To: target})

	w.passes(poolGVK, "eu-a", "{to}", "{to,status=in-progress}", "{to,status=failed}", "{to,status=in-progress}", upgraded)
	for _, m := range []string{"eu-a-0", "eu-a-1"} {
		w.has(machineGVK, m, upgraded)
	}
	if !slices.Contains(w.events["eu-a"], `Warning InPlaceUpgradeFailed In-place upgrade failed for machine "eu-a-0".`) {
		t.Errorf("no event of the failure: %q", w.events["eu-a"])
	}
}

func TestATargetThatCannotBeReadIsCopiedToMachines(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.Pool("a", 1).Release(oldTarget) })
	w.annotate(poolGVK, "eu-a", map[string]any{keys.To: "chanel=1.34"})

	w.passes(machineGVK, "eu-a-0", "{to}")
	w.reaches(poolGVK, "eu-a", "{to,status=in-progress}")
	w.stays("nothing is sent and nothing is said", func() bool {
		return len(w.sent) == 0 && len(w.events["eu-a-0"]) == 0
	})
}

func TestTheLeaderLeasesAreRenewed(t *testing.T) {
	w := given(t, pool(0))
	renewed := func() map[string]time.Time {
		w.must(provider.RenewLeases(t.Context(), w.stored, w.clock))
		at := map[string]time.Time{}
		for _, key := range provider.Leases() {
			l := &coordinationv1.Lease{}
			w.must(w.stored.Get(t.Context(), key, l))
			at[key.Name] = l.Spec.RenewTime.UTC()
		}
		return at
	}
	for range 2 {
		w.clock.Step(provider.DefaultRenew)
		for name, at := range renewed() {
			w.same("renewal of "+name, w.clock.Now(), at)
		}
	}
	w.same("Leases", []string{"148fa072.controlplane.cluster.x-k8s.io", "6b2b21b1.k8s.io"},
		slices.Sorted(maps.Keys(renewed())))
}
