// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"slices"

	"github.com/windlass-dev/windlass/policy/version"
)

// Reason is why something waits, or is in its phase, with all that depends on that. Each is declared once, in this
// file; the tables of docs/status.md are generated from it.
type Reason struct {
	// Name as statuses show it.
	Name string
	// Of is whose reason it is.
	Of Subject
	// Ends says how a wait for it ends. Empty: it is no wait.
	Ends End
	// Means is its line in the docs: what it means, and what to do.
	Means string
	// Traits that it has.
	Traits []Trait
}

// Subject is whose reasons stand in one table of docs/status.md.
type Subject string

// The subjects.
const (
	OfPlanning   Subject = "planning"
	OfRollout    Subject = "rollout"
	OfCluster    Subject = "cluster"
	OfIneligible Subject = "ineligible"
	OfUpgrade    Subject = "upgrade"
)

// End is how a wait ends, as UNTIL shows it.
type End string

// The ends of a wait.
const (
	// NoWait: nothing is waited for.
	NoWait End = ""
	// AtInstant: by itself, at an instant that is known.
	AtInstant End = "instant"
	// ByEvent: by another event that the hub watches for.
	ByEvent End = "event"
	// ByPerson: only when a person does something.
	ByPerson End = "act"
)

// Trait is what decisions and reports make of a reason.
type Trait int

// The traits.
const (
	// ReleasesSlot: a cluster that waits for it gives its slot back, so that others of its wave go on: at once if nothing was
	// granted to it, else after ten minutes.
	ReleasesSlot Trait = iota
	// ShowsAtWork: whether it still holds is only seen when the cluster is tried again.
	ShowsAtWork
	// Idle: the rollout begins nothing for as long, so that one of lower priority need not wait for it.
	Idle
	// Routine: every rollout waits for it now and then, so that it is no news.
	Routine
)

var declared = struct {
	all   []Reason
	index map[string]int
}{index: map[string]int{}}

// declare adds a reason, and returns its name.
func declare(of Subject, name string, ends End, means string, traits ...Trait) string {
	declared.index[name] = len(declared.all)
	declared.all = append(declared.all, Reason{name, of, ends, means, traits})
	return name
}

// Reasons are all that are declared, in the order of the docs.
func Reasons() []Reason { return slices.Clone(declared.all) }

// ReasonIs reports whether a reason has a trait.
func ReasonIs(reason string, t Trait) bool {
	i, found := declared.index[reason]
	return found && slices.Contains(declared.all[i].Traits, t)
}

// NeedsPerson reports whether a wait for this reason lasts until a person does something.
func NeedsPerson(reason string) bool {
	i, found := declared.index[reason]
	return found && declared.all[i].Ends == ByPerson
}

// Why planning waits. Nothing has started, and nothing will before that is put right.
var (
	ReasonPlanning            = declare(OfPlanning, "Planning", ByEvent, "the plan is not committed yet")
	ReasonInventoryIncomplete = declare(OfPlanning, "InventoryIncomplete", ByEvent,
		"clusters of a management cluster, or a selected one, have not been read yet; it goes on by itself")
	ReasonInvalid = declare(OfPlanning, "Invalid", ByPerson,
		"a field of the policy cannot be read or has no effect; the message names it and a value that works")
	ReasonNoClusters = declare(OfPlanning, "NoClusters", ByPerson,
		"the policy selects no cluster, or none that the target suits: change `clusters` or `target`")
	ReasonClusterNotFound = declare(OfPlanning, "ClusterNotFound", ByPerson,
		"a name in `clusters`, `canaries` or `waves` matches no selected cluster, or no canary is named: correct it, or say "+
			"`canaries: {none: true}`")
	ReasonCanaryIneligible = declare(OfPlanning, "CanaryIneligible", ByPerson,
		"the target does not suit a canary: choose another canary, or another target")
	ReasonClustersInNoWave = declare(OfPlanning, "ClustersInNoWave", ByPerson,
		"selected clusters are in no wave: add a wave with `rest: true`, or select fewer clusters")
)

