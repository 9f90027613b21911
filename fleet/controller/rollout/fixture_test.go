// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/lenient"
)

const namespace = "fleet"

var start = time.Date(2026, 11, 30, 2, 0, 0, 0, time.UTC)

// hub is the hub's API server with a cache that can be frozen.
type hub struct {
	t *testing.T
	// live is the API server, and cache is the client from which the controllers read.
	live, cache client.Client
	clock       *clocktesting.FakeClock
	// frozen replaces the cache while it is set; with onlyRollouts it does so for Rollouts only.
	frozen       client.Reader
	onlyRollouts bool
	// refuse may return an error for a create.
	refuse func(client.Object) error
	// patchErr is the error of each patch of a ClusterUpgrade.
	patchErr error
	// atWrite is called before and after each patch of the controllers, which then return its error.
	atWrite func() error
	made    atomic.Int64
	events  *events.FakeRecorder
	// waveEvents counts the events that newEvents has omitted, because no webhook gets them.
	waveEvents int
	// verified means that the authors of Approvals are verified; verifyErr, that this is unknown.
	verified  bool
	verifyErr error
	rollouts  *rollout.Reconciler
	policies  *rollout.PolicyReconciler
}

func newHub(t *testing.T, objects ...client.Object) *hub {
	t.Helper()
	h := &hub{
		t: t, clock: clocktesting.NewFakeClock(start),
		events: events.NewFakeRecorder(100), verified: true, atWrite: func() error { return nil },
	}
	live := interceptor.NewClient(fakeapi.Hub(t, objects...).WithClock(h.clock).Build(), interceptor.Funcs{Create: h.create})
	h.live = interceptor.NewClient(live, interceptor.Funcs{Create: fakeapi.CreateWithStatus})
	h.cache = interceptor.NewClient(live, interceptor.Funcs{
		Get: func(
			ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption,
		) error {
			return h.reader(c, o).Get(ctx, key, o, opts...)
		},
		List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption) error {
			return h.reader(c, l).List(ctx, l, opts...)
		},
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			if _, is := o.(*fleetv1.ClusterUpgrade); is && h.patchErr != nil {
				return h.patchErr
			}
			return h.write(func() error { return c.Patch(ctx, o, p, opts...) })
		},
		SubResourcePatch: func(
			ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption,
		) error {
			return h.write(func() error { return c.SubResource(sub).Patch(ctx, o, p, opts...) })
		},
	})
	h.restart()
	return h
}

func (h *hub) write(do func() error) error {
	if err := h.atWrite(); err != nil {
		return err
	}
	if err := do(); err != nil {
		return err
	}
	return h.atWrite()
}

func (h *hub) reader(c client.Reader, of runtime.Object) client.Reader {
	switch of.(type) {
	case *fleetv1.Rollout, *fleetv1.RolloutList:
	default:
		if h.onlyRollouts {
			return c
		}
	}
	if h.frozen != nil {
		return h.frozen
	}
	return c
}

// create numbers the UIDs, and lets a test refuse an object.
func (h *hub) create(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	if h.refuse != nil {
		if err := h.refuse(o); err != nil {
			return err
		}
	}
	o.SetUID(types.UID(fmt.Sprintf("made-%d", h.made.Add(1))))
	return c.Create(ctx, o, opts...)
}

// restart replaces the controllers, as a new process does.
func (h *hub) restart() {
	h.rollouts = &rollout.Reconciler{
		Hub: h.cache, Live: h.live, Clock: h.clock,
		RateLimit: &kube.WriteLimiter[types.UID]{Clock: h.clock}, Events: h.events, HubNamespace: "windlass-system",
		AuthorsVerified: func(context.Context, []*fleetv1.Approval) (func(*fleetv1.Approval) bool, error) {
			return func(*fleetv1.Approval) bool { return h.verified }, h.verifyErr
		},
		UnverifiedAction: func(context.Context, *fleetv1.RolloutAction) (string, error) { return "", nil },
	}
	h.policies = &rollout.PolicyReconciler{Hub: h.cache, Live: h.live, Clock: h.clock}
}

// freezeCache keeps the cache as it is now.
func (h *hub) freezeCache() {
	h.t.Helper()
	var all []client.Object
	for _, l := range []client.ObjectList{
		&fleetv1.ManagementClusterList{}, &fleetv1.WorkloadClusterList{}, &fleetv1.RolloutPolicyList{}, &fleetv1.RolloutList{},
		&fleetv1.ClusterUpgradeList{}, &fleetv1.MaintenanceCalendarList{}, &fleetv1.FreezeList{}, &fleetv1.ApprovalList{},
		&fleetv1.RolloutActionList{},
	} {
		items, err := meta.ExtractList(h.list(l))
		if err != nil {
			h.t.Fatal(err)
		}
		for _, item := range items {
			all = append(all, item.(client.Object))
		}
	}
	h.frozen = fakeapi.Hub(h.t, all...).Build()
}

func (h *hub) unfreezeCache() { h.frozen = nil }

func (h *hub) list(l client.ObjectList) client.ObjectList {
	h.t.Helper()
	if err := h.live.List(h.t.Context(), l, client.InNamespace(namespace)); err != nil {
		h.t.Fatal(err)
	}
	return l
}

func (h *hub) upgrades() []fleetv1.ClusterUpgrade {
	h.t.Helper()
	return h.list(&fleetv1.ClusterUpgradeList{}).(*fleetv1.ClusterUpgradeList).Items
}

func (h *hub) running() int {
	h.t.Helper()
	n := 0
	for _, cu := range h.upgrades() {
		if cu.Spec.Intent == fleetv1.IntentRun {
			n++
		}
	}
	return n
}

