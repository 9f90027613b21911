// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package freeze_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/freeze"
)

// eventLog keeps the events, and the notes for other namespaces.
type eventLog []string

func (l *eventLog) Eventf(_, _ runtime.Object, _, reason, _, note string, args ...any) {
	*l = append(*l, reason+" "+fmt.Sprintf(note, args...))
	for namespace, own := range args[0].(interface{ Elsewhere() map[string]string }).Elsewhere() {
		*l = append(*l, "in "+namespace+": "+own)
	}
}

func TestEachChangeOfAFreezeIsAnnouncedOnce(t *testing.T) {
	hour := func(n int) *metav1.Time { return new(metav1.NewTime(noon.Add(time.Duration(n) * time.Hour))) }
	const (
		scheduled = "FreezeScheduled scheduled: no machine is upgraded from 2026-11-30T13:00:00Z until 2026-11-30T15:00:00Z: Christmas (jane). Scope: all"
		started   = "FreezeStarted started: no machine is upgraded until 2026-11-30T15:00:00Z: Christmas (jane). Scope: all"
		ended     = "FreezeEnded ended: Christmas. Scope: all"
	)
	for name, tc := range map[string]struct {
		// edit changes the Freeze an hour after its start.
		edit                  func(*fleetv1.FreezeSpec)
		isDeleted, newLeaders bool
		want                  []string
	}{
		"it expires":               {want: []string{scheduled, started, ended}},
		"the leader often changes": {newLeaders: true, want: []string{scheduled, started, ended}},
		"it is deleted":            {isDeleted: true, want: []string{scheduled, started, "FreezeEnded deleted: Christmas. Scope: all"}},
		"it is extended": {
			edit: func(s *fleetv1.FreezeSpec) { s.Until = nil },
			want: []string{scheduled, started, "FreezeChanged changed: no machine is upgraded until further notice: Christmas (jane). Scope: all"},
		},
		"it is lifted": {
			edit: func(s *fleetv1.FreezeSpec) { s.Until, s.LiftedBy = hour(2), "joe" },
			want: []string{scheduled, started, "FreezeEnded lifted by joe: Christmas. Scope: all"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			fz := newFreeze(func(s *fleetv1.FreezeSpec) { s.From, s.Until = hour(1), hour(3) })
			r, now := newReconciler(t, fz)
			var got eventLog
			r.Events = &got
			for halfHours := range 9 {
				var err error
				switch {
				case tc.newLeaders:
					r = &freeze.Reconciler{Hub: r.Hub, Clock: now, RateLimit: r.RateLimit, Events: &got}
				case halfHours != 4:
				case tc.isDeleted:
					err = r.Hub.Delete(t.Context(), fz)
				case tc.edit != nil:
					update(t, r, fz)
					tc.edit(&fz.Spec)
					err = r.Hub.Update(t.Context(), fz)
				}
				if err != nil {
					t.Fatal(err)
				}
				if _, err := r.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(fz)}); err != nil {
					t.Fatal(err)
				}
				now.Step(30 * time.Minute)
			}
			if diff := cmp.Diff(tc.want, []string(got)); diff != "" {
				t.Errorf("events (-want +got):\n%s", diff)
			}
		})
	}
}

func TestAFreezeOfTheHubIsAnnouncedWhereItCoversClusters(t *testing.T) {
	fz := newFreeze(func(s *fleetv1.FreezeSpec) {
		s.Scope = fleetv1.FreezeScope{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"team": "shop"}}}
	})
	fz.Namespace = "windlass-system"
	all := []client.Object{fz}
	for _, team := range []string{"shop", "bank"} {
		id := metav1.ObjectMeta{Namespace: team, Name: "eu", Labels: map[string]string{"team": team}}
		all = append(all, &fleetv1.ManagementCluster{ObjectMeta: id}, &fleetv1.WorkloadCluster{ObjectMeta: id})
	}
	r, _ := newReconciler(t, all...)
	var got eventLog
	r.Events = &got
	update(t, r, fz)
	const started = "started: no machine is upgraded until further notice: Christmas (jane). Scope: "
	want := eventLog{"FreezeStarted " + started + "team=shop", "in shop: " + started + "1 cluster of namespace shop"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("events (-want +got):\n%s", diff)
	}
}
