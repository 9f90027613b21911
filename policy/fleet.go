// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"time"

	"github.com/windlass-dev/windlass/policy/window"
)

// Fleet holds all inputs for a decision about one rollout, as read from the hub's objects.
type Fleet struct {
	// Name is the optional name of the rollout, for use in messages.
	Name string
	// HealthAsOf is, by management cluster, the latest time at which the health of its clusters is known to have been current. If it is
	// nil, health is always current.
	HealthAsOf map[string]time.Time
	// Method is the upgrade method.
	Method Method
	// Committed means that the plan is stored. No cluster starts before that (invariant "Fixed membership").
	Committed bool
	// PlanReason and PlanMessage are set if planning is blocked (see plan.Error).
	PlanReason, PlanMessage string
	// Paused is spec.paused of the policy.
	Paused bool
	// UnknownField describes the unknown fields of the policy, if any. They pause the rollout.
	UnknownField string
	// Stopped is the stored phase of the Rollout if that is Halted, Cancelled or Superseded, and is otherwise empty.
	Stopped                       Phase
	StoppedReason, StoppedMessage string
	// Ended means that the Rollout is stored as ended. Its phase cannot be recomputed, because the inputs may have changed or
	// been deleted.
	Ended bool
	// ResumedAt is when a user last resumed the rollout, if ever. Earlier failures, cluster removals and target moves no longer
	// halt it.
	ResumedAt time.Time
	// Cancelled and Superseded request a transition to the phase of the same name.
	Cancelled, Superseded bool
	// Waves are in rollout order, with the canaries first.
	Waves []Wave
	// Clusters are in plan order.
	Clusters []Cluster
	// Members are the management clusters by name. A cluster does not start if its management cluster is missing.
	Members map[string]Member
	// OtherActive counts the clusters in progress in older Rollouts of the same policy.
	OtherActive int
	// BesideActive counts the clusters in progress in the policy's Rollouts for other minor versions. They occupy slots in every
	// wave except the canary wave.
	BesideActive int
	// Verified is the stored version that the canaries verified, by architecture.
	Verified map[string]string
	// HasCanaries means that the policy has canaries, even if they needed no upgrade.
	HasCanaries bool
	// Trials are the gates of a cluster that is the first to install an artifact, and Artifacts is the stored evidence.
	Trials    Trials
	Artifacts []ArtifactState
	// Recovers means that the policy has recovery: Automatic.
	Recovers bool
	// RaisesMinor means that the plan takes a cluster to another minor version.
	RaisesMinor bool `json:",omitempty"`
	// OnMovedHalt halts the rollout if a cluster reaches a version that no canary verified.
	OnMovedHalt bool

	// Calendars holds the calendars that Cluster.Calendars refers to. A missing calendar is closed
	// (invariant "Windows before each start").
	Calendars map[string]Calendar
	// Freezes are the Freezes that cover any cluster of the rollout, now or later (invariant "Every stop counts").
	Freezes []Freeze
	// Approvals are the Approvals that refer to the rollout, in any order.
	Approvals []Approval
	// Digest identifies the plan and the current settings. An approval is valid for one digest.
	Digest string
	// RequestedBy is the user who requested the change and therefore cannot approve it. If it is empty no approval counts,
	// because any approver could be the requester.
	RequestedBy string
	// RequesterOptional lets approvals count without RequestedBy, for rollouts that were planned with storage format 1.
	RequesterOptional bool
	// Caveat is an optional warning for approvers about how an earlier policy verified the version.
	Caveat string
	// RequestedBefore lists the requesters of earlier versions of the change. Their approvals do not count either.
	RequestedBefore []string
	// Blocked explains why the version must not be installed. It is empty if the version is allowed.
	Blocked string
	// CatalogHold is set while the catalog does not offer the version, and pauses the rollout. A suspension without RequiresAction
	// leaves the required action to another policy.
	CatalogHold *Waiting
	// ChannelKnownUntil is when the last read of the snap store is too old to show what a channel installs. Zero means never.
	ChannelKnownUntil time.Time
	// CheckRules are the checks of the policy. WaveChecks are the BeforeWave runs, by wave name.
	CheckRules []CheckRule
	WaveChecks map[string][]Check
	// Limits apply across waves, in addition to the limits of waves and management clusters.
	Limits []Limit
	// Changing are the clusters of the namespace whose machines are being replaced although no upgrade has a slot for them. They count
	// against Limits and Member.MaxConcurrentClusters.
	Changing []ChangingCluster
	// ReserveBudget counts clusters in progress against the failure budget, as if they had failed (invariant "Failure budget").
	ReserveBudget bool
	// Unreachable configures the handling of unreachable management clusters.
	Unreachable Unreachable
	// CatchUpFor is how long deferred clusters may start after the last regular wave. Zero means no limit.
	CatchUpFor time.Duration
	// DeferralMax is how long the request of a cluster owner is honored. Only predictions read it.
	DeferralMax time.Duration
	// LastWaiting is the most recently reported Decision.Waiting, if any.
	LastWaiting *Waiting
	// OthersAwaitCatchUp means that the policy upgrades clusters that are not in the plan as soon as the rollout has ended.
	OthersAwaitCatchUp bool
	// Expedite is set if an Expedite action concerns the rollout.
	Expedite Expedite
	// LacksFix is set if the release of a minor upgrade may lack an expedited fix. The rollout then only finishes its clusters in progress.
	LacksFix *Waiting
	// ProposalInSlot is set if the proposal of a minor upgrade takes a slot that this patch may need. Until is when it is withdrawn.
	ProposalInSlot *Waiting
}

