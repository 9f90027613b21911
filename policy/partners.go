// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"
	"time"
)

// The clusters a1 and a2 back each other up, so a limit on their label allows one upgrade at a time. The upgrade of a1 breaks it, and ends.
// Its slot is free now, but upgrading a2 would leave the site without a working cluster. A broken cluster therefore keeps counting against
// the limit, and its partners are deferred.

// brokenPartners returns a wait if a limit has no slot left for a cluster once the broken ones with its label count. So do those whose
// overdue proposal may be merged at any time.
func (s *slots) brokenPartners(c *Cluster, now time.Time) (why *Waiting) {
	if c.urgent(now) { // A user has named it.
		return nil
	}
	for k, limit := range s.fleet.Limits {
		key, most := s.key(c, k), max(1, limit.Max)
		broken, overdue := limit.Broken[key.group], limit.Overdue[key.group]
		stuck, active := slices.Concat(broken, overdue), s.used(key, c.Path)
		switch {
		case len(stuck) == 0, slices.Contains(stuck, c.Path): // Its own upgrade may be the repair.
		case len(stuck) >= most && len(broken) > 0:
			return wait(ReasonPartnerBroken, "an upgrade has broken %s, with the same label %s=%s; it waits until that is healthy, skipped or deleted",
				JoinNames(broken), limit.Label, key.group)
		case len(stuck) >= most:
			return wait(ReasonPartnerBroken, "%s has the same label %s=%s, and an overdue proposal; it waits until that is merged, deleted or skipped",
				JoinNames(overdue), limit.Label, key.group)
		case len(stuck)+active >= most:
			why = wait(ReasonMaxConcurrency, "%d of at most %d clusters with %s=%s in progress or broken", len(stuck)+active, most, limit.Label, key.group)
		}
	}
	return why
}

func (f *Fleet) hasBrokenPartners() bool {
	return slices.ContainsFunc(f.Limits, func(l Limit) bool { return len(l.Broken)+len(l.Overdue) > 0 })
}
