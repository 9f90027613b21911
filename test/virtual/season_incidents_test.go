// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// faultKind is a fault that no release has caused.
type faultKind string

const (
	blockedDrain      faultKind = "a PodDisruptionBudget that blocks drains"
	unreadyPod        faultKind = "an unready Pod that blocks drains"
	attachedVolume    faultKind = "a volume that stays attached"
	slowDrains        faultKind = "two slow drains that the pool allows"
	slowMachine       faultKind = "a slow machine"
	noQuota           faultKind = "no quota"
	applicationOutage faultKind = "an unavailable Deployment"
	flappingOutage    faultKind = "a Deployment that is unavailable for 40 minutes every three hours"
	pausedCluster     faultKind = "a pause"
	deadWorker        faultKind = "a dead worker"
	oldManifest       faultKind = "its old manifest"
	deletion          faultKind = "a deletion"
	rebuild           faultKind = "a rebuild with the new image"
	storeDown         faultKind = "no snap store"
	snapConflict      faultKind = "another change of snapd"
	failingDownloads  faultKind = "failing downloads"
	longRefreshes     faultKind = "refreshes of ten minutes"
	// These affect more than one cluster.
	unreachable faultKind = "an unreachable management cluster"
	hubOutage   faultKind = "no hub"
	suddenStop  faultKind = "a sudden Freeze"
)

// modelFaults are the kinds that the models implement.
var modelFaults = map[faultKind][]virtual.Fault{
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
	kind   faultKind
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
	if s.delivery == bySnap {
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
	if !c.exists.contains(s.Clock.Now()) {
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
		s.After(time.Minute, strike)
	case duringUpgrade:
		c.onUpgrade[build] = append(c.onUpgrade[build], strike)
	case duringSoak:
		c.onUpgrade[build] = append(c.onUpgrade[build], func() { s.After(2*time.Hour, strike) })
	}
}

// planOldManifest returns a function that undoes the write of a new image. Its fault lasts until the cluster has a later one.
func (s *season) planOldManifest(c *seasonCluster, build int) func() {
	if build == 0 || len(c.got) < build || s.builds[build-1].version != s.builds[build].version {
		return func() {} // No control plane accepts an earlier version.
	}
	apply := s.owner(c).SaveManifest()
	return func() {
		if err := apply(); err == nil {
			s.struck++
			s.note(fmt.Sprintf("%s has %s", c.name, oldManifest))
			s.startFault(oldManifest, s.cadence+2*week, c)
		}
	}
}

// startsUpgrade triggers the incidents that wait for a build or an earlier one.
func (c *seasonCluster) startsUpgrade(build int) {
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
func (s *season) mayStrike(c *seasonCluster, kind faultKind) bool {
	switch {
	case !c.exists.contains(s.Clock.Now()), s.has(c, kind):
		return false
	case kind == deletion:
		return c.tier == "production" && !s.hasFlaw(c) && len(s.usable(c.tier)) > 2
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
	s.note(fmt.Sprintf("%s has %s for %s, %s", c.name, in.kind, in.lasts, in.moment))
	s.struck++
	affected := []*seasonCluster{c}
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
		s.After(in.lasts, func() { s.RefreshTime = usual })
	case pausedCluster:
		s.owner(c).SetPaused(true)
	case deadWorker:
		fault.node = s.breakWorker(c, in.lasts)
	case flappingOutage:
		for at := time.Duration(0); at < in.lasts; at += flapPeriod {
			s.After(at, s.inspectChange)
			s.After(at+flapLasts, s.inspectChange)
		}
	case deletion:
		s.deleteCluster(c)
	case rebuild:
		s.deleteCluster(c)
		n := len(s.builds) - 1
		s.add(c.tier, c.member, s.builds[n].version, s.imageOf(n, c.member))
	case hubOutage:
		s.StopHub()
		s.After(in.lasts, func() { s.StartHub() })
	case suddenStop:
		s.freeze(in.lasts)
	}
}

const flapPeriod, flapLasts = 3 * time.Hour, 40 * time.Minute

// startFault records a fault, and applies those of the models.
func (s *season) startFault(kind faultKind, d time.Duration, clusters ...*seasonCluster) *cause {
	fault := s.addCause(kind, clusters...)
	fault.until = fault.from.Add(d)
	if kind == unreachable {
		return fault
	}
	s.applyModelFaults(clusters[0])
	s.After(d, func() {
		s.note(fmt.Sprintf("%s no longer has %s", clusters[0].name, kind))
		if clusters[0].exists.contains(s.Clock.Now()) {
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
func (s *season) retryRefresh(c *seasonCluster) {
	for _, cu := range s.openUpgrades(c) {
		if cu.Status.Reason != policy.ReasonRefreshNotStarted && cu.Status.Reason != policy.ReasonStoreUnreachable {
			continue
		}
		s.note("the operator retries " + c.name)
		a := &fleetv1.RolloutAction{Spec: fleetv1.RolloutActionSpec{
			Rollout: cu.Spec.Rollout.Name, Clusters: []string{cu.Path()}, Verb: fleetv1.VerbRetry, By: s.User, Reason: "the store is back",
		}}
		a.Name = fmt.Sprint("retry-", c.name, "-", s.Clock.Now().Unix())
		s.Create(a)
	}
}

func (s *season) applyModelFaults(c *seasonCluster) {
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
	s.disturbedAt = s.Clock.Now()
	s.inspectNodes()
}

// hasOutage reports whether the Deployment of a cluster is unavailable, whatever its image.
func (s *season) hasOutage(c *seasonCluster) bool {
	flapping := s.faultOf(c, flappingOutage)
	isDown := flapping != nil && s.Clock.Since(flapping.from)%flapPeriod < flapLasts
	return isDown || s.has(c, applicationOutage) || s.Clock.Now().Before(c.damagedUntil)
}

// endRepairedFaults ends the faults that new machines have removed.
func (s *season) endRepairedFaults(c *seasonCluster) {
	if dead := s.faultOf(c, deadWorker); dead != nil && !slices.Contains(s.Nodes(), dead.node) {
		dead.until = s.Clock.Now()
	}
	if reverted := s.faultOf(c, oldManifest); reverted != nil && c.got[len(c.got)-1].After(reverted.from.Add(time.Hour)) {
		reverted.until = s.Clock.Now()
	}
}

// applySlowDrains also reaches a worker that was created later.
func (s *season) applySlowDrains(c *seasonCluster) {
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
