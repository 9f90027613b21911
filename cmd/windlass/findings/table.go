// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import "sync"

// Rule names a row of the table.
type Rule string

// Command is a set of the commands that show a row.
type Command uint

// The commands, which can be combined with |.
const (
	// Plan includes simulate.
	Plan Command = 1 << iota
	Preflight
	// Draft is policy new, and Connect is repository new.
	Draft
	Connect
	Doctor
	// Status includes explain. NextUpgrade is the part of both, and of the dashboard, that describes one upgrade.
	Status
	NextUpgrade
)

// Row is one thing that can go wrong.
type Row struct {
	Rule Rule
	// Severity is the highest that its findings have.
	Severity Severity
	In       Command
	// find is nil if its facts are not in a snapshot. The code that reads them then calls Of.
	find func(*Input) List
	// Summary is its entry in docs/reference/findings.md.
	Summary string
}

// The rules that other packages report, or print in a place of their own.
const (
	Ineligible        Rule = "Ineligible"
	UnusableCheck     Rule = "UnusableCheck"
	PossibleRollback  Rule = "PossibleRollback"
	FreezeDoesNotHold Rule = "FreezeDoesNotHold"
	CommitRefused     Rule = "CommitRefused"
	RepositoryRefused Rule = "RepositoryRefused"
	FilesNotRead      Rule = "FilesNotRead"
	ToolRefused       Rule = "ToolRefused"
	DoubtfulMarkers   Rule = "DoubtfulMarkers"
	HarmfulCommit     Rule = "HarmfulCommit"
	UncertainCommit   Rule = "UncertainCommit"
	DraftGuess        Rule = "DraftGuess"
	DraftGap          Rule = "DraftGap"
	PendingRelease    Rule = "PendingRelease"
	PodStarting       Rule = "PodStarting"
)

// Table returns all rows. The first are those of the hub's own table of obstacles, which it evaluates again before each write.
func Table() []Row { return table() }

var table = sync.OnceValue(func() []Row { return append(obstacleRows(), rows...) })

// beforehand are the commands that check an upgrade before it starts.
const beforehand = Plan | Preflight | Draft | Doctor

