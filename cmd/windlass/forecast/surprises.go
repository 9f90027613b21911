// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
)

// surprises collects the warnings about the clusters of a simulated Series.
type surprises struct {
	*Series
	found findings.WarningsByText
}

// AddSurprises adds to the result of a Series what a user may not expect of the windows, the deferrals and the other policies.
func (o *SeriesSummary) AddSurprises(of *Series) {
	s := &surprises{Series: of}
	p, calendars := s.chosen(), s.objects.Calendars
	before := *s.objects
	before.Policies = s.state.Policies
	before.Catalogs = catalogsAt(s.objects, o.From)
	series := before.Series(p)
	selected := model.ByName(series.Selected())
	for _, stage := range append(patchPolicies(p, s.state.Policies), p) {
		for _, wc := range s.seriesOf(stage).WithoutCalendar() {
			if selected[wc.Name] != nil {
				s.found.Add(wc.Path(), "the upgrade waits ("+policy.Phrase(policy.ReasonNoCalendar)+"), because "+model.WhyNoCalendar(stage, calendars))
			}
		}
	}
	for _, step := range s.steps {
		if step.Policy == p {
			s.addClusterWarnings(step, selected)
		}
	}
	for _, other := range s.objects.Policies {
		if other.Name != p.Name && !next.IsIntendedOverlap(p, other) {
			shared := s.objects.Series(other).Selected()
			s.addOverlap(other.Name, slices.DeleteFunc(shared, func(wc *fleetv1.WorkloadCluster) bool { return selected[wc.Name] == nil }))
		}
	}
	s.addEarlierUpgrades(selected)
	o.warn(p, slices.Concat(findings.Windows(series, calendars, o.From), outrunByChannel(series, calendars, o.From), s.found.Lines()))
}

// warn adds warnings about a policy as a whole.
func (o *SeriesSummary) warn(p *fleetv1.RolloutPolicy, lines []string) {
	if p.Spec.Target.HasSteps() {
		o.Upcoming = append(o.Upcoming, lines...)
		return
	}
	// Only its first release is printed.
	switch first := o.Steps[slices.IndexFunc(o.Steps, func(s StepSummary) bool { return s.RollbackOf == "" })]; {
	case first.Plan != nil:
		first.Plan.Warnings = append(first.Plan.Warnings, lines...)
	case first.Simulation != nil:
		first.Simulation.Warnings = append(first.Simulation.Warnings, lines...)
	}
}

func (s *surprises) addClusterWarnings(step *seriesStep, selected map[string]*fleetv1.WorkloadCluster) {
	clusters := model.ByName(step.Hub.WorkloadClusters)
	timetable := policy.NewTimetable(step.Fleet, step.At)
	for i := range step.Fleet.Clusters {
		if start := timetable.SkipsWindowsUntil(&step.Fleet.Clusters[i]); !start.IsZero() {
			s.found.Add(step.Fleet.Clusters[i].Path, "to finish in one window, it skips all shorter windows until "+text.Date(start.UTC())+
				". Make the frequent windows longer, or set upgrade.finishInWindow: false")
		}
	}
	for i, result := range step.simulation.Clusters {
		cu := step.Hub.ClusterUpgrades[i]
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		if wc == nil || result.Began.IsZero() {
			continue
		}
		if until := step.pausedUntil(i); !until.IsZero() && model.Traits(cu).WritesVersion {
			message := next.PausedPools(until).Message
			if !cu.Spec.Upgrade.FinishInWindow {
				message += ". Remove upgrade.finishInWindow: false, so that a cluster which fits into a whole window waits for one"
			}
			s.found.Add(wc.Path(), message)
		}
		if result.Began.Before(s.in.From) {
			continue
		}
		if model.OwnerDefers(wc, result.Began) {
			s.found.Add(wc.Path(), s.withCommands(next.OverruledDeferral(wc, step.Policy.Name, step.Fleet.DeferralMax, result.Began)))
		}
		if step.continued && selected[wc.Name] == nil {
			s.found.Add(wc.Path(), s.withCommands(next.Unselected(wc, step.Policy.Name, step.Hub.Rollout.Name)))
		}
	}
}

// pausedUntil returns when a cluster continues after the window in which it starts, or zero if it needs no other one.
func (s *seriesStep) pausedUntil(cluster int) time.Time {
	result := s.simulation.Clusters[cluster]
	for _, span := range result.Spans {
		if result.Windows > 1 && span.Start.After(result.Window.End) && span.Start.After(s.At) {
			return span.Start
		}
	}
	return time.Time{}
}

// addOverlap says which of two policies upgrades the clusters that both select. It simulates each without the other.
func (s *surprises) addOverlap(other string, shared []*fleetv1.WorkloadCluster) {
	if len(shared) == 0 {
		return
	}
	theirs, err := NewSeries(s.objects, other, s.state.HubNamespace, s.in.From)
	if err == nil {
		_, err = theirs.Simulate(simulate.Input{Approved: true, Quiet: true}, s.zone)
	}
	if err != nil { // It upgrades nothing.
		return
	}
	own, ownStarts, theirStarts := s.chosen().Name, starts(s.Series), starts(theirs)
	winsTie := ptr.Deref(s.chosen().Spec.Priority, 0) >= ptr.Deref(theirs.chosen().Spec.Priority, 0)
	for _, wc := range shared {
		mine, their := ownStarts[wc.Path()], theirStarts[wc.Path()]
		switch first := policy.Earlier(mine, their); {
		case first.IsZero():
			s.found.Add(wc.Path(), "policy "+other+" selects it too, and whichever is ready first upgrades it, whatever their priorities")
		case !first.Equal(their), first.Equal(mine) && winsTie:
			s.found.Add(wc.Path(), s.withCommands(next.Overlap(wc, own, other)))
		default:
			s.found.Add(wc.Path(), s.withCommands(next.Overlap(wc, other, own)))
		}
	}
}

// starts returns when the chosen policy next starts each cluster, by path.
func starts(s *Series) map[string]time.Time {
	all := map[string]time.Time{}
	for _, step := range s.steps {
		for _, c := range step.simulation.Clusters {
			if step.Policy == s.chosen() && !c.Began.Before(s.in.From) {
				all[c.Path] = policy.Earlier(all[c.Path], c.Began)
			}
		}
	}
	return all
}

func (s *surprises) withCommands(w next.Warning) string {
	sentences := []string{w.Message}
	for _, step := range w.Steps {
		sentences = append(sentences, step.When+" "+step.Command("", s.HubFlags))
	}
	return strings.Join(sentences, ". ")
}
