// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import "github.com/windlass-dev/windlass/policy/version"

// These reasons explain why planning is blocked. No cluster starts until they are resolved.
var (
	ReasonPlanning            = declare(OfPlanning, "Planning", "is being planned", ByEvent, "the plan is not committed yet", event("planned"), Pacing)
	ReasonInventoryIncomplete = declare(OfPlanning, "InventoryIncomplete", "waits for the hub to read all clusters", ByEvent,
		"the hub has not read all clusters yet", event("planned"))
	ReasonInvalid = declare(OfPlanning, "Invalid", "a setting is invalid", ByAction,
		"a field of the policy is invalid; the message names it and an accepted value")
	ReasonNoClusters = declare(OfPlanning, "NoClusters", "the policy selects no eligible cluster", ByAction,
		"the policy selects no eligible cluster: change `clusters` or `target`")
	ReasonClusterNotFound = declare(OfPlanning, "ClusterNotFound", "the policy names an unknown cluster", ByAction,
		"a name in `clusters`, `canaries` or `waves` matches no selected cluster, one in `clusters.except` has never matched a cluster, or there is no canary: correct it, or set `canaries: {none: true}`", SharedCause)
	ReasonCanaryIneligible = declare(OfPlanning, "CanaryIneligible", "the canary cannot get this release", ByAction,
		"a canary is ineligible: choose another canary or target")
	ReasonClustersInNoWave = declare(OfPlanning, "ClustersInNoWave", "some clusters are in no wave", ByAction,
		"selected clusters are in no wave: add a wave with `rest: true`, or select fewer clusters")
)

// These reasons explain the phase of a rollout.
var (
	ReasonProgressing = declare(OfRollout, "Progressing", "is in progress", ByEvent, "clusters are being upgraded, or wait for their turn", Covered)
	ReasonCatchingUp  = declare(OfRollout, "CatchingUp", "upgrades the deferred clusters", ByEvent,
		"every wave is complete; clusters that were deferred are being upgraded", Covered)
	ReasonPaused       = declare(OfRollout, "Paused", "is paused", ByAction, "the policy has `paused: true`", UserStop, HoldsRollout)
	ReasonUnknownField = declare(OfRollout, "UnknownField", "the manifest has an unknown field", ByAction,
		"the policy has an unknown field; the message names it")
	ReasonSucceeded            = declare(OfRollout, "Succeeded", "has succeeded", NoWait, "every wave is complete")
	ReasonNothingToDo          = declare(OfRollout, "NothingToDo", "no cluster needed this release", NoWait, "no selected cluster needed this target")
	ReasonFailuresWithinBudget = declare(OfRollout, "FailuresWithinBudget", "has finished, but some clusters failed", NoWait,
		"every wave is complete; some clusters failed, and `maxFailures` allows that")
	ReasonClustersNotUpgraded = declare(OfRollout, "ClustersNotUpgraded", "has finished without some clusters", NoWait,
		"every wave is complete, but some deferred clusters were not upgraded: `catchUp.until` is over, or they are exempt and join the catch-up of new clusters")
	ReasonCancelled = declare(OfRollout, "Cancelled", "was cancelled", NoWait,
		"a user cancelled the rollout or deleted its policy")
	ReasonSuperseded = declare(OfRollout, "Superseded", "was replaced by a newer rollout", NoWait, "a newer rollout of the policy takes over")
)

// These reasons explain why a rollout is halted.
var (
	ReasonCanaryFailed = declare(OfRollout, "CanaryFailed", "the canary has failed", ByAction,
		"Halted: a canary or a trial failed, or a canary is ineligible. With automatic recovery, other images may continue",
		FailedTrial, NamesFailure, EndsByRetry)
	ReasonCanaryRemoved  = declare(OfRollout, "CanaryRemoved", "the canary no longer exists", ByAction, "Halted: a canary no longer exists", FailedTrial)
	ReasonCanaryTimedOut = declare(OfRollout, "CanaryTimedOut", "the canary did not finish in time", ByAction,
		"Halted: the canaries did not finish before their deadline")
	ReasonFailureBudgetExceeded = declare(OfRollout, "FailureBudgetExceeded", "too many clusters have failed", ByAction,
		"Halted: more clusters of a wave failed than `maxFailures` allows", NamesFailure, EndsByRetry)
	ReasonTargetMoved = declare(OfRollout, "TargetMoved", "the snap channel has another version", ByAction,
		"Halted: the channel has moved, and a cluster reached a version that no canary verified")
	ReasonDeadlineExceeded = declare(OfRollout, "DeadlineExceeded", "a wave did not finish in time", ByAction,
		"Halted: a wave did not finish before its deadline")
	ReasonNothingProven = declare(OfRollout, "NothingProven", "a wave ended without any upgrade", ByAction,
		"Halted: a wave ended, and this rollout has upgraded none of its clusters. If another client upgraded them, `windlass resume` accepts that",
		EndsByRetry)
	ReasonRolledBack = declare(OfRollout, "RolledBack", "its release has broken a cluster", ByEvent,
		"a cluster has broken, and its [rollback](concepts/failures.md#a-bad-image-is-undone) is due or done; the next release, or a repetition of this one, supersedes the rollout",
		event("new image"), Covered, Idle, GivenUp)
	ReasonRetrying = declare(OfRollout, "Retrying", "retries the failed clusters", ByEvent,
		"Halted: only retried clusters run; the rollout continues when they succeed", Covered, CausedByCluster, EndsByRetry)
)

