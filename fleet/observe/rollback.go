// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/write"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// A rollback is a Rollout for one cluster, whose target has the previous values. It runs beside the Rollout that has failed, so
// that other regions continue. This file finds those that are due, rollback_target.go their values, rollback_plan.go their gates,
// and rollback_report.go reports them.

// DueRollbacks returns the Rollouts that the policy creates now for broken clusters.
func (s Series) DueRollbacks(now time.Time) (all []fleetv1.RolloutSpec) {
	if !rollsBack(s.Policy) {
		return nil
	}
	rollouts, clusters := ByName(s.Rollouts), ByName(s.Inventory.Clusters)
	for _, cu := range s.Inventory.Upgrades {
		ro, wc := rollouts[cu.Spec.Rollout.Name], clusters[cu.Spec.WorkloadCluster.Name]
		if spec := s.dueRollback(ro, cu, wc, now); spec != nil && rollouts[RollbackName(*spec)] == nil {
			all = append(all, *spec)
		}
	}
	return all
}

// RollbackName returns the name of a rollback. Each failure has one.
func RollbackName(spec fleetv1.RolloutSpec) string {
	sum := sha256.Sum256(fmt.Append(nil, spec.Rollback.Upgrade, "/", spec.Rollback.Retries))
	return spec.Policy.Name + "-" + fmt.Sprintf("%x", sum)[:5]
}

func rollsBack(p *fleetv1.RolloutPolicy) bool {
	return p.RecoversAutomatically() && p.Spec.Rollback == fleetv1.RollbackImages && !p.Spec.Paused
}

// dueRollback returns the Rollout that undoes an upgrade, or nil. ro and wc may be nil.
func (s Series) dueRollback(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, now time.Time) *fleetv1.RolloutSpec {
	if ro == nil || wc == nil || wc.UID != cu.Spec.WorkloadCluster.UID || !mayRollBack(ro, cu) {
		return nil
	}
	damage := s.attempt(ro, cu, wc).Damage(now)
	if damage == "" {
		return nil
	}
	history := changesOf(cu.Spec.WorkloadCluster, s.Inventory.Upgrades)
	if len(history) == 0 || history[0] != cu || !slices.Contains(s.Selected(), wc) {
		return nil
	}
	previous, found := previousImages(s.sinceWorkingImage(history), wc)
	if !found {
		return nil
	}
	return &fleetv1.RolloutSpec{
		Policy: ro.Spec.Policy, Number: ro.Spec.Number,
		Target: fleetv1.Target{Version: ro.Spec.Target.Version, ClusterAPI: &previous.target},
		Rollback: &fleetv1.RolloutRollback{
			Rollout: ro.Name, Upgrade: cu.Name, Retries: cu.Spec.Retries, Cluster: cu.Path(), To: previous.String(), Markers: previous.markers,
			Reason: fleetv1.BoundTo(fleetv1.MaxText, fmt.Sprintf("%s has failed in %s: %s", cu.Spec.Artifact, cu.Path(), damage)),
		},
	}
}

// mayRollBack is false for a rollback itself, and for an upgrade that a user has taken care of.
func mayRollBack(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	handled := cu.Spec.Skip || cu.TriedAgain() || cu.Spec.RolledBackBy != ""
	return !handled && !ro.IsRollback() && !wasCancelled(ro)
}

func wasCancelled(ro *fleetv1.Rollout) bool {
	return ro == nil || ro.Status.Phase == fleetv1.RolloutCancelled || !ro.DeletionTimestamp.IsZero()
}

func (s Series) attempt(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) release.Attempt {
	ended := fleetv1.Instant(cu.Status.EndedAt)
	a := release.Attempt{
		Phase: policy.ClusterPhase(cu.Status.Phase), Reason: cu.Status.Reason, Message: failureSummary(&cu.Status),
		SoakFailure: soakFailure(ro, cu), Passed: ro.Status.Artifact(cu.Spec.Artifact).Evidence == fleetv1.ArtifactPassed,
	}
	if HasRetryLeft(s.Policy, cu) {
		a.RetryUntil = ended.Add(min(cu.Spec.Upgrade.Machine.Timeout.Duration, policy.RetryPatience))
	}
	state, since := health(wc, s.Inventory.Members[cu.Spec.ManagementCluster])
	afterRollout := ro.Status.EndedAt != nil && since.After(ro.Status.EndedAt.Time)
	if suspension := s.suspensionOf(cu); suspension != nil { // It names only the first cluster that the artifact has broken.
		a.Passed = false
		afterRollout = false
		retriedSince := cu.Spec.Retries > 0 && suspension.Since.Before(ended) // It lasts until the retry has soaked.
		if suspension.Cluster == cu.Path() && suspension.State == release.Suspended && !retriedSince {
			a.Suspension = suspension
		} else {
			a.Suspension = s.observedFailure(ro, cu)
		}
	}
	if state == policy.Unhealthy && !afterRollout {
		a.UnhealthySince = policy.Later(since, ended)
	}
	return a
}

