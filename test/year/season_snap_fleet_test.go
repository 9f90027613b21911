// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	failsToInstall damage = "fails to install"
	// seasonMinor is the minor version to which a snapSeason climbs.
	seasonMinor = "v1.34"
)

// snapSeasonSpec describes a snapSeason. Each week has one build, and each fourth build is a patch.
type snapSeasonSpec struct {
	seasonSpec
	// byRevision sets snapsHeld. The nodes hold the snap either way.
	byRevision bool
	// minorFrom is the first build that also exists for seasonMinor.
	minorFrom int
	// outages of the store are by build. Each starts with a refresh in production.
	outages map[int]time.Duration
}

// snapSeason is a season of Canonical Kubernetes clusters that follow the snap store.
type snapSeason struct {
	*season
	spec snapSeasonSpec
	// buildOf has the number of the build of each revision but the first.
	buildOf map[string]int
	// staged are the builds that Windlass has installed in staging, as in "3 v1.33.5".
	staged map[string]bool
	// sent is the last build that Windlass has sent to each cluster, and succeeded the last target that it has reported as reached.
	sent      map[*cluster]*build
	succeeded map[*cluster]fleetv1.Target
	// climbed is when each cluster first ran seasonMinor on all nodes.
	climbed map[*cluster]time.Time
	// refused are the clusters in which k8sd has refused a join.
	refused map[*cluster]bool
	// crashing are the clusters whose revision breaks the application.
	crashing map[*cluster]bool
	// exposures counts how often a bad build has reached a production cluster with a new machine.
	exposures     int
	pendingOutage time.Duration
	rollouts      int
}

var (
	snapSeasonMembers = []struct {
		name string
		virtual.ManagementCluster
	}{
		{"provider", virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}},
		{"k8sd", virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd}},
		{"agent", virtual.ManagementCluster{Agent: true}},
	}
	// snapSeasonShapes are given to the clusters of a tier, in turn.
	snapSeasonShapes = []struct {
		controlPlane  int
		architectures map[string]string
	}{
		{3, map[string]string{"md": virtual.ARM64}},
		{5, nil},
		{1, map[string]string{"cp": virtual.ARM64, "md": virtual.ARM64}},
	}
)

func newSnapSeason(tb testing.TB, spec snapSeasonSpec) *snapSeason {
	tb.Helper()
	spec.delivery = inPlace
	s := &snapSeason{
		season: emptySeason(tb, spec.seasonSpec), spec: spec, buildOf: map[string]int{}, staged: map[string]bool{},
		sent: map[*cluster]*build{}, succeeded: map[*cluster]fleetv1.Target{}, climbed: map[*cluster]time.Time{},
		refused: map[*cluster]bool{}, crashing: map[*cluster]bool{},
	}
	s.random = rand.New(rand.NewPCG(spec.seed, 1))
	s.OnRefresh = s.observeSnapRefresh
	s.onMachineWrite = func(string) { s.inspectSoon(s.inspectSnaps) }
	s.addFleet()
	s.startWriteJudges(s.closed)
	s.start(s.observeSnapWrite)
	s.applyDraft(s.chooseOptions)
	s.Run(time.Minute)
	s.begin()
	for n := range spec.weeks {
		s.schedule(time.Duration(n)*week, s.publishRevisions)
		s.drawWeek(time.Duration(n) * week)
	}
	for n := range spec.weeks {
		c, lasts := s.clusters[(n+1)%len(s.clusters)], s.between(10*time.Minute, 8*time.Hour)
		s.schedule(time.Duration(n)*week+s.between(3*day, week), func() { s.startApplicationOutage(c, lasts) })
	}
	return s
}

func (s *snapSeason) addFleet() {
	s.addNights()
	for _, mc := range snapSeasonMembers {
		s.addManagementCluster(mc.name, mc.ManagementCluster)
	}
	for i := range s.staging {
		s.addSnapCluster(staging, i)
	}
	for i := range s.production {
		s.addSnapCluster(production, i)
	}
}

func (s *snapSeason) addSnapCluster(tier string, i int) {
	shape := snapSeasonShapes[i%len(snapSeasonShapes)]
	member := s.members[(len(s.clusters)+int(s.seed))%len(s.members)]
	s.provision(&cluster{name: fmt.Sprint(tier, i), member: member, tier: tier, calendar: nights.name}, virtual.Cluster{
		ControlPlane: shape.controlPlane, Pools: []int{1}, Snap: &virtual.Snap{Held: true, Architectures: shape.architectures},
	})
}

