// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"fmt"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// ProgressAction is the action of the events that are only for kubectl, such as those about waves and single clusters. No webhook gets them.
const ProgressAction = "Upgrading"

// WaveEvents returns an event for each wave that has started or completed between two stored statuses.
func WaveEvents(before, after []fleetv1.WaveStatus) (all []Event) {
	add := func(reason, message string) {
		all = append(all, Event{Type: eventNormal, What: reason, Action: ProgressAction, Message: message})
	}
	for i := range after {
		previous, w := &fleetv1.WaveStatus{}, &after[i]
		if i < len(before) {
			previous = &before[i]
		}
		if w.StartedAt == nil {
			continue
		}
		if previous.StartedAt == nil {
			add("WaveStarted", "wave "+w.Name+" has started")
		}
		if previous.CompletedAt == nil && w.CompletedAt != nil {
			add("WaveCompleted", fmt.Sprintf("wave %s is complete: %s upgraded, %d failed, %d deferred, %d skipped",
				w.Name, text.Count(w.Succeeded, "cluster"), w.Failed, w.Deferred, w.Skipped))
		}
	}
	return all
}

// ClusterEvent returns the event of an upgrade that has just succeeded or failed. Its start has none, which saves a write for each cluster.
func ClusterEvent(before fleetv1.UpgradePhase, cu *fleetv1.ClusterUpgrade) (e Event, due bool) {
	s := &cu.Status
	switch {
	case s.Phase == before, len(cu.Spec.Owners) == 0:
		return e, false
	case s.Phase == fleetv1.UpgradeFailed:
		e = Event{Type: eventWarning, What: "ClusterFailed", Message: s.Message}
	case s.Phase == fleetv1.UpgradeSucceeded:
		e = Event{Type: eventNormal, What: "ClusterSucceeded", Message: s.Message}
	default:
		return e, false
	}
	e.Action = ProgressAction
	e.Message = fleetv1.Bound(cu.Path() + ", target " + cu.Spec.Owners[0].Version + ": " + e.Message)
	return e, true
}
