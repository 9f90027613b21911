// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/window"
)

// Chart returns the timeline of a simulation: a row for each cluster, by wave, then by management cluster.
func (r *Rollout) Chart(t *Simulation) Chart {
	return r.chart(t, window.Span{Start: t.from, End: t.lastMachineEnd().Add(chartMargin)})
}

// chartMargin is the time that a chart shows after the last machine.
const chartMargin = 12 * time.Hour

// Chart returns the timeline of all rollouts, one below the other.
func (o SeriesSummary) Chart(zone *time.Location) Chart {
	if len(o.Steps) == 1 {
		return o.Steps[0].Rollout.Chart(o.Steps[0].Result)
	}
	end := o.From
	for _, step := range o.Steps {
		end = policy.Later(end, step.Result.lastMachineEnd())
	}
	chart := Chart{
		Title: o.Policy, Subtitle: fmt.Sprintf("%s (times are %s)", text.Count(len(o.Steps), "rollout"), zone), Zone: zone,
		Span: window.Span{Start: o.From, End: end.Add(chartMargin)},
	}
	for i, step := range o.Steps {
		stepChart := step.Rollout.chart(step.Result, chart.Span)
		for _, group := range stepChart.Groups {
			group.Name = fmt.Sprintf("%d. %s %s", i+1, step.Version, group.Name)
			chart.Groups = append(chart.Groups, group)
		}
		for _, f := range stepChart.Freezes {
			if !slices.Contains(chart.Freezes, f) {
				chart.Freezes = append(chart.Freezes, f)
			}
		}
	}
	return chart
}

func (t *Simulation) lastMachineEnd() time.Time {
	end := t.from
	for _, c := range t.Clusters {
		for _, s := range c.Spans {
			end = policy.Later(end, s.End)
		}
	}
	return end
}

func (r *Rollout) chart(t *Simulation, span window.Span) Chart {
	chart := Chart{
		Title: fmt.Sprintf("%s: %s", r.Policy.Name, model.Text(r.Hub.Rollout.Spec.Target)), Zone: t.zone,
		Subtitle: fmt.Sprintf("%s in %s, %s: %s (times are %s)", text.Count(len(t.Clusters), "cluster"), text.Count(r.members(), "management cluster"), t.Phase,
			t.Message, t.zone),
		Span: span,
	}
	// Clusters with the same calendars have the same key, and so the same hours.
	keys, hours := map[string]string{}, map[string][]window.Span{}
	for i := range r.Fleet.Clusters {
		c := &r.Fleet.Clusters[i]
		key := strings.Join(c.Calendars, " ")
		keys[c.ID] = key
		if _, done := hours[key]; !done {
			hours[key] = r.hours(c.Calendars, chart.Span)
		}
	}
	clusters := slices.Clone(t.Clusters)
	slices.SortStableFunc(clusters, func(a, b simulate.ClusterResult) int {
		return cmp.Or(cmp.Compare(a.Member, b.Member), cmp.Compare(keys[a.ID], keys[b.ID]), a.Began.Compare(b.Began))
	})
	for _, w := range t.Waves {
		group := ChartGroup{Name: w.Name, Note: fmt.Sprintf("%d of %d done", w.State.Succeeded, w.State.Planned)}
		for _, c := range clusters {
			if key := keys[c.ID]; c.Wave == w.Name {
				row := ChartRow{Label: c.Path, Part: c.Member, Key: key, Hours: hours[key], Bars: t.bars(c)}
				group.Rows = append(group.Rows, row)
			}
		}
		if len(group.Rows) > 0 {
			chart.Groups = append(chart.Groups, group)
		}
	}
	for _, f := range r.Fleet.Freezes {
		until := cmp.Or(f.Until, chart.Span.End)
		chart.Freezes = append(chart.Freezes, ChartFreeze{Span: window.Span{Start: f.From, End: until}, Name: "Freeze " + f.Name})
	}
	return chart
}

// bars returns the periods in which a cluster's machines were upgraded, and a marker for each deferral.
func (t *Simulation) bars(c simulate.ClusterResult) []Bar {
	ended := map[policy.ClusterPhase]BarKind{policy.Succeeded: BarDone, policy.Failed: BarFailed}
	kind := cmp.Or(ended[c.Phase], BarActive)
	list := make([]Bar, 0, len(c.Spans))
	for _, s := range c.Spans {
		list = append(list, Bar{Span: s, Kind: kind})
	}
	for _, at := range t.waits.deferredAt[c.ID] {
		const mark = 3 * time.Hour // wide enough to be seen
		list = append(list, Bar{Span: window.Span{Start: at, End: at.Add(mark)}, Kind: BarDeferred})
	}
	return list
}

// hours returns the periods in which all of the calendars are open. Without calendars it returns nil, which means always.
func (r *Rollout) hours(names []string, span window.Span) []window.Span {
	if len(names) == 0 {
		return nil
	}
	calendars := make([]*window.Calendar, 0, len(names))
	for _, name := range names {
		calendars = append(calendars, r.Fleet.Calendars[name].Hours)
	}
	set, open := window.NewSet(calendars...), []window.Span{}
	if until, is := set.ClosesAt(span.Start); is {
		open = append(open, window.Span{Start: span.Start, End: until})
	}
	next, found := set.Next(span.Start)
	for found && next.Start.Before(span.End) {
		open = append(open, next)
		next, found = set.Next(next.Start)
	}
	return open
}