// These reasons explain why the next cluster of a wave does not start.
var (
	ReasonWaitingForWave = declare(OfRollout, "WaitingForWave", "waits for an earlier wave", ByEvent,
		"an earlier wave is not complete", event("its turn"), Routine, Covered)
	ReasonWaitingForTrial = declare(OfRollout, "WaitingForTrial", "waits for another cluster to go first", ByEvent,
		"another cluster [tries the version or image first](reference/rollout-rules.md#whoever-goes-first-is-a-canary), or soaks again after a fault; the message names it",
		event("trial"), Routine, Covered)
	ReasonMaxConcurrency = declare(OfRollout, "MaxConcurrency", "waits for other upgrades to finish", ByEvent,
		"a limit is reached: `maxConcurrency`, `maxConcurrentClusters` or one of `limits`", event("free slot"), Routine, Covered, Pacing)
	ReasonBudgetReserved = declare(OfRollout, "BudgetReserved", "waits for the results of other upgrades", ByEvent,
		"with `failureBudget: Reserved`, another cluster in progress could exceed `maxFailures`", event("free slot"), Covered, Pacing)
	ReasonReleasingSlot = declare(OfRollout, "ReleasingSlot", "an earlier attempt is being cleaned up", ByEvent,
		"an earlier start of the cluster is being cleaned up", event("cleanup"), Routine, Covered, Pacing)
	ReasonHigherPriorityRollout = declare(OfRollout, "HigherPriorityRollout", "waits for another policy's rollout", ByEvent,
		"the rollout of a policy with higher priority, or of an older one with the same, upgrades the cluster first", event("its turn"), Covered)
	ReasonNoSuccessYet = declare(OfRollout, "NoSuccessYet", "waits for a first successful upgrade", ByEvent,
		"no cluster of the wave has succeeded, so the next wave waits; check the clusters in the message",
		event("verified"), Covered, CausedByCluster)
	ReasonCanaryDeferred = declare(OfRollout, "CanaryDeferred", "waits for a canary that cannot start", ByAction,
		"a canary or a trial was deferred, and the other clusters wait for it", event("unblocked"), Idle, CausedByCluster)
	ReasonPlanIncomplete = declare(OfRollout, "PlanIncomplete", "a part of its plan was deleted", ByAction,
		"a ClusterUpgrade of the plan was deleted, so limits cannot be counted: `windlass cancel`, then `windlass restart`")
	ReasonMaxUnknown = declare(OfRollout, "MaxUnknown", "too many clusters are unreachable", ByEvent,
		"more clusters in progress are unreachable than `unreachable.maxUnknown` allows", event("reachable"), Covered)
	ReasonHubIsolated = declare(OfRollout, "HubIsolated", "the hub may have lost its network", ByEvent,
		"more than half of the management clusters became unreachable at once, so the hub may be isolated", event("reachable"), Covered)
	ReasonSoaking = declare(OfRollout, "Soaking", "waits for the soak to end", AtInstant,
		"the previous wave or a trial must stay healthy for its `soakDuration`. A soak that keeps restarting requires action", Idle, InSoak)
	ReasonSoakStopped = declare(OfRollout, "SoakStopped", "a soaking cluster is not healthy", ByEvent,
		"a cluster of the previous wave is unhealthy (the soak restarts) or its health is unknown (the soak is suspended); "+
			"if it was removed, action is required", event("healthy"), Idle, InSoak)
	ReasonVersionBlocked = declare(OfRollout, "VersionBlocked", "the release is blocked", ByAction,
		"halted: the VersionCatalog blocks its version; cancel it, and the policy continues with the next release", GivenUp)
	ReasonVersionWithdrawn = declare(OfRollout, "VersionWithdrawn", "the release is no longer offered", ByAction,
		"paused, or not started: the VersionCatalog [no longer offers the version](reference/release-rules.md#withdrawn-releases); block it or accept it",
		Idle, LostRelease, SharedCause)
	ReasonVersionAboveMax = declare(OfRollout, "VersionAboveMax", "the release is above maxVersions", ByAction,
		"not started, or paused: the version is above [`follow.maxVersions`](reference/release-rules.md#limit-the-versions). Only a paused rollout requires action: raise that, or cancel it",
		Idle, LostRelease, GivenUp)
	ReasonChannelMoved = declare(OfRollout, "ChannelMoved", "the snap channel has another release", ByEvent,
		"paused: the snap channel [has another release](reference/release-rules.md#when-the-channel-moves), which supersedes the rollout once it qualifies",
		event("release"), Idle, Covered)
	ReasonYieldsToExpedited = declare(OfRollout, "YieldsToExpedited", "an expedited release goes first", ByEvent,
		"no further cluster starts, because an [expedited release](tasks/urgent-patch.md) supersedes the rollout", event("release"), Idle, Covered)
	ReasonFixNotNamed = declare(OfRollout, "FixNotNamed", "could remove an expedited fix", ByAction,
		"paused: a patch was expedited, and the minor upgrade could remove its fix; name the release of the new minor version that has it with `windlass expedite`", Idle)
	ReasonNotPassedInStaging = declare(OfRollout, "NotPassedInStaging", "the release has not passed in staging", ByAction,
		"the release of a minor upgrade has not passed in a staging cluster, and none is going to try it", Idle)
	ReasonPatchPolicyPaused = declare(OfRollout, "PatchPolicyPaused", "its patch policy is paused", ByAction,
		"the policy in `patchedBy` that selects the cluster has `paused: true`", Idle, UserStop, HoldsRollout)
	ReasonWaitingForSoak = declare(OfRollout, "WaitingForSoak", "waits for the soak of another rollout", AtInstant,
		"the cluster soaks for the rollout of another policy, which needs that result", Idle, Routine)
	ReasonVersionSuspended = declare(OfRollout, "VersionSuspended", "the release is halted", ByAction,
		"paused, or not started: the release [has broken a canary or a staging cluster](reference/recovery-rules.md#when-a-cluster-breaks), or was cancelled in staging. "+
			"With automatic recovery, only the broken cluster requires action",
		Idle, LostRelease)
	ReasonValueMissing = declare(OfRollout, "ValueMissing", "the release lacks an image or a value", ByAction,
		"not started: the release lacks a value for some clusters; add it with `windlass catalog add`", Idle)
	ReasonCatalogUnavailable = declare(OfRollout, "CatalogUnavailable", "its catalog is missing or unreadable", ByAction,
		"paused: the VersionCatalog is missing or cannot be decoded; apply it again, or cancel the rollout", Idle, SharedCause)
	ReasonCatalogNotRead = declare(OfRollout, "CatalogNotRead", "waits for the hub to read its catalog", ByEvent,
		"paused: the hub has not read the new or edited VersionCatalog yet",
		event("next read"), Idle)
	ReasonWaitingForCheck = declare(OfRollout, "WaitingForCheck", "waits for a check before the wave", ByEvent,
		"a `BeforeWave` check has not passed; after its timeout, action is required", event("checked"), Idle, Covered, CausedByCheck)
	ReasonSoakWaitsForCheck = declare(OfRollout, "SoakWaitsForCheck", "the soak waits for a check", ByEvent,
		"a `Soak` check of the previous wave has failed (the soak restarts) or is unknown (the soak is suspended)",
		event("checked"), Idle, Covered, CausedByCheck, InSoak)
	ReasonSoakCheckFailed = declare(OfRollout, "SoakCheckFailed", "a check has failed during the soak", ByAction,
		"halted: a `Soak` check has failed for its whole timeout; fix the cause, then resume", AgainstArtifact, CausedByCheck, InSoak, FailedTrial)
	ReasonAwaitingApproval = declare(OfRollout, "AwaitingApproval", "waits for approval", ByAction,
		"the wave needs more approvals: create an Approval with the digest that the Rollout shows", UserStop, HoldsRollout, Foreseen)
	ReasonApprovalRejected = declare(OfRollout, "ApprovalRejected", "an approver has rejected the wave", ByAction,
		"a user rejected the wave; the message has the author and reason", UserStop, HoldsRollout)
)

