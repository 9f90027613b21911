// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/record"
)

// record creates the record of a Rollout that ends with this status. It must exist before the status is written: a
// Rollout that has ended is not looked at again.
func (f finalizer) record(ctx context.Context, h observe.Hub, s fleetv1.RolloutStatus) error {
	if s.EndedAt == nil || h.Rollout.Status.EndedAt != nil {
		return nil
	}
	m, parts := f.memory.of(h.Rollout), record.Parts(h, s)
	if m.toRecord == nil {
		m.toRecord = parts[1:]
	}
	if len(m.toRecord) > recordsPerTurn {
		return cmp.Or(f.recordPiece(ctx, m), errMore)
	}
	if err := record.Write(ctx, unlessTerminating{f.hub}, slices.Concat(parts[:1], m.toRecord)); err != nil {
		m.toRecord = nil
		return err
	}
	m.toRecord = m.toRecord[:0]
	return nil
}

// recordPiece creates the next parts of a record that lacks more than those of one turn.
func (f finalizer) recordPiece(ctx context.Context, m *memory) error {
	err := objects.Create(ctx, unlessTerminating{f.hub}, m.toRecord[:recordsPerTurn]...)
	if m.toRecord = m.toRecord[recordsPerTurn:]; err != nil {
		m.toRecord = nil // it is begun again
	}
	return err
}

// unlessTerminating creates nothing in a namespace that is being deleted. The API server refuses records there, and they would be
// deleted with the namespace.
type unlessTerminating struct{ client.Writer }

// Create creates an object.
func (w unlessTerminating) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	if err := w.Writer.Create(ctx, o, opts...); !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return err
	}
	return nil
}

// endedBy is a status with the time of its end, for a deleted Rollout that could not end in time.
func endedBy(s fleetv1.RolloutStatus, now time.Time) fleetv1.RolloutStatus {
	s.EndedAt = cmp.Or(s.EndedAt, fleetv1.WholeSeconds(now))
	return s
}
