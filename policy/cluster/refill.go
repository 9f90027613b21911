// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"fmt"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// Gap describes a pool with maxSurge 0, in which Cluster API creates a machine only after the old one is gone. A hold
// between the two would leave the pool short, so it is lifted until the new machine exists
// (invariant "Stop between machines"). The zero value has no gap.
type Gap struct {
	// MaxUnavailable is the limit of the pool's rollout.
	MaxUnavailable int
	// Missing, Draining and Starting count the machines that do not exist, that are being deleted, and that have no Node yet.
	Missing, Draining, Starting int
}

// safeToFill reports whether Cluster API would create the missing machines and delete no further one.
func (g Gap) safeToFill() bool {
	return g.Missing > 0 && g.Missing+g.Draining+g.Starting >= g.MaxUnavailable
}

// rollsOutTarget reports whether Cluster API is replacing the machines of a pool for this upgrade, or would without its hold.
func (o NodeGroup) rollsOutTarget() bool {
	return o.Ours && o.hasTarget() && o.HasVersion && o.Paused == ""
}

// needsRefill reports whether a pool must run without a hold until its missing machines are created.
func (o NodeGroup) needsRefill() bool { return o.rollsOutTarget() && o.Replacement.Gap.safeToFill() }

// refill returns the step that removes the hold of a pool that needs a refill.
func (s *clusterSnapshot) refill(during Step) (Step, bool) {
	o, found := find(s.planned, func(o NodeGroup) bool { return o.Held && o.needsRefill() })
	during.Action, during.Group = RefillPool, o.ID()
	during.Message += "; " + o.ID() + " continues until its deleted machine is replaced"
	return during, found
}

// awaitRefill keeps the claim of a permanently stopped upgrade until its deleted machines are replaced.
func (s *clusterSnapshot) awaitRefill(during Step) (Step, bool) {
	o, found := find(s.planned, func(o NodeGroup) bool { return o.needsRefill() || o.opensGap() })
	during.Message += "; " + o.ID() + " has maxSurge 0, and its machine in progress is replaced first"
	during.Recheck = s.stopDeadline()
	return during, found
}

// mayRefill reports whether cleanup still waits for deleted machines to be replaced. A failed upgrade does not, because they
// may be the cause.
func (s *clusterSnapshot) mayRefill(during Step) bool {
	return !Final(during.Phase) && !reached(s.stopDeadline(), s.now)
}

// explainGap names a held pool that stays short.
func (s *clusterSnapshot) explainGap(stop policy.Waiting) policy.Waiting {
	short := func(o NodeGroup) bool {
		return o.Held && o.rollsOutTarget() && o.Replacement.Gap.Missing > 0 && !o.needsRefill()
	}
	if o, found := find(s.planned, short); found && stop.Reason != "" {
		stop.Message += fmt.Sprintf("; %s lacks %s until it continues, since with maxUnavailable %d Cluster API would delete another one",
			o.ID(), text.Count(o.Replacement.Gap.Missing, "machine"), o.Replacement.Gap.MaxUnavailable)
	}
	return stop
}

// opensGap reports whether a pool is deleting a machine whose replacement does not exist yet.
func (o NodeGroup) opensGap() bool { return o.rollsOutTarget() && o.Replacement.Gap.Draining > 0 }
