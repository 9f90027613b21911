// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A single worker reconciles all Rollouts. None may occupy it while writing a large plan, starting or stopping many
// clusters, or being deleted.
func TestALargeRolloutDoesNotStarveOthers(t *testing.T) {
	const most = 25 // writes per reconcile
	clusters := numbered(2*most + 10)
	p := newPolicy("k8s")
	p.Spec.Waves[0].MaxConcurrency = new(intstr.FromString("100%"))
	h, name := newRollout(t, p, clusters...)
	turns := func(doing string, until func() bool) {
		t.Helper()
		for turn := 0; !until(); turn++ {
			before := h.versions()
			if _, err := h.reconcile(name); err != nil || turn == 10 {
				t.Fatalf("%s: not done after %d turns: %v", doing, turn, err)
			}
			after := h.versions()
			maps.DeleteFunc(after, func(cluster, version string) bool {
				same := before[cluster] == version
				delete(before, cluster)
				return same
			})
			if writes := len(before) + len(after); writes > most {
				t.Errorf("%s: %d objects written in turn %d", doing, writes, turn)
			}
		}
	}
	turns("planning", func() bool { return h.status(name).Plan != nil })
	if got := len(h.predictions(name)); got != len(clusters) {
		t.Errorf("%d clusters are predicted", got)
	}
	turns("starting", func() bool { return h.running() == len(clusters) })
	edit(h, newPolicy("k8s"), func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = true })
	if _, err := h.reconcile(name); err != nil || h.running() > 0 { // Stops are not batched.
		t.Fatalf("%d clusters run after the first turn of a pause: %v", h.running(), err)
	}
	for _, c := range clusters {
		h.succeed(name + "-" + c)
	}
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	if err := h.live.Delete(t.Context(), ro); err != nil {
		t.Fatal(err)
	}
	turns("deleting", func() bool { return len(h.allRollouts()) == 0 })
	if left := len(h.upgrades()); left != 0 {
		t.Errorf("%d ClusterUpgrades are left", left)
	}
}

func TestALargeActionIsAppliedInBatchesBeforeItsResultIsWritten(t *testing.T) {
	clusters := numbered(61)
	h, name := newRollout(t, newPolicy("k8s"), clusters...)
	h.settle(name)
	var paths []string
	for _, c := range clusters[1:] {
		paths = append(paths, "mgmt-a/shop/"+c)
	}
	h.createAction("not-these", name, fleetv1.VerbSkip, paths...)
	for _, want := range []int{25, 50, 60} {
		result, err := h.rollouts.Reconcile(t.Context(), request(name))
		if err != nil {
			t.Fatal(err)
		}
		skipped := 0
		for _, cu := range h.upgrades() {
			if cu.Spec.Skip {
				skipped++
			}
		}
		answer, last := h.result("not-these"), want == len(paths)
		if skipped != want || strings.HasPrefix(answer, "Done") != last || (result.RequeueAfter == 0) != last {
			t.Errorf("%d are left out, want %d; answer %q, next turn after %s", skipped, want, answer, result.RequeueAfter)
		}
	}
}

func numbered(n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("c%03d", i)
	}
	return names
}

func TestALargeRolloutIsPredictedAndRecordedInBatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		clusters := numbered(510)
		h, name := newRollout(t, newPolicy("k8s"), clusters...)
		turn := func() {
			t.Helper()
			if _, err := h.reconcile(name); err != nil {
				t.Fatal(err)
			}
			synctest.Wait()
		}
		for range 24 {
			turn()
		}
		if got := len(h.predictions(name)); h.status(name).Plan == nil || got != len(clusters) {
			t.Fatalf("plan %+v, %d clusters are predicted", h.status(name).Plan, got)
		}
		for _, c := range clusters {
			h.succeed(name + "-" + c)
		}
		for _, want := range []int{4, 8, 12} {
			turn()
			if got, ended := len(h.records()), h.status(name).EndedAt != nil; got != want || ended != (want == 12) {
				t.Errorf("%d parts, want %d; ended: %t", got, want, ended)
			}
		}
	})
}

func TestAnUnknownFieldStopsAPartlyWrittenPlan(t *testing.T) {
	h, name := newRollout(t, newPolicy("k8s"), numbered(175)...)
	turn := func(after time.Duration, want int) {
		t.Helper()
		h.clock.Step(after)
		if _, err := h.rollouts.Reconcile(t.Context(), request(name)); err != nil || len(h.upgrades()) != want {
			t.Fatalf("%d ClusterUpgrades, want %d: %v", len(h.upgrades()), want, err)
		}
	}
	turn(0, 25)
	turn(0, 50)
	h.patchPolicySpecs(`{"pasued": true}`)
	turn(2*time.Second, 50)
	turn(0, 50)
}

func TestAStopDoesNotConflictWithAStatusWrite(t *testing.T) {
	h, name := newRollout(t, newPolicy("k8s"), "a")
	h.settle(name)
	edit(h, newPolicy("k8s"), func(p *fleetv1.RolloutPolicy) { p.Spec.Paused = true })
	writes := 0
	h.interceptPatches(func(cu client.Object, patch func() error) error {
		writes++
		h.setStatus(cu.GetName(), func(s *fleetv1.ClusterUpgradeStatus) { s.Message = fmt.Sprint("status write ", writes) })
		return patch()
	})
	if _, err := h.rollouts.Reconcile(t.Context(), request(name)); err != nil || writes == 0 || h.running() > 0 {
		t.Errorf("%d clusters run after %d writes: %v", h.running(), writes, err)
	}
}
