// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// enqueued returns the names of the requests that an update causes.
func enqueued(t *testing.T, watches []kube.Watch[reconcile.Request], before, after client.Object) (names []string) {
	for _, w := range watches {
		if fakeapi.KindOf(w.Kind) != fakeapi.KindOf(after) || w.Only != nil && !w.Only.Update(event.UpdateEvent{ObjectOld: before, ObjectNew: after}) {
			continue
		}
		for _, request := range w.Requests(t.Context(), after) {
			names = append(names, request.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func TestOnlyRolloutChangesShownOnThePolicyEnqueueIt(t *testing.T) {
	type status = fleetv1.RolloutStatus
	plan, waiting := &fleetv1.RolloutPlan{Total: 3}, &fleetv1.Waiting{Message: "for something"}
	for name, c := range map[string]struct {
		before, after status
		want          []string
	}{
		"why it has no plan":   {status{}, status{Waiting: waiting}, []string{"prod"}},
		"its plan":             {status{}, status{Plan: plan}, []string{"prod"}},
		"why it waits then":    {status{Plan: plan}, status{Plan: plan, Waiting: waiting}, nil},
		"that it is cancelled": {status{Plan: plan}, status{Plan: plan, Phase: fleetv1.RolloutCancelled}, []string{"prod"}},
	} {
		before, after := &fleetv1.Rollout{Status: c.before}, &fleetv1.Rollout{Status: c.after}
		after.Spec.Policy.Name = "prod"
		if diff := cmp.Diff(c.want, enqueued(t, (&PolicyReconciler{}).Watches(), before, after)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestAReadOfACatalogEnqueuesOnlyWhatItAffects(t *testing.T) {
	follower := func(name, reason string) *fleetv1.RolloutPolicy {
		p := &fleetv1.RolloutPolicy{Namespace: "fleet", Name: name}
		p.Spec.Target.Follow = &fleetv1.Follow{Catalog: "releases"}
		p.Status.Steps = []fleetv1.PolicyStep{{Reason: reason}}
		return p
	}
	hub := fakeapi.Hub(t, follower("idle", ""), follower("waiting", policy.ReasonVersionNotConfirmed), &fleetv1.Rollout{Namespace: "fleet", Name: "rollout"}).Build()
	watches := slices.Concat((&PolicyReconciler{Hub: hub}).Watches(), (&Reconciler{Hub: hub}).Watches())
	all := []string{"idle", "rollout", "waiting"}
	for name, c := range map[string]struct {
		source fleetv1.VersionSource
		change func(*fleetv1.VersionCatalog)
		want   []string
	}{
		"nothing is new":                   {fleetv1.SourceKubernetes, func(*fleetv1.VersionCatalog) {}, []string{"waiting"}},
		"nothing is new in the snap store": {fleetv1.SourceSnap, func(*fleetv1.VersionCatalog) {}, []string{"rollout", "waiting"}},
		"a version is new": {fleetv1.SourceKubernetes, func(c *fleetv1.VersionCatalog) {
			c.Status.Versions = []fleetv1.SeenVersion{{Version: "v1.34.2"}}
		}, all},
		"the read has failed":    {fleetv1.SourceKubernetes, func(c *fleetv1.VersionCatalog) { c.Status.Failures++ }, all},
		"the catalog was edited": {fleetv1.SourceKubernetes, func(c *fleetv1.VersionCatalog) { c.Generation++ }, all},
	} {
		before := &fleetv1.VersionCatalog{Namespace: "fleet", Name: "releases", Spec: fleetv1.VersionCatalogSpec{Source: c.source}}
		before.Status.ReadAt = new(metav1.Unix(0, 0))
		after := before.DeepCopy()
		after.Status.ReadAt = new(metav1.Unix(3600, 0))
		after.Status.NextReadAt = new(metav1.Unix(7200, 0))
		c.change(after)
		if diff := cmp.Diff(c.want, enqueued(t, watches, before, after)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
