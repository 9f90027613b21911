// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These are the faults that no release has caused.
const (
	blockedDrain      causeKind = "a PodDisruptionBudget that blocks drains"
	unreadyPod        causeKind = "an unready Pod that blocks drains"
	attachedVolume    causeKind = "a volume that stays attached"
	slowDrains        causeKind = "two slow drains that the pool allows"
	slowMachine       causeKind = "a slow machine"
	noQuota           causeKind = "no quota"
	applicationOutage causeKind = "an unavailable Deployment"
	flappingOutage    causeKind = "a Deployment that is unavailable for 40 minutes every three hours"
	pausedCluster     causeKind = "a pause"
	deadWorker        causeKind = "a dead worker"
	oldManifest       causeKind = "its old manifest"
	deletion          causeKind = "a deletion"
	rebuild           causeKind = "a rebuild with the new image"
	storeDown         causeKind = "no snap store"
	snapConflict      causeKind = "another change of snapd"
	failingDownloads  causeKind = "failing downloads"
	longRefreshes     causeKind = "refreshes of ten minutes"
	// These affect more than one cluster.
	unreachable causeKind = "an unreachable management cluster"
	hubOutage   causeKind = "no hub"
	suddenStop  causeKind = "a sudden Freeze"
)

// modelFaults are the kinds that the models implement.
var modelFaults = map[causeKind][]virtual.Fault{
	blockedDrain:     {virtual.DisruptionBudget},
	unreadyPod:       {virtual.UnreadyPod, virtual.DisruptionBudget},
	attachedVolume:   {virtual.VolumeAttached},
	noQuota:          {virtual.QuotaExceeded},
	storeDown:        {virtual.StoreDown},
	snapConflict:     {virtual.SnapConflict},
	failingDownloads: {virtual.DownloadFails},
}

// moment is when an incident begins.
type moment string

const (
	beforeUpgrade moment = "before its upgrade"
	duringUpgrade moment = "during its upgrade"
	duringSoak    moment = "two hours after its upgrade"
)

// incident is a fault that a build meets in one cluster.
type incident struct {
	kind   causeKind
	moment moment
	// cluster is an index of season.clusters.
	cluster int
	lasts   time.Duration
}

// drawnIncidents have the longest duration of each incident, and drawnSnapIncidents of those in place.
var (
	drawnIncidents = []incident{
		{kind: blockedDrain, moment: beforeUpgrade, lasts: 5 * week},
		{kind: blockedDrain, moment: duringUpgrade, lasts: 12 * day},
		{kind: unreadyPod, moment: beforeUpgrade, lasts: 12 * day},
		{kind: attachedVolume, moment: duringUpgrade, lasts: 12 * day},
		{kind: slowDrains, moment: beforeUpgrade, lasts: week},
		{kind: slowMachine, moment: duringUpgrade, lasts: 35 * time.Minute},
		{kind: noQuota, moment: beforeUpgrade, lasts: 12 * day},
		{kind: applicationOutage, moment: duringUpgrade, lasts: 9 * week},
		{kind: applicationOutage, moment: duringSoak, lasts: 9 * week},
		{kind: flappingOutage, moment: duringSoak, lasts: day},
		{kind: pausedCluster, moment: beforeUpgrade, lasts: 3 * week},
		{kind: pausedCluster, moment: duringUpgrade, lasts: 12 * day},
		{kind: pausedCluster, moment: duringSoak, lasts: 12 * day},
		{kind: deadWorker, moment: beforeUpgrade, lasts: 12 * day},
		{kind: deadWorker, moment: duringUpgrade, lasts: 12 * day},
		{kind: deadWorker, moment: duringSoak, lasts: 12 * day},
		{kind: oldManifest, moment: duringUpgrade},
		{kind: deletion, moment: duringSoak},
		{kind: rebuild, moment: beforeUpgrade},
		{kind: hubOutage, moment: duringSoak, lasts: 2 * day},
		{kind: suddenStop, moment: duringUpgrade, lasts: 3 * day},
	}
	drawnSnapIncidents = []incident{
		{kind: storeDown, moment: duringUpgrade, lasts: 12 * day},
		{kind: snapConflict, moment: duringUpgrade, lasts: day},
		{kind: failingDownloads, moment: duringUpgrade, lasts: day},
		{kind: longRefreshes, moment: beforeUpgrade, lasts: week},
	}
)

