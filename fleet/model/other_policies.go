// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A patch of v1.35 soaks in its canary, while a minor upgrade wants to take the same cluster to v1.36. Each rollout decides alone, so
// this file tells it what the other is doing, in policy.Cluster.Others.

// otherPolicies finds what the upgrades of other rollouts mean for the clusters of this one, where a patch and a minor upgrade meet.
// It also finds the clusters that any other policy or client has changed in their soak.
type otherPolicies struct {
	hub *Hub
	// yieldsToFix means that an expedited patch keeps all further clusters from the release of this minor upgrade. Its long soak then
	// continues with that patch.
	yieldsToFix bool
	// rollouts is nil if the namespace has no minor upgrade, and so are the fields below.
	rollouts map[string]*fleetv1.Rollout
	// started has the upgrades of other Rollouts that have started, by their cluster.
	started map[fleetv1.LocalRef][]*fleetv1.ClusterUpgrade
	// checks caches the checks of those Rollouts by their name.
	checks map[string]Checks
	// unfinished is the result of release.LeftToMinorUpgrade.
	unfinished map[string]string
	stageOf    func(*fleetv1.WorkloadCluster) *fleetv1.RolloutPolicy
	// unpassed has the policies of patchedBy in which the release has not passed.
	unpassed map[string]bool
}

func newOtherPolicies(h *Hub, state *release.State, target release.Target) *otherPolicies {
	if !allowsMinor(h.Rollout) && !slices.ContainsFunc(h.Rollouts, allowsMinor) && len(state.InMinorUpgrade()) == 0 {
		return &otherPolicies{hub: h}
	}
	o := &otherPolicies{
		hub: h, rollouts: ByName(h.Rollouts), started: map[fleetv1.LocalRef][]*fleetv1.ClusterUpgrade{}, stageOf: h.stageFinder(h.Policy), unpassed: map[string]bool{},
	}
	o.checks = map[string]Checks{}
	o.yieldsToFix = h.Policy.HasPatchPolicies() && release.MinorPolicy{State: state}.LacksFix(target).Reason == policy.ReasonYieldsToExpedited
	if h.Policy != nil && !state.Policy.Sequential {
		o.unfinished = release.LeftToMinorUpgrade(state)
	}
	for _, cu := range h.ClusterUpgrades {
		if cu.Spec.Rollout.UID != h.Rollout.UID && cu.Status.StartedAt != nil && o.rollouts[cu.Spec.Rollout.Name] != nil {
			o.started[cu.Spec.WorkloadCluster] = append(o.started[cu.Spec.WorkloadCluster], cu)
		}
	}
	for _, l := range state.Links {
		if l.After != "" && !h.Rollout.IsRollback() {
			o.unpassed[l.After] = !release.MinorPolicy{State: state}.HasPassedIn(l.After, target)
		}
	}
	return o
}

// apply completes the cluster of an upgrade. wc may be nil.
func (o *otherPolicies) apply(c *policy.Cluster, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) {
	if !o.yieldsToFix && wasChangedInSoak(o.hub.Rollout, cu, wc) {
		loseArtifact(c)
	}
	if o.rollouts == nil {
		return
	}
	c.Others.Unfinished = o.unfinished[cu.Spec.WorkloadCluster.Name]
	if stage := o.stageOf(wc); stage != nil {
		c.Others.Stage = stage.Name
		c.Others.StagePaused = stage.Spec.Paused
		if c.Phase == policy.Deferred && c.Reason == policy.ReasonProposalWithdrawn && c.Settled { // It keeps its place in its wave.
			c.Phase = policy.Pending
		}
		if after := value(stage.Spec.Target.Follow).After; o.unpassed[after] {
			c.Others.AwaitedStage = after
		}
	}
	for _, other := range o.started[cu.Spec.WorkloadCluster] {
		ro := o.rollouts[other.Spec.Rollout.Name]
		o.awaitClaim(c, cu, other)
		switch {
		case release.MinorNumber(ro.Spec.Target.Version) > release.MinorNumber(o.hub.Rollout.Spec.Target.Version):
			o.leaveMinor(c, cu, other)
		case c.Phase == policy.Succeeded:
			o.restartSoak(c, cu, other)
		default:
			if until := o.awaitedSoak(cu, other); until.After(c.Others.SoaksUntil) {
				c.Others.SoaksFor = ro.Name
				c.Others.SoaksUntil = until
			}
		}
	}
}

// awaitClaim updates a cluster that a linked policy has claimed. A minor upgrade does not defer one whose long soak it would then skip.
func (o *otherPolicies) awaitClaim(c *policy.Cluster, own, other *fleetv1.ClusterUpgrade) {
	h := o.hub
	if c.Reason != policy.ReasonClaimedByOther || h.Policy == nil {
		return
	}
	p := Named(h.Policies, o.rollouts[other.Spec.Rollout.Name].Spec.Policy.Name)
	// The status of this upgrade lags behind the end of the other one.
	isWorking := !policy.ClusterPhase(other.Status.Phase).Ended() || fleetv1.Instant(other.Status.EndedAt).After(c.Since)
	if p == nil || !areLinked(h.Policy, p) || !isWorking {
		return
	}
	c.Others.Busy = true
	if h.Policy.HasPatchPolicies() && c.Phase == policy.Deferred && (clusterSoak{&h.Policy.Spec, h.Rollout, own}).isLong() {
		c.Phase = policy.Pending
	}
}

