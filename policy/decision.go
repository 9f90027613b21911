// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// MaxClusterWaits is how many Decision.ClusterWaits there are at most (law 18).
const MaxClusterWaits = 20

// Decision is what a rollout does next, and why.
type Decision struct {
	// Phase, Reason and Message of the rollout.
	Phase           Phase
	Reason, Message string
	// Intents to write: only those that change, in plan order.
	Intents []IntentChange
	// Waves in order.
	Waves []WaveState
	// Current is the name of the first wave that is not complete; empty when all are.
	Current string
	// AwaitsHealthOf are the management clusters whose Fleet.HealthAsOf keeps a soak from ending.
	AwaitsHealthOf []string
	// CheckRuns names the runs whose results are needed now.
	CheckRuns []string
	// Begins: that wave begins now.
	Begins bool
	// Waiting says why no further cluster starts; nil: nothing waits.
	Waiting *Waiting
	// ClusterWaits say why single clusters wait, in plan order. MoreClusterWaits counts those that are left out.
	ClusterWaits     []ClusterWait
	MoreClusterWaits int
	// Held are the clusters that have begun and whose intent is, or becomes, Hold, with why. After them come clusters that
	// would begin now but for a reason of their own, at most MaxClusterWaits. They are for the ClusterUpgrades.
	Held []ClusterWait
	// Proven is the version per architecture that the canaries proved.
	Proven map[string]string
	// Missed is the last opening that passed without a start although clusters waited for one; nil: none. It stays the
	// same until the next opening begins or the wait changes, so whoever reports it does so once for each Span.
	Missed *Missed
	// Ended: the rollout has ended, and nothing of it is left on any member that answers. Nothing is decided after that.
	Ended bool
	// Recheck is when the decision changes by time alone; zero: never.
	Recheck time.Time
}

// IntentChange is one intent to write.
type IntentChange struct {
	// ID as in Cluster.
	ID string
	// Intent to write.
	Intent Intent
	// NotAfter is the last instant at which machines may begin, because of a window's end or a Freeze. Zero: no limit.
	// Where an intent stays Run and only NotAfter changes, it is written, too.
	NotAfter time.Time
}

// WaveState is the state of a wave.
type WaveState struct {
	// Name and Phase of the wave.
	Name  string
	Phase WavePhase
	// Planned as in Wave. The other counts are of its clusters before the intents of this decision are written: Active
	// ones hold a slot, Pending ones have the intent Wait; Deferred, Skipped (with Removed and Ineligible) and Failed
	// ended so. An ended cluster that is not settled is Active, too.
	Planned, Succeeded, Failed, Active, Pending, Skipped, Deferred int
	// Waiting says why its next cluster does not start. Reasons that clusters share are given here once (law 18).
	Waiting *Waiting
	// Approvals that it needs and has, and who approved.
	Approvals, Approved int
	ApprovedBy          []string
	// SoakClock is to be stored. SoakUntil is when the soak ends if all stay healthy; zero: it has ended, does not run, or
	// there is none.
	SoakClock Clock
	SoakUntil time.Time
	// DeadlineRuns: time counts for the deadline now. The caller keeps the clock (see Clock.Run). DeadlineAt is when the
	// deadline passes if time goes on counting; zero: it does not count, or there is none.
	DeadlineRuns bool
	DeadlineAt   time.Time
	// DeadlineStoppedAt is when time stopped counting, if that was before now because nobody decided meanwhile. The caller
	// stops the clock at that instant. Zero: now.
	DeadlineStoppedAt time.Time
	// Closed: it is complete. The caller stores when that was first so.
	Closed bool
	// Soaking means that it is closed, and that its soak is not over.
	Soaking bool
}

// Missed is an opening that has passed without a start in a wave whose clusters wait.
type Missed struct {
	// Span of the opening.
	Span window.Span
	// Reason is one of the reasons of this package.
	Reason, Message string
}

// Waiting is a wait: why, since when and until when (law 17).
type Waiting struct {
	// Reason is one of the reasons of this package.
	Reason, Message string
	// Since is when it began. Zero: the caller knows (see Carry).
	Since time.Time
	// Until is when it ends by itself; zero: it ends by an event, or NeedsPerson.
	Until time.Time
	// NeedsPerson: it lasts until a person does something.
	NeedsPerson bool
	// Freeze is the name of the Freeze that causes it.
	Freeze string
}

// Carry fills in Since where it is missing: from the wait reported before if the reason is the same, else with now.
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
	// ID and Path as in Cluster.
	ID, Path string
	// Waiting is why.
	Waiting Waiting
}

// String is one line for logs: phase, reason, the current wave and the intents.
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