// These reasons explain why a calendar or Freeze prevents machines from starting.
var (
	ReasonWindowClosed = declare(OfRollout, "WindowClosed", "waits for its maintenance window", AtInstant,
		"a calendar is closed; UNTIL is the next window that is long enough", Idle, Routine, ForWindow)
	ReasonNotEnoughTimeLeft = declare(OfRollout, "NotEnoughTimeLeft", "waits for the next maintenance window", AtInstant,
		"the rest of the window is too short for a machine, or with `finishInWindow` for the cluster; UNTIL is the next window that is long enough", Idle, Routine, ForWindow)
	ReasonWindowTooShort = declare(OfRollout, "WindowTooShort", "its maintenance windows are too short", ByAction,
		"no window within a year is a minute longer than a machine takes: make the windows longer, or `machine.expected` shorter. "+
			"A required action also has this reason if `finishInWindow` skips usable windows for over 14 days", Idle)
	ReasonWorkersTooLate = declare(OfRollout, "WorkersTooLate", "its workers could not follow in time", AtInstant,
		"the workers could not follow the control plane within `upgrade.workersWithin`. UNTIL is the next window that suits both, or "+
			"`act`: make the windows or `workersWithin` longer", Idle, Routine)
	ReasonCalendarInvalid = declare(OfRollout, "CalendarInvalid", "its calendar is missing or invalid", ByAction,
		"a calendar is missing, invalid or lacks the cluster's time zone, so it is closed", Idle, SharedCause)
	ReasonFrozen = declare(OfRollout, "Frozen", "is frozen", AtInstant,
		"a Freeze stops it; the message names it and its author. UNTIL is `act` when the Freeze has no end", Idle, UserStop, HoldsRollout, SharedCause, Foreseen)
	ReasonWouldNotFinishBeforeFreeze = declare(OfRollout, "WouldNotFinishBeforeFreeze", "would not finish before a Freeze", AtInstant,
		"the cluster would not finish before a Freeze starts", Idle, UserStop)
	ReasonHubDown = declare(OfRollout, "HubDown", "the hub was down", NoWait,
		"of a missed window: the hub did not run while it was open")
)

