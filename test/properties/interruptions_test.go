// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// interruptions come between an upgrade and its result, so that no Rollout has the whole story of a cluster.
func (f *randomFleet) interruptions() []fleetEvent {
	return []fleetEvent{
		{"break a node in its upgrade, and react", 5, f.breakAndReact},
		{"restore the hub", 5, f.restoreFromBackup},
	}
}

// breakAndReact publishes a release or retries, before or after machine.timeout.
func (f *randomFleet) breakAndReact() {
	starts := f.starts
	f.RunUntil(10*time.Minute, func() bool { return f.starts > starts })
	f.Run(oneOf(f, "until the fault", 0, 30*time.Second, 2*time.Minute, 5*time.Minute))
	f.withNode(func(n *virtual.Node) { n.NotReady = true })()
	f.Run(oneOf(f, "until the reaction", time.Minute, machineTimeout/2, 2*machineTimeout, time.Hour))
	f.happen("reaction", slices.DeleteFunc(slices.Concat(f.operatorEvents(), f.catalogEvents()), func(e fleetEvent) bool {
		return !slices.Contains([]string{"retry", "restart", "change a target", "publish a release"}, e.name)
	}))
}

// restoreFromBackup loses the hub right after a backup, and follows the runbook up to the thaw.
func (f *randomFleet) restoreFromBackup() {
	hub := interceptor.NewClient(f.Operator(), interceptor.Funcs{Get: getWithNamespaces})
	f.StopHub()
	f.jobKeepers = append(f.jobKeepers, nil) // The Jobs of the lost CheckRuns stay until their TTL.
	archive, _, err := setup.TakeBackup(f.t.Context(), hub, virtual.HubID, f.Clock.Now())
	f.must(err)
	for _, kind := range []func(*virtual.Env){
		lose[*fleetv1.RolloutPolicy], lose[*fleetv1.Rollout], lose[*fleetv1.ClusterUpgrade], lose[*fleetv1.RolloutRecord], lose[*fleetv1.CheckRun],
		lose[*fleetv1.VersionCatalog], lose[*fleetv1.WorkloadCluster], lose[*fleetv1.Approval], lose[*fleetv1.RolloutAction],
	} {
		kind(f.Env)
	}
	f.Run(oneOf(f, "until the restore", time.Minute, 10*time.Minute, 3*time.Hour))
	plan, err := setup.PrepareRestore(f.t.Context(), hub, virtual.HubID, archive, f.Clock.Now())
	f.must(err)
	f.must(plan.Apply(f.t.Context(), hub))
	f.StartHub()
	f.stops.disturbedAt = f.Clock.Now()
	f.Run(oneOf(f, "until the thaw", time.Minute, 20*time.Minute))
	freezes := &fleetv1.FreezeList{}
	f.must(hub.List(f.t.Context(), freezes, client.InNamespace(config.Namespace)))
	for i := range freezes.Items {
		f.must(hub.Delete(f.t.Context(), &freezes.Items[i]))
	}
}

// getWithNamespaces finds each Namespace, since the virtual hub stores none.
func getWithNamespaces(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if _, isNamespace := o.(*corev1.Namespace); isNamespace {
		return nil
	}
	return c.Get(ctx, key, o, opts...)
}

func (f *randomFleet) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}
