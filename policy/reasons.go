// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "github.com/windlass-dev/windlass/policy/version"

// These reasons explain why planning is blocked. No cluster starts until they are resolved.
var (
	ReasonPlanning            = declare(OfPlanning, "Planning", ByEvent, "the plan is not committed yet", event("planned"))
	ReasonInventoryIncomplete = declare(OfPlanning, "InventoryIncomplete", ByEvent, "the hub has not read all clusters yet", event("planned"))
	ReasonInvalid             = declare(OfPlanning, "Invalid", ByPerson,
		"a field of the policy is invalid; the message names it and an accepted value")
	ReasonNoClusters = declare(OfPlanning, "NoClusters", ByPerson,
		"the policy selects no eligible cluster: change `clusters` or `target`")
	ReasonClusterNotFound = declare(OfPlanning, "ClusterNotFound", ByPerson,
		"a name in `clusters`, `canaries` or `waves` matches no selected cluster, one in `clusters.except` has never matched a cluster, or there is no canary: correct it, or set `canaries: {none: true}`", SharedCause)
	ReasonCanaryIneligible = declare(OfPlanning, "CanaryIneligible", ByPerson,
		"a canary is ineligible: choose another canary or target")
	ReasonClustersInNoWave = declare(OfPlanning, "ClustersInNoWave", ByPerson,
		"selected clusters are in no wave: add a wave with `rest: true`, or select fewer clusters")
)

// These reasons explain the phase of a rollout.
var (
	ReasonProgressing = declare(OfRollout, "Progressing", ByEvent, "clusters are being upgraded, or wait for their turn", Covered)
	ReasonCatchingUp  = declare(OfRollout, "CatchingUp", ByEvent,
		"every wave is complete; clusters that were deferred are being upgraded", Covered)
	ReasonPaused       = declare(OfRollout, "Paused", ByPerson, "the policy has `paused: true`", UserStop, HoldsRollout)
	ReasonUnknownField = declare(OfRollout, "UnknownField", ByPerson,
		"the policy has an unknown field; the message names it")
	ReasonSucceeded            = declare(OfRollout, "Succeeded", NoWait, "every wave is complete")
	ReasonNothingToDo          = declare(OfRollout, "NothingToDo", NoWait, "no selected cluster needed this target")
	ReasonFailuresWithinBudget = declare(OfRollout, "FailuresWithinBudget", NoWait,
		"every wave is complete; some clusters failed, and `maxFailures` allows that")
	ReasonClustersNotUpgraded = declare(OfRollout, "ClustersNotUpgraded", NoWait,
		"every wave is complete, but some deferred clusters were not upgraded: `catchUp.until` is over, or they are exempt and join the catch-up of new clusters")
	ReasonCancelled = declare(OfRollout, "Cancelled", NoWait,
		"a user cancelled the rollout or deleted its policy")
	ReasonSuperseded = declare(OfRollout, "Superseded", NoWait, "a newer rollout of the policy takes over")
)

// These reasons explain why a rollout is halted.
var (
	ReasonCanaryFailed = declare(OfRollout, "CanaryFailed", ByPerson,
		"Halted: a canary or a trial failed, or a canary is ineligible. With automatic recovery, other images may continue",
		FailedTrial, NamesFailure, EndsByRetry)
	ReasonCanaryRemoved  = declare(OfRollout, "CanaryRemoved", ByPerson, "Halted: a canary no longer exists", FailedTrial)
	ReasonCanaryTimedOut = declare(OfRollout, "CanaryTimedOut", ByPerson,
		"Halted: the canaries did not finish before their deadline")
	ReasonFailureBudgetExceeded = declare(OfRollout, "FailureBudgetExceeded", ByPerson,
		"Halted: more clusters of a wave failed than `maxFailures` allows", NamesFailure, EndsByRetry)
	ReasonTargetMoved = declare(OfRollout, "TargetMoved", ByPerson,
		"Halted: the channel has moved, and a cluster reached a version that no canary verified")
	ReasonDeadlineExceeded = declare(OfRollout, "DeadlineExceeded", ByPerson,
		"Halted: a wave did not finish before its deadline")
	ReasonNothingProven = declare(OfRollout, "NothingProven", ByPerson,
		"Halted: a wave ended, and this rollout has upgraded none of its clusters. If another client upgraded them, `windlass resume` accepts that",
		EndsByRetry)
	ReasonRolledBack = declare(OfRollout, "RolledBack", ByEvent,
		"a cluster has broken, and its [rollback](concepts/failures.md#a-bad-image-is-undone) is due or done; the next release, or a repetition of this one, supersedes the rollout",
		event("new image"), Covered, Idle)
	ReasonRetrying = declare(OfRollout, "Retrying", ByEvent,
		"Halted: only retried clusters run; the rollout continues when they succeed", Covered, CausedByCluster, EndsByRetry)
)

