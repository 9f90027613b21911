// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

// mutant is a change to one expression of the product that disables one gate.
type mutant struct {
	name string
	// guarantee is the number in docs/concepts/guarantees.md that the gate serves.
	guarantee int
	// The mutant replaces the expression old with new. Both are always evaluated, so new must have no side effect.
	file, old, new string
	// after is the text directly before old, if file has old more than once.
	after string
	// test fails with the mutant. It may be a subtest, and pkg is its directory.
	pkg, test string
}

const (
	gates = "test/gates"
	// contract has a subtest for each start condition, and rules one for each other mutant of gates.
	contract = "TestEachGateKeepsTheContract/"
	rules    = "TestEachRuleHoldsAClusterBack/"
	defaults = "TestTheShortestPolicyKeepsTheGuarantees/"
)

var mutants = []mutant{
	{
		name: "approval", guarantee: 1, pkg: gates, test: contract + "its wave is approved",
		file: "policy/approval.go", old: "len(given) < needed", new: "false",
	},
	{
		name: "rejection", guarantee: 1, pkg: gates, test: rules + "rejection",
		file: "policy/approval.go", old: "a.Kept || a.Digest == f.Digest", new: "a.Digest == f.Digest",
	},
	{
		name: "lowered-approval", guarantee: 1, pkg: gates, test: rules + "lowered-approval",
		file: "fleet/model/waves.go", old: "kept > list[i].Approvals", new: "false",
	},
	{
		name: "max-versions", guarantee: 1, pkg: gates, test: rules + "max-versions",
		file: "policy/release/max_versions.go", old: "SameMinor(v, limit.Version)", new: "false",
	},
	{
		name: "freeze", guarantee: 1, pkg: gates, test: contract + "no Freeze stops all clusters",
		file: "fleet/model/stops.go", old: "f.All || len(f.Clusters) > 0", new: "false",
	},
	{
		name: "pause", guarantee: 1, pkg: gates, test: rules + "pause",
		file: "policy/phase.go", after: "case ", old: "s.Paused", new: "false",
	},
	{
		name: "window", guarantee: 1, pkg: gates, test: contract + "its calendars are open for long enough",
		file: "policy/windows.go", old: "c.urgent(sc.now) && c.Urgent.AnyTime", new: "true",
	},
	{
		name: "blocked-release", guarantee: 1, pkg: gates, test: rules + "blocked-release",
		file: "policy/phase.go", after: "if ", old: `s.Blocked == ""`, new: "true",
	},
	{
		name: "failure-budget", guarantee: 1, pkg: gates, test: rules + "failure-budget",
		file: "policy/waves.go", old: "w.countedFailures() > w.MaxFailures", new: "false",
	},
	{
		name: "before-wave", guarantee: 1, pkg: gates, test: contract + "the checks before its wave have passed",
		file: "policy/gates.go", old: "len(s.WaveChecks) > 0", new: "false",
	},
	{
		name: "before-cluster", guarantee: 1, pkg: gates, test: contract + "the checks before its upgrade have passed",
		file: "policy/cluster/request.go", after: "s.checkBefore(); ", old: "waits", new: "false",
	},
	{
		name: "minor-cancellation", guarantee: 1, pkg: gates, test: rules + "minor-cancellation",
		file: "policy/release/minor_policy.go", old: "s.policy.OnlyMinorUpgrade && s.Last.Phase == policy.PhaseCancelled", new: "false",
	},
	{
		name: "minor-freeze", guarantee: 1, pkg: gates, test: rules + "minor-freeze",
		file: "fleet/model/stops.go", after: "ofFrozenPolicy := ", old: "stage != nil", new: "false",
	},
	{
		name: "unselected", guarantee: 1, pkg: "test/virtual", test: "TestAClusterThatLeavesThePolicyLeavesItsRollout",
		file: "fleet/model/omitted.go", after: "!cu.Spec.Skip && ", old: "!match.selects(wc, mc)", new: "false",
	},
	{
		name: "pruned-repository", guarantee: 1, pkg: "test/virtual", test: "TestAPrunedRepositoryStaysUntilItsCommitIsReverted",
		file: "fleet/controller/upgrade/repository_finalizer.go", old: "model.PendingCommit(cu)", new: "model.PendingCommit(cu) && stored.DeletionTimestamp == nil",
	},
	{
		name: "canaries-first", guarantee: 2, pkg: gates, test: rules + "canaries-first",
		file: "policy/waves.go", after: "return ", old: "complete", new: "complete || w.Canary",
	},
	{
		name: "one-trial", guarantee: 2, pkg: gates, test: contract + "its release has passed a canary, or it goes first",
		file: "policy/gates.go", old: "s.hasTrials || s.Recovers", new: "false",
	},
	{
		name: "lookup-trial", guarantee: 2, pkg: gates, test: rules + "lookup-trial",
		file: "fleet/model/upgrades.go", old: "nodeimage.Lookup(o.KubeletSource)", new: `""`,
	},
	{
		name: "soak-duration", guarantee: 2, pkg: gates, test: contract + "no soak or deferred canary blocks its wave",
		file: "policy/soak.go", after: "until := ", old: "clock.Since.Add(length - clock.Elapsed)", new: "clock.Since",
	},
	{
		name: "soak-check", guarantee: 2, pkg: gates, test: rules + "soak-check",
		file: "policy/checks.go", old: "unpassed && c.Health == Healthy", new: "false",
	},
	{
		name: "after-cluster", guarantee: 2, pkg: gates, test: rules + "after-cluster",
		file: "policy/cluster/checks.go", after: "return step, ", old: "unpassed", new: "false",
	},
	{
		name: "failing-check", guarantee: 2, pkg: gates, test: contract + "no check fails in a cluster that has its release",
		file: "policy/gates.go", old: "len(s.failingChecks) > 0", new: "false",
	},
	{
		name: "wave-soak", guarantee: 2, pkg: gates, test: contract + "no soak or deferred canary blocks its wave",
		file: "policy/soak.go", old: "w.Soak <= 0 && !w.health.checked", new: "!w.Canary || w.Soak <= 0 && !w.health.checked",
	},
	{
		name: "default-check", guarantee: 2, pkg: "test/virtual", test: defaults + "guarantee 2: a release that breaks workloads stops at the canary",
		file: "fleet/api/v1alpha1/defaults.go", old: "isTurnedOff || !ro.hasDefaults()", new: "true",
	},
	{
		name: "default-soak", guarantee: 2, pkg: "test/virtual", test: defaults + "guarantee 2: so does one whose workers fail after 40 minutes",
		file: "fleet/api/v1alpha1/defaults.go", after: "case ", old: "s.Canaries.None != nil", new: "true",
	},
	{
		name: "regained-artifact", guarantee: 2, pkg: "test/virtual", test: "TestTheSoakStartsAgainWhenACanaryReturnsToItsImage",
		file: "fleet/model/changed_in_soak.go", after: "spec.ArtifactLost = ", old: "true", new: "false",
	},
	{
		name: "coverage", guarantee: 2, pkg: "test/virtual", test: "TestACanaryWithoutWorkersClearsOnlyControlPlanes",
		file: "policy/coverage.go", old: `pass.Coverage == ""`, new: "true",
	},
	{
		name: "mistyped-canary", guarantee: 2, pkg: "test/virtual", test: "TestAMistypedCanaryPreventsThePlan",
		file: "fleet/model/outcome/cluster_names.go", old: "!hasCanary", new: "false",
	},
	{
		name: "minor-stand-in", guarantee: 2, pkg: "test/virtual", test: "TestNoClusterStandsInForTheCanaryOfAMinorUpgrade",
		file: "policy/pass_over.go", old: "f.RaisesMinor", new: "false",
	},
	{
		name: "widespread", guarantee: 2, pkg: "test/virtual", test: "TestFaultsInSeveralClustersSuspendTheRelease",
		file: "policy/release/widespread.go", old: "len(group) < needed", new: "len(group) <= needed",
	},
	{
		name: "undone-artifact", guarantee: 2, pkg: "policy/release", test: "TestOnlyAUserTriesAStoppedImageAgain",
		file: "policy/release/finding_sources.go", after: "if ", old: "c.staysUndone(u)", new: "false",
	},
	{
		name: "follow-after", guarantee: 3, pkg: gates, test: rules + "follow-after",
		file: "policy/plan/follow.go", old: `f.After != "" && r.Verified.IsZero() && !r.hasTimedOut(now)`, new: "false",
	},
	{
		name: "minor-staging", guarantee: 3, pkg: gates, test: contract + "its release has passed in staging",
		file: "policy/release/minor_staging.go", old: "s.Accepted(t) || asPatch", new: "true",
	},
	{
		name: "downgrade", guarantee: 4, pkg: gates, test: rules + "downgrade",
		file: "policy/cluster/guard.go", old: "!o.AnyPatch && version.Downgrades(current, o.Version)", new: "false",
	},
	{
		name: "healthy-rollback", guarantee: 4, pkg: "policy/release", test: "TestABrokenWitnessSuspendsItsArtifactAndIsUndoneOnlyBeforeItsPass",
		file: "policy/release/incident.go", old: "x.State == IncidentSuspended && x.isDue()", new: "true",
	},
	{
		name: "unread-tool", guarantee: 4, pkg: "test/virtual", test: "TestACommitOnItsWayToAnUnreadToolIsNotReverted",
		file: "fleet/controller/upgrade/replace/commit_revert.go", old: "r.Guarded && tool.FollowsEachPush()", new: "r.Guarded",
	},
	{
		name: "stale-commit", guarantee: 4, pkg: "test/virtual", test: "TestTheGuardRefusesACommitThatTheHubHasReverted",
		file: "fleet/controller/upgrade/reverted_version.go", old: "s.reach.guarded", new: "false",
	},
	{
		name: "minor-fix", guarantee: 4, pkg: gates, test: rules + "minor-fix",
		file: "policy/release/fixes.go", old: `named.Release != "" && !named.isIn(t)`, new: "false",
	},
	{
		name: "max-concurrency", guarantee: 5, pkg: gates, test: contract + "its wave has a free slot",
		file: "policy/limits.go", after: "if ", old: "taken < most", new: "true",
	},
	{
		name: "policy-limit", guarantee: 5, pkg: gates, test: rules + "policy-limit",
		file: "policy/limits.go", after: " + ", old: "s.fleet.Limits[key.limit].Elsewhere[key.group]", new: "0",
	},
	{
		name: "changing-partner", guarantee: 5, pkg: "test/virtual", test: "TestThePartnerOfAChangingClusterWaitsUntilThatIsAtRest",
		file: "policy/limits.go", old: "other.Path != path", new: "other.Path == path",
	},
	{
		name: "overdue-proposal", guarantee: 5, pkg: "test/virtual", test: "TestThePartnerOfAnOverdueProposalWaitsUntilThatIs",
		file: "policy/partners.go", old: "len(l.Broken)+len(l.Overdue) > 0", new: "len(l.Broken) > 0",
	},
	{
		name: "management-cluster-limit", guarantee: 5, pkg: gates, test: contract + "its management cluster has a free slot",
		file: "policy/limits.go", old: "most > 0 && s.used(key, path) >= most", new: "false",
	},
	{
		name: "control-plane-health", guarantee: 6, pkg: gates, test: rules + "control-plane-health",
		file: "engine/safety/quorum.go", old: "!verdict.Good()", new: "false",
	},
	{
		name: "control-plane-lease", guarantee: 6, pkg: gates, test: rules + "control-plane-lease",
		file: "engine/safety/quorum_leases.go", old: "now.Sub(l.aliveAfter) <= validFor", new: "true",
	},
	{
		name: "verification", guarantee: 7, pkg: gates, test: rules + "verification",
		file: "policy/cluster/node_group.go", old: `o.Upgraded() && o.Unverified == ""`, new: "o.Replacement.Spec != SpecOutdated",
	},
	{
		name: "catch-up", guarantee: 8, pkg: gates, test: rules + "catch-up",
		file: "policy/catchup.go", old: "w.settled == w.clusters && w.deferred == 0", new: "w.settled == w.clusters",
	},
	{
		name: "later-cluster", guarantee: 8, pkg: gates, test: rules + "later-cluster",
		file: "policy/release/rules.go", old: "s.policy.UpgradesBehind && last.completed()", new: "false",
	},
	{
		name: "rollback-after-pass", guarantee: 9, pkg: "test/virtual", test: "TestAFaultAfterThePassReplacesNoMachine",
		file: "policy/release/rollback_due.go", old: "u.succeeded() && r.breaksBeforePass(u, x)", new: "u.succeeded()",
	},
	{
		name: "rollback-in-production", guarantee: 9, pkg: "test/virtual", test: "TestAnOutageDuringAnUpgradeInProductionCausesNoRollback",
		file: "policy/release/rollback_due.go", old: "!u.wentFirst()", new: "false",
	},
	{
		name: "owners-image", guarantee: 9, pkg: "test/virtual", test: "TestAnOwnersImageStaysUntilTheNextRelease",
		file: "policy/release/owners_image.go", old: "!w.HasNewImage()", new: "true",
	},
}
