// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

const regionalCalendars = `
{apiVersion: fleet.windlass.dev/v1alpha1, kind: MaintenanceCalendar, metadata: {name: eu, namespace: fleet},
  spec: {windows: [{schedule: "0 22 * * *", duration: 6h}], clusterSelector: {matchLabels: {region: eu}}}}
---
{apiVersion: fleet.windlass.dev/v1alpha1, kind: MaintenanceCalendar, metadata: {name: us, namespace: fleet},
  spec: {windows: [{schedule: "0 4 * * *", duration: 6h}], clusterSelector: {matchLabels: {region: us}}}}`

func inRegion(region string) func(*fleetv1.WorkloadCluster) {
	return func(wc *fleetv1.WorkloadCluster) { wc.Labels["region"] = region }
}

func singleControlPlane(wc *fleetv1.WorkloadCluster) { wc.Status.ControlPlane.Replicas = 1 }
func marked(wc *fleetv1.WorkloadCluster)             { wc.Status.SingleControlPlaneAllowed = true }

func k0sInPlace(wc *fleetv1.WorkloadCluster) {
	wc.Status.ControlPlane.Kind = "K0sControlPlane"
	wc.Status.ControlPlane.RestartsInPlace = true
}

func TestDoubtAboutOneClusterRelaxesNothingForTheOthers(t *testing.T) {
	const mark = "kubectl --context=… annotate clusters.cluster.x-k8s.io/a -n shop --overwrite fleet.windlass.dev/allow-single-control-plane=true"
	type clusters = []*fleetv1.WorkloadCluster
	eu, typo := inRegion("eu"), inRegion("usa")
	for name, tc := range map[string]struct {
		clusters clusters
		// version is empty for --follow.
		version string
		want    []string
		// note is part of a warning or a command. If it is empty, none may be about a cluster that waits.
		note string
	}{
		"no doubt": {clusters: clusters{inPlace("a", eu), inPlace("b", eu)}, want: []string{"patches: a b, canary a"}},
		"a mistyped region": {
			clusters: clusters{replaced("a", typo), replaced("b", eu)}, want: []string{"patches: a b, canary b"},
			note: "shop/a: the upgrade waits (has no maintenance calendar), because none of calendarsByCluster selects it: eu selects region=eu, us selects region=us",
		},
		"a mistyped region, with a fixed version": {
			clusters: clusters{replaced("a", typo), replaced("b", eu)}, version: "v1.34.2", want: []string{"k8s-1-34: a b, canary b"},
			note: "shop/a: the upgrade waits (has no maintenance calendar)",
		},
		"a mistyped region in all of staging": {
			clusters: clusters{replaced("a", typo, inStaging), replaced("b", eu)},
			want:     []string{"staging: a, canary a", "production: b, canary b, after staging, timeout true"}, note: "shop/a: the upgrade waits (has no maintenance calendar)",
		},
		"a single control plane machine": {
			clusters: clusters{inPlace("a", eu, singleControlPlane), inPlace("b", eu)}, want: []string{"patches: a b, canary b"}, note: mark,
		},
		"a single control plane machine, with a fixed version": {
			clusters: clusters{inPlace("a", eu, singleControlPlane), inPlace("b", eu)}, version: "v1.34.2", want: []string{"k8s-1-34: a b, canary b"}, note: mark,
		},
		"only a single control plane machine": {clusters: clusters{inPlace("a", eu, singleControlPlane)}, want: []string{"patches: a, canary a"}, note: mark},
		"a single control plane machine that is marked": {
			clusters: clusters{inPlace("a", eu, singleControlPlane, marked), inPlace("b", eu)}, want: []string{"patches: a b, canary a"},
		},
		"a single control plane machine that is replaced": {
			clusters: clusters{replaced("a", eu, singleControlPlane), replaced("b", eu)}, want: []string{"patches: a b, canary a"},
		},
		"a single control plane machine of k0s": {
			clusters: clusters{replaced("a", eu, singleControlPlane, k0sInPlace)}, want: []string{"patches: a, canary a"}, note: mark,
		},
		"a minor version that staging lacks": {
			clusters: clusters{replaced("a", eu, nextMinor), replaced("b", eu), replaced("c", eu, inStaging)},
			want:     []string{"staging: c, canary c", "production: a b, canary b a, after staging, timeout true"},
			note:     "shop/a: no cluster of policy staging runs its minor version",
		},
		"staging has no minor version of production": {
			clusters: clusters{replaced("a", eu, nextMinor), replaced("b", eu, inStaging)}, want: []string{"patches: a b, canary b a"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			objects := hub(tc.clusters...)
			objects.Calendars = read(t, regionalCalendars).Calendars
			result, err := draft.Request{Namespace: "fleet", Follow: tc.version == "", Target: tc.version}.Generate(objects, now)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(tc.want, order(t, result, tc.clusters)); diff != "" {
				t.Errorf("policies (-want +got):\n%s", diff)
			}
			for _, p := range read(t, result.YAML).Policies {
				if diff := cmp.Diff([]string{"eu", "us"}, p.Spec.CalendarsByCluster); diff != "" || p.Spec.Upgrade != nil || p.Spec.CheckWorkloads != nil {
					t.Errorf("policy %s is relaxed:\n%s", p.Name, result.YAML)
				}
			}
			lines := result.Findings.Lines()
			for _, step := range result.Steps {
				lines = append(lines, step.Command)
			}
			notes := strings.Join(lines, "\n")
			namesCluster := strings.Contains(notes, "the upgrade waits") || strings.Contains(notes, "annotate") || strings.Contains(notes, "afterTimeout")
			if !strings.Contains(notes, tc.note) {
				t.Errorf("got the notes\n%s\nwant %q", notes, tc.note)
			}
			if tc.note == "" && namesCluster {
				t.Errorf("got the notes\n%s\nwant none about a cluster that waits", notes)
			}
		})
	}
}

func TestADraftAsksForNoWorkloadAccessThatUpgradesInclude(t *testing.T) {
	type spec = fleetv1.ManagementClusterSpec
	for name, tc := range map[string]struct {
		registration spec
		want         []string
	}{
		"read-only":                        {registration: spec{Access: fleetv1.AccessReadOnly}},
		"read-only with an agent":          {registration: spec{Access: fleetv1.AccessReadOnly, Engine: fleetv1.EngineAgent}, want: []string{"mgmt-eu"}},
		"read-only with None":              {registration: spec{Access: fleetv1.AccessReadOnly, WorkloadAccess: fleetv1.WorkloadAccessNone}},
		"upgrades without workload access": {registration: spec{Access: fleetv1.AccessUpgrade}, want: []string{"mgmt-eu"}},
		"upgrades with workload access":    {registration: spec{Access: fleetv1.AccessUpgrade, WorkloadAccess: fleetv1.WorkloadAccessRead}},
	} {
		t.Run(name, func(t *testing.T) {
			objects := hub(replaced("a"))
			objects.ManagementClusters[0].Spec = tc.registration
			result, err := draft.Request{Namespace: "fleet", Follow: true}.Generate(objects, now)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, f := range result.Findings {
				if f.Rule == "NoWorkloadAccess" {
					got = append(got, strings.TrimPrefix(f.Object, "management cluster "))
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("management clusters (-want +got):\n%s", diff)
			}
		})
	}
}
