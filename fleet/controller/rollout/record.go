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
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// record creates the record of a Rollout that ends with this status. It must exist before the status is written: a
// Rollout that has ended is not evaluated again.
func (f finalizer) record(ctx context.Context, h model.Hub, s fleetv1.RolloutStatus) error {
	if s.EndedAt == nil || h.Rollout.Status.EndedAt != nil {
		return nil
	}
	m, parts := f.backlog.of(h.Rollout), RecordParts(h, s)
	if m.toRecord == nil {
		m.toRecord = parts[1:]
	}
	if len(m.toRecord) > recordBatchSize {
		return cmp.Or(f.recordBatch(ctx, m), errMoreBatches)
	}
	if err := WriteRecord(ctx, unlessTerminating{f.hub}, slices.Concat(parts[:1], m.toRecord)); err != nil {
		m.toRecord = nil
		return err
	}
	m.toRecord = m.toRecord[:0]
	return nil
}

// recordBatch creates the next batch of parts of a record that is too large for one reconcile.
func (f finalizer) recordBatch(ctx context.Context, m *backlog) error {
	err := kube.Create(ctx, unlessTerminating{f.hub}, m.toRecord[:recordBatchSize]...)
	if m.toRecord = m.toRecord[recordBatchSize:]; err != nil {
		m.toRecord = nil // The next reconcile starts over.
	}
	return err
}

// unlessTerminating creates nothing in a namespace that is being deleted. The API server refuses records there, and they would be
// deleted with the namespace.
type unlessTerminating struct{ client.Writer }

// Create creates an object, and ignores the error for a terminating namespace.
func (w unlessTerminating) Create(ctx context.Context, o client.Object, opts ...client.CreateOption) error {
	if err := w.Writer.Create(ctx, o, opts...); !apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) {
		return err
	}
	return nil
}

// withEndTime returns the status with endedAt defaulted to now, for a deleted Rollout that did not end in time.
func withEndTime(s fleetv1.RolloutStatus, now time.Time) fleetv1.RolloutStatus {
	s.EndedAt = cmp.Or(s.EndedAt, fleetv1.WholeSeconds(now))
	return s
}