func (h *hub) allRollouts() []fleetv1.Rollout {
	h.t.Helper()
	return h.list(&fleetv1.RolloutList{}).(*fleetv1.RolloutList).Items
}

func (h *hub) get(name string, o client.Object) {
	h.t.Helper()
	if err := h.live.Get(h.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, o); err != nil {
		h.t.Fatal(err)
	}
}

// reconcile reconciles one Rollout, some seconds after the last time.
func (h *hub) reconcile(name string) (reconcile.Result, error) {
	h.clock.Step(2 * time.Second)
	return h.rollouts.Reconcile(h.t.Context(), request(name))
}

// settle reconciles as often as a few events would.
func (h *hub) settle(name string) {
	h.t.Helper()
	for range 5 {
		if _, err := h.reconcile(name); err != nil {
			h.t.Fatal(err)
		}
	}
}

func request(name string) reconcile.Request {
	return reconcile.Request{Namespace: namespace, Name: name}
}

// member returns a ManagementCluster that is ready and has this number of clusters.
func member(name string, clusters int32) *fleetv1.ManagementCluster {
	return &fleetv1.ManagementCluster{
		Namespace: namespace, Name: name, UID: types.UID("uid-" + name),
		Spec: fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade},
		Status: fleetv1.ManagementClusterStatus{
			Clusters:   new(clusters),
			Conditions: []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}},
		},
	}
}

// newCluster returns a healthy WorkloadCluster of mgmt-a at v1.33.4.
func newCluster(name string) *fleetv1.WorkloadCluster {
	count := func(name string) []fleetv1.VersionCount { return []fleetv1.VersionCount{{Name: name, Count: 3}} }
	return &fleetv1.WorkloadCluster{
		Namespace: namespace, Name: "mgmt-a-" + name + "-" + name, UID: types.UID("uid-" + name),
		Spec: fleetv1.WorkloadClusterSpec{
			ManagementCluster: "mgmt-a",
			Cluster:           fleetv1.ObjectRef{Namespace: "shop", Name: name, UID: types.UID("c-" + name)},
		},
		Status: fleetv1.WorkloadClusterStatus{
			ObservedTime: new(metav1.NewTime(start)),
			Conditions:   []metav1.Condition{{Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue}},
			ControlPlane: &fleetv1.OwnerStatus{
				Kind: "CK8sControlPlane", Name: name + "-cp", Replicas: 3, Ready: 3, ByKubelet: count("v1.33.4"),
				ByRelease: count("unknown"), ByArchitecture: count("amd64"),
			},
			Pools: []fleetv1.OwnerStatus{{
				Kind: "MachineDeployment", Name: name + "-md", Replicas: 3, ByKubelet: count("v1.33.4"),
				ByRelease: count("unknown"), ByArchitecture: count("amd64"),
			}},
		},
	}
}

var (
	first  = fleetv1.Target{Channel: new("1.33-classic/stable"), Version: "v1.33.9"}
	second = fleetv1.Target{Channel: new("1.33-classic/candidate"), Version: "v1.33.10"}
)

// newPolicy upgrades all clusters, without canaries, one at a time.
func newPolicy(name string) *fleetv1.RolloutPolicy {
	return lenient.Policy(&fleetv1.RolloutPolicy{
		Namespace: namespace, Name: name, UID: types.UID("uid-" + name), Generation: 1,
		Spec: fleetv1.RolloutPolicySpec{
			Target: first, Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true),
			Canaries: fleetv1.Canaries{None: new(true)},
			Waves: []fleetv1.Wave{{
				Name: "rest", Rest: new(true), MaxConcurrency: new(intstr.FromInt32(1)), MaxFailures: new(intstr.FromInt32(1)),
			}},
		},
	})
}

// succeed reports a ClusterUpgrade as succeeded and settled.
func (h *hub) succeed(name string) {
	h.t.Helper()
	h.setStatus(name, func(s *fleetv1.ClusterUpgradeStatus) {
		s.Phase, s.Settled, s.EndedAt = fleetv1.UpgradeSucceeded, true, new(metav1.NewTime(h.clock.Now()))
	})
}

// startMachine reports that a machine of a ClusterUpgrade is in progress.
func (h *hub) startMachine(name string) {
	h.t.Helper()
	h.setStatus(name, func(s *fleetv1.ClusterUpgradeStatus) {
		s.Phase, s.Claimed, s.StartedAt = fleetv1.UpgradeProgressing, true, new(metav1.NewTime(h.clock.Now()))
	})
}

// setStatus changes the status of a ClusterUpgrade, as its controller does.
func (h *hub) setStatus(name string, change func(*fleetv1.ClusterUpgradeStatus)) {
	h.t.Helper()
	cu := &fleetv1.ClusterUpgrade{}
	h.get(name, cu)
	cu.Status.ObservedGeneration = cu.Generation
	change(&cu.Status)
	if err := h.live.Status().Update(h.t.Context(), cu); err != nil {
		h.t.Fatal(err)
	}
}

// intents returns the intents of all clusters.
func (h *hub) intents() map[string]string {
	h.t.Helper()
	all := map[string]string{}
	for _, cu := range h.upgrades() {
		all[cu.Name] = string(cu.Spec.Intent) + " " + fleetv1.UntilText(cu.Spec.NotAfter)
	}
	return all
}

// changedIntents returns the intents that differ from before.
func (h *hub) changedIntents(before map[string]string) string {
	h.t.Helper()
	return cmp.Diff(before, h.intents())
}
