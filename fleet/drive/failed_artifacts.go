// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
)

// RecordFailures replaces the failed artifacts of a Cluster. That changes no machine, and needs no claim: the upgrade that has failed
// has released its own, and a rollback may hold the next one.
func (m Member) RecordFailures(ctx context.Context, seen capi.Cluster, artifacts []fleetv1.FailedArtifact) error {
	write := remove(fleetv1.FailedArtifactsAnnotation)
	if text := workload.RecordFailures(seen, artifacts); text != "" {
		write = set(fleetv1.FailedArtifactsAnnotation, text)
	}
	return m.patch(ctx, m.Kinds.Cluster, seen.Meta, write)
}
