// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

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
	if s.delivery == bySnap { // New machines would install the version of their spec.
		return
	}
	for n := range 7 * s.weeks {
		s.drawDay(time.Duration(n) * day)
	}
}

func (s *season) between(shortest, longest time.Duration) time.Duration {
	return (shortest + time.Duration(s.random.Int64N(int64(longest-shortest)))).Truncate(time.Minute)
}

// drawDay schedules the events of one day, each for a random time and a random cluster without a lasting fault.
func (s *season) drawDay(start time.Duration) {
	for _, e := range []struct {
		name, tier string
		everyDays  float64
		happen     func(*seasonCluster)
	}{
		{"a node flaps in", "", 4, func(c *seasonCluster) { s.breakWorker(c, 2*time.Minute) }},
		{"a node is remediated in", "", 10, s.remediate},
		{"a new node is briefly not ready in", "", 7, s.addNode},
		{"the canary scales, beside", "", 20, func(*seasonCluster) { s.autoscale(12) }},
		{"the canary is deleted, beside", "production", 90, func(*seasonCluster) { s.remove(s.canary()) }},
		{"copy", "production", 30, s.addCopy},
		{"delete", "production", 30, s.remove},
		{"the hub restarts, beside", "", 7, func(*seasonCluster) { s.restartHub() }},
		{"disconnect the management cluster of", "", 30, s.disconnect},
	} {
		if s.random.Float64() >= 1/e.everyDays {
			continue
		}
		s.After(start+s.between(0, day), func() {
			if all := s.usable(e.tier); len(all) > 0 {
				c := all[s.random.IntN(len(all))]
				s.note(e.name + " " + c.name)
				e.happen(c)
			}
		})
	}
}

// usable returns the clusters of a tier, or of both, that have neither a lasting fault nor a bad image.
func (s *season) usable(tier string) []*seasonCluster {
	now := s.Clock.Now()
	return slices.DeleteFunc(slices.Clone(s.clusters), func(c *seasonCluster) bool {
		return !strings.HasPrefix(c.tier, tier) || !c.exists.contains(now) || within(s.faults(c), now) || s.hasFlaw(c) || c.brokenBy != nil
	})
}

// isOnTrial reports whether a cluster is being upgraded, or goes first in a running rollout and has started.
func (s *season) isOnTrial(c *seasonCluster) bool {
	return slices.ContainsFunc(s.openUpgrades(c), func(cu *fleetv1.ClusterUpgrade) bool {
		goesFirst := cu.Spec.Canary || cu.Spec.Trial
		return hasStarted(cu) && (goesFirst || cu.Status.Phase != fleetv1.UpgradeSucceeded)
	})
}

func (s *season) openUpgrades(c *seasonCluster) []*fleetv1.ClusterUpgrade {
	open := map[string]bool{}
	for _, ro := range virtual.List[*fleetv1.Rollout](s.Env) {
		open[ro.Name] = ro.Status.EndedAt == nil
	}
	return slices.DeleteFunc(virtual.List[*fleetv1.ClusterUpgrade](s.Env), func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.Cluster.Name != c.name || !open[cu.Spec.Rollout.Name]
	})
}

func (s *season) setReady(node string, ready bool) {
	if slices.Contains(s.Nodes(), node) && s.Node(node).NotReady == ready {
		s.EditNode(node, func(n *virtual.Node) { n.NotReady = !ready })
	}
}

func (s *season) breakWorker(c *seasonCluster, d time.Duration) string {
	node := slices.Max(s.nodesOf(c))
	s.setReady(node, false)
	s.After(d, func() { s.setReady(node, true) })
	return node
}

func (s *season) remediate(c *seasonCluster) {
	node := s.breakWorker(c, 6*time.Minute)
	s.After(5*time.Minute, func() {
		if slices.Contains(s.Nodes(), node) && strings.Contains(node, "-md-") {
			s.RemoveObject(c.member, "Machine", node)
		}
	})
}

func (s *season) scale(c *seasonCluster, workers int) {
	if slices.Contains(s.usable(""), c) {
		s.owner(c).ScalePool("MachineDeployment", c.name+"-md", c.minWorkers+workers-1)
	}
}

func (s *season) addNode(c *seasonCluster) {
	created := len(s.Created)
	s.scale(c, 2)
	s.SettleModels()
	for _, node := range s.Created[created:] {
		s.setReady(node, false)
		s.After(8*time.Minute, func() { s.setReady(node, true) })
	}
	s.After(5*time.Hour, func() { s.scale(c, 1) })
}

// autoscale adds a node to the canary, and removes one, every eight hours.
func (s *season) autoscale(times int) {
	if times > 0 {
		s.scale(s.canary(), 2)
		s.After(4*time.Hour, func() { s.scale(s.canary(), 1) })
		s.After(8*time.Hour, func() { s.autoscale(times - 1) })
	}
}

func (s *season) restartHub() {
	if s.Hub != nil {
		s.StartHub()
	}
}

func (s *season) addCopy(c *seasonCluster) {
	node := s.nodesOf(c)[0]
	if kubelet := s.NodeState(node).Kubelet; kubelet != "" && len(s.usable(c.tier)) <= s.production {
		s.add(c.tier, c.member, kubelet, s.Node(node).Image)
	}
}

func (s *season) remove(c *seasonCluster) {
	if s.incidents != nil { // They name their clusters.
		return
	}
	if all := s.usable(c.tier); slices.Contains(all, c) && len(all) >= s.production && !s.isOnTrial(c) {
		s.deleteCluster(c)
	}
}

// deleteCluster also ends the faults of a cluster.
func (s *season) deleteCluster(c *seasonCluster) {
	for _, x := range s.causes {
		if len(x.clusters) == 1 && x.clusters[0] == c && x.contains(s.Clock.Now()) {
			x.until = s.Clock.Now()
		}
	}
	c.exists.until = s.Clock.Now()
	s.RemoveCluster(c.member, c.name)
}

func (s *season) disconnect(of *seasonCluster) {
	d := s.between(10*time.Minute, 8*time.Hour)
	s.startFault(unreachable, d, slices.DeleteFunc(slices.Clone(s.clusters), func(c *seasonCluster) bool { return c.member != of.member })...)
	s.SetUnreachable(of.member, "i/o timeout")
	s.After(d, func() { s.SetUnreachable(of.member, "") })
}

func (s *season) freeze(d time.Duration) {
	s.note("a Freeze of " + d.String())
	until := s.Clock.Now().Add(d)
	s.frozen = append(s.frozen, period{s.Clock.Now(), until})
	s.CreateFromYAML(&fleetv1.Freeze{}, fmt.Sprintf("{metadata: {name: freeze%d}, spec: {scope: {all: true}, by: %q, reason: holidays, until: %q}}",
		len(s.frozen), s.User, until.Format(time.RFC3339)))
}