// These reasons explain why the next cluster of a wave does not start.
var (
	ReasonWaitingForWave  = declare(OfRollout, "WaitingForWave", ByEvent, "an earlier wave is not complete", event("its turn"), Routine, Covered)
	ReasonWaitingForTrial = declare(OfRollout, "WaitingForTrial", ByEvent,
		"another cluster [tries the version or image first](reference/rollout-rules.md#whoever-goes-first-is-a-canary), or soaks again after a fault; the message names it",
		event("trial"), Routine, Covered)
	ReasonMaxConcurrency = declare(OfRollout, "MaxConcurrency", ByEvent,
		"a limit is reached: `maxConcurrency`, `maxConcurrentClusters` or one of `limits`", event("free slot"), Routine, Covered)
	ReasonBudgetReserved = declare(OfRollout, "BudgetReserved", ByEvent,
		"with `failureBudget: Reserved`, another cluster in progress could exceed `maxFailures`", event("free slot"), Covered)
	ReasonReleasingSlot = declare(OfRollout, "ReleasingSlot", ByEvent,
		"an earlier start of the cluster is being cleaned up", event("cleanup"), Routine, Covered)
	ReasonHigherPriorityRollout = declare(OfRollout, "HigherPriorityRollout", ByEvent,
		"the rollout of a policy with higher priority, or of an older one with the same, upgrades the cluster first", event("its turn"), Covered)
	ReasonNoSuccessYet = declare(OfRollout, "NoSuccessYet", ByEvent,
		"no cluster of the wave has succeeded, so the next wave waits; check the clusters in the message",
		event("verified"), Covered, CausedByCluster)
	ReasonCanaryDeferred = declare(OfRollout, "CanaryDeferred", ByPerson,
		"a canary or a trial was deferred, and the other clusters wait for it", event("unblocked"), Idle, CausedByCluster)
	ReasonPlanIncomplete = declare(OfRollout, "PlanIncomplete", ByPerson,
		"a ClusterUpgrade of the plan was deleted, so limits cannot be counted: `windlass cancel`, then `windlass restart`")
	ReasonMaxUnknown = declare(OfRollout, "MaxUnknown", ByEvent,
		"more clusters in progress are unreachable than `unreachable.maxUnknown` allows", event("reachable"), Covered)
	ReasonHubIsolated = declare(OfRollout, "HubIsolated", ByEvent,
		"more than half of the management clusters became unreachable at once, so the hub may be isolated", event("reachable"), Covered)
	ReasonSoaking = declare(OfRollout, "Soaking", AtInstant,
		"the previous wave or a trial must stay healthy for its `soakDuration`. A soak that keeps restarting requires action", Idle, InSoak)
	ReasonSoakStopped = declare(OfRollout, "SoakStopped", ByEvent,
		"a cluster of the previous wave is unhealthy (the soak restarts) or its health is unknown (the soak is suspended); "+
			"if it was removed, action is required", event("healthy"), Idle, InSoak)
	ReasonVersionBlocked = declare(OfRollout, "VersionBlocked", ByPerson,
		"halted: the VersionCatalog blocks its version; cancel it, and the policy continues with the next release")
	ReasonVersionWithdrawn = declare(OfRollout, "VersionWithdrawn", ByPerson,
		"paused, or not started: the VersionCatalog [no longer offers the version](reference/release-rules.md#withdrawn-releases); block it or accept it",
		Idle, LostRelease, SharedCause)
	ReasonChannelMoved = declare(OfRollout, "ChannelMoved", ByEvent,
		"paused: the snap channel [has another release](reference/release-rules.md#when-the-channel-moves), which supersedes the rollout once it qualifies",
		event("release"), Idle, Covered)
	ReasonYieldsToExpedited = declare(OfRollout, "YieldsToExpedited", ByEvent,
		"no further cluster starts, because an [expedited release](tasks/urgent-patch.md) supersedes the rollout", event("release"), Idle, Covered)
	ReasonFixNotNamed = declare(OfRollout, "FixNotNamed", ByPerson,
		"paused: a patch was expedited, and the minor upgrade could remove its fix; name the release of the new minor version that has it with `windlass expedite`", Idle)
	ReasonNotPassedInStaging = declare(OfRollout, "NotPassedInStaging", ByPerson,
		"the release of a minor upgrade has not passed in a staging cluster, and none is going to try it", Idle)
	ReasonPatchPolicyPaused = declare(OfRollout, "PatchPolicyPaused", ByPerson,
		"the policy in `patchedBy` that selects the cluster has `paused: true`", Idle, UserStop, HoldsRollout)
	ReasonWaitingForSoak = declare(OfRollout, "WaitingForSoak", AtInstant,
		"the cluster soaks for the rollout of another policy, which needs that result", Idle, Routine)
	ReasonVersionSuspended = declare(OfRollout, "VersionSuspended", ByPerson,
		"paused, or not started: the release [has broken a canary or a staging cluster](reference/recovery-rules.md#when-a-cluster-breaks), or was cancelled in staging. "+
			"With automatic recovery, only the broken cluster requires action",
		Idle, LostRelease)
	ReasonValueMissing = declare(OfRollout, "ValueMissing", ByPerson,
		"not started: the release lacks a value for some clusters; add it with `windlass catalog add`", Idle)
	ReasonCatalogUnavailable = declare(OfRollout, "CatalogUnavailable", ByPerson,
		"paused: the VersionCatalog is missing or cannot be decoded; apply it again, or cancel the rollout", Idle, SharedCause)
	ReasonCatalogNotRead = declare(OfRollout, "CatalogNotRead", ByEvent, "paused: the hub has not read the new or edited VersionCatalog yet",
		event("next read"), Idle)
	ReasonWaitingForCheck = declare(OfRollout, "WaitingForCheck", ByEvent,
		"a `BeforeWave` check has not passed; after its timeout, action is required", event("checked"), Idle, Covered, CausedByCheck)
	ReasonSoakWaitsForCheck = declare(OfRollout, "SoakWaitsForCheck", ByEvent,
		"a `Soak` check of the previous wave has failed (the soak restarts) or is unknown (the soak is suspended)",
		event("checked"), Idle, Covered, CausedByCheck, InSoak)
	ReasonSoakCheckFailed = declare(OfRollout, "SoakCheckFailed", ByPerson,
		"halted: a `Soak` check has failed for its whole timeout; fix the cause, then resume", AgainstArtifact, CausedByCheck, InSoak, FailedTrial)
	ReasonAwaitingApproval = declare(OfRollout, "AwaitingApproval", ByPerson,
		"the wave needs more approvals: create an Approval with the digest that the Rollout shows", UserStop, HoldsRollout)
	ReasonApprovalRejected = declare(OfRollout, "ApprovalRejected", ByPerson,
		"a user rejected the wave; the message has the author and reason", UserStop, HoldsRollout)
)

