// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/golden"
	"github.com/windlass-dev/windlass/test/virtual"
)

// regionalSession has staging in the region eu, production in eu and us, and one cluster with a mistyped region.
func regionalSession(t *testing.T) *session {
	t.Helper()
	var clusters []virtual.Cluster
	for _, c := range [][3]string{{"lab", "eu", "staging"}, {"eu", "eu", "prod"}, {"us", "us", "prod"}, {"typo", "usa", "prod"}} {
		clusters = append(clusters, virtual.Cluster{
			Name: c[0], Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}, Labels: map[string]string{"region": c[1], "tier": c[2]},
		})
	}
	s := sessionWithClusters(t, clusters...)
	s.env.Run(time.Minute)
	return s
}

func regionalPolicy(name string, spec ...string) string {
	return "---\n{apiVersion: fleet.windlass.dev/v1alpha1, kind: RolloutPolicy, metadata: {name: " + name + ", namespace: fleet}, " +
		"spec: {target: {version: v1.33.9, clusterAPI: {}}, " + strings.Join(spec, ", ") + "}}\n"
}

const allInOneWave = "clusters: {all: true}, canaries: {names: [mgmt/shop/lab]}, waves: [{name: rest, rest: true}]"

func TestPlanWarnsOfUpgradesThatNobodyExpects(t *testing.T) {
	s := regionalSession(t)
	s.env.Annotate(mgmt, "Cluster", "us", map[string]string{fleetv1.DeferUntilAnnotation: "2026-09-30T00:00:00Z; sale"})
	for _, region := range []string{"eu", "us"} {
		s.create(&fleetv1.MaintenanceCalendar{}, fmt.Sprintf(`{metadata: {name: %s}, spec: {windows: [{schedule: "0 2 * * 6", duration: 170m}],
			clusterSelector: {matchLabels: {region: %[1]s}}}}`, region))
	}
	s.env.Run(time.Minute)
	own := regionalPolicy("payments", "clusters: {names: [mgmt/shop/typo]}, canaries: {none: true}, waves: [{name: rest, rest: true}]", "calendars: [eu]")
	for _, tc := range []struct {
		spec, more string
		want       []string
	}{
		{spec: "calendars: [eu, us]", want: []string{"because none of calendars selects it"}},
		{spec: "calendars: [eu], upgrade: {finishInWindow: false}", want: []string{"stay paused until Sat 19 Sep 2026 02:00 UTC"}},
		{spec: "anyTime: true", want: []string{"upgrades mgmt/shop/typo, which no calendar selects, at any time"}},
		{spec: "calendarsByCluster: [eu, us], deferral: {max: 168h}", want: []string{"typo: the upgrade waits (" + policy.Phrase(policy.ReasonNoCalendar), "deferral.max is 168h"}},
		{spec: "calendars: [eu], priority: 10", more: own, want: []string{"payments upgrades it first"}},
	} {
		s.write("policy.yaml", regionalPolicy("prod", allInOneWave, tc.spec)+tc.more)
		s.wantText(s.windlass("plan -f ./policy.yaml"), tc.want...)
	}
	golden.Equal(t, "testdata/plan-surprises.txt", s.transcript.String())
}

func TestAHoldWithoutALimitHasNoDate(t *testing.T) {
	s := regionalSession(t)
	s.env.Annotate(mgmt, "Cluster", "us", map[string]string{fleetv1.HoldAnnotation: "database migration"})
	s.env.Run(time.Minute)
	s.write("policy.yaml", regionalPolicy("prod", allInOneWave, "anyTime: true"))
	s.wantText(s.windlass("plan -f ./policy.yaml"), "is deferred by its cluster owner", "The time of 1 cluster is not known")
	s.addPolicy("prod", "target: {version: v1.33.9, clusterAPI: {}}", allInOneWave, "anyTime: true")
	s.env.Run(12 * time.Hour)
	s.wantText(s.windlass("explain us"), "its owner to remove the hold")
	s.wantText(s.windlass("status"), "No action required")
}

