// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// This file describes a simulated Series to the table of findings, which words what the user has to know.

// findingsInput has the objects as they are before the first step, and no upgrades.
func (s *Series) findingsInput() findings.Input {
	objects := *s.objects
	objects.Catalogs = catalogsAt(s.objects, s.in.From)
	for _, p := range s.given {
		objects.Policies = model.With(objects.Policies, p)
	}
	return findings.Input{State: hubstate.New(objects), Now: s.in.From, Chosen: s.given, Durations: map[*fleetv1.Rollout]time.Duration{}}
}

// refusals returns what else keeps clusters from starting, for a policy that cannot be planned. Its error has only the first cause.
func (s *Series) refusals() findings.List {
	in := s.findingsInput()
	for _, p := range s.given {
		in.AssumeNext(p)
	}
	return findings.Find(in, findings.Plan).Where(func(f findings.Finding) bool { return f.Severity == findings.Refusal && f.Obstacle.Rule != "" })
}

// addFindings completes the result of Simulate. committed may be nil.
func (s *Series) addFindings(o *SeriesSummary, committed map[string]findings.Committed, hubFlags string) {
	in := s.findingsInput()
	in.Committed = committed
	objects := in.Snapshot
	selected := model.ByName(objects.Series(s.given[len(s.given)-1]).Selected())
	for _, step := range s.steps {
		in.Upgrades = append(in.Upgrades, step.Upgrades(step.simulation)...)
		if end := step.simulation.wavesComplete(); s.in.Quiet && !end.IsZero() && step.Plan.Minor == 0 { // A minor upgrade does not recur.
			in.Durations[step.Hub.Rollout] = end.Sub(step.At)
		}
	}
	for _, p := range s.given {
		in.AssumeNext(p)
	}
	for _, other := range objects.Policies {
		if !next.IsIntendedOverlap(s.chosen(), other) {
			shared := slices.DeleteFunc(objects.Series(other).Selected(), func(wc *fleetv1.WorkloadCluster) bool { return selected[wc.Name] == nil })
			in.Overlaps = append(in.Overlaps, s.overlaps(other.Name, shared)...)
		}
	}
	s.noteEarlierUpgrades(o, selected)
	o.Findings = append(findings.Find(in, findings.Plan), o.Findings...).Distinct()
	o.Warnings = o.Findings.Lines()
	for _, step := range advice.MissingAccess(input.Unregistered(objects)) {
		if input.IsOffline(s.members[step.Args[0]]) {
			o.Register = append(o.Register, step.Command("", hubFlags))
		}
	}
}

// Upgrades returns what the rollout has yet to give its clusters. The simulation, which may be nil, has their times.
func (r *Rollout) Upgrades(t *Simulation) (all []next.Planned) {
	clusters := model.ByName(r.Hub.WorkloadClusters)
	var timetable policy.Timetable
	if t != nil {
		timetable = policy.NewTimetable(r.Fleet, r.At)
	}
	for i, cu := range r.Hub.ClusterUpgrades {
		u := next.Planned{Policy: r.Policy, Rollout: r.Hub.Rollout, Cluster: clusters[cu.Spec.WorkloadCluster.Name], Upgrade: cu}
		u.Started = !r.initial[cu.Name].StartedAt.IsZero()
		isEligible := i < len(r.Fleet.Clusters)
		if u.Cluster == nil || isEligible && cluster.Final(r.Fleet.Clusters[i].Phase) {
			continue
		}
		if isEligible && t != nil {
			u.Start = t.Clusters[i].Began
			u.SkipsUntil = timetable.SkipsWindowsUntil(&r.Fleet.Clusters[i])
			u.PausedUntil = continuesAt(t.Clusters[i], r.At)
			u.OverrulesDeferral = !u.Start.Before(r.At) && model.OwnerDefers(u.Cluster, u.Start)
		}
		all = append(all, u)
	}
	return all
}

