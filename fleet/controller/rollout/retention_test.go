// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"errors"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// ended returns a Rollout of the policy k8s that has ended.
func ended(name string, created int) *fleetv1.Rollout {
	ro := numberedRollout(name, created)
	ro.UID, ro.Spec.Number = types.UID(name), int64(created)
	ro.Labels = map[string]string{model.PolicyLabel: "k8s"}
	ro.Status.Phase, ro.Status.EndedAt = fleetv1.RolloutSucceeded, new(hour(created))
	return ro
}

// kept returns the metadata of a part of a record.
func kept(rolloutName string, part, created int) metav1.PartialObjectMetadata {
	m := metav1.PartialObjectMetadata{ObjectMeta: object(rollout.RecordName(rolloutName, part), created)}
	m.Labels = map[string]string{model.PolicyLabel: "k8s", model.RolloutLabel: rolloutName}
	return m
}

func names[T client.Object](list []T) []string {
	texts := []string{}
	for _, o := range list {
		texts = append(texts, o.GetName())
	}
	return texts
}

func TestEndedRolloutsBeyondTheLimitAreSurplus(t *testing.T) {
	going := ended("going", 2)
	going.Status.EndedAt = nil
	planned, planning := ended("planned", 3), ended("planning", 3)
	planned.Status = fleetv1.RolloutStatus{Plan: &fleetv1.RolloutPlan{}}
	planning.Status = fleetv1.RolloutStatus{}
	deleted := ended("a", 1)
	deleted.DeletionTimestamp = new(hour(9))
	a, b, c := ended("a", 1), ended("b", 2), ended("c", 3)
	for name, tc := range map[string]struct {
		rollouts []*fleetv1.Rollout
		recorded []string
		limit    int
		want     []string
	}{
		"as many as are kept":             {[]*fleetv1.Rollout{a, b, c}, []string{"a", "b", "c"}, 3, []string{}},
		"one more":                        {[]*fleetv1.Rollout{a, b, c}, []string{"a", "b", "c"}, 2, []string{"a"}},
		"the newest is kept in any case":  {[]*fleetv1.Rollout{a, b, c}, []string{"a", "b", "c"}, 0, []string{"b", "a"}},
		"one without a record":            {[]*fleetv1.Rollout{a, b, c}, []string{"b", "c"}, 0, []string{"b"}},
		"one that has not ended":          {[]*fleetv1.Rollout{a, going, c}, []string{"a", "going", "c"}, 0, []string{"a"}},
		"one that has not ended is extra": {[]*fleetv1.Rollout{a, going, c}, []string{"a", "going", "c"}, 2, []string{}},
		"the newest is planned":           {[]*fleetv1.Rollout{a, b, planned}, []string{"a", "b"}, 0, []string{"b", "a"}},
		"the newest is being planned":     {[]*fleetv1.Rollout{a, b, planning}, []string{"a", "b"}, 0, []string{}},
		"one that is being deleted":       {[]*fleetv1.Rollout{deleted, c}, []string{"a", "c"}, 0, []string{}},
		"none":                            {nil, nil, 0, []string{}},
	} {
		var records []metav1.PartialObjectMetadata
		for _, ro := range tc.recorded {
			records = append(records, kept(ro, 1, 1))
		}
		if diff := cmp.Diff(tc.want, names(rollout.SurplusRollouts(tc.rollouts, records, tc.limit))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

func TestOldRecordsExpireUnlessStillNeeded(t *testing.T) {
	records := []metav1.PartialObjectMetadata{
		kept("c", 1, 4), kept("c", 2, 3), kept("b", 1, 2), kept("a", 2, 1), kept("a", 1, 1),
	}
	for name, tc := range map[string]struct {
		records  []metav1.PartialObjectMetadata
		rollouts []*fleetv1.Rollout
		now      int
		want     []string
		next     time.Time
	}{
		"none is old":                        {records, nil, 10, []string{}, hour(11).Time},
		"all parts of one are":               {records, nil, 11, []string{"a-2", "a-1"}, hour(12).Time},
		"all parts of the last one are kept": {records, nil, 23, []string{"b-1", "a-2", "a-1"}, time.Time{}},
		"its Rollout still exists":           {records, []*fleetv1.Rollout{ended("a", 1)}, 23, []string{"b-1"}, time.Time{}},
		"there is none":                      {nil, nil, 23, []string{}, time.Time{}},
	} {
		expired, next := rollout.ExpiredRecords(tc.records, tc.rollouts, 10*time.Hour, hour(tc.now).Time)
		got := []string{}
		for _, r := range expired {
			got = append(got, r.Name)
		}
		if diff := cmp.Diff(tc.want, got); diff != "" || !next.Equal(tc.next) {
			t.Errorf("%s: next %s, want %s (-want +got):\n%s", name, next, tc.next, diff)
		}
	}
}

func TestTheKeeperDeletesSurplusRolloutsAndExpiredRecords(t *testing.T) {
	p := &fleetv1.RolloutPolicy{ObjectMeta: object("k8s", 0), Spec: fleetv1.RolloutPolicySpec{HistoryLimit: new(int32(1))}}
	another := ended("another", 1)
	another.Labels[model.PolicyLabel] = "other"
	all := []client.Object{p, ended("a", 1), ended("b", 2), another}
	for _, m := range []metav1.PartialObjectMetadata{kept("old", 1, 0), kept("old", 2, 0), kept("a", 1, 1), kept("b", 1, 2)} {
		all = append(all, &fleetv1.RolloutRecord{ObjectMeta: m.ObjectMeta})
	}
	hub := fakeapi.Hub(t, all...).Build()
	clock := clocktesting.NewFakePassiveClock(hour(5).Time)
	k := rollout.GarbageCollector{Hub: hub, Clock: clock, KeepRecords: 5 * time.Hour}
	if _, err := k.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p)}); err != nil {
		t.Fatal(err)
	}
	rollouts, err := kube.List[fleetv1.Rollout](t.Context(), hub)
	records, errRecords := kube.List[fleetv1.RolloutRecord](t.Context(), hub)
	if err := errors.Join(err, errRecords); err != nil {
		t.Fatal(err)
	}
	got := append(names(rollouts), names(records)...)
	if diff := cmp.Diff([]string{"another", "b", "a-1", "b-1"}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
