// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// oneMember is a single reachable management cluster.
type oneMember struct {
	cluster.Cluster // It is nil, because its other methods are not used.

	client client.Client
}

func (o oneMember) GetClient() client.Client    { return o.client }
func (o oneMember) GetAPIReader() client.Reader { return o.client }

func (o oneMember) Member(name multicluster.ClusterName) (member.Member, bool) {
	return member.Member{Name: name, Cluster: o, Kinds: fakeapi.Kinds}, true
}

func (o oneMember) Health(multicluster.ClusterName) member.Health {
	return member.Health{State: member.Ready}
}

// Clusters that already have a WorkloadCluster keep it.
func TestOnlyTheOldestClustersAreRecordedAboveTheLimit(t *testing.T) {
	now := time.Date(2026, 11, 30, 2, 0, 0, 0, time.UTC)
	mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "a"}
	mc.Status.ClusterID, mc.Status.ClustersUntil = "system", new(metav1.NewTime(now.Add(time.Minute)))
	mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	names := []string{"first", "second", "third", "known"} // each is a minute younger
	var clusters []client.Object
	for i, name := range names {
		c := fakeapi.Object(fakeapi.Kinds.Cluster, name)
		c.SetCreationTimestamp(metav1.NewTime(now.Add(time.Duration(i) * time.Minute)))
		clusters = append(clusters, c)
	}
	known := &fleetv1.WorkloadCluster{Namespace: "fleet", Name: "known"}
	known.Spec.ManagementCluster = "a"
	known.Spec.Cluster = fleetv1.ObjectRef{Namespace: clusters[3].GetNamespace(), Name: "known", UID: clusters[3].GetUID()}
	r := newReconciler(t, now, clusters, mc, known)
	for _, c := range slices.Backward(clusters) {
		if _, err := r.Reconcile(t.Context(), member.Request("fleet/a", client.ObjectKeyFromObject(c))); err != nil {
			t.Fatal(err)
		}
	}
	recorded, err := kube.List[fleetv1.WorkloadCluster](t.Context(), r.Hub)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, wc := range recorded {
		got = append(got, wc.Spec.Cluster.Name)
	}
	slices.Sort(got)
	if diff := cmp.Diff([]string{"first", "known", "second"}, slices.Compact(got)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// newReconciler has these clusters in its one management cluster.
func newReconciler(t *testing.T, now time.Time, clusters []client.Object, onHub ...client.Object) *Reconciler {
	t.Helper()
	hub := fakeapi.Hub(t, onHub...).
		WithIndex(&fleetv1.WorkloadCluster{}, pathField, func(o client.Object) []string {
			wc := o.(*fleetv1.WorkloadCluster)
			return []string{clusterPath(wc.Spec.ManagementCluster, wc.Spec.Cluster.Key())}
		}).
		WithIndex(&fleetv1.ClusterUpgrade{}, clusterField, func(client.Object) []string { return nil }).Build()
	return &Reconciler{
		Hub: hub, Members: oneMember{client: fakeapi.New(t, clusters...).Client}, Clock: clocktesting.NewFakeClock(now),
		RateLimit: &kube.WriteLimiter[mcreconcile.Request]{Clock: clocktesting.NewFakeClock(now)},
	}
}

// A name has 10 digits of a hash, and a management cluster chooses the UIDs of its clusters.
func TestNameCollisionDoesNotOverwriteAnotherCluster(t *testing.T) {
	mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "a"}
	mc.Status.ClusterID = "system"
	mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	c := fakeapi.Object(fakeapi.Kinds.Cluster, "eu-1")
	ref := fleetv1.ObjectRef{Namespace: c.GetNamespace(), Name: c.GetName(), UID: c.GetUID()}
	other := &fleetv1.WorkloadCluster{Namespace: "fleet", Name: Name("a", "system", ref)}
	other.Spec = fleetv1.WorkloadClusterSpec{ManagementCluster: "b", Cluster: ref}
	r := newReconciler(t, time.Unix(0, 0), []client.Object{c}, mc, other)
	_, err := r.Reconcile(t.Context(), member.Request("fleet/a", client.ObjectKeyFromObject(c)))
	if err == nil || !strings.Contains(err.Error(), "belongs to another cluster") {
		t.Error(err)
	}
	got := &fleetv1.WorkloadCluster{}
	if err := r.Hub.Get(t.Context(), client.ObjectKeyFromObject(other), got); err != nil || got.Status.Path != "" {
		t.Errorf("%v, %+v", err, got.Status)
	}
}

