// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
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
	e := virtual.New(t, noon)
	e.AddManagementCluster("mgmt-a", virtual.ManagementCluster{})
	e.AddCluster("mgmt-a", virtual.Cluster{Name: "us-1", Version: "v1.33.4", Kind: virtual.Kubeadm, ControlPlane: 1})
	e.StartHub()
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
