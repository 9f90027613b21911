// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// interruptedUpgrades have a control plane of three machines, which is in progress when the hub is restored.
var interruptedUpgrades = map[string]struct {
	target  fleetv1.Target
	refresh fleetv1.Refresh
	cluster virtual.Cluster
}{
	"in place through k8sd":         {target: inPlace(), cluster: canonical},
	"in place through the provider": {target: inPlace(), cluster: canonical, refresh: fleetv1.RefreshProvider},
	"replacement":                   {target: replaceWith("good"), cluster: virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1}}},
	"replacement with a class": {
		target: replaceWith("good"), cluster: virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, Class: true, ControlPlane: 3, Pools: []int{1}},
	},
}

// restoreDuringUpgrade replaces the hub when the first machine has started. It returns the Freeze of the restore.
func (f *fixture) restoreDuringUpgrade(target fleetv1.Target) *fleetv1.Freeze {
	f.t.Helper()
	f.apply(target)
	f.RunUntil(time.Hour, func() bool { return f.started("") > 0 })
	f.StopHub()
	lose[*fleetv1.RolloutPolicy](f.Env)
	lose[*fleetv1.Rollout](f.Env)
	lose[*fleetv1.ClusterUpgrade](f.Env)
	freeze := &fleetv1.Freeze{
		Namespace: "windlass-system", Name: "restore-20261130-010000",
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, By: f.User, Reason: "the hub was restored from a backup"},
	}
	if err := f.Operator().Create(f.t.Context(), freeze); err != nil {
		f.t.Fatal(err)
	}
	f.StartHub()
	f.apply(target)
	return freeze
}

// oldHub writes each claim and request again at once that the restored hub removes, so that no cache shows the removal.
type oldHub struct {
	// removals counts those, and writes all changes of annotations of Clusters and node groups by the restored hub.
	removals, writes int
}

func (f *fixture) runOldHub() *oldHub {
	old := &oldHub{}
	var undo []func()
	f.OnChange = func(before, after client.Object) {
		was, existed := before.(*unstructured.Unstructured)
		if !existed || after == nil || was.GetKind() == "Machine" || maps.Equal(was.GetAnnotations(), after.GetAnnotations()) {
			return
		}
		old.writes++
		for _, key := range []string{"fleet.windlass.dev/claim", "windlass.dev/holder", "windlass.dev/replacing"} {
			if was.GetAnnotations()[key] != "" && after.GetAnnotations()[key] == "" {
				undo = append(undo, func() { f.Annotate(mgmt, was.GetKind(), was.GetName(), was.GetAnnotations()) })
				return
			}
		}
	}
	f.AtPoint = func(virtual.Point) {
		for _, do := range undo {
			old.removals++
			do()
		}
		undo = nil
	}
	return old
}

func (f *fixture) stopOldHub() {
	f.OnChange = func(_, _ client.Object) {}
	f.AtPoint = func(virtual.Point) {}
}

func TestAHubLeavesTheUpgradesOfTheOldOneAloneUnderTheFreezeOfItsRestore(t *testing.T) {
	t.Parallel()
	for name, tt := range interruptedUpgrades {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{Refresh: tt.refresh}, tt.cluster)
			freeze := f.restoreDuringUpgrade(tt.target)
			claimed, refreshes := f.Object(mgmt, "Cluster", "eu").GetAnnotations(), f.refreshes()
			f.Run(20 * time.Minute)
			if diff := cmp.Diff(claimed, f.Object(mgmt, "Cluster", "eu").GetAnnotations()); diff != "" {
				t.Errorf("the annotations of the Cluster (-want +got):\n%s", diff)
			}
			if f.refreshes() != refreshes {
				t.Errorf("%d machines were refreshed under the Freeze", f.refreshes()-refreshes)
			}
			f.Delete(freeze)
			f.wantUpgradedOnce()
		})
	}
}

func TestAnnotationsThatReturnAfterTheirRemovalAreThoseOfAnotherHub(t *testing.T) {
	t.Parallel()
	for name, tt := range interruptedUpgrades {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{Refresh: tt.refresh}, tt.cluster)
			freeze := f.restoreDuringUpgrade(tt.target)
			f.Run(time.Minute)
			old := f.runOldHub()
			f.Delete(freeze)
			f.Run(time.Minute)
			want, refreshes := oldHub{removals: 1, writes: old.writes}, f.refreshes()
			f.StartHub() // It has forgotten what it has removed.
			f.Run(20 * time.Minute)
			if *old != want || f.refreshes() != refreshes {
				t.Errorf("got %+v and %d refreshes, want %+v and %d", *old, f.refreshes(), want, refreshes)
			}
			step := f.wantAdvice("^ClaimedByOther; rollout .* of hub hub-1 is unknown here.*; kubectl annotate workloadcluster")[0].Steps[0]

			f.stopOldHub()
			virtual.Edit(f.Env, step.Args[1], func(wc *fleetv1.WorkloadCluster) { delete(wc.Annotations, strings.TrimSuffix(step.Flags[0], "-")) })
			f.wantUpgradedOnce()
			f.wantAdvice("^$")
		})
	}
}

func TestAClaimThatReturnsAloneIsThatOfAnotherHub(t *testing.T) {
	t.Parallel()
	const key = "fleet.windlass.dev/claim"
	f := newFixture(t, virtual.ManagementCluster{}, canonical)
	freeze := f.restoreDuringUpgrade(inPlace())
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	claim := f.Object(mgmt, "Cluster", "eu").GetAnnotations()[key]
	f.Delete(freeze)
	f.Run(10 * time.Minute)
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{key: claim})
	f.Run(10 * time.Minute)
	f.wantAdvice("^ClaimedByOther.*is unknown here")

	f.Annotate(mgmt, "Cluster", "eu", nil, key) // The other hub has finished.
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
	f.wantUpgradedOnce()
	f.wantAdvice("^$")
}
