// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"time"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// WaitClocks returns the clocks in the status of a Rollout.
func WaitClocks(s *fleetv1.RolloutStatus) (all []policy.WaitClock) {
	for _, w := range s.Waits {
		clock := policy.Clock{Elapsed: time.Duration(w.ElapsedSeconds) * time.Second, Since: fleetv1.Instant(w.Since)}
		all = append(all, policy.WaitClock{Reason: w.Reason, Clock: clock, Overdue: w.Overdue})
	}
	return all
}

// TimedWaits is the inverse of WaitClocks.
func TimedWaits(clocks []policy.WaitClock) (all []fleetv1.TimedWait) {
	for _, c := range clocks {
		all = append(all, fleetv1.TimedWait{
			Reason: c.Reason, ElapsedSeconds: int64(c.Clock.Elapsed / time.Second), Since: fleetv1.WholeSeconds(c.Clock.Since), Overdue: c.Overdue,
		})
	}
	return all
}

// failedStops returns an event for a stop that has failed. Package notify reports the waits that are overdue, once for each cause.
func failedStops(before, after *fleetv1.RolloutStatus) []Event {
	previous, current := ptr.Deref(before.Waiting, fleetv1.Waiting{}), ptr.Deref(after.Waiting, fleetv1.Waiting{})
	if current.Reason != policy.ReasonStopFailed || previous.Reason == current.Reason {
		return nil
	}
	return []Event{{Type: eventWarning, What: "Stalled", Action: "Deciding", Subject: ActionRequired, Message: current.Message}}
}
