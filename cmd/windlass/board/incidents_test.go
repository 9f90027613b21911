// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAClusterWithAnIncidentIsHealthyOnlyOnceItHasRecovered(t *testing.T) {
	const broken = "Since v1.33.9, check errors fails"
	for name, c := range map[string]struct {
		incident      fleetv1.Incident
		state, health string
		healthy, next string
		sentence      string
	}{
		"it has just broken": {
			incident: fleetv1.Incident{State: "Broken"},
			state:    "Broken", health: "Broken", healthy: "Healthy 4", next: "action is required from 13:00 UTC, unless it recovers",
			sentence: broken,
		},
		"it requires action": {
			incident: fleetv1.Incident{State: "Suspended", RequiresAction: true},
			state:    "Broken", health: "Broken", healthy: "Healthy 4", next: "its release waits until it is repaired",
			sentence: broken,
		},
		"it has its own fault": {
			incident: fleetv1.Incident{State: "Ended", OwnFault: true, Dismissed: true},
			state:    "Broken", health: "Broken", healthy: "Healthy 4", next: "a user has declared that unrelated",
			sentence: broken,
		},
		"it soaks again": {
			incident: fleetv1.Incident{State: "Soaking"},
			state:    "Up to date", health: "Healthy", healthy: "Healthy 5", next: "it has recovered, and soaks again",
			sentence: "It has recovered, and soaks again",
		},
	} {
		t.Run(name, func(t *testing.T) {
			in, others := sample()
			x := c.incident
			x.Cluster, x.Upgrade, x.Artifact, x.Witness = "mgmt-a/shop/done", "prod-1-done", "v1.33.9", true
			x.Cause, x.Message, x.BrokeAt, x.DueAt = "Check", "check errors fails", *after(-time.Minute), after(time.Hour)
			in.Policies[0].Status.Incidents = []fleetv1.Incident{x}
			b, _ := newTest(t, in, others...)
			wantTexts(t, b, [][2]string{
				{clusterPath("done"), "done " + c.state},
				{clusterPath("done"), "Health " + c.health},
				{clusterPath("done"), "check errors fails"},
				{clusterPath("done"), c.next},
				{"/clusters", c.sentence},
				{"/fleet", c.healthy},
			}...)
		})
	}
}
