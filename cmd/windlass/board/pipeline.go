// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/rollout"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// gatedWave is a wave in the pipeline, with the gates before and after it.
type gatedWave struct {
	status.Wave
	Shares   []share
	Approval *fleetv1.WaveApprovals
	Checks   []checkTally
	Soak     *soak
}

// soak is the soak after a wave.
type soak struct {
	Duration string
	// State is one of the constants below.
	State string
	Until *metav1.Time
}

// States of a soak.
const (
	soakPending  = "pending"
	soakRunning  = "running"
	soakStopped  = "stopped"
	soakDone     = "done"
	soakPromoted = "promoted"
)

// checkTally counts the latest results of a check in the clusters of a wave.
type checkTally struct {
	Name                    string
	At                      fleetv1.CheckPoint
	Passed, Failed, Unknown int
	// Example is the message of one result, which has passed only if all have. A failure comes first.
	Example string
}

// Text lists the counts that are not zero.
func (t checkTally) Text() string {
	var parts []string
	for i, n := range []int{t.Failed, t.Unknown, t.Passed} {
		if n > 0 {
			parts = append(parts, number(n)+[]string{" failed", " unknown", " passed"}[i])
		}
	}
	return strings.Join(parts, ", ")
}

// tallyOf counts the results of one check.
func tallyOf(rule fleetv1.PolicyCheck, results []fleetv1.RecordedCheck) checkTally {
	messages := map[fleetv1.CheckResult][]string{}
	for _, r := range results {
		if r.Name == rule.Name && rule.RunsAt(r.At) {
			messages[r.Result] = append(messages[r.Result], r.Message)
		}
	}
	passed, failed, unknown := messages[fleetv1.CheckPassed], messages[fleetv1.CheckFailed], messages[fleetv1.CheckUnknown]
	return checkTally{rule.Name, rule.At, len(passed), len(failed), len(unknown), cmp.Or(slices.Concat(failed, unknown, passed)...)}
}

// pipelineOf returns the waves that the status of a rollout has, without their soaks and checks.
func pipelineOf(ro *show.Rollout) (waves []gatedWave) {
	for i, stored := range ro.Object.Status.Waves {
		w := gatedWave{Wave: ro.Waves[i], Approval: stored.Approvals, Shares: progressBar(ro.Waves[i].Upgrades(), ro.EndedAt != nil)}
		isOpen := stored.Phase == fleetv1.WaveWaiting || stored.Phase == fleetv1.WaveProgressing
		if ro.EndedAt != nil && isOpen {
			w.Phase = "NotFinished"
		}
		if w.Why.Own() == nil || w.Why.Reason == ro.Why.Reason {
			w.Why = nil // the top of the page has it
		}
		waves = append(waves, w)
	}
	return waves
}

// gatedPipeline is pipelineOf with soaks and checks. After an error, the checks have no results.
func (s *hubView) gatedPipeline(ctx context.Context, ro *show.Rollout) ([]gatedWave, error) {
	waves, stored := pipelineOf(ro), &ro.Object.Status
	results, err := s.checkResults(ctx, ro.Object)
	for i := range waves {
		w := &waves[i]
		hasSoak := stored.Waves[i].SoakSeconds > 0 || stored.Waves[i].Soak != nil
		if hasSoak && w.Planned > 0 {
			w.Soak = soakOf(&stored.Waves[i], cmp.Or(fleetv1.Instant(ro.EndedAt), s.status.Time))
			if w.Soak.State == soakRunning && ro.Ended() {
				w.Soak = &soak{Duration: w.Soak.Duration, State: soakStopped}
			}
			if w.Soak.State == soakDone && waitsForSoak(stored, i) {
				w.Soak.State = soakPending // its time has passed, but health or checks have not confirmed it
			}
		}
		for _, rule := range stored.Checks {
			if rule.AppliesTo(w.Name) && w.Name != fleetv1.WaveCatchUp {
				w.Checks = append(w.Checks, tallyOf(rule, results[w.Name]))
			}
		}
	}
	return waves, err
}

// waitsForSoak reports whether a rollout waits for the soak of a wave: the last one with clusters that has started. A trial soaks
// within a later wave.
func waitsForSoak(s *fleetv1.RolloutStatus, wave int) bool {
	return s.Waiting != nil && policy.ReasonIs(s.Waiting.Reason, policy.InSoak) &&
		!slices.ContainsFunc(s.Waves[wave+1:], func(w fleetv1.WaveStatus) bool { return w.Planned > 0 && cmp.Or(w.StartedAt, w.CompletedAt) != nil })
}

func soakOf(w *fleetv1.WaveStatus, now time.Time) *soak {
	clock := cmp.Or(w.Soak, &fleetv1.WaveSoak{})
	elapsed := time.Duration(clock.ElapsedSeconds) * time.Second
	clocked := elapsed
	if clock.Since != nil {
		elapsed += now.Sub(clock.Since.Time)
		clocked += cmp.Or(clock.Until, clock.Since).Sub(clock.Since.Time)
	}
	duration := cmp.Or(time.Duration(w.SoakSeconds)*time.Second, clocked) // An earlier hub has stored only the clock.
	s := &soak{Duration: term.Duration(duration), State: soakPending}
	switch {
	case w.PromotedAt != nil:
		s.State, s.Until = soakPromoted, w.PromotedAt
	case w.CompletedAt == nil:
	case clock.Until != nil && clock.Until.After(now):
		s.State, s.Until = soakRunning, clock.Until
	case elapsed >= duration:
		s.State = soakDone
	default:
		s.State = soakStopped
	}
	return s
}

// checkResults returns the results in the record of a rollout, by wave. For a running one, that is the record that it would get now.
func (s *hubView) checkResults(ctx context.Context, ro *fleetv1.Rollout) (results map[string][]fleetv1.RecordedCheck, err error) {
	if len(ro.Status.Checks) == 0 {
		return nil, nil
	}
	h := s.Hub(ro)
	if ro.Status.EndedAt != nil {
		h.Records, err = kube.List[fleetv1.RolloutRecord](ctx, s.hub, client.InNamespace(ro.Namespace))
	} else {
		h.CheckRuns, err = kube.List[fleetv1.CheckRun](ctx, s.hub, client.InNamespace(ro.Namespace))
		h.Records = rollout.RecordParts(h, ro.Status)
	}
	results = map[string][]fleetv1.RecordedCheck{}
	for _, part := range h.Records {
		for _, c := range part.Spec.Clusters {
			if part.Spec.Rollout.UID == ro.UID {
				results[c.Wave] = append(results[c.Wave], c.Checks...)
			}
		}
	}
	return results, err
}