func TestMachinesAreCountedLessOftenDuringAnUpgrade(t *testing.T) {
	now := time.Date(2026, 11, 30, 2, 0, 0, 0, time.UTC)
	wc := &fleetv1.WorkloadCluster{Namespace: "fleet", Name: "eu-1"}
	wc.Status = fleetv1.WorkloadClusterStatus{
		ClaimedBy: "a rollout", Kubelets: "v1.33.4", ObservedTime: new(metav1.NewTime(now.Add(-20 * time.Second))),
	}
	r := newReconciler(t, now, nil, wc)
	next := wc.Status
	next.Kubelets = "v1.33.4 (2), v1.33.9 (1)"
	if wrote, later, err := r.writeStatus(t.Context(), wc, next); wrote || later != 100*time.Second || err != nil {
		t.Errorf("during the upgrade: wrote %t, again after %s, %v", wrote, later, err)
	}
	next.ClaimedBy = ""
	if wrote, _, err := r.writeStatus(t.Context(), wc, next); !wrote || err != nil {
		t.Errorf("at its end: wrote %t, %v", wrote, err)
	}
	got := &fleetv1.WorkloadCluster{}
	if err := r.Hub.Get(t.Context(), client.ObjectKeyFromObject(wc), got); err != nil || got.Status.ClaimedBy != "" || got.Status.Kubelets != next.Kubelets {
		t.Errorf("after it: %+v, %v", got.Status, err)
	}
}

func TestTheEndOfAnUpgradeIsAwaitedOnlyIfItIsNear(t *testing.T) {
	for name, c := range map[string]struct {
		phase         fleetv1.UpgradePhase
		intent        fleetv1.Intent
		claimed, want bool
	}{
		"in progress": {fleetv1.UpgradeProgressing, fleetv1.IntentRun, true, true},
		"verifying":   {fleetv1.UpgradeVerifying, fleetv1.IntentRun, true, true},
		"ended":       {fleetv1.UpgradeSucceeded, fleetv1.IntentRun, true, false},
		"held":        {fleetv1.UpgradeProgressing, fleetv1.IntentHold, true, false},
		"not claimed": {fleetv1.UpgradeProgressing, fleetv1.IntentRun, false, false},
	} {
		cu := &fleetv1.ClusterUpgrade{}
		cu.Spec.Intent, cu.Status.Phase, cu.Status.Claimed = c.intent, c.phase, c.claimed
		if got := isEnding(cu); got != c.want {
			t.Errorf("%s: %t, want %t", name, got, c.want)
		}
	}
}

func TestFewClustersAreRecordedAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "a"}
		mc.Status.ClusterID = "system"
		mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
		clusters := make([]client.Object, 20)
		for i := range clusters {
			clusters[i] = fakeapi.Object(fakeapi.Kinds.Cluster, fmt.Sprint("eu-", i))
		}
		var sent atomic.Int32
		r, answer := newReconciler(t, time.Unix(0, 0), clusters, mc), make(chan struct{})
		r.Hub = interceptor.NewClient(r.Hub.(client.WithWatch), interceptor.Funcs{
			Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
				sent.Add(1)
				<-answer
				return context.DeadlineExceeded
			},
		})
		for _, c := range clusters {
			go func() { _, _ = r.Reconcile(t.Context(), member.Request("fleet/a", client.ObjectKeyFromObject(c))) }()
		}
		synctest.Wait()
		atOnce := sent.Load()
		close(answer)
		synctest.Wait()
		if atOnce != maxConcurrentWrites || sent.Load() != 20 {
			t.Errorf("%d writes at once, %d in all", atOnce, sent.Load())
		}
	})
}

func TestOnlyEventsOfOwnStatusWritesAreFiltered(t *testing.T) {
	r, wc := newReconciler(t, time.Unix(0, 0), nil), &fleetv1.WorkloadCluster{}
	wakes := func(after *fleetv1.WorkloadCluster) bool { return r.isNotOwnWrite(wc, after) }
	if !wakes(wc) {
		t.Error("the write of somebody else is not looked at")
	}
	r.RateLimit.Wrote(requestOfRecord(wc))
	if wakes(wc) {
		t.Error("its own write is looked at")
	}
	if !wakes(&fleetv1.WorkloadCluster{Labels: map[string]string{"by": "hand"}}) {
		t.Error("a label that somebody sets at that moment stays")
	}
}

func TestCommittedValuesLastAsLongAsTheirCluster(t *testing.T) {
	for uid, want := range map[types.UID]string{"first": "image=a", "second": ""} {
		mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "a"}
		mc.Status.ClusterID, mc.Status.Conditions = "system", []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
		c := fakeapi.Object(fakeapi.Kinds.Cluster, "eu")
		c.SetUID(uid)
		wc := &fleetv1.WorkloadCluster{}
		wc.Spec.ManagementCluster, wc.Spec.Cluster = "a", fleetv1.ObjectRef{Namespace: c.GetNamespace(), Name: "eu", UID: "first"}
		wc.Namespace, wc.Name, wc.Annotations = "fleet", Name("a", "system", wc.Spec.Cluster), map[string]string{fleetv1.CommittedValuesAnnotation: "image=a"}
		r := newReconciler(t, time.Unix(1_800_000_000, 0), []client.Object{c}, mc, wc)
		if _, err := r.Reconcile(t.Context(), member.Request("fleet/a", client.ObjectKeyFromObject(c))); err != nil {
			t.Fatal(err)
		}
		got, err := kube.List[fleetv1.WorkloadCluster](t.Context(), r.Hub)
		if err != nil || len(got) != 1 || len(got[0].Labels) == 0 || got[0].Annotations[fleetv1.CommittedValuesAnnotation] != want {
			t.Errorf("%s: got %+v, %v", uid, got, err)
		}
	}
}
