// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/test/golden"
)

// TestTimelines runs whole rollouts, one minute at a time, and compares their logs with golden files.
func TestTimelines(t *testing.T) {
	for name, s := range map[string]scenario{
		"canary-and-two-waves":    {},
		"canary-fails":            {events: events{"mgmt-a/shop/eu-1": {2: "fail"}}},
		"budget-exceeded":         {events: events{"mgmt-b/shop/us-1": {7: "fail"}}},
		"claimed-by-another":      {events: events{"mgmt-b/shop/us-1": during(6, 8, "claimed")}},
		"the-channel-moves":       {events: events{"mgmt-b/shop/us-1": {8: "other"}}},
		"a-cluster-is-taken-away": {events: events{"mgmt-a/shop/eu-3": {10: "gone"}}},
		"a-node-is-sick-during-a-soak": {
			events: events{"mgmt-a/shop/eu-1": {4: "sick", 6: "well"}},
			edit:   inWave(0, func(w *policy.Wave) { w.Soak = 4 * time.Minute }),
		},
		"deferred-by-its-owner": {events: events{"mgmt-b/shop/us-1": during(1, 12, "deferred")}},
		"a-wave-times-out": {
			events: events{"mgmt-a/shop/eu-2": during(4, 19, "stuck")},
			edit: inWave(1, func(w *policy.Wave) {
				w.MaxConcurrency, w.Deadline, w.DeadlineContinue = 2, 6*time.Minute, true
			}),
		},
	} {
		t.Run(name, func(t *testing.T) {
			golden.Equal(t, "testdata/"+name+".golden", timeline(t, s))
		})
	}
}

// events holds the simulated events by cluster path and minute.
type events map[string]map[int]string

// during repeats an event for a range of minutes.
func during(from, to int, event string) map[int]string {
	minutes := map[int]string{}
	for minute := from; minute <= to; minute++ {
		minutes[minute] = event
	}
	return minutes
}

// scenario describes the deviations from a rollout without problems.
type scenario struct {
	events events
	edit   func(*policy.Fleet)
}

// timeline plans six clusters in two management clusters: a canary, a wave of a third, the rest two at a time; then
// runs them.
func timeline(t *testing.T, s scenario) string {
	t.Helper()
	canary := candidate("mgmt-a/shop/eu-1")
	canary.CanaryMatch = true
	planned, err := plan.Make(plan.Input{
		Target: target,
		Candidates: []plan.Candidate{
			canary, candidate("mgmt-a/shop/eu-2"), candidate("mgmt-a/shop/eu-3"),
			candidate("mgmt-b/shop/us-1"), candidate("mgmt-b/shop/us-2"), candidate("mgmt-b/shop/us-3"),
		},
		Waves: []plan.WaveSpec{
			{Name: "early", Percent: 40},
			{Name: "rest", Rest: true, MaxConcurrency: plan.Amount{Value: 2}, MaxFailures: plan.Amount{Value: 1}},
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	w := &simulation{now: noon, started: map[string]bool{}, fleet: policy.Fleet{
		Committed: true, HasCanaries: true, OnMovedHalt: true, Members: map[string]policy.Member{
			"mgmt-a": {Ready: true, Upgrade: true}, "mgmt-b": {Ready: true, Upgrade: true, MaxConcurrentClusters: 1},
		},
	}}
	for i, wave := range planned.Waves {
		w.fleet.Waves = append(w.fleet.Waves, policy.Wave{
			Name: wave.Name, Canary: wave.Canary, Planned: wave.Planned, MaxConcurrency: wave.MaxConcurrency,
			MaxFailures: wave.MaxFailures,
		})
		for _, c := range wave.Clusters {
			w.fleet.Clusters = append(w.fleet.Clusters, policy.Cluster{
				ID: c.ID[strings.LastIndex(c.ID, "shop-")+5:], Path: c.Path, Member: c.Member, Wave: i, Intent: policy.Wait,
				Phase: policy.Pending,
			})
		}
	}
	catchUp(&w.fleet)
	if s.edit != nil {
		s.edit(&w.fleet)
	}
	return w.run(s.events)
}

var target = plan.Target{Text: "channel=1.33-classic/stable", Version: "v1.33.9"}

// candidate returns a cluster that is eligible for the target.
func candidate(path string) plan.Candidate {
	member, _, _ := strings.Cut(path, "/")
	return plan.Candidate{
		ID: strings.ReplaceAll(path, "/", "-"), Path: path, Member: member, Known: true, ControlPlaneReplicas: 3,
		ControlPlaneVersions: []string{"v1.33.4"},
	}
}

// run logs every change of the decision, until nothing has changed for five minutes.
func (w *simulation) run(events events) string {
	var log strings.Builder
	last, quiet := "", 0
	for minute := 0; quiet < 5 && minute < 100; minute++ {
		quiet++
		if shown := line(w.decide()); shown != last {
			fmt.Fprintf(&log, "%02d min  %s\n", minute, shown)
			last, quiet = shown, 0
		}
		for i := range w.fleet.Clusters {
			c := &w.fleet.Clusters[i]
			previous := *c
			event := events[c.Path][minute]
			switch event {
			case "sick":
				c.Health, c.HealthSince = policy.Unhealthy, w.now
			case "well":
				c.Health, c.HealthSince = policy.Healthy, w.now
			}
			advance(c, event, w.now)
			if c.Phase != previous.Phase || c.Reason != previous.Reason {
				fmt.Fprintf(&log, "            %s    %s", padded(c.ID), c.Phase)
				if c.Reason != "" {
					fmt.Fprintf(&log, " (%s)", c.Reason)
				}
				log.WriteString("\n")
				quiet = 0
			}
		}
		w.now = w.now.Add(time.Minute)
	}
	return log.String()
}