// rows are printed in this order within a severity. Each needs a case in ../cli/findings_*_test.go. What can be true of a correct policy is a Note
// if plan shows it, since pipelines would fail otherwise.
var rows = []Row{
	// The hub does not start a cluster.
	{Ineligible, Refusal, beforehand, ineligible, "The plan omits the cluster until you change it or the policy"},
	{"VariableType", Refusal, beforehand, ofUpgrade(wrongVariableType), "A value does not have the type of its ClusterClass variable"},
	{"DrainNotPermitted", Refusal, Plan | Doctor, eachUpgrade(drainNotPermitted), "A running rollout drains nodes, and the hub may no longer do that"},
	{"NoCalendar", Refusal, Plan | Draft, eachPolicy(withoutCalendar), "The policy has calendars with selectors, and none selects the cluster"},
	{UnusableCheck, Refusal, Plan, eachPolicy(unusableChecks), "A Check of the policy is missing or invalid. It is a warning if it runs after an upgrade"},
	{"CheckNotPermitted", Refusal, Plan, eachUpgrade(checkNotPermitted), "A check needs workload access that the hub lacks"},
	{"MissingAccess", Refusal, Plan, eachNamespace(missingAccess), "A registration does not allow what the policy needs"},
	{"UnknownClusterName", Refusal, Plan, eachPolicy(unknownNames), "A cluster name in the policy has never matched. It is a warning if the hub still plans"},

	// The policy and its catalog.
	{"DoubtfulSelection", Warning, Plan | Doctor | Status, ofPolicy(doubtfulSelection), "A name or an excepted label in the policy matches no cluster"},
	{"UnmatchedEntry", Warning, Plan | Doctor, ofPolicy(unmatchedEntries), "An image or a variable of the policy names a pool or a kind that no cluster has"},
	{"UnreachedValue", Warning, Plan | Doctor, unreachedValues, "A value of a catalog matches no cluster, is shadowed, omits staging, or blocks nothing. It is a note if no policy uses it"},
	{"UnmatchedAcceptance", Warning, Status, ofPolicy(unmatchedAcceptances), "An entry of `accept-unverified` matches no release"},
	{"SharedTemplate", Warning, Plan | Doctor, ofPolicy(sharedTemplates), "Clusters with different machine templates would get the same one"},
	{"CalendarForAll", Warning, Plan | Doctor, ofPolicy(calendarForAll), "A calendar with a selector applies to all clusters of the policy"},
	{"ShortAfterTimeout", Warning, Plan | Doctor, ofPolicy(shortTimeout), "`afterTimeout` can expire before staging has tried a release"},
	{"SkippedWindows", Warning, Plan, ofUpgrade(skippedWindows), "The cluster fits only into a rare maintenance window"},
	{"CanaryIsHost", Warning, Plan, canaryIsHost, "A canary runs Cluster API or the hub"},
	{"InvalidCheck", Warning, Plan, eachNamespace(invalidChecks), "A Check that the policy does not name is invalid"},
	{"RevertedByTool", Warning, Plan | Doctor, eachPolicy(revertedByTool), "The policy includes a cluster whose version a tool keeps applying"},
	{PossibleRollback, Warning, Doctor | Status, ofPolicy(possibleRollbacks), "A restored catalog may give clusters an older node image"},
	{"AbsentCanary", Note, Plan, absentCanaries, "No cluster matches the canaries, so another one goes first"},
	{"AnyTimeBesideCalendars", Warning, Plan | Doctor, eachPolicy(anyTimeBesideCalendars), "A cluster that no calendar selects is upgraded at any time. It is a note while each cluster has a calendar"},
	{"SlowRollout", Note, Plan, slowRollouts, "A rollout takes longer than the interval of its releases"},
	{"OutrunByChannel", Note, Plan, ofPolicy(outrunByChannel), "A snap channel may move before a minor upgrade has finished"},
	{"PartialUpgrade", Note, Plan, ofPolicy(partialUpgrades), "An in-place upgrade may stay between its first and its last node"},
	{"RollbackAccess", Note, Plan | Doctor, eachNamespace(rollbackAccess), "A registration does not allow the return to the previous patch"},
	{"NoWorkloadAccess", Note, Plan | Draft, eachPolicy(withoutWorkloadAccess), "The hub checks only nodes, because it may not read workloads"},

	// One upgrade.
	{"OverruledDeferral", Note, Plan | Doctor | NextUpgrade, eachUpgrade(overruledDeferral), "`deferral.max` ends before the request of the cluster owner"},
	{"Overlap", Note, Plan | Doctor | NextUpgrade, overlaps, "Two policies select the cluster"},
	{"PausedPools", Note, Plan | Doctor | NextUpgrade, ofUpgrade(pausedPools), "The pools stay paused between two maintenance windows"},
	{"UnpublishedImage", Note, Preflight, eachUpgrade(unpublishedImage), "The catalog lacks the node image of the next minor version"},
	{"UnreadImageField", Note, Plan, ofUpgrade(unreadImage), "The inventory lacks an image field that the policy sets"},
	{"UnsetVariable", Note, Plan, eachUpgrade(unsetVariables), "A variable looks like a node image, and the policy does not set it"},
	{"SmallControlPlane", Note, Plan, ofUpgrade(smallControlPlane), "A control plane with fewer than 3 machines is replaced"},
	{"MachinePoolImage", Note, Plan, ofUpgrade(machinePoolImage), "The new template does not apply to a MachinePool"},
	{"ProviderChoosesPatch", Note, Plan, ofUpgrade(providerChoosesPatch), "The provider ignores the patch number of the target"},

	// Canonical Kubernetes.
	{"UnheldSnap", Note, Plan | Draft, eachPolicy(unheldSnaps), "snapd refreshes new machines by itself"},
	{"SnapFile", Note, Draft, eachPolicy(snapFiles), "Machines install the snap from a file, and the draft uses the store"},
	{"OtherChannel", Note, Plan | Draft, eachPolicy(otherChannels), "New machines install from another channel than the policy"},
	{"StaleTemplateAfterUpgrade", Note, Plan, eachUpgrade(staleAfterUpgrade), "After the upgrade, new machines would install another release"},
	{"RefreshMethod", Note, Plan, ofUpgrade(refreshMethod), "The snap is refreshed by revision, or for some reason by channel"},
	{"UnjoinedMachine", Note, Plan, ofUpgrade(unjoinedMachine), "A control plane machine has no Node, perhaps because k8sd has refused it"},
	{"StaleTemplate", Warning, Doctor, eachCluster(staleTemplates), "New machines would install another release than the cluster runs"},
	{"ChannelAhead", Warning, Doctor, ofCluster(channelAhead), "k8sd would refuse a new control plane machine, whose channel has a newer patch"},
	{"RefreshedOutside", Warning, Doctor | Status, ofCluster(refreshedOutside), "snapd has refreshed machines outside a rollout"},
	{"ExternalChange", Warning, Doctor, ofCluster(externalChange), "Machines have changed their version outside a rollout"},
	{"OpenK8sdUpgrade", Warning, Doctor, eachCluster(openK8sdUpgrade), "k8sd's own Upgrade is open, and no rollout has the cluster"},
	{"UnreadLeases", Warning, Doctor, eachCluster(unreadLeases), "The hub may not read the Leases that show a dead control plane node"},

	// Other clients, and Git.
	{"Omitted", Note, Plan | Draft, eachPolicy(omitted), "The policies omit a cluster whose version a tool keeps applying"},
	{"OriginalFiles", Note, Plan | Draft, eachPolicy(originalFiles), "The files of the cluster are outdated after each upgrade"},
	{"MissingRole", Note, Plan | Draft | Doctor, eachPolicy(missingRoles), "The hub may not read the object of a GitOps tool"},
	{ToolRefused, Refusal, Plan | Connect | Doctor, nil, "A setting of the GitOps tool rules out a commit"},
	{CommitRefused, Refusal, Plan | Doctor, nil, "The files of the cluster have no valid path or markers"},
	{RepositoryRefused, Refusal, Plan | Doctor, nil, "The hub cannot use the Secret or the server of a ClusterRepository"},
	{FilesNotRead, Note, Plan, nil, "The files of the cluster were not checked. `--fail-on` counts this note too"},
	{toolSettings, Warning, Plan | Connect | Doctor, nil, "A setting of the GitOps tool can harm the cluster after a commit"},
	{toolNotRead, Note, Plan | Doctor, nil, "The settings of the GitOps tool were not read"},
	{DoubtfulMarkers, Warning, Plan | Connect | Doctor, nil, "A line keeps a replaced version or value, or a marker may have no effect"},
	{HarmfulCommit, Warning, Plan, nil, "The rendered commit breaks a build, reaches another cluster, or deletes an object in use"},
	{UncertainCommit, Note, Plan, nil, "The commit was not rendered, or changes more than expected"},
	{"UnreviewedPush", Warning, Plan | Doctor, eachRepository(unreviewedPush), "A ClusterRepository has `reviewTimeout`, but no `pushBranch`"},
	{"RevertOfMerge", Warning, Doctor, eachRepository(revertOfMerge), "A ClusterRepository has `onSyncTimeout: Revert` with `pushBranch`"},
	{"UnusedRepository", Warning, Doctor, eachRepository(unusedRepository), "A ClusterRepository declares no cluster"},
	{FreezeDoesNotHold, Warning, Status, nil, "A Freeze cannot stop a commit or a pull request that is open"},

	// Drafts.
	{DraftGuess, Warning, Draft, nil, "The draft has guessed a canary, an order or a node image"},
	{DraftGap, Warning, Draft, nil, "The draft does not cover a cluster, or protects it less than others"},

	// The hub.
	{"IgnoredCheck", Warning, Status, ignoredChecks, "A check holds no machine, because it has failed since before the upgrade"},
	{"PendingEdit", Note, Status, ofPolicy(pendingEdits), "An edit of the policy does not apply to its running rollout"},
	{"EndOfLife", Warning, Doctor | Status, endOfLife, "A minor version is near its end of life, and its upgrade is under way"},
	{"EndOfLifeDates", Warning, Doctor, unreadDates, "The hub could not read the end-of-life dates of a catalog"},
	{"BriefOutage", Warning, Doctor, briefOutages, "A management cluster or the source of a catalog has just become unreachable"},
	{"OutdatedGuard", Warning, Doctor, outdatedGuards, "The guard of a management cluster is that of an earlier release"},
	{"UnknownHost", Warning, Doctor, ofCluster(unknownHost), "The annotation `runs-management-cluster` names no ManagementCluster"},
	{"TimeZoneData", Warning, Doctor, timeZones, "The hub and this machine disagree on a maintenance window"},
	{PendingRelease, Warning, Status, nil, "`watch` has returned, although a policy has yet to install a release"},
	{PodStarting, Warning, Doctor, nil, "A Pod of Windlass has just started, and is not ready yet"},
}