// Why a rollout is in its phase.
var (
	ReasonProgressing = declare(OfRollout, "Progressing", ByEvent, "clusters are being upgraded, or wait for their turn")
	ReasonCatchingUp  = declare(OfRollout, "CatchingUp", ByEvent,
		"every wave is complete; clusters that were deferred are being upgraded")
	ReasonPaused       = declare(OfRollout, "Paused", ByPerson, "the policy says `paused: true`")
	ReasonUnknownField = declare(OfRollout, "UnknownField", ByPerson,
		"the policy has a field that is not known, misspelt perhaps; the message names it")
	ReasonSucceeded            = declare(OfRollout, "Succeeded", NoWait, "every wave is complete")
	ReasonNothingToDo          = declare(OfRollout, "NothingToDo", NoWait, "no selected cluster needed this target")
	ReasonFailuresWithinBudget = declare(OfRollout, "FailuresWithinBudget", NoWait,
		"every wave is complete; some clusters failed, and `maxFailures` allows that")
	ReasonClustersNotUpgraded = declare(OfRollout, "ClustersNotUpgraded", NoWait,
		"every wave is complete and `catchUp.until` is over; some deferred clusters were never upgraded")
	ReasonCancelled  = declare(OfRollout, "Cancelled", NoWait, "a person ended it")
	ReasonSuperseded = declare(OfRollout, "Superseded", NoWait, "the policy has a newer target")
)

// Why a rollout is Halted.
var (
	ReasonCanaryFailed = declare(OfRollout, "CanaryFailed", ByPerson,
		"Halted: a canary failed or turned out ineligible. No other cluster was touched")
	ReasonCanaryRemoved  = declare(OfRollout, "CanaryRemoved", ByPerson, "Halted: a canary no longer exists")
	ReasonCanaryTimedOut = declare(OfRollout, "CanaryTimedOut", ByPerson,
		"Halted: the canaries did not finish before their deadline")
	ReasonFailureBudgetExceeded = declare(OfRollout, "FailureBudgetExceeded", ByPerson,
		"Halted: more clusters of a wave failed than `maxFailures` allows")
	ReasonTargetMoved = declare(OfRollout, "TargetMoved", ByPerson,
		"Halted: a cluster ended on a version that no canary proved. The channel has moved meanwhile")
	ReasonDeadlineExceeded = declare(OfRollout, "DeadlineExceeded", ByPerson,
		"Halted: a wave did not finish before its deadline")
	ReasonNothingProven = declare(OfRollout, "NothingProven", ByPerson,
		"Halted: a wave ended, and this rollout has upgraded none of its clusters. If all were brought to the target by somebody "+
			"else, `windlass resume` accepts that")
	ReasonRetrying = declare(OfRollout, "Retrying", ByEvent,
		"Halted: clusters are tried again, and no other begins; the rollout continues by itself when they have succeeded")
)

// Why a wave's next cluster does not start.
var (
	ReasonWaitingForWave = declare(OfRollout, "WaitingForWave", ByEvent, "an earlier wave is not complete", Routine)
	ReasonMaxConcurrency = declare(OfRollout, "MaxConcurrency", ByEvent,
		"as many clusters are in flight as a limit allows: `maxConcurrency` of the wave, `maxConcurrentClusters` of the "+
			"management cluster, or one of `limits`; the message says which", Routine)
	ReasonBudgetReserved = declare(OfRollout, "BudgetReserved", ByEvent,
		"`failureBudget: Reserved`, and if all that is in flight failed, one more failure would exceed `maxFailures`")
	ReasonReleasingSlot = declare(OfRollout, "ReleasingSlot", ByEvent,
		"an earlier start of the cluster is being taken back; then it may start again", Routine)
	ReasonHigherPriorityRollout = declare(OfRollout, "HigherPriorityRollout", ByEvent,
		"the rollout of a policy with higher priority, or of an older one with the same, upgrades the cluster first")
	ReasonNoSuccessYet = declare(OfRollout, "NoSuccessYet", ByEvent,
		"no cluster of the wave has succeeded, so no later wave begins; look at the clusters that the message names")
	ReasonCanaryDeferred = declare(OfRollout, "CanaryDeferred", ByPerson,
		"a canary was deferred, so nothing else starts", Idle)
	ReasonPlanIncomplete = declare(OfRollout, "PlanIncomplete", ByPerson,
		"a ClusterUpgrade of the plan was deleted, so limits cannot be counted: `windlass cancel`, then `windlass restart`")
	ReasonMaxUnknown = declare(OfRollout, "MaxUnknown", ByEvent,
		"more clusters in flight cannot be seen than `unreachable.maxUnknown` allows")
	ReasonHubIsolated = declare(OfRollout, "HubIsolated", ByEvent,
		"more than half of the management clusters stopped answering at once: the hub itself seems to be cut off")
	ReasonSoaking = declare(OfRollout, "Soaking", AtInstant,
		"the wave before is watched for its `soakDuration`", Idle)
	ReasonSoakStopped = declare(OfRollout, "SoakStopped", ByEvent,
		"a cluster of the wave before is not healthy (the soak begins again) or cannot be seen (it stops meanwhile)", Idle)
	ReasonAwaitingApproval = declare(OfRollout, "AwaitingApproval", ByPerson,
		"the wave needs more approvals: create an Approval with the digest that the Rollout shows")
	ReasonApprovalRejected = declare(OfRollout, "ApprovalRejected", ByPerson,
		"a person rejected the wave; the message says who, and why")
)

