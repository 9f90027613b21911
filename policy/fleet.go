// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"time"

	"github.com/windlass-dev/windlass/policy/method"
	"github.com/windlass-dev/windlass/policy/window"
)

// Fleet is everything that a decision about one rollout depends on, as the hub's objects have it.
type Fleet struct {
	// Name of the rollout, for messages. May be empty.
	Name string
	// HealthAsOf is, by management cluster, the latest time at which the health of its clusters is known to have been current. If it is
	// nil, health is always current.
	HealthAsOf map[string]time.Time
	// Method with which its clusters are upgraded.
	Method method.Name
	// Committed: the plan is stored (law 15). Before that nothing starts.
	Committed bool
	// PlanReason and PlanMessage say why planning waits (see plan.Error). Empty: nothing is wrong.
	PlanReason, PlanMessage string
	// Paused: the policy says paused.
	Paused bool
	// UnknownField names fields of the policy that are not known. Until they are corrected nothing starts.
	UnknownField string
	// Stopped is Halted, Cancelled or Superseded as stored on the Rollout, with its reason and message. Empty: it is none.
	Stopped                       Phase
	StoppedReason, StoppedMessage string
	// Ended means that the end is stored. The phase cannot be decided again then, since its inputs may have changed or been deleted.
	Ended bool
	// ResumedAt is when a person continued the rollout after a halt: what had failed, vanished or moved until then no longer
	// halts it. Zero: nobody has.
	ResumedAt time.Time
	// Cancelled and Superseded are requested now.
	Cancelled, Superseded bool
	// Waves in order, canaries first.
	Waves []Wave
	// Clusters in plan order.
	Clusters []Cluster
	// Members are the management clusters by name. A cluster whose member is missing here does not start.
	Members map[string]Member
	// OtherActive counts clusters in flight in older Rollouts of the same policy.
	OtherActive int
	// BesideActive counts those in its Rollouts for other minor versions. They use the slots of waves, but not those of canaries.
	BesideActive int
	// Proven is the version per architecture that the canaries proved, as stored.
	Proven map[string]string
	// HasCanaries: the policy has canaries, some of which may have needed no upgrade.
	HasCanaries bool
	// OnMovedHalt: a cluster that ends on a version that no canary proved halts the rollout.
	OnMovedHalt bool

	// Calendars by key; Cluster.Calendars has the keys of those that apply to a cluster. One that is missing here is
	// closed (law 9).
	Calendars map[string]Calendar
	// Freezes that cover a cluster of the rollout, now or later (law 22).
	Freezes []Freeze
	// Approvals that name the rollout, in any order.
	Approvals []Approval
	// Digest of the plan and of the current settings. An approval is for one digest.
	Digest string
	// RequestedBy is who requested the change, whose own approval does not count. Empty: the policy does not say, so no approval
	// counts, since it could be theirs.
	RequestedBy string
	// RequesterOptional: approvals count without RequestedBy, as they did when a rollout of storage format 1 was planned.
	RequesterOptional bool
	// Caveat is what approvers must know about how an earlier policy has verified the version; usually empty.
	Caveat string
	// RequestedBefore are those who requested an earlier version of it. Their approvals do not count either.
	RequestedBefore []string
	// Blocked says why its version must not be installed; empty if it may.
	Blocked string
	// CatalogHold pauses the rollout while its catalog does not offer its version; nil if it does.
	CatalogHold *Waiting
	// CheckRules are the checks of the policy. WaveChecks are the runs before each wave, by its name.
	CheckRules []CheckRule
	WaveChecks map[string][]Check
	// Limits over all waves, besides those of waves and members.
	Limits []Limit
	// ReserveBudget: clusters in flight count against the failure budget as if they would fail (law 6).
	ReserveBudget bool
	// Unreachable says how clusters are treated whose member does not answer (law 14).
	Unreachable Unreachable
	// CatchUpFor is how long catch-up may start clusters after the last wave. Zero: without limit.
	CatchUpFor time.Duration
	// LastWaiting is what was last reported as Decision.Waiting; nil: nothing.
	LastWaiting *Waiting
}

