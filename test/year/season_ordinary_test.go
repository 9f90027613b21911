// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// An ordinary season has only good releases, and clusters with a life of their own. The workers of the first staging cluster are scaled to
// zero each night, and the canary of production has none. Administrators cordon nodes, workers die, teams deploy broken versions, owners
// install a hotfix, and commits arrive late. None of that falls into the upgrade or the soak of a canary or a trial, so the hub has no
// evidence against any release: each cluster gets each release once, and a hotfix stays until the next one.

const hotfix, lateCommits causeKind = "a hotfix of its owner", "commits that take 20 minutes"

// ordinarySeason is a season with that life, and its judge.
type ordinarySeason struct {
	*season

	// installed has what the control plane of each cluster has got, in order: an image, or in place a version.
	installed map[*cluster][]string
	// hotfixedAt has the number of builds that existed at a cluster's last hotfix.
	hotfixedAt map[*cluster]int
	events     map[string]int
}

var ordinaryMethods = []method{byChannel, withImages, withVariable, withGit}

func TestOrdinaryLifeChangesNoMachine(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for _, m := range ordinaryMethods {
		t.Run(string(m), func(t *testing.T) {
			t.Parallel()
			liveOrdinarily(t, m, 7)
		})
	}
}

// BenchmarkOrdinaryYear logs the calls for a person by their cause.
func BenchmarkOrdinaryYear(b *testing.B) {
	for _, m := range ordinaryMethods {
		b.Run(string(m), func(b *testing.B) {
			s := liveOrdinarily(b, m, 51)
			b.ReportMetric(float64(s.upgrades), "upgrades")
			b.ReportMetric(float64(total(s.calls.byReason)), "calls")
		})
	}
}

func liveOrdinarily(tb testing.TB, m method, weeks int) *ordinarySeason {
	tb.Helper()
	spec := seasonSpec{
		seed: 1, weeks: weeks, staging: 2, production: 4, delivery: m, cadence: patchInterval,
		badBuilds: map[int]flaw{}, incidents: map[int][]incident{},
	}
	s := &ordinarySeason{season: newSeason(tb, spec), installed: map[*cluster][]string{}, hotfixedAt: map[*cluster]int{}, events: map[string]int{}}
	s.random = rand.New(rand.NewPCG(spec.seed, uint64(weeks)))
	if m == withGit {
		virtual.Edit(s.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { r.Spec.OnSyncTimeout = "" })
	}
	s.watchControlPlanes()
	s.setWorkers(s.canary(), 0)
	for n := range 7 * weeks {
		s.drawOrdinaryDay(time.Duration(n)*day, n)
	}
	s.pass(func() {
		s.judgeWrites()
		s.calls.poll()
	})
	for _, c := range s.clusters {
		if len(c.reached) != len(s.builds) {
			s.object("%s has got %d of %d builds: %q", c.name, len(c.reached), len(s.builds), s.installed[c])
		}
	}
	calls := map[causeKind]int{}
	for _, x := range s.causes {
		calls[x.kind] += len(x.calls)
	}
	tb.Logf("%d upgrades; events: %v; calls by cause: %v; by reason: %v", s.upgrades, s.events, calls, s.calls.byReason)
	return s
}

// watchControlPlanes judges each new or refreshed machine. Control planes are not scaled, so only an upgrade or a rollback changes them.
func (s *ordinarySeason) watchControlPlanes() {
	inspect, seen := s.onMachineWrite, map[string]string{}
	s.onMachineWrite = func(name string) {
		inspect(name)
		c := s.cluster(name)
		for _, node := range s.nodesOf(c) {
			got := s.Node(node).Image
			if s.delivery == byChannel {
				got = s.NodeState(node).Kubelet
			}
			if strings.Contains(node, "-cp-") && seen[node] != got {
				seen[node] = got
				s.judgeInstalled(c, got)
			}
		}
	}
}

