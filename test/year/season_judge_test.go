// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/virtual"
)

// Each season also has a calm run, with the same good and bad releases and the same Freeze, but no other event. Besides the invariants
// of the judge, a season checks four outcomes against the nodes and the applications:
//
//   - A bad release stops. The season fails if: A cluster starts an image while a staging cluster, a canary or a trial has been broken
//     with it for ten minutes. An image whose fault shows within the soak breaks a second cluster of a tier, or a third if it gets no
//     instance. A broken cluster is not back when the first window closes after its two hours or, if it cannot or must not go back,
//     after a good image of its version. It stays broken for 30 hours without a call.
//   - A good release arrives. The season fails if: A cluster gets it more than two of its windows later than in the calm run, or waits
//     more than eight windows in the calm run (eleven with several images a week).
//   - status is true. The season fails if: It lists an action whose cause has been over for an hour, shows a cluster with a dead node
//     as healthy or a well one as broken, or disagrees with the nodes about who is behind. It omits a faulty cluster that has failed
//     without a rollback or has been deferred for days, or a paused one that is 12 days behind.
//   - One call for each cause. The season fails if: A cause has a second call, or any call although it ended by itself in time. The
//     benchmark counts these instead of failing.
//
// A call is a new item in windlass status. Its cause is a fault, the damage of an image in one cluster, a bad image without a successor for a day,
// or a week beyond minAge in which bad images have kept a tier unpatched. selfHealing in causes_test.go has the time after which each may require action, such as
// two hours for an outage, a day for a blocked drain and a week for a pause.
//
// Windows in a Freeze, or during the cluster's own fault, do not count. The other clusters may be later by the length of a sudden Freeze
// or of an outage of the hub. A cluster that a correction has reached early in the calm run is compared with the last one of its tier.
// There are these exceptions:
//
//   - An image corrupts data. Expectation: Action is required. The cluster is back once its owner has restored the data. Reason: No
//     image repairs that.
//   - An owner pauses a canary or a trial during its upgrade or soak. Expectation: The others may be later by up to a day. Reason: The
//     image may be why it was paused.
//   - No staging cluster is without a fault, or the only one was rebuilt. Expectation: Production may wait eight days from the
//     publication. Reason: It waits for follow.afterTimeout.
//   - A fault stays in doubt: it follows a new version, it flaps, it is a lack of quota, or no other witness of that tier has the image
//     while a Deployment is down. Expectation: That image may be lost, if action is required. The next one is on time. Reason: No
//     rollback tells the fault from a bad image.
//   - A cluster has the image, but no upgrade has verified it. Expectation: It may be reported as behind. Reason: Its upgrade is
//     repeated.
//
// The pool of a dead worker has two machines, since the death of a pool's only machine looks like a bad image.

// closed implements Judge.Closed.
func (s *season) closed(start virtual.Start) string {
	now := s.now()
	switch {
	case start.Unheld && within(s.faults(s.cluster(start.Cluster)), now):
	case !start.Proposal && !s.isOpen(s.cluster(start.Cluster), now):
		return "it has no window"
	case s.isStopped(nil, freeze, now):
		return "it is frozen"
	}
	return ""
}

// reactionTime is how long the hub may take to notice a change, since the clock jumps.
const reactionTime = 10 * time.Minute

func (c *cluster) isWitnessOf(build int) bool { return c.tier == staging || c.wentFirst[build] }

// othersWith returns the other clusters that run the image of a cluster on all their nodes, and whose state the hub can see.
func (s *season) othersWith(c *cluster, build int) []*cluster {
	return slices.DeleteFunc(slices.Clone(s.clusters), func(other *cluster) bool {
		if other == c || !other.exists.until.IsZero() || s.has(other, unreachable) || s.imageOf(build, other.member) != s.imageOf(build, c.member) {
			return true
		}
		oldest, newest := s.buildsIn(other)
		return oldest != build || newest != build
	})
}

