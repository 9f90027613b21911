// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/report"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// shown is how many entries a list has at most. A search finds the others.
const shown = 50

// few is the beginning of a list, and how many more it has.
type few[T any] struct {
	List []T
	More int
}

func first[T any](list []T, most int) few[T] {
	return few[T]{list[:min(most, len(list))], max(0, len(list)-most)}
}

// needs is the page that says what needs a person.
type needs struct {
	Needs           few[report.Need]
	Fleet           report.Fleet
	Rollouts, Ended few[report.Rollout]
	Next            []report.NextVersion
}

func (b *board) needsPage(_ *http.Request, now seen) (string, any, error) {
	var running, ended []report.Rollout
	for _, ro := range now.report.Rollouts {
		if ro.EndedAt == nil {
			running = append(running, ro)
		} else {
			ended = append(ended, ro)
		}
	}
	list := now.report.Needs()
	for i := range list {
		// What an approval covers is said before it is given.
		list[i].Next = slices.DeleteFunc(list[i].Next, func(w report.Way) bool { return strings.Contains(w.Command, "--dry-run=server") })
	}
	title := "No action required"
	if len(list) > 0 {
		title = "Action required"
	}
	return title, needs{first(list, shown), now.report.Fleet, first(running, shown), first(ended, shown), now.report.NextVersions()}, nil
}

// fleet is the page of all clusters: versions, health and the next two weeks.
type fleet struct {
	Fleet report.Fleet
	// By is the label by which Groups are made; empty: the management cluster. Labels can be chosen.
	By     string
	Labels []string
	Groups few[group]
	// Search is what the clusters below were searched for. Without one they are those that are not healthy.
	Search   string
	Clusters few[clusterRow]
	Timeline timeline
}

// group is clusters with the same management cluster or label.
type group struct {
	Name                string
	Clusters, Unhealthy int
	Machines            int
	Versions            []report.Count
}

// clusterRow is a cluster in a list.
type clusterRow struct {
	Namespace, Path, Health, Message string
	Versions                         []string
}

// twoWeeks is how far ahead the fleet page looks.
const twoWeeks = 14 * 24 * time.Hour

func (b *board) fleetPage(r *http.Request, now seen) (string, any, error) {
	f := fleet{Fleet: now.report.Fleet, By: r.URL.Query().Get("by"), Search: strings.TrimSpace(r.URL.Query().Get("search"))}
	groups, labels, rows := map[string]*group{}, map[string]bool{}, []clusterRow{}
	for i := range now.input.WorkloadClusters {
		wc := &now.input.WorkloadClusters[i]
		for label := range wc.Labels {
			if !strings.HasPrefix(label, fleetv1.GroupVersion.Group+"/") { // which the hub itself has set
				labels[label] = true
			}
		}
		name := wc.Spec.ManagementCluster
		if f.By != "" {
			name = cmp.Or(wc.Labels[f.By], "(none)")
		}
		g := groups[name]
		if g == nil {
			g = &group{Name: name}
			groups[name] = g
		}
		row := rowOf(wc)
		g.add(wc, row.Health)
		if f.Search == "" && row.Health != string(metav1.ConditionTrue) || f.Search != "" && strings.Contains(row.Path, f.Search) {
			rows = append(rows, row)
		}
	}
	slices.SortFunc(rows, func(a, b clusterRow) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Namespace, b.Namespace))
	})
	list := make([]group, 0, len(groups))
	for _, name := range slices.Sorted(maps.Keys(groups)) {
		list = append(list, *groups[name])
	}
	const manyLabels = 30
	f.Labels, f.Groups, f.Clusters = first(slices.Sorted(maps.Keys(labels)), manyLabels).List, first(list, shown), first(rows, shown)
	h, err := b.hours(r.Context(), b.Namespace)
	if err != nil {
		return "", nil, err
	}
	f.Timeline = b.newTimeline(window.Span{Start: b.Now(), End: b.Now().Add(twoWeeks)})
	for _, cal := range h.calendars {
		f.Timeline.Rows = append(f.Timeline.Rows, b.tracks(&f.Timeline, cal)...)
	}
	for _, freeze := range h.freezes {
		if bars := b.freeze(&f.Timeline, freeze); bars != nil {
			f.Timeline.Rows = append(f.Timeline.Rows, track{Name: freeze.Name, Note: freeze.Spec.Reason, Bars: bars})
		}
	}
	f.Timeline.Rows = first(f.Timeline.Rows, shown).List
	return "Fleet overview", f, nil
}

func rowOf(wc *fleetv1.WorkloadCluster) clusterRow {
	row := clusterRow{Namespace: wc.Namespace, Path: wc.Path(), Health: string(metav1.ConditionUnknown)}
	if c := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition); c != nil {
		row.Health, row.Message = string(c.Status), c.Message
	}
	for _, o := range observe.OwnersOf(wc, policy.ControlPlaneFirst) {
		for _, v := range o.ByKubelet {
			row.Versions = append(row.Versions, v.Name)
		}
	}
	slices.Sort(row.Versions)
	row.Versions = slices.Compact(row.Versions)
	return row
}

func (g *group) add(wc *fleetv1.WorkloadCluster, health string) {
	g.Clusters++
	if health != string(metav1.ConditionTrue) {
		g.Unhealthy++
	}
	for _, o := range observe.OwnersOf(wc, policy.ControlPlaneFirst) {
		for _, v := range o.ByKubelet {
			i, found := slices.BinarySearchFunc(g.Versions, v.Name, func(c report.Count, name string) int { return cmp.Compare(c.Name, name) })
			if !found {
				g.Versions = slices.Insert(g.Versions, i, report.Count{Name: v.Name})
			}
			g.Versions[i].Count += int(v.Count)
			g.Machines += int(v.Count)
		}
	}
}
