// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"errors"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/test/fleet"
)

var _ = Describe("a hub that is killed in mid-rollout, and its hosted engine with it", func() {
	It("continues where it stopped, within the same limits, and refreshes no machine twice", func(ctx SpecContext) {
		const name, replaced = "crash", "north/crash/eu-9"
		paths := []string{"north/crash/eu-1", "north/crash/eu-2", "north/crash/eu-3"}
		clusters(ctx, Default, name, append(paths, replaced)...)
		witness, err := world.Watch(ctx, fleet.Rules{Limits: map[string]int{"rest": 2}, Policies: []string{name}})
		Expect(err).NotTo(HaveOccurred())

		p := policyFor(name)
		p.Spec.Waves = []fleetv1.Wave{rest(2)}
		// Both clusters of the wave are in the middle of a refresh whenever the hub is killed.
		first := blockRefreshes(ctx, Default, paths[0], "eu-1-cp-0", "eu-1-cp-1", "eu-1-cp-2")
		worker := blockRefreshes(ctx, Default, paths[0], "eu-1-a-0")
		beside := blockRefreshes(ctx, Default, paths[1], "eu-2-cp-0", "eu-2-cp-1", "eu-2-cp-2")
		apply(ctx, Default, p)
		await := func(path string, when func(*clusterv1.Machine) bool) {
			GinkgoHelper()
			limited, cancel := context.WithTimeout(ctx, 5*time.Minute)
			defer cancel()
			_, err := world.AwaitMachine(limited, path, when)
			Expect(err).NotTo(HaveOccurred())
		}
		await(paths[0], inFlight)
		await(paths[1], inFlight)
		world.KillHub()
		first()
		Expect(world.StartHub()).To(Succeed())
		await(paths[0], func(m *clusterv1.Machine) bool { return inFlight(m) && !controlPlane(m) })
		world.KillHub()
		newcomer := replace(ctx, name, replaced)
		worker()
		Expect(world.StartHub()).To(Succeed())
		beside()
		phase(ctx, Default, name, fleetv1.RolloutSucceeded)

		Expect(witness.Broken()).To(BeEmpty())
		Expect(witness.Most("rest")).To(Equal(2), "clusters at once")
		expectUpgradedOnce(ctx, Default, nextTarget, nextVersion, paths...)
		Expect(upgrade(ctx, Default, name, replaced).Status.Phase).To(Equal(fleetv1.UpgradeRemoved))
		expectUntouched(ctx, Default, newcomer, replaced)
	})
})

// replace recreates a pending cluster while the hub is down, so that only the UID distinguishes it from the planned one
// (invariant "Identity").
func replace(ctx context.Context, spec, path string) fleet.Objects {
	GinkgoHelper()
	Expect(world.Remove(ctx, path)).To(Succeed())
	Expect(create(ctx, spec, path, 3)).To(Succeed())
	of, err := world.Objects(ctx, path)
	Expect(err).NotTo(HaveOccurred())
	return of
}

// crashAfter reconciles a Rollout once, and simulates a crash after the given number of writes.
func crashAfter(ctx context.Context, ro client.ObjectKey, writes int) {
	GinkgoHelper()
	ended := errors.New("the hub has ended")
	write := func(do func() error) error {
		if writes == 0 {
			return ended
		}
		writes--
		return do()
	}
	hub := interceptor.NewClient(world.Hub, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, opts ...client.PatchOption) error {
			return write(func() error { return c.Patch(ctx, o, p, opts...) })
		},
		SubResourcePatch: func(
			ctx context.Context, c client.Client, sub string, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption,
		) error {
			return write(func() error { return c.SubResource(sub).Patch(ctx, o, p, opts...) })
		},
	})
	now := clock.RealClock{}
	r := &rollout.Reconciler{
		Hub: hub, Live: world.Hub, Clock: now, RateLimit: &kube.WriteLimiter[types.UID]{Clock: now},
		UnverifiedAction: func(context.Context, *fleetv1.RolloutAction) (string, error) { return "", nil },
	}
	_, err := r.Reconcile(ctx, reconcile.Request{NamespacedName: ro})
	Expect(err).To(MatchError(ended))
}