// judgeStart requires that no cluster starts a build while a witness has broken with it. Staging does not follow production.
func (s *season) judgeStart(c *cluster, build int) {
	for _, other := range s.othersWith(c, build) {
		precedes := other.tier == staging || c.tier == production
		if !precedes || !other.isWitnessOf(build) || other.downSince.IsZero() {
			continue
		}
		if !other.downSince.Before(other.started[build]) && s.Clock.Since(other.downSince) > reactionTime {
			s.object("%s starts build %d while %s is broken", c.name, build, other.name)
		}
	}
}

// judgeInstallation is called when a cluster gets a bad image.
func (s *season) judgeInstallation(c *cluster, b *build) {
	if c.tier == production && len(b.broken[staging]) > 0 {
		s.object("%s gets an image that %s, and has broken %v", c.name, b.flaw, b.broken)
	}
}

// recordDamage allows one broken cluster in each tier, if the flaw shows within the soak. A missing image needs a second one.
func (s *season) recordDamage(c *cluster, b *build) {
	if !slices.ContainsFunc(s.causes, func(x *cause) bool { return x.build == b && x.clusters[0] == c && x.until.IsZero() }) {
		s.addFault(badImage, c).build = b
	}
	if c.brokenBy == nil {
		c.brokenBy = b
		c.brokenAt = s.now()
		c.brokeFrom = virtual.InitialVersion
		if n := len(c.reached); n > 0 {
			c.brokeFrom = s.builds[n-1].version
		}
		s.faultChangedAt = s.now()
		if b.damage == corruptsData {
			c.damagedUntil = s.now().Add(restoreTime)
			s.schedule(restoreTime, s.inspectChange)
		}
	}
	if slices.Contains(b.broken[c.tier], c.name) {
		return
	}
	s.note("  %s is broken", c.name)
	b.broken[c.tier] = append(b.broken[c.tier], c.name)
	allowed := 1
	if b.damage == getsNoInstance {
		allowed = 2
	}
	if len(b.broken[c.tier]) > allowed && b.delay < afterSoak {
		s.object("an image that %s has broken %v", b.flaw, b.broken)
	}
}

// judge compares what the hub reports with the nodes and the applications.
func (s *season) judge() {
	s.judgeWrites()
	s.recordUnpatched()
	s.calls.poll()
	for _, c := range s.clusters {
		if !c.exists.until.IsZero() || s.has(c, unreachable) {
			continue
		}
		s.judgeRepair(c)
		if within(s.faults(c), s.now()) && s.hasWaitedForDays(c) && !s.calls.names(c) {
			s.object("%s requires action, and is not listed", c.name)
		}
	}
	if s.Clock.Since(s.movedAt) > reactionTime && s.Clock.Since(s.comparedAt) > time.Hour {
		s.comparedAt = s.now()
		s.judgeStatuses(s.calls.state)
	}
}

// judgePromises requires that no cluster has started before the notBefore of an announcement.
func (s *season) judgePromises() {
	for _, broken := range s.promises.Broken {
		s.object("%s", broken)
	}
}

func (s *season) judgeStatuses(state *hubstate.State) {
	lagging := laggingClusters(state, s.now())
	for _, wc := range state.WorkloadClusters {
		c := s.cluster(wc.Spec.Cluster.Name)
		if c.exists.until.IsZero() && !s.has(c, unreachable) && s.Clock.Since(c.changedAt) > reactionTime {
			s.judgeStatus(c, wc, lagging[c.name])
		}
	}
}

func laggingClusters(state *hubstate.State, now time.Time) map[string]bool {
	lagging := map[string]bool{}
	for _, p := range state.Policies {
		for _, l := range state.Series(p).Lags(now) {
			lagging[l.Cluster.Spec.Cluster.Name] = true
		}
	}
	return lagging
}