func TestPlanSaysWhatAnEditChanges(t *testing.T) {
	s := regionalSession(t)
	const spec = "clusters: {all: true}, canaries: {names: [mgmt/shop/lab], soakDuration: 4h}, waves: [{name: rest, rest: true, approval: {count: 1}}], " +
		"anyTime: true, change: {requestedBy: rita@example.com}"
	s.env.Create(policyOf(t, regionalPolicy("prod", spec)))
	s.env.Run(time.Hour)
	s.quietly("approve prod rest --reason test")
	s.env.Run(time.Minute)
	plan := func(edits ...string) string {
		s.write("policy.yaml", strings.NewReplacer(edits...).Replace(regionalPolicy("prod", spec)))
		return s.quietly("plan -f ./policy.yaml")
	}
	if unchanged, stricter := plan(), plan("4h", "5h"); strings.Contains(unchanged, "CHANGES") || strings.Contains(stricter, "Voids") {
		t.Errorf("without an edit:\n%s\nwith a longer soak:\n%s", unchanged, stricter)
	}
	s.wantText(plan("4h", "2h", "all: true", "selector: {matchLabels: {region: eu}}"), "Applies now: canaries.soakDuration",
		"Applies from the next rollout on: clusters.all, clusters.selector", "Voids the approval of wave rest", "soakDuration 2h, was 4h",
		"omits 2 clusters that the policy no longer selects")
	s.wantText(plan("count: 1", "count: 2"), "Applies now: waves[rest].approval")
	s.wantText(plan(", approval: {count: 1}", ""), "Applies from the next rollout on: waves[rest].approval")
	s.wantText(plan("v1.33.9", "v1.33.10"), "Supersedes rollout", "Voids the approval")
}

func TestADraftWithAWindowGivesStagingEnoughTime(t *testing.T) {
	s := regionalSession(t)
	s.saveInventory()
	const draft = "policy new --follow -f ./fleet.yaml --window Sat22:00-04:00 --zone "
	s.wantText(s.quietly(draft+"Berlin"), `--zone "Berlin" is not a time zone`)
	s.wantText(s.quietly(draft+"cluster"), "timeZoneFrom: Cluster", "calendar is closed for it")
	drafted := s.quietly(draft + "Europe/Berlin")
	s.wantText(drafted, "calendars: [maintenance]", `{schedule: "0 22 * * 6", duration: 6h}`, "afterTimeout: 216h")
	const warning = "Set target.follow.afterTimeout: 216h"
	for day := 1; day <= 7; day++ {
		for timeout, want := range map[string]bool{"216h": false, "168h": true} {
			s.write("policy.yaml", strings.ReplaceAll(drafted, "216h", timeout))
			if out := s.quietly(fmt.Sprint("plan -f ./policy.yaml -f ./fleet.yaml --from 2026-09-0", day)); mentions(out, warning) != want {
				t.Errorf("on day %d with %s:\n%s", day, timeout, out)
			}
		}
	}
}

func TestASimulatedEventConcernsOnlyItsOwnRelease(t *testing.T) {
	s := regionalSession(t)
	s.saveInventory()
	// The inventory is stamped with the real time, from which a soak would count.
	edit := strings.NewReplacer("version: v1.33.9", "follow: {catalog: k8s}", "lab]", "lab], soakDuration: 0s")
	s.write("policy.yaml", edit.Replace(regionalPolicy("prod", allInOneWave, "anyTime: true"))+
		"---\n{apiVersion: fleet.windlass.dev/v1alpha1, kind: VersionCatalog, metadata: {name: k8s, namespace: fleet}, spec: {versions: [{version: v1.33.5}]}}\n")
	s.write("events.yaml", "- {at: 2026-09-08T09:00:00Z, kind: ReleasePublished, version: v1.33.6}\n- {at: 2026-09-08T10:00:00Z, kind: RolloutCancelled, version: v1.33.6}\n")
	out := s.quietly("simulate -f ./policy.yaml -f ./fleet.yaml --events ./events.yaml --from 2026-09-01")
	if first, second, _ := strings.Cut(out, "STEP 2"); mentions(first, "is cancelled") || !mentions(second, "the rollout is cancelled") {
		t.Error(out)
	}
}
