// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"context"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/history"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy/text"
)

// approvalFindings say how a release has fared in the waves before one that is to be approved.
type approvalFindings struct {
	Waves []waveFindings
	// Warnings are what the latest results hide: checks that failed earlier, actions that overrode them, and rejections.
	Warnings truncatedList[string]
	// Freezes stop the wave even if it is approved.
	Freezes []*status.Freeze
	Unread  unread
}

// waveFindings has the checks and the soak of a wave, as the page of its rollout counts them.
type waveFindings struct {
	stage
	Results []checkFinding
	// Healthy counts the upgraded clusters that are healthy now. Troubled describes the others, and those whose upgrade has failed.
	Healthy  int
	Troubled truncatedList[string]
}

// checkFinding is a check with the message of one result, which is a pass only if all are.
type checkFinding struct {
	checkTally
	Point, Message string
}

// findingsBefore returns the findings of the waves before one, which is an index in the status.
func (s *hubView) findingsBefore(ctx context.Context, ro *fleetv1.Rollout, reported *show.Rollout, wave int) (f approvalFindings) {
	results, err := checkResults(ctx, s, ro)
	f.Unread.add(err)
	passes := s.latestPasses(ctx, ro)
	stages := stagesOf(ro, reported, nil)
	addGates(stages, ro, results, s.status.Time)
	for _, earlier := range stages[:wave] {
		if earlier.Planned == 0 {
			continue
		}
		w := waveFindings{stage: earlier}
		w.Healthy, w.Troubled = s.healthAfter(ro, w.Name)
		for _, tally := range w.Checks {
			message := tally.Example
			if tally.Failed+tally.Unknown == 0 {
				message = passes[checkKey{w.Name, tally.Name, tally.At}].Message
			}
			w.Results = append(w.Results, checkFinding{tally, history.CheckPoint(tally.At), message})
		}
		f.Waves = append(f.Waves, w)
	}
	f.Warnings = first(s.warningsFor(ro, &ro.Status.Waves[wave]), rolloutEntries)
	f.Freezes = s.freezesOf(s.Policy(ro.Namespace, ro.Spec.Policy.Name))
	return f
}

// latestPasses returns the last passed result of each check, whose message has what it has measured.
func (s *hubView) latestPasses(ctx context.Context, ro *fleetv1.Rollout) map[checkKey]fleetv1.CheckRunStatus {
	runs, _ := kube.Shared[fleetv1.CheckRun](ctx, s.hub, ro.Namespace) // checkResults reports the error.
	latest := map[checkKey]fleetv1.CheckRunStatus{}
	for _, run := range runs {
		spec := &run.Spec
		if spec.Rollout == nil || spec.Rollout.UID != ro.UID || spec.RecordsBaseline || run.Status.Result != fleetv1.CheckPassed {
			continue
		}
		if key := (checkKey{spec.Wave, spec.Check, spec.At}); !run.Status.ObservedAt.Before(latest[key].ObservedAt) {
			latest[key] = run.Status
		}
	}
	return latest
}

// healthAfter returns the present health of the clusters whose upgrade in a wave has ended.
func (s *hubView) healthAfter(ro *fleetv1.Rollout, wave string) (int, truncatedList[string]) {
	healthy := 0
	var troubled []string
	for _, cu := range s.UpgradesIn(ro) {
		c, phase := s.status.Cluster(cu.Namespace, cu.Path()), cu.Status.Phase
		switch {
		case c == nil, cu.Spec.Wave != wave:
		case phase == fleetv1.UpgradeFailed:
			troubled = append(troubled, c.Name+" has failed: "+history.RecordedReason(cu.Status.Reason, cu.Status.Message))
		case phase != fleetv1.UpgradeSucceeded:
		case c.Health == status.Healthy:
			healthy++
		default:
			troubled = append(troubled, c.Name+": "+cmp.Or(c.Sentence(), "Its health is unknown"))
		}
	}
	return healthy, first(troubled, rolloutEntries)
}

func (s *hubView) warningsFor(ro *fleetv1.Rollout, wave *fleetv1.WaveStatus) (all []string) {
	for _, a := range s.Approvals {
		if a.Namespace == ro.Namespace && slices.Contains(wave.Rejections, a.Name) {
			all = append(all, a.Spec.By+" has rejected this wave: "+a.Spec.Reason)
		}
	}
	if ro.Status.Caveat != "" {
		all = append(all, text.Capitalize(ro.Status.Caveat))
	}
	for _, a := range ro.Status.Actions {
		if slices.Contains([]fleetv1.Verb{fleetv1.VerbPromote, fleetv1.VerbResume, fleetv1.VerbSkip, fleetv1.VerbRetry}, a.Verb) {
			all = append(all, string(a.Verb)+" by "+a.By+": "+a.Reason)
		}
	}
	for _, e := range slices.Backward(ro.Status.CheckHistory.Edits) {
		all = append(all, "Check "+e.Check+" "+e.Message)
	}
	for _, failure := range slices.Backward(ro.Status.CheckHistory.Failures) {
		all = append(all, history.CheckFailure(failure))
	}
	return all
}
