// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The season fails if:
//
//   - a rollout sends production a build that staging has not had, or sends a bad one to a second cluster;
//   - a cluster waits more than eight windows for a good revision, or sixteen for the minor version;
//   - a cluster succeeds with an open Upgrade, or from then on a node or its next worker lacks the target;
//   - by revision, its next worker would get a later revision than a rollout has sent to it;
//   - action is required although no cluster has got a bad revision or has had an outage of two hours, or none names a cluster that a
//     rollout has broken for a day.
//
// A new machine that installs a channel gets its current revision, even a bad one. That applies to control plane machines, and by
// channel to workers. The season applies that damage and counts it, but does not fail, because no rollout is involved.

// snapSeasonWindows is the most that a cluster waits for a good build: the two minAges, and two nights for each tier.
const snapSeasonWindows = 8

// judgeRefresh requires that production gets only what staging has run, and that a bad build reaches one cluster of one tier.
func (s *snapSeason) judgeRefresh(c *seasonCluster, node, target string) {
	version, revision := s.ResolveSnap(target, s.Node(node).Architecture)
	n, built := s.buildOf[revision]
	if !built {
		s.fail(node + " is refreshed to " + target + ", which is not a new build")
	}
	b, release := s.builds[n], fmt.Sprint(n, " ", version)
	if previous := s.sent[c]; previous != nil && previous != b && previous.affects(c.tier, "") {
		s.neededAt = s.Clock.Now() // The clock may have jumped since judgeActions last saw the bad build.
	}
	s.sent[c] = b
	oldest, _ := s.VersionRange(c.member, c.name) // A cluster has one target, and any node that changes its minor version needs the channel.
	switch sameMinor := virtual.MinorsAhead(version, oldest) == 0; {
	case sameMinor && s.spec.byRevision != strings.HasPrefix(target, "revision="):
		s.fail(fmt.Sprintf("%s is refreshed to %s, and snapsHeld is %t", node, target, s.spec.byRevision))
	case c.tier == "staging":
		s.staged[release] = true
	case !s.staged[release]:
		s.fail(node + " gets build " + release + " before staging")
	}
	if !b.affects(c.tier, "") || slices.Contains(b.broken[c.tier], c.name) {
		return
	}
	if len(b.broken) > 0 {
		s.fail(fmt.Sprintf("%s gets a revision that %s, and has broken %v", node, b.flaw, b.broken))
	}
	b.broken[c.tier] = []string{c.name}
	s.recordCause(c, b)
	c.brokenAt = s.Clock.Now() // A new machine may have broken it earlier, while no check ran.
}

// judgeSuccess is called when the hub reports a cluster as upgraded.
func (s *snapSeason) judgeSuccess(cu *fleetv1.ClusterUpgrade) {
	c := s.cluster(cu.Spec.Cluster.Name)
	for _, ro := range virtual.List[*fleetv1.Rollout](s.Env) {
		if ro.UID == cu.Spec.Rollout.UID {
			s.succeeded[c] = ro.Spec.Target
		}
	}
	s.note("    " + c.name + " has succeeded in " + cu.Spec.Rollout.Name)
	if u := s.OpenK8sdUpgrade(c.member, c.name); u != nil {
		s.fail(fmt.Sprintf("%s has succeeded, but k8sd's Upgrade is open: %+v", c.name, *u))
	}
	s.judgeMachines(c)
}

// judgeMachines requires that the last success of a cluster is true for each of its nodes, and for the next worker.
func (s *snapSeason) judgeMachines(c *seasonCluster) {
	target, found := s.succeeded[c]
	if !found {
		return
	}
	require := func(machine, architecture, version, revision string) {
		wanted := s.RevisionOf(target, architecture)
		if wanted == "" || revision < wanted || virtual.CompareVersions(version, target.Version) < 0 {
			s.fail(fmt.Sprintf("%s has succeeded with %s (%s), but %s has %s (%s)", c.name, target.Version, wanted, machine, version, revision))
		}
	}
	for _, node := range s.joinedNodes(c) {
		require(node, s.Node(node).Architecture, s.NodeState(node).Kubelet, s.NodeState(node).Revision)
		if s.Node(node).HookFailed {
			s.fail("the hook of " + node + " has failed")
		}
	}
	version, revision := s.NextSnap(c.member, c.name, c.name+"-md")
	for _, worker := range s.workersOf(c) {
		require("its next worker", s.Node(worker).Architecture, version, revision)
	}
	if b := s.builds[s.buildOf[revision]]; s.spec.byRevision && b.at.After(cmp.Or(s.sent[c], b).at) {
		s.fail(fmt.Sprintf("the next worker of %s gets revision %s, which no rollout has sent to it", c.name, revision))
	}
}