// These reasons explain why a calendar or Freeze prevents machines from starting.
var (
	ReasonWindowClosed = declare(OfRollout, "WindowClosed", AtInstant,
		"a calendar is closed; UNTIL is the next window that is long enough", Idle, Routine, ForWindow)
	ReasonNotEnoughTimeLeft = declare(OfRollout, "NotEnoughTimeLeft", AtInstant,
		"the rest of the window is too short for a machine, or with `finishInWindow` for the cluster; UNTIL is the next window that is long enough", Idle, Routine, ForWindow)
	ReasonWindowTooShort = declare(OfRollout, "WindowTooShort", ByPerson,
		"no window within a year is a minute longer than a machine takes: make the windows longer, or `machine.expected` shorter. "+
			"A required action also has this reason if `finishInWindow` skips usable windows for over 14 days", Idle)
	ReasonWorkersTooLate = declare(OfRollout, "WorkersTooLate", AtInstant,
		"the workers could not follow the control plane within `upgrade.workersWithin`. UNTIL is the next window that suits both, or "+
			"`act`: make the windows or `workersWithin` longer", Idle, Routine)
	ReasonCalendarInvalid = declare(OfRollout, "CalendarInvalid", ByPerson,
		"a calendar is missing, invalid or lacks the cluster's time zone, so it is closed", Idle, SharedCause)
	ReasonFrozen = declare(OfRollout, "Frozen", AtInstant,
		"a Freeze stops it; the message names it and its author. UNTIL is `act` when the Freeze has no end", Idle, UserStop, HoldsRollout, SharedCause)
	ReasonWouldNotFinishBeforeFreeze = declare(OfRollout, "WouldNotFinishBeforeFreeze", AtInstant,
		"the cluster would not finish before a Freeze starts", Idle, UserStop)
	ReasonHubDown = declare(OfRollout, "HubDown", NoWait,
		"of a missed window: the hub did not run while it was open")
)

