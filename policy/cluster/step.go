// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Action is what to write to the management cluster.
type Action string

// The actions. Each is safe to repeat.
const (
	// None: nothing.
	None Action = "None"
	// TakeClaim writes our claim on the Cluster, if no valid one is there.
	TakeClaim Action = "TakeClaim"
	// ReleaseClaim gives the cluster back.
	ReleaseClaim Action = "ReleaseClaim"
	// SetPermission writes until when machines may begin.
	SetPermission Action = "SetPermission"
	// GrantOwner writes target, plan and holder on an owner.
	GrantOwner Action = "GrantOwner"
	// WithdrawOwner removes what GrantOwner wrote.
	WithdrawOwner Action = "WithdrawOwner"
	// ClearReleases takes the target's release off an owner and its machines, so that each is refreshed once more.
	ClearReleases Action = "ClearReleases"
	// RetireOwner takes off an owner what the existing controllers would obey. Store its release before.
	RetireOwner Action = "RetireOwner"
	// ReturnRelease gives an owner the release back that RetireOwner took off.
	ReturnRelease Action = "ReturnRelease"
	// Settle removes what is left of ours: plan and holder on owners, marks on machines that are not in flight, and the
	// permission.
	Settle Action = "Settle"
	// RefillPool removes the hold of a stopped pool, so that Cluster API replaces a machine that it has already deleted.
	RefillPool Action = "RefillPool"
	// DisownPools leaves the entries of deferred pools in spec.topology to the cluster owner.
	DisownPools Action = "DisownPools"
	// DeleteMachine deletes an outdated machine without a Node, which blocks the replacement of its control plane.
	DeleteMachine Action = "DeleteMachine"
)

// Step is the next thing to do for one cluster, and what to show meanwhile.
type Step struct {
	// Action to carry out now.
	Action Action
	// Owner that the action is about, as Owner.ID.
	Owner string
	// Machines that Settle clears, or that DeleteMachine deletes.
	Machines []string
	// Until is the instant that SetPermission writes, in whole seconds.
	Until time.Time

	// Checks is the point whose checks are to be evaluated now, if any.
	Checks policy.CheckPoint

	// Phase, Reason and Message of the cluster.
	Phase           policy.ClusterPhase
	Reason, Message string
	// WaitUntil is when the wait ends by time alone; zero: by an event, or see NeedsPerson.
	WaitUntil time.Time
	// NeedsPerson: it lasts until a person acts.
	NeedsPerson bool
	// CurrentMachine is the machine in flight, or the one that failed.
	CurrentMachine string
	// NextMachine is the one to look at while there is none: it failed, is next or is not proven. Where only a machine is
	// missing it is the owner that lacks it.
	NextMachine string
	// LastError is the last error that was reported.
	LastError string
	// Versions is the kubelet version reached per architecture, when Succeeded: the highest.
	Versions map[string]string

	// WorkAllowed: the time of progressDeadline counts (see Observation.Worked).
	WorkAllowed bool
	// Blocked: no machine can begin for a reason that is the cluster's own (see Observation.Blocked).
	Blocked bool
	// DeferralCounts: the time counts for which a request of the cluster's owner is honoured. The caller stores the
	// time of the first Step with it as Deferral.Since, and forgets it at the first without.
	DeferralCounts bool
	// AllProven: every machine is proven, in this look.
	AllProven bool
	// Starts: the action is the first write to this cluster. Store StartedAt before it is carried out (law 4).
	Starts bool
	// Rewrites: the action writes again what somebody else has taken off or changed.
	Rewrites bool
	// Stopped means that the intent is not Run, and that no further machine can start.
	Stopped bool
	// Settled: nothing of ours is on the management cluster. A cluster that is Pending or Deferred has then not begun: the
	// caller forgets StartedAt.
	Settled bool
	// Recheck is when to look again without an event; zero: never. Not after now: at once, when the action is carried
	// out and the status written. For every instant before Recheck the step is the same.
	Recheck time.Time
}

// CountBlocked keeps Observation.Blocked: it counts while the cluster is blocked, stands still while it is held or cannot be
// seen, and begins anew once machines can begin.
func (s Step) CountBlocked(c policy.Clock, now time.Time) policy.Clock {
	if !s.Blocked && s.Phase != policy.Holding {
		return policy.Clock{}
	}
	return c.Run(s.Blocked, now)
}

// Wait is how long to wait until Recheck: 0 without one, else at least a millisecond.
func (s Step) Wait(now time.Time) time.Duration {
	if s.Recheck.IsZero() {
		return 0
	}
	return max(s.Recheck.Sub(now), time.Millisecond)
}

// String is one line for logs.
func (s Step) String() string {
	text := fmt.Sprintf("%s(%s)", s.Phase, s.Reason)
	if s.Action != None {
		text += " do=" + string(s.Action)
	}
	if s.Owner != "" {
		text += " owner=" + s.Owner
	}
	if s.CurrentMachine != "" {
		text += " machine=" + s.CurrentMachine
	}
	return text
}

// progressing is a cluster on whose machines work goes on.
func progressing(reason, format string, args ...any) Step {
	return Step{Phase: policy.Progressing, Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// waiting is a wait without an end of its own.
func waiting(reason, format string, args ...any) policy.Waiting {
	return policy.Waiting{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Final reports whether a phase is never left again. Deferred is: the cluster goes back to Pending when the cause is
// gone.
func Final(p policy.ClusterPhase) bool { return p.Ended() && p != policy.Deferred }
