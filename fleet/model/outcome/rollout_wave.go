// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// Closes reports whether a wave is closed for the first time in the new status. This is written before the next wave
// starts: a cluster that returns later must not open the wave again (invariant "Fixed membership").
func Closes(before, after fleetv1.RolloutStatus) bool {
	closed := func(s fleetv1.RolloutStatus) int {
		n := 0
		for i := range s.Waves {
			if s.Waves[i].ClosedAt != nil {
				n++
			}
		}
		return n
	}
	return closed(after) > closed(before)
}

// reportWave updates the status of one wave. The catch-up wave is shown only when it has clusters.
func reportWave(s *fleetv1.RolloutStatus, w policy.Wave, state policy.WaveState, at metav1.Time) {
	i := slices.IndexFunc(s.Waves, func(shown fleetv1.WaveStatus) bool { return shown.Name == w.Name })
	if i < 0 && (!w.CatchUp || isEmpty(state)) {
		return
	}
	if i < 0 {
		i, s.Waves = len(s.Waves), append(slices.Clone(s.Waves), fleetv1.WaveStatus{Name: w.Name})
	}
	shown := &s.Waves[i]
	shown.MaxConcurrency, shown.MaxFailures = int32(w.MaxConcurrency), int32(w.MaxFailures)
	setWaveProgress(shown, state, at)
	setApprovals(shown, state)
	shown.Rejections = nil
	if n := min(len(state.Rejections), fleetv1.MaxApprovers); n > 0 {
		shown.Rejections = state.Rejections[:n]
	}
	shown.Soak = soakOf(state.SoakClock, state.SoakUntil)
	setDeadline(shown, w, state, at)
	s.Done += shown.Succeeded
	s.UpgradedElsewhere += int32(state.UpgradedElsewhere)
	s.Active += shown.Active
	s.Failed += shown.Failed
	if w.CatchUp || !state.Closed { // Deferred clusters of a closed wave count in the catch-up wave.
		s.Deferred += shown.Deferred
	}
}

// setSoaks stores the soak of each wave that is still open, so that views of the past need not read today's policy.
func setSoaks(s *fleetv1.RolloutStatus, f policy.Fleet) {
	for _, w := range f.Waves {
		i := slices.IndexFunc(s.Waves, func(shown fleetv1.WaveStatus) bool { return shown.Name == w.Name })
		if i >= 0 && s.Waves[i].ClosedAt == nil {
			s.Waves[i].SoakSeconds = int64(f.Expedite.Shorten(w.Soak) / time.Second)
		}
	}
}

// keepResults keeps counting the results of ClusterUpgrades that were deleted.
func keepResults(s *fleetv1.RolloutStatus, before []fleetv1.WaveStatus, deleted int32) {
	for i := 0; i < len(before) && deleted > 0; i++ {
		w := &s.Waves[i]
		succeeded, failed := max(0, before[i].Succeeded-w.Succeeded), max(0, before[i].Failed-w.Failed)
		failed = max(0, min(failed, deleted-succeeded)) // The others were retried or skipped.
		w.Succeeded, w.Failed = w.Succeeded+succeeded, w.Failed+failed
		s.Done, s.Failed, deleted = s.Done+succeeded, s.Failed+failed, deleted-succeeded-failed
	}
}

// AnnounceWave records in the status that a wave starts soon, so that users are notified once. A wave that starts
// within a minute is not announced. It returns when to check again, or zero to wait for the next event.
func AnnounceWave(s *fleetv1.RolloutStatus, f policy.Fleet, d policy.Decision, now time.Time) (again time.Time) {
	name, at, again := policy.NextWave(f, d, now)
	for i := range s.Waves {
		if w := &s.Waves[i]; w.Name == name && w.AnnouncedStart == nil && at.Sub(now) >= time.Minute {
			w.AnnouncedStart = ceil(at)
		}
	}
	return again
}

// isEmpty reports whether the wave has no clusters.
func isEmpty(w policy.WaveState) bool {
	return w.Succeeded+w.Failed+w.Active+w.Pending+w.Skipped+w.Deferred == 0
}

