// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A scenario with the policy RolledBack has two policies whose canary, which has their name, has failed a Check with NewImage.
const (
	// RolledBack has a user's rollback, which has written OldImage to the variable. Cluster API has not seen that yet.
	RolledBack = "rolled-back"
	// NotRolledBack has halted. With automatic recovery and rollbacks, the hub would undo its upgrade.
	NotRolledBack = WaitPrefix + "broken"
)

// createForRollback creates the clusters of RolledBack and NotRolledBack.
func (f *Fleet) createForRollback(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, RolledBack) {
		return nil
	}
	return errors.Join(f.createWithImage(ctx, RolledBack), f.createWithImage(ctx, NotRolledBack))
}

// startRollback installs NewImage in RolledBack, requests its rollback, and waits until the hub has undone its variable.
func (f *Fleet) startRollback(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, RolledBack) {
		return nil
	}
	if err := f.replaceForNewImage(ctx, RolledBack); err != nil {
		return err
	}
	if err := poll(ctx, func() bool { return f.Rollout(ctx, RolledBack).Status.Phase == fleetv1.RolloutHalted }); err != nil {
		return fmt.Errorf("waiting for the rollout of %s to halt: %w", RolledBack, err)
	}
	if _, err := f.windlass(ctx, "rollback", RolledBack, "--reason=the image fails its check"); err != nil {
		return err
	}
	if err := poll(ctx, func() bool { return f.Image(ctx, RolledBack) == OldImage }); err != nil {
		return fmt.Errorf("waiting for the rollback of %s: %w", RolledBack, err)
	}
	return nil
}
