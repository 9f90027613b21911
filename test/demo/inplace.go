// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"path"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
)

// These define the scenario of the demo.
const (
	channel                                             = "1.36-classic/stable"
	firstVersion, goodVersion, badVersion, fixedVersion = "v1.36.4", "v1.36.5", "v1.36.6", "v1.36.7"
	refreshTakes                                        = 400 * time.Millisecond

	clusterCount           = 5
	controlPlanes, workers = 3, 1
	machinesPerCluster     = controlPlanes + workers

	// provided is the management cluster in which the providers refresh the machines. In the other one, the hub calls k8sd.
	provided = "mgmt-a"
)

// inPlace publishes a good patch, one that breaks a Node, and its fix. It gives no other command.
func inPlace(ctx context.Context, d *demo) error {
	d.printf("Starting a hub and two management clusters on real API servers. They have five Canonical Kubernetes clusters at %s, "+
		"whose simulated machines are upgraded in place. The first run also compiles the hub and the CLI.", firstVersion)
	if err := d.start(ctx, members()...); err != nil {
		return err
	}
	d.fleet.World.Sim().Default(k8sd.Done(refreshTakes))
	if err := startProviders(ctx, d.fleet); err != nil {
		return err
	}
	if err := d.startHub(ctx, clusterCount); err != nil {
		return err
	}
	if err := d.applyDraft(ctx, "45s"); err != nil {
		return err
	}
	go func() {
		if err := d.simulateBadVersion(ctx); ctx.Err() == nil {
			d.printf("The simulation of the bad version failed: %v", err)
		}
	}()
	for i, release := range []struct {
		story, version, revision string
		result                   fleetv1.RolloutPhase
	}{
		{"1. A patch is published.", goodVersion, "4005", fleetv1.RolloutSucceeded},
		{"2. The next patch leaves a Node NotReady. The canary fails after machine.timeout.", badVersion, "4006", fleetv1.RolloutHalted},
		{"3. Snaps are not downgraded, so the next patch repairs the canary. It needs no cancel or retry.", fixedVersion, "4007", fleetv1.RolloutSucceeded},
	} {
		d.chapter("%s", release.story)
		d.fleet.World.Sim().Publish(channel, release.revision, release.version)
		if err := d.windlass(ctx, d.log, "catalog", "add", d.catalog, release.version, "--value", "revisionAmd64="+release.revision); err != nil {
			return err
		}
		if err := d.followUntil(ctx, int64(i+1), release.result); err != nil {
			return err
		}
	}
	return d.verifyInPlace(ctx)
}

func members() []fleet.Member {
	cluster := func(name string) build.ClusterSpec {
		return build.Cluster(namespace, name).ControlPlane(controlPlanes).Pool("md", workers).At(firstVersion).Release("channel=" + channel)
	}
	return []fleet.Member{
		{
			Name: provided, Refresh: fleetv1.RefreshProvider, WorkloadAccess: fleetv1.WorkloadAccessRead,
			Clusters: []build.ClusterSpec{cluster("a-1").Own(), cluster("a-2"), cluster("a-3")},
		},
		{
			Name: "mgmt-b", Refresh: fleetv1.RefreshK8sd, WorkloadAccess: fleetv1.WorkloadAccessRead,
			Clusters: []build.ClusterSpec{cluster("b-1"), cluster("b-2")},
		},
	}
}

// simulateBadVersion keeps the worker of the canary NotReady while it has the bad version, until ctx is done.
func (d *demo) simulateBadVersion(ctx context.Context) error {
	worker := path.Base(d.canary) + "-md-0"
	node, err := d.fleet.Node(d.canary, worker)
	if err != nil {
		return err
	}
	wasReady := true
	return wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		ready := d.fleet.World.Sim().Version(node) != badVersion
		if ready == wasReady {
			return false, nil
		}
		wasReady = ready
		return false, d.fleet.SetNodeReady(ctx, d.canary, worker, ready)
	})
}

// startProviders runs the simulated providers until ctx is done. It returns once they are running.
func startProviders(ctx context.Context, f *fleet.Fleet) error {
	cfg := f.Members[provided].Config
	go func() { _ = provider.New(cfg, provider.Options{Requeue: 200 * time.Millisecond}).Run(ctx) }()
	leases, err := coordinationclient.NewForConfig(cfg)
	if err != nil {
		return err
	}
	for _, key := range provider.Leases() {
		alive := func(ctx context.Context) (bool, error) {
			_, err := leases.Leases(key.Namespace).Get(ctx, key.Name, metav1.GetOptions{})
			return err == nil, client.IgnoreNotFound(err)
		}
		if err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, time.Minute, true, alive); err != nil {
			return fmt.Errorf("waiting for the Canonical Kubernetes providers: %w", err)
		}
	}
	return nil
}

// verifyInPlace fails the demo unless the fleet has got both good patches, and only the canary the bad one.
func (d *demo) verifyInPlace(ctx context.Context) error {
	const machines = clusterCount * machinesPerCluster
	printLine(d.out, "")
	r, err := d.status(ctx)
	errs := []error{err, d.windlass(ctx, d.out, "status"), d.verifyOrder(2*clusterCount+1, 0, clusterCount, clusterCount+1)}
	if got, want := len(d.fleet.World.Sim().Log()), 2*machines+machinesPerCluster; got != want {
		errs = append(errs, fmt.Errorf("%d refreshes were requested, expected %d", got, want))
	}
	if got := r.Fleet.ByKubelet; len(got) != 1 || got[0].Name != fixedVersion || got[0].Count != machines {
		errs = append(errs, fmt.Errorf("the kubelets are %v, expected %d at %s", got, machines, fixedVersion))
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	d.chapter("Verified: all %d machines run %s, and %s reached only the canary. No cluster started before the canary had succeeded, "+
		"and no two control plane machines of a cluster were upgraded at once.", machines, fixedVersion, badVersion)
	return nil
}