// These reasons explain why an individual cluster waits.
var (
	ReasonMemberUnreachable = declare(OfCluster, "MemberUnreachable", ByEvent,
		"its management cluster is unreachable or not ready", event("reachable"), ReleasesSlot, Transient)
	ReasonAccessReadOnly = declare(OfCluster, "AccessReadOnly", ByPerson,
		"its management cluster has `access: ReadOnly`, or the hub lacks an RBAC permission there, or the workload access for a check", ReleasesSlot, SharedCause)
	ReasonClaimedByOther = declare(OfCluster, "ClaimedByOther", ByEvent, "another rollout or hub is upgrading it",
		event("its turn"), ReleasesSlot, Slow)
	ReasonClusterPaused = declare(OfCluster, "ClusterPaused", ByPerson,
		"the Cluster is paused; the hub starts nothing there, and lifts no hold", ReleasesSlot, UserStop, Transient)
	ReasonClusterDeleting  = declare(OfCluster, "ClusterDeleting", ByEvent, "the Cluster is being deleted", event("deleted"), ReleasesSlot, Slow)
	ReasonClusterUnhealthy = declare(OfCluster, "ClusterUnhealthy", ByEvent, "the cluster is unhealthy",
		event("healthy"), ReleasesSlot, ForHealth, Transient)
	ReasonHealthUnknown = declare(OfCluster, "HealthUnknown", ByEvent,
		"its health is not known, which counts as not healthy", event("healthy"), ReleasesSlot, ForHealth, Transient)
	ReasonOwnerMissing = declare(OfCluster, "OwnerMissing", ByPerson,
		"its control plane no longer exists, or a pool was deleted without its machines", ReleasesSlot)
	ReasonOwnerPaused = declare(OfCluster, "OwnerPaused", ByPerson,
		"the next node group is paused, or its control plane is being deleted", ReleasesSlot, UserStop)
	ReasonForeignUpgrade = declare(OfCluster, "ForeignUpgrade", ByEvent,
		"another client is upgrading or replacing its machines", event("its turn"), ReleasesSlot, Slow)
	ReasonControlPlaneBehind = declare(OfCluster, "ControlPlaneBehind", ByEvent,
		"its workers would be newer than its control plane", event("its turn"), ReleasesSlot)
	ReasonProviderAbsent = declare(OfCluster, "ProviderAbsent", ByEvent,
		"the Canonical Kubernetes providers have not renewed their Lease for a minute: start them, or set `refresh: K8sd`",
		event("reachable"), ReleasesSlot, Covered)
	ReasonEngineAbsent = declare(OfCluster, "EngineAbsent", ByEvent,
		"`engine: Agent`, and no `windlass-engine` there has renewed its Lease within a minute: start it, or set `engine: Hub`",
		event("reachable"), ReleasesSlot, Covered)
	ReasonChangedByOther = declare(OfCluster, "ChangedByOther", ByPerson,
		"another client reverts the hub's annotations or version; the message names the field manager", ReleasesSlot, ShowsAtWork, AgainstArtifact)
	ReasonVersionRefused = declare(OfCluster, "VersionRefused", ByPerson,
		"Cluster API rejects the version, or the upgrade could not work or be verified; the message has the cause", ReleasesSlot, ForWorkload)
	ReasonKnownObstacle = declare(OfCluster, "KnownObstacle", ByPerson,
		"the upgrade is known to fail; the message names the object, the field and the fix", ReleasesSlot)
	ReasonControlPlaneStuck = declare(OfCluster, "ControlPlaneStuck", ByPerson,
		"a machine of an earlier version does not join the control plane, so Cluster API would not start another version", ReleasesSlot)
	ReasonEarlierUpgradeUnfinished = declare(OfCluster, "EarlierUpgradeUnfinished", ByEvent,
		"it has a ClusterClass and an earlier upgrade has stopped halfway, so its minor upgrade waits; the required action is that of the earlier upgrade",
		event("its turn"), ReleasesSlot, Covered, NamesEffect)
	ReasonCommitRefused = declare(OfCluster, "CommitRefused", ByPerson,
		"its path or markers in the ClusterRepository are missing or invalid, Git differs from the cluster, or Helm would roll the commit back; the message names the line or field",
		ReleasesSlot, ForRepository)
	ReasonRepositoryRefused = declare(OfCluster, "RepositoryRefused", ByPerson,
		"the hub cannot read or write its ClusterRepository because of the credentials, the host key, the branch or the size; it retries every minute",
		ReleasesSlot, ForRepository)
	ReasonRepositoryUnreachable = declare(OfCluster, "RepositoryUnreachable", ByEvent,
		"the server of its ClusterRepository is unreachable; the hub retries every minute", event("reachable"), ReleasesSlot, ForRepository)
	ReasonSyncBlocked = declare(OfCluster, "SyncBlocked", ByEvent,
		"its Kustomization, HelmRelease or Application is suspended, fails or runs a long health check, so the hub does not push; it checks every minute",
		event("unblocked"), ReleasesSlot, ForRepository)
	ReasonPushRejected = declare(OfCluster, "PushRejected", ByPerson,
		"the Git server rejects the push, for example to a protected branch; the hub retries for ten minutes, and then hourly", ReleasesSlot, ShowsAtWork)
	ReasonCheckBlocked = declare(OfCluster, "CheckBlocked", ByEvent,
		"a `BeforeCluster` check fails or has no result; the cluster continues when it passes", event("checked"), ReleasesSlot, CausedByCheck)
	ReasonWaitingForK8sd = declare(OfCluster, "WaitingForK8sd", ByEvent,
		"an Upgrade of k8sd in the workload cluster is open, must be deleted first, or cannot be read; if action is required, the message has the command",
		event("k8sd"), ReleasesSlot, ForWorkload)
	ReasonNoCalendar = declare(OfCluster, "NoCalendar", ByPerson,
		"none of `calendarsByCluster` selects the cluster: correct its labels or the `clusterSelector` of a calendar", ReleasesSlot, SharedCause)
	ReasonMinorUpgradeUnfinished = declare(OfCluster, "MinorUpgradeUnfinished", ByEvent,
		"another policy has started a minor upgrade there, so it gets no patch until that is finished or accepted", event("its turn"), ReleasesSlot, Covered, SitsOut, NamesEffect)
	ReasonPartnerBroken = declare(OfCluster, "PartnerBroken", ByEvent,
		"upgrades have broken as many clusters with the same label as `limits` allows in progress", event("healthy"), ReleasesSlot, Covered)
	ReasonDeferredByOwner = declare(OfCluster, "DeferredByOwner", AtInstant,
		"Deferred: the cluster owner set `defer-until` or `hold`", ReleasesSlot, UserStop)
)

