// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/fleet/model"
)

func object(kind, metadata, body string) string {
	return fmt.Sprintf("---\napiVersion: fleet.windlass.dev/v1alpha1\nkind: %s\nmetadata: {namespace: fleet, %s}\n%s\n", kind, metadata, body)
}

// clusterYAML returns the WorkloadCluster of m/shop/<tier>-<region>.
func clusterYAML(tier, region string) string {
	metadata := fmt.Sprintf("name: %[1]s-%[2]s, labels: {tier: %[1]s, region: %[2]s}", tier, region)
	return object("WorkloadCluster", metadata, fmt.Sprintf(`spec: {managementCluster: m, cluster: {namespace: shop, name: %[1]s, uid: %[1]s}}
status:
  observedTime: "2026-12-01T00:00:00Z"
  conditions: [{type: Healthy, status: "True", reason: Healthy, lastTransitionTime: "2026-12-01T00:00:00Z"}]
  controlPlane: {kind: KubeadmControlPlane, name: cp, replicas: 3, ready: 3, version: v1.35.1, byKubelet: [{name: v1.35.1, count: 3}]}`, tier+"-"+region))
}

func calendarYAML(name, selector string) string {
	return object("MaintenanceCalendar", "name: "+name, `spec: {windows: [{schedule: "0 22 * * *", duration: 6h}], `+selector+"}")
}

// stage returns a policy that follows patches in the clusters of a tier.
func stage(tier, follow, calendars string) string {
	return object("RolloutPolicy", "name: "+tier, fmt.Sprintf(`spec: {target: {follow: {%[2]s}, clusterAPI: {}}, calendars: [%[3]s],
  clusters: {selector: {matchLabels: {tier: %[1]s}}}, canaries: {names: [m/shop/%[1]s-eu]}}`, tier, follow, calendars))
}

func readObjects(t *testing.T, text string) *model.Snapshot {
	t.Helper()
	objects, err := input.Read(strings.NewReader(text), input.Stdin)
	if err != nil {
		t.Fatal(err)
	}
	return objects
}

func TestAFixedVersionKeepsTheSelectorsOfRegionalCalendars(t *testing.T) {
	fleet := object("ManagementCluster", "name: m", "spec: {kubeconfigSecretRef: {name: m}, access: Upgrade, clusterAPI: true}") +
		object("VersionCatalog", "name: releases", "spec: {versions: [{version: v1.36.2}]}") +
		clusterYAML("test", "eu") + clusterYAML("test", "us") + clusterYAML("prod", "eu") + clusterYAML("prod", "us") + calendarYAML("weekends", "") +
		calendarYAML("eu", "clusterSelector: {matchLabels: {region: eu}}") + calendarYAML("us", "clusterSelector: {matchLabels: {region: us}}")
	type windows struct {
		Common, ByCluster []string
		// Copies has the name and the selector of each drafted calendar.
		Copies []string
	}
	for name, tc := range map[string]struct {
		staging, production string
		want                windows
	}{
		"only regional calendars": {staging: "eu, us", production: "eu, us", want: windows{ByCluster: []string{"eu", "us"}}},
		"a common calendar in both stages": {
			staging: "eu, us, weekends", production: "eu, us, weekends", want: windows{Common: []string{"weekends"}, ByCluster: []string{"eu", "us"}},
		},
		"a common calendar in production": {
			staging: "eu, us", production: "eu, us, weekends",
			want: windows{ByCluster: []string{"eu", "next-prod-weekends", "us"}, Copies: []string{"next-prod-weekends: tier=prod"}},
		},
		"a single calendar with a selector applies to its whole stage": {
			staging: "eu, us", production: "eu",
			want: windows{ByCluster: []string{"eu", "next-prod-eu", "us"}, Copies: []string{"next-prod-eu: tier=prod"}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			policies := stage("test", "catalog: releases", tc.staging) + stage("prod", "catalog: releases, after: test", tc.production)
			request := draft.MinorRequest{Name: "next", Namespace: "fleet", Version: "v1.36.2", RequestedBy: "anna", Now: time.Date(2026, 12, 2, 0, 0, 0, 0, time.UTC)}
			result, err := draft.MinorPolicy(request, readObjects(t, fleet+policies))
			if err != nil {
				t.Fatal(err)
			}
			drafted := readObjects(t, result.YAML)
			spec := drafted.Policies[0].Spec
			got := windows{Common: spec.Calendars, ByCluster: spec.CalendarsByCluster}
			for _, c := range drafted.Calendars {
				got.Copies = append(got.Copies, c.Name+": "+metav1.FormatLabelSelector(c.Spec.ClusterSelector))
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("calendars (-want +got):\n%s", diff)
			}
		})
	}
}
