// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"slices"

	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// urgency orders the stages of a cluster that is in several rollouts. The first that applies in any of them counts.
var urgency = []Stage{StageUpgrading, StageFailed, StageHolding, StageDeferred, StageWaiting, ""}

// Progress is what is happening to a cluster.
type Progress struct {
	// Stage is that of its current upgrade. It is empty unless that upgrade is planned, or has failed and still matters.
	Stage Stage
	// AwaitsRollout means that it has no stage, and that a policy is going to create a rollout for its next patch or to catch up.
	AwaitsRollout bool
	// Upgrades are its ClusterUpgrades in rollouts that have not ended, the most urgent first. Without any, it has the last upgrade, if
	// there is one.
	Upgrades []*fleetv1.ClusterUpgrade
	// Pending are the releases that its policies have not started, with the reason. That includes one which has failed in staging, so
	// only NextPatch is expected to come.
	Pending []PendingRelease
	// CatchesUpIn is a policy that is going to upgrade it in a rollout for the clusters that its last one has missed, or nil.
	CatchesUpIn *fleetv1.RolloutPolicy
	// Freezes has each Freeze of the fleet that covers the cluster.
	Freezes []*Freeze
}

// PendingRelease is the next release of a policy for the minor version of a cluster.
type PendingRelease struct {
	fleetv1.PolicyStep
	Policy *fleetv1.RolloutPolicy

	gain release.Gain
}

// Current returns the upgrade that says most about the cluster, or nil.
func (p Progress) Current() *fleetv1.ClusterUpgrade { return cmp.Or(p.Upgrades...) }

// NextPatch returns the pending patch that starts without an action, or nil.
func (p Progress) NextPatch() *PendingRelease {
	for i, r := range p.Pending {
		reason := policy.LookupReason(r.Reason)
		endsByItself := reason.Of == policy.OfStep && reason.Ends == policy.ByEvent
		starts := r.NotBefore != nil || endsByItself
		if r.Reason == policy.ReasonVersionSuspended { // Its time is that of the verdict.
			starts = false
		}
		if starts && !r.Policy.Spec.Paused && r.gain != release.GainsMinor && !r.Policy.HasPatchPolicies() {
			return &p.Pending[i]
		}
	}
	return nil
}

// addProgress adds the rollouts of each cluster. What it awaits beyond them depends on its release, so addAwaited follows later.
func (f *Fleet) addProgress() {
	for _, c := range f.Clusters {
		open := slices.DeleteFunc(slices.Clone(c.history), func(cu *fleetv1.ClusterUpgrade) bool { return c.rolloutOf(cu).Status.EndedAt != nil })
		slices.SortStableFunc(open, func(a, b *fleetv1.ClusterUpgrade) int {
			return cmp.Or(
				cmp.Compare(slices.Index(urgency, c.stageIn(a)), slices.Index(urgency, c.stageIn(b))),
				policy.CompareBools(a.Spec.Ineligible != nil, b.Spec.Ineligible != nil),
				policy.CompareBools(awaitsApproval(c.rolloutOf(a)), awaitsApproval(c.rolloutOf(b))),
			)
		})
		if len(open) == 0 && len(c.history) > 0 {
			open = hubstate.ClusterHistory{c.lastEnded()}
		}
		c.Progress = Progress{Upgrades: open}
		if current := c.Progress.Current(); current != nil {
			c.Progress.Stage = c.stageIn(current)
		}
	}
}

// lastEnded returns the upgrade whose rollout has ended last.
func (c *Cluster) lastEnded() (last *fleetv1.ClusterUpgrade) {
	for _, cu := range c.history {
		if last == nil || !c.rolloutOf(cu).Status.EndedAt.Before(c.rolloutOf(last).Status.EndedAt) {
			last = cu
		}
	}
	return last
}

func awaitsApproval(ro *fleetv1.Rollout) bool { return waitOf(ro) == policy.ReasonAwaitingApproval }

// waitOf returns the reason for which a rollout waits, or else its phase.
func waitOf(ro *fleetv1.Rollout) string {
	return cmp.Or(ptr.Deref(ro.Status.Waiting, fleetv1.Waiting{}).Reason, string(ro.Status.Phase), policy.ReasonPlanning)
}

