// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// A patch soaks in eu-1 until Thursday, and a minor upgrade wants that cluster on Tuesday. Taking it would leave the patch without a
// result.
//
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

// soaksUntil returns when the last running soak of a wave or a trial will have its result, or zero if the clock of none runs.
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
	for _, w := range s.spec.WavesOrDefault() {
		if w.Name == name {
			return status, value(w.SoakDuration).Duration
		}
	}
	return status, s.trialLength()
}

func (s clusterSoak) trialLength() time.Duration { return s.spec.CanarySoak(s.rollout) }

// isLong reports whether the cluster's wave soaks at least as long as the canaries.
func (s clusterSoak) isLong() bool {
	_, length := s.wave()
	return length > 0 && length >= s.trialLength()
}

// isOpenTrial reports whether the cluster has gone first with an artifact that has not passed.
func (s clusterSoak) isOpenTrial() bool {
	return wentFirst(s.upgrade) && s.rollout.Status.ArtifactOf(s.upgrade).Evidence != fleetv1.ArtifactPassed
}

// progress returns the stored clock of the cluster's soak, which is nil until its first checks have passed, and its length.
func (s clusterSoak) progress() (clock *fleetv1.WaveSoak, length time.Duration) {
	wave, length := s.wave()
	artifact := s.rollout.Status.ArtifactOf(s.upgrade)
	switch {
	case s.upgrade.Spec.Trial && s.isOpenTrial():
		return artifact.Soak, s.trialLength()
	case wave.ClosedAt.Before(s.upgrade.Status.EndedAt) && artifact.Evidence == fleetv1.ArtifactUntested: // It soaks in catch-up.
		return artifact.Soak, length
	case wave.PromotedAt != nil:
		return &fleetv1.WaveSoak{}, 0
	}
	return wave.Soak, length
}

// until returns how long the cluster has to stay as it is. Another rollout could claim it before its soak has a clock, so such a
// soak counts from the end of the upgrade.
func (s clusterSoak) until(checks Checks) time.Time {
	clock, length := s.progress()
	until := policy.Later(confirmedBy(clock), s.checkedBy(checks, length))
	isTrial := s.upgrade.Spec.Trial && s.isOpenTrial()
	hasWaveClock := clock != nil && !isTrial
	if length == 0 || hasWaveClock {
		return until
	}
	until = policy.Later(until, soaksUntil(&s.rollout.Status))
	return policy.Later(until, fleetv1.Instant(s.upgrade.Status.EndedAt).Add(length+soakConfirmation))
}

// checkedBy returns when each Soak check of the cluster will have passed or have stopped the release; zero if none is awaited. A check
// gets its own timeout for its first result. afterPass is how long the cluster is needed after that, while its soak has no clock yet.
func (s clusterSoak) checkedBy(checks Checks, afterPass time.Duration) (by time.Time) {
	clock, _ := s.progress()
	for _, wanted := range checks.duringSoak(s.upgrade) {
		timeout := cmp.Or(checks.Specs[wanted.Spec.Check], &fleetv1.CheckSpec{}).TimeoutOrDefault()
		var from time.Time
		switch run := checks.Runs[wanted.Name]; {
		case run == nil, run.Spec.Stopped:
			if clock != nil { // The soak has ended, and its runs with it.
				continue
			}
			from = fleetv1.Instant(s.upgrade.Status.EndedAt) // The run starts once its wave is complete.
		case run.Status.Result == fleetv1.CheckPassed:
			if clock != nil {
				continue
			}
			from = fleetv1.Instant(run.Status.Since)
			timeout = afterPass
		case run.Status.Result == fleetv1.CheckFailed:
			// A failure stops the clock. It gets its whole timeout to pass again or to become final, which halts the rollout.
			from = policy.Later(fleetv1.Instant(run.Status.StartedAt), fleetv1.Instant(run.Status.Since))
			if s.spec.RecoversAutomatically(s.rollout) && !run.Status.Done {
				timeout = max(timeout, policy.RecoveryPeriod)
			}
		default:
			from = policy.Later(run.CreationTimestamp.Time, fleetv1.Instant(run.Status.StartedAt))
		}
		by = policy.Later(by, from.Add(timeout+soakConfirmation))
	}
	return by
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
