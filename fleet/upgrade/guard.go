// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/drive"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// guard reads the cluster without the cache before a node group gets its target, and returns drive.ErrStale unless the versions still
// allow that. The resourceVersion of the write covers only the object that is written, not its machines or the other node groups.
func (s *snapshot) guard(ctx context.Context, step cluster.Step, now time.Time) error {
	key, object := s.State.Cluster.Key(), capi.Object(s.Writer.Kinds.Cluster)
	if err := s.Writer.Live.Get(ctx, key, object); err != nil {
		return fmt.Errorf("reading cluster %s: %w", key, err)
	}
	state, err := workload.Read(ctx, s.Writer.Live, s.Writer.Kinds, capi.ParseCluster(object))
	if err != nil {
		return err
	}
	state.MachinePoolsUnread = s.State.MachinePoolsUnread
	current := observe(s.Object, s.reach, s.Writer.View(state), s.Writer).Observation
	if why := current.Guard(step.Owner, now); why != "" {
		return fmt.Errorf("%s: %w", why, drive.ErrStale)
	}
	return nil
}