// These reasons explain why an individual cluster waits.
var (
	ReasonMemberUnreachable = declare(OfCluster, "MemberUnreachable", "its management cluster is unreachable", ByEvent,
		"its management cluster is unreachable or not ready", event("reachable"), ReleasesSlot, Transient)
	ReasonAccessReadOnly = declare(OfCluster, "AccessReadOnly", "the hub lacks a permission", ByAction,
		"its management cluster has `access: ReadOnly`, or the hub lacks an RBAC permission there, or the workload access for a check", ReleasesSlot, SharedCause)
	ReasonClaimedByOther = declare(OfCluster, "ClaimedByOther", "another rollout is upgrading it", ByEvent, "another rollout or hub is upgrading it",
		event("its turn"), ReleasesSlot, Slow)
	ReasonClusterPaused = declare(OfCluster, "ClusterPaused", "is paused in Cluster API", ByAction,
		"the Cluster is paused; the hub starts nothing there, and lifts no hold", ReleasesSlot, UserStop, Transient)
	ReasonClusterDeleting = declare(OfCluster, "ClusterDeleting", "is being deleted", ByEvent,
		"the Cluster is being deleted", event("deleted"), ReleasesSlot, Slow)
	ReasonClusterUnhealthy = declare(OfCluster, "ClusterUnhealthy", "is unhealthy", ByEvent, "the cluster is unhealthy",
		event("healthy"), ReleasesSlot, ForHealth, Transient)
	ReasonHealthUnknown = declare(OfCluster, "HealthUnknown", "its health is unknown", ByEvent,
		"its health is not known, which counts as not healthy", event("healthy"), ReleasesSlot, ForHealth, Transient)
	ReasonOwnerMissing = declare(OfCluster, "OwnerMissing", "its control plane or a pool is missing", ByAction,
		"its control plane no longer exists, or a pool was deleted without its machines", ReleasesSlot)
	ReasonOwnerPaused = declare(OfCluster, "OwnerPaused", "a node group or a machine is paused", ByAction,
		"a node group, or a Machine that needs a refresh, is paused; or its control plane is being deleted", ReleasesSlot, UserStop)
	ReasonForeignUpgrade = declare(OfCluster, "ForeignUpgrade", "another tool is changing its machines", ByEvent,
		"another client is upgrading or replacing its machines", event("its turn"), ReleasesSlot, Slow)
	ReasonControlPlaneBehind = declare(OfCluster, "ControlPlaneBehind", "its control plane must be upgraded first", ByEvent,
		"its workers would be newer than its control plane", event("its turn"), ReleasesSlot)
	ReasonProviderAbsent = declare(OfCluster, "ProviderAbsent", "the Canonical providers are not running", ByEvent,
		"the Canonical Kubernetes providers have not renewed their Lease for a minute: start them, or set `refresh: K8sd`",
		event("reachable"), ReleasesSlot, Covered)
	ReasonEngineAbsent = declare(OfCluster, "EngineAbsent", "its agent is down or too old", ByEvent,
		"`engine: Agent`, and no `windlass-engine` there has renewed its Lease within a minute, or it is too old: start it, register again, or set `engine: Hub`",
		event("reachable"), ReleasesSlot, Covered)
	ReasonChangedByOther = declare(OfCluster, "ChangedByOther", "another tool reverts the upgrade", ByAction,
		"another client reverts the hub's annotations or version; the message names the field manager", ReleasesSlot, ShowsAtWork, AgainstArtifact)
	ReasonVersionRefused = declare(OfCluster, "VersionRefused", "cannot be upgraded to this version", ByAction,
		"Cluster API rejects the version, or the upgrade could not work or be verified; the message has the cause", ReleasesSlot, ForWorkload)
	ReasonKnownObstacle = declare(OfCluster, "KnownObstacle", "its upgrade is known to fail", ByAction,
		"the upgrade is known to fail; the message names the object, the field and the fix", ReleasesSlot)
	ReasonControlPlaneStuck = declare(OfCluster, "ControlPlaneStuck", "a control plane machine does not join", ByAction,
		"a machine of an earlier version does not join the control plane, so Cluster API would not start another version", ReleasesSlot)
	ReasonEarlierUpgradeUnfinished = declare(OfCluster, "EarlierUpgradeUnfinished", "an earlier upgrade is unfinished", ByEvent,
		"it has a ClusterClass and an earlier upgrade has stopped halfway, so its minor upgrade waits; the required action is that of the earlier upgrade",
		event("its turn"), ReleasesSlot, Covered, NamesEffect)
	ReasonCommitRefused = declare(OfCluster, "CommitRefused", "its files in Git cannot be updated", ByAction,
		"its path or markers in the ClusterRepository are missing or invalid, Git differs from the cluster, or Helm would roll the commit back; the message names the line or field",
		ReleasesSlot, ForRepository)
	ReasonRepositoryRefused = declare(OfCluster, "RepositoryRefused", "the hub cannot use its Git repository", ByAction,
		"the hub cannot read or write its ClusterRepository because of the credentials, the host key, the branch or the size; it retries every minute",
		ReleasesSlot, ForRepository)
	ReasonRepositoryUnreachable = declare(OfCluster, "RepositoryUnreachable", "its Git server is unreachable", ByEvent,
		"the server of its ClusterRepository is unreachable; the hub retries every minute", event("reachable"), ReleasesSlot, ForRepository)
	ReasonSyncBlocked = declare(OfCluster, "SyncBlocked", "Flux or Argo CD is not syncing it", ByEvent,
		"its Kustomization, HelmRelease or Application is suspended, fails or runs a long health check, so the hub does not push; it checks every minute",
		event("unblocked"), ReleasesSlot, ForRepository)
	ReasonPushRejected = declare(OfCluster, "PushRejected", "the Git server rejects the push", ByAction,
		"the Git server rejects the push, for example to a protected branch; the hub retries for ten minutes, and then hourly", ReleasesSlot, ShowsAtWork)
	ReasonCheckBlocked = declare(OfCluster, "CheckBlocked", "waits for a check before its upgrade", ByEvent,
		"a `BeforeCluster` check fails or has no result; the cluster continues when it passes", event("checked"), ReleasesSlot, CausedByCheck)
	ReasonWaitingForK8sd = declare(OfCluster, "WaitingForK8sd", "waits for k8sd to finish an upgrade", ByEvent,
		"an Upgrade of k8sd in the workload cluster is open, must be deleted first, or cannot be read; if action is required, the message has the command",
		event("k8sd"), ReleasesSlot, ForWorkload)
	ReasonNoCalendar = declare(OfCluster, "NoCalendar", "has no maintenance calendar", ByAction,
		"the policy has a calendar for each group of clusters, and none selects this one: correct its labels or the `clusterSelector` of a calendar", ReleasesSlot, SharedCause)
	ReasonMinorUpgradeUnfinished = declare(OfCluster, "MinorUpgradeUnfinished", "its minor upgrade is not finished", ByEvent,
		"another policy has started a minor upgrade there, so it gets no patch until that is finished or accepted", event("its turn"), ReleasesSlot, Covered, SitsOut, NamesEffect)
	ReasonPartnerBroken = declare(OfCluster, "PartnerBroken", "its partner is broken or stuck", ByEvent,
		"as many clusters with the same label as `limits` allows in progress are broken, or have a proposal beyond `reviewTimeout`", event("healthy"), ReleasesSlot, Slow)
	ReasonDeferredByOwner = declare(OfCluster, "DeferredByOwner", "is deferred by its cluster owner", AtInstant,
		"Deferred: the cluster owner set `defer-until` or `hold`", ReleasesSlot, UserStop)
)

