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
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// stage is a wave in the pipeline, with the gates before and after it.
type stage struct {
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

// checkKey identifies a check in a wave.
type checkKey struct {
	wave, name string
	at         fleetv1.CheckPoint
}

// checkTally counts the latest results of a check in the clusters of a wave.
type checkTally struct {
	Name                    string
	At                      fleetv1.CheckPoint
	Passed, Failed, Unknown int
	// Example is the message of one result that has not passed, preferably a failure.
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

// with adds a result. Example does not depend on their order.
func (t checkTally) with(result fleetv1.CheckResult, message string) checkTally {
	switch result {
	case fleetv1.CheckPassed:
		t.Passed++
	case fleetv1.CheckFailed:
		if t.Failed++; t.Failed == 1 || message < t.Example {
			t.Example = message
		}
	case fleetv1.CheckUnknown:
		if t.Unknown++; t.Failed == 0 && (t.Unknown == 1 || message < t.Example) {
			t.Example = message
		}
	}
	return t
}

// stagesOf returns the waves that the status of a rollout has, without their soaks and checks.
func stagesOf(ro *fleetv1.Rollout, reported *show.Rollout, clusters []*cluster) (stages []stage) {
	for i := range ro.Status.Waves {
		w := &ro.Status.Waves[i]
		s := stage{Wave: reported.Waves[i], Approval: w.Approvals}
		if ro.Status.EndedAt != nil && (w.Phase == fleetv1.WaveWaiting || w.Phase == fleetv1.WaveProgressing) {
			s.Phase = "NotFinished"
		}
		if s.Why != nil && (s.Why.Of != "" || s.Why.Reason == reported.Why.Reason) {
			s.Why = nil // the top of the page has it
		}
		s.Shares = progressBar(slices.DeleteFunc(slices.Clone(clusters), func(c *cluster) bool { return c.Report.Wave != w.Name }))
		if len(s.Shares) == 0 { // The clusters of the catch-up wave are listed in those of the plan.
			s.Shares = sharesOfCounts(s.Wave)
		}
		stages = append(stages, s)
	}
	return stages
}

func sharesOfCounts(w status.Wave) []share {
	of := func(stage status.Stage, count int) share {
		return share{category: progressCategory(progress(stage)), Count: count}
	}
	return []share{
		of(status.StageUpgraded, w.Succeeded), of(status.StageFailed, w.Failed), of(status.StageUpgrading, w.Active),
		of(status.StageWaiting, w.Proposed+w.Pending+w.Deferred), of(status.StageSkipped, w.Skipped),
	}
}

// addGates adds soaks and checks to the stages of a rollout.
func addGates(stages []stage, ro *fleetv1.Rollout, results map[checkKey]checkTally, now time.Time) {
	for i := range stages {
		s, w := &stages[i], &ro.Status.Waves[i]
		if w.SoakSeconds > 0 || w.Soak != nil {
			s.Soak = soakOf(w, now)
			if s.Soak.State == soakDone && waitsForSoak(&ro.Status, i) {
				s.Soak.State = soakPending // its time has passed, but health or checks have not confirmed it
			}
		}
		for _, rule := range ro.Status.Checks {
			if rule.AppliesTo(w.Name) && w.Name != fleetv1.WaveCatchUp {
				tally := results[checkKey{w.Name, rule.Name, rule.At}]
				tally.Name, tally.At = rule.Name, rule.At
				s.Checks = append(s.Checks, tally)
			}
		}
	}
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

// checkResults counts the latest results of the checks of a rollout. When it has ended they are in its record.
func checkResults(ctx context.Context, s *hubView, ro *fleetv1.Rollout) (map[checkKey]checkTally, error) {
	if len(ro.Status.Checks) == 0 {
		return nil, nil
	}
	if ro.Status.EndedAt != nil {
		records, err := kube.List[fleetv1.RolloutRecord](ctx, s.hub, client.InNamespace(ro.Namespace))
		return tallyRecords(ro, records), err
	}
	runs, err := kube.List[fleetv1.CheckRun](ctx, s.hub, client.InNamespace(ro.Namespace))
	return tallyRuns(ro, runs), err
}

func tallyRuns(ro *fleetv1.Rollout, runs []*fleetv1.CheckRun) map[checkKey]checkTally {
	type runKey struct {
		checkKey
		upgrade string
	}
	last := map[runKey]*fleetv1.CheckRunStatus{}
	for _, run := range runs {
		spec := &run.Spec
		key := runKey{checkKey{spec.Wave, spec.Check, spec.At}, spec.ClusterUpgrade}
		counts := spec.Rollout != nil && spec.Rollout.UID == ro.UID && !spec.RecordsBaseline && run.Status.ObservedAt != nil
		if counts && (last[key] == nil || last[key].ObservedAt.Before(run.Status.ObservedAt)) {
			last[key] = &run.Status
		}
	}
	tallies := map[checkKey]checkTally{}
	for key, status := range last {
		tallies[key.checkKey] = tallies[key.checkKey].with(status.Result, status.Message)
	}
	return tallies
}

func tallyRecords(ro *fleetv1.Rollout, records []*fleetv1.RolloutRecord) map[checkKey]checkTally {
	tallies := map[checkKey]checkTally{}
	for _, part := range records {
		for i := 0; part.Spec.Rollout.UID == ro.UID && i < len(part.Spec.Clusters); i++ {
			for _, check := range part.Spec.Clusters[i].Checks {
				key := checkKey{part.Spec.Clusters[i].Wave, check.Name, check.At}
				tallies[key] = tallies[key].with(check.Result, check.Message)
			}
		}
	}
	return tallies
}