// drawIncidents returns the faults of a build. Each has one, and every third a second one.
func (s *season) drawIncidents(build int) (all []incident) {
	if s.incidents != nil {
		return s.incidents[build]
	}
	table := drawnIncidents
	if s.delivery == byChannel {
		table = drawnSnapIncidents
	}
	for range 1 + s.random.IntN(3)/2 {
		in := table[s.faultDeck.deal(s.random, len(table))]
		if in.lasts >= day && in.kind != slowDrains && in.kind != longRefreshes {
			in.lasts = s.drawDuration(in.lasts)
		}
		candidates := append(s.usable(""), s.clusters[0], s.canary()) // Canaries are twice as likely.
		in.cluster = slices.Index(s.clusters, candidates[s.random.IntN(len(candidates))])
		all = append(all, in)
	}
	return all
}

// drawDuration returns minutes, hours, or up to the longest duration, which is twice as likely.
func (s *season) drawDuration(longest time.Duration) time.Duration {
	switch s.random.IntN(4) {
	case 0:
		return s.between(5*time.Minute, time.Hour)
	case 1:
		return s.between(time.Hour, 13*time.Hour)
	}
	return s.between(13*time.Hour, longest)
}

// planIncident is called when a build is published.
func (s *season) planIncident(build int, in incident) {
	c := s.clusters[in.cluster]
	if !c.exists.contains(s.now()) {
		return
	}
	if in.kind == deadWorker || in.kind == slowDrains { // The only worker of a pool that dies looks like a bad image.
		c.minWorkers = 2
		s.owner(c).ScalePool("MachineDeployment", c.name+"-md", 2)
	}
	strike := func() { s.strike(in) }
	if in.kind == oldManifest {
		strike = s.planOldManifest(c, build)
	}
	switch in.moment {
	case beforeUpgrade:
		s.schedule(time.Minute, strike)
	case duringUpgrade:
		c.onUpgrade[build] = append(c.onUpgrade[build], strike)
	case duringSoak:
		c.onUpgrade[build] = append(c.onUpgrade[build], func() { s.schedule(2*time.Hour, strike) })
	}
}

// planOldManifest returns a function that undoes the write of a new image. Its fault lasts until the cluster has a later one.
func (s *season) planOldManifest(c *cluster, build int) func() {
	if build == 0 || len(c.reached) < build || s.builds[build-1].version != s.builds[build].version {
		return func() {} // No control plane accepts an earlier version.
	}
	apply := s.owner(c).SaveManifest()
	return func() {
		if err := apply(); err == nil {
			s.struck++
			s.note("%s has %s", c.name, oldManifest)
			s.startFault(oldManifest, s.cadence+2*week, c)
		}
	}
}

// startsUpgrade triggers the incidents that wait for a build or an earlier one.
func (c *cluster) startsUpgrade(build int) {
	for _, n := range slices.Sorted(maps.Keys(c.onUpgrade)) {
		if due := c.onUpgrade[n]; n <= build {
			delete(c.onUpgrade, n)
			for _, begin := range due {
				begin()
			}
		}
	}
}

// mayStrike allows any overlap, except with the same kind. Owners leave a fleet of at least two production clusters.
func (s *season) mayStrike(c *cluster, kind causeKind) bool {
	switch {
	case !c.exists.contains(s.now()), s.has(c, kind):
		return false
	case kind == deletion:
		return c.tier == production && !s.hasFlaw(c) && len(s.usable(c.tier)) > 2
	case kind == rebuild:
		return !s.builds[len(s.builds)-1].isBad() && !s.hasFlaw(c) && !s.isOnTrial(c)
	}
	return true
}

