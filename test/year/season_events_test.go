// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// disturb schedules the everyday events of the season, and lets each build draw an incident.
func (s *season) disturb() {
	s.random = rand.New(rand.NewPCG(uint64(s.cadence), s.seed))
	if s.delivery == byChannel { // New machines would install the version of their spec.
		return
	}
	for n := range 7 * s.weeks {
		s.drawDay(time.Duration(n) * day)
	}
}

// drawDay schedules the events of one day, each for a random time and a random cluster without a lasting fault.
func (s *season) drawDay(start time.Duration) {
	for _, e := range []struct {
		name, tier string
		everyDays  float64
		happen     func(*cluster)
	}{
		{"a node flaps in", "", 4, func(c *cluster) { s.breakWorker(c, 2*time.Minute) }},
		{"a node is remediated in", "", 10, s.remediate},
		{"a new node is briefly not ready in", "", 7, s.addNode},
		{"the canary scales, beside", "", 20, func(*cluster) { s.autoscale(12) }},
		{"the canary is deleted, beside", production, 90, func(*cluster) { s.remove(s.canary()) }},
		{"copy", production, 30, s.addCopy},
		{"delete", production, 30, s.remove},
		{"the hub restarts, beside", "", 7, func(*cluster) { s.restartHub() }},
		{"disconnect the management cluster of", "", 30, s.disconnect},
	} {
		if s.random.Float64() >= 1/e.everyDays {
			continue
		}
		s.schedule(start+s.between(0, day), func() {
			if all := s.usable(e.tier); len(all) > 0 {
				c := all[s.random.IntN(len(all))]
				s.note("%s %s", e.name, c.name)
				e.happen(c)
			}
		})
	}
}

// usable returns the clusters of a tier, or of both, that have neither a lasting fault nor a bad image.
func (s *season) usable(tier string) []*cluster {
	now := s.now()
	return slices.DeleteFunc(slices.Clone(s.clusters), func(c *cluster) bool {
		return !strings.HasPrefix(c.tier, tier) || !c.exists.contains(now) || within(s.faults(c), now) || s.hasFlaw(c) || c.brokenBy != nil
	})
}

// isOnTrial reports whether a cluster is being upgraded, or goes first in a running rollout and has started.
func (s *season) isOnTrial(c *cluster) bool {
	return slices.ContainsFunc(s.openUpgrades(c), func(cu *fleetv1.ClusterUpgrade) bool {
		goesFirst := cu.Spec.Canary || cu.Spec.Trial
		return virtual.HasStarted(cu) && (goesFirst || cu.Status.Phase != fleetv1.UpgradeSucceeded)
	})
}

func (s *season) setReady(node string, ready bool) {
	if slices.Contains(s.Nodes(), node) && s.Node(node).NotReady == ready {
		s.EditNode(node, func(n *virtual.Node) { n.NotReady = !ready })
	}
}

func (s *season) breakWorker(c *cluster, d time.Duration) string {
	node := slices.Max(s.nodesOf(c))
	s.setReady(node, false)
	s.schedule(d, func() { s.setReady(node, true) })
	return node
}

func (s *season) remediate(c *cluster) {
	node := s.breakWorker(c, 6*time.Minute)
	s.schedule(5*time.Minute, func() {
		if slices.Contains(s.Nodes(), node) && strings.Contains(node, "-md-") {
			s.RemoveObject(c.member, "Machine", node)
		}
	})
}

func (s *season) scale(c *cluster, workers int) {
	if slices.Contains(s.usable(""), c) {
		s.owner(c).ScalePool("MachineDeployment", c.name+"-md", c.minWorkers+workers-1)
	}
}

func (s *season) addNode(c *cluster) {
	created := len(s.Created)
	s.scale(c, 2)
	s.SettleModels()
	for _, node := range s.Created[created:] {
		s.setReady(node, false)
		s.schedule(8*time.Minute, func() { s.setReady(node, true) })
	}
	s.schedule(5*time.Hour, func() { s.scale(c, 1) })
}

// autoscale adds a node to the canary, and removes one, every eight hours.
func (s *season) autoscale(times int) {
	if times > 0 {
		s.scale(s.canary(), 2)
		s.schedule(4*time.Hour, func() { s.scale(s.canary(), 1) })
		s.schedule(8*time.Hour, func() { s.autoscale(times - 1) })
	}
}

func (s *season) addCopy(c *cluster) {
	node := s.nodesOf(c)[0]
	if kubelet := s.NodeState(node).Kubelet; kubelet != "" && len(s.usable(c.tier)) <= s.production {
		s.add(c.tier, c.member, kubelet, s.Node(node).Image)
	}
}

func (s *season) remove(c *cluster) {
	if s.incidents != nil { // They name their clusters.
		return
	}
	if all := s.usable(c.tier); slices.Contains(all, c) && len(all) >= s.production && !s.isOnTrial(c) {
		s.removeCluster(c)
	}
}

func (s *season) disconnect(of *cluster) {
	d := s.between(10*time.Minute, 8*time.Hour)
	s.startFault(unreachable, d, slices.DeleteFunc(slices.Clone(s.clusters), func(c *cluster) bool { return c.member != of.member })...)
	s.SetUnreachable(of.member, "i/o timeout")
	s.schedule(d, func() { s.SetUnreachable(of.member, "") })
}

// freeze creates the object itself, since windlass freeze waits for a hub that may be down.
func (s *season) freeze(d time.Duration) {
	s.note("a Freeze of %s", d)
	until := s.now().Add(d).Truncate(time.Second)
	s.stops = append(s.stops, &stop{period{s.now(), until}, freeze, nil})
	s.CreateFromYAML(&fleetv1.Freeze{}, fmt.Sprintf("{metadata: {name: freeze%d}, spec: {scope: {all: true}, by: %q, reason: holidays, until: %q}}",
		len(s.stops), s.User, until.Format(time.RFC3339)))
}

func (s *season) retry(rollout string, clusters ...string) {
	s.note("the operator retries %v in %s", clusters, rollout)
	s.suffixes++
	s.Create(&fleetv1.RolloutAction{Name: fmt.Sprint("retry-", s.suffixes), Spec: fleetv1.RolloutActionSpec{
		Rollout: rollout, Clusters: clusters, Verb: fleetv1.VerbRetry, By: s.User, Reason: "the cause is gone",
	}})
}
