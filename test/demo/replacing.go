// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/live"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/fleet"
)

const (
	kubernetesVersion = "v1.36.4"
	// A machine whose image ends in -no-kubelet gets an instance, and no Node.
	firstImage, goodImage, badImage = "ubuntu-jan", "ubuntu-feb", "ubuntu-mar-no-kubelet"
	// namespace contains the workload clusters.
	namespace       = "shop"
	replacingCanary = "mgmt/shop/class-a"
)

// replacingText is the policy for clusters whose machines Cluster API replaces.
const replacingText = `apiVersion: fleet.windlass.dev/v1alpha1
kind: VersionCatalog
metadata: {name: images, namespace: fleet}
spec: {keepValuesFor: 168h}
---
apiVersion: fleet.windlass.dev/v1alpha1
kind: RolloutPolicy
metadata: {name: patches, namespace: fleet}
spec:
  target:
    follow: {catalog: images}
    clusterAPI:
      variables: [{name: node, path: image, value: "${values.image}"}]
      images: [{value: "${values.image}"}]
  clusters: {all: true}
  canaries: {names: [mgmt/shop/class-a]}
  waves:
  - {name: rest, rest: true, maxConcurrency: 3}
  upgrade: {machine: {timeout: 90s}}
  recovery: Automatic
  rollback: Patches
  anyTime: true
`

// withClass reports for each cluster whether it has a ClusterClass.
func withClass() map[string]bool {
	return map[string]bool{"class-a": true, "class-b": true, "plain-a": false, "plain-b": false}
}

// imageDemo is a hub with four clusters whose machines Cluster API replaces.
type imageDemo struct {
	out     io.Writer
	hub     *fleet.Fleet
	stack   *capistack.Stack
	witness *fleet.Witness
}

func replacingLimits() map[string]int { return map[string]int{plan.CanaryWave: 1, "rest": 3} }

// replacing publishes a good and a bad node image, and gives no other command.
func replacing(ctx context.Context, out io.Writer) error {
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
	d := &imageDemo{out: out, hub: f, stack: stack}
	for _, step := range []func(context.Context) error{d.createClusters, d.applyPolicy, d.publishGoodImage, d.publishBadImage} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	waitForInterrupt(ctx, out)
	return nil
}

func (d *imageDemo) createClusters(ctx context.Context) error {
	printLine(d.out, "Cluster API creates four workload clusters with the image %s, each with a control plane machine and a worker.\n"+
		"class-a and class-b have a ClusterClass, plain-a and plain-b have none. This takes a minute or two …", firstImage)
	var created errgroup.Group
	for name, class := range withClass() {
		created.Go(func() error {
			return d.stack.Cluster(ctx, capistack.ClusterSpec{
				Namespace: namespace, Name: name, Version: kubernetesVersion, ControlPlane: 1, Workers: 1, ClusterClass: class, Image: firstImage,
			})
		})
	}
	return created.Wait()
}

func (d *imageDemo) applyPolicy(ctx context.Context) (err error) {
	if d.witness, err = d.hub.Watch(ctx, fleet.Rules{Limits: replacingLimits()}); err != nil {
		return err
	}
	spec := fleetv1.ManagementClusterSpec{
		Access: fleetv1.AccessUpgrade, ClusterAPI: true, Variables: []string{"node.image"}, CopyTemplates: []string{"DevMachineTemplate"},
	}
	if err := d.hub.Register(ctx, d.stack.Server, spec, nil); err != nil {
		return err
	}
	if err := d.hub.StartHub(); err != nil {
		return err
	}
	return apply(ctx, d.out, d.hub, len(withClass()), replacingText)
}

func (d *imageDemo) publishGoodImage(ctx context.Context) error {
	printLine(d.out, "The image pipeline publishes %s.", goodImage)
	if err := d.publish(ctx, goodImage, 1); err != nil {
		return err
	}
	machines, err := d.machinesWith(ctx, goodImage)
	errs := expected{canary: replacingCanary, clusters: len(withClass()), limits: replacingLimits()}.verify(d.witness)
	if err := errors.Join(append(errs, err)...); err != nil {
		return err
	}
	printLine(d.out, "\nRead from the management cluster: all %d machines have %s. The canary ran alone until it had succeeded.", len(machines), goodImage)
	return nil
}

func (d *imageDemo) publishBadImage(ctx context.Context) error {
	printLine(d.out, "\nThe next image has no working kubelet. The canary fails after machine.timeout, and is rolled back after as long again.")
	if err := d.publish(ctx, badImage, 2); err != nil {
		return err
	}
	if err := runWindlass(ctx, d.out, d.hub, "status", "-n", env.HubNamespace); err != nil {
		return err
	}
	machines, err := d.machinesWith(ctx, goodImage)
	if err != nil {
		return err
	}
	if started := d.witness.Began()[len(withClass()):]; !slices.Equal(started, []string{replacingCanary, replacingCanary}) {
		return fmt.Errorf("%v were started, expected only the canary and its rollback", started)
	}
	printLine(d.out, "\nRead from the management cluster: all %d machines have %s again. %s reached only the canary.", len(machines), goodImage, badImage)
	return nil
}

// publish adds an image to the catalog, and shows the progress until a rollout with a number has succeeded.
func (d *imageDemo) publish(ctx context.Context, image string, number int64) error {
	if err := runWindlass(ctx, d.out, d.hub, "catalog", "add", "images", kubernetesVersion, "--value", "image="+image, "-n", env.HubNamespace); err != nil {
		return err
	}
	printLine(d.out, "\n$ windlass watch")
	ctx, stop := context.WithCancel(ctx)
	var watching errgroup.Group
	watching.Go(func() error {
		return live.Watch(ctx, d.hub.Hub, live.Options{Out: d.out, Namespace: env.HubNamespace, Terminal: isTerminal()})
	})
	err := wait.PollUntilContextTimeout(ctx, 2*time.Second, 10*time.Minute, false, func(ctx context.Context) (bool, error) {
		r, err := status(ctx, d.hub, "")
		return slices.ContainsFunc(r.Rollouts, func(ro report.Rollout) bool {
			return ro.Number == number && ro.Phase == string(fleetv1.RolloutSucceeded)
		}), err
	})
	stop()
	if err := errors.Join(err, watching.Wait()); err != nil {
		return errors.Join(fmt.Errorf("waiting for the rollout of %s: %w", image, err), logs(d.out, d.hub))
	}
	return nil
}

// machinesWith returns the names of all machines, or an error unless each cluster has two with an image.
func (d *imageDemo) machinesWith(ctx context.Context, want string) ([]string, error) {
	list := capi.List(schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "DevMachine"))
	if err := d.stack.Client.List(ctx, list, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	var names []string
	for _, m := range list.Items {
		image, found, _ := unstructured.NestedString(m.Object, "spec", "backend", "docker", "customImage")
		if !found {
			image = m.GetAnnotations()["image"]
		}
		if image != want {
			return nil, fmt.Errorf("machine %s has the image %q, expected %s", m.GetName(), image, want)
		}
		names = append(names, m.GetName())
	}
	if len(names) != 2*len(withClass()) {
		return nil, fmt.Errorf("the machines are %v, expected two for each cluster", names)
	}
	return names, nil
}