// These reasons explain why a policy with several versions has not started the next one.
var (
	ReasonVersionTooNew    = declare(OfStep, "VersionTooNew", AtInstant, "it is younger than `follow.minAge`")
	ReasonArchitectureLate = declare(OfStep, "ArchitectureLate", ByEvent,
		"the snap store lacks it for an architecture of the policy or its followers", event("published"), Covered)
	ReasonVersionNotVerified = declare(OfStep, "VersionNotVerified", ByEvent, "the policy in `follow.after` has not verified it",
		event("verified"), Brief)
	ReasonVersionNotConfirmed = declare(OfStep, "VersionNotConfirmed", ByEvent,
		"the source has not been read since `follow.minAge` passed, or for a cluster that installs a snap channel, in the last ten minutes",
		event("next read"), Covered)
	ReasonWaitingForStep = declare(OfStep, "WaitingForStep", ByEvent, "another rollout of the policy must end first", event("its turn"), Covered)
	ReasonStepCancelled  = declare(OfStep, "StepCancelled", ByPerson, "a rollout was cancelled; only a restart or a newer version continues")
	ReasonReleaseFailed  = declare(OfStep, "ReleaseFailed", ByPerson,
		"a cluster records that it has failed there, [before the policy was created or restored](operations/backup.md#restore-a-hub-from-a-backup)")
	ReasonNoNewerVersion  = declare(OfStep, "NoNewerVersion", NoWait, "no cluster needs a version that the policy has")
	ReasonCatalogNotReady = declare(OfStep, "CatalogNotReady", ByPerson,
		"on the policy: its VersionCatalog has failed for a day, or has no version; confirmed versions are still used", SharedCause)
)

