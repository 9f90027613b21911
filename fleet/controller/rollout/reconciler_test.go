// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// fleet returns a hub with policy k8s, its Rollout, and three clusters of one management cluster.
func fleet(t *testing.T) (h *hub, name string) {
	t.Helper()
	h = newHub(t, newPolicy("k8s"), member("mgmt-a", 3), newCluster("a"), newCluster("b"), newCluster("c"))
	h.reconcilePolicy()
	return h, h.allRollouts()[0].Name
}

// started returns a fleet with a committed plan, whose first cluster is running.
func started(t *testing.T) (h *hub, name string) {
	t.Helper()
	h, name = fleet(t)
	h.settle(name)
	if h.running() != 1 {
		t.Fatalf("%d clusters run", h.running())
	}
	return h, name
}

func (h *hub) plan(name string) *fleetv1.RolloutPlan {
	h.t.Helper()
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	return ro.Status.Plan
}

func TestAPlanIsCommittedWhenAllUpgradesExist(t *testing.T) {
	h, name := fleet(t)
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	if created := h.upgrades(); len(created) != 3 || h.plan(name) != nil || h.running() != 0 {
		t.Errorf("at first: %d made, plan %+v, %d run", len(created), h.plan(name), h.running())
	}
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	if plan := h.plan(name); plan == nil || plan.Total != 3 || h.running() != 0 {
		t.Errorf("then: plan %+v, %d run", plan, h.running())
	}
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	if h.running() != 1 {
		t.Errorf("last: %d run", h.running())
	}
}

