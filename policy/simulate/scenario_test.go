// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"fmt"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/window"
)

// noon is on a Tuesday. Clocks in Europe do not change in the days after it.
var noon = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)

// at returns a time in December 2026: at("02 03:30") is on the 2nd.
func at(text string) time.Time {
	t, err := time.Parse("2006-01 02 15:04", "2026-12 "+text)
	if err != nil {
		panic(err)
	}
	return t
}

// scenario builds the input of a simulation.
type scenario struct{ simulate.Input }

// newScenario starts in the evening of the first day. By default, every management cluster is reachable, and every cluster is
// healthy and has three control plane machines and two workers that take 20 minutes each.
func newScenario() *scenario {
	return &scenario{simulate.Input{From: at("01 20:00"), Target: "v1.33.9", Fleet: policy.Fleet{
		Committed: true, OnMovedHalt: true, Digest: "plan-1", Members: map[string]policy.Member{},
		Calendars: map[string]policy.Calendar{},
	}}}
}

// canaries adds the canary wave.
func (s *scenario) canaries(paths ...string) *scenario {
	s.Fleet.HasCanaries = true
	return s.wave(policy.Wave{Name: plan.CanaryWave, Canary: true, MaxConcurrency: 1}, paths...)
}

// wave adds a wave of clusters.
func (s *scenario) wave(w policy.Wave, paths ...string) *scenario {
	w.Planned = len(paths)
	s.Fleet.Waves = append(s.Fleet.Waves, w)
	for _, path := range paths {
		c := cluster(path)
		c.Wave = len(s.Fleet.Waves) - 1
		s.Fleet.Clusters = append(s.Fleet.Clusters, c)
		s.Fleet.Members[c.Member] = policy.Member{Ready: true, Upgrade: true}
	}
	return s
}

// catchUp adds the last wave, which every rollout has.
func (s *scenario) catchUp() *scenario {
	last := s.Fleet.Waves[len(s.Fleet.Waves)-1]
	return s.wave(policy.Wave{
		Name: "catch-up", CatchUp: true, MaxConcurrency: last.MaxConcurrency, MaxFailures: last.MaxFailures,
	})
}

// cluster returns a cluster with five machines.
func cluster(path string) policy.Cluster {
	member, _, _ := strings.Cut(path, "/")
	return policy.Cluster{
		ID: strings.ReplaceAll(path, "/", "-"), Path: path, Member: member, Intent: policy.Wait,
		Phase: policy.Pending, Health: policy.Healthy, HealthSince: noon,
		Work: []policy.Work{
			{Machines: 3, AtOnce: 1, Each: 20 * time.Minute}, {Machines: 2, AtOnce: 1, Each: 20 * time.Minute},
		},
	}
}

// calendar sets a calendar for these clusters, or for all if none is named.
func (s *scenario) calendar(name string, spec window.Spec, paths ...string) *scenario {
	calendar, _, err := window.Compile(spec)
	if err != nil {
		panic(fmt.Sprintf("%s: %v", name, err))
	}
	s.Fleet.Calendars[name] = policy.Calendar{Name: name, Hours: calendar}
	return s.each(func(c *policy.Cluster) { c.Calendars = append(c.Calendars, name) }, paths...)
}

// each changes these clusters, or all if none is named.
func (s *scenario) each(change func(*policy.Cluster), paths ...string) *scenario {
	for i := range s.Fleet.Clusters {
		for _, path := range paths {
			if s.Fleet.Clusters[i].Path == path {
				change(&s.Fleet.Clusters[i])
			}
		}
		if len(paths) == 0 {
			change(&s.Fleet.Clusters[i])
		}
	}
	return s
}

func (s *scenario) set(change func(*policy.Fleet)) *scenario {
	change(&s.Fleet)
	return s
}

func (s *scenario) events(events ...simulate.Event) *scenario {
	s.Events = append(s.Events, events...)
	return s
}

// nightly is open every night from 22:00.
func nightly(zone string, duration time.Duration) window.Spec {
	return window.Spec{TimeZone: zone, Windows: []window.Recurrence{{Schedule: "0 22 * * *", Duration: duration}}}
}
