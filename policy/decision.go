// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// MaxClusterWaits limits the length of Decision.ClusterWaits (invariant "Bounded objects and writes").
const MaxClusterWaits = 20

// Decision describes the next step of a rollout and the reasons for it.
type Decision struct {
	// Phase, Reason and Message describe the state of the rollout.
	Phase           Phase
	Reason, Message string
	// FrozenByName counts the pending clusters that an active Freeze lists by name. It is zero during a Freeze of the whole rollout.
	FrozenByName int
	// Intents are the changed intents to write, in plan order.
	Intents []IntentChange
	// TrialChanges has the new value of Cluster.Trial, by ID. The caller stores it in the same write as the intent.
	TrialChanges map[string]bool
	// Artifacts is the evidence to store.
	Artifacts []ArtifactState
	// Waves holds the state of each wave, in order.
	Waves []WaveState
	// Current is the name of the first incomplete wave. It is empty if all waves are complete.
	Current string
	// AwaitsHealthOf are the management clusters whose Fleet.HealthAsOf keeps a soak from ending.
	AwaitsHealthOf []string
	// CheckRuns names the runs whose results are needed now.
	CheckRuns []string
	// Begins means that the current wave starts with this decision.
	Begins bool
	// Waiting explains why no further cluster starts. It is nil if nothing is waiting.
	Waiting *Waiting
	// ClusterWaits explain why individual clusters wait, in plan order. MoreClusterWaits counts the omitted entries.
	ClusterWaits     []ClusterWait
	MoreClusterWaits int
	// Held lists the reasons to write to ClusterUpgrades. Started clusters whose intent is or becomes Hold come first, followed
	// by at most MaxClusterWaits pending clusters that wait for a cluster-specific reason.
	Held []ClusterWait
	// Verified is the version that the canaries verified, by architecture.
	Verified map[string]string
	// Missed is the last maintenance window in which no waiting cluster started, if any. It stays the same until the next window
	// opens or the wait changes, so callers should report each Span only once.
	Missed *Missed
	// SupersedableUntil is set while the remaining clusters wait for a distant window, and a successor would reach them in time.
	SupersedableUntil time.Time
	// Ended means that the rollout has ended and was cleaned up in all reachable management clusters. No further decision is
	// needed.
	Ended bool
	// Recheck is when the decision may change without an event. Zero means never.
	Recheck time.Time
}

// IntentChange is one intent to write.
type IntentChange struct {
	// ID is the Cluster.ID of the affected cluster.
	ID     string
	Intent Intent
	// NotAfter is the latest time at which a machine may start, given maintenance windows and Freezes. Zero means no limit. A
	// change of NotAfter is written even if the intent stays Run.
	NotAfter time.Time
}

// WaveState is the state of a wave.
type WaveState struct {
	Name  string
	Phase WavePhase
	// Planned is Wave.Planned. The other fields count clusters before the intents of this decision are written. Active clusters
	// occupy a slot, including those that have ended and await cleanup. Pending clusters have the intent Wait. The rest are
	// counted by phase, and Skipped includes Removed and Ineligible.
	Planned, Succeeded, Failed, Active, Pending, Skipped, Deferred int
	// UpgradedElsewhere is the part of Succeeded that is no evidence for other clusters.
	UpgradedElsewhere int
	// Waiting explains why the wave's next cluster does not start. A reason that clusters share is reported only here
	// (invariant "Bounded objects and writes").
	Waiting *Waiting
	// Approvals and Approved count the required and the valid approvals. ApprovedBy lists the approvers.
	Approvals, Approved int
	ApprovedBy          []string
	// Rejections are the names of the Approvals that block the wave. The caller stores them, and marks them as Kept from then on.
	Rejections []string
	// SoakClock must be stored by the caller. SoakUntil is when the soak ends if all clusters stay healthy. It is zero unless a
	// soak is running.
	SoakClock Clock
	SoakUntil time.Time
	// DeadlineRuns means that time currently counts toward the deadline. The caller maintains the clock (see Clock.Run).
	// DeadlineAt is when the deadline expires if the clock keeps running, and is zero if it is not running.
	DeadlineRuns bool
	DeadlineAt   time.Time
	// DeadlineStoppedAt is set if time stopped counting between two decisions. The caller then stops the clock at that time
	// instead of now.
	DeadlineStoppedAt time.Time
	// Closed means that the wave is complete. The caller stores the time at which this first became true.
	Closed bool
	// Soaking means that the wave is closed and its soak has not finished.
	Soaking bool
}

// Missed describes a maintenance window in which none of a wave's waiting clusters started.
type Missed struct {
	// Span is the start and end of the window.
	Span window.Span
	// Reason is one of the reasons of this package.
	Reason, Message string
}

// Waiting describes the reason and duration of a wait (invariant "Every wait has a reason").
type Waiting struct {
	// Reason is one of the reasons of this package.
	Reason, Message string
	// Since is when the wait started. If it is zero, the caller sets it with Carry.
	Since time.Time
	// Until is when the wait expires. It is zero if only an event or a user can end the wait.
	Until time.Time
	// RequiresAction means that user action is required.
	RequiresAction bool
	// Freeze is the name of the Freeze that causes the wait, if any.
	Freeze string
}

// Carry defaults Since to that of the previous wait if the reason is unchanged, and otherwise to now.
func (w Waiting) Carry(before *Waiting, now time.Time) Waiting {
	switch {
	case !w.Since.IsZero():
	case before != nil && before.Reason == w.Reason && !before.Since.IsZero():
		w.Since = before.Since
	default:
		w.Since = now
	}
	return w
}

// ClusterWait is the wait of one cluster.
type ClusterWait struct {
	// ID and Path identify the Cluster.
	ID, Path string
	Waiting  Waiting
}

// String summarizes the phase, reason, current wave and intents in one log line.
func (d Decision) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s(%s)", d.Phase, d.Reason)
	if d.Current != "" {
		fmt.Fprintf(&b, " wave=%s", d.Current)
	}
	for _, change := range d.Intents {
		fmt.Fprintf(&b, " %s=%s", change.ID, change.Intent)
	}
	if d.Waiting != nil {
		fmt.Fprintf(&b, " waiting=%s", d.Waiting.Reason)
	}
	return b.String()
}