func TestAClusterUpgradeIsCreatedWithThePlannedSpec(t *testing.T) {
	h, name := fleet(t)
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	got := &fleetv1.ClusterUpgrade{}
	h.get(name+"-b", got)
	want := fleetv1.ClusterUpgradeSpec{
		Rollout:         fleetv1.LocalRef{Name: name, UID: ro.UID},
		WorkloadCluster: fleetv1.LocalRef{Name: "mgmt-a-b-b", UID: "uid-b"}, ManagementCluster: "mgmt-a",
		Cluster: fleetv1.ObjectRef{Namespace: "shop", Name: "b", UID: "c-b"}, Wave: "rest", Position: 2,
		Intent: fleetv1.IntentWait, From: []string{"v1.33.4"}, Artifact: "v1.33.9", BehindSince: &ro.CreationTimestamp,
		Coverage: "the control plane; workers",
		Owners: []fleetv1.UpgradeOwner{
			{
				Kind: "CK8sControlPlane", Name: "b-cp", Role: fleetv1.RoleControlPlane,
				Target: "channel=1.33-classic/stable", Version: "v1.33.9",
			},
			{
				Kind: "MachineDeployment", Name: "b-md", Role: fleetv1.RoleWorkers, Target: "channel=1.33-classic/stable",
				Version: "v1.33.9",
			},
		},
	}
	if diff := cmp.Diff(want, got.Spec, cmpopts.IgnoreFields(want, "Upgrade", "Predicted")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	// One cluster with six machines, 30 minutes each, is upgraded first.
	p := got.Spec.Predicted
	if p == nil || p.StartAt.Sub(h.clock.Now()).Round(time.Minute) != 3*time.Hour ||
		p.EndAt.Sub(p.StartAt.Time).Round(time.Minute) != 3*time.Hour {
		t.Errorf("predicted: %+v", p)
	}
	if got.Spec.Upgrade.Machine.MaxAttempts == 0 || got.Spec.Upgrade.Machine.Timeout.Duration == 0 {
		t.Errorf("defaults are not filled in: %+v", got.Spec.Upgrade)
	}
}

func TestAfterACrashOnlyMissingUpgradesAreCreated(t *testing.T) {
	h, name := fleet(t)
	crash, created := errors.New("connection reset"), 0
	h.refuse = func(client.Object) error {
		if created++; created > 2 {
			return crash
		}
		return nil
	}
	if _, err := h.reconcile(name); !errors.Is(err, crash) {
		t.Fatalf("it gave %v", err)
	}
	before := uids(h.upgrades())
	if len(before) != 2 || h.plan(name) != nil {
		t.Fatalf("%d made, plan %+v", len(before), h.plan(name))
	}
	h.refuse = nil
	h.restart()
	h.settle(name)
	after := uids(h.upgrades())
	for upgrade, uid := range before {
		if after[upgrade] != uid {
			t.Errorf("%s was made twice", upgrade)
		}
	}
	if len(after) != 3 || h.plan(name) == nil || h.running() != 1 {
		t.Errorf("%d made, plan %+v, %d run", len(after), h.plan(name), h.running())
	}
}

func uids(upgrades []fleetv1.ClusterUpgrade) map[string]types.UID {
	all := map[string]types.UID{}
	for _, cu := range upgrades {
		all[cu.Name] = cu.UID
	}
	return all
}

// After the commit, deleted clusters stay in the plan and new ones do not join it (invariant "Fixed membership").
func TestThePlanFollowsTheInventoryUntilTheCommit(t *testing.T) {
	h, name := fleet(t)
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	h.remove("c")
	h.settle(name)
	if created := slices.Sorted(maps.Keys(uids(h.upgrades()))); !slices.Equal(created, []string{name + "-a", name + "-b"}) {
		t.Errorf("before: %v", created)
	}
	committed := h.plan(name)
	h.remove("b")
	if err := h.live.Create(t.Context(), newCluster("d")); err != nil {
		t.Fatal(err)
	}
	h.settle(name)
	after := map[string]string{}
	for _, cu := range h.upgrades() {
		after[cu.Name] = cu.Spec.Wave
	}
	want := map[string]string{name + "-a": "rest", name + "-b": "rest"}
	if diff := cmp.Diff(want, after); diff != "" {
		t.Errorf("waves after (-want +got):\n%s", diff)
	}
	if diff := cmp.Diff(committed, h.plan(name)); diff != "" {
		t.Errorf("the plan (-committed +later):\n%s", diff)
	}
}

// remove deletes a recorded cluster.
func (h *hub) remove(cluster string) {
	h.t.Helper()
	if err := h.live.Delete(h.t.Context(), newCluster(cluster)); err != nil {
		h.t.Fatal(err)
	}
	mc := &fleetv1.ManagementCluster{}
	h.get("mgmt-a", mc)
	*mc.Status.Clusters--
	if err := h.live.Status().Update(h.t.Context(), mc); err != nil {
		h.t.Fatal(err)
	}
}

// A new process with a stale cache must not delete running upgrades.
func TestACommittedPlanIsNotRepeated(t *testing.T) {
	h, name := fleet(t)
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	before := uids(h.upgrades())
	h.onlyRollouts = true
	h.freezeCache()
	if _, err := h.reconcile(name); err != nil || h.plan(name) == nil {
		t.Fatalf("plan %+v, %v", h.plan(name), err)
	}
	h.remove("c")
	h.settle(name)
	if diff := cmp.Diff(before, uids(h.upgrades())); diff != "" {
		t.Errorf("by the process that committed it (-before +after):\n%s", diff)
	}
	old := h.frozen
	h.unfreezeCache()
	h.settle(name)
	h.frozen = old
	h.restart()
	h.settle(name)
	if diff := cmp.Diff(before, uids(h.upgrades())); diff != "" || h.running() != 1 {
		t.Errorf("by the next leader: %d run (-before +after):\n%s", h.running(), diff)
	}
}

// A decision waits until the cache has seen the last one (invariant "Intent before effect").
func TestALimitHoldsWithAStaleCache(t *testing.T) {
	h, name := fleet(t)
	for range 2 {
		if _, err := h.reconcile(name); err != nil {
			t.Fatal(err)
		}
	}
	h.freezeCache()
	for range 5 {
		if _, err := h.reconcile(name); err != nil || h.running() != 1 {
			t.Fatalf("%d clusters run, %v", h.running(), err)
		}
	}
	if result, err := h.reconcile(name); err != nil || result.RequeueAfter != time.Second {
		t.Errorf("it looks again after %s, %v", result.RequeueAfter, err)
	}
	h.unfreezeCache()
	h.settle(name)
	if h.running() != 1 {
		t.Errorf("%d clusters run", h.running())
	}
}

// A new leader reads live while the cache has not seen the start by the last leader (invariant "Intent before effect").
func TestALimitHoldsAcrossLeaders(t *testing.T) {
	h, name := fleet(t)
	for range 2 {
		if _, err := h.reconcile(name); err != nil {
			t.Fatal(err)
		}
	}
	h.freezeCache()
	if _, err := h.reconcile(name); err != nil || h.running() != 1 {
		t.Fatalf("%d clusters run, %v", h.running(), err)
	}
	h.restart()
	for n := range 5 {
		if _, err := h.reconcile(name); err != nil {
			t.Fatal(err)
		}
		if h.running() != 1 {
			t.Fatalf("look %d of the new leader: %d clusters run", n, h.running())
		}
	}
}

// withStaleCache returns a fleet with a committed plan, and a stale cache in which one cluster cannot start. A decision
// based on that cache would start a different cluster.
func withStaleCache(t *testing.T) (h *hub, name string, old client.Reader) {
	t.Helper()
	h, name = fleet(t)
	for range 2 {
		if _, err := h.reconcile(name); err != nil {
			t.Fatal(err)
		}
	}
	say := func(reason string) {
		cu := &fleetv1.ClusterUpgrade{}
		h.get(name+"-a", cu)
		cu.Status.Phase, cu.Status.Reason = fleetv1.UpgradePending, reason
		if err := h.live.Status().Update(t.Context(), cu); err != nil {
			t.Fatal(err)
		}
	}
	say(fleetv1.ClaimedByOtherReason)
	h.freezeCache()
	old = h.frozen
	h.unfreezeCache()
	say("")
	return h, name, old
}

func TestANewLeaderIgnoresACacheOlderThanItsLiveRead(t *testing.T) {
	h, name, old := withStaleCache(t)
	if _, err := h.reconcile(name); err != nil || h.running() != 1 {
		t.Fatalf("%d clusters run, %v", h.running(), err)
	}
	h.frozen = old
	h.restart()
	for n := range 5 {
		if _, err := h.reconcile(name); err != nil || h.running() != 1 {
			t.Fatalf("look %d of the new leader: %d clusters run, %v", n, h.running(), err)
		}
	}
	h.unfreezeCache()
	h.settle(name)
	if h.running() != 1 {
		t.Errorf("%d clusters run", h.running())
	}
}

func TestAListOfAnotherNamespaceChangesNothing(t *testing.T) {
	h, name, old := withStaleCache(t)
	other := &fleetv1.Rollout{Namespace: "other", Name: "ro"}
	if err := h.live.Create(t.Context(), other); err != nil {
		t.Fatal(err)
	}
	if _, err := h.reconcile(name); err != nil || h.running() != 1 {
		t.Fatalf("%d clusters run, %v", h.running(), err)
	}
	elsewhere := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(other)}
	if _, err := h.rollouts.Reconcile(t.Context(), elsewhere); err != nil {
		t.Fatal(err)
	}
	h.frozen = old
	if _, err := h.reconcile(name); err != nil || h.running() != 1 {
		t.Errorf("%d clusters run, %v", h.running(), err)
	}
}

