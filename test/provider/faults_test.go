// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package provider_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/build"
)

const longAgo = "Sat, 19 Oct 2024 20:30:00 +0400"

// The simulated controllers must not behave better than the real ones.
func TestKnownProviderDefectsAreReproduced(t *testing.T) {
	t.Run("a refresh that fails is repeated without end", retriesForever)
	t.Run("an old empty MachineSet makes a pool done", usesOldMachineSet)
	t.Run("an old release of the node group downgrades a machine", downgradesToOldRelease)
	t.Run("a change that snapd does not know is polled forever", pollsUnknownChangeForever)
	t.Run("another target takes the lock from a machine that is being refreshed", unlocksDuringRefresh)
	t.Run("the release records the requested target, not the installed one", recordsWrongRelease)
	t.Run("a failure of long ago stops a pool", blocksOnOldFailure)
	t.Run("a status that was left after a cancel stops a pool", blocksOnStaleStatus)
	t.Run("a refresh that a node refuses leaves no status and no event, and the old release is lost", hidesRefusedRefresh)
	t.Run("requested again after a cancel, a machine loses its status, and fails twice for it", losesStatusAfterCancel)
	t.Run("a failure removes the target of a node group", losesTargetOnFailure)
	t.Run("the lock stays when the request of its node group is gone", leaksLock)
}

func retriesForever(t *testing.T) {
	w := given(t, pool(1))
	const failures = 10
	for range failures {
		w.next["eu-a-0"] = append(w.next["eu-a-0"], failed("no"))
	}
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	w.reaches(machineGVK, "eu-a-0", upgraded)
	w.same("refreshes", failures+1, len(w.sent))
}

func usesOldMachineSet(t *testing.T) {
	w := given(t, pool(1))
	sets := &unstructured.UnstructuredList{}
	sets.SetGroupVersionKind(setGVK)
	w.must(w.stored.List(t.Context(), sets))
	old := sets.Items[0].DeepCopy()
	old.SetName("eu-a-00000")
	old.SetUID("old")
	old.SetResourceVersion("")
	w.must(w.stored.Create(t.Context(), old))
	w.annotate(poolGVK, "eu-a", map[string]any{keys.To: target})
	w.passes(poolGVK, "eu-a", "{to}", upgraded)
	w.same("number of refreshes", 0, len(w.sent))
	w.has(machineGVK, "eu-a-0", "{}")
}

func downgradesToOldRelease(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.Pool("a", 1).OwnerRelease(oldTarget) })
	w.reaches(machineGVK, "eu-a-0", "{status=done,release="+oldTarget+"}")
	w.same("refreshes", []string{oldTarget}, w.refreshes("eu-a-0"))
}

func pollsUnknownChangeForever(t *testing.T) {
	w := given(t, pool(1))
	w.next["eu-a-0"] = []change{{takes: time.Second}} // then its status is empty
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	const forever = "{to,status=in-progress,change-id=1}"
	w.reaches(machineGVK, "eu-a-0", forever)
	w.stays(forever, func() bool { return describe(w.get(machineGVK, "eu-a-0").GetAnnotations()) == forever })
}

func unlocksDuringRefresh(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(3) })
	for _, m := range []string{"eu-cp-0", "eu-cp-1", "eu-cp-2"} {
		w.next[m] = []change{{}}
	}
	w.annotate(controlPlane, "eu-cp", map[string]any{keys.To: target})
	w.until("a first refresh", func() bool { return len(w.sent) == 1 })
	w.annotate(controlPlane, "eu-cp", map[string]any{keys.To: oldTarget})
	w.until("a second refresh beside the one that runs", func() bool { return len(w.sent) == 2 })
}

func recordsWrongRelease(t *testing.T) {
	w := given(t, pool(1))
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	w.reaches(machineGVK, "eu-a-0", "{to,status=in-progress,change-id=1}")
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: "revision=640"})
	w.reaches(machineGVK, "eu-a-0", "{status=done,release=revision=640}")
	w.same("refreshes", []string{target}, w.refreshes("eu-a-0"))
}

func blocksOnOldFailure(t *testing.T) {
	w := given(t, pool(1))
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.LastFailed: longAgo})
	w.annotate(poolGVK, "eu-a", map[string]any{keys.To: target})
	w.passes(poolGVK, "eu-a", "{to}", "{to,status=failed}")
	w.stays("the pool has failed", func() bool { return len(w.sent) == 0 && len(w.marks(poolGVK, "eu-a")) == 2 })
}

func blocksOnStaleStatus(t *testing.T) {
	w := given(t, pool(1))
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.Status: "in-progress"})
	w.annotate(poolGVK, "eu-a", map[string]any{keys.To: target})
	w.stays("nothing happens to the pool and its machine", func() bool {
		return len(w.marks(poolGVK, "eu-a")) == 1 && len(w.marks(machineGVK, "eu-a-0")) == 1
	})
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.Status: nil})
	w.reaches(poolGVK, "eu-a", upgraded)
}

func hidesRefusedRefresh(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.Pool("a", 1).Release(oldTarget) })
	w.unauthorized = 3
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	w.until("three refusals", func() bool { return w.unauthorized == 0 })
	w.same("marks", []string{"{to,status=done,release=" + oldTarget + "}", "{to}"}, w.marks(machineGVK, "eu-a-0"))
	w.same("events", []string(nil), w.events["eu-a-0"])
	w.reaches(machineGVK, "eu-a-0", upgraded)
}

func losesStatusAfterCancel(t *testing.T) {
	w := given(t, pool(1))
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.Status: "in-progress"})
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.To: target})
	w.passes(machineGVK, "eu-a-0",
		"{status=in-progress}", "{to,status=in-progress}", "{to}", "{to,change-id=1}",
		"{to,status=failed,change-id=1,last-failed}", "{to,last-failed}")
	w.same("events", []string{
		"Normal InPlaceUpgradeInProgress Performing in place upgrade with " + target,
		failure + "missing in-place upgrade status", failure + "invalid in-place upgrade status",
	}, w.events["eu-a-0"])
}

func losesTargetOnFailure(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec {
		return c.Pool("a", 1).Release(target).OwnerRelease(target)
	})
	w.annotate(machineGVK, "eu-a-0", map[string]any{keys.Release: nil, keys.LastFailed: longAgo})
	w.annotate(poolGVK, "eu-a", map[string]any{"example.com/touched": "1"})
	w.passes(poolGVK, "eu-a", "{status=failed}")
}

func leaksLock(t *testing.T) {
	w := given(t, func(c build.ClusterSpec) build.ClusterSpec { return c.ControlPlane(1) })
	w.annotate(controlPlane, "eu-cp", map[string]any{keys.To: target})
	w.until("a refresh", func() bool { return len(w.sent) == 1 })
	w.annotate(controlPlane, "eu-cp", map[string]any{keys.To: nil})
	w.reaches(machineGVK, "eu-cp-0", upgraded)
	w.settle()
	w.must(w.stored.Get(t.Context(), types.NamespacedName{Namespace: namespace, Name: protocol.LockName("eu")},
		&corev1.ConfigMap{}))
}