// Why no machine may begin now: calendars and Freezes.
var (
	ReasonWindowClosed = declare(OfRollout, "WindowClosed", AtInstant,
		"a maintenance calendar that applies is closed; UNTIL is the next opening that is long enough", Idle, Routine)
	ReasonNotEnoughTimeLeft = declare(OfRollout, "NotEnoughTimeLeft", AtInstant,
		"the calendars are open, but not for long enough for a machine; UNTIL is the next opening that is", Idle, Routine)
	ReasonWindowTooShort = declare(OfRollout, "WindowTooShort", ByPerson,
		"no opening within a year is a minute longer than one machine takes: make the windows longer, or "+
			"`machine.expected` shorter", Idle)
	ReasonWorkersTooLate = declare(OfRollout, "WorkersTooLate", AtInstant,
		"the workers could not follow the control plane within `upgrade.workersWithin`. UNTIL is the next window that suits both, or "+
			"`act`: make the windows or `workersWithin` longer", Idle, Routine)
	ReasonCalendarInvalid = declare(OfRollout, "CalendarInvalid", ByPerson,
		"a calendar does not exist, cannot be read or lacks the cluster's time zone, so it counts as closed; the message "+
			"says what to do", Idle)
	ReasonFrozen = declare(OfRollout, "Frozen", AtInstant,
		"a Freeze stops it; the message names it and its author. UNTIL is `act` when the Freeze has no end", Idle)
	ReasonWouldNotFinishBeforeFreeze = declare(OfRollout, "WouldNotFinishBeforeFreeze", AtInstant,
		"the cluster would not be done in its windows before a Freeze begins, so it does not start", Idle)
	ReasonHubDown = declare(OfRollout, "HubDown", NoWait,
		"of a missed window: the hub did not run while it was open")
)

