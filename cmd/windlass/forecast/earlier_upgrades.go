// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// The forecast of a patch policy omits a minor upgrade that runs beside it, and that of the minor upgrade takes its approvals for
// granted. Either may thus show another upgrade of a cluster than its next one, which windlass status and explain name.

// noteEarlierUpgrades names the next upgrade of each cluster that the forecast starts with another policy.
func (s *Series) noteEarlierUpgrades(o *SeriesSummary, selected map[string]*fleetv1.WorkloadCluster) {
	own, all := s.chosen(), s.objects
	hasStartedBeside := func(p *fleetv1.RolloutPolicy) bool {
		concernsOwn := p.Name == own.Name || slices.Contains(p.Spec.PatchedBy, own.Name)
		return p.HasPatchPolicies() && concernsOwn && p.Status.Rollout != ""
	}
	if len(o.Steps) == 0 || !slices.ContainsFunc(all.Policies, hasStartedBeside) {
		return
	}
	finder := next.NewFinder(hubstate.New(*all), s.in.From)
	var later term.Groups
	first := firstStarts(s.steps, s.in.From)
	for _, name := range slices.Sorted(maps.Keys(selected)) {
		wc := selected[name]
		start, found := first[wc.Path()]
		if u := finder.Of(wc); found && u != nil && !u.Started && u.Policy != start.policy {
			later.Add(wc.Path(), "the times here may not hold, because its next upgrade is "+strings.TrimSuffix(u.Describe(s.in.From), "."))
		}
	}
	last := o.Steps[len(o.Steps)-1].overview()
	last.Notes = append(last.Notes, later.Lines(policy.JoinNames)...)
}

// start is when a policy starts a cluster in the forecast.
type start struct {
	policy string
	at     time.Time
}

// firstStarts returns the first start of each cluster, by path.
func firstStarts(steps []*seriesStep, from time.Time) map[string]start {
	first := map[string]start{}
	for _, step := range steps {
		for _, c := range step.simulation.Clusters {
			earlier, found := first[c.Path]
			isFirst := !found || c.Began.Before(earlier.at)
			if c.Phase == policy.Succeeded && !c.Began.Before(from) && isFirst {
				first[c.Path] = start{step.Policy.Name, c.Began}
			}
		}
	}
	return first
}

// addEarlierPasses shows a minor upgrade that its release has passed staging in an earlier rollout, whose upgrades its Hub lacks.
func addEarlierPasses(s *Series, r *Rollout) {
	if !r.Policy.HasPatchPolicies() {
		return
	}
	hub := r.Hub
	hub.Rollouts = s.state.Rollouts
	hub.ClusterUpgrades = s.state.ClusterUpgrades
	awaited := map[string]string{}
	for _, c := range model.Fleet(hub).Clusters {
		awaited[c.ID] = c.Others.AwaitedStage
	}
	for i := range r.Fleet.Clusters {
		c := &r.Fleet.Clusters[i]
		c.Others.AwaitedStage = awaited[c.ID]
	}
}
