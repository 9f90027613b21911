// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// Fleet converts the hub's objects into the input of policy.Decide.
func Fleet(h Hub) policy.Fleet {
	b := newBuilder(&h)
	ro := h.Rollout
	state, record := h.release()
	channel := state.Channel(record)
	f := policy.Fleet{
		Name:       ro.Name,
		Method:     Method(ro.Spec.Target.ClusterAPI),
		Committed:  ro.Status.Plan != nil,
		PlanReason: h.PlanReason, PlanMessage: h.PlanMessage,
		Paused:       h.Policy != nil && h.Policy.Spec.Paused,
		Recovers:     h.Policy.RecoversAutomatically(ro),
		Cancelled:    !ro.DeletionTimestamp.IsZero() || h.Policy == nil,
		Superseded:   h.Superseded,
		Blocked:      release.Blocks{State: state}.OfRollout(record),
		CatalogHold:  state.Hold(record),
		ResumedAt:    fleetv1.Instant(ro.Status.ResumedAt),
		Members:      b.members(),
		OtherActive:  b.otherActive,
		BesideActive: b.otherStepsActive + b.linkedActive(),
		Verified:     VerifiedVersions(ro.Status.Proven),
		OnMovedHalt:  ro.Spec.Target.OnMoved != fleetv1.OnMovedContinue,
		Waves:        b.waves(),
		Limits:       b.limits(),
		Changing:     b.changing(),
		Freezes:      b.freezes(),
		Approvals:    b.approvals(),
		LastWaiting:  lastWaiting(ro),
		Unreachable:  policy.Unreachable{Grace: fleetv1.DefaultUnreachableGrace, MaxUnknown: -1},
		Expedite:     h.expedite(),

		OthersAwaitCatchUp: b.othersAwaitCatchUp(),
		CatchUpFor:         fleetv1.DefaultCatchUpUntil,
	}
	f.HasCanaries = slices.ContainsFunc(f.Waves, func(w policy.Wave) bool { return w.Canary })
	f.Trials = b.trials(f.Waves)
	f.Artifacts = record.Artifacts
	f.RaisesMinor = record.RaisesMinor
	f.Stopped, f.StoppedReason, f.StoppedMessage = stoppedPhase(ro)
	if ro.IsRollback() {
		b.adaptToRollback(&f, state, record)
	}
	if h.Policy != nil {
		applySettings(&f, &h.Policy.Spec)
		f.DeferralMax = value(planned(h).DeferralMax).Duration
	}
	f.UnknownField, f.HealthAsOf = cmp.Or(f.UnknownField, b.unreadable()), h.HealthAsOf
	f.Clusters, f.Calendars = b.clusters(f.Waves, channel, newOtherPolicies(&h, state, record.Target))
	applyLinks(&f, &h, state, record.Target)
	b.applyMinorProposals(&f)
	for i := range f.Clusters {
		f.Clusters[i].NoWitness = state.IsNoWitness(f.Clusters[i].Path, f.Clusters[i].Artifact)
	}
	b.addChecks(&f)
	f.ChannelKnownUntil = channel.KnownUntil
	f.Caveat = h.caveat(state, record.Target)
	f.Ended = ro.Status.EndedAt != nil
	f.RequestedBefore = approvalInputs{h, f}.requesters()
	f.Digest, _ = ApprovalDigest(h, f)
	f.RequesterOptional = plan.IsFormat1Digest(f.Digest)
	return f
}

// applySettings sets the fields that apply immediately when the policy is edited.
func applySettings(f *policy.Fleet, s *fleetv1.RolloutPolicySpec) {
	f.UnknownField = s.WhyUnknown()
	f.ReserveBudget = s.FailureBudget == fleetv1.BudgetReserved
	f.RequestedBy = value(s.Change).RequestedBy
	if u := s.Unreachable; u != nil {
		setIfGiven(&f.Unreachable.Grace, u.Grace)
		if u.MaxUnknown != nil {
			f.Unreachable.MaxUnknown = int(*u.MaxUnknown)
		}
	}
	if s.CatchUp != nil {
		setIfGiven(&f.CatchUpFor, s.CatchUp.Until)
	}
}

