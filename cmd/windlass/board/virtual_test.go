// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

// boardOf shows the present state of a virtual fleet in a time zone.
func boardOf(t *testing.T, e *virtual.Env, zone *time.Location) *board {
	t.Helper()
	s, err := hubstate.Read(t.Context(), e.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
	if err != nil {
		t.Fatal(err)
	}
	b := newBoard(Options{Namespace: virtual.Namespace, Now: e.Clock.Now, Zone: zone}, "8765")
	b.show(newHubView(s, e.Operator(), b.Now()))
	return b
}

func TestAnUpgradeHasOneDayOnAllPages(t *testing.T) {
	e := virtual.NewFleet(t, noon, "mgmt-a", virtual.ManagementCluster{},
		virtual.Cluster{Name: "us-1", Version: "v1.33.4", Kind: virtual.Kubeadm, ControlPlane: 1})
	e.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: thursday}, spec: {timeZone: America/New_York,
		windows: [{schedule: "0 22 * * 4", duration: 4h}]}}`)
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {target: {version: v1.33.9, clusterAPI: {}},
		clusters: {all: true}, canaries: {none: true}, calendars: [thursday]}}`)
	e.Run(10 * time.Minute)
	for start, zone := range map[string]*time.Location{"Thu 3 Dec 22:00 EST": time.FixedZone("EST", -5*3600), "Fri 4 Dec 03:00 UTC": time.UTC} {
		wantTexts(t, boardOf(t, e, zone), [][2]string{
			{"/agenda", start},
			{"/clusters", "v1.33.9, " + start + " Gets v1.33.9 on " + start},
			{clusterPath("us-1"), "Gets v1.33.9 on " + start},
			{clusterPath("us-1"), "v1.33.9 on " + start + ", by policy prod"},
		}...)
	}
}

func TestABrokenCanaryLeadsToItsMachineAndItsRemedy(t *testing.T) {
	e := virtual.NewFleet(t, noon, "mgmt-a", virtual.ManagementCluster{SetWorkerRelease: true, CompleteK8sdUpgrades: true})
	e.SkipIdlePolls = true
	e.PublishSnap(virtual.InitialVersion, virtual.AMD64)
	e.AddCluster("mgmt-a", virtual.Cluster{Name: "a", ControlPlane: 3, Pools: []int{1}, Snap: &virtual.Snap{Held: true}})
	e.CreateFromYAML(&fleetv1.VersionCatalog{}, "{metadata: {name: k8s}, spec: {source: Snap, url: '"+e.ServeSnapStore(t)+"'}}")
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {clusters: {all: true}, canaries: {names: [mgmt-a/shop/a]}, anyTime: true,
		target: {follow: {catalog: k8s, minAge: 0s}, channel: '${minor}-classic/stable', snapsHeld: true}, checkWorkloads: false}}`)
	e.OnRefresh = func(node, _ string) {
		if node == "a-md-1" {
			e.After(time.Second, func() { e.EditNode(node, func(n *virtual.Node) { n.NotReady = true }) })
		}
	}
	e.PublishSnap("v1.33.5", virtual.AMD64)
	e.Run(5 * time.Hour)

	b := boardOf(t, e, time.UTC)
	visit(t, b, "/").expect(t, map[string][]string{".headline .title a": {"a is broken"}, ".headline .title a@href": {clusterPath("a")}})
	for _, path := range []string{"/", clusterPath("a"), rolloutLink(virtual.Namespace, virtual.List[*fleetv1.Rollout](e)[0].Name)} {
		wantTexts(t, b, [2]string{path, "which refreshes the unready machine first"})
	}
	visit(t, b, clusterPath("a")).expect(t, map[string][]string{
		"[aria-labelledby=machines] tbody .tag":    {"Done", "Done", "Done", "Failed"},
		"[aria-labelledby=machines] tbody td.text": {"", "", "", "node of machine a-md-1 is not ready"},
	})
}

func TestThePastHasTheApproverAndTheZoneOfTheDashboard(t *testing.T) {
	e := virtual.NewFleet(t, noon.Add(-11*time.Hour), "mgmt-a", virtual.ManagementCluster{},
		virtual.Cluster{Name: "eu-1", Version: "v1.33.4", Kind: virtual.Kubeadm, ControlPlane: 1}) // In New York, it is still November.
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {target: {version: v1.33.9, clusterAPI: {}}, change: {requestedBy: rob},
		clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true, approval: {count: 1}}], anyTime: true}}`)
	e.Run(10 * time.Minute)
	ro := virtual.List[*fleetv1.Rollout](e)[0]
	e.CreateFromYAML(&fleetv1.Approval{}, fmt.Sprintf(`{metadata: {name: go}, spec: {by: jane@example.com, rollout: %s, wave: rest, decision: Approved,
		planDigest: %q, reason: checked}}`, ro.Name, ro.Status.Digest))
	e.Run(2 * time.Hour)

	e.CreateFromYAML(&fleetv1.Freeze{}, "{metadata: {name: launch}, spec: {scope: {all: true}, until: '2026-12-02T01:00:00Z', reason: launch, by: "+e.User+"}}")
	e.Run(time.Minute)

	b, record := boardOf(t, e, time.FixedZone("EST", -5*3600)), "/record/"+virtual.Namespace+"/"+ro.Name
	for _, path := range []string{"/", "/report", "/report.html", record, rolloutLink(virtual.Namespace, ro.Name), clusterPath("eu-1")} {
		wantTexts(t, b, [2]string{path, "!UTC"})
	}
	wantTexts(t, b, [][2]string{
		{record, "Mon 30 Nov 2026 20:10 EST jane@example.com approved wave rest"},
		{clusterPath("eu-1"), "Approved by jane@example.com on Mon 30 Nov 2026 20:10 EST"},
		{clusterPath("eu-1"), "until Tue 1 Dec 2026 20:00 EST"},
		{"/report?period=2026-11", "from Sun 1 Nov 2026 00:00 EST to Mon 30 Nov 2026 22:11 EST"},
		{"/report", "Mon 30 Nov 2026 to Tue 1 Dec 2026"},
		{"/report.html", "EST jane@example.com"},
	}...)
	for path, want := range map[string]string{"/report.csv": ",jane@example.com", "/report.csv?period=2026-11": ",2026-12-01T01:00:00Z,"} {
		if got := sendRequest(b, http.MethodGet, path, nil).Body.String(); !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", path, want, got)
		}
	}
}

func TestACancelledRolloutCanBeRestarted(t *testing.T) {
	e := virtual.NewFleet(t, noon, "mgmt-a", virtual.ManagementCluster{},
		virtual.Cluster{Name: "eu-1", Version: "v1.33.4", Kind: virtual.Kubeadm, ControlPlane: 1})
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {target: {version: v1.33.9, clusterAPI: {}},
		clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true, approval: {count: 1}}], anyTime: true}}`)
	e.Run(10 * time.Minute)
	name := virtual.List[*fleetv1.Rollout](e)[0].Name
	e.CreateFromYAML(&fleetv1.RolloutAction{}, "{metadata: {name: stop}, spec: {verb: Cancel, reason: later, rollout: "+name+", by: "+e.User+"}}")
	e.Run(10 * time.Minute)
	visit(t, boardOf(t, e, time.UTC), rolloutLink(virtual.Namespace, name)).expect(t, map[string][]string{".heading .button": {"Restart"}})
}
