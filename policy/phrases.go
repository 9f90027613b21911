// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
)

// Phrase returns what people read instead of a reason or a phase: a clause that follows the name of a cluster, a rollout or
// another object, as in "eu-1: waits for approval". An unknown reason, as from a later release, is spelled as words.
func Phrase(reason string) string {
	if phrase := LookupReason(reason).Phrase; phrase != "" {
		return phrase
	}
	if phrase, found := otherPhrases[reason]; found {
		return phrase
	}
	return strings.ToLower(text.Words(reason))
}

// Cause returns what people read about a reason that may have a message. A message states its cause by itself, so the phrase beside it
// would only repeat that.
func Cause(reason, message string) string { return cmp.Or(message, Phrase(reason)) }

// Standstill completes a sentence about a rollout that starts nothing: "is halted: the canary has failed", or only "is paused".
func Standstill(phase Phase, reason string) string {
	switch {
	case reason == string(phase), reason == ReasonFrozen:
		return Phrase(reason) // It says what the phase would.
	case phase == PhaseHalted, phase == PhasePaused:
		return Phrase(string(phase)) + ": " + Phrase(reason)
	}
	return "cannot continue: " + Phrase(reason)
}

// otherPhrases has the phrases of the names that no decision depends on, and that reasons.go therefore does not declare.
var otherPhrases = map[string]string{
	// Phases of rollouts, waves and ClusterUpgrades.
	"CompletedWithFailures": "has finished without some clusters",
	"Halted":                "is halted",
	"Empty":                 "has no cluster to upgrade",
	"Pending":               "has not started",
	"Verifying":             "is being verified",
	"Holding":               "is paused",
	"Failed":                "has failed",
	"Deferred":              "is deferred",
	"Ineligible":            "cannot get this release",
	"Removed":               "no longer exists",

	// Required actions.
	"NoLeader":            "the hub is down",
	"RestoreUnfinished":   "the restore has not finished",
	"Undecodable":         "the hub cannot decode it",
	"MachinePoolsUnread":  "the hub may not read its MachinePools",
	"PoolHeld":            "a pool still has a hold",
	"ClusterFailed":       "an upgrade has failed",
	"ClusterBroken":       "an upgrade has broken a cluster",
	"ClusterOmitted":      "a tool would undo its upgrade",
	"LeftBehind":          "a release was missed",
	"PartiallyUpgraded":   "an upgrade is unfinished",
	"PatchOverdue":        "a patch is overdue",
	"ImagesTooFrequent":   "new images come too often to finish",
	"ValuesNotVerified":   "its images have not passed staging",
	"EndOfLife":           "a minor version is at its end of life",
	"CatalogStale":        "the catalog has had no new release",
	"MinorUpgradeStalled": "the minor upgrade makes no progress",
	"K8sdStopped":         "k8sd has stopped on a node",

	// Conditions of management clusters.
	"Available":             "is available",
	"Connecting":            "the hub is connecting to it",
	"KubeconfigInvalid":     "its kubeconfig is missing or invalid",
	"Reachable":             "is reachable",
	"Unreachable":           "is unreachable",
	"Authorized":            "accepts the hub's credential",
	"Unauthorized":          "the hub's access is denied",
	"UpgradeNotPermitted":   "the hub may not upgrade its clusters",
	"NamespaceForbidden":    "the hub may not read a namespace",
	"WorkloadsUnchecked":    "only nodes are checked, not workloads",
	"TooManyClusters":       "has too many clusters",
	"Confined":              "limits what the hub may write",
	"NotConfined":           "does not limit what the hub may write",
	"ExpiresSoon":           "the hub's credential expires soon",
	"NotRenewable":          "its kubeconfig must be replaced soon",
	"RenewalFailed":         "the hub cannot renew its credential",
	"MigrationRequired":     "must be migrated from an earlier release",
	"NotAManagementCluster": "Cluster API is not installed",
	"Installed":             "Cluster API is installed",
	"Duplicate":             "is registered twice",
	"AlsoRegistered":        "is also registered under another name",
	"IdentityChanged":       "its address leads to another cluster",

	// Conditions of workload clusters and their upgrades.
	"Healthy":                "is healthy",
	"Unhealthy":              "is unhealthy",
	"Scaling":                "is scaling",
	"NotObserved":            "the hub has no current data on it",
	"NotPaused":              "is not paused",
	"ExternalChange":         "was changed outside a rollout",
	"RefreshRequested":       "was upgraded in place by a user",
	"OutsideWindow":          "was upgraded outside its window",
	"ControlPlaneUnfinished": "its control plane may still be upgraded",

	// Conditions of policies, catalogs, calendars and checks.
	"Planned":             "is planned",
	"UpToDate":            "its clusters are up to date",
	"ClustersBehind":      "some clusters lack its release",
	"UpgradeUnfinished":   "an upgrade is not finished",
	"Accepted":            "is valid",
	"SourceUnavailable":   "its source of releases is unavailable",
	"SourceWentBackwards": "its source has lost a release",

	// Conditions of Freezes.
	"NotBegun":      "has not started",
	"InForce":       "is in effect",
	"Stopping":      "waits for machines in progress",
	"Stopped":       "no machine is in progress",
	"ProposalsOpen": "proposed commits can still be merged",
	"Over":          "has ended",

	// Conditions of Approvals.
	"Counted":          "counts",
	"DigestChanged":    "the plan has changed since",
	"Expired":          "has expired",
	"AuthorUnverified": "its author cannot be verified",
	"RequestedBySelf":  "its author has requested the rollout",
	"RequesterUnknown": "the rollout's requester is unknown",
	"UnknownRollout":   "its rollout does not exist",
	"Replaced":         "its author has decided again",
}
