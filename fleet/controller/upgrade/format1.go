// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"errors"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
)

// hasFormat1Agent reports whether the agent of a management cluster still uses the annotation keys of storage format 1. The
// hub cannot read those, and must not convert them while that agent runs, so it does nothing there until the agent is upgraded.
func hasFormat1Agent(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Engine == fleetv1.EngineAgent && mc.Status.Engine != nil && mc.Status.Engine.KeyPrefix == protocol.ProviderPrefix
}

// migrations returns the conversions from storage format 1 that must precede the next decision. Until then the annotations of this
// upgrade would look like those of another controller.
func (s *clusterSnapshot) migrations(now time.Time) []drive.Migration {
	if !s.reach.Ready || !s.reach.Access || len(s.Groups) == 0 {
		return nil
	}
	return s.Writer.Migrations(s.State, s.reach.Hub, s.Groups[0].Target, now)
}

func migrate(ctx context.Context, d drive.Member, pending []drive.Migration) (reconcile.Result, error) {
	log.FromContext(ctx).Info("converting annotations of storage format 1", "objects", len(pending))
	if err := d.Migrate(ctx, pending); err != nil && !errors.Is(err, drive.ErrStale) {
		return reconcile.Result{}, fmt.Errorf("converting annotations of storage format 1: %w", err)
	}
	return reconcile.Result{RequeueAfter: retryDelay}, nil
}
