// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"time"

	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// execute performs the writes of a step.
func (s *clusterSnapshot) execute(ctx context.Context, step cluster.Step, now time.Time) error {
	group, found := s.State.Group(step.Group)
	if step.Group != "" && !found {
		return drive.ErrStale
	}
	switch step.Action { //nolint:exhaustive // the others belong to one method
	case cluster.TakeClaim:
		return s.Writer.TakeClaim(ctx, s.State.Cluster, now)
	case cluster.ReleaseClaim:
		return s.Writer.ReleaseClaim(ctx, s.State.Cluster)
	case cluster.GrantOwner:
		return s.method.Start(ctx, s.Upgrade, group)
	case cluster.WithdrawOwner:
		return s.method.Stop(ctx, s.Upgrade, group)
	case cluster.SetTemplateRelease:
		return s.Writer.SetTemplateRelease(ctx, s.State.Cluster, drive.NodeGroup{Meta: group.Meta, GVK: group.GVK}, step.Release)
	case cluster.Settle:
		return s.method.Finish(ctx, s.Upgrade, step)
	}
	return s.method.Prepare(ctx, s.Upgrade, step)
}

// waitEndsWithoutEvent reports whether only another request can show that a step no longer has to wait.
func (s *clusterSnapshot) waitEndsWithoutEvent(step cluster.Step) bool {
	return s.Observation.Refused != "" || s.Observation.Obstacle != "" || s.Observation.Replacement.Blocker.ActionRequired || s.awaitsProvider(step)
}