// These reasons explain why a policy with several versions has not started the next one.
var (
	ReasonVersionTooNew    = declare(OfStep, "VersionTooNew", "the release is not old enough yet", AtInstant, "it is younger than `follow.minAge`")
	ReasonArchitectureLate = declare(OfStep, "ArchitectureLate", "waits for a build for each architecture", ByEvent,
		"the snap store lacks it for an architecture of the policy or its followers", event("published"), Covered)
	ReasonVersionNotVerified = declare(OfStep, "VersionNotVerified", "waits for the release to pass staging", ByEvent,
		"the policy in `follow.after` has not verified it",
		event("verified"), Brief)
	ReasonVersionNotConfirmed = declare(OfStep, "VersionNotConfirmed", "waits for its catalog to be refreshed", ByEvent,
		"the source has not been read since `follow.minAge` passed, or for a cluster that installs a snap channel, in the last ten minutes",
		event("next read"), Covered)
	ReasonWaitingForStep = declare(OfStep, "WaitingForStep", "waits for an earlier rollout to end", ByEvent,
		"another rollout of the policy must end first", event("its turn"), Covered)
	ReasonStepCancelled = declare(OfStep, "StepCancelled", "its last rollout was cancelled", ByAction,
		"a rollout was cancelled; only a restart or a newer version continues", GivenUp)
	ReasonReleaseFailed = declare(OfStep, "ReleaseFailed", "the release has failed before", ByAction,
		"a cluster records that it has failed there, [before the policy was created or restored](operations/backup.md#restore-a-hub-from-a-backup)", GivenUp)
	ReasonNoNewerVersion  = declare(OfStep, "NoNewerVersion", "has no newer release to install", NoWait, "no cluster needs a version that the policy has")
	ReasonCatalogNotReady = declare(OfStep, "CatalogNotReady", "its catalog is not ready", ByAction,
		"on the policy: its VersionCatalog has failed for a day, or has no version; confirmed versions are still used", SharedCause)
)

