// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"math"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Reasons that no status reports.
const (
	noLeader           = "NoLeader"
	restoreUnfinished  = "RestoreUnfinished"
	notDecoded         = "Undecodable"
	poolsUnread        = "MachinePoolsUnread"
	workloadsUnchecked = "WorkloadsUnchecked"
	poolHeld           = "PoolHeld"
	clusterFailed      = "ClusterFailed"
	clusterBroken      = fleetv1.ClusterBrokenReason
	clusterOmitted     = "ClusterOmitted"
	leftBehind         = "LeftBehind"
	partiallyUpgraded  = "PartiallyUpgraded"
	patchOverdue       = "PatchOverdue"
	imagesTooFrequent  = "ImagesTooFrequent"
	valuesNotVerified  = "ValuesNotVerified"
	endOfLife          = "EndOfLife"
	catalogStale       = "CatalogStale"

	minorUpgradeStalled = "MinorUpgradeStalled"
)

// table has the remedies for each reason that can require action, the best one first.
var table = byReason(
	// The hub and management clusters.
	on(noLeader).offer(pods, diagnose),
	on(restoreUnfinished).offer(repeatRestore),
	on(fleetv1.UnreachableReason).offer(hubLog, describe,
		register("if its CA or address has changed, register it again. If flags have set them, repeat those with the new values")),
	on(fleetv1.KubeconfigInvalidReason, fleetv1.UnauthorizedReason, fleetv1.UpgradeNotPermittedReason, fleetv1.NotConfinedReason, poolsUnread, policy.ReasonEngineAbsent).offer(
		renew),
	on(fleetv1.ExpiresSoonReason, fleetv1.RenewalFailedReason).offer(renew),
	on(workloadsUnchecked).offer(allowWorkloadChecks),
	on(fleetv1.NamespaceForbiddenReason).offer(correctNamespaces),
	on(fleetv1.MigrationRequiredReason).offer(migrate),
	on(fleetv1.TooManyClustersReason, fleetv1.NotAManagementClusterReason, fleetv1.DuplicateReason, fleetv1.IdentityChangedReason, fleetv1.NotObservedReason).offer(describe),
	on(policy.ReasonProviderAbsent).offer(register("start the providers, or let the hub call k8sd directly", "--refresh=K8sd", "--namespaces=…"), skip),
	on(policy.ReasonAccessReadOnly).offer(grantAccess, skip),
	on(policy.ReasonDrainNotPermitted).offer(register("allow drains", "--drain", "--namespaces=…"), turnOffDrain),

	// Policies, catalogs and Checks.
	on(notDecoded).offer(showManifest),
	on(policy.ReasonInvalid, policy.ReasonUnknownField, policy.ReasonClusterNotFound, policy.ReasonCanaryIneligible, policy.ReasonClustersInNoWave).offer(
		applyMissingPolicies, edit, plan),
	on(clusterOmitted).offer(explain("see how to upgrade the cluster by commits"), acceptOmission),
	on(policy.ReasonNoClusters).offer(addFirstReleasesOrEdit),
	on(fleetv1.SourceUnavailableReason, fleetv1.SourceWentBackwardsReason).offer(edit),
	on(policy.ReasonCatalogNotReady).offer(editCatalog("correct its catalog")),
	on(policy.ReasonCatalogUnavailable).offer(applyCatalog),
	on(policy.ReasonVersionWithdrawn).offer(blockWithdrawn, setInCatalog("accept it, if it can still be installed", "accepted")),
	on(policy.ReasonVersionAboveMax).offer(raiseMaxVersions, act("give up this release", "cancel")),
	on(policy.ReasonVersionNotVerified).offer(act("repeat the rollout of the earlier policy with its checks", "restart"), acceptUnverified, edit),
	on(policy.ReasonVersionSuspended).offer(skipUndone, inspectEarlierPolicy, goBack, correctSuspended, acceptSuspended),
	on(valuesNotVerified).offer(act("accept the values without verifying them on a cluster", "restart"), acceptUnverified, editEarlierPolicy, edit),
	on(policy.ReasonReleaseFailed).offer(blockFailed, publishImage, dismissFailures),
	on(catalogStale).offer(addRelease),
	on(imagesTooFrequent).offer(keepValues),
	on(patchOverdue).offer(explainLag, edit),
	on(policy.ReasonValueMissing).offer(addValues, edit),
	on(policy.ReasonValueInvalid).offer(editCatalog("correct the value"), edit),
	on(endOfLife).offer(leaveMinorVersions, editCatalog("set a later date in spec.minors, if your vendor supports it for longer")),
	on(policy.ReasonStepCancelled).offer(act("restart the cancelled step", "restart")),

	// Minor upgrades. An unfinished one also offers a restart or a draft, and its acceptance.
	on(policy.ReasonMinorUpgradeUnfinished).offer(undoFailure, correctValues, retry),
	on(policy.ReasonFixNotNamed).offer(nameFix),
	on(policy.ReasonNotPassedInStaging).offer(tryInStaging, acceptWithoutStaging),
	on(policy.ReasonPatchPolicyPaused).offer(unpausePatchPolicies),
	on(minorUpgradeStalled).offer(explainStall, act("cancel the minor upgrade, and restart it later", "cancel")),

	// Rollouts. A stop also offers cancel, unless a user is expected to lift it.
	on(policy.ReasonCanaryFailed).offer(cancelForSuccessor, goBack, correctTarget, retry, replaceRelease,
		act("continue without it; if no canary has passed, another cluster goes first", "resume")),
	on(policy.ReasonFailureBudgetExceeded).offer(cancelForSuccessor, goBack, correctTarget, retry, replaceRelease,
		act("continue without the failed clusters", "resume")),
	on(policy.ReasonNothingProven).offer(cancelForSuccessor, goBack, correctTarget, retry,
		act("continue without a cluster that this rollout has upgraded", "resume")),
	on(policy.ReasonTargetMoved).offer(act("accept the new version and continue", "resume"), retry),
	on(policy.ReasonCanaryTimedOut, policy.ReasonDeadlineExceeded).offer(cancelForSuccessor, act("restart the deadline and continue", "resume"), retry),
	on(policy.ReasonCanaryRemoved).offer(act("continue without it; if no canary has passed, another cluster goes first", "resume"), retry),
	on(policy.ReasonSoakCheckFailed).offer(cancelForSuccessor, act("fix the cause, then repeat the soak", "resume"), promote),
	on(policy.ReasonSoakWaitsForCheck).offer(allowChecksOfWave, checkRuns, promote),
	on(policy.ReasonSoakStopped, policy.ReasonSoaking).offer(inspectSoakingCluster, act("end the soak without that cluster", "promote")),
	on(policy.ReasonPlanning, policy.ReasonInventoryIncomplete, policy.ReasonCatalogNotRead, fleetv1.ConnectingReason).offer(hubLog, describe),
	on(policy.ReasonVersionBlocked).offer(act("continue, since it is no longer blocked", "resume"), retry,
		unlessRollback(goBack, cancelForNext, unblock)),
	on(policy.ReasonPlanIncomplete).offer(act("cancel it, then restart it", "cancel")),
	on(policy.ReasonAwaitingApproval, policy.ReasonApprovalRejected).offer(approve),
	on(policy.ReasonPaused).offer(unpause),
	on(policy.ReasonFrozen, policy.ReasonWouldNotFinishBeforeFreeze).offer(thaw),
	on(policy.ReasonWindowTooShort, policy.ReasonWorkersTooLate, policy.ReasonCalendarInvalid).offer(editCalendar, edit, bypassCalendar),
	on(policy.ReasonCanaryDeferred, policy.ReasonNoSuccessYet, policy.ReasonRetrying).offer(editCluster, skip),
	on(leftBehind, partiallyUpgraded, policy.ReasonFailedBefore).offer(undoFailure, correctValues, restartOrNewPolicy, undoStop, replaceRelease),

	// Clusters.
	on(clusterFailed, policy.ReasonCheckFailed).offer(cancelForSuccessor, goBack, correctTarget, retry, replaceRelease, skip),
	on(clusterBroken).offer(inspectBroken, hurryRepair, goBack, correctValues, replaceRelease, declareUnrelated),
	on(poolHeld).offer(cancelForSuccessor, undoFailure, correctValues, retry, act("continue the upgrade in a new rollout", "restart"), undoStop, releaseHold),
	on(policy.ReasonWaitingForCheck).offer(allowChecksOfWave, checkRuns, repeatChecks, bypassChecks, editChecks),
	on(policy.ReasonCheckBlocked, policy.ReasonCheckUnknown).offer(allowChecks, checkRuns, repeatChecks, bypassChecks, editChecks, skip),
	on(policy.ReasonNoCalendar).offer(inManagementCluster("correct the labels of the cluster", "edit"), editCalendar),
	on(policy.ReasonPartnerBroken).offer(onClusters(1, "resolve the problem of its partner, or upgrade it anyway", "upgrade-now", "--for=8h"), skip),
	on(policy.ReasonDeferredByOwner).offer(editCluster, bypass("deferral", "upgrade it although its owner defers it"), skip),
	on(policy.ReasonVersionRefused).offer(allowCopies, correctEarlierVersion, edit, editCluster, skip),
	on(policy.ReasonSingleControlPlane).offer(allowSingleControlPlane, editCluster, skip),
	on(policy.ReasonManagedTopology).offer(editForNextRollout("to accept that, set upgrade.managedTopology: Allow in the policy"), editCluster, skip),
	on(policy.ReasonSkewTooWide, policy.ReasonTemplatesDiffer, policy.ReasonVariableRefused).offer(edit, editCluster, skip),
	on(policy.ReasonStarting, policy.ReasonReadingRepository, policy.ReasonWindowUnknown, policy.ReasonStaleOwnerRelease, policy.ReasonCleaningUp).offer(
		inspectCluster, hubLog, skip),
	on(policy.ReasonKnownObstacle).offer(setImage, replaceValues, inspectCluster, skip, bypass("obstacles", "upgrade it anyway, if you have removed the cause in another way")),
	on(policy.ReasonControlPlaneStuck).offer(correctEarlierVersion, repairControlPlane, skip),
	on(policy.ReasonEarlierUpgradeUnfinished).offer(explain("finish the earlier upgrade, and it continues. See its next steps"), skip),
	on(policy.ReasonDrainBlocked).offer(
		inManagementCluster("scale up the workload or relax its PodDisruptionBudget, and it continues. See the state of the cluster", "describe"), retry, skip),
	on(policy.ReasonDeletionBlocked).offer(
		inManagementCluster("resolve the cause in the Deleting condition of the Machine, and it continues. See the state of the cluster", "describe"), retry, skip),
	on(policy.ReasonWaitingForK8sd).offer(resolveK8sdUpgrade, skip),
	on(K8sdStopped).offer(restartK8sd, forgetUndo, preventStoppedK8sd),
	on(policy.ReasonStoreUnreachable, policy.ReasonRefreshNotStarted).offer(retry, skip),
	on(policy.ReasonWriteReverted).offer(retry, restoreTarget, releaseBeforeRetry, skip),
	on(policy.ReasonWriteDenied).offer(inspectAdmission, register("restore the hub's RBAC permissions"), retry),
	on(policy.ReasonStopFailed).offer(pauseCluster, inspectAdmission),
	on(policy.ReasonRequestFailed).offer(inspectAdmission, register("restore the hub's RBAC permissions")),
	on(policy.ReasonClusterUnhealthy, policy.ReasonHealthUnknown).offer(deleteRefusedMachine, inspectCluster, skip,
		bypassHealth),
	on(policy.ReasonClusterPaused).offer(editCluster, skip),
	on(policy.ReasonOwnerMissing, policy.ReasonOwnerPaused, policy.ReasonOwnerScaling, policy.ReasonWaitingForOwner, policy.ReasonChangedByOther,
		policy.ReasonVersionPinned, policy.ReasonClusterDeleting, policy.ReasonControlPlaneBehind,
		policy.ReasonForeignUpgrade, policy.ReasonClaimedByOther, policy.ReasonMemberUnreachable, policy.ReasonMachineNotProven, policy.ReasonReplacementBlocked,
		policy.ReasonEngineWaits, policy.ReasonEngineError, policy.ReasonEngineSilent).offer(inspectCluster, skip),

	// Clusters that Git declares.
	on(policy.ReasonCommitRefused).offer(retryWithRepository, fixDeclaration, editRepository, skip),
	on(policy.ReasonRepositoryRefused).offer(applyCredentials, editRepository, retryWithRepository, skip),
	on(policy.ReasonRepositoryUnreachable).offer(hubLog, editRepository, skip),
	on(policy.ReasonSyncBlocked).offer(inManagementCluster("resume or repair Flux or Argo CD, and it continues. See which of them manages the cluster", "describe"), skip),
	on(policy.ReasonCommitReverted).offer(
		onClusters(math.MaxInt, "let Flux or Argo CD sync the cluster during its maintenance windows, then retry", "retry"), editRepository, skip),
	on(policy.ReasonCommitFailed).offer(fixCommit, skipCommit),
	on(policy.ReasonFailedCommitReverted).offer(
		onClusters(math.MaxInt, "fix that error in Git, so that the marked values can change, then retry", "retry"), skip),
	on(policy.ReasonRevertedTooLate).offer(
		onClusters(math.MaxInt, "retry, which commits the target again", "retry"),
		inManagementCluster("check whether the control plane was downgraded. See the state of the cluster", "describe"), skip),
	on(policy.ReasonPushRejected).offer(allowPush, proposeInstead, applyCredentials, editRepository, skip),
	on(policy.ReasonCommitting).offer(hubLog, editRepository, skipCommit),
	on(policy.ReasonReviewTimedOut).offer(mergeProposal, hurryWorkers, declineProposal, skipProposal),
	on(policy.ReasonProposalDeleted).offer(proposeAgain, skip),
	on(policy.ReasonUnexpectedMerge).offer(inspectMerged, continueAfterMerge, liftStop),
	on(policy.ReasonProposalWithdrawn).offer(deleteWithdrawn, applyCredentials),
	on(policy.ReasonWaitingForSync, policy.ReasonWaitingForMerge).offer(inspectCluster, declineProposal),
	on(policy.ReasonSyncTimedOut).offer(
		inManagementCluster("make Flux or Argo CD apply the commit, or revert it. See which of them manages the cluster", "describe"), skipCommit),
)

type row struct {
	reasons  []string
	remedies []remedy
}

func on(reasons ...string) row { return row{reasons: reasons} }

func (r row) offer(remedies ...remedy) row { return row{r.reasons, remedies} }

func byReason(rows ...row) map[string][]remedy {
	all := map[string][]remedy{}
	for _, r := range rows {
		for _, reason := range r.reasons {
			all[reason] = r.remedies
		}
	}
	return all
}
