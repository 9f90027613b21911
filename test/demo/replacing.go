// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/capistack"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

const (
	firstVersion = "v1.36.4"
	// A machine whose image ends in -no-kubelet gets an instance, and no Node.
	firstImage, goodImage, badImage = "ubuntu-jan", "ubuntu-feb", "ubuntu-mar-no-kubelet"
	// Each of these clusters has a control plane machine and a worker.
	replacedClusters = 4
	replacedMachines = 2 * replacedClusters
)

// replacing publishes a good and a bad node image. It gives no other command.
func replacing(ctx context.Context, d *demo) error {
	d.printf("Starting a hub, and a management cluster with the real controllers of Cluster API. They create four clusters with "+
		"a ClusterClass and simulated machines, which have the node image %s. This takes a minute or two. The first run also compiles "+
		"Cluster API.", firstImage)
	stack, err := d.startClusterAPI(ctx)
	if err != nil {
		return err
	}
	if err := d.sandbox.RunHub(ctx, replacedClusters); err != nil {
		return err
	}
	if err := d.observe(ctx, map[string]int{"canaries": 1, "rest": 2}); err != nil {
		return err
	}
	if err := d.applyDraft(ctx, "90s"); err != nil {
		return err
	}
	for _, release := range []struct {
		story, image string
		// last is the number of the rollout with which the story ends.
		last int64
	}{
		{"1. The image pipeline publishes a node image.", goodImage, 1},
		{"2. The next image has no working kubelet. The canary fails after machine.timeout. The hub waits as long again for a late " +
			"machine, and then rolls the canary back.", badImage, 2},
	} {
		d.chapter("%s", release.story)
		if err := d.command(ctx, d.log, fmt.Sprintf("windlass catalog add %s %s --value image=%s", d.catalog, firstVersion, release.image)); err != nil {
			return err
		}
		if err := d.followUntil(ctx, release.last, hasPhase(fleetv1.RolloutSucceeded)); err != nil {
			return err
		}
		if err := verifyImage(ctx, stack, goodImage); err != nil {
			return err
		}
	}
	printLine(d.out, "")
	if err := errors.Join(d.command(ctx, d.out, "windlass status"), d.verifyOrder(replacedClusters+2, 0, replacedClusters, replacedClusters+1)); err != nil {
		return err
	}
	d.chapter("Verified: all %d machines have %s, and %s reached only the canary. No cluster started before the canary had succeeded.",
		replacedMachines, goodImage, badImage)
	return nil
}

// startClusterAPI starts and registers a management cluster with its workload clusters.
func (d *demo) startClusterAPI(ctx context.Context) (*capistack.Stack, error) {
	var err error
	if d.sandbox, err = sandbox.New(ctx, d.dir, d.log); err != nil {
		return nil, err
	}
	d.closers = append(d.closers, d.sandbox)
	stack, err := capistack.Start(ctx, d.sandbox.World, "mgmt")
	if err != nil {
		return nil, err
	}
	d.closers = append(d.closers, stack)
	var created errgroup.Group
	for i := range replacedClusters {
		created.Go(func() error {
			return stack.Cluster(ctx, capistack.ClusterSpec{
				Namespace: sandbox.Namespace, Name: fmt.Sprint("eu-", i+1), Version: firstVersion, ControlPlane: 1, Workers: 1,
				ClusterClass: true, Image: firstImage,
			})
		})
	}
	if err := created.Wait(); err != nil {
		return nil, err
	}
	spec := fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, ClusterAPI: true, RollbackPatches: true, Variables: []string{"node.image"}}
	return stack, d.sandbox.Register(ctx, stack.Server, spec, nil)
}

// verifyImage returns an error unless all machines in the management cluster have an image.
func verifyImage(ctx context.Context, stack *capistack.Stack, want string) error {
	list := capi.List(schema.FromAPIVersionAndKind(capi.InfrastructureGroup+"/v1beta2", "DevMachine"))
	if err := stack.Client.List(ctx, list, client.InNamespace(sandbox.Namespace)); err != nil {
		return err
	}
	for _, m := range list.Items {
		if image := m.GetAnnotations()["image"]; image != want {
			return fmt.Errorf("machine %s has the image %q, expected %s", m.GetName(), image, want)
		}
	}
	if len(list.Items) != replacedMachines {
		return fmt.Errorf("there are %d machines, expected %d", len(list.Items), replacedMachines)
	}
	return nil
}