// These reasons explain why planning found a cluster ineligible. They do not count as failures.
var (
	ReasonUnsupported = declare(OfIneligible, "Unsupported", "the upgrade method does not support it", NoWait,
		"the policy's upgrade method does not support some of its machines")
	ReasonSingleControlPlane = declare(OfIneligible, "SingleControlPlane", "its control plane would lose quorum", ByAction,
		"its control plane of one or two machines would lose its quorum, and the policy does not allow that",
		ReleasesSlot)
	ReasonManagedTopology = declare(OfIneligible, "ManagedTopology", "its ClusterClass manages its version", ByAction,
		"it has a ClusterClass, and Cluster API 1.14 and newer refuse every other version for it once its machines were "+
			"upgraded in place: upgrade it through `spec.topology.version` of its Cluster, or set "+
			"`upgrade.managedTopology: Allow`", ReleasesSlot)
	ReasonDrainNotPermitted = declare(OfIneligible, "DrainNotPermitted", "the hub may not drain its nodes", ByAction,
		"the upgrade drains nodes, and the hub may not read kubeconfig Secrets: run `windlass register --drain`, or set `upgrade.noDrain`",
		ReleasesSlot)
	ReasonEarlierStepUnfinished = declare(OfIneligible, "EarlierStepUnfinished", "has not finished an earlier upgrade", NoWait,
		"it failed, was skipped or was left behind in the step to its current minor version, or must finish an earlier patch", Transient)
	ReasonNoVersion = declare(OfIneligible, "NoVersion", "its minor version has no release", NoWait,
		"the policy or its VersionCatalog has no release of the minor version")
	ReasonFailedBefore = declare(OfIneligible, "FailedBefore", "has failed or was skipped earlier", ByAction,
		"it or its image failed in an earlier rollout of this target, or it was skipped; `windlass restart` includes it", SitsOut, NamesEffect)
	ReasonOtherDistribution = declare(OfIneligible, "OtherDistribution", "the release is for another distribution", NoWait,
		"`target.version` is not in the form of its distribution; the message has the right one")
	ReasonPatchIgnored = declare(OfIneligible, "PatchIgnored", "its provider would ignore a patch", NoWait,
		"the target is a patch upgrade, which its provider would ignore")
	ReasonRebuildSkipped = declare(OfIneligible, "RebuildSkipped", "skips a rebuild of the same version", NoWait,
		"with a ClusterClass, Cluster API cannot finish a rebuild such as `+rke2r2`; the cluster gets the next patch", SitsOut)
	ReasonVersionPinned = declare(OfIneligible, "VersionPinned", "its configuration pins the version", ByAction,
		"a field of its configuration takes precedence over the version, or conflicts with it; the message names the field")
	ReasonTemplatesDiffer = declare(OfIneligible, "TemplatesDiffer", "its pools need different templates", ByAction,
		"its MachineDeployments have different machine templates and would get the same one: use `${pool}` or `mergePools`")
	ReasonVariableRefused = declare(OfIneligible, "VariableRefused", "its variables do not fit the release", ByAction,
		"the target's variables would leave an old value in the cluster, or give different pools the same one")
	ReasonValueInvalid = declare(OfIneligible, "ValueInvalid", "a value of the release is invalid", ByAction,
		"a value of the release does not result in a valid name; correct it in the VersionCatalog")
	ReasonOtherArchitecture = declare(OfIneligible, "OtherArchitecture", "the release is for another architecture", NoWait,
		"the target is of another architecture than all or some of its machines")
	ReasonMinorUpgradeNotAllowed = declare(OfIneligible, string(version.MinorNotAllowed), "the policy allows no minor upgrade", NoWait,
		"it would change its minor version, and the policy does not allow that")
	ReasonDowngrade = declare(OfIneligible, string(version.Downgrade), "already runs a newer version", NoWait,
		"it is newer than the target, if only by its patch or build. That is checked again before each write")
	ReasonSkewTooWide = declare(OfIneligible, string(version.SkewTooWide), "its version skew would be too wide", NoWait,
		"control plane and workers would be too far apart, or a minor version would be skipped", ReleasesSlot, ForWorkload)
)