func TestAHubThatMayNotLeadStartsNothing(t *testing.T) {
	h, name := fleet(t)
	for range 2 {
		if _, err := h.reconcile(name); err != nil {
			t.Fatal(err)
		}
	}
	h.patchErr = errors.New("the lease is old")
	if _, err := h.reconcile(name); !errors.Is(err, h.patchErr) || h.running() != 0 {
		t.Errorf("%d run, %v", h.running(), err)
	}
	h.patchErr = nil
	h.settle(name)
	if h.running() != 1 {
		t.Errorf("with the gate open %d run", h.running())
	}
}

// Running clusters of the old rollout count against the limit of the new one (invariant "Intent before effect").
func TestANewTargetStopsTheOldRollout(t *testing.T) {
	h, old := started(t)
	h.setTarget(second)
	h.reconcilePolicy()
	fresh := ""
	for _, ro := range h.allRollouts() {
		if ro.Name != old {
			fresh = ro.Name
		}
	}
	h.settle(fresh)
	h.settle(old)
	running := map[string]fleetv1.Intent{}
	for _, cu := range h.upgrades() {
		if cu.Spec.Intent != fleetv1.IntentWait {
			running[cu.Spec.Rollout.Name] = cu.Spec.Intent
		}
	}
	if diff := cmp.Diff(map[string]fleetv1.Intent{old: fleetv1.IntentWithdraw}, running); diff != "" {
		t.Errorf("intents by rollout (-want +got):\n%s", diff)
	}
	ro := &fleetv1.Rollout{}
	h.get(old, ro)
	if ro.Status.Phase != fleetv1.RolloutSuperseded {
		t.Errorf("the old one is %s", ro.Status.Phase)
	}
}

// Running upgrades are withdrawn, and the Rollout is deleted after that or after 20 s (invariant "Bounded deletion").
func TestDeletingARolloutCancelsIt(t *testing.T) {
	for name, settles := range map[string]bool{"and settled": true, "of a member that is away": false} {
		t.Run(name, func(t *testing.T) {
			h, rollout := started(t)
			ro := &fleetv1.Rollout{}
			h.get(rollout, ro)
			if err := h.live.Delete(t.Context(), ro); err != nil {
				t.Fatal(err)
			}
			h.get(rollout, ro)
			h.clock.SetTime(ro.DeletionTimestamp.Time)
			if _, err := h.reconcile(rollout); err != nil {
				t.Fatal(err)
			}
			if h.running() != 0 {
				t.Errorf("%d run", h.running())
			}
			if settles {
				h.reportWithdrawn()
			} else {
				h.clock.Step(20 * time.Second)
			}
			if _, err := h.reconcile(rollout); err != nil {
				t.Fatal(err)
			}
			err := h.live.Get(t.Context(), client.ObjectKeyFromObject(ro), ro)
			if !apierrors.IsNotFound(err) || len(h.upgrades()) != 0 {
				t.Errorf("%v, %d ClusterUpgrades are left", err, len(h.upgrades()))
			}
		})
	}
}

