// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
)

// The workers of staging are scaled to zero each night, so its applications are down until the morning. No release has caused that. The
// soak is paused meanwhile, so a check that ignores it passes nothing.

// lacksWorkers reports whether a run follows an upgrade, and a pool that had machines at its start has none, or has only just got them.
func (s subject) lacksWorkers(ctx context.Context, hub client.Reader, now time.Time) (bool, error) {
	spec := &s.run.Spec
	if spec.ClusterUpgrade == "" || spec.RecordsBaseline || !stored.ChecksAfterUpgrade(spec.At) {
		return false, nil
	}
	cu := &fleetv1.ClusterUpgrade{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: s.run.Namespace, Name: spec.ClusterUpgrade}, cu, client.UnsafeDisableDeepCopy)
	empty, refilledAt := model.EmptyPool(cu, s.cluster)
	return empty.Name != "" || now.Sub(refilledAt) < startupTime, client.IgnoreNotFound(err)
}

// withoutMissingWorkers passes a read-only check that fails while its cluster lacks workers. Workloads tells the Pods apart by itself.
func (s subject) withoutMissingWorkers(ctx context.Context, hub client.Reader, result Result, now time.Time) (Result, error) {
	if result.Result != fleetv1.CheckFailed || s.spec.Builtin == fleetv1.BuiltinWorkloads || !s.spec.IsReadOnly() {
		return result, nil
	}
	if lacks, err := s.lacksWorkers(ctx, hub, now); !lacks || err != nil {
		return result, err
	}
	return newResult(fleetv1.CheckPassed, "it fails while a pool is scaled to zero: %s", result.Message), nil
}
