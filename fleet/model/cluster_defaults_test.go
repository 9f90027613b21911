// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

func listFromYAML[T fleetv1.RolloutPolicy | fleetv1.VersionCatalog | fleetv1.MaintenanceCalendar](t *testing.T, manifests string) (all []*T) {
	t.Helper()
	if err := yaml.UnmarshalStrict([]byte("["+manifests+"]"), &all); err != nil {
		t.Fatal(err)
	}
	return all
}

func TestWhichPoliciesFollowRevisions(t *testing.T) {
	const stable = "${minor}-classic/stable"
	following := func(name, channel, follow string) string {
		return "{metadata: {name: " + name + "}, spec: {target: {channel: '" + channel + "', follow: {" + follow + "}}}},"
	}
	catalogs := listFromYAML[fleetv1.VersionCatalog](t, "{metadata: {name: snap}, spec: {source: Snap}}, {metadata: {name: mirror}, spec: {source: Snap}}, {metadata: {name: own}}")
	production := following("production", stable, "catalog: snap, after: staging")
	for name, tc := range map[string]struct {
		policies string
		want     bool
	}{
		"the snap store":              {following("a", stable, "catalog: snap"), true},
		"turned off":                  {following("a", stable, "catalog: snap, revisions: false"), false},
		"a candidate channel":         {following("a", "${minor}-classic/candidate", "catalog: snap"), false},
		"no source":                   {following("a", stable, "catalog: own"), false},
		"no source, and written":      {following("a", stable, "catalog: own, revisions: true"), true},
		"staging follows them":        {production + following("staging", stable, "catalog: mirror"), true},
		"staging has turned them off": {production + following("staging", stable, "catalog: snap, revisions: false"), false},
		"staging does not exist":      {production, false},
		"a cycle":                     {production + following("staging", stable, "catalog: snap, after: production"), false},
	} {
		policies := listFromYAML[fleetv1.RolloutPolicy](t, tc.policies)
		if got := (model.Snapshot{Policies: policies, Catalogs: catalogs}).FollowsRevisions(policies[0]); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}

// settingsWithCalendars returns what an approval covers for a policy with some calendars, of which all but nights have a selector.
func settingsWithCalendars(t *testing.T, hasDefaults bool, names ...string) plan.Settings {
	t.Helper()
	h := model.Hub{
		Rollout: &fleetv1.Rollout{Spec: fleetv1.RolloutSpec{Defaults: hasDefaults}},
		Policy:  &fleetv1.RolloutPolicy{Spec: fleetv1.RolloutPolicySpec{Calendars: names}},
	}
	f := policy.Fleet{Calendars: map[string]policy.Calendar{}}
	for _, name := range names {
		selector := ", clusterSelector: {matchLabels: {region: " + name + "}}"
		if name == "nights" {
			selector = ""
		}
		manifest := "{metadata: {name: " + name + "}, spec: {windows: [{schedule: '0 2 * * *', duration: 4h}]" + selector + "}}"
		h.Calendars = append(h.Calendars, listFromYAML[fleetv1.MaintenanceCalendar](t, manifest)...)
		f.Calendars[name] = policy.Calendar{Name: name}
	}
	return model.Settings(h, f)
}

func TestAnEarlierRolloutKeepsTheMeaningOfItsCalendars(t *testing.T) {
	got := settingsWithCalendars(t, false, "eu", "us")
	want := []plan.CalendarSettings{{Name: "eu", Hash: got.Calendars[0].Hash}, {Name: "us", Hash: got.Calendars[1].Hash}}
	if diff := cmp.Diff(want, got.Calendars); diff != "" || got.Regional != nil {
		t.Errorf("the regional calendars are %q; all calendars (-want +got):\n%s", got.Regional, diff)
	}
}

func TestWhichEditsOfRegionalCalendarsNeedANewApproval(t *testing.T) {
	for name, tc := range map[string]struct {
		before, after []string
		want          bool
	}{
		"a common calendar is added":            {[]string{"eu", "us"}, []string{"eu", "us", "nights"}, false},
		"a second selector frees some clusters": {[]string{"eu"}, []string{"eu", "us"}, true},
		"a further region opens":                {[]string{"eu", "us"}, []string{"eu", "us", "ap"}, true},
		"one calendar opens all regions":        {[]string{"eu", "us"}, []string{"eu"}, true},
	} {
		if got := plan.Widens(settingsWithCalendars(t, true, tc.before...), settingsWithCalendars(t, true, tc.after...)); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
