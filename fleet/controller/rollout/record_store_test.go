// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"errors"
	"sync"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// The record is written again after a crash. Existing parts are kept, and part 1 is created last.
func TestARecordIsCompleteOncePart1Exists(t *testing.T) {
	h := model.Hub{Rollout: numberedRollout("k8s-1", 1)}
	for i := range 2*fleetv1.MaxRecordedClusters + 1 {
		h.ClusterUpgrades = append(h.ClusterUpgrades, upgrade("c", int32(i), fleetv1.ClusterUpgradeStatus{}))
	}
	var mu sync.Mutex
	crash, left := errors.New("crash"), 0
	hub := interceptor.NewClient(fakeapi.Hub(t).Build(), interceptor.Funcs{Create: func(
		ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption,
	) error {
		mu.Lock() // Parts are created concurrently.
		defer mu.Unlock()
		if left--; left < 0 {
			return crash
		}
		return c.Create(ctx, o, opts...)
	}})
	for left = range 5 {
		before := left
		err := rollout.WriteRecord(t.Context(), hub, rollout.RecordParts(h, fleetv1.RolloutStatus{Phase: fleetv1.RolloutSucceeded, EndedAt: new(hour(before))}))
		first := &fleetv1.RolloutRecord{}
		found := hub.Get(t.Context(), client.ObjectKey{Namespace: recordNamespace, Name: "k8s-1-1"}, first) == nil
		if complete := before == 4; found != complete || errors.Is(err, crash) == complete {
			t.Errorf("after %d writes: part 1 exists: %t, %v", before, found, err)
		}
	}
	left = 4
	if err := rollout.WriteRecord(t.Context(), hub, rollout.RecordParts(h, fleetv1.RolloutStatus{Phase: fleetv1.RolloutCancelled, EndedAt: new(hour(9))})); err != nil {
		t.Error(err)
	}
	last, err := rollout.LastRecord(t.Context(), hub, client.ObjectKey{Namespace: recordNamespace, Name: "k8s"}, h.Rollout.Spec.Target)
	if err != nil || last == nil || last.Spec.Phase != fleetv1.RolloutSucceeded || last.Spec.Parts != 4 {
		t.Errorf("the record is %+v, %v", last, err)
	}
}

func TestLastReturnsTheNewestRecordOfATarget(t *testing.T) {
	hub := fakeapi.Hub(t).Build()
	other := fleetv1.Target{Channel: new("1.34-classic/stable"), Version: "v1.34"}
	for i, target := range []fleetv1.Target{numberedRollout("", 0).Spec.Target, numberedRollout("", 0).Spec.Target, other} {
		ro := numberedRollout([]string{"a", "b", "c"}[i], i)
		ro.Spec.Target = target
		if err := rollout.WriteRecord(t.Context(), hub, rollout.RecordParts(model.Hub{Rollout: ro}, fleetv1.RolloutStatus{EndedAt: new(hour(i))})); err != nil {
			t.Fatal(err)
		}
	}
	for policy, want := range map[string]string{"k8s": "b", "k8s-2": ""} {
		last, err := rollout.LastRecord(t.Context(), hub, client.ObjectKey{Namespace: recordNamespace, Name: policy}, numberedRollout("", 0).Spec.Target)
		got := ""
		if last != nil {
			got = last.Spec.Rollout.Name
		}
		if got != want || err != nil {
			t.Errorf("of %s: %q, want %q, %v", policy, got, want, err)
		}
	}
}