// These reasons explain why planning found a cluster ineligible. They do not count as failures.
var (
	ReasonUnsupported = declare(OfIneligible, "Unsupported", NoWait,
		"the policy's upgrade method does not support some of its machines")
	ReasonSingleControlPlane = declare(OfIneligible, "SingleControlPlane", ByPerson,
		"its control plane of one or two machines would lose its quorum, and the policy does not allow that",
		ReleasesSlot)
	ReasonManagedTopology = declare(OfIneligible, "ManagedTopology", ByPerson,
		"it has a ClusterClass, and Cluster API 1.14 and newer refuse every other version for it once its machines were "+
			"upgraded in place: upgrade it through `spec.topology.version` of its Cluster, or set "+
			"`upgrade.managedTopology: Allow`", ReleasesSlot)
	ReasonDrainNotPermitted = declare(OfIneligible, "DrainNotPermitted", ByPerson,
		"the policy requires drains, and the hub may not read kubeconfig Secrets: run `windlass register --drain`, or remove `upgrade.drain`")
	ReasonEarlierStepUnfinished = declare(OfIneligible, "EarlierStepUnfinished", NoWait,
		"it failed, was skipped or was left behind in the step to its current minor version, or must finish an earlier patch", Transient)
	ReasonNoVersion    = declare(OfIneligible, "NoVersion", NoWait, "the policy or its VersionCatalog has no release of the minor version")
	ReasonFailedBefore = declare(OfIneligible, "FailedBefore", ByPerson,
		"it or its image failed in an earlier rollout of this target, or it was skipped; `windlass restart` includes it", SitsOut, NamesEffect)
	ReasonOtherDistribution = declare(OfIneligible, "OtherDistribution", NoWait,
		"`target.version` is not in the form of its distribution; the message has the right one")
	ReasonPatchIgnored   = declare(OfIneligible, "PatchIgnored", NoWait, "the target is a patch upgrade, which its provider would ignore")
	ReasonRebuildSkipped = declare(OfIneligible, "RebuildSkipped", NoWait,
		"with a ClusterClass, Cluster API cannot finish a rebuild such as `+rke2r2`; the cluster gets the next patch", SitsOut)
	ReasonVersionPinned = declare(OfIneligible, "VersionPinned", ByPerson,
		"a field of its configuration takes precedence over the version, or conflicts with it; the message names the field")
	ReasonTemplatesDiffer = declare(OfIneligible, "TemplatesDiffer", ByPerson,
		"its MachineDeployments have different machine templates and would get the same one: use `${pool}` or `mergePools`")
	ReasonVariableRefused = declare(OfIneligible, "VariableRefused", ByPerson,
		"the target's variables would leave an old value in the cluster, or give different pools the same one")
	ReasonValueInvalid = declare(OfIneligible, "ValueInvalid", ByPerson,
		"a value of the release does not result in a valid name; correct it in the VersionCatalog")
	ReasonOtherArchitecture = declare(OfIneligible, "OtherArchitecture", NoWait,
		"the target is of another architecture than all or some of its machines")
	ReasonMinorUpgradeNotAllowed = declare(OfIneligible, string(version.MinorNotAllowed), NoWait,
		"it would change its minor version, and the policy does not allow that")
	ReasonDowngrade = declare(OfIneligible, string(version.Downgrade), NoWait,
		"it is newer than the target, if only by its patch or build. That is checked again before each write")
	ReasonSkewTooWide = declare(OfIneligible, string(version.SkewTooWide), NoWait,
		"control plane and workers would be too far apart, or a minor version would be skipped", ReleasesSlot, ForWorkload)
)