// lastWaiting converts status.waiting of a Rollout.
func lastWaiting(ro *fleetv1.Rollout) *policy.Waiting {
	w := ro.Status.Waiting
	if w == nil {
		return nil
	}
	return &policy.Waiting{
		Reason: w.Reason, Message: w.Message, Since: fleetv1.Instant(w.Since), Until: fleetv1.Instant(w.Until),
		RequiresAction: ro.Status.Until == fleetv1.UntilAct,
	}
}

// builder holds the indexes and counts from which a policy.Fleet is built.
type builder struct {
	hub *Hub
	// ownUpgrades are the eligible ClusterUpgrades of the rollout, in plan order.
	ownUpgrades []*fleetv1.ClusterUpgrade
	// byName are the WorkloadClusters, by name.
	byName map[string]*fleetv1.WorkloadCluster
	hosts  Hosts
	// active counts the clusters in progress by management cluster; otherActive counts those of other Rollouts of the
	// policy.
	active                        map[string]int
	otherActive, otherStepsActive int
	// elsewhere are the upgrades in progress in all other Rollouts.
	elsewhere []*fleetv1.ClusterUpgrade
	// hasSlot has the WorkloadClusters of all upgrades in progress.
	hasSlot map[types.UID]bool
}

func newBuilder(h *Hub) *builder {
	b := &builder{hub: h, byName: ByName(h.WorkloadClusters), hosts: NewHosts(h.Members), active: map[string]int{}, hasSlot: map[types.UID]bool{}}
	ended := map[types.UID]bool{}
	for _, ro := range h.Rollouts {
		ended[ro.UID] = ro.Status.EndedAt != nil
	}
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID == h.Rollout.UID && cu.Spec.Ineligible == nil {
			b.ownUpgrades = append(b.ownUpgrades, cu)
		}
	}
	SortByPosition(b.ownUpgrades)
	next := slices.IndexFunc(b.ownUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Intent == fleetv1.IntentWait })
	for _, cu := range h.ClusterUpgrades {
		isOwn := cu.Spec.Rollout.UID == h.Rollout.UID
		if next >= 0 && yieldsSlot(cu, b.ownUpgrades[next]) {
			continue
		}
		if !InFlight(cu) || ended[cu.Spec.Rollout.UID] { // Cleanup that an ended rollout left on an unreachable management cluster uses no slot.
			continue
		}
		b.active[cu.Spec.ManagementCluster]++
		b.hasSlot[cu.Spec.WorkloadCluster.UID] = true
		b.countSibling(cu)
		if !isOwn {
			b.elsewhere = append(b.elsewhere, cu)
		}
	}
	return b
}

// unreadable returns a message about the first object of the rollout whose spec cannot be fully decoded, or an empty
// string.
func (b *builder) unreadable() string {
	const advice = " cannot be read: %s. Cancel the rollout and restart it"
	if ro := b.hub.Rollout; ro.Spec.Unreadable != "" {
		return fmt.Sprintf("Rollout %s"+advice, ro.Name, ro.Spec.Unreadable)
	}
	for _, cu := range b.ownUpgrades {
		if cu.Spec.Unreadable != "" {
			return fmt.Sprintf("ClusterUpgrade %s"+advice, cu.Name, cu.Spec.Unreadable)
		}
	}
	return ""
}

// yieldsSlot reports whether a withdrawn upgrade, which only waits for Cluster API, leaves its slot to the next upgrade
// of its cluster. The next upgrade may fix the problem that blocks Cluster API.
func yieldsSlot(from, to *fleetv1.ClusterUpgrade) bool {
	return from.Spec.Intent == fleetv1.IntentWithdraw && from.Status.Settled && from.Spec.WorkloadCluster == to.Spec.WorkloadCluster
}

// recorded returns the WorkloadCluster of an upgrade. It returns nil if that was deleted, even if another one now has
// its name.
func (b *builder) recorded(cu *fleetv1.ClusterUpgrade) *fleetv1.WorkloadCluster {
	wc := b.byName[cu.Spec.WorkloadCluster.Name]
	if wc == nil || wc.UID != cu.Spec.WorkloadCluster.UID {
		return nil
	}
	return wc
}

func (b *builder) members() map[string]policy.Member {
	members := make(map[string]policy.Member, len(b.hub.Members))
	for name, mc := range b.hub.Members {
		members[name] = member(mc, b.active[name], b.hub.Rollout.Spec.Target.ClusterAPI)
	}
	for _, cu := range b.elsewhere {
		for _, name := range b.hosts.Manages(b.recorded(cu)) {
			if m, found := members[name]; found {
				m.HostsElsewhere++
				members[name] = m
			}
		}
	}
	return members
}

