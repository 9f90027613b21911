// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package freeze_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/freeze"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

const namespace = "fleet"

var noon = time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)

// newReconciler returns a controller of a hub with these objects.
func newReconciler(t *testing.T, objects ...client.Object) (*freeze.Reconciler, *clocktesting.FakeClock) {
	t.Helper()
	now := clocktesting.NewFakeClock(noon)
	return &freeze.Reconciler{
		Hub: fakeapi.Hub(t, objects...).Build(), Clock: now,
		RateLimit: &kube.WriteLimiter[types.UID]{Clock: now}, HubNamespace: "windlass-system",
	}, now
}

// update reconciles a Freeze once, reads it again, and returns the RequeueAfter.
func update(t *testing.T, r *freeze.Reconciler, fz *fleetv1.Freeze) time.Duration {
	t.Helper()
	key := client.ObjectKeyFromObject(fz)
	result, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})
	if err != nil {
		t.Fatal(err)
	}
	if err := r.Hub.Get(t.Context(), key, fz); err != nil {
		t.Fatal(err)
	}
	return result.RequeueAfter
}

// newFreeze returns a Freeze of namespace fleet.
func newFreeze(change func(*fleetv1.FreezeSpec)) *fleetv1.Freeze {
	fz := &fleetv1.Freeze{
		Namespace: namespace, Name: "holidays", UID: "uid-holidays", Generation: 1,
		Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{All: new(true)}, Reason: "Christmas", By: "jane"},
	}
	change(&fz.Spec)
	return fz
}

func TestAFreezeStartsAndEndsWithoutAnotherEvent(t *testing.T) {
	fz := newFreeze(func(s *fleetv1.FreezeSpec) {
		s.Effect = fleetv1.FreezeNoNewClusters
		s.From, s.Until = new(metav1.NewTime(noon.Add(time.Minute))), new(metav1.NewTime(noon.Add(12*time.Minute)))
	})
	r, now := newReconciler(t, fz)
	for _, want := range []struct {
		active, until string
		requeueAfter  time.Duration
	}{
		{"False NotBegun: starts at 2026-11-30T12:01:00Z", "2026-11-30T12:01:00Z", time.Minute},
		{"True InForce: no cluster starts before 2026-11-30T12:12:00Z: Christmas (jane)", "2026-11-30T12:12:00Z", 5 * time.Minute},
		{"True InForce: no cluster starts before 2026-11-30T12:12:00Z: Christmas (jane)", "2026-11-30T12:12:00Z", 5 * time.Minute},
		{"True InForce: no cluster starts before 2026-11-30T12:12:00Z: Christmas (jane)", "2026-11-30T12:12:00Z", time.Minute},
		{"False Over: ended at 2026-11-30T12:12:00Z", "", 0},
	} {
		requeueAfter := update(t, r, fz)
		var got string
		if c := meta.FindStatusCondition(fz.Status.Conditions, fleetv1.ActiveCondition); c != nil {
			got = string(c.Status) + " " + c.Reason + ": " + c.Message
		}
		if got != want.active || fz.Status.Until != want.until || requeueAfter != want.requeueAfter {
			t.Errorf("%q until %q, reconciled again after %s; want %+v", got, fz.Status.Until, requeueAfter, want)
		}
		now.Step(requeueAfter)
	}
}

func TestAFreezeWithoutAnEndStaysUntilItIsDeleted(t *testing.T) {
	fz := newFreeze(func(*fleetv1.FreezeSpec) {})
	r, _ := newReconciler(t, fz)
	requeueAfter := update(t, r, fz)
	want := fleetv1.FreezeStatus{
		ObservedGeneration: 1, Effect: fleetv1.FreezeNoNewMachines, Scope: "all", Clusters: new(int32(0)), Until: "act",
		Conditions: []metav1.Condition{{
			Type: fleetv1.ActiveCondition, Status: metav1.ConditionTrue, Reason: fleetv1.InForceReason, ObservedGeneration: 1,
			LastTransitionTime: metav1.NewTime(noon), Message: "no machine starts until further notice: Christmas (jane)",
		}, {
			Type: fleetv1.HoldingCondition, Status: metav1.ConditionTrue, Reason: fleetv1.StoppedReason, ObservedGeneration: 1,
			LastTransitionTime: metav1.NewTime(noon), Message: "no further machine can start",
		}},
	}
	if diff := cmp.Diff(want, fz.Status); diff != "" || requeueAfter != 0 {
		t.Errorf("reconciled again after %s (-want +got):\n%s", requeueAfter, diff)
	}
}

