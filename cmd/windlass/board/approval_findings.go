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
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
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
	gatedWave
	// Healthy counts the upgraded clusters that are healthy now. Troubled describes the others, and those whose upgrade has failed.
	Healthy  int
	Troubled truncatedList[string]
}

// findingsBefore returns the findings of the waves before one, which is an index in the status.
func (s *hubView) findingsBefore(ctx context.Context, ro *show.Rollout, wave int) (f approvalFindings) {
	waves, err := s.gatedPipeline(ctx, ro)
	f.Unread.add(err)
	for _, earlier := range waves[:wave] {
		if earlier.Planned > 0 {
			f.Waves = append(f.Waves, s.findingsOf(earlier))
		}
	}
	f.Warnings = first(s.warningsFor(ro.Object, &ro.Object.Status.Waves[wave]), rolloutEntries)
	f.Freezes = s.freezesOf(s.Policy(ro.Namespace, ro.Policy))
	return f
}

// findingsOf adds the present health of the clusters whose upgrade in a wave has ended.
func (s *hubView) findingsOf(w gatedWave) waveFindings {
	healthy := 0
	var troubled []string
	for _, c := range w.Clusters {
		switch {
		case c.Deleted:
		case c.Stage == status.StageFailed:
			troubled = append(troubled, c.Name+" has failed: "+policy.Cause(c.Why.Reason, c.Why.Message))
		case c.Stage != status.StageUpgraded:
		case c.Health == status.Healthy:
			healthy++
		default:
			troubled = append(troubled, c.Name+": "+cmp.Or(s.status.Cluster(c.Namespace, c.Name).Sentence(), "Its health is unknown"))
		}
	}
	return waveFindings{w, healthy, first(troubled, rolloutEntries)}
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
