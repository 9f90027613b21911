// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"errors"
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/demo/sandbox"
)

const goodImage = "ubuntu-feb"

// replacing publishes a good and a bad node image. It gives no other command.
func replacing(ctx context.Context, d *demo) (err error) {
	d.printf("Starting a hub, and a management cluster with the real controllers of Cluster API. They create four clusters with "+
		"a ClusterClass and simulated machines, which have the node image %s. This takes a minute or two.", sandbox.FirstImage)
	if d.sandbox, err = sandbox.StartClusterAPI(ctx, d.dir, d.log); err != nil {
		return err
	}
	d.closers = append(d.closers, d.sandbox)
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
			"machine, and then rolls the canary back.", sandbox.BadImage, 2},
	} {
		d.chapter("%s", release.story)
		if err := d.command(ctx, d.log, fmt.Sprintf("windlass catalog add %s %s --value image=%s", d.catalog, sandbox.FirstVersion, release.image)); err != nil {
			return err
		}
		if err := d.followUntil(ctx, release.last, hasPhase(fleetv1.RolloutSucceeded)); err != nil {
			return err
		}
		if err := d.verifyImage(ctx, goodImage); err != nil {
			return err
		}
	}
	printLine(d.out, "")
	const clusters = sandbox.ReplacedClusters
	if err := errors.Join(d.command(ctx, d.out, "windlass status"), d.verifyOrder(clusters+2, 0, clusters, clusters+1)); err != nil {
		return err
	}
	d.chapter("Verified: all %d machines have %s, and %s reached only the canary. No cluster started before the canary had succeeded.",
		sandbox.ReplacedMachines, goodImage, sandbox.BadImage)
	return nil
}

// verifyImage returns an error unless all machines in the management cluster have an image.
func (d *demo) verifyImage(ctx context.Context, want string) error {
	images, err := d.sandbox.Images(ctx)
	if err != nil {
		return err
	}
	for machine, image := range images {
		if image != want {
			return fmt.Errorf("machine %s has the image %q, expected %s", machine, image, want)
		}
	}
	if len(images) != sandbox.ReplacedMachines {
		return fmt.Errorf("there are %d machines, expected %d", len(images), sandbox.ReplacedMachines)
	}
	return nil
}
