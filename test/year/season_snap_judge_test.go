// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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
func (s *snapSeason) judgeRefresh(c *cluster, node, target string) {
	version, revision := s.ResolveSnap(target, s.Node(node).Architecture)
	n, built := s.buildOf[revision]
	if !built {
		s.object("%s is refreshed to %s, which is not a new build", node, target)
	}
	b, release := s.builds[n], fmt.Sprint(n, " ", version)
	s.sent[c] = b
	oldest, _ := s.VersionRange(c.member, c.name) // A cluster has one target, and any node that changes its minor version needs the channel.
	switch sameMinor := virtual.MinorsAhead(version, oldest) == 0; {
	case sameMinor && s.spec.byRevision != strings.HasPrefix(target, "revision="):
		s.object("%s is refreshed to %s, and snapsHeld is %t", node, target, s.spec.byRevision)
	case c.tier == staging:
		s.staged[release] = true
	case !s.staged[release]:
		s.object("%s gets build %s before staging", node, release)
	}
	if !b.affects(c.tier, "") || slices.Contains(b.broken[c.tier], c.name) {
		return
	}
	if len(b.broken) > 0 {
		s.object("%s gets a revision that %s, and has broken %v", node, b.flaw, b.broken)
	}
	b.broken[c.tier] = []string{c.name}
	s.recordCause(c, b)
	c.brokenAt = s.now() // A new machine may have broken it earlier, while no check ran.
}

// judgeSuccess is called when the hub reports a cluster as upgraded.
func (s *snapSeason) judgeSuccess(cu *fleetv1.ClusterUpgrade) {
	c := s.cluster(cu.Spec.Cluster.Name)
	for _, ro := range virtual.List[*fleetv1.Rollout](s.Env) {
		if ro.UID == cu.Spec.Rollout.UID {
			s.succeeded[c] = ro.Spec.Target
		}
	}
	s.note("    %s has succeeded in %s", c.name, cu.Spec.Rollout.Name)
	if u := s.OpenK8sdUpgrade(c.member, c.name); u != nil {
		s.object("%s has succeeded, but k8sd's Upgrade is open: %+v", c.name, *u)
	}
	s.judgeMachines(c)
}

// judgeMachines requires that the last success of a cluster is true for each of its nodes, and for the next worker.
func (s *snapSeason) judgeMachines(c *cluster) {
	target, found := s.succeeded[c]
	if !found {
		return
	}
	require := func(machine, architecture, version, revision string) {
		wanted := s.RevisionOf(target, architecture)
		if wanted == "" || revision < wanted || virtual.CompareVersions(version, target.Version) < 0 {
			s.object("%s has succeeded with %s (%s), but %s has %s (%s)", c.name, target.Version, wanted, machine, version, revision)
		}
	}
	for _, node := range s.joinedNodes(c) {
		require(node, s.Node(node).Architecture, s.NodeState(node).Kubelet, s.NodeState(node).Revision)
		if s.Node(node).HookFailed {
			s.object("the hook of %s has failed", node)
		}
	}
	version, revision := s.NextSnap(c.member, c.name, c.name+"-md")
	for _, worker := range s.workersOf(c) {
		require("its next worker", s.Node(worker).Architecture, version, revision)
	}
	if b := s.builds[s.buildOf[revision]]; s.spec.byRevision && b.at.After(cmp.Or(s.sent[c], b).at) {
		s.object("the next worker of %s gets revision %s, which no rollout has sent to it", c.name, revision)
	}
}

// judgeActions requires an action for a cluster that a rollout has broken, and accepts one only because of a bad build or a
// long outage.
func (s *snapSeason) judgeActions() {
	s.calls.poll()
	for _, c := range s.clusters {
		gotBadBuild := s.sent[c] != nil && s.sent[c].affects(c.tier, "")
		if !gotBadBuild && c.brokenBy == nil {
			s.endCauses(badImage, c.name)
		}
		staysBroken := gotBadBuild && c.brokenBy != nil && s.Clock.Since(c.brokenAt) > day
		if staysBroken && !s.calls.names(c) {
			s.object("%s stays broken, and no action names it", c.name)
		}
	}
	isNeeded := slices.ContainsFunc(s.causes, func(x *cause) bool {
		isLongOutage := x.kind == applicationOutage && x.needsPerson() && s.Clock.Since(x.from) >= selfHealing[x.kind]
		return s.isCurrent(x) && (x.kind == badImage || isLongOutage)
	})
	if len(s.calls.required) > 0 && !isNeeded {
		s.object("no person is needed, but action is required: %s", describeAction(s.calls.required[0]))
	}
}

// judgeLag requires each good build on time. The next minor version may also wait for one rollout of the current one.
func (s *snapSeason) judgeLag() {
	now := s.now()
	for _, c := range s.clusters {
		for n := len(c.reached); n < len(s.builds); n++ {
			if b := s.builds[n]; !b.isBad() && s.windows(c, period{b.at, now}) > snapSeasonWindows {
				s.object("%s has waited more than %d windows for build %d", c.name, snapSeasonWindows, n)
			}
		}
		if s.climbed[c].IsZero() && s.windows(c, period{s.minorPublishedAt(), now}) > 2*snapSeasonWindows {
			s.object("%s has waited more than %d windows for %s", c.name, 2*snapSeasonWindows, seasonMinor)
		}
	}
}

func (s *snapSeason) minorPublishedAt() time.Time {
	return s.lasts.from.Add(time.Duration(s.spec.minorFrom) * week)
}

// run lets the season pass, and requires that it has tested what its spec says.
func (s *snapSeason) run() {
	s.pass(func() {
		s.judgeWrites()
		s.judgeActions()
		s.judgeLag()
		for _, c := range s.clusters {
			s.judgeMachines(c)
			s.replaceUnready(c)
		}
	})
	for n, f := range s.badBuilds {
		if len(s.builds[n].broken)+len(s.builds[n].installed) == 0 {
			s.object("build %d %s, but has reached no cluster", n, f)
		}
	}
	switch {
	case s.struck != len(s.spec.outages):
		s.object("%d of %d outages have happened", s.struck, len(s.spec.outages))
	case len(s.refused) == 0:
		s.object("k8sd has refused no control plane machine")
	case len(s.climbed) < len(s.clusters):
		s.object("not all clusters run %s", seasonMinor)
	case s.rollouts > 2*(len(s.builds)+3):
		s.object("two policies have needed %d Rollouts for %d builds", s.rollouts, len(s.builds))
	}
}