func setWaveProgress(s *fleetv1.WaveStatus, w policy.WaveState, at metav1.Time) {
	s.Phase = fleetv1.WavePhase(w.Phase)
	s.Succeeded, s.Failed, s.Active = int32(w.Succeeded), int32(w.Failed), int32(w.Active)
	s.Pending, s.Skipped, s.Deferred = int32(w.Pending), int32(w.Skipped), int32(w.Deferred)
	s.Waiting, _ = waiting(w.Waiting, s.Waiting, at)
	hasStarted := w.Active+w.Succeeded+w.Failed > 0 // A rollout may halt before its wave has started.
	if s.StartedAt == nil && s.Phase != fleetv1.WaveWaiting && (hasStarted || s.Phase != fleetv1.WaveHalted) {
		s.StartedAt = &at
	}
	if s.CompletedAt == nil && (s.Phase == fleetv1.WaveSucceeded || s.Phase == fleetv1.WaveEmpty) {
		s.CompletedAt = &at
	}
	if s.ClosedAt == nil && w.Closed {
		s.ClosedAt = &at
	}
}

// setApprovals shows how many approvals a wave needs, and which it has.
func setApprovals(s *fleetv1.WaveStatus, w policy.WaveState) {
	if a := s.Approvals; s.ClosedAt != nil && a != nil && w.Approvals <= int(a.Needed) && w.Approved <= int(a.Given) {
		return // Keep the approvers, even if an Approval expires or is deleted.
	}
	s.Approvals = nil
	if w.Approvals > 0 {
		s.Approvals = &fleetv1.WaveApprovals{
			Needed: int32(w.Approvals), Given: int32(w.Approved),
			By: slices.Clone(w.ApprovedBy[:min(len(w.ApprovedBy), fleetv1.MaxApprovers)]),
		}
	}
}

// soakOf converts a soak clock to whole seconds, rounded up so that the soak never ends early.
func soakOf(clock policy.Clock, until time.Time) *fleetv1.WaveSoak {
	if clock == (policy.Clock{}) && until.IsZero() {
		return nil
	}
	return &fleetv1.WaveSoak{ElapsedSeconds: int64(clock.Elapsed / time.Second), Since: ceil(clock.Since), Until: ceil(until)}
}

// setDeadline stores the clock of a wave's deadline. It runs only while the decision allows work.
func setDeadline(s *fleetv1.WaveStatus, w policy.Wave, state policy.WaveState, at metav1.Time) {
	s.Deadline = nil
	clock := w.DeadlineClock.Run(w.Deadline > 0 && state.DeadlineRuns, cmp.Or(state.DeadlineStoppedAt, at.Time))
	if clock != (policy.Clock{}) {
		s.Deadline = &fleetv1.WaveDeadline{
			ElapsedSeconds: int64(clock.Elapsed / time.Second), Since: ceil(clock.Since), At: ceil(state.DeadlineAt),
		}
	}
}

// ceil rounds a time up to whole seconds.
func ceil(t time.Time) *metav1.Time {
	return fleetv1.WholeSeconds(t.Add(time.Second - 1).Truncate(time.Second))
}

// listDeferred lists the deferred clusters, up to a limit.
func listDeferred(s *fleetv1.RolloutStatus, f policy.Fleet, d policy.Decision) {
	s.DeferredClusters = nil
	until := map[string]time.Time{}
	for _, hold := range d.ClusterWaits {
		until[hold.ID] = hold.Waiting.Until
	}
	named := map[string]bool{}
	for i := range f.Clusters {
		c := &f.Clusters[i]
		if c.Phase != policy.Deferred || named[c.Path] {
			continue
		}
		if len(s.DeferredClusters) == fleetv1.MaxDeferred {
			return
		}
		named[c.Path] = true
		s.DeferredClusters = append(s.DeferredClusters, fleetv1.DeferredCluster{
			Name: c.Path, Reason: cmp.Or(c.Reason, string(policy.Deferred)), Until: ceil(until[c.ID]),
		})
	}
}