// observedFailure returns the suspension that the checks of a staging cluster would have caused by themselves, or nil.
func (s Series) observedFailure(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) *release.Suspension {
	checks := NewChecks(ro, ro.Status.Checks, s.Checks, s.CheckRuns)
	c := withChecks(release.Installation{Cluster: cu.Path()}, checks, checks.observing(cu))
	if c.Problem == "" {
		return nil
	}
	return &release.Suspension{Message: c.Problem, Since: c.ProblemSince.Add(release.SuspendAfter)}
}

// suspensionOf returns the suspension that has revoked the pass of an upgrade's artifact, or nil.
func (s Series) suspensionOf(cu *fleetv1.ClusterUpgrade) *release.Suspension {
	if s.Policy == nil {
		return nil
	}
	for _, suspension := range suspensions(s.Policy) {
		if suspension.Artifact == cu.Spec.Artifact && suspension.State != release.OnTrial {
			return &suspension
		}
	}
	return nil
}

// failureSummary omits the message about a machine, whose advice a rollback makes obsolete.
func failureSummary(s *fleetv1.ClusterUpgradeStatus) string {
	if s.CurrentMachine == "" || s.Reason == policy.ReasonCheckFailed {
		return cmp.Or(s.Message, s.Reason)
	}
	return s.Reason + " at machine " + s.CurrentMachine
}

// soakFailure describes the check of a cluster that has failed its artifact or halted its rollout, if there is one.
func soakFailure(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) string {
	_, halt, _ := stoppedPhase(ro)
	if halt != policy.ReasonSoakCheckFailed && ro.Status.Artifact(cu.Spec.Artifact).Evidence != fleetv1.ArtifactFailed {
		return ""
	}
	for _, f := range ro.Status.CheckHistory.Failures {
		if f.At == fleetv1.Soak && f.Result == fleetv1.CheckFailed && !f.PassedLater && f.Cluster == cu.Path() {
			return fmt.Sprintf("check %s failed during its soak: %s", f.Name, f.Message)
		}
	}
	return ""
}

// changesOf returns the upgrades that have changed or verified a cluster, the last one first.
func changesOf(cluster fleetv1.LocalRef, upgrades []*fleetv1.ClusterUpgrade) (all []*fleetv1.ClusterUpgrade) {
	for _, cu := range upgrades {
		if cu.Spec.WorkloadCluster == cluster && !changedAt(cu).IsZero() {
			all = append(all, cu)
		}
	}
	slices.SortFunc(all, func(a, b *fleetv1.ClusterUpgrade) int {
		return cmp.Or(changedAt(b).Compare(changedAt(a)), cmp.Compare(a.Name, b.Name))
	})
	return all
}

// changedAt is zero if an upgrade has neither changed nor verified its cluster.
func changedAt(cu *fleetv1.ClusterUpgrade) time.Time {
	s := &cu.Status
	verified := s.Phase == fleetv1.UpgradeSucceeded || s.ProvenSince != nil
	if !verified && cu.Spec.Retries == 0 && !write.First(s).Started() {
		return time.Time{}
	}
	return cmp.Or(s.StartedAt, s.EndedAt, &cu.CreationTimestamp).Time
}

// sinceWorkingImage cuts the history of a cluster at its last good upgrade. A correction that fails too must not return to the
// image that it was meant to correct.
func (s Series) sinceWorkingImage(history []*fleetv1.ClusterUpgrade) []*fleetv1.ClusterUpgrade {
	failed := []*fleetv1.ClusterUpgrade{history[0]}
	for _, cu := range history[1:] {
		switch ro := s.rollout(cu.Spec.Rollout.Name); {
		case ro != nil && ro.IsRollback():
		case hasWorked(ro, cu) && value(s.suspensionOf(cu)).Cluster != cu.Path():
			return failed
		default:
			failed = append(failed, cu)
		}
	}
	return failed
}

// hasWorked reports whether an upgrade has succeeded and soaked. ro is nil for another policy.
func hasWorked(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.Phase != fleetv1.UpgradeSucceeded || cu.Spec.RolledBackBy != "" {
		return false
	}
	if ro == nil || ro.Status.Phase == fleetv1.RolloutSucceeded {
		return true
	}
	return ro.Status.Artifact(cu.Spec.Artifact).Evidence == fleetv1.ArtifactPassed && soakFailure(ro, cu) == ""
}