// strike begins an incident.
func (s *season) strike(in incident) {
	c := s.clusters[in.cluster]
	if !s.mayStrike(c, in.kind) {
		return
	}
	s.note("%s has %s for %s, %s", c.name, in.kind, in.lasts, in.moment)
	s.struck++
	affected := []*cluster{c}
	if in.kind == hubOutage || in.kind == suddenStop {
		affected = slices.Clone(s.clusters)
	}
	fault := s.startFault(in.kind, in.lasts, affected...)
	s.recordDelay(c, fault)
	switch in.kind {
	case slowMachine:
		s.NextBootTime = in.lasts
	case longRefreshes:
		usual := s.RefreshTime
		s.RefreshTime = 10 * time.Minute
		s.schedule(in.lasts, func() { s.RefreshTime = usual })
	case pausedCluster:
		s.owner(c).SetPaused(true)
	case deadWorker:
		fault.node = s.breakWorker(c, in.lasts)
	case flappingOutage:
		for at := time.Duration(0); at < in.lasts; at += flapPeriod {
			s.schedule(at, s.inspectChange)
			s.schedule(at+flapLasts, s.inspectChange)
		}
	case deletion:
		s.removeCluster(c)
	case rebuild:
		s.removeCluster(c)
		n := len(s.builds) - 1
		s.add(c.tier, c.member, s.builds[n].version, s.imageOf(n, c.member))
	case hubOutage:
		s.StopHub()
		s.schedule(in.lasts, func() { s.StartHub() })
	case suddenStop:
		s.freeze(in.lasts)
	}
}

const flapPeriod, flapLasts = 3 * time.Hour, 40 * time.Minute

// startFault records a fault, and applies those of the models.
func (s *season) startFault(kind causeKind, d time.Duration, clusters ...*cluster) *cause {
	fault := s.addFault(kind, clusters...)
	fault.until = fault.from.Add(d)
	if kind == unreachable {
		return fault
	}
	s.applyModelFaults(clusters[0])
	s.schedule(d, func() {
		s.note("%s no longer has %s", clusters[0].name, kind)
		if clusters[0].exists.contains(s.now()) {
			s.applyModelFaults(clusters[0])
			if kind == pausedCluster {
				s.owner(clusters[0]).SetPaused(false)
			}
			if len(fault.calls) > 0 {
				s.retryRefresh(clusters[0])
			}
		}
	})
	return fault
}

// retryRefresh is the last step of the runbook for a person who has restored access to the snap store. Only another attempt shows the
// hub that this cause is gone.
func (s *season) retryRefresh(c *cluster) {
	for _, cu := range s.openUpgrades(c) {
		if cu.Status.Reason == policy.ReasonRefreshNotStarted || cu.Status.Reason == policy.ReasonStoreUnreachable {
			s.retry(cu.Spec.Rollout.Name, cu.Path())
		}
	}
}

func (s *season) applyModelFaults(c *cluster) {
	var active []virtual.Fault
	for _, kind := range slices.Sorted(maps.Keys(modelFaults)) {
		if s.has(c, kind) {
			active = append(active, modelFaults[kind]...)
		}
	}
	for _, f := range c.modelFaults {
		s.EndFault(c.member, c.name, f)
	}
	for _, f := range active {
		s.StartFault(c.member, c.name, f)
	}
	c.modelFaults = active
	s.After(0, s.inspectChange)
}

// inspectChange is called when a fault begins or ends.
func (s *season) inspectChange() {
	s.faultChangedAt = s.now()
	s.inspectNodes()
}

// hasOutage reports whether the Deployment of a cluster is unavailable, whatever its image.
func (s *season) hasOutage(c *cluster) bool {
	flapping := s.faultOf(c, flappingOutage)
	isDown := flapping != nil && s.Clock.Since(flapping.from)%flapPeriod < flapLasts
	return isDown || s.has(c, applicationOutage) || s.now().Before(c.damagedUntil)
}

// endRepairedFaults ends the faults that new machines have removed.
func (s *season) endRepairedFaults(c *cluster) {
	if dead := s.faultOf(c, deadWorker); dead != nil && !slices.Contains(s.Nodes(), dead.node) {
		dead.until = s.now()
	}
	if reverted := s.faultOf(c, oldManifest); reverted != nil && c.reached[len(c.reached)-1].After(reverted.from.Add(time.Hour)) {
		reverted.until = s.now()
	}
}

// applySlowDrains also reaches a worker that was created later.
func (s *season) applySlowDrains(c *cluster) {
	var drainTime, timeout time.Duration
	if s.has(c, slowDrains) {
		drainTime = 50 * time.Minute
		timeout = day
	}
	for _, name := range s.workersOf(c) {
		if s.Node(name).DrainTime != drainTime {
			s.SetDrainTimeout(c.member, name, timeout)
			s.EditNode(name, func(n *virtual.Node) { n.DrainTime = drainTime })
		}
	}
}

func (s *season) observeRefresh(node string) {
	name, _, _ := strings.Cut(node, "-")
	s.cluster(name).startsUpgrade(len(s.builds) - 1)
}