// NoCalendar is the key in Fleet.Calendars for the clusters that need a calendar and have none. No object can have that name.
const NoCalendar = "/none"

// Calendar is one maintenance calendar.
type Calendar struct {
	// Name is the name of the MaintenanceCalendar.
	Name string
	// Hours defines when the calendar is open. If it is nil, the calendar is unusable and therefore closed, and Message gives
	// the cause.
	Hours   *window.Calendar
	Message string
}

// Freeze prevents upgrades from starting during a period (invariant "Every stop counts").
type Freeze struct {
	// Name, Reason and By, the author, appear in messages.
	Name, Reason, By string
	// From is inclusive and Until is exclusive. A zero value leaves that end of the period open.
	From, Until time.Time
	// Created is the creation time, if known. The Freeze had no effect before it.
	Created time.Time
	// NewClustersOnly lets clusters in progress continue with their next machine (effect NoNewClusters).
	NewClustersOnly bool
	// All means that the Freeze covers every cluster of the rollout. Otherwise it covers the IDs in Clusters.
	All      bool
	Clusters map[string]bool
	// Named are the entries of Clusters that the Freeze lists by name. Each is an exception for one cluster, like a deferral by its owner.
	Named map[string]bool
}

// Approval is one user's approval or rejection of a wave.
type Approval struct {
	// Name is the name of the Approval, and By is its author.
	Name, By string
	// Wave and Digest identify the wave and the plan that it applies to.
	Wave, Digest string
	// Rejected means that the author rejects the wave for the given Reason.
	Rejected bool
	Reason   string
	// Kept marks a rejection that has already counted. It keeps counting with another digest, and in a wave that needs no approval.
	Kept bool
	// At is the creation time. ExpiresAt is zero if the Approval does not expire.
	At, ExpiresAt time.Time
	// Verified means that the API server has checked that By created the Approval.
	Verified bool
}

// Limit caps the clusters in progress per management cluster or per label value, across all rollouts.
type Limit struct {
	// Label is the label by which clusters are grouped. If empty, they are grouped by management cluster.
	Label string
	// Max is the maximum number of clusters in progress per group. Values below 1 count as 1.
	Max int
	// Elsewhere counts the clusters in progress in other rollouts, by group.
	Elsewhere map[string]int
	// Broken has the paths of the clusters that an upgrade has broken and that are not in progress, by group. They count too.
	Broken map[string][]string
	// Overdue is the same for those whose proposal has released its slot, and can still be merged.
	Overdue map[string][]string
}

// ChangingCluster has the same fields as a Cluster.
type ChangingCluster struct {
	Path, Member string
	Groups       []string
}

// Unreachable configures the handling of clusters in progress whose management cluster is unreachable
// (invariant "Isolated outages"). The upgrade controller handles clusters that have not started, and reports them as
// Deferred, Pending or Failed.
type Unreachable struct {
	// Grace is how long an unreachable cluster keeps its slot in the wave.
	Grace time.Duration
	// MaxUnknown is how many clusters in progress may be unreachable before further starts are blocked. A negative value means
	// the MaxConcurrency of the current wave.
	MaxUnknown int
}