// chooseOptions makes the choices that the comments of the draft offer.
func (s *snapSeason) chooseOptions(drafted *model.Snapshot) {
	for _, p := range drafted.Policies {
		p.Spec.Target.SnapsHeld = s.spec.byRevision
		if s.spec.byRevision { // By channel, the next release repairs a broken cluster.
			p.Spec.Rollback = fleetv1.RollbackPatches
		}
		p.Spec.Target.MinorUpgrade = "Allow"
		p.Spec.Target.Follow.MaxMinorsBehind = new(int32(0))
	}
}

// publishRevisions moves the channel of each minor version.
func (s *snapSeason) publishRevisions() {
	n := len(s.builds)
	b := &build{flaw: s.badBuilds[n], at: s.now(), installed: map[*cluster]time.Time{}, broken: map[string][]string{}}
	s.builds = append(s.builds, b)
	versions := []string{fmt.Sprint("v1.33.", 5+n/4)}
	if n >= s.spec.minorFrom {
		versions = append(versions, fmt.Sprint(seasonMinor, ".", n/4))
	}
	for _, version := range versions {
		r := s.PublishSnap(version)
		s.BreakSnap(r, map[damage]virtual.SnapFlaw{failsToInstall: virtual.RefreshFails, neverReady: virtual.NodeNeverReady}[b.damage])
		for _, revision := range r.Revisions {
			s.buildOf[revision] = n
		}
		s.note("build %v %v %v", n, r, b.flaw)
	}
	s.pendingOutage = cmp.Or(s.spec.outages[n], s.pendingOutage)
}

// drawWeek schedules the events of a week. The first cluster of each tier has an autoscaler.
func (s *snapSeason) drawWeek(start time.Duration) {
	for _, c := range []*cluster{s.clusters[0], s.clusters[s.staging]} {
		for _, half := range []time.Duration{start, start + week/2} {
			at := half + s.between(0, 2*day)
			s.schedule(at, func() { s.scaleWorkers(c, 2) })
			s.schedule(at+s.between(time.Hour, day), func() { s.scaleWorkers(c, 1) })
		}
	}
	c := s.clusters[s.random.IntN(len(s.clusters))]
	s.schedule(start+s.between(0, week), func() { s.remediateOldest(c, "-md-") })
	s.schedule(start+s.between(0, week), s.restartHub)
	if start%(2*week) == 0 { // Every other time, the channel has a newer patch than this cluster with five machines.
		s.schedule(start+s.between(3*day, 4*day), func() { s.remediateOldest(s.clusters[s.staging+1], "-cp-") })
	}
}

func (s *snapSeason) scaleWorkers(c *cluster, workers int) {
	s.note("%v scales to %v", c.name, workers)
	s.owner(c).ScalePool("MachineDeployment", c.name+"-md", workers)
}

func (s *snapSeason) remediateOldest(c *cluster, group string) {
	nodes := slices.DeleteFunc(s.nodesOf(c), func(node string) bool { return !strings.Contains(node, group) })
	node := slices.MinFunc(nodes, func(a, b string) int { return s.createdAt(c, a).Compare(s.createdAt(c, b)) })
	s.note("%s is remediated", node)
	s.setReady(node, false)
	s.schedule(5*time.Minute, func() {
		if slices.Contains(s.Nodes(), node) {
			s.RemoveObject(c.member, "Machine", node)
		}
	})
}

func (s *snapSeason) createdAt(c *cluster, node string) time.Time {
	return s.Object(c.member, "Machine", node).GetCreationTimestamp().Time
}

// replaceUnready is a MachineHealthCheck for new machines without a ready Node. It runs only when the clock stops, which is cheaper.
// During an upgrade it stops the clock on time, since the hub waits only so long for such a machine.
func (s *snapSeason) replaceUnready(c *cluster) {
	for _, node := range s.nodesOf(c) {
		wasReady := len(s.Node(node).Requests) > 0 || s.Node(node).NotReady
		if wasReady || s.NodeState(node).Ready {
			continue
		}
		if left := virtual.HealthCheckTimeout - s.Clock.Since(s.createdAt(c, node)); left > 0 {
			if left < checkInterval && s.isUpgrading() {
				s.schedule(left, func() {})
			}
			continue
		}
		if s.Node(node).JoinRefusal != "" {
			s.refused[c] = true
		}
		s.RemoveObject(c.member, "Machine", node)
		s.SettleModels()
	}
}