func (s *ordinarySeason) judgeInstalled(c *cluster, got string) {
	earlier := s.installed[c]
	s.installed[c] = append(earlier, got)
	machines := 1
	if s.delivery == byChannel {
		machines = 3
	}
	if count := len(slices.DeleteFunc(slices.Clone(earlier), func(e string) bool { return e != got })); count >= machines {
		s.object("the control plane of %s gets %s again, after %q", c.name, got, earlier)
	}
	if n := buildOfImage(got); n >= 0 && n < s.hotfixedAt[c] {
		s.object("%s loses its hotfix for build %d, which is older", c.name, n)
	}
}

func (s *ordinarySeason) setWorkers(c *cluster, workers int) {
	s.owner(c).ScalePool("MachineDeployment", c.name+"-md", workers)
}

// drawOrdinaryDay schedules the night of staging, and every third day an event.
func (s *ordinarySeason) drawOrdinaryDay(start time.Duration, number int) {
	if s.delivery != byChannel { // New machines would install the version of their spec.
		midnight := s.now().Truncate(day).Add(day).Sub(s.now()) + start
		s.schedule(midnight-4*time.Hour, func() { s.setWorkers(s.clusters[0], 0) })
		s.schedule(midnight+6*time.Hour, func() { s.setWorkers(s.clusters[0], 1) })
	}
	if number%3 != 2 || s.lasts.until.Sub(s.now()) < start+week {
		return
	}
	events := map[string]func(*cluster){"a cordon": s.cordon, string(deadWorker): s.killWorker, string(applicationOutage): s.breakDeployment}
	if s.delivery != byChannel {
		events[string(hotfix)] = s.installHotfix
	}
	if s.delivery == withGit {
		events[string(lateCommits)] = s.delayCommits
	}
	name := slices.Sorted(maps.Keys(events))[s.faultDeck.deal(s.random, len(events))]
	s.schedule(start+s.between(0, day), func() {
		candidates := slices.DeleteFunc(s.usable(""), func(c *cluster) bool { return s.isOnTrial(c) || c == s.canary() || c == s.clusters[0] })
		if len(candidates) > 0 {
			c := candidates[s.random.IntN(len(candidates))]
			s.note("%s has %s", c.name, name)
			s.events[name]++
			events[name](c)
		}
	})
}

func (s *ordinarySeason) cordon(c *cluster) {
	node := s.workersOf(c)[0]
	s.owner(c).SetCordoned(node, true)
	s.schedule(2*day, func() {
		if slices.Contains(s.Nodes(), node) {
			s.owner(c).SetCordoned(node, false)
		}
	})
}

func (s *ordinarySeason) killWorker(c *cluster) {
	node, lasts := s.workersOf(c)[0], s.drawDuration(2*day)
	s.startFault(deadWorker, lasts, c).node = node
	s.SwitchOff(node)
	s.schedule(lasts, func() {
		if slices.Contains(s.Nodes(), node) {
			s.SwitchOn(node)
		}
	})
}

func (s *ordinarySeason) breakDeployment(c *cluster) {
	s.startFault(applicationOutage, s.drawDuration(2*day), c)
}

// installHotfix starts from the newest build, for whose version the image is made.
func (s *ordinarySeason) installHotfix(c *cluster) {
	if len(c.reached) < len(s.builds) {
		s.events[string(hotfix)]--
		return
	}
	image := fmt.Sprint("hotfix", s.events[string(hotfix)])
	s.AddImage(c.member, image, virtual.Image{Kubelet: s.builds[len(s.builds)-1].version})
	s.hotfixedAt[c] = len(s.builds)
	s.startFault(hotfix, s.cadence-s.Clock.Since(s.builds[len(s.builds)-1].at)+2*week, c)
	s.owner(c).InstallImage(image)
}

func (s *ordinarySeason) delayCommits(*cluster) {
	usual := s.Git.SyncDelay
	s.Git.SyncDelay = 20 * time.Minute
	s.addFault(lateCommits, s.clusters...).until = s.now().Add(2 * day)
	s.schedule(2*day, func() { s.Git.SyncDelay = usual })
}