// Calendar is one maintenance calendar.
type Calendar struct {
	// Name of the MaintenanceCalendar.
	Name string
	// Hours it is open; nil: it cannot be used, so it is closed, and Message says why.
	Hours   *window.Calendar
	Message string
}

// Freeze stops starts for a time (law 22).
type Freeze struct {
	// Name, Reason and author, for messages.
	Name, Reason, By string
	// From is included, Until is not. Zero From: it has always been in force; zero Until: until it is deleted.
	From, Until time.Time
	// Created is when it was created: before that it stopped nothing. Zero: not known.
	Created time.Time
	// NewClustersOnly: clusters that have begun may go on to their next machine (effect NoNewClusters).
	NewClustersOnly bool
	// All: it covers every cluster of the rollout; else those whose IDs are in Clusters.
	All      bool
	Clusters map[string]bool
}

// Approval is the decision of one person about one wave.
type Approval struct {
	// Name of the Approval; By is its author.
	Name, By string
	// Wave and Digest that it is for.
	Wave, Digest string
	// Rejected: the author rejects the wave, for this Reason.
	Rejected bool
	Reason   string
	// At is when it was created; ExpiresAt ends it, zero: never.
	At, ExpiresAt time.Time
	// Verified: the API server has checked that By created it.
	Verified bool
}

// Limit limits the clusters in flight per group: per management cluster, or per value of a label. All rollouts count.
type Limit struct {
	// Label whose values are the groups; empty: management clusters are.
	Label string
	// Max clusters in flight in one group. Less than 1 counts as 1.
	Max int
	// Elsewhere counts, by group, clusters in flight of other rollouts.
	Elsewhere map[string]int
}

// Unreachable says how clusters are treated whose member does not answer (law 14). Those that have not begun are
// treated by their own controller, which reports them as Deferred, Pending or Failed.
type Unreachable struct {
	// Grace is the time after which a cluster in flight gives the slot of its wave back.
	Grace time.Duration
	// MaxUnknown is how many clusters in flight may be out of sight before nothing starts any more. Negative: as many as
	// MaxConcurrency of the current wave.
	MaxUnknown int
}

// Wave is one wave as committed.
type Wave struct {
	// Name, unique in the rollout.
	Name string
	// Canary: this is the wave of canaries.
	Canary bool
	// Planned is how many clusters it has to upgrade.
	Planned int
	// MaxConcurrency and MaxFailures are counts. A MaxConcurrency of less than 1 counts as 1.
	MaxConcurrency, MaxFailures int
	// StartedAt is when its first cluster began; zero: none has.
	StartedAt time.Time
	// CatchUp: this is the last wave, which the hub adds. Clusters that had not ended when their wave closed belong to it.
	CatchUp bool
	// Approvals of different people that each start needs, as the policy says. 0: none.
	Approvals int
	// MinApprovals is how many the management cluster MinApprovalsOf asks for, whatever the policy says. Of those with
	// clusters in the wave it is the one that asks for most.
	MinApprovals   int
	MinApprovalsOf string
	// Soak is how long the clusters must stay healthy after the last success before the next wave begins (law 8).
	// SoakClock is how long they have been, as stored.
	Soak      time.Duration
	SoakClock Clock
	// Promoted: a person has ended the soak.
	Promoted bool
	// Deadline limits the time in which work was allowed in the wave (law 13), 0: no limit. DeadlineClock is that time, as
	// stored.
	Deadline      time.Duration
	DeadlineClock Clock
	// DeadlineContinue: after the deadline the next wave may begin, and clusters that have not begun go to catch-up; else
	// the rollout halts.
	DeadlineContinue bool
	// FirstAlone: until one of its clusters has succeeded, only one begins.
	FirstAlone bool
	// ClosedAt is when it was complete, as stored. Clusters that join or come back later go to catch-up. Zero: it is open.
	ClosedAt time.Time
}