// Why one cluster waits.
var (
	ReasonMemberUnreachable = declare(OfCluster, "MemberUnreachable", ByEvent,
		"its management cluster does not answer, or is not ready. Deferred: so it was when its turn came", ReleasesSlot)
	ReasonAccessReadOnly = declare(OfCluster, "AccessReadOnly", ByPerson,
		"the hub may only read its management cluster: that has `access: ReadOnly`, or the hub's user lacks a right there; "+
			"the message says what to do", ReleasesSlot)
	ReasonClaimedByOther = declare(OfCluster, "ClaimedByOther", ByEvent,
		"another rollout or hub upgrades it; the message says which", ReleasesSlot)
	ReasonClusterPaused = declare(OfCluster, "ClusterPaused", ByPerson,
		"the Cluster is paused: the hub writes nothing to it, and only removes its own marks", ReleasesSlot)
	ReasonClusterDeleting  = declare(OfCluster, "ClusterDeleting", ByEvent, "the Cluster is being deleted", ReleasesSlot)
	ReasonClusterUnhealthy = declare(OfCluster, "ClusterUnhealthy", ByEvent,
		"it is not healthy, so nothing begins", ReleasesSlot)
	ReasonHealthUnknown = declare(OfCluster, "HealthUnknown", ByEvent,
		"its health is not known, which counts as not healthy", ReleasesSlot)
	ReasonOwnerMissing = declare(OfCluster, "OwnerMissing", ByPerson,
		"a control plane or MachineDeployment that was planned no longer exists", ReleasesSlot)
	ReasonOwnerPaused = declare(OfCluster, "OwnerPaused", ByPerson,
		"the next control plane or MachineDeployment is paused or is being deleted", ReleasesSlot)
	ReasonForeignUpgrade = declare(OfCluster, "ForeignUpgrade", ByEvent,
		"somebody else is upgrading one of its machines", ReleasesSlot)
	ReasonControlPlaneBehind = declare(OfCluster, "ControlPlaneBehind", ByEvent,
		"its workers would be newer than its control plane is now: that goes first", ReleasesSlot)
	ReasonProviderAbsent = declare(OfCluster, "ProviderAbsent", ByEvent,
		"the existing controllers are to refresh its machines, and none of them has renewed its Lease within a minute: start "+
			"them, or set `refresh: K8sd`", ReleasesSlot)
	ReasonEngineAbsent = declare(OfCluster, "EngineAbsent", ByEvent,
		"`engine: Agent`, and no `windlass-engine` there has renewed its Lease within a minute: start it, or set `engine: Hub`",
		ReleasesSlot)
	ReasonChangedByOther = declare(OfCluster, "ChangedByOther", ByPerson,
		"somebody else keeps taking off or changing what the hub writes to it, an annotation or a version; the message names who "+
			"wrote last and what that manager is to leave alone", ReleasesSlot, ShowsAtWork)
	ReasonVersionRefused = declare(OfCluster, "VersionRefused", ByPerson,
		"Cluster API does not accept the version for the cluster, or a machine template does not exist; the message says more", ReleasesSlot)
	ReasonDeferredByOwner = declare(OfCluster, "DeferredByOwner", AtInstant,
		"Deferred: its owner asked for that with `defer-until` or `hold`", ReleasesSlot)
)

// Why a cluster is ineligible. Decided at planning; never a failure.
var (
	ReasonUnsupported = declare(OfIneligible, "Unsupported", NoWait,
		"its machines, or some of them, cannot be upgraded in the way the policy asks for; the message says why")
	ReasonSingleControlPlane = declare(OfIneligible, "SingleControlPlane", ByPerson,
		"its control plane has one or two machines, so no quorum without one of them, and the policy refuses that",
		ReleasesSlot)
	ReasonManagedTopology = declare(OfIneligible, "ManagedTopology", ByPerson,
		"it has a ClusterClass, and Cluster API 1.14 and newer refuse every other version for it once its machines were "+
			"upgraded in place: upgrade it through `spec.topology.version` of its Cluster, or set "+
			"`upgrade.managedTopology: Allow`", ReleasesSlot)
	ReasonDrainNotPermitted = declare(OfIneligible, "DrainNotPermitted", ByPerson,
		"the policy asks for drains, and the hub may not read the kubeconfig Secrets in its management cluster: allow that "+
			"(`windlass register --drain`), or leave `upgrade.drain` out")
	ReasonFailedBefore = declare(OfIneligible, "FailedBefore", ByPerson,
		"it failed or was left out in an earlier rollout of this target, so a rollout for clusters that are behind does not "+
			"take it again; `windlass restart` does")
	ReasonOtherArchitecture = declare(OfIneligible, "OtherArchitecture", NoWait,
		"the target is of another architecture than all or some of its machines")
	ReasonMinorUpgradeNotAllowed = declare(OfIneligible, string(version.MinorNotAllowed), NoWait,
		"it would leave its minor version, and the policy refuses that")
	ReasonDowngrade = declare(OfIneligible, string(version.Downgrade), NoWait,
		"it is ahead of the target, and stays as it is")
	ReasonSkewTooWide = declare(OfIneligible, string(version.SkewTooWide), NoWait,
		"control plane and workers would be too far apart, or a minor version would be skipped", ReleasesSlot)
)

