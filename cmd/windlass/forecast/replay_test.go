// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast_test

import (
	gocmp "cmp"
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/test/tour/inventory"
)

const samples = "../../../config/samples/"

var from = time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)

// read returns a sample with the clusters of the tour that keep selects by their index.
func read(t *testing.T, sample string, keep func(i int) bool) *model.Snapshot {
	t.Helper()
	objects, err := input.Read(nil, samples+sample)
	if err != nil {
		t.Fatal(err)
	}
	for i, o := range inventory.Fleet() {
		if mc, is := o.(*fleetv1.ManagementCluster); is {
			objects.ManagementClusters = append(objects.ManagementClusters, mc)
		} else if keep(i - len(objects.ManagementClusters)) {
			objects.WorkloadClusters = append(objects.WorkloadClusters, o.(*fleetv1.WorkloadCluster))
		}
	}
	return objects
}

func load(t rapid.TB, course *forecast.Replay, at time.Time) *hubstate.State {
	state := course.At(at)
	in, err := hubstate.Read(context.Background(), state.Objects, hubstate.Scope{Namespace: state.Namespace, With: hubstate.Rollouts})
	if err != nil {
		t.Fatal(err)
	}
	return in
}

func newSeries(t rapid.TB, objects *model.Snapshot) *forecast.Series {
	s, err := forecast.NewSeries(objects, "", "", from)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// outcome holds the fields that are compared between a replay and a simulation that stops early.
type outcome struct {
	Phase    string
	Clusters map[string]string
	Waves    map[string]string
}

// The oracle is a simulation with a log, which decides about the whole fleet at each step, and stops at the instant.
func TestAReplayMatchesASimulationThatStopsAtTheSameTime(t *testing.T) {
	objects := read(t, "fleet-500", func(i int) bool { return i%14 == 0 || i == 164 || i == 12 })
	rapid.Check(t, func(t *rapid.T) {
		rollouts, err := forecast.Rollouts(objects, "", "", from)
		if err != nil {
			t.Fatal(err)
		}
		r := rollouts[0]
		instant := func(name string) time.Time {
			return from.Add(time.Duration(rapid.IntRange(1, 12*24*60).Draw(t, name)) * time.Minute)
		}
		in := simulate.Input{From: from, Until: from.AddDate(0, 0, 20), Approved: rapid.Bool().Draw(t, "approved"), Brief: true}
		for range rapid.IntRange(0, 3).Draw(t, "events") {
			kinds := []simulate.EventKind{simulate.MachineFails, simulate.ClusterSick, simulate.Frozen, simulate.RolloutCancelled, simulate.ClusterPaused}
			cluster := rapid.SampledFrom(r.Fleet.Clusters).Draw(t, "cluster").Path
			in.Events = append(in.Events, simulate.Event{At: instant("at"), Kind: rapid.SampledFrom(kinds).Draw(t, "kind"), Cluster: cluster, Name: "f"})
		}
		course := &forecast.Replay{}
		if _, err := newSeries(t, objects).Replay(in, time.UTC, course); err != nil {
			t.Fatal(err)
		}
		in.Until, in.Brief = instant("until"), false
		summary, err := newSeries(t, objects).Simulate(in, time.UTC)
		if err != nil {
			t.Fatal(err)
		}
		cut := summary.Steps[0].Result
		want, got := outcome{string(cut.Phase), map[string]string{}, map[string]string{}}, outcome{"", map[string]string{}, map[string]string{}}
		for _, c := range cut.Clusters {
			want.Clusters[c.Path] = fmt.Sprint(c.Phase, " started=", !c.Began.IsZero())
		}
		for _, w := range cut.Waves[:len(cut.Waves)-1] {
			want.Waves[w.Name] = fmt.Sprint(w.State.Phase, w.State.Succeeded, w.State.Failed, w.State.Active)
		}
		hub := load(t, course, in.Until)
		got.Phase = string(hub.Rollouts[0].Status.Phase)
		for _, w := range hub.Rollouts[0].Status.Waves[:len(cut.Waves)-1] {
			got.Waves[w.Name] = fmt.Sprint(policy.WavePhase(w.Phase), w.Succeeded, w.Failed, w.Active)
		}
		for _, cu := range slices.DeleteFunc(hub.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Ineligible != nil }) {
			got.Clusters[cu.Path()] = fmt.Sprint(cu.Status.Phase, " started=", cu.Status.StartedAt != nil)
			wc := hub.WorkloadClusters[slices.IndexFunc(hub.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool { return wc.Path() == cu.Path() })]
			upgraded := model.OldestKubelet(wc) == "v1.36.9"
			if phase := cu.Status.Phase; phase == fleetv1.UpgradeSucceeded && !upgraded || upgraded && (phase == fleetv1.UpgradeFailed || cu.Status.StartedAt == nil) {
				t.Errorf("%s is %s at %s", cu.Path(), phase, model.OldestKubelet(wc))
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Fatalf("(-simulation +replay):\n%s", diff)
		}
	})
}

func TestAReplayOfSeveralVersions(t *testing.T) {
	objects := read(t, "follow", func(i int) bool { return i < 7 })
	s, err := forecast.NewSeries(objects, "production", "", from)
	if err != nil {
		t.Fatal(err)
	}
	in, course := simulate.Input{Brief: true}, &forecast.Replay{}
	if in.Events, err = s.ReadEvents(samples+"events/follow.yaml", time.UTC); err != nil {
		t.Fatal(err)
	}
	if _, err = s.Replay(in, time.UTC, course); err != nil {
		t.Fatal(err)
	}
	for date, want := range map[string]string{
		"2026-12-02": "0 rollouts, staging v1.36.4, production v1.36.4, next []",
		"2026-12-13": "1 rollouts, staging v1.36.10, production v1.36.4, next [production v1.36.10]",
		"2027-02-12": "5 rollouts, staging v1.36.12, production v1.36.11, next [staging StepCancelled]",
		"2027-06-01": "11 rollouts, staging v1.36.15, production v1.36.15, next []",
	} {
		at, _ := time.Parse(time.DateOnly, date)
		hub := load(t, course, at)
		r, err := show.ReportOf(hub, "", at)
		if err != nil {
			t.Fatal(err)
		}
		var next []string
		for _, n := range r.NextVersions() {
			next = append(next, n.Policy+" "+gocmp.Or(n.Next, n.Reason))
		}
		got := fmt.Sprintf("%d rollouts, staging %s, production %s, next %v", len(hub.Rollouts),
			model.OldestKubelet(hub.WorkloadClusters[0]), model.OldestKubelet(hub.WorkloadClusters[3]), next)
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", date, diff)
		}
	}
}