// Wave is one wave of the committed plan.
type Wave struct {
	// Name is unique in the rollout.
	Name string
	// Canary is true for the canary wave.
	Canary bool
	// Planned is the number of clusters to upgrade.
	Planned int
	// MaxConcurrency and MaxFailures are counts. A MaxConcurrency of less than 1 counts as 1.
	MaxConcurrency, MaxFailures int
	// StartedAt is when the first cluster started, or zero if none has.
	StartedAt time.Time
	// CatchUp is true for the final wave that the hub appends. It receives the clusters that were unfinished when their wave
	// closed.
	CatchUp bool
	// Approvals is the number of distinct approvers that the policy requires for each start.
	Approvals int
	// ApprovalsLowered means that the policy has been edited to require fewer, which applies from the next rollout.
	ApprovalsLowered bool
	// MinApprovals is the highest minApprovals among the wave's management clusters, and applies regardless of the policy.
	// MinApprovalsOf names the management cluster that requires it.
	MinApprovals   int
	MinApprovalsOf string
	// Soak is how long the clusters must stay healthy after the last success before the next wave starts
	// (invariant "Continuous soak"). SoakClock is the stored progress of the soak.
	Soak      time.Duration
	SoakClock Clock
	// Promoted means that a user ended the soak early.
	Promoted bool
	// Deadline limits the time during which work is allowed in the wave (invariant "Every level has a deadline"). Zero means no
	// limit. DeadlineClock is the stored time used so far.
	Deadline      time.Duration
	DeadlineClock Clock
	// DeadlineContinue lets the next wave start after the deadline, and moves unfinished clusters to the catch-up wave.
	// Otherwise a missed deadline halts the rollout.
	DeadlineContinue bool
	// ClosedAt is the stored completion time, or zero while the wave is open. Clusters that join or recover later move to the
	// catch-up wave.
	ClosedAt time.Time
}

// Cluster is one planned cluster of the rollout.
type Cluster struct {
	// ID is the name of the ClusterUpgrade. Path is the user-facing name, such as "mgmt-a/shop/eu-1". Member is the name of the
	// management cluster.
	ID, Path, Member string
	// Wave is an index into Fleet.Waves.
	Wave int
	// Artifact names what the cluster installs: the version, with the values that apply to it.
	Artifact string
	// Lookup is how providers find its node images, as JoinLookups returns it. The artifact needs a trial for each lookup.
	Lookup string
	// Coverage lists the kinds of machines that it has, or had at its start.
	Coverage Coverage `json:",omitempty"`
	// EmptyPool pauses its soak.
	EmptyPool EmptyPool `json:",omitzero"`
	// ByRevision means that it installs snap revisions. Otherwise ChannelMoved describes the other release that its channel has now, if any.
	ByRevision   bool
	ChannelMoved string
	// Trial means that it was started to try its artifact, so that it also has the gates of the canaries.
	Trial bool
	// Repair means that the upgrade is meant to end a fault of the cluster, so it starts although that is unhealthy. Only predictions read it.
	Repair bool
	// Changed means that a node group may have been given the target.
	Changed bool
	// Failures counts its failures in the policy's earlier rollouts since its last success.
	Failures int
	// NoWitness means that it has a fault that no release has caused, so it goes first only if no other cluster can.
	NoWitness bool
	// LocalFailureSince is the time of its first local failure since a machine was last upgraded, or zero.
	LocalFailureSince time.Time
	// Intent is the intent that the hub last wrote. An empty value means Wait.
	Intent Intent
	// ReleasingSlot means that the upgrade controller has not yet confirmed a return to Wait, so the slot is still occupied
	// (invariant "Intent before effect").
	ReleasingSlot bool
	// Phase, Reason and Message are reported by the upgrade controller. An empty phase means Pending.
	Phase           ClusterPhase
	Reason, Message string
	// Fault is Message without its advice. It may be empty.
	Fault string `json:",omitempty"`
	// OwnerReason is why its owner defers it, if known.
	OwnerReason string `json:",omitempty"`
	// Since is when Reason was first reported, and Until is when it expires, if known. RequiresAction means that user action is
	// required.
	Since, Until   time.Time
	RequiresAction bool
	// LastError is the last error that k8sd or the engine reported.
	LastError string
	// Starts counts how often the cluster has started its checks.
	Starts int
	// Retries counts how often a user has retried the cluster.
	Retries int
	// Skip means that a user skipped the cluster.
	Skip bool
	// RolledBack means that another rollout returns the cluster to its previous image, or has done so.
	RolledBack bool
	// Urgent is set if an UpgradeNow action named the cluster.
	Urgent *Urgent
	// LeftMinor means that it is Ineligible or Reverted because another rollout has taken it to a later minor version.
	LeftMinor bool
	// PastMinor means that it is healthy, and that all its machines run a later minor version than the target, whoever has installed that.
	PastMinor bool
	// Others is how other policies constrain its upgrade.
	Others OtherPolicies
	// AnyTime is the stored result of Expedite.BypassesCalendars.
	AnyTime bool
	// Action is the name of the last action that was applied to the cluster.
	Action string
	// Versions is the kubelet version reached per architecture, when Succeeded.
	Versions map[string]string
	// EndedAt is when it reached its last phase.
	EndedAt time.Time
	// Settled means that the hub has cleaned up in the management cluster. Until then, an ended cluster keeps its slot.
	Settled bool
	// PendingCommit means that a GitOps tool may still apply a commit of this upgrade, which is therefore not settled.
	PendingCommit bool
	// Review is the state of its proposal, if people merge its commit.
	Review Review
	// NotAfter is the start deadline that was last written with the intent, if any.
	NotAfter time.Time
	// Calendars are keys of Fleet.Calendars. If empty, the cluster may be upgraded at any time.
	Calendars []string
	// Groups holds the cluster's group for each of Fleet.Limits.
	Groups []string
	// Manages names the management clusters whose controllers run in this cluster: Cluster API, or the hub for all of them.
	Manages []string
	// Work is the remaining work, in upgrade order.
	Work []Work
	// Health is the current health, and HealthSince is when it last changed.
	Health      Health
	HealthSince time.Time
	// Removed means that the cluster has left the inventory, so its health stays unknown. That also holds if it is Reverted: another
	// client has undone its successful upgrade.
	Removed, Reverted bool
	// Unselected means that it is Removed because it has left the policy before its start.
	Unselected bool `json:",omitempty"`
	// Regained means that a Reverted cluster runs its artifact again. It stays Reverted until the caller has stored since when.
	Regained bool
	// PausedSince is set while the Cluster is paused. Otherwise UnpausedAt is when its last pause ended, if that is known.
	PausedSince, UnpausedAt time.Time
	// Checks are its runs during the soak, once it has succeeded, and its Finally runs, once it has started.
	Checks []Check
	// Rival is set if a rollout of higher priority will upgrade this cluster first.
	Rival *Rival
	// LastProgressAt is when a machine last finished, or zero if none has.
	LastProgressAt time.Time
}