// stageIn returns Progress.Stage for one upgrade.
func (c *Cluster) stageIn(cu *fleetv1.ClusterUpgrade) Stage {
	ro := c.rolloutOf(cu)
	stage := stageOf(ro, cu)
	switch {
	case stage == StageFailed && !c.fleet.State.Recovered(ro, cu):
		return stage
	case !stage.IsPlanned(), cu.Status.Reason == policy.ReasonDowngrade: // With that reason, another policy has taken it further.
		return ""
	case stage == StageWaiting && !awaitsGit(cu) && hasLostItsRelease(ro):
		return ""
	}
	return stage
}

// hasLostItsRelease reports whether a rollout only waits to be cancelled or superseded.
func hasLostItsRelease(ro *fleetv1.Rollout) bool {
	reason := waitOf(ro)
	hasLostChannel := reason == policy.ReasonChannelMoved && ro.Status.Phase == fleetv1.RolloutPaused
	return hasLostChannel || reason == policy.ReasonVersionBlocked || reason == policy.ReasonRolledBack
}

// addAwaited adds the rollouts that the policies of the cluster have yet to create.
func (c *Cluster) addAwaited(steps map[*fleetv1.RolloutPolicy][]fleetv1.PolicyStep) {
	progress, kubelets := &c.Progress, hubstate.Kubelets(c.Object, policy.ControlPlaneFirst)
	for _, p := range c.Policies {
		for _, next := range model.NextReleases(p, kubelets...) {
			if next.Gain > release.GainsValues || c.Release.IsBehind() {
				i := slices.IndexFunc(steps[p], func(step fleetv1.PolicyStep) bool { return step.Minor == next.Minor })
				progress.Pending = append(progress.Pending, PendingRelease{PolicyStep: steps[p][i], Policy: p, gain: next.Gain})
			}
		}
		if c.Release.IsBehind() && !c.Release.AwaitsCorrection && c.catchesUpIn(p) {
			progress.CatchesUpIn = p
		}
	}
	awaitsPatch := c.Release.IsBehind() && progress.NextPatch() != nil
	if progress.Stage == StageWaiting && waitsForFailedRelease(c) {
		progress.Stage = ""
	}
	if progress.Stage == "" {
		progress.AwaitsRollout = awaitsPatch || progress.CatchesUpIn != nil
	}
}

// waitsForFailedRelease reports whether the rollout of a waiting cluster has stopped for good, because its release has failed in
// staging or was rolled back. After any other halt, a retry may still bring it.
func waitsForFailedRelease(c *Cluster) bool {
	if !c.Release.AwaitsCorrection {
		return false
	}
	ro := c.rolloutOf(c.Progress.Current())
	undoes := func(other *fleetv1.Rollout) bool {
		return other.IsRollback() && other.Namespace == ro.Namespace && other.Spec.Rollback.Rollout == ro.Name
	}
	return waitOf(ro) == policy.ReasonVersionSuspended || slices.ContainsFunc(c.fleet.State.Rollouts, undoes)
}

// catchesUpIn reports whether a policy upgrades the clusters that its rollouts have missed, and has missed this one.
func (c *Cluster) catchesUpIn(p *fleetv1.RolloutPolicy) bool {
	behind := ptr.Deref(p.Status.Behind, fleetv1.ClustersBehind{})
	if p.Spec.Paused || !p.Spec.UpgradesBehind() {
		return false
	}
	isUnnamed := int(behind.Count) > len(behind.Clusters) // The status names only the first ten.
	if !isUnnamed && !slices.Contains(behind.Clusters, c.Name) {
		return false
	}
	last := c.Progress.Current()
	if last == nil {
		return true
	}
	wasLeftOut := last.Spec.Ineligible != nil || last.Status.Phase == fleetv1.UpgradeSkipped
	wasRolledBack := last.Spec.RolledBackBy != "" // A catch-up does not repeat a release that was rolled back.
	return !wasLeftOut && !wasRolledBack && c.rolloutOf(last).Status.Phase != fleetv1.RolloutCancelled
}
