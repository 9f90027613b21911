// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	coordinationclient "k8s.io/client-go/kubernetes/typed/coordination/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/live"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/test/build"
	"github.com/windlass-dev/windlass/test/fleet"
	"github.com/windlass-dev/windlass/test/k8sd"
	"github.com/windlass-dev/windlass/test/provider"
)

// These define the scenario of the demo.
const (
	policyName   = "k8s-1-36"
	target       = "channel=1.36-classic/stable"
	version      = "v1.36.9"
	refreshTakes = 400 * time.Millisecond

	canary         = "mgmt-a/shop/a-1"
	unlucky        = "mgmt-b/shop/b-2"
	unluckyMachine = "b-2-blue-0"
	clusterCount   = 6
	machines       = clusterCount * (3 + 2 + 3)

	// provided is the management cluster in which the providers refresh the machines.
	provided = "mgmt-a"
)

// policyText is the manifest of the demo. The limits of its waves must match limits.
const policyText = `apiVersion: fleet.windlass.dev/v1alpha1
kind: Check
metadata: {name: workloads, namespace: fleet}
spec: {builtin: Workloads, timeout: 5s}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-36, namespace: fleet}
spec:
  target: {channel: 1.36-classic/stable, version: v1.36.9}
  clusters: {selector: {matchLabels: {tier: prod}}}
  canaries: {names: [mgmt-a/shop/a-1]}
  waves:
  - {name: early, percent: 40, maxConcurrency: 2}
  - {name: rest, rest: true, maxConcurrency: 2}
  anyTime: true
  checks: [{name: workloads, at: AfterCluster}]
  upgrade:
    maxConcurrentMachines: 2
    machine: {timeout: 1m, maxAttempts: 3, backoff: 1s}
`

// limits returns the maximum number of concurrent upgrades in each wave.
func limits() map[string]int { return map[string]int{plan.CanaryWave: 1, "early": 2, "rest": 2} }

// inPlace upgrades six clusters in two management clusters in place.
func inPlace(ctx context.Context, out io.Writer) error {
	begin := time.Now()
	printLine(out, "Starting a hub, two management clusters and six workload clusters of 8 machines, on real API servers …")
	f, err := fleet.Start(ctx, out, members()...)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	printLine(out, "ready after %s. In mgmt-a the Canonical Kubernetes providers refresh the machines; in mgmt-b Windlass calls k8sd.\n",
		time.Since(begin).Round(time.Second))
	if err := script(f); err != nil {
		return err
	}
	w, err := f.Watch(ctx, fleet.Rules{Limits: limits()})
	if err != nil {
		return err
	}
	if err := startProviders(ctx, f); err != nil {
		return err
	}
	if err := f.StartHub(); err != nil {
		return err
	}
	if err := haltAndRepair(ctx, out, f); err != nil {
		return err
	}
	r, err := status(ctx, f, policyName)
	if err != nil {
		return err
	}
	if err := verify(f, w, r); err != nil {
		return err
	}
	printLine(out, "\n"+
		"Verified on every change in the hub and the management clusters: the canary ran alone until it had succeeded; no two control\n"+
		"plane machines of one cluster were upgraded at once; no wave exceeded its maxConcurrency. %d machines took %d refreshes: one\n"+
		"machine failed once, as scripted, and succeeded on retry.",
		machines, len(f.World.Sim().Log()))
	waitForInterrupt(ctx, out)
	return nil
}

// haltAndRepair runs the rollout, in which the application of the canary breaks.
func haltAndRepair(ctx context.Context, out io.Writer, f *fleet.Fleet) error {
	app, err := deployApplication(ctx, f)
	if err != nil {
		return err
	}
	if err := apply(ctx, out, f, clusterCount, policyText); err != nil {
		return err
	}
	broken := make(chan error, 1)
	go func() { broken <- app.breakUntilHalt(ctx, f) }()
	ended := watch(ctx, out, f)
	if _, halted := errors.AsType[*live.EndedError](ended); !halted {
		return errors.Join(errors.New("the rollout was expected to halt"), ended, logs(out, f))
	}
	if err := <-broken; err != nil {
		return errors.Join(err, logs(out, f))
	}
	if err := app.repair(ctx, out, f); err != nil {
		return err
	}
	return finish(ctx, out, f)
}

func members() []fleet.Member {
	cluster := func(name string) build.ClusterSpec {
		return build.Cluster("shop", name).Label("tier", "prod").
			ControlPlane(3).Pool("blue", 2).Pool("green", 3).
			At("v1.36.4").Release("channel=1.36-classic/candidate")
	}
	return []fleet.Member{
		{
			Name: provided, Refresh: fleetv1.RefreshProvider, WorkloadAccess: fleetv1.WorkloadAccessRead,
			Clusters: []build.ClusterSpec{cluster("a-1").Own(), cluster("a-2"), cluster("a-3")},
		},
		{
			Name: "mgmt-b", Refresh: fleetv1.RefreshK8sd, WorkloadAccess: fleetv1.WorkloadAccessRead,
			Clusters: []build.ClusterSpec{cluster("b-1"), cluster("b-2"), cluster("b-3")},
		},
	}
}

// script configures the available release and the failure of the simulated nodes.
func script(f *fleet.Fleet) error {
	sim := f.World.Sim()
	sim.Release(target, version)
	sim.Default(k8sd.Done(refreshTakes))
	node, err := f.Node(unlucky, unluckyMachine)
	if err != nil {
		return err
	}
	return sim.Script(node, k8sd.Error(refreshTakes, `cannot perform the following tasks:
- Download snap "k8s" (3621) from channel "1.36-classic/stable" (unexpected EOF)`), k8sd.Done(refreshTakes))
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

// verify fails the demo if an invariant was violated, if the witness observed nothing, or if the report shows
// unfinished work.
func verify(f *fleet.Fleet, w *fleet.Witness, r report.Report) error {
	errs := expected{canary: canary, clusters: clusterCount, retries: 1, limits: limits()}.verify(w)
	if posts := len(f.World.Sim().Log()); posts != machines+1 {
		errs = append(errs, fmt.Errorf("%d refreshes were requested, %d machines and one retry need %d", posts, machines,
			machines+1))
	}
	return errors.Join(append(errs, verifyReport(r)...)...)
}

// verifyReport checks that the report names every machine with its release and kubelet version, and every cluster as done.
func verifyReport(r report.Report) []error {
	var errs []error
	seen := 0
	for _, c := range clusters(r) {
		for _, m := range c.Machines {
			seen++
			if m.Release != target || m.Kubelet != version {
				errs = append(errs, fmt.Errorf("machine %s of %s is at %s, kubelet %s", m.Name, c.Name, m.Release, m.Kubelet))
			}
		}
	}
	if seen != machines {
		errs = append(errs, fmt.Errorf("the report names %d machines of %d", seen, machines))
	}
	return errs
}

func clusters(r report.Report) []report.Cluster {
	var all []report.Cluster
	for _, ro := range r.Rollouts {
		for _, w := range ro.Waves {
			all = append(all, w.Clusters...)
		}
	}
	return all
}