// These reasons, in addition to those above, explain the phase of a ClusterUpgrade.
var (
	ReasonWaiting = declare(OfUpgrade, "Waiting", "has not started yet", ByEvent,
		"it is waiting for its turn; its wave has the reason", event("its turn"), Covered)
	ReasonStarting = declare(OfUpgrade, "Starting", "is starting its upgrade", ByEvent,
		"the hub is writing the claim or the upgrade request", NormalProgress)
	ReasonUpgrading          = declare(OfUpgrade, "Upgrading", "is being upgraded", ByEvent, "a machine is in progress", Covered, NormalProgress)
	ReasonReplacementBlocked = declare(OfUpgrade, "ReplacementBlocked", "Cluster API cannot replace a machine", ByEvent,
		"Cluster API cannot continue; the message names the cause and the fix. The cluster fails if that lasts for `machine.timeout`",
		event("unblocked"), Covered)
	ReasonReadingRepository = declare(OfUpgrade, "ReadingRepository", "its files in Git are being read", ByEvent,
		"the hub is reading its files in the ClusterRepository",
		event("next read"), NormalProgress)
	ReasonCommitting = declare(OfUpgrade, "Committing", "its commit is being pushed", ByEvent,
		"the hub is pushing the commit, or checking whether a push without a response succeeded", event("pushed"), Covered)
	ReasonWaitingForMerge = declare(OfUpgrade, "WaitingForMerge", "waits for its branch to be merged", AtInstant,
		"the commit is proposed on a branch of its own, and awaits its merge; UNTIL is the end of `reviewTimeout`")
	ReasonReviewTimedOut = declare(OfUpgrade, "ReviewTimedOut", "its branch was not merged in time", ByAction,
		"the proposal was not merged within `reviewTimeout`, or it repairs a broken cluster: merge it, or delete its branch")
	ReasonProposalDeleted = declare(OfUpgrade, "ProposalDeleted", "its branch was deleted without a merge", ByAction,
		"Deferred: the branch of the proposal was deleted without a merge; `windlass retry` proposes it again", ReleasesSlot)
	ReasonProposalWithdrawn = declare(OfUpgrade, "ProposalWithdrawn", "its proposed commit is being withdrawn", ByEvent,
		"the hub deletes the branch of the proposal, since the rollout has stopped or a patch goes first; it proposes the upgrade again if the rollout continues",
		event("its turn"), Covered)
	ReasonUnexpectedMerge = declare(OfUpgrade, "UnexpectedMerge", "its branch was merged at the wrong time", ByAction,
		"the proposal was merged although the cluster was not allowed to start, so its control plane is upgraded; the pools are held")
	ReasonWaitingForSync = declare(OfUpgrade, "WaitingForSync", "waits for Flux or Argo CD to sync", AtInstant,
		"the commit is pushed, and Flux or Argo CD has not applied it yet. The cluster keeps its slot and its holds, also after a cancel")
	ReasonSyncTimedOut = declare(OfUpgrade, "SyncTimedOut", "its commit was not applied in time", ByAction,
		"the commit was not applied within `syncTimeout`, or Helm rolls it back: fix the GitOps tool, revert the commit, or skip the cluster")
	ReasonCommitFailed = declare(OfUpgrade, "CommitFailed", "Flux or Argo CD fails on its commit", ByAction,
		"the commit does not build, or the hub is reverting one for which the GitOps tool reports an error: fix that error, revert the commit, or skip the cluster")
	ReasonWindowUnknown = declare(OfUpgrade, "WindowUnknown", "its maintenance window is being checked", ByEvent,
		"the hub is computing the start deadline for the next node group", event("planned"))
	ReasonWaitingForOwner = declare(OfUpgrade, "WaitingForOwner", "waits for a machine in progress", ByEvent,
		"a node group has a machine in progress, which finishes first", event("its turn"), ReleasesSlot, ShowsAtWork, NormalProgress)
	ReasonStaleOwnerRelease = declare(OfUpgrade, "StaleOwnerRelease", "an outdated annotation is being removed", ByEvent,
		"the hub is removing a [release annotation](reference/canonical-controllers.md#annotations-on-node-groups) that would downgrade machines",
		event("cleanup"))
	ReasonEngineWaits = declare(OfUpgrade, "EngineWaits", "waits before the next machine", ByEvent,
		"the engine is waiting before the next machine; the message has [its reason](reference/in-place-upgrades.md#order-of-machines)",
		event("its turn"), ReleasesSlot, ShowsAtWork, NormalProgress)
	ReasonEngineError = declare(OfUpgrade, "EngineError", "the in-place upgrade reports an error", ByEvent,
		"the engine reports an error for a node group", event("next try"), ReleasesSlot, ShowsAtWork)
	ReasonEngineSilent = declare(OfUpgrade, "EngineSilent", "the in-place upgrade has not started", ByEvent,
		"the engine has not reacted to the request for a minute; check that it is running", event("reachable"), ReleasesSlot, ShowsAtWork)
	ReasonOwnerScaling = declare(OfUpgrade, "OwnerScaling", "its control plane or a pool is scaling", ByEvent,
		"a node group does not have its desired number of machines", event("scaled"), ReleasesSlot)
	ReasonMachineNotProven = declare(OfUpgrade, "MachineNotProven", "an upgraded machine is not ready yet", ByEvent,
		"a refreshed machine is not verified yet: it is unhealthy, or has an older kubelet",
		event("verified"), ReleasesSlot, ForWorkload, NormalProgress)
	ReasonNotVerified = declare(OfUpgrade, "NotVerified", "its new version is not confirmed yet", ByEvent,
		"the machines of a node group are upgraded, but [other evidence](concepts/architecture.md#verification) contradicts the target, or none confirms it. "+
			"The cluster fails at its progress deadline", event("verified"), Covered, ForWorkload)
	ReasonConfirming = declare(OfUpgrade, "Confirming", "is being checked once more", AtInstant,
		"all machines are verified, and are checked once more")
	ReasonChecking = declare(OfUpgrade, "Checking", "waits for its checks", ByEvent, "a check before, during or after the upgrade has not passed yet",
		event("checked"), Covered, RunsChecks)
	ReasonCheckUnknown = declare(OfUpgrade, "CheckUnknown", "a check has no result", ByAction,
		"an `AfterMachine` or `AfterCluster` check has no result after its timeout; the cluster keeps its slot, and continues when it passes",
		CausedByCheck, RunsChecks)
	ReasonCheckFailed = declare(OfUpgrade, "CheckFailed", "a check has failed", ByAction,
		"an `AfterMachine` or `AfterCluster` check has failed; fix the cause, then retry",
		AgainstArtifact, CausedByCheck)
	ReasonOnHold = declare(OfUpgrade, "OnHold", "is paused", ByEvent,
		"the rollout has stopped it. Usually the cause appears instead, such as `WindowClosed`, `Frozen` or `Paused`", event("unblocked"), Covered)
	ReasonWindowEnded = declare(OfUpgrade, "WindowEnded", "its maintenance window has ended", ByEvent,
		"the time in which machines may start is over", event("window"), Covered, ForWindow)
	ReasonCleaningUp = declare(OfUpgrade, "CleaningUp", "is being cleaned up", ByEvent,
		"the hub is removing its annotations, after the machine in progress has finished", event("cleanup"), Slow)
	ReasonRequestFailed = declare(OfUpgrade, "RequestFailed", "a request of the hub keeps failing", ByEvent,
		"a request of the hub keeps failing, and is repeated; the message has the error. A Rollout or a policy has this reason too if the "+
			"hub's own API server denies a write", event("next try"), Brief)
	ReasonStopFailed = declare(OfUpgrade, "StopFailed", "the hub cannot stop its upgrade", ByAction,
		"the hub cannot write a stop, such as that of a Freeze, so machines may still start; the message has the error")
	ReasonWithdrawn = declare(OfUpgrade, "Withdrawn", "its upgrade has ended halfway", NoWait,
		"the upgrade was stopped before it finished", NamesEffect)
	ReasonSkipped = declare(OfUpgrade, "Skipped", "was skipped", NoWait,
		"a user skipped it; the message names the action")
	ReasonProven            = declare(OfUpgrade, "Proven", "is upgraded", NoWait, "verified at the target in two reads")
	ReasonUpgradedElsewhere = declare(OfUpgrade, "UpgradedElsewhere", "was upgraded outside this rollout", NoWait,
		"Succeeded: another rollout or client brought it to the target, so it is no evidence for other clusters")
	ReasonMachineQuarantined = declare(OfUpgrade, "MachineQuarantined", "a machine has failed every attempt", NoWait,
		"Failed: all attempts on a machine failed; LAST-ERROR has the last error from k8sd", AgainstArtifact)
	ReasonProgressDeadlineExceeded = declare(OfUpgrade, "ProgressDeadlineExceeded", "a machine was not ready in time", NoWait,
		"Failed: no machine finished within `progressDeadline`, or Cluster API made no progress for `machine.timeout`", AgainstArtifact)
	ReasonRollbackRequested = declare(OfUpgrade, "RollbackRequested", "has made way for a rollback", NoWait,
		"Failed: the rollback of the cluster was requested before its upgrade had ended: by a user, or by the hub because its artifact has failed elsewhere", AgainstArtifact)
	ReasonDrainBlocked = declare(OfUpgrade, "DrainBlocked", "a node cannot be drained", ByEvent,
		"Deferred: a node cannot be drained, although the new nodes work", event("unblocked"), Local, ReleasesSlot, Covered)
	ReasonDeletionBlocked = declare(OfUpgrade, "DeletionBlocked", "an old machine cannot be deleted", ByEvent,
		"Deferred: the deletion of a machine waits for volumes, a hook, or its infrastructure or bootstrap object, although the new nodes work",
		event("unblocked"), Local, ReleasesSlot, Covered)
	ReasonRefreshNotStarted = declare(OfUpgrade, "RefreshNotStarted", "a snap refresh did not start", AtInstant,
		"Deferred: snapd has [created no change](reference/in-place-upgrades.md#attempts), as during an outage of the snap store; UNTIL is the next attempt",
		event("next try"), Local, ReleasesSlot)
	ReasonStoreUnreachable = declare(OfUpgrade, "StoreUnreachable", "a node cannot download the snap", AtInstant,
		"Deferred: a node cannot download the snap; UNTIL is the next attempt", event("next try"), Local, ReleasesSlot)
	ReasonWriteReverted = declare(OfUpgrade, "WriteReverted", "another tool has reverted the upgrade", ByAction,
		"Deferred: another client has reverted the version or the image; `windlass retry` writes it again", Local, ReleasesSlot)
	ReasonCommitReverted = declare(OfUpgrade, "CommitReverted", "its commit timed out and was reverted", AtInstant,
		"Deferred: the commit was not applied within `syncTimeout`, and the hub has reverted it; UNTIL is the next "+
			"attempt. The third revert requires action", event("next try"), Local, ReleasesSlot)
	ReasonFailedCommitReverted = declare(OfUpgrade, "FailedCommitReverted", "its commit failed and was reverted", ByAction,
		"Deferred: the GitOps tool has failed on the commit, and the hub has reverted it; fix that error, then run "+
			"`windlass retry`", Local, ReleasesSlot)
	ReasonRevertedTooLate = declare(OfUpgrade, "RevertedTooLate", "a reverted commit was applied anyway", ByAction,
		"Deferred: the GitOps tool has applied a commit that the hub has reverted, so Git may downgrade the control plane; commit the target "+
			"again, or run `windlass retry`", Local, ReleasesSlot, ForRepository)
	ReasonWriteDenied = declare(OfUpgrade, "WriteDenied", "its management cluster denies a change", AtInstant,
		"Deferred: the management cluster denies a write, or a request keeps failing; the message has the error",
		event("next try"), Local, ReleasesSlot)
	ReasonClusterRemoved = declare(OfUpgrade, "ClusterRemoved", "no longer exists", NoWait, "the cluster no longer exists")
	ReasonUnselected     = declare(OfUpgrade, "Unselected", "has left the policy", NoWait,
		"Removed: the policy stopped selecting the cluster before its start; it catches up if it is selected again")
)