// clusters returns the clusters of the rollout in plan order, and the calendars that apply to them.
func (b *builder) clusters(waves []policy.Wave, channel release.Channel, others *otherPolicies) ([]policy.Cluster, map[string]policy.Calendar) {
	list := slices.Grow([]policy.Cluster(nil), len(b.ownUpgrades))
	calendars, competitors, estimator := newCalendarFinder(b.hub), b.competitors(), b.workEstimator()
	removeIfUnselected := b.hub.unselectedRemover()
	for _, cu := range b.ownUpgrades {
		wc := b.recorded(cu)
		c := clusterOf(cu, slices.IndexFunc(waves, func(w policy.Wave) bool { return w.Name == cu.Spec.Wave }))
		c.Repair = cu.Spec.Repair
		c.Coverage = currentCoverage(b.hub.Rollout, cu, wc)
		c.Changed = stored.FirstWrite(&cu.Status).Started()
		c.ByRevision = value(cu.Spec.Snap).ByRevision || b.hub.Rollout.Spec.Target.Revision != nil
		if !c.ByRevision {
			c.ChannelMoved = channel.Moved(func() []string { return snapArchitecturesOf(wc) })
		}
		c.Calendars = calendars.of(cu, wc)
		c.Groups, c.Manages = b.groups(cu), b.hosts.Manages(wc)
		c.Work = estimator.work(cu, wc)
		if len(c.Work) > 0 { // Waiting would only prolong an unfinished upgrade or a fault.
			c.Work[0].InOneWindow = cu.Spec.Upgrade.FinishInWindow && !c.Changed && !cu.Spec.Repair && !b.hub.Rollout.IsRollback()
		}
		c.Review = reviewOf(b.hub.Repositories, cu, func() bool { return len(c.Work) > 0 && c.Work[0].Whole && !c.Work[0].Pool })
		c.Health, c.HealthSince = health(wc, b.hub.Members[cu.Spec.ManagementCluster])
		applyEmptyPools(&c, cu, wc)
		c.PausedSince, c.UnpausedAt = pause(wc)
		c.OwnerReason = ownerReason(wc)
		c.Removed, c.Rival = wc == nil, competitors[cu.Spec.WorkloadCluster]
		c.PastMinor = c.Health == policy.Healthy && isPastMinor(b.hub.Rollout, wc)
		hasLostArtifact := stored.RevertedSince(wc, cu) || b.isOverwritten(cu)
		if hasLostArtifact && b.hub.Rollout.Status.Artifact(cu.Spec.Artifact).Evidence != fleetv1.ArtifactFailed {
			loseArtifact(&c)
		}
		others.apply(&c, cu, wc)
		applyStoredLoss(&c, b.hub.Rollout, cu, wc)
		c.Others.Busy = c.Others.Busy || b.awaitsRepair(cu)
		removeIfUnselected(&c, cu, wc)
		list = append(list, c)
	}
	return list, calendars.all
}

// VerifiedVersions converts verified versions into a map by architecture.
func VerifiedVersions(list []fleetv1.ProvenVersion) map[string]string {
	proven := map[string]string{}
	for _, p := range list {
		proven[p.Architecture] = p.Version
	}
	return proven
}

// stoppedPhase returns the stored phase, reason and message if only an action or a new target can change them
// (invariant "Failure budget"). Otherwise they are empty.
func stoppedPhase(ro *fleetv1.Rollout) (phase policy.Phase, reason, message string) {
	lasting := [...]fleetv1.RolloutPhase{fleetv1.RolloutHalted, fleetv1.RolloutCancelled, fleetv1.RolloutSuperseded}
	if !slices.Contains(lasting[:], ro.Status.Phase) {
		return "", "", ""
	}
	if c := meta.FindStatusCondition(ro.Status.Conditions, fleetv1.ReadyCondition); c != nil {
		reason, message = c.Reason, c.Message
	}
	return policy.Phase(ro.Status.Phase), reason, message
}