// Cluster is one planned cluster of the rollout.
type Cluster struct {
	// ID is the name of its ClusterUpgrade; Path is what people write, "mgmt-a/shop/eu-1"; Member is its management
	// cluster.
	ID, Path, Member string
	// Wave is an index into Fleet.Waves.
	Wave int
	// Intent as last written by the hub. Empty counts as Wait.
	Intent Intent
	// ReleasingSlot: Intent went back to Wait and the cluster's controller has not confirmed it yet, so the slot is still
	// taken (law 4).
	ReleasingSlot bool
	// Phase, Reason and Message as reported. An empty phase counts as Pending.
	Phase           ClusterPhase
	Reason, Message string
	// Since is when Reason began. Until is when it ends by itself; zero: not known. NeedsPerson: it lasts until a person
	// does something.
	Since, Until time.Time
	NeedsPerson  bool
	// LastError is the last error that k8sd or the engine reported.
	LastError string
	// Retries counts how often a person had it tried again.
	Retries int
	// Skip: a person left it out.
	Skip bool
	// Urgent: a person had it upgraded next, whatever its wave; nil: nobody has.
	Urgent *Urgent
	// Action is the name of the last action about it.
	Action string
	// Versions is the kubelet version reached per architecture, when Succeeded.
	Versions map[string]string
	// EndedAt is when it reached its last phase.
	EndedAt time.Time
	// Settled: everything that the hub wrote for it on the member is removed. Until then an ended cluster keeps its slot.
	Settled bool
	// NotAfter of its intent, as last written; zero: none.
	NotAfter time.Time
	// Calendars that apply to it, as keys of Fleet.Calendars; none: any time.
	Calendars []string
	// Groups in which it counts, one for each of Fleet.Limits.
	Groups []string
	// Work that is left, in the order in which it is done.
	Work []Work
	// Health of the cluster now, and since when.
	Health      Health
	HealthSince time.Time
	// Checks are its runs during the soak, once it has succeeded, and its Finally runs, once it has started.
	Checks []Check
	// Rival is a rollout of higher priority that will upgrade this cluster first; nil: none.
	Rival *Rival
	// LastProgressAt is when a machine of it last ended; zero: none has.
	LastProgressAt time.Time
}

// Urgent is a cluster that is upgraded next.
type Urgent struct {
	// Until is when that ends, unless the cluster has begun.
	Until time.Time
	// AnyTime: it waits for no calendar. Unfrozen: it waits for no Freeze.
	AnyTime, Unfrozen bool
	// Unchecked means that it does not wait for checks.
	Unchecked bool
}

// Work is machines of one role.
type Work struct {
	// Machines left to upgrade, and how many at once. AtOnce of less than 1 counts as 1.
	Machines, AtOnce int
	// Each is how long one takes: the p90 of this cluster and role from 3 samples, else of the rollout from 5, else what
	// is expected, else the machine's timeout (law 10).
	Each time.Duration
	// Whole: it is no machine but a whole control plane, which Cluster API replaces without a pause. WorkersWithin is how long after its
	// end the first worker may have to wait for an opening; 0: for ever.
	Whole         bool
	WorkersWithin time.Duration
	// Pool means that the whole is a MachinePool instead.
	Pool bool
}

// Health of a cluster. The zero value is HealthUnknown.
type Health string

// The healths of a cluster.
const (
	Healthy       Health = "True"
	Unhealthy     Health = "False"
	HealthUnknown Health = ""
)

// Rival is another rollout that would upgrade the same cluster.
type Rival struct {
	// Rollout is "<namespace>/<name>"; Priority is that of its policy.
	Rollout  string
	Priority int
}

// Member is one management cluster.
type Member struct {
	// Ready: it answers, and has what the hub needs. Reason, Message and Since say why it is not.
	Ready           bool
	Reason, Message string
	Since           time.Time
	// NeverAnswered: so its silence says nothing about the hub.
	NeverAnswered bool
	// Upgrade: the hub may write to it. If it is Ready, Message says why not.
	Upgrade bool
	// MaxConcurrentClusters limits its clusters in flight, over all policies. 0: no limit.
	MaxConcurrentClusters int
	// Active counts its clusters in flight over all policies and rollouts, this one included.
	Active int
}
