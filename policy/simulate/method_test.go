// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// The cluster starts at 20:00. Its control plane takes an hour, and each of its two workers 20 minutes.
func TestEachMethodIsSimulatedByItsOwnRules(t *testing.T) {
	const path = "m/shop/eu"
	type outcome struct {
		Phase       policy.ClusterPhase
		Reason      string
		WorkedUntil string
	}
	down := []simulate.Event{
		{At: at("01 20:50"), Kind: simulate.ClusterSlow, Cluster: path, Takes: 2 * time.Hour},
		{At: at("01 21:05"), Kind: simulate.HubDown},
		{At: at("02 08:00"), Kind: simulate.HubBack},
	}
	fails := []simulate.Event{{At: at("01 21:05"), Kind: simulate.MachineFails, Cluster: path}}
	freeze := func(from string) []simulate.Event {
		return []simulate.Event{{At: at(from), Kind: simulate.Frozen, Name: "stop", Until: at("02 08:00")}}
	}
	for name, c := range map[string]struct {
		method policy.Method
		events []simulate.Event
		want   outcome
	}{
		"the engine stops without the hub":           {policy.InPlace, down, outcome{policy.Succeeded, policy.ReasonProven, "23:00"}},
		"Cluster API continues without the hub":      {policy.Replace, down, outcome{policy.Succeeded, policy.ReasonProven, "01:00"}},
		"a freeze stops the engine in control plane": {policy.InPlace, freeze("01 20:05"), outcome{policy.Succeeded, policy.ReasonProven, "20:20"}},
		"Cluster API finishes the control plane":     {policy.Replace, freeze("01 20:05"), outcome{policy.Succeeded, policy.ReasonProven, "21:00"}},
		"a freeze holds a pool":                      {policy.Replace, freeze("01 21:05"), outcome{policy.Succeeded, policy.ReasonProven, "21:20"}},
		"the engine gives up on a machine":           {policy.InPlace, fails, outcome{policy.Failed, policy.ReasonMachineQuarantined, "21:20"}},
		"a replacement times out":                    {policy.Replace, fails, outcome{policy.Failed, policy.ReasonProgressDeadlineExceeded, "21:20"}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario().wave(policy.Wave{Name: "all", MaxConcurrency: 1}, path).catchUp().events(c.events...)
			if s.Fleet.Method = c.method; c.method.Traits().AtomicControlPlane {
				s.Fleet.Clusters[0].Work[0] = policy.Work{Machines: 1, Each: time.Hour, Whole: true}
			}
			r := simulate.Run(s.Input)
			got := r.Clusters[0]
			if diff := cmp.Diff(c.want, outcome{got.Phase, got.Reason, got.Spans[0].End.Format("15:04")}); diff != "" {
				t.Errorf("(-want +got):\n%s\n%s", diff, r.Timeline())
			}
		})
	}
}