// startApplicationOutage makes a Deployment unavailable, whatever the revision.
func (s *snapSeason) startApplicationOutage(c *cluster, lasts time.Duration) {
	s.note("%v has %v for %v", c.name, applicationOutage, lasts)
	s.addFault(applicationOutage, c).until = s.now().Add(lasts)
	s.showApplication(c)
	s.schedule(lasts+time.Second, func() { s.showApplication(c) })
}

func (s *snapSeason) showApplication(c *cluster) {
	s.faultChangedAt = s.now()
	state := virtual.WorkloadsAvailable
	if s.crashing[c] || s.has(c, applicationOutage) {
		state = virtual.WorkloadsBroken
	}
	s.SetWorkloads(c.member, c.name, state)
}

// startOutage counts as a fault of each cluster, since none can install anything.
func (s *snapSeason) startOutage() {
	s.note("the store is down for %s", s.pendingOutage)
	s.SetSnapStoreDown(true)
	s.schedule(s.pendingOutage, func() { s.SetSnapStoreDown(false) })
	s.addFault(storeDown, s.clusters...).until = s.now().Add(s.pendingOutage)
	s.pendingOutage = 0
	s.faultChangedAt = s.now()
	s.struck++
}

func (s *snapSeason) observeSnapRefresh(node, target string) {
	name, _, _ := strings.Cut(node, "-")
	c := s.cluster(name)
	s.judgeRefresh(c, node, target)
	if s.pendingOutage > 0 && c.tier == production && strings.Contains(node, "-md-") {
		s.startOutage()
	}
}

func (s *snapSeason) observeSnapWrite(before, after client.Object) {
	s.observe(before, after)
	if _, isRollout := after.(*fleetv1.Rollout); isRollout && before == nil {
		s.rollouts++
	}
	if hasJustSucceeded(before, after) {
		s.judgeSuccess(after.(*fleetv1.ClusterUpgrade))
	}
}

func (s *snapSeason) joinedNodes(c *cluster) []string {
	return slices.DeleteFunc(s.nodesOf(c), func(node string) bool {
		return s.NodeState(node).Kubelet == "" || s.Object(c.member, "Machine", node).GetDeletionTimestamp() != nil
	})
}

// inspectSnaps records what the nodes run, and applies the flaws of their revisions.
func (s *snapSeason) inspectSnaps() {
	for _, c := range s.clusters {
		oldest, climbed := len(s.builds), true
		var bad *build
		for _, node := range s.joinedNodes(c) {
			n, built := s.buildOf[s.NodeState(node).Revision]
			if !built {
				n = -1
			} else if b := s.builds[n]; b.affects(c.tier, "") && b.damage != failsToInstall {
				bad = b
			}
			oldest = min(oldest, n)
			climbed = climbed && strings.HasPrefix(s.NodeState(node).Kubelet, seasonMinor)
		}
		s.applyFlaw(c, bad)
		for bad == nil && len(c.reached) <= oldest {
			c.reached = append(c.reached, s.now())
		}
		if climbed && s.climbed[c].IsZero() {
			s.climbed[c] = s.now()
			// Only its owner can change what new control plane machines install, as windlass doctor explains.
			s.SetField(c.member, virtual.Canonical, c.name+"-cp", virtual.StableChannel(seasonMinor+".0"), "spec", "spec", "channel")
		}
	}
}

func (s *snapSeason) recordCause(c *cluster, b *build) {
	if !s.has(c, badImage) {
		s.addFault(badImage, c).build = b
	}
}

// applyFlaw breaks a cluster while any of its nodes runs a bad build, which may be nil.
func (s *snapSeason) applyFlaw(c *cluster, bad *build) {
	if c.brokenBy == bad {
		return
	}
	c.brokenBy = bad
	c.brokenAt = s.now()
	s.faultChangedAt = s.now()
	if bad == nil {
		s.note("  %s is back", c.name)
		s.crashing[c] = false
		s.showApplication(c)
		return
	}
	s.note("  %s runs a bad revision", c.name)
	s.recordCause(c, bad)
	if c.tier == production && s.sent[c] != bad && bad.installed[c].IsZero() {
		s.exposures++
	}
	bad.installed[c] = s.now()
	s.schedule(bad.delay, func() {
		if c.brokenBy == bad && bad.damage == breaksApplication {
			s.crashing[c] = true
			s.showApplication(c)
		}
	})
}
