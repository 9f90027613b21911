// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// DeleteMachine deletes a machine unless it has changed since it was read, for example by getting a Node.
func (m Member) DeleteMachine(ctx context.Context, seen capi.Cluster, machine capi.Machine) error {
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return err
	}
	if err := m.MayWrite(); err != nil {
		return fmt.Errorf("deleting machine %s: %w", machine.Key(), err)
	}
	switch err := m.deleteMachine(ctx, machine); {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
		return fmt.Errorf("machine %s: %w", machine.Key(), ErrStale)
	case err != nil:
		return fmt.Errorf("deleting machine %s: %w", machine.Key(), err)
	}
	return nil
}

// MayDeleteMachine reports whether the hub has the permission for DeleteMachine, which registrations of earlier releases lack.
func (m Member) MayDeleteMachine(ctx context.Context, machine capi.Machine) (bool, error) {
	err := m.deleteMachine(ctx, machine, client.DryRunAll)
	if apierrors.IsForbidden(err) || apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return !apierrors.IsForbidden(err), nil
	}
	return err == nil, err
}

func (m Member) deleteMachine(ctx context.Context, machine capi.Machine, options ...client.DeleteOption) error {
	o := capi.Named(m.Kinds.Machine, machine.Namespace, machine.Name)
	return m.Client.Delete(ctx, o, append(options, client.Preconditions{UID: &machine.UID, ResourceVersion: &machine.ResourceVersion})...)
}
