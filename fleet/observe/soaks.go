// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// This file reads the soaks of a Rollout from its status and its CheckRuns, for the other rollouts that would change the same clusters.

// soakConfirmation is the time that a rollout gets after the end of a soak, to confirm the health of its clusters and store the result.
const soakConfirmation = time.Minute

// confirmedBy returns when a soak will have a result, or zero unless its clock runs.
func confirmedBy(soak *fleetv1.WaveSoak) time.Time {
	if soak == nil || soak.Until == nil {
		return time.Time{}
	}
	return soak.Until.Add(soakConfirmation)
}

// soaksUntil returns release.Rollout.SoaksUntil.
func soaksUntil(status *fleetv1.RolloutStatus) (until time.Time) {
	for i := range status.Waves {
		until = policy.Later(until, confirmedBy(status.Waves[i].Soak))
	}
	for i := range status.Artifacts {
		until = policy.Later(until, confirmedBy(status.Artifacts[i].Soak))
	}
	return until
}

// clusterSoak is the soak of a cluster whose upgrade has succeeded.
type clusterSoak struct {
	spec    *fleetv1.RolloutPolicySpec
	rollout *fleetv1.Rollout
	upgrade *fleetv1.ClusterUpgrade
}

// wave returns the status of the cluster's wave, and its soakDuration.
func (s clusterSoak) wave() (status fleetv1.WaveStatus, length time.Duration) {
	name := s.upgrade.Spec.Wave
	if i := slices.IndexFunc(s.rollout.Status.Waves, func(w fleetv1.WaveStatus) bool { return w.Name == name }); i >= 0 {
		status = s.rollout.Status.Waves[i]
	}
	if i := slices.IndexFunc(s.spec.Waves, func(w fleetv1.Wave) bool { return w.Name == name }); i >= 0 {
		return status, value(s.spec.Waves[i].SoakDuration).Duration
	}
	return status, s.trialLength()
}

func (s clusterSoak) trialLength() time.Duration { return value(s.spec.Canaries.SoakDuration).Duration }

// isLong reports whether the cluster's wave soaks at least as long as the canaries.
func (s clusterSoak) isLong() bool {
	_, length := s.wave()
	return length > 0 && length >= s.trialLength()
}

// isOpenTrial reports whether the cluster has gone first with an artifact that has not passed.
func (s clusterSoak) isOpenTrial() bool {
	return wentFirst(s.upgrade) && s.rollout.Status.Artifact(s.upgrade.Spec.Artifact).Evidence != fleetv1.ArtifactPassed
}

// hasChecks reports whether the cluster has Soak checks, which run once even without a soakDuration.
func (s clusterSoak) hasChecks() bool {
	return slices.ContainsFunc(s.spec.Checks, func(c fleetv1.PolicyCheck) bool { return c.At == fleetv1.Soak && c.Gates(s.upgrade) })
}

// until returns how long the cluster has to stay as it is. The status of the Rollout has no soak until its first checks have passed, and
// another rollout could claim the cluster just then. Such a soak therefore counts from the end of the upgrade.
func (s clusterSoak) until() time.Time {
	wave, length := s.wave()
	switch {
	case s.upgrade.Spec.Trial && s.isOpenTrial():
		length = s.trialLength()
	case wave.PromotedAt != nil:
		return time.Time{}
	case wave.Soak != nil:
		return confirmedBy(wave.Soak)
	}
	if length == 0 && s.hasChecks() { // Their first pass ends this wait sooner.
		length = fleetv1.DefaultCheckTimeout
	}
	if length == 0 {
		return time.Time{}
	}
	return policy.Later(soaksUntil(&s.rollout.Status), fleetv1.Instant(s.upgrade.Status.EndedAt).Add(length+soakConfirmation))
}

// failingSoakChecks returns the runs that fail and may still pass, by the name of their upgrade.
func failingSoakChecks(runs []*fleetv1.CheckRun) map[string][]*fleetv1.CheckRun {
	failing := map[string][]*fleetv1.CheckRun{}
	for _, run := range runs {
		isOfSoak := run.Spec.At == fleetv1.Soak && !run.Spec.Observes && !run.Spec.Stopped
		if isOfSoak && run.Status.Result == fleetv1.CheckFailed && !run.Status.Done {
			failing[run.Spec.ClusterUpgrade] = append(failing[run.Spec.ClusterUpgrade], run)
		}
	}
	return failing
}

// failureIsFinalBy returns when the failing checks of the cluster will have passed again or have stopped the release; zero if none
// fails. Their failure stops the clock of the soak. If another rollout took the cluster then, the release would pass without it.
func (s clusterSoak) failureIsFinalBy(checks []*fleetv1.Check, failing []*fleetv1.CheckRun) (finalBy time.Time) {
	for _, run := range failing {
		limit := cmp.Or(named(checks, run.Spec.Check), &fleetv1.Check{}).Spec.TimeoutOrDefault()
		if s.spec.Recovery == fleetv1.RecoveryAutomatic {
			limit = max(limit, policy.RecoveryPeriod)
		}
		since := policy.Later(fleetv1.Instant(run.Status.StartedAt), fleetv1.Instant(run.Status.Since))
		finalBy = policy.Later(finalBy, since.Add(limit+soakConfirmation))
	}
	return finalBy
}

// isOwed implements release.Upgrade.OwesSoak. If its wave has clusters left, those soak in its place.
func (s clusterSoak) isOwed() bool {
	if s.rollout.IsRollback() || s.rollout.Status.Phase == fleetv1.RolloutSucceeded {
		return false
	}
	wave, length := s.wave()
	hasPassed := wave.PromotedAt != nil || s.precedesStartedWave() || time.Duration(value(wave.Soak).ElapsedSeconds)*time.Second >= length
	wasLast := wave.Pending+wave.Active == 0 && s.rollout.Status.Phase != fleetv1.RolloutCompletedWithFailures
	if s.isLong() && wasLast && !hasPassed {
		return true
	}
	return s.isOpenTrial()
}

// precedesStartedWave reports whether a later wave has started since the cluster's success. The stored clock of its soak stops then,
// possibly before it shows the full length.
func (s clusterSoak) precedesStartedWave() bool {
	waves := s.rollout.Status.Waves
	own := slices.IndexFunc(waves, func(w fleetv1.WaveStatus) bool { return w.Name == s.upgrade.Spec.Wave })
	return own >= 0 && slices.ContainsFunc(waves[own+1:], func(w fleetv1.WaveStatus) bool { return s.upgrade.Status.EndedAt.Before(w.StartedAt) })
}
