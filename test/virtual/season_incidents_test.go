// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/test/virtual"
)

// faultKind is a fault of one cluster that no release has caused.
type faultKind string

const (
	blockedDrain      faultKind = "a PodDisruptionBudget that blocks drains"
	slowDrains        faultKind = "two slow drains that the pool allows"
	slowMachine       faultKind = "a slow machine"
	applicationOutage faultKind = "an unavailable Deployment"
	storeOutage       faultKind = "no snap store"
	pausedCluster     faultKind = "a pause"
	deadWorker        faultKind = "a dead worker"
)

// moment is when an incident begins.
type moment string

const (
	beforeUpgrade moment = "before its upgrade"
	duringUpgrade moment = "during its upgrade"
	duringSoak    moment = "two hours after its upgrade"
)

// incident is a fault that a build meets in one cluster.
type incident struct {
	kind   faultKind
	moment moment
	// cluster is an index of season.clusters.
	cluster int
	lasts   time.Duration
}

// drawnIncidents have the longest duration of each incident.
var drawnIncidents = []incident{
	{kind: blockedDrain, moment: beforeUpgrade, lasts: 5 * week},
	{kind: blockedDrain, moment: duringUpgrade, lasts: 12 * day},
	{kind: slowDrains, moment: beforeUpgrade, lasts: week},
	{kind: slowMachine, moment: duringUpgrade, lasts: 35 * time.Minute},
	{kind: applicationOutage, moment: duringUpgrade, lasts: 30 * time.Minute},
	{kind: applicationOutage, moment: duringSoak, lasts: 30 * time.Minute},
	{kind: pausedCluster, moment: beforeUpgrade, lasts: 12 * day},
	{kind: pausedCluster, moment: duringUpgrade, lasts: 12 * day},
	{kind: pausedCluster, moment: duringSoak, lasts: 12 * day},
	{kind: deadWorker, moment: beforeUpgrade, lasts: 12 * day},
	{kind: deadWorker, moment: duringUpgrade, lasts: 12 * day},
	{kind: deadWorker, moment: duringSoak, lasts: 12 * day},
}

func (s *season) drawIncident(build int) (incident, bool) {
	if s.incidents != nil {
		in, found := s.incidents[build]
		return in, found
	}
	in := drawnIncidents[s.faultDeck.deal(s.random, len(drawnIncidents))]
	if in.lasts > week {
		in.lasts = s.between(2*day, in.lasts)
	}
	candidates := append(s.usable(""), s.clusters[0], s.canary()) // Canaries are twice as likely.
	in.cluster = slices.Index(s.clusters, candidates[s.random.IntN(len(candidates))])
	return in, true
}

// planIncident is called when a build is published.
func (s *season) planIncident(build int) {
	in, found := s.drawIncident(build)
	if !found {
		return
	}
	switch c := s.clusters[in.cluster]; in.moment {
	case beforeUpgrade:
		s.strike(in)
	case duringUpgrade:
		c.onUpgrade[build] = func() { s.strike(in) }
	case duringSoak:
		c.onUpgrade[build] = func() { s.After(2*time.Hour, func() { s.strike(in) }) }
	}
}

// startsUpgrade triggers the incidents that wait for a build or an earlier one.
func (c *seasonCluster) startsUpgrade(build int) {
	for _, n := range slices.Sorted(maps.Keys(c.onUpgrade)) {
		if begin := c.onUpgrade[n]; n <= build {
			delete(c.onUpgrade, n)
			begin()
		}
	}
}

// strike begins an incident, unless another one is going on.
func (s *season) strike(in incident) {
	c := s.clusters[in.cluster]
	busy := slices.ContainsFunc(s.clusters, func(other *seasonCluster) bool { return other.ongoing != "" })
	if busy || !slices.Contains(s.usable(""), c) {
		return
	}
	if in.kind == deadWorker && c.healthCheck {
		in.lasts = time.Hour // It is remediated.
	}
	s.note(fmt.Sprintf("%s has %s for %s, %s", c.name, in.kind, in.lasts, in.moment))
	s.struck++
	s.fault(c, in.lasts)
	s.recordDoubt(c, in)
	s.setOngoing(c, in.kind)
	s.After(in.lasts, func() {
		s.note(fmt.Sprintf("%s no longer has %s", c.name, in.kind))
		s.setOngoing(c, "")
	})
	switch in.kind {
	case slowDrains:
		s.owner(c).ScalePool("MachineDeployment", c.name+"-md", 2)
		s.After(in.lasts, func() { s.scale(c, 1) })
	case slowMachine:
		s.NextBootTime = in.lasts
	case pausedCluster:
		s.owner(c).SetPaused(true)
		s.After(in.lasts, func() { s.owner(c).SetPaused(false) })
	case deadWorker:
		s.breakWorker(c, in.lasts)
	}
}

func (s *season) setOngoing(c *seasonCluster, kind faultKind) {
	c.ongoing = kind
	s.disturbedAt = s.Clock.Now()
	s.After(0, s.inspectNodes)
}

// applyDrains gives each worker the drain of the ongoing incident, also one that was created later.
func (s *season) applyDrains(c *seasonCluster) {
	var want virtual.Node
	var timeout time.Duration
	switch c.ongoing {
	case blockedDrain:
		want.DisruptionBudget = "web"
	case slowDrains:
		want.DrainTime = 50 * time.Minute
		timeout = day
	}
	for _, name := range s.workersOf(c) {
		if node := s.Node(name); node.DisruptionBudget != want.DisruptionBudget || node.DrainTime != want.DrainTime {
			s.SetDrainTimeout(c.member, name, timeout)
			s.EditNode(name, func(n *virtual.Node) {
				n.DisruptionBudget = want.DisruptionBudget
				n.DrainTime = want.DrainTime
			})
		}
	}
}

// observeRefresh lets a refresh fail while the snap store is away.
func (s *season) observeRefresh(node string) {
	name, _, _ := strings.Cut(node, "-")
	c := s.cluster(name)
	c.startsUpgrade(len(s.builds) - 1)
	s.EditNode(node, func(n *virtual.Node) {
		n.Outcomes = nil
		if c.ongoing == storeOutage {
			n.Outcomes = []virtual.Outcome{virtual.Fails}
			n.Error = virtual.StoreUnreachable
		}
	})
}
