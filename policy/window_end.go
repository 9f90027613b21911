// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "time"

// WindowEnds returns, by ID, when the maintenance window of each cluster in progress ends. For a cluster whose calendars are closed
// that is now. Clusters whose calendars never close are left out. Freezes do not count.
func WindowEnds(f Fleet, now time.Time) map[string]time.Time {
	sc, ends := &scheduleCache{decisionTime: &decisionTime{now: now}, fleet: &f}, map[string]time.Time{}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if len(c.Calendars) == 0 || !c.InFlight() {
			continue
		}
		if calendar := sc.of(c).calendar; !calendar.Open(now) {
			ends[c.ID] = now
		} else if end, _ := calendar.ClosesAt(now); !end.IsZero() {
			ends[c.ID] = end
		}
	}
	return ends
}
