// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

// mutant is a change to one line of the product that disables one gate.
type mutant struct {
	name string
	// guarantee is the number in docs/concepts/guarantees.md that the gate serves.
	guarantee int
	// The mutant replaces old, which file has exactly once, with new.
	file, old, new string
	// test fails with the mutant. It may be a subtest, and pkg is its directory.
	pkg, test string
}

const scenarios = "test/mutants/scenarios"

var mutants = []mutant{
	{
		name: "approval", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/approval",
		file: "policy/approval.go", old: "case len(given) < needed:", new: "case false:",
	},
	{
		name: "rejection", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/rejection",
		file: "policy/approval.go", old: "return a.Kept || a.Digest == f.Digest", new: "return a.Digest == f.Digest",
	},
	{
		name: "lowered-approval", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/lowered",
		file: "fleet/model/waves.go", old: "kept > list[i].Approvals {", new: "kept < 0 {",
	},
	{
		name: "max-versions", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/maxVersions",
		file: "policy/release/max_versions.go", old: "if SameMinor(v, limit.Version) &&", new: "if false &&",
	},
	{
		name: "freeze", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/freeze",
		file: "fleet/model/stops.go", old: "if f.All || len(f.Clusters) > 0 {", new: "if false {",
	},
	{
		name: "pause", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/pause",
		file: "policy/phase.go", old: "case s.Paused:", new: "case false:",
	},
	{
		name: "window", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/window",
		file: "policy/windows.go", old: "upgradesNow := c.urgent(sc.now) && c.Urgent.AnyTime", new: "upgradesNow := true",
	},
	{
		name: "blocked-release", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/blocked-release",
		file: "policy/phase.go", old: `if s.Blocked == "" {`, new: "if true {",
	},
	{
		name: "failure-budget", guarantee: 1, pkg: scenarios, test: "TestApprovalsAndStops/failure-budget",
		file: "policy/waves.go", old: "return w.countedFailures() > w.MaxFailures", new: "return false",
	},
	{
		name: "before-wave", guarantee: 1, pkg: scenarios, test: "TestChecks/before-wave",
		file: "policy/gates.go", old: "return len(s.WaveChecks) > 0", new: "return false",
	},
	{
		name: "before-cluster", guarantee: 1, pkg: scenarios, test: "TestChecks/before-cluster",
		file: "policy/cluster/request.go", old: "s.checkBefore(); waits {", new: "s.checkBefore(); waits && false {",
	},
	{
		name: "minor-cancellation", guarantee: 1, pkg: scenarios, test: "TestMinorUpgrades/minor-cancellation",
		file: "policy/release/minor_policy.go", old: "return s.policy.OnlyMinorUpgrade && s.Last.Phase == policy.PhaseCancelled", new: "return false",
	},
	{
		name: "minor-freeze", guarantee: 1, pkg: scenarios, test: "TestMinorUpgrades/minor-freeze",
		file: "fleet/model/stops.go", old: "ofFrozenPolicy := stage != nil &&", new: "ofFrozenPolicy := false &&",
	},
	{
		name: "canaries-first", guarantee: 2, pkg: scenarios, test: "TestCanariesAndStaging/canaries-first",
		file: "policy/waves.go", old: "return complete", new: "return complete || w.Canary",
	},
	{
		name: "one-trial", guarantee: 2, pkg: scenarios, test: "TestCanariesAndStaging/one-trial",
		file: "policy/gates.go", old: "return s.hasTrials || s.Recovers", new: "return false",
	},
	{
		name: "lookup-trial", guarantee: 2, pkg: scenarios, test: "TestLookups/lookup-trial",
		file: "fleet/model/upgrades.go", old: "lookups = append(lookups, nodeimage.Lookup(o.KubeletSource))",
		new: "lookups = append(lookups, nodeimage.Lookup(o.KubeletSource)[:0])",
	},
	{
		name: "soak-duration", guarantee: 2, pkg: scenarios, test: "TestCanariesAndStaging/soak-duration",
		file: "policy/soak.go", old: "until := clock.Since.Add(length - clock.Elapsed)", new: "until := clock.Since",
	},
	{
		name: "soak-check", guarantee: 2, pkg: scenarios, test: "TestChecks/soak-check",
		file: "policy/checks.go", old: "case unpassed && c.Health == Healthy:", new: "case unpassed && false:",
	},
	{
		name: "after-cluster", guarantee: 2, pkg: scenarios, test: "TestChecks/after-cluster",
		file: "policy/cluster/checks.go", old: "return step, unpassed", new: "return step, unpassed && false",
	},
	{
		name: "failing-check", guarantee: 2, pkg: scenarios, test: "TestChecks/failing-check",
		file: "policy/gates.go", old: "return len(s.failingChecks) > 0", new: "return false",
	},
	{
		name: "wave-soak", guarantee: 2, pkg: scenarios, test: "TestCanariesAndStaging/wave-soak",
		file: "policy/soak.go", old: "case w.Soak <= 0 && !w.health.checked:", new: "case !w.Canary, w.Soak <= 0 && !w.health.checked:",
	},
	{
		name: "default-check", guarantee: 2, pkg: "test/virtual", test: "TestTheShortestPolicyKeepsTheGuarantees",
		file: "fleet/api/v1alpha1/defaults.go", old: "if isTurnedOff || !ro.hasDefaults() {", new: "if isTurnedOff || true {",
	},
	{
		name: "default-soak", guarantee: 2, pkg: "test/virtual", test: "TestTheShortestPolicyKeepsTheGuarantees",
		file: "fleet/api/v1alpha1/defaults.go", old: "case s.Canaries.None != nil, !ro.hasDefaults():", new: "case true:",
	},
	{
		name: "regained-artifact", guarantee: 2, pkg: "test/virtual", test: "TestTheSoakStartsAgainWhenACanaryReturnsToItsImage",
		file: "fleet/model/changed_in_soak.go", old: "spec.ArtifactLost = true", new: "spec.ArtifactLost = false",
	},
	{
		name: "undone-artifact", guarantee: 2, pkg: "policy/release", test: "TestOnlyAUserTriesAStoppedImageAgain",
		file: "policy/release/finding_sources.go", old: "if c.staysUndone(u) {", new: "if false {",
	},
	{
		name: "follow-after", guarantee: 3, pkg: scenarios, test: "TestCanariesAndStaging/follow-after",
		file: "policy/plan/follow.go", old: `case f.After != "" && r.Verified.IsZero() && !r.hasTimedOut(now):`, new: "case false:",
	},
	{
		name: "minor-staging", guarantee: 3, pkg: scenarios, test: "TestMinorUpgrades/minor-staging",
		file: "policy/release/minor_staging.go", old: "if s.Accepted(t) || asPatch ||", new: "if true || asPatch ||",
	},
	{
		name: "downgrade", guarantee: 4, pkg: scenarios, test: "TestNodesAndResults/downgrade",
		file: "policy/cluster/guard.go", old: "!o.AnyPatch && version.Downgrades(current, o.Version)", new: "false",
	},
	{
		name: "healthy-rollback", guarantee: 4, pkg: "policy/release", test: "TestABrokenWitnessIsSuspendedAndThenUndone",
		file: "policy/release/incident.go", old: "x.State == IncidentSuspended && x.isDue() && x.Result", new: "x.Result",
	},
	{
		name: "minor-fix", guarantee: 4, pkg: scenarios, test: "TestMinorUpgrades/minor-fix",
		file: "policy/release/fixes.go", old: `case named.Release != "" && !named.isIn(t):`, new: "case false:",
	},
	{
		name: "max-concurrency", guarantee: 5, pkg: scenarios, test: "TestLimits/max-concurrency",
		file: "policy/limits.go", old: "if taken < most {", new: "if true {",
	},
	{
		name: "policy-limit", guarantee: 5, pkg: scenarios, test: "TestLimits/policy-limit",
		file: "policy/limits.go", old: " + s.fleet.Limits[key.limit].Elsewhere[key.group]", new: "",
	},
	{
		name: "changing-partner", guarantee: 5, pkg: "test/virtual", test: "TestThePartnerOfAChangingClusterWaitsUntilThatIsAtRest",
		file: "policy/limits.go", old: "if other.Path != path && other.isIn(key) {", new: "if other.Path == path && other.isIn(key) {",
	},
	{
		name: "overdue-proposal", guarantee: 5, pkg: "test/virtual", test: "TestThePartnerOfAnOverdueProposalWaitsUntilThatIs",
		file: "policy/partners.go", old: "len(l.Broken)+len(l.Overdue) > 0", new: "len(l.Broken) > 0",
	},
	{
		name: "management-cluster-limit", guarantee: 5, pkg: scenarios, test: "TestLimits/management-cluster-limit",
		file: "policy/limits.go", old: "return most > 0 && s.used(key, path) >= most", new: "return most > 0 && false",
	},
	{
		name: "control-plane-health", guarantee: 6, pkg: scenarios, test: "TestNodesAndResults/control-plane-health",
		file: "engine/safety/quorum.go", old: "!verdict.Good()", new: "false",
	},
	{
		name: "control-plane-lease", guarantee: 6, pkg: scenarios, test: "TestNodesAndResults/control-plane-lease",
		file: "engine/safety/quorum_leases.go", old: "now.Sub(l.aliveAfter) <= validFor", new: "validFor >= 0",
	},
	{
		name: "verification", guarantee: 7, pkg: scenarios, test: "TestNodesAndResults/verification",
		file: "policy/cluster/node_group.go", old: `o.Upgraded() && o.Unverified == ""`, new: "o.Replacement.Spec != SpecOutdated",
	},
	{
		name: "catch-up", guarantee: 8, pkg: scenarios, test: "TestNodesAndResults/catch-up",
		file: "policy/catchup.go", old: "w.settled == w.clusters && w.deferred == 0", new: "w.settled == w.clusters",
	},
	{
		name: "later-cluster", guarantee: 8, pkg: scenarios, test: "TestNodesAndResults/later-cluster",
		file: "policy/release/rules.go", old: "return s.policy.UpgradesBehind && last.completed()", new: "return false && last.completed()",
	},
}