// restartSoak updates a cluster that was patched after its minor upgrade. If it was still trying its release, that must not pass. An
// expedited patch is the exception, because it keeps all other clusters from that release anyway.
func (o *otherPolicies) restartSoak(c *policy.Cluster, minor, patch *fleetv1.ClusterUpgrade) {
	h, ro := o.hub, o.rollouts[patch.Spec.Rollout.Name]
	changedAt := cmp.Or(patch.Status.EndedAt, patch.Status.StartedAt).Time
	isLater := release.SameMinor(ro.Spec.Target.Version, h.Rollout.Spec.Target.Version) && !patch.Status.StartedAt.Time.Before(c.EndedAt)
	if !allowsMinor(h.Rollout) || allowsMinor(ro) || h.Siblings[ro.UID] || !isLater || !stored.FirstWrite(&patch.Status).Started() {
		return
	}
	c.HealthSince = policy.Later(c.HealthSince, changedAt)
	if h.Policy.HasPatchPolicies() && o.isTrying(minor) && patch.Spec.Artifact != c.Artifact && !wasExpedited(&ro.Status) {
		loseArtifact(c)
	}
}

// isTrying reports whether an upgrade of the Rollout has gone first, and its artifact has no result yet.
func (o *otherPolicies) isTrying(cu *fleetv1.ClusterUpgrade) bool {
	return wentFirst(cu) && o.hub.Rollout.Status.ArtifactOf(cu).Evidence == fleetv1.ArtifactUntested
}

func wentFirst(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Canary || cu.Spec.Trial }

// loseArtifact marks a cluster that no longer runs what its upgrade has installed, so that its health says nothing about that.
func loseArtifact(c *policy.Cluster) {
	c.Reverted = true
	c.Removed = true
	c.Health = policy.HealthUnknown
}

// leaveMinor updates a cluster of a patch rollout in which a minor upgrade has started. Its soak counts only while it runs the patch.
func (o *otherPolicies) leaveMinor(c *policy.Cluster, patch, minor *fleetv1.ClusterUpgrade) {
	h := o.hub
	if c.Phase != policy.Succeeded {
		c.LeftMinor = h.Rollout.Spec.Step && c.Reason == policy.ReasonDowngrade
		return
	}
	isInProgress := minor.Status.EndedAt == nil
	isLater := isInProgress || minor.Status.EndedAt.After(c.EndedAt)
	hasResult := wentFirst(patch) && !o.isTrying(patch)
	if isLater && stored.FirstWrite(&minor.Status).Started() && !hasResult {
		c.LeftMinor = true
		loseArtifact(c)
	}
}

// awaitedSoak returns until when an upgrade waits for the soak of another one in the same cluster, or zero. A minor upgrade waits for
// each soak of a patch, and a patch only for the trial of a minor upgrade. Within one policy, only the checks of a patch count.
func (o *otherPolicies) awaitedSoak(own, other *fleetv1.ClusterUpgrade) time.Time {
	h, ro := o.hub, o.rollouts[other.Spec.Rollout.Name]
	p := Named(h.Policies, ro.Spec.Policy.Name)
	stopped, _, _ := stoppedPhase(ro)
	if p == nil || other.Status.Phase != fleetv1.UpgradeSucceeded || ro.Status.EndedAt != nil || stopped != "" || ro.IsRollback() {
		return time.Time{}
	}
	if _, expedited := Expedited(h.Policy, h.Rollout); expedited || own.Spec.Repair || h.Rollout.IsRollback() {
		return time.Time{}
	}
	soak := clusterSoak{&p.Spec, ro, other}
	isMinorTrial := allowsMinor(ro) && !allowsMinor(h.Rollout) && !h.Siblings[ro.UID] && soak.isOpenTrial()
	if !isMinorTrial && !RaisesMinor(h.Rollout, own) {
		return time.Time{}
	}
	if h.Siblings[ro.UID] {
		return soak.checkedBy(o.checksOf(ro, p), 0)
	}
	return soak.until(o.checksOf(ro, p))
}

func (o *otherPolicies) checksOf(ro *fleetv1.Rollout, p *fleetv1.RolloutPolicy) Checks {
	if _, found := o.checks[ro.Name]; !found {
		o.checks[ro.Name] = NewChecks(ro, p.Spec.ChecksOf(ro, o.hub.Checks), o.hub.Checks, o.hub.CheckRuns)
	}
	return o.checks[ro.Name]
}

// applyLinks stops the rollout of a policy with patchedBy while one of those is missing, or has expedited a fix that the release may lack.
func applyLinks(f *policy.Fleet, h *Hub, state *release.State, target release.Target) {
	if !h.Policy.HasPatchPolicies() {
		return
	}
	if _, err := newMatcher(&h.Policy.Spec, h.Policies); err != nil {
		f.CatalogHold = new(refusal(policy.ReasonInvalid, "%v", err))
		return
	}
	why := release.MinorPolicy{State: state}.LacksFix(target)
	if why.Reason == "" || h.Rollout.IsRollback() {
		return
	}
	// A cluster that is between the minor versions gets the fix only after it has finished.
	unfinished := release.UnfinishedMinors(state)
	wouldLoseFix := func(cu *fleetv1.ClusterUpgrade) bool {
		mayStart := !policy.ClusterPhase(cu.Status.Phase).Ended() || cu.Status.Phase == fleetv1.UpgradeDeferred || cu.TriedAgain()
		return mayStart && unfinished[cu.Spec.WorkloadCluster.Name].Version == ""
	}
	if slices.ContainsFunc(OwnUpgrades(*h), wouldLoseFix) {
		f.LacksFix = &why
	}
}

// isPastMinor reports whether all machines of a cluster have left the minor version of a Rollout. Only a halted one depends on that.
func isPastMinor(ro *fleetv1.Rollout, wc *fleetv1.WorkloadCluster) bool {
	return ro.Status.Phase == fleetv1.RolloutHalted && machinesOf(wc).IsPastMinorOf(ro.Spec.Target.Version)
}
