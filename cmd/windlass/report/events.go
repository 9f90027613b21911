// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
)

// events name what ends a wait that has no end time, for the column UNTIL.
var events = map[string][]string{
	"planned": {policy.ReasonPlanning, policy.ReasonInventoryIncomplete, policy.ReasonWindowUnknown},
	"its turn": {
		policy.ReasonWaiting, policy.ReasonWaitingForWave, policy.ReasonWaitingForStep, policy.ReasonWaitingForOwner, policy.ReasonHigherPriorityRollout,
		policy.ReasonClaimedByOther, policy.ReasonForeignUpgrade, policy.ReasonControlPlaneBehind, policy.ReasonEngineWaits,
	},
	"free slot": {policy.ReasonMaxConcurrency, policy.ReasonBudgetReserved},
	"reachable": {
		policy.ReasonMemberUnreachable, policy.ReasonMaxUnknown, policy.ReasonHubIsolated, policy.ReasonRepositoryUnreachable, policy.ReasonProviderAbsent,
		policy.ReasonEngineAbsent, policy.ReasonEngineSilent,
	},
	"trial":     {policy.ReasonWaitingForTrial},
	"healthy":   {policy.ReasonClusterUnhealthy, policy.ReasonHealthUnknown, policy.ReasonSoakStopped},
	"checked":   {policy.ReasonWaitingForCheck, policy.ReasonSoakWaitsForCheck, policy.ReasonCheckBlocked, policy.ReasonChecking},
	"verified":  {policy.ReasonNotVerified, policy.ReasonMachineNotProven, policy.ReasonVersionNotVerified, policy.ReasonNoSuccessYet},
	"next read": {policy.ReasonCatalogNotRead, policy.ReasonVersionNotConfirmed, policy.ReasonReadingRepository},
	"unblocked": {policy.ReasonReplacementBlocked, policy.ReasonSyncBlocked, policy.ReasonOnHold, policy.ReasonDrainBlocked, policy.ReasonCanaryDeferred},
	"new image": {policy.ReasonRolledBack},
	"release":   {policy.ReasonChannelMoved},
	"k8sd":      {policy.ReasonWaitingForK8sd},
	"next try":  {policy.ReasonRequestFailed, policy.ReasonEngineError, policy.ReasonWriteDenied, policy.ReasonStoreUnreachable},
	"cleanup":   {policy.ReasonCleaningUp, policy.ReasonReleasingSlot, policy.ReasonStaleOwnerRelease},
	"window":    {policy.ReasonWindowEnded},
	"scaled":    {policy.ReasonOwnerScaling},
	"deleted":   {policy.ReasonClusterDeleting},
	"pushed":    {policy.ReasonCommitting},
}

// eventOf returns "done" for the other reasons, which describe work in progress.
func eventOf(reason string) string {
	for event, reasons := range events {
		if slices.Contains(reasons, reason) {
			return event
		}
	}
	return "done"
}