// These reasons, in addition to those above, explain the phase of a ClusterUpgrade.
var (
	ReasonWaiting = declare(OfUpgrade, "Waiting", ByEvent,
		"it is waiting for its turn; its wave has the reason", event("its turn"), Covered)
	ReasonStarting = declare(OfUpgrade, "Starting", ByEvent,
		"the hub is writing the claim or the upgrade request", NormalProgress)
	ReasonUpgrading          = declare(OfUpgrade, "Upgrading", ByEvent, "a machine is in progress", Covered, NormalProgress)
	ReasonReplacementBlocked = declare(OfUpgrade, "ReplacementBlocked", ByEvent,
		"Cluster API cannot continue; the message names the cause and the fix. The cluster fails if that lasts for `machine.timeout`",
		event("unblocked"), Covered)
	ReasonReadingRepository = declare(OfUpgrade, "ReadingRepository", ByEvent, "the hub is reading its files in the ClusterRepository",
		event("next read"), NormalProgress)
	ReasonCommitting = declare(OfUpgrade, "Committing", ByEvent,
		"the hub is pushing the commit, or checking whether a push without a response succeeded", event("pushed"), Covered)
	ReasonWaitingForMerge = declare(OfUpgrade, "WaitingForMerge", AtInstant,
		"the commit is proposed on a branch of its own, and awaits its merge; UNTIL is the end of `reviewTimeout`")
	ReasonReviewTimedOut = declare(OfUpgrade, "ReviewTimedOut", ByPerson,
		"the proposal was not merged within `reviewTimeout`, or it repairs a broken cluster: merge it, or delete its branch")
	ReasonProposalDeleted = declare(OfUpgrade, "ProposalDeleted", ByPerson,
		"Deferred: the branch of the proposal was deleted without a merge; `windlass retry` proposes it again", ReleasesSlot)
	ReasonProposalWithdrawn = declare(OfUpgrade, "ProposalWithdrawn", ByEvent,
		"the hub deletes the branch of the proposal, since the rollout has stopped or a patch goes first; it proposes the upgrade again if the rollout continues",
		event("its turn"), Covered)
	ReasonUnexpectedMerge = declare(OfUpgrade, "UnexpectedMerge", ByPerson,
		"the proposal was merged although the cluster was not allowed to start, so its control plane is upgraded; the pools are held")
	ReasonWaitingForSync = declare(OfUpgrade, "WaitingForSync", AtInstant,
		"the commit is pushed, and Flux or Argo CD has not applied it yet. The cluster keeps its slot and its holds, also after a cancel")
	ReasonSyncTimedOut = declare(OfUpgrade, "SyncTimedOut", ByPerson,
		"the commit was not applied within `syncTimeout`, or Helm rolls it back: fix the GitOps tool, revert the commit, or skip the cluster")
	ReasonWindowUnknown = declare(OfUpgrade, "WindowUnknown", ByEvent,
		"the hub is computing the start deadline for the next node group", event("planned"))
	ReasonWaitingForOwner = declare(OfUpgrade, "WaitingForOwner", ByEvent,
		"a node group has a machine in progress, which finishes first", event("its turn"), ReleasesSlot, ShowsAtWork, NormalProgress)
	ReasonStaleOwnerRelease = declare(OfUpgrade, "StaleOwnerRelease", ByEvent,
		"the hub is removing a [release annotation](reference/canonical-controllers.md#annotations-on-node-groups) that would downgrade machines",
		event("cleanup"))
	ReasonEngineWaits = declare(OfUpgrade, "EngineWaits", ByEvent,
		"the engine is waiting before the next machine; the message has [its reason](reference/in-place-upgrades.md#order-of-machines)",
		event("its turn"), ReleasesSlot, ShowsAtWork, NormalProgress)
	ReasonEngineError = declare(OfUpgrade, "EngineError", ByEvent,
		"the engine reports an error for a node group", event("next try"), ReleasesSlot, ShowsAtWork)
	ReasonEngineSilent = declare(OfUpgrade, "EngineSilent", ByEvent,
		"the engine has not reacted to the request for a minute; check that it is running", event("reachable"), ReleasesSlot, ShowsAtWork)
	ReasonOwnerScaling = declare(OfUpgrade, "OwnerScaling", ByEvent,
		"a node group does not have its desired number of machines", event("scaled"), ReleasesSlot)
	ReasonMachineNotProven = declare(OfUpgrade, "MachineNotProven", ByEvent,
		"a refreshed machine is not verified yet: it is unhealthy, or has an older kubelet",
		event("verified"), ReleasesSlot, ForWorkload, NormalProgress)
	ReasonNotVerified = declare(OfUpgrade, "NotVerified", ByEvent,
		"the machines of a node group are upgraded, but [other evidence](concepts/architecture.md#verification) contradicts the target, or none confirms it. "+
			"The cluster fails at its progress deadline", event("verified"), Covered, ForWorkload)
	ReasonConfirming = declare(OfUpgrade, "Confirming", AtInstant,
		"all machines are verified, and are checked once more")
	ReasonChecking = declare(OfUpgrade, "Checking", ByEvent, "a check before, during or after the upgrade has not passed yet",
		event("checked"), Covered, RunsChecks)
	ReasonCheckUnknown = declare(OfUpgrade, "CheckUnknown", ByPerson,
		"an `AfterMachine` or `AfterCluster` check has no result after its timeout; the cluster keeps its slot, and continues when it passes",
		CausedByCheck, RunsChecks)
	ReasonCheckFailed = declare(OfUpgrade, "CheckFailed", ByPerson, "an `AfterMachine` or `AfterCluster` check has failed; fix the cause, then retry",
		AgainstArtifact, CausedByCheck)
	ReasonOnHold = declare(OfUpgrade, "OnHold", ByEvent,
		"the rollout has stopped it. Usually the cause appears instead, such as `WindowClosed`, `Frozen` or `Paused`", event("unblocked"), Covered)
	ReasonWindowEnded = declare(OfUpgrade, "WindowEnded", ByEvent,
		"the time in which machines may start is over", event("window"), Covered, ForWindow)
	ReasonCleaningUp = declare(OfUpgrade, "CleaningUp", ByEvent,
		"the hub is removing its annotations, after the machine in progress has finished", event("cleanup"), Slow)
	ReasonRequestFailed = declare(OfUpgrade, "RequestFailed", ByEvent,
		"a request of the hub keeps failing, and is repeated; the message has the error. A Rollout or a policy has this reason too if the "+
			"hub's own API server denies a write", event("next try"), Brief)
	ReasonStopFailed = declare(OfUpgrade, "StopFailed", ByPerson,
		"the hub cannot write a stop, such as that of a Freeze, so machines may still start; the message has the error")
	ReasonWithdrawn = declare(OfUpgrade, "Withdrawn", NoWait,
		"the upgrade was stopped before it finished", NamesEffect)
	ReasonSkipped = declare(OfUpgrade, "Skipped", NoWait,
		"a user skipped it; the message names the action")
	ReasonProven            = declare(OfUpgrade, "Proven", NoWait, "verified at the target in two reads")
	ReasonUpgradedElsewhere = declare(OfUpgrade, "UpgradedElsewhere", NoWait,
		"Succeeded: another client brought it to the target, so it is no evidence for other clusters")
	ReasonMachineQuarantined = declare(OfUpgrade, "MachineQuarantined", NoWait,
		"Failed: all attempts on a machine failed; LAST-ERROR has the last error from k8sd", AgainstArtifact)
	ReasonProgressDeadlineExceeded = declare(OfUpgrade, "ProgressDeadlineExceeded", NoWait,
		"Failed: no machine finished within `progressDeadline`, or Cluster API made no progress for `machine.timeout`", AgainstArtifact)
	ReasonRollbackRequested = declare(OfUpgrade, "RollbackRequested", NoWait,
		"Failed: the rollback of the cluster was requested before its upgrade had ended: by a user, or by the hub because its artifact has failed elsewhere", AgainstArtifact)
	ReasonDrainBlocked = declare(OfUpgrade, "DrainBlocked", ByEvent,
		"Deferred: a node cannot be drained, although the new nodes work", event("unblocked"), Local, ReleasesSlot, Covered)
	ReasonDeletionBlocked = declare(OfUpgrade, "DeletionBlocked", ByEvent,
		"Deferred: the deletion of a machine waits for volumes, a hook, or its infrastructure or bootstrap object, although the new nodes work",
		event("unblocked"), Local, ReleasesSlot, Covered)
	ReasonRefreshNotStarted = declare(OfUpgrade, "RefreshNotStarted", AtInstant,
		"Deferred: snapd has [created no change](reference/in-place-upgrades.md#attempts), as during an outage of the snap store; UNTIL is the next attempt",
		event("next try"), Local, ReleasesSlot)
	ReasonStoreUnreachable = declare(OfUpgrade, "StoreUnreachable", AtInstant,
		"Deferred: a node cannot download the snap; UNTIL is the next attempt", event("next try"), Local, ReleasesSlot)
	ReasonWriteReverted = declare(OfUpgrade, "WriteReverted", ByPerson,
		"Deferred: another client has reverted the version or the image; `windlass retry` writes it again", Local, ReleasesSlot)
	ReasonCommitReverted = declare(OfUpgrade, "CommitReverted", AtInstant,
		"Deferred: the commit was not applied within `syncTimeout`, and the hub has reverted it (`onSyncTimeout: Revert`); UNTIL is the next "+
			"attempt. The third revert requires action", event("next try"), Local, ReleasesSlot)
	ReasonRevertedTooLate = declare(OfUpgrade, "RevertedTooLate", ByPerson,
		"Deferred: the GitOps tool has applied a commit that the hub has reverted, so Git may downgrade the control plane; commit the target "+
			"again, or run `windlass retry`", Local, ReleasesSlot, ForRepository)
	ReasonWriteDenied = declare(OfUpgrade, "WriteDenied", AtInstant,
		"Deferred: the management cluster denies a write, or a request keeps failing; the message has the error",
		event("next try"), Local, ReleasesSlot)
	ReasonClusterRemoved = declare(OfUpgrade, "ClusterRemoved", NoWait, "the cluster no longer exists")
)