// Why the upgrade of a cluster is in its phase, beside the reasons above.
var (
	ReasonWaiting  = declare(OfUpgrade, "Waiting", ByEvent, "it waits for its turn; its wave says why")
	ReasonStarting = declare(OfUpgrade, "Starting", ByEvent,
		"claim, permission or an owner's grant is being written")
	ReasonUpgrading          = declare(OfUpgrade, "Upgrading", ByEvent, "a machine is in flight")
	ReasonReplacementBlocked = declare(OfUpgrade, "ReplacementBlocked", ByEvent,
		"Cluster API cannot continue; the message names the cause and the fix. The cluster fails if that lasts for `machine.timeout`")
	ReasonWindowUnknown = declare(OfUpgrade, "WindowUnknown", ByEvent,
		"until when machines of the role that is next may begin is being worked out: workers may take longer "+
			"than the control plane did")
	ReasonWaitingForOwner = declare(OfUpgrade, "WaitingForOwner", ByEvent,
		"an owner of this cluster still has work in flight, which finishes first: workers wait for the "+
			"control plane, and a new target for the machine that is being upgraded", ReleasesSlot, ShowsAtWork)
	ReasonStaleOwnerRelease = declare(OfUpgrade, "StaleOwnerRelease", ByEvent,
		"an owner has a release that one of its machines lacks, which the existing controllers would take "+
			"back to it; it is taken off first. [Why](provider.md)")
	ReasonEngineWaits = declare(OfUpgrade, "EngineWaits", ByEvent,
		"the engine waits before the next machine begins; the message repeats its reason "+
			"([engine](engine.md#one-owner))", ReleasesSlot, ShowsAtWork)
	ReasonEngineError = declare(OfUpgrade, "EngineError", ByEvent,
		"the engine says what is wrong with an owner; the message repeats it", ReleasesSlot, ShowsAtWork)
	ReasonEngineSilent = declare(OfUpgrade, "EngineSilent", ByEvent,
		"an owner was granted and nothing has moved for a minute. Does the engine run there?", ReleasesSlot, ShowsAtWork)
	ReasonOwnerScaling = declare(OfUpgrade, "OwnerScaling", ByEvent,
		"the owner has more or fewer machines than it should", ReleasesSlot)
	ReasonMachineNotProven = declare(OfUpgrade, "MachineNotProven", ByEvent,
		"a machine carries the target and is not proven yet: not healthy, or an older kubelet", ReleasesSlot)
	ReasonConfirming = declare(OfUpgrade, "Confirming", AtInstant, "everything is proven and is read once more")
	ReasonOnHold     = declare(OfUpgrade, "OnHold", ByEvent,
		"the rollout holds it: no further machine begins. Where the rollout told why (`spec.hold`), that "+
			"reason stands here instead: `WindowClosed`, `NotEnoughTimeLeft`, `Frozen`, `Paused`, one of those "+
			"that halted it")
	ReasonWindowEnded = declare(OfUpgrade, "WindowEnded", ByEvent, "the time in which machines may begin is over")
	ReasonCleaningUp  = declare(OfUpgrade, "CleaningUp", ByEvent,
		"what the hub has written to the management cluster is being removed; a machine in flight finishes "+
			"first")
	ReasonWithdrawn         = declare(OfUpgrade, "Withdrawn", NoWait, "taken back")
	ReasonSkipped           = declare(OfUpgrade, "Skipped", NoWait, "a person left it out; the message names the action")
	ReasonProven            = declare(OfUpgrade, "Proven", NoWait, "proven at the target in two reads")
	ReasonUpgradedElsewhere = declare(OfUpgrade, "UpgradedElsewhere", NoWait,
		"Succeeded: it is at the target, and this upgrade asked no machine of it for that, or had failed before. It shows nothing "+
			"about other clusters")
	ReasonMachineQuarantined = declare(OfUpgrade, "MachineQuarantined", NoWait,
		"Failed: a machine used up its attempts; LAST-ERROR holds the last words of k8sd")
	ReasonProgressDeadlineExceeded = declare(OfUpgrade, "ProgressDeadlineExceeded", NoWait,
		"Failed: no machine ended while work was allowed for as long as `progressDeadline`; what was granted "+
			"is taken back")
	ReasonClusterRemoved = declare(OfUpgrade, "ClusterRemoved", NoWait, "the cluster no longer exists")
)
