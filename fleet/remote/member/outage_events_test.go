// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

func TestOutageEventIsRecordedOnce(t *testing.T) {
	s := serve(t, nil)
	h := newHub(t, kubeconfigFor(s))
	told := events.NewFakeRecorder(10)
	h.reconciler.Events = told
	h.reconcile()
	for _, step := range []struct {
		after time.Duration
		does  string
		want  string
	}{
		{after: time.Hour, does: "becomes unreachable"},
		{after: 14 * time.Minute},
		{does: "answers"},
		{does: "becomes unreachable"},
		{after: 15*time.Minute - time.Second},
		{
			after: time.Second, want: "Warning MemberSilent it has been unreachable since 2026-11-30T03:14:00Z; its clusters keep their " +
				"last observed state. For the cause, run: kubectl describe mc -n fleet a",
		},
		{after: time.Hour},
		{does: "restart of the hub"},
		{does: "answers", want: "Normal MemberBack it is reachable again, after being unreachable since 2026-11-30T03:14:00Z"},
		{does: "restart of the hub"},
	} {
		h.clock.Step(step.after)
		switch step.does {
		case "becomes unreachable", "answers":
			s.gone.Store(step.does == "becomes unreachable")
		case "restart of the hub":
			h.reconciler.Provider, _ = started(t, member.Options{})
		}
		h.reconcile()
		var got string
		if len(told.Events) > 0 {
			got = <-told.Events
		}
		if diff := cmp.Diff(step.want, got); diff != "" || len(told.Events) > 0 {
			t.Errorf("%s %s (-want +got):\n%s", h.clock.Now().Format(time.TimeOnly), step.does, diff)
		}
	}
}

// A new leader may read an object from before the previous leader's last write.
func TestStaleCacheDoesNotRepeatTheOutageEvent(t *testing.T) {
	s := serve(t, nil)
	h := newHub(t, kubeconfigFor(s))
	told := events.NewFakeRecorder(10)
	h.reconciler.Events = told
	s.gone.Store(true)
	h.reconcile()
	old := registered("a", now)
	key := client.ObjectKeyFromObject(old)
	if err := h.client.Get(t.Context(), key, old); err != nil {
		t.Fatal(err)
	}
	h.clock.Step(15 * time.Minute)
	h.reconcile()
	h.reconciler.Hub = interceptor.NewClient(h.client, interceptor.Funcs{Get: func(
		_ context.Context, _ client.WithWatch, _ client.ObjectKey, o client.Object, _ ...client.GetOption,
	) error {
		old.DeepCopyInto(o.(*fleetv1.ManagementCluster))
		return nil
	}})
	result, err := h.reconciler.Reconcile(t.Context(), reconcile.Request{NamespacedName: key})
	if err != nil || result.RequeueAfter != time.Second {
		t.Errorf("%+v, %v", result, err)
	}
	if first := <-told.Events; !strings.Contains(first, "MemberSilent") || len(told.Events) > 0 {
		t.Errorf("told %q and %d more", first, len(told.Events))
	}
}
