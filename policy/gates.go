// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

// eu-2 has no calendar, and its wave lacks an approval. Decide must not start it, Explain lists both causes, and the later waves must not
// wait for a cluster that may never have a window. All of that follows from the rows of this table: the first closed gate is why a cluster
// waits, and a reason with the trait ReleasesSlot defers it. start.go evaluates the rows, and each rule is in the file of its subject.

// startGate is a gate with its rule.
type startGate struct {
	Gate

	// applies reports whether the gate can close for any cluster of a rollout. Nil means always. Explain omits a gate that does not apply.
	applies func(*rolloutSnapshot) bool
	// wait returns nil if the gate is open. The cluster is nil for the scopes Rollout and Turn.
	wait func(*rolloutSnapshot, *Cluster) *Waiting
	// needsFullDecisions means that the progress of other clusters can open the gate in a way that an Incremental does not track.
	needsFullDecisions bool
}

// Gates describes the conditions under which a rollout starts a cluster, in the order in which Decide evaluates them.
func Gates() []Gate {
	all := make([]Gate, 0, len(startGates))
	for _, g := range startGates {
		all = append(all, g.Gate)
	}
	return all
}

// startGates has the most important reason first.
var startGates = []*startGate{
	{ // Limits cannot be counted otherwise.
		Name: "all planned clusters are known", Scope: ScopeRollout, Reasons: []string{ReasonPlanIncomplete},
		wait: func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.incomplete },
	},
	{ // invariant "Isolated outages"
		Name: "the hub reaches its management clusters", Scope: ScopeRollout, Reasons: []string{ReasonHubIsolated},
		wait: func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.isolated },
	},
	{ // invariant "Isolated outages"
		Name: "clusters in progress are reachable", Scope: ScopeRollout, Reasons: []string{ReasonMaxUnknown},
		wait: func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.slots.tooManyUnknown() },
	},
	{ // It also closes once catch-up has expired.
		Name: "no soak or deferred canary blocks its wave", Scope: ScopeTurn, BypassedBy: BypassUpgradeNow,
		Reasons: []string{ReasonSoaking, ReasonSoakStopped, ReasonSoakWaitsForCheck, ReasonCanaryDeferred, ReasonCatchingUp},
		wait:    func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.delayed() },
	},
	{
		Name: "no Freeze stops all clusters", Scope: ScopeTurn, BypassedBy: BypassFreeze, Reasons: []string{ReasonFrozen},
		wait: func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.schedules.allFrozen() },
	},
	{
		Name: "no expedited release takes over", Scope: ScopeWave, Reasons: []string{ReasonYieldsToExpedited},
		applies:            func(s *rolloutSnapshot) bool { return s.Expedite.YieldTo != "" },
		wait:               func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.Expedite.yielding() },
		needsFullDecisions: true,
	},
	{
		Name: "its release has the expedited fixes", Scope: ScopeWave, Reasons: []string{ReasonFixNotNamed, ReasonYieldsToExpedited},
		applies:            func(s *rolloutSnapshot) bool { return s.LacksFix != nil },
		wait:               func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.LacksFix },
		needsFullDecisions: true,
	},
	{ // It also applies to UpgradeNow, retries and catch-up.
		Name: "its wave is approved", Scope: ScopeGroup, Reasons: []string{ReasonAwaitingApproval, ReasonApprovalRejected},
		wait: (*rolloutSnapshot).unapproved,
	},
	{
		Name: "its patch policy is not paused", Scope: ScopeGroup, Reasons: []string{ReasonPatchPolicyPaused},
		applies: func(s *rolloutSnapshot) bool { return s.stages.applies },
		wait:    func(_ *rolloutSnapshot, c *Cluster) *Waiting { return stagePaused(c) },
	},
	{
		Name: "no minor upgrade of another policy is unfinished", Scope: ScopeCluster, Reasons: []string{ReasonMinorUpgradeUnfinished},
		applies: func(s *rolloutSnapshot) bool { return s.stages.applies },
		wait:    func(_ *rolloutSnapshot, c *Cluster) *Waiting { return unfinishedMinorUpgrade(c) },
	},
	{
		Name: "its release has passed in staging", Scope: ScopeGroup, Reasons: []string{ReasonWaitingForTrial, ReasonNotPassedInStaging},
		applies: func(s *rolloutSnapshot) bool { return s.stages.applies },
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.stages.unpassed(c) },
	},
	{
		Name: "no check fails in a cluster that has its release", Scope: ScopeGroup, BypassedBy: BypassChecks,
		Reasons:            []string{ReasonWaitingForCheck},
		applies:            func(s *rolloutSnapshot) bool { return len(s.failingChecks) > 0 },
		wait:               (*rolloutSnapshot).awaitsFailingCheck,
		needsFullDecisions: true,
	},
	{
		Name: "its release has passed a canary, or it goes first", Scope: ScopeGroup, Reasons: []string{ReasonWaitingForTrial},
		applies: func(s *rolloutSnapshot) bool { return s.hasTrials || s.Recovers },
		wait:    (*rolloutSnapshot).untried,
	},
	{ // invariant "Every stop counts"
		Name: "no Freeze stops the cluster", Scope: ScopeCluster, BypassedBy: BypassFreeze, Reasons: []string{ReasonFrozen},
		wait: func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.schedules.frozen(c) },
	},
	{
		Name: "its wave has a free slot", Scope: ScopeWave, Reasons: []string{ReasonMaxConcurrency},
		wait: func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.slots.waveFull() },
	},
	{ // invariant "Failure budget"
		Name: "the failure budget allows one more", Scope: ScopeWave, Reasons: []string{ReasonBudgetReserved},
		wait: func(s *rolloutSnapshot, _ *Cluster) *Waiting { return s.slots.budgetReserved() },
	},
	{ // invariant "Intent before effect"
		Name: "an earlier start is cleaned up", Scope: ScopeCluster, Reasons: []string{ReasonReleasingSlot},
		wait: func(_ *rolloutSnapshot, c *Cluster) *Waiting { return releasingSlot(c) },
	},
	{
		Name: "its management cluster is reachable", Scope: ScopeCluster, FoundByUpgrade: true,
		Reasons: []string{ReasonMemberUnreachable},
		wait:    (*rolloutSnapshot).unreachable,
	},
	{
		Name: "its management cluster allows upgrades", Scope: ScopeCluster, FoundByUpgrade: true,
		Reasons: []string{ReasonAccessReadOnly},
		wait:    (*rolloutSnapshot).readOnly,
	},
	{ // It has the reasons of the gates in package cluster.
		Name: "the cluster is ready for an upgrade", Scope: ScopeCluster, FoundByUpgrade: true,
		wait: (*rolloutSnapshot).blocked,
	},
	{
		Name: "no minor upgrade of it awaits a merge", Scope: ScopeCluster, Reasons: []string{ReasonClaimedByOther},
		applies: (*rolloutSnapshot).awaitsProposals,
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.awaitedProposal(c.Others.Proposal) },
	},
	{
		Name: "no rollout of higher priority needs it", Scope: ScopeCluster, Reasons: []string{ReasonHigherPriorityRollout},
		wait: (*rolloutSnapshot).higherPriorityRollout,
	},
	{ // invariant "Stop between machines"
		Name: "it would finish before the next Freeze", Scope: ScopeCluster, BypassedBy: BypassFreeze,
		Reasons: []string{ReasonWouldNotFinishBeforeFreeze},
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.schedules.unfinishedBeforeFreeze(c) },
	},
	{
		Name: "it has a calendar", Scope: ScopeGroup, BypassedBy: BypassCalendar, Reasons: []string{ReasonNoCalendar},
		applies: (*rolloutSnapshot).lacksCalendar,
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.schedules.noCalendar(c) },
	},
	{ // invariant "Windows before each start"
		Name: "its calendars are open for long enough", Scope: ScopeGroup, BypassedBy: BypassCalendar,
		Reasons: []string{ReasonWindowClosed, ReasonNotEnoughTimeLeft, ReasonWindowTooShort, ReasonWorkersTooLate, ReasonCalendarInvalid},
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.schedules.closed(c) },
	},
	{ // It counts the clusters of all policies.
		Name: "its management cluster has a free slot", Scope: ScopeGroup, Reasons: []string{ReasonMaxConcurrency},
		wait: func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.slots.memberFull(c) },
	},
	{ // It counts the clusters of all rollouts.
		Name: "the limits of the policy have a free slot", Scope: ScopeGroup, Reasons: []string{ReasonMaxConcurrency},
		wait: func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.slots.groupFull(c) },
	},
	{
		Name: "it does not soak for another rollout", Scope: ScopeCluster, BypassedBy: BypassUpgradeNow,
		Reasons: []string{ReasonWaitingForSoak},
		applies: func(s *rolloutSnapshot) bool { return s.stages.applies },
		wait:    (*rolloutSnapshot).soaksElsewhere,
	},
	{
		Name: "its snap channel still has the release", Scope: ScopeGroup,
		Reasons: []string{ReasonChannelMoved, ReasonVersionNotConfirmed},
		applies: func(s *rolloutSnapshot) bool { return s.hasMoved || !s.ChannelKnownUntil.IsZero() },
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.schedules.channelWait(c) },
	},
	{
		Name: "no broken cluster with the same label takes its slot", Scope: ScopeGroup, BypassedBy: BypassUpgradeNow,
		Reasons:            []string{ReasonPartnerBroken, ReasonMaxConcurrency},
		applies:            (*rolloutSnapshot).hasBrokenPartners,
		wait:               func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.slots.brokenPartners(c, s.now) },
		needsFullDecisions: true,
	},
	{
		Name: "no cluster that manages it, or that it manages, is in progress", Scope: ScopeCluster,
		Reasons: []string{ReasonMaxConcurrency},
		applies: (*rolloutSnapshot).hasHosts,
		wait:    func(s *rolloutSnapshot, c *Cluster) *Waiting { return s.slots.hostConflict(c) },
	},
	{
		Name: "the checks before its wave have passed", Scope: ScopeWave, BypassedBy: BypassChecks,
		Reasons: []string{ReasonWaitingForCheck},
		applies: func(s *rolloutSnapshot) bool { return len(s.WaveChecks) > 0 },
		wait:    (*rolloutSnapshot).uncheckedWave,
	},
	{
		Name: "if it goes first, the checks before the canaries have passed", Scope: ScopeCluster, BypassedBy: BypassChecks,
		Reasons: []string{ReasonWaitingForCheck},
		applies: func(s *rolloutSnapshot) bool { return len(s.Trials.Checks) > 0 },
		wait:    (*rolloutSnapshot).uncheckedTrial,
	},
}