// judgeActions requires an action for a cluster that a rollout has broken, and accepts one only because of a bad build or a
// long outage.
func (s *snapSeason) judgeActions(items []advice.Item, listed []byte) {
	for _, c := range s.clusters {
		gotBadBuild := s.sent[c] != nil && s.sent[c].affects(c.tier, "")
		if gotBadBuild || c.brokenBy != nil {
			s.neededAt = s.Clock.Now()
		} else {
			s.endDamage(c)
		}
		if x := s.faultOf(c, applicationOutage); x != nil && s.Clock.Since(x.from) >= selfHealing[x.kind] {
			s.neededAt = later(s.neededAt, x.until)
		}
		staysBroken := gotBadBuild && c.brokenBy != nil && s.Clock.Since(c.brokenAt) > day
		if staysBroken && !c.isNamedIn(listed) {
			s.fail(c.name + " stays broken, and no action names it")
		}
	}
	needed := s.Clock.Since(s.neededAt) < time.Hour // A corrected revision takes some minutes to be verified.
	s.recordCalls(items)
	for _, item := range items {
		if !needed {
			s.fail("no person is needed, but action is required: " + describeAction(item))
		}
	}
}

func describeAction(item advice.Item) string {
	parts := []string{item.Reason + ": " + item.What}
	for _, cause := range item.Causes {
		parts = append(parts, cause.Cluster+" "+cmp.Or(cause.Why, &advice.Why{}).Message)
	}
	return strings.Join(parts, "; ")
}

// judgeLag requires each good build on time. The next minor version may also wait for one rollout of the current one.
func (s *snapSeason) judgeLag() {
	now := s.Clock.Now()
	for _, c := range s.clusters {
		for n := len(c.got); n < len(s.builds); n++ {
			if b := s.builds[n]; !b.isBad() && s.windows(c, period{b.at, now}) > snapSeasonWindows {
				s.fail(fmt.Sprintf("%s has waited more than %d windows for build %d", c.name, snapSeasonWindows, n))
			}
		}
		if s.climbed[c].IsZero() && s.windows(c, period{s.minorPublishedAt(), now}) > 2*snapSeasonWindows {
			s.fail(fmt.Sprintf("%s has waited more than %d windows for %s", c.name, 2*snapSeasonWindows, seasonMinor))
		}
	}
}

func (s *snapSeason) minorPublishedAt() time.Time {
	return s.lasts.from.Add(time.Duration(s.spec.minorFrom) * week)
}

// run lets the season pass, and requires that it has tested what its spec says.
func (s *snapSeason) run() {
	s.pass(func() {
		for _, j := range s.judges {
			for _, violation := range j.Violations {
				s.fail(violation)
			}
		}
		items, listed := s.requiredActions(s.readHub())
		s.judgeActions(items, listed)
		s.judgeLag()
		for _, c := range s.clusters {
			s.judgeMachines(c)
			s.replaceUnready(c)
		}
	})
	for n, f := range s.badBuilds {
		if len(s.builds[n].broken)+len(s.builds[n].installed) == 0 {
			s.fail(fmt.Sprintf("build %d %s, but has reached no cluster", n, f))
		}
	}
	switch {
	case s.struck != len(s.spec.outages):
		s.fail(fmt.Sprintf("%d of %d outages have happened", s.struck, len(s.spec.outages)))
	case len(s.refused) == 0:
		s.fail("k8sd has refused no control plane machine")
	case len(s.climbed) < len(s.clusters):
		s.fail("not all clusters run " + seasonMinor)
	case s.rollouts > 2*(len(s.builds)+3):
		s.fail(fmt.Sprintf("two policies have needed %d Rollouts for %d builds", s.rollouts, len(s.builds)))
	}
}