func clusterOf(cu *fleetv1.ClusterUpgrade, wave int) policy.Cluster {
	until, _ := time.Parse(time.RFC3339, cu.Status.Until) // The field does not always hold a time.
	c := policy.Cluster{
		Until: until, RequiresAction: cu.Status.Until == fleetv1.UntilAct,
		ID: cu.Name, Path: cu.Path(), Member: cu.Spec.ManagementCluster, Wave: wave,
		Artifact: cu.Spec.Artifact, Lookup: cu.Spec.Lookup, Trial: cu.Spec.Trial, Failures: int(cu.Spec.Failures), Starts: int(cu.Status.Starts),
		Intent: policy.Intent(cu.Spec.Intent), ReleasingSlot: releasingSlot(cu),
		Phase: policy.ClusterPhase(cu.Status.Phase), Reason: cu.Status.Reason, Message: cu.Status.Message, Fault: cu.Status.Fault(),
		Since: fleetv1.Instant(cu.Status.Since), LastError: cu.Status.LastError, Versions: VerifiedVersions(cu.Status.Versions),
		EndedAt: fleetv1.Instant(cu.Status.EndedAt), Settled: cu.Status.Settled, PendingCommit: PendingCommit(cu),
		NotAfter: fleetv1.Instant(cu.Spec.NotAfter), LastProgressAt: fleetv1.Instant(cu.Status.LastProgressAt),
		Retries: int(cu.Spec.Retries), Skip: cu.Spec.Skip, Action: cu.Spec.Action, Urgent: urgent(cu.Spec.Urgent),
		AnyTime:           cu.Spec.AnyTime,
		RolledBack:        cu.Spec.RolledBackBy != "",
		LocalFailureSince: value(cu.Status.LocalFailure).Since.Time,
	}
	switch {
	case cu.TriedAgain():
		c.Phase, c.Reason, c.Message, c.EndedAt, c.Settled = policy.Pending, "", "", time.Time{}, false
		c.Fault = ""
	case cu.LeftOut():
		c.Phase = policy.Skipped
	}
	return c
}

func urgent(u *fleetv1.Urgent) *policy.Urgent {
	if u == nil {
		return nil
	}
	return &policy.Urgent{
		Until:     u.Until.Time,
		AnyTime:   slices.Contains(u.Bypass, fleetv1.BypassCalendar),
		Unfrozen:  slices.Contains(u.Bypass, fleetv1.BypassFreeze),
		Unchecked: slices.Contains(u.Bypass, fleetv1.BypassChecks),
	}
}

func member(mc *fleetv1.ManagementCluster, active int, replaced *fleetv1.ClusterAPITarget) policy.Member {
	readOnly := mc.WhyReadOnly(replaced)
	m := policy.Member{Upgrade: readOnly == "", Message: readOnly, Active: active, MaxConcurrentClusters: int(value(mc.Spec.MaxConcurrentClusters))}
	if why := mc.Spec.WhyUnknown(); why != "" {
		m.Reason, m.Message = fleetv1.UnknownFieldReason, why
		return m
	}
	ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
	if ready == nil {
		m.NeverAnswered, m.Reason, m.Message = true, fleetv1.ConnectingReason, "it has not been reconciled yet"
		return m
	}
	m.Ready = ready.Status == metav1.ConditionTrue
	if !m.Ready {
		m.Reason, m.Message, m.Since = ready.Reason, ready.Message, ready.LastTransitionTime.Time
		m.NeverAnswered = mc.Status.ClusterID == "" // The ID is set on the first connection, and never cleared.
	}
	return m
}

// setIfGiven sets d unless given is nil.
func setIfGiven(d *time.Duration, given *metav1.Duration) {
	if given != nil {
		*d = given.Duration
	}
}

// SortByPosition sorts upgrades by their position in the plan.
func SortByPosition(upgrades []*fleetv1.ClusterUpgrade) {
	slices.SortFunc(upgrades, func(a, b *fleetv1.ClusterUpgrade) int {
		return cmp.Or(cmp.Compare(a.Spec.Position, b.Spec.Position), cmp.Compare(a.Name, b.Name))
	})
}

// countSibling counts an upgrade in progress if it is of another Rollout of the same policy.
func (b *builder) countSibling(cu *fleetv1.ClusterUpgrade) {
	switch own := &b.hub.Rollout.Spec; {
	case !b.hub.Siblings[cu.Spec.Rollout.UID]:
	case own.Step && len(cu.Spec.Owners) > 0 && !release.SameMinor(cu.Spec.Owners[0].Version, own.Target.Version):
		b.otherStepsActive++
	default:
		b.otherActive++
	}
}
