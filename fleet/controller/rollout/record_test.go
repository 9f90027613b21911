// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// records returns the parts of all records.
func (h *hub) records() []fleetv1.RolloutRecord {
	h.t.Helper()
	return h.list(&fleetv1.RolloutRecordList{}).(*fleetv1.RolloutRecordList).Items
}

// finish upgrades all clusters of a Rollout.
func (h *hub) finish(name string) {
	h.t.Helper()
	for range h.upgrades() {
		h.settle(name)
		for _, cu := range h.upgrades() {
			if cu.Spec.Intent == fleetv1.IntentRun {
				h.succeed(cu.Name)
			}
		}
	}
	h.settle(name)
}

func (h *hub) delete(o client.Object) {
	h.t.Helper()
	if err := h.live.Delete(h.t.Context(), o); err != nil {
		h.t.Fatal(err)
	}
}

// The hub crashes before it writes the status with endedAt: the record exists, and stays as it is.
func TestTheRecordIsCreatedBeforeTheRolloutEnds(t *testing.T) {
	h, name := started(t)
	crash := errors.New("crash")
	h.rollouts.Hub = interceptor.NewClient(h.cache.(client.WithWatch), interceptor.Funcs{SubResourcePatch: func(
		ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption,
	) error {
		if ro, is := o.(*fleetv1.Rollout); is && ro.Status.EndedAt != nil {
			return crash
		}
		return c.SubResource(sub).Patch(ctx, o, p, opts...)
	}})
	for range 20 {
		if _, err := h.reconcile(name); errors.Is(err, crash) {
			break
		}
		for _, cu := range h.upgrades() {
			if cu.Spec.Intent == fleetv1.IntentRun && cu.Status.Phase != fleetv1.UpgradeSucceeded {
				h.succeed(cu.Name)
			}
		}
	}
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	written := h.records()
	if ro.Status.EndedAt != nil || len(written) != 2 {
		t.Fatalf("ended at %s with %d parts", ro.Status.EndedAt, len(written))
	}
	if first := written[0].Spec; first.Phase != fleetv1.RolloutSucceeded || first.Done != 3 || len(written[1].Spec.Clusters) != 3 {
		t.Errorf("%+v", first)
	}
	h.restart()
	h.settle(name)
	h.get(name, ro)
	if diff := cmp.Diff(written, h.records()); diff != "" || ro.Status.EndedAt == nil {
		t.Errorf("ended at %s; the record (-before +after):\n%s", ro.Status.EndedAt, diff)
	}
}

func TestADeletedRolloutHasARecord(t *testing.T) {
	h, name := started(t)
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	h.delete(ro)
	h.get(name, ro)
	h.clock.SetTime(ro.DeletionTimestamp.Add(time.Minute))
	h.settle(name)
	if err := h.live.Get(t.Context(), client.ObjectKeyFromObject(ro), ro); !apierrors.IsNotFound(err) {
		t.Errorf("it still exists: %v", err)
	}
	if all := h.records(); len(all) != 2 || all[0].Spec.Phase != fleetv1.RolloutCancelled || len(all[1].Spec.Clusters) != 3 {
		t.Errorf("%+v", all)
	}
}

func TestDeletingAnEndedRolloutDoesNotCancelIt(t *testing.T) {
	h, name := started(t)
	h.finish(name)
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	written := h.records()
	if ro.Status.Phase != fleetv1.RolloutSucceeded || len(written) != 2 {
		t.Fatalf("%s with %d parts", ro.Status.Phase, len(written))
	}
	ro.Finalizers = append(ro.Finalizers, "example.com/keep")
	if err := h.live.Update(t.Context(), ro); err != nil {
		t.Fatal(err)
	}
	h.setStatus(name+"-a", func(s *fleetv1.ClusterUpgradeStatus) { s.Phase, s.EndedAt = fleetv1.UpgradeDeferred, nil })
	h.delete(ro)
	ended := ro.Status
	h.get(name, ro)
	h.clock.SetTime(ro.DeletionTimestamp.Add(time.Minute))
	h.settle(name)
	h.get(name, ro)
	if diff := cmp.Diff(ended, ro.Status); diff != "" || len(ro.Finalizers) != 1 || len(h.upgrades()) != 0 {
		t.Errorf("finalizers %v, %d upgrades, status (-before +after):\n%s", ro.Finalizers, len(h.upgrades()), diff)
	}
	if diff := cmp.Diff(written, h.records()); diff != "" {
		t.Errorf("the record (-before +after):\n%s", diff)
	}
}

func TestAnEndedRolloutHasNoFinalizerAndItsUpgradesAreDeletedWithIt(t *testing.T) {
	h, name := started(t)
	h.finish(name)
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	if len(ro.Finalizers) > 0 || len(h.upgrades()) == 0 {
		t.Fatalf("finalizers %v, %d ClusterUpgrades", ro.Finalizers, len(h.upgrades()))
	}
	written := h.records()
	h.delete(ro)
	h.settle(name)
	if diff := cmp.Diff(written, h.records()); diff != "" || len(h.upgrades()) > 0 {
		t.Errorf("%d ClusterUpgrades are left; records (-before +after):\n%s", len(h.upgrades()), diff)
	}
}

func TestARecordCountsClustersWhoseUpgradesWereDeleted(t *testing.T) {
	for deleted := 1; deleted <= 3; deleted++ {
		h, name := started(t)
		for range 2 {
			for _, cu := range h.upgrades() {
				if cu.Spec.Intent == fleetv1.IntentRun {
					h.succeed(cu.Name)
				}
			}
			h.settle(name)
		}
		for _, cu := range h.upgrades()[:deleted] {
			cu.Finalizers = nil
			if err := h.live.Update(t.Context(), &cu); err != nil {
				t.Fatal(err)
			}
			h.delete(&cu)
		}
		h.settle(name)
		ro := &fleetv1.Rollout{}
		h.get(name, ro)
		h.delete(ro)
		h.get(name, ro)
		h.clock.SetTime(ro.DeletionTimestamp.Add(time.Minute))
		h.settle(name)
		if got := h.records()[0].Spec; got.Done != 2 || got.Waves[len(got.Waves)-1].Succeeded != 2 {
			t.Errorf("after %d deletions %d have succeeded, want 2; waves: %+v", deleted, got.Done, got.Waves)
		}
	}
}
