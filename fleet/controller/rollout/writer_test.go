// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// interceptPatches handles the patches of ClusterUpgrades in place of the API server.
func (h *hub) interceptPatches(answer func(cu client.Object, patch func() error) error) {
	h.t.Helper()
	under, is := h.cache.(client.WithWatch)
	if !is {
		h.t.Fatal("the cache cannot be intercepted")
	}
	h.rollouts.Hub = interceptor.NewClient(under, interceptor.Funcs{Patch: func(
		ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption,
	) error {
		patch := func() error { return c.Patch(ctx, o, p, opts...) }
		if _, is := o.(*fleetv1.ClusterUpgrade); is {
			return answer(o, patch)
		}
		return patch()
	}})
}

var errAnswer = errors.New("the API server is unreachable")

func TestAFailedWriteDoesNotPreventOtherWrites(t *testing.T) {
	p := newPolicy("k8s")
	p.Spec.Waves[0].MaxConcurrency = new(intstr.FromInt32(3))
	h := newHub(t, p, member("mgmt-a", 3), newCluster("a"), newCluster("b"), newCluster("c"))
	h.reconcilePolicy()
	name := h.allRollouts()[0].Name
	h.settle(name)
	if h.running() != 3 {
		t.Fatalf("%d run", h.running())
	}
	h.interceptPatches(func(cu client.Object, patch func() error) error {
		if cu.GetName() != name+"-c" {
			return errAnswer
		}
		return patch()
	})
	if err := h.live.Delete(t.Context(), p); err != nil {
		t.Fatal(err)
	}
	_, err := h.reconcile(name)
	if err == nil || !strings.Contains(err.Error(), name+"-a") || !strings.Contains(err.Error(), name+"-b") {
		t.Errorf("it says %v", err)
	}
	for _, cu := range h.upgrades() {
		if withdrawn := cu.Spec.Intent == fleetv1.IntentWithdraw; withdrawn != (cu.Name == name+"-c") {
			t.Errorf("%s: %s", cu.Name, cu.Spec.Intent)
		}
	}
}

// With every third write refused a rollout needs at most twice as many decisions, and none of them is an error.
func TestConflictsOnlyDelayARollout(t *testing.T) {
	decisions := func(refused int) int {
		h, name := newRollout(t, newPolicy("k8s"), "a", "b", "c", "d", "e")
		writes := 0
		h.interceptPatches(func(cu client.Object, patch func() error) error {
			if writes++; refused > 0 && writes%refused == 0 {
				return apierrors.NewConflict(schema.GroupResource{Resource: "clusterupgrades"}, cu.GetName(), errors.New("changed"))
			}
			return patch()
		})
		for n := range 100 {
			if _, err := h.reconcile(name); err != nil {
				t.Fatalf("every %d. write is refused: %v", refused, err)
			}
			if h.status(name).Phase == fleetv1.RolloutSucceeded {
				return n
			}
			h.finishOne(rand.New(rand.NewPCG(1, 129)))
		}
		t.Fatalf("every %d. write is refused: the rollout does not end", refused)
		return 0
	}
	if usual, refused := decisions(0), decisions(3); refused <= usual || refused > 2*usual {
		t.Errorf("%d decisions, and %d without conflicts", refused, usual)
	}
}

// The write succeeded, but its response was lost and the cache has not seen it.
func TestAWriteWithAnUnknownOutcomeForcesAnUncachedRead(t *testing.T) {
	h := newHub(t, newPolicy("k8s"), member("mgmt-a", 2), newCluster("a"), newCluster("b"))
	h.reconcilePolicy()
	name := h.allRollouts()[0].Name
	var stale *fleetv1.ClusterUpgradeList
	h.interceptPatches(func(_ client.Object, patch func() error) error {
		if stale != nil {
			return patch()
		}
		stale = h.list(&fleetv1.ClusterUpgradeList{}).(*fleetv1.ClusterUpgradeList)
		return errors.Join(patch(), errAnswer)
	})
	under := h.rollouts.Hub.(client.WithWatch)
	h.rollouts.Hub = interceptor.NewClient(under, interceptor.Funcs{List: func(
		ctx context.Context, c client.WithWatch, l client.ObjectList, opts ...client.ListOption,
	) error {
		if cus, is := l.(*fleetv1.ClusterUpgradeList); is && stale != nil {
			stale.DeepCopyInto(cus)
			return nil
		}
		return c.List(ctx, l, opts...)
	}})
	for range 10 {
		if _, err := h.reconcile(name); err != nil && !errors.Is(err, errAnswer) {
			t.Fatal(err)
		}
		if stale != nil {
			break
		}
	}
	if err := h.live.Create(t.Context(), &fleetv1.Freeze{
		Namespace: namespace, Name: "a",
		Spec: fleetv1.FreezeSpec{
			Scope: fleetv1.FreezeScope{Clusters: []string{"mgmt-a/shop/a"}}, Effect: fleetv1.FreezeNoNewClusters,
		},
	}); err != nil {
		t.Fatal(err)
	}
	if _, err := h.reconcile(name); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{name + "-a": "Wait act", name + "-b": "Wait act"} // Cluster a keeps its slot until it is released.
	if diff := cmp.Diff(want, h.intents()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestADeletedRolloutIsNotAnError(t *testing.T) {
	h, name := started(t)
	under := h.cache.(client.WithWatch)
	gone := apierrors.NewNotFound(fleetv1.GroupVersion.WithResource("rollouts").GroupResource(), name)
	asked := 0
	h.rollouts.Hub = interceptor.NewClient(under, interceptor.Funcs{SubResourcePatch: func(
		context.Context, client.Client, string, client.Object, client.Patch, ...client.SubResourcePatchOption,
	) error {
		asked++
		return gone
	}})
	h.policy(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	if _, err := h.reconcile(name); err != nil || asked == 0 {
		t.Errorf("asked %d times: %v", asked, err)
	}
}
