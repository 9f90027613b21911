// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/tools/events"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/notify"
	"github.com/windlass-dev/windlass/test/virtual"
)

func twoKubeadmClusters(t *testing.T) *fixture {
	t.Helper()
	return newFixture(t, virtual.ManagementCluster{},
		virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{3}},
		virtual.Cluster{Name: "us", Kind: virtual.Kubeadm, ControlPlane: 1})
}

// deleteRolloutDuringAPool leaves the pool of the canary held.
func (f *fixture) deleteRolloutDuringAPool() {
	f.apply(replaceWith("good"))
	f.RunUntil(time.Hour, func() bool { return len(f.Created) == 2 })
	f.Delete(f.rollout())
	f.Run(10 * time.Minute)
}

func TestEachRequiredActionHasOneNotification(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		cause func(*fixture)
		// reason belongs to the required action, and want lists the reasons of the events.
		reason string
		want   []string
	}{
		"a policy without its catalog": {
			func(f *fixture) {
				f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "absent"}, ClusterAPI: &fleetv1.ClusterAPITarget{}})
			},
			"CatalogUnavailable",
			[]string{"ActionRequired"},
		},
		"a Freeze without an end": {
			func(f *fixture) {
				f.freeze()
				f.apply(replaceWith("good"))
			},
			"Frozen",
			[]string{"ActionRequired"},
		},
		"a held pool": {(*fixture).deleteRolloutDuringAPool, "PoolHeld", []string{"ActionRequired"}},
		"a halt":      {func(f *fixture) { f.apply(replaceWith("bad")) }, "CanaryFailed", []string{"Halted"}},
		"an approval": {
			func(f *fixture) {
				f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].Approval = &fleetv1.ApprovalGate{Count: 1} })
			},
			"AwaitingApproval",
			[]string{"ApprovalWanted"},
		},
		"a canary that breaks in its soak": {
			func(f *fixture) {
				f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(60) })
				f.Run(30 * time.Minute)
				f.EditNode(f.Created[1], func(n *virtual.Node) { n.NotReady = true })
			},
			"VersionSuspended.*ClusterBroken",
			[]string{"ActionRequired", "ActionRequired"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := twoKubeadmClusters(t)
			tc.cause(f)
			clear(f.Events)
			recorder := events.NewFakeRecorder(100)
			actions := &notify.RequiredActions{Hub: f.Operator(), Events: recorder, Clock: f.Clock}
			for range 150 {
				f.Run(time.Minute)
				if err := actions.Poll(t.Context()); err != nil {
					t.Fatal(err)
				}
			}
			f.wantAdvice("^" + tc.reason)
			all := slices.Clone(f.Events[f.rollout().Name])
			for len(recorder.Events) > 0 {
				all = append(all, strings.TrimPrefix(<-recorder.Events, "Warning "))
			}
			var got []string
			for _, event := range all {
				t.Log(event)
				got = append(got, strings.Fields(event)[0])
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("events (-want +got):\n%s", diff)
			}
		})
	}
}

func TestTheStatusOfAPolicyHasItsHeldPoolWithoutARollout(t *testing.T) {
	t.Parallel()
	f := twoKubeadmClusters(t)
	f.deleteRolloutDuringAPool()
	state, err := hubstate.Read(t.Context(), f.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		t.Fatal(err)
	}
	r, err := show.ReportOf(state, policyName, f.Clock.Now())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(f.wantAdvice("^PoolHeld"), r.Required); diff != "" {
		t.Errorf("required actions (-fleet +policy):\n%s", diff)
	}
}
