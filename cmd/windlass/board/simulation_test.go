// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"net/http"
	"net/url"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/snapshot"
)

// simulated returns the dashboard of two clusters of three machines, which take 30 minutes each from noon. The first of the second cluster fails.
func simulated(t *testing.T) *board {
	t.Helper()
	in, _ := sample()
	p := &fleetv1.RolloutPolicy{ObjectMeta: named("prod"), Spec: fleetv1.RolloutPolicySpec{
		Target: in.Policies[0].Spec.Target, Clusters: fleetv1.ClusterSelection{All: new(true)}, AnyTime: new(true),
		Canaries: fleetv1.Canaries{Names: []string{"mgmt-a/shop/waiting"}}, Waves: []fleetv1.Wave{{Name: "rest", Rest: new(true)}},
	}}
	lenient.Spec(&p.Spec)
	objects := &model.Snapshot{
		Policies: []*fleetv1.RolloutPolicy{p}, ManagementClusters: in.State().ManagementClusters[:1], WorkloadClusters: in.State().WorkloadClusters[3:5],
	}
	objects.WorkloadClusters[1].Status.Hold = ""
	series, err := forecast.NewSeries(objects, "", "", noon)
	if err != nil {
		t.Fatal(err)
	}
	course := &forecast.Replay{}
	events := []simulate.Event{{At: noon, Kind: simulate.MachineFails, Cluster: "mgmt-a/shop/held"}}
	if _, err := series.Replay(simulate.Input{Brief: true, Events: events}, time.UTC, course); err != nil {
		t.Fatal(err)
	}
	b := newBoard(Options{Zone: time.UTC}, "8765")
	b.simulate(t.Context(), course)
	return b
}

func TestTheVirtualTimeCanBeMoved(t *testing.T) {
	b := simulated(t)
	for _, step := range []struct {
		form        url.Values
		time, first string
		second      string
	}{
		{url.Values{"position": {"900"}}, "12:15", "Upgrading", "Waiting"},
		{url.Values{"by": {"80m"}, "position": {"900"}}, "13:35", "Up to date", "Upgrading"},
		{url.Values{"time": {"2030-01-01T00:00"}}, "14:00", "Up to date", "Needs action"},
		{url.Values{"by": {"-100h"}}, "12:00", "Upgrading", "Waiting"},
	} {
		step.form.Set("token", b.token)
		step.form.Set("back", "/clusters?sort=name")
		if got := sendRequest(b, http.MethodPost, "/time", step.form); got.Header().Get("Location") != "/clusters?sort=name" {
			t.Fatalf("%v: status %d, %s", step.form, got.Code, got.Body)
		}
		visit(t, b, "/clusters?sort=name&order=descending").expect(t, map[string][]string{
			"#time@value": {"2026-12-01T" + step.time}, "tbody .state": {step.first, step.second}, ".badge": {"Simulation"},
		})
	}
}

func TestASimulationIsReadOnly(t *testing.T) {
	b := simulated(t)
	b.moveTo(t.Context(), noon.Add(3*time.Hour))
	for _, path := range []string{"/", rolloutPath, clusterPath("held")} {
		if page := visit(t, b, path); len(page.texts(".next code")) == 0 || len(page.texts("[data-dialog]")) > 0 {
			t.Errorf("%s has the commands %v and the buttons %v", path, page.texts(".next code"), page.texts("[data-dialog]"))
		}
	}
	live, _ := newTest(t, snapshot.Hub{})
	for name, c := range map[string]struct {
		board        *board
		method, path string
		form         url.Values
		status       int
		location     string
	}{
		"a confirmation":         {b, http.MethodGet, "/act?w=retry&w=prod-1", nil, http.StatusForbidden, ""},
		"a command":              {b, http.MethodPost, "/act", url.Values{"w": {"retry"}, "token": {b.token}}, http.StatusForbidden, ""},
		"a time without a token": {b, http.MethodPost, "/time", url.Values{"by": {"1h"}}, http.StatusForbidden, ""},
		"a time that is none":    {b, http.MethodPost, "/time", url.Values{"time": {"soon"}, "token": {b.token}}, http.StatusBadRequest, ""},
		"a way back elsewhere":   {b, http.MethodPost, "/time", url.Values{"by": {"1h"}, "token": {b.token}, "back": {"//example.com"}}, http.StatusSeeOther, "/"},
		"the time of a real hub": {live, http.MethodPost, "/time", url.Values{"by": {"1h"}, "token": {live.token}}, http.StatusNotFound, ""},
	} {
		if got := sendRequest(c.board, c.method, c.path, c.form); got.Code != c.status || got.Header().Get("Location") != c.location {
			t.Errorf("%s: status %d to %q: %s", name, got.Code, got.Header().Get("Location"), got.Body)
		}
	}
}