// judgeStatus requires that the health, the lag and the incident that the hub reports for a cluster at rest are true now.
func (s *season) judgeStatus(c *cluster, wc *fleetv1.WorkloadCluster, lags bool) {
	allReady := !slices.ContainsFunc(s.nodesOf(c), func(node string) bool { return !s.NodeState(node).Ready })
	if !allReady && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) && !c.downSince.IsZero() {
		s.object("%s is reported as healthy, and has a Node that is not ready", c.name)
	}
	last := len(s.builds) - 1
	oldest, newest := s.buildsIn(c)
	isUnverified := slices.ContainsFunc(s.openUpgrades(c), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase != fleetv1.UpgradeSucceeded })
	isTrue := lags == (oldest < last) || lags && isUnverified
	if oldest == newest && !s.builds[last].isBad() && !s.announced && !isTrue {
		s.object("%s runs build %d of %d, but its lag is reported as %t", c.name, oldest, last, lags)
	}
	isWell := allReady && c.downSince.IsZero() && c.brokenBy == nil
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](s.Env) {
		for _, x := range p.Status.Incidents {
			if x.Cluster == wc.Path() && isWell && (x.OwnFault || x.State == "Broken") && !s.has(c, pausedCluster) {
				s.object("%s is well, but its incident with %s reports a fault", c.name, x.Artifact)
			}
		}
	}
}

// recordUnpatched starts and ends the cause that bad builds are for a tier that they keep unpatched.
func (s *season) recordUnpatched() {
	switch x, lacks := s.faultOf(s.clusters[0], unpatched), s.lacksGoodBuild(); {
	case x == nil && lacks:
		s.addFault(unpatched, s.clusters[0])
	case x != nil && !lacks:
		x.until = s.now()
	}
}

// lacksGoodBuild reports whether a cluster lacks a build while the newest one has broken a cluster a day ago, or lags by a week more
// than its minAges and has missed a bad build.
func (s *season) lacksGoodBuild() bool {
	isUncorrected := func(x *cause) bool { return x.build == s.builds[len(s.builds)-1] && s.Clock.Since(x.from) >= day }
	grace := map[string]time.Duration{staging: week + day, production: week + 4*day}
	return slices.ContainsFunc(s.usable(""), func(c *cluster) bool {
		n := len(c.reached)
		if n == len(s.builds) {
			return false
		}
		if slices.ContainsFunc(s.causes, isUncorrected) {
			return true
		}
		if s.Clock.Since(s.builds[n].listedAt) < grace[c.tier] {
			return false
		}
		return slices.ContainsFunc(s.builds[n:], func(b *build) bool { return len(b.broken) > 0 })
	})
}

// hasWaitedForDays leaves time for the next window and for the patience of a wait, which a Freeze suspends. An owner's pause
// matters only once the cluster lags by a week more than the minAges.
func (s *season) hasWaitedForDays(c *cluster) bool {
	now := s.now()
	if pause := s.faultOf(c, pausedCluster); pause != nil {
		n := len(c.reached)
		lags := n < len(s.builds) && !s.builds[n].isBad() && now.Sub(s.builds[n].at) > 12*day
		return lags && now.Sub(pause.from) > week+day
	}
	return slices.ContainsFunc(s.openUpgrades(c), func(cu *fleetv1.ClusterUpgrade) bool {
		waited := now.Sub(fleetv1.Instant(cu.Status.Since)) - covered(s.freezes(), period{fleetv1.Instant(cu.Status.Since), now})
		if cu.Status.Phase == fleetv1.UpgradeFailed {
			return waited > 3*time.Hour && cu.Spec.RolledBackBy == "" // judgeRepair holds the hub to its rollback.
		}
		return cu.Status.Phase == fleetv1.UpgradeDeferred && waited > 3*day
	})
}

func (s *season) periodsOf(kinds ...causeKind) (all []period) {
	for _, x := range s.causes {
		if slices.Contains(kinds, x.kind) {
			all = append(all, x.period)
		}
	}
	return all
}
