// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"context"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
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

// RecordVersion sets an annotation with a version for the guard, or removes it if that is empty. It needs no claim either.
func RecordVersion(ctx context.Context, m Member, o NodeGroup, key, version string) error {
	write := remove(key)
	if version != "" {
		write = set(key, version)
	}
	return m.patch(ctx, o.GVK, o.Meta, write)
}

// EarlierVariables are the values that the guard refuses in a Cluster, in the format of fleetv1.EarlierVariablesAnnotation.
type EarlierVariables string

// Record sets them on a Cluster, or removes the annotation if there are none. It needs no claim either.
func (v EarlierVariables) Record(ctx context.Context, m Member, seen capi.Cluster) error {
	write := remove(fleetv1.EarlierVariablesAnnotation)
	if v != "" {
		write = set(fleetv1.EarlierVariablesAnnotation, string(v))
	}
	return m.patch(ctx, m.Kinds.Cluster, seen.Meta, write)
}

// RecordMinorUpgrade replaces the record of a minor upgrade, which outlasts the claim that it was written with.
func RecordMinorUpgrade(ctx context.Context, m Member, seen capi.Cluster, record fleetv1.MinorUpgradeRecord) error {
	write := remove(fleetv1.MinorUpgradeAnnotation)
	if text := workload.RecordMinorUpgrade(seen, record); text != "" {
		write = set(fleetv1.MinorUpgradeAnnotation, text)
	}
	return m.patch(ctx, m.Kinds.Cluster, seen.Meta, write)
}