// Urgent holds the settings of an UpgradeNow action for one cluster.
type Urgent struct {
	// Until is when the action expires, unless the cluster has started.
	Until time.Time
	// AnyTime bypasses calendars, and Unfrozen bypasses Freezes.
	AnyTime, Unfrozen bool
	// Unchecked bypasses checks.
	Unchecked bool
}

// Work describes the remaining machines of one role.
type Work struct {
	// Machines is the number left to upgrade, and AtOnce is their concurrency. An AtOnce below 1 counts as 1.
	Machines, AtOnce int
	// Each is the estimated duration per machine (invariant "Stop between machines"). It is the first available of: the p90 for
	// this cluster and role (at least 3 samples), the p90 for the rollout (at least 5 samples), the expected duration, and the
	// machine timeout.
	Each time.Duration
	// Unmeasured means that Each is only the timeout, which most machines stay far below.
	Unmeasured bool
	// Whole means that the unit of work is an entire control plane, which Cluster API replaces without pausing. WorkersWithin
	// limits how long the first worker may then wait for a maintenance window. Zero means no limit.
	Whole         bool
	WorkersWithin time.Duration
	// InOneWindow, in the first item, lets the cluster start only if all its work fits into the window, provided that it fits into any.
	InOneWindow bool
	// Pool means that the unit described by Whole is a MachinePool.
	Pool bool
	// Sync is the part of Each that a GitOps tool may take to apply a commit, before the first machine starts.
	Sync time.Duration
}

// Health is the health status of a cluster. The zero value is HealthUnknown.
type Health string

// These are the health statuses.
const (
	Healthy       Health = "True"
	Unhealthy     Health = "False"
	HealthUnknown Health = ""
)

// Rival is another rollout that would upgrade the same cluster.
type Rival struct {
	// Rollout is "<namespace>/<name>"; Priority is spec.priority of its policy.
	Rollout  string
	Priority int
	// From is when it starts to go first, if that is later: when its next maintenance window opens, or a review times out.
	From time.Time
	// IsPatch means that it is a patch for which a minor upgrade withdraws its proposal. Priority then does not count.
	IsPatch bool
}

// Member is one management cluster.
type Member struct {
	// Ready means that the management cluster is reachable and meets the hub's prerequisites. Otherwise Reason, Message and
	// Since describe the problem.
	Ready           bool
	Reason, Message string
	Since           time.Time
	// NeverAnswered means that it has never been reachable, so its outage is no sign that the hub is isolated.
	NeverAnswered bool
	// Upgrade means that the hub has write access. If it is false while Ready is true, Message gives the cause.
	Upgrade bool
	// MaxConcurrentClusters limits its clusters in progress across all policies. Zero means no limit.
	MaxConcurrentClusters int
	// Active counts its clusters in progress across all rollouts, including this one.
	Active int
	// HostsElsewhere counts the clusters in progress in other rollouts that have it in Cluster.Manages.
	HostsElsewhere int
}