// workloadCluster returns a cluster of a management cluster.
func workloadCluster(ns, member, name, team string) *fleetv1.WorkloadCluster {
	wc := &fleetv1.WorkloadCluster{
		Namespace: ns, Name: member + "-" + name, UID: types.UID("uid-" + ns + name), Labels: map[string]string{"team": team},
	}
	wc.Spec.ManagementCluster, wc.Spec.Cluster.Namespace, wc.Spec.Cluster.Name = member, "shop", name
	return wc
}

// rolloutWith returns a rollout of a policy with one cluster.
func rolloutWith(policy, cluster string, phase fleetv1.RolloutPhase) []client.Object {
	ro := &fleetv1.Rollout{Namespace: namespace, Name: policy + string(phase), UID: types.UID(policy + string(phase))}
	ro.Spec.Policy.Name, ro.Status.Phase = policy, phase
	cu := &fleetv1.ClusterUpgrade{Namespace: namespace, Name: ro.Name + "-" + cluster}
	cu.Spec.Rollout = fleetv1.LocalRef{Name: ro.Name, UID: ro.UID}
	cu.Spec.WorkloadCluster.UID = types.UID("uid-fleet" + cluster)
	return []client.Object{ro, cu}
}

func TestTheStatusReportsTheScopeOfAFreeze(t *testing.T) {
	objects := []client.Object{
		workloadCluster(namespace, "mgmt-a", "a", "shop"), workloadCluster(namespace, "mgmt-a", "b", "bank"),
		workloadCluster(namespace, "mgmt-b", "c", "shop"), workloadCluster("other", "mgmt-a", "d", "shop"),
	}
	objects = append(objects, rolloutWith("k8s", "a", fleetv1.RolloutProgressing)...)
	objects = append(objects, rolloutWith("k8s", "b", fleetv1.RolloutSucceeded)...)
	objects = append(objects, rolloutWith("next", "a", fleetv1.RolloutPaused)...)
	objects = append(objects, rolloutWith("next", "c", fleetv1.RolloutHalted)...)
	for name, c := range map[string]struct {
		scope     fleetv1.FreezeScope
		namespace string
		clusters  int32
		text      string
	}{
		"all":                              {fleetv1.FreezeScope{All: new(true)}, namespace, 3, "all"},
		"all, from the hub's namespace":    {fleetv1.FreezeScope{All: new(true)}, "windlass-system", 4, "all"},
		"a policy":                         {fleetv1.FreezeScope{Policies: []string{"k8s"}}, namespace, 1, "policies k8s"},
		"two policies for one cluster":     {fleetv1.FreezeScope{Policies: []string{"k8s", "next"}}, namespace, 2, "policies k8s, next"},
		"a policy without an open rollout": {fleetv1.FreezeScope{Policies: []string{"old"}}, namespace, 0, "policies old"},
		"clusters": {
			fleetv1.FreezeScope{Clusters: []string{"mgmt-a/shop/b", "mgmt-z/b/c"}}, namespace, 1, "clusters mgmt-a/shop/b, mgmt-z/b/c",
		},
		"a management cluster": {fleetv1.FreezeScope{ManagementClusters: []string{"mgmt-a"}}, namespace, 2, "management clusters mgmt-a"},
		"labels": {
			fleetv1.FreezeScope{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": "shop"}}}, namespace, 2, "team=shop",
		},
		"nothing, which covers all":             {fleetv1.FreezeScope{}, namespace, 3, "all, since it cannot be read"},
		"empty labels, which cover all":         {fleetv1.FreezeScope{Selector: &metav1.LabelSelector{}}, namespace, 3, "all, since it cannot be read"},
		"an invalid selector, which covers all": {fleetv1.FreezeScope{Selector: invalidSelector()}, namespace, 3, "all, since it cannot be read"},
	} {
		t.Run(name, func(t *testing.T) {
			fz := newFreeze(func(s *fleetv1.FreezeSpec) { s.Scope = c.scope })
			fz.Namespace = c.namespace
			r, _ := newReconciler(t, append(objects, fz)...)
			update(t, r, fz)
			if s := fz.Status; s.Scope != c.text || *s.Clusters != c.clusters {
				t.Errorf("%q with %d clusters, want %q and %d", s.Scope, *s.Clusters, c.text, c.clusters)
			}
		})
	}
}

func invalidSelector() *metav1.LabelSelector {
	return &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "team", Operator: "Nearly"}}}
}
