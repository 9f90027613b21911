// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"golang.org/x/sync/errgroup"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/fleet"
)

const (
	oldVersion, newVersion = "v1.33.4", "v1.34.3"
	// namespace contains the workload clusters.
	namespace = "shop"
)

// replacingText is the policy for clusters whose machines Cluster API replaces.
const replacingText = `apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: k8s-1-34, namespace: fleet}
spec:
  target: {version: v1.34.3, minorUpgrade: Allow, clusterAPI: {}}
  clusters: {all: true}
  canaries: {names: [mgmt/shop/class-a]}
  waves:
  - {name: rest, rest: true, maxConcurrency: 2}
  anyTime: true
`

// withClass reports for each cluster whether it has a ClusterClass.
func withClass() map[string]bool {
	return map[string]bool{"class-a": true, "class-b": true, "plain-a": false, "plain-b": false}
}

// replacing upgrades four clusters whose machines Cluster API replaces.
func replacing(ctx context.Context, out io.Writer) error {
	begin := time.Now()
	printLine(out, "Starting a hub, and a management cluster with the real controllers of Cluster API …")
	f, err := fleet.Start(ctx, out)
	if err != nil {
		return err
	}
	defer func() { _ = f.Close() }()
	stack, err := capistack.Start(ctx, f.World, "mgmt")
	if err != nil {
		return err
	}
	defer func() { _ = stack.Close() }()
	printLine(out, "Cluster API creates four workload clusters with Kubernetes %s, each with a control plane machine and a worker.\n"+
		"class-a and class-b have a ClusterClass, plain-a and plain-b have none. This takes a minute or two …", oldVersion)
	before, err := makeClusters(ctx, stack)
	if err != nil {
		return err
	}
	printLine(out, "ready after %s. Windlass upgrades them to %s: class-a first, then the others, two at a time.\n"+
		"Cluster API replaces each machine.\n", time.Since(begin).Round(time.Second), newVersion)
	limits := map[string]int{plan.CanaryWave: 1, "rest": 2}
	w, err := f.Watch(ctx, fleet.Rules{Limits: limits})
	if err != nil {
		return err
	}
	spec := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true}
	if err := f.Register(ctx, stack.Server, spec, nil); err != nil {
		return err
	}
	if err := f.StartHub(); err != nil {
		return err
	}
	if err := apply(ctx, out, f, len(withClass()), replacingText); err != nil {
		return err
	}
	if err := finish(ctx, out, f); err != nil {
		return err
	}
	after, err := stack.Kubelets(ctx, namespace)
	if err != nil {
		return err
	}
	errs := expected{canary: "mgmt/shop/class-a", clusters: len(withClass()), limits: limits}.verify(w)
	if err := errors.Join(append(errs, replaced(before, after)...)...); err != nil {
		return err
	}
	printLine(out, "\n"+
		"Read from the management cluster: all %d machines are new, and each kubelet runs %s.\n"+
		"The canary ran alone until it had succeeded, and no more than two clusters were upgraded at once.", len(after), newVersion)
	waitForInterrupt(ctx, out)
	return nil
}

// makeClusters creates the workload clusters and returns the kubelet versions of their machines.
func makeClusters(ctx context.Context, stack *capistack.Stack) (map[string]string, error) {
	var made errgroup.Group
	for name, class := range withClass() {
		made.Go(func() error {
			return stack.Cluster(ctx, capistack.ClusterSpec{
				Namespace: namespace, Name: name, Version: oldVersion, ControlPlane: 1, Workers: 1, ClusterClass: class,
			})
		})
	}
	if err := made.Wait(); err != nil {
		return nil, err
	}
	return stack.Kubelets(ctx, namespace)
}

// replaced checks the kubelet versions by machine: there are as many machines as before, all new, with the new version.
func replaced(before, after map[string]string) []error {
	var errs []error
	if len(after) != len(before) {
		errs = append(errs, fmt.Errorf("there are %d machines, and were %d before", len(after), len(before)))
	}
	for machine, kubelet := range after {
		if _, old := before[machine]; old || kubelet != newVersion {
			errs = append(errs, fmt.Errorf("machine %s runs kubelet %q, expected a new machine with %s", machine, kubelet, newVersion))
		}
	}
	return errs
}