// continuesAt returns when a cluster continues after the window in which it starts, or zero if it needs no other one.
func continuesAt(result simulate.ClusterResult, now time.Time) time.Time {
	for _, span := range result.Spans {
		if result.Windows > 1 && span.Start.After(result.Window.End) && span.Start.After(now) {
			return span.Start
		}
	}
	return time.Time{}
}

// wavesComplete returns when the last regular wave is complete. Catch-up waits for single clusters, whatever the pace of the policy.
func (t *Simulation) wavesComplete() (at time.Time) {
	for _, w := range t.Waves {
		if w.Name != fleetv1.WaveCatchUp {
			at = policy.Later(at, w.Complete)
		}
	}
	return at
}

// awaitObstacles gives clusters the wait that the hub would report.
func (r *Rollout) awaitObstacles() {
	clusters := model.ByName(r.Hub.WorkloadClusters)
	for i := range r.Fleet.Clusters {
		c, cu := &r.Fleet.Clusters[i], r.Hub.ClusterUpgrades[i]
		u := next.Planned{Cluster: clusters[cu.Spec.WorkloadCluster.Name], Upgrade: cu}
		if u.Cluster == nil || cluster.Final(c.Phase) || !model.NotStarted(cu) {
			continue
		}
		if wait := findings.Wait(u, r.Hub.Members[cu.Spec.ManagementCluster], findings.Committed{}, r.At); wait.Reason != "" {
			c.Phase = policy.Deferred
			c.Reason = wait.Reason
			c.Message = wait.Message
			c.Since = r.At
			c.RequiresAction = true
		}
	}
}

// overlaps finds out which of two policies upgrades the clusters that both select. It simulates each without the other.
func (s *Series) overlaps(other string, shared []*fleetv1.WorkloadCluster) (all []next.Overlap) {
	if len(shared) == 0 || other == s.chosen().Name {
		return nil
	}
	theirs, err := NewSeries(s.objects, other, s.objects.HubNamespace, s.in.From)
	if err == nil {
		_, err = theirs.Simulate(simulate.Input{Approved: true, Quiet: true}, s.zone)
	}
	if err != nil { // It upgrades nothing.
		return nil
	}
	own, ownStarts, theirStarts := s.chosen().Name, firstStarts(s.ownSteps(), s.in.From), firstStarts(theirs.ownSteps(), s.in.From)
	winsTie := ptr.Deref(s.chosen().Spec.Priority, 0) >= ptr.Deref(theirs.chosen().Spec.Priority, 0)
	for _, wc := range shared {
		mine, their := ownStarts[wc.Path()].at, theirStarts[wc.Path()].at
		switch first := policy.Earlier(mine, their); {
		case first.IsZero(), !first.Equal(their), first.Equal(mine) && winsTie:
			all = append(all, next.Overlap{Cluster: wc, First: own, Other: other, Undecided: first.IsZero()})
		default:
			all = append(all, next.Overlap{Cluster: wc, First: other, Other: own})
		}
	}
	return all
}

func (s *Series) ownSteps() []*seriesStep {
	return slices.DeleteFunc(slices.Clone(s.steps), func(step *seriesStep) bool { return step.Policy != s.chosen() })
}

// findingsText prints the findings of some forecasts, and the registrations that they assume.
func findingsText(all []SeriesSummary, hubFlags string) string {
	var found findings.List
	var commands []string
	listed := map[string]bool{} // They stand under INELIGIBLE.
	for _, o := range all {
		found = append(found, o.Findings...)
		commands = append(commands, o.Register...)
		for _, step := range o.Steps {
			for _, c := range step.Rollout.Plan.Ineligible {
				listed[c.Path] = true
			}
		}
	}
	var b strings.Builder
	if len(commands) > 0 {
		b.WriteString("\nA hub needs at least this access:\n")
	}
	for _, command := range slices.Compact(slices.Sorted(slices.Values(commands))) {
		b.WriteString(term.Command("  ", command))
	}
	found = found.Where(func(f findings.Finding) bool { return f.Rule != findings.Ineligible || !listed[f.Object] })
	if len(found) > 0 {
		b.WriteString("\n" + found.Text(findings.Style{HubFlags: hubFlags}))
	}
	return b.String()
}