// One finalizer is removed after the Rollout was read.
func TestDeletingKeepsOtherFinalizers(t *testing.T) {
	h, rollout := started(t)
	ro := &fleetv1.Rollout{}
	h.get(rollout, ro)
	const others, done = "example.com/keep", "example.com/done"
	ro.Finalizers = append(ro.Finalizers, others, done)
	if err := h.live.Update(t.Context(), ro); err != nil {
		t.Fatal(err)
	}
	if err := h.live.Delete(t.Context(), ro); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		if _, err := h.reconcile(rollout); err != nil {
			t.Fatal(err)
		}
	}
	h.reportWithdrawn()
	removed := false
	h.rollouts.Hub = interceptor.NewClient(h.cache.(client.WithWatch), interceptor.Funcs{Patch: func(
		ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption,
	) error {
		if _, is := o.(*fleetv1.Rollout); is && !removed {
			removed = true
			h.get(rollout, ro)
			ro.Finalizers = slices.DeleteFunc(ro.Finalizers, func(f string) bool { return f == done })
			if err := h.live.Update(ctx, ro); err != nil {
				return err
			}
		}
		return c.Patch(ctx, o, p, opts...)
	}})
	h.settle(rollout)
	h.get(rollout, ro)
	if diff := cmp.Diff([]string{others}, ro.Finalizers); diff != "" || !removed || len(h.upgrades()) != 0 {
		t.Errorf("%d ClusterUpgrades are left; finalizers (-want +got):\n%s", len(h.upgrades()), diff)
	}
}

// reportWithdrawn reports every ClusterUpgrade as withdrawn and settled.
func (h *hub) reportWithdrawn() {
	h.t.Helper()
	for _, cu := range h.upgrades() {
		cu.Status.Phase, cu.Status.Settled, cu.Status.ObservedGeneration = fleetv1.UpgradeSkipped, true, cu.Generation
		if err := h.live.Status().Update(h.t.Context(), &cu); err != nil {
			h.t.Fatal(err)
		}
	}
}

func TestPlanningWaitsUntilSomethingCanBeUpgraded(t *testing.T) {
	silent := member("mgmt-b", 0)
	silent.Status.Conditions, silent.Status.Clusters = nil, nil
	older := newCluster("a")
	older.Status.ControlPlane.ByKubelet = []fleetv1.VersionCount{{Name: "v1.32.4", Count: 3}}
	older.Status.Pools = nil
	cases := map[string]struct {
		objects []client.Object
		reason  string
		message string
	}{
		"a minor upgrade that is not allowed": {
			[]client.Object{member("mgmt-a", 1), older},
			"NoClusters",
			"nothing can be upgraded, because the target cannot be applied to mgmt-a/shop/a (the policy allows no minor upgrade); mgmt-a/shop/a: runs " +
				"an older minor version than v1.33.9, and the policy does not allow minor upgrades; set target.minorUpgrade: Allow",
		},
		"a cluster is not recorded yet": {
			[]client.Object{member("mgmt-a", 2), newCluster("a")},
			"InventoryIncomplete",
			"waiting for the clusters of mgmt-a (1 of 2 recorded)",
		},
		"a management cluster was never reconciled": {
			[]client.Object{member("mgmt-a", 1), newCluster("a"), silent},
			"InventoryIncomplete",
			"waiting for the clusters of mgmt-b (not reconciled yet)",
		},
		"there is no cluster": {[]client.Object{member("mgmt-a", 0)}, "NoClusters", "the policy selects no cluster: change spec.clusters"},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			h := newHub(t, append(c.objects, newPolicy("k8s"))...)
			h.reconcilePolicy()
			rollout := h.allRollouts()[0].Name
			h.settle(rollout)
			ro := &fleetv1.Rollout{}
			h.get(rollout, ro)
			if ro.Status.Plan != nil || len(h.upgrades()) != 0 || ro.Status.Phase != fleetv1.RolloutPlanning {
				t.Errorf("%s, plan %+v, %d made", ro.Status.Phase, ro.Status.Plan, len(h.upgrades()))
			}
			if w := ro.Status.Waiting; w == nil || w.Reason != c.reason || w.Message != c.message {
				t.Errorf("waiting: %+v", w)
			}
		})
	}
}

func TestAReconcileWithoutChangesWritesNothing(t *testing.T) {
	h, name := started(t)
	ro := &fleetv1.Rollout{}
	h.get(name, ro)
	h.settle(name)
	again := &fleetv1.Rollout{}
	h.get(name, again)
	if ro.ResourceVersion != again.ResourceVersion {
		t.Errorf("written again: %s", cmp.Diff(ro.Status, again.Status))
	}
}
