// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// patchInterval is the time between two patch releases.
const patchInterval = 4 * week

// imageRegions are also the names of the management clusters.
var imageRegions = []string{"eu", "us"}

// deck deals numbers like cards, so that none is repeated before all have occurred.
type deck []int

func (d *deck) deal(random *rand.Rand, size int) int {
	if len(*d) == 0 {
		*d = random.Perm(size)
	}
	card := (*d)[0]
	*d = (*d)[1:]
	return card
}

// damage is what a bad image does to a cluster.
type damage string

const (
	neverBoots        damage = "never boots"
	neverReady        damage = "leaves its Nodes NotReady"
	breaksApplication damage = "breaks the application"
	breaksWorkers     damage = "breaks the workers"
	getsNoInstance    damage = "is missing in the cloud"
	// corruptsData breaks the application until its owner has restored the data, whatever image it has by then.
	corruptsData damage = "corrupts data"
)

// flaw is the zero value for a good image.
type flaw struct {
	damage damage
	// delay is the time from the upgrade until the damage.
	delay time.Duration
	// tier and region limit the damage to some clusters, unless they are empty.
	tier, region string
}

const (
	// afterSoak is a delay that only the observation of witnesses can catch.
	afterSoak = 5 * time.Hour
	// restoreTime is how long an owner takes to restore corrupted data, and imageDelay how long a late image takes to build.
	restoreTime, imageDelay = 3 * day, 2 * day
)

var flaws = []flaw{
	{damage: neverBoots},
	{damage: neverReady},
	{damage: breaksApplication},
	{damage: breaksApplication, delay: 2 * time.Hour},
	{damage: breaksWorkers, delay: 2 * time.Hour},
	{damage: breaksApplication, delay: afterSoak},
	{damage: breaksApplication, tier: production},
	{damage: breaksApplication, delay: 2 * time.Hour, tier: production},
	{damage: breaksWorkers, delay: 2 * time.Hour, tier: production},
	{damage: breaksApplication, delay: afterSoak, tier: production},
	{damage: getsNoInstance},
	{damage: corruptsData},
	{damage: corruptsData, tier: production},
}

func (f flaw) isBad() bool { return f.damage != "" }

func (f flaw) affects(tier, region string) bool {
	inTier := f.tier == "" || f.tier == tier
	inRegion := f.region == "" || f.region == region
	return f.isBad() && inTier && inRegion
}

func (f flaw) String() string {
	if !f.isBad() {
		return "is good"
	}
	return fmt.Sprintf("%s after %s (tier %q, region %q)", f.damage, f.delay, f.tier, f.region)
}

// build is one release: a version with its node images.
type build struct {
	flaw
	// listedAt precedes at if the catalog had its version without an image.
	at, listedAt time.Time
	version      string
	// installed is when each cluster that the flaw affects has got it.
	installed map[*cluster]time.Time
	// broken are the names of the clusters in which the flaw has shown, by tier.
	broken map[string][]string
}

// publish adds a build to the catalog, and schedules the next one. A bad one is corrected within a week, for the same version.
func (s *season) publish() {
	b := &build{at: s.now(), installed: map[*cluster]time.Time{}, broken: map[string][]string{}}
	b.version = s.versionAt(b.at)
	b.listedAt = b.at
	if s.announced {
		b.listedAt = b.at.Add(-imageDelay)
	}
	n := len(s.builds)
	corrects := n > 0 && s.builds[n-1].isBad()
	if corrects {
		b.version = s.builds[n-1].version
	}
	b.flaw = s.drawFlaw(corrects)
	s.builds = append(s.builds, b)
	s.note("build %v of %v %v", n, b.version, b.flaw)

	listed := fleetv1.ListedVersion{Version: b.version}
	if s.delivery == byChannel {
		s.Releases["channel=1.33-classic/stable"] = b.version
	} else {
		listed.Values = s.buildImages(n)
	}
	s.list(listed)
	if s.random != nil {
		for _, in := range s.drawIncidents(n) {
			s.planIncident(n, in)
		}
	}
	s.planNextBuild(b)
}

func (s *season) versionAt(t time.Time) string {
	return fmt.Sprint("v1.33.", 5+int(t.Sub(s.lasts.from)/patchInterval))
}

func (s *season) list(listed fleetv1.ListedVersion) {
	s.announced = len(listed.Values) == 0 && s.delivery != byChannel
	virtual.Edit(s.Env, s.catalog(), func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = slices.DeleteFunc(c.Spec.Versions, func(l fleetv1.ListedVersion) bool { return l.Version == listed.Version })
		c.Spec.Versions = append(c.Spec.Versions, listed)
	})
}

func (s *season) planNextBuild(b *build) {
	next := s.cadence - b.at.Sub(s.lasts.from)%s.cadence
	if b.isBad() {
		next = min(next, week)
	}
	if !s.lasts.contains(b.at.Add(next)) {
		return
	}
	s.schedule(next, s.publish)
	if version := s.versionAt(b.at.Add(next)); s.lateImages && !b.isBad() && version != b.version {
		s.schedule(next-imageDelay, func() { s.list(fleetv1.ListedVersion{Version: version}) })
	}
}

func (s *season) drawFlaw(corrects bool) flaw {
	if len(s.builds) == 0 {
		return flaw{}
	}
	if s.badBuilds != nil {
		return s.badBuilds[len(s.builds)]
	}
	// About one image in four weeks is bad, but at most every second one. A quarter of the corrections are bad too.
	likelihood := min(0.5, float64(s.cadence)/float64(patchInterval))
	if corrects {
		likelihood = 0.25
	}
	if s.flawRandom.Float64() >= likelihood {
		return flaw{}
	}
	f := flaws[s.flawDeck.deal(s.flawRandom, len(flaws))]
	if s.regional && s.flawRandom.IntN(2) == 0 {
		f.region = imageRegions[s.flawRandom.IntN(len(imageRegions))]
	}
	return f
}

// buildImages creates the images of a build, and returns their values for the catalog.
func (s *season) buildImages(n int) (values []fleetv1.ReleaseValue) {
	b := s.builds[n]
	for _, region := range imageRegions {
		value := fleetv1.ReleaseValue{Name: "image", Value: s.imageOf(n, region)}
		if s.regional {
			value.Clusters = &metav1.LabelSelector{MatchLabels: map[string]string{"region": region}}
		}
		image := virtual.Image{Kubelet: b.version}
		if b.affects("", region) {
			image.NeverBoots = b.damage == neverBoots
			image.NoInstance = b.damage == getsNoInstance
			image.NeverReady = b.damage == neverReady
		}
		s.AddImage(region, value.Value, image)
		values = append(values, value)
	}
	return slices.Compact(values)
}

func (s *season) imageOf(build int, region string) string {
	if !s.regional {
		region = ""
	}
	return fmt.Sprintf("%sami-%03d", region, build)
}

// buildOf returns the number of the build that a node runs; -1 before the first.
func (s *season) buildOf(node string) int {
	if s.delivery == byChannel {
		return slices.IndexFunc(s.builds, func(b *build) bool { return b.version == s.NodeState(node).Kubelet })
	}
	return buildOfImage(s.Node(node).Image)
}

func buildOfImage(image string) int {
	_, number, _ := strings.Cut(image, "-")
	if n, err := strconv.Atoi(number); err == nil {
		return n
	}
	return -1
}

// badBuild returns the build of a node if its flaw affects the cluster, and otherwise nil.
func (s *season) badBuild(c *cluster, node string) *build {
	if n := s.buildOf(node); n >= 0 && s.builds[n].affects(c.tier, c.member) {
		return s.builds[n]
	}
	return nil
}

func (s *season) hasFlaw(c *cluster) bool {
	return slices.ContainsFunc(s.nodesOf(c), func(node string) bool { return s.badBuild(c, node) != nil })
}

func (s *season) buildsIn(c *cluster) (oldest, newest int) {
	var all []int
	for _, node := range s.nodesOf(c) {
		all = append(all, s.buildOf(node))
	}
	return slices.Min(all), slices.Max(all)
}

// inspectSoon calls a function once after the writes of this instant.
func (s *season) inspectSoon(inspect func()) {
	if !s.inspectionDue {
		s.inspectionDue = true
		s.After(0, func() {
			s.inspectionDue = false
			inspect()
		})
	}
}

// inspectNodes records which images the clusters have, and lets the bad ones take effect.
func (s *season) inspectNodes() {
	for _, c := range s.clusters {
		if !c.exists.contains(s.now()) {
			continue
		}
		oldest, newest := s.buildsIn(c)
		if len(c.reached) <= oldest && !s.hasFlaw(c) {
			s.note("    %v runs build %v", c.name, oldest)
			c.reached = append(c.reached, slices.Repeat([]time.Time{s.now()}, oldest+1-len(c.reached))...)
		}
		if len(c.started) <= newest {
			s.recordBuildStart(c, newest)
		}
		c.startsUpgrade(newest)
		s.endRepairedFaults(c)
		s.applySlowDrains(c)
		s.applyFlaws(c)
		s.recordState(c)
	}
}

func (s *season) recordBuildStart(c *cluster, build int) {
	c.started = append(c.started, slices.Repeat([]time.Time{s.now()}, build+1-len(c.started))...)
	for _, cu := range s.openUpgrades(c) {
		if cu.Spec.Intent != fleetv1.IntentRun || cu.Status.EndedAt != nil || cu.Status.Phase == fleetv1.UpgradeDeferred {
			continue
		}
		c.wentFirst[build] = cu.Spec.Canary || cu.Spec.Trial
		if cu.Status.Commit == nil || cu.Status.Commit.Proposal == nil { // A reviewer decides when a proposal starts.
			s.judgeStart(c, build)
		}
	}
}

func (s *season) recordState(c *cluster) {
	hasDeadNode := slices.ContainsFunc(s.nodesOf(c), func(node string) bool { return s.Node(node).NotReady })
	isDown := hasDeadNode || s.Workloads(c.member, c.name) == virtual.WorkloadsBroken
	if isDown == !c.downSince.IsZero() {
		return
	}
	c.changedAt = s.now()
	c.downSince = time.Time{}
	if isDown {
		c.downSince = s.now()
	}
}

func (s *season) applyFlaws(c *cluster) {
	workloads := virtual.WorkloadsAvailable
	if s.hasOutage(c) {
		workloads = virtual.WorkloadsBroken
	}
	for _, node := range s.nodesOf(c) {
		b := s.badBuild(c, node)
		if b == nil {
			continue
		}
		if b.installed[c].IsZero() {
			b.installed[c] = s.now()
			s.judgeInstallation(c, b)
			s.schedule(b.delay, s.inspectNodes)
		}
		if s.Clock.Since(b.installed[c]) < b.delay {
			continue
		}
		s.recordDamage(c, b)
		switch {
		case b.damage == breaksApplication, b.damage == corruptsData:
			workloads = virtual.WorkloadsBroken
		case b.damage == breaksWorkers && strings.Contains(node, "-md-"):
			s.setReady(node, false)
		}
	}
	if c.brokenBy != nil {
		s.After(time.Second, func() { s.recordRepair(c) }) // A MachineHealthCheck may be about to rebuild the machine.
	}
	if s.Workloads(c.member, c.name) != workloads {
		s.SetWorkloads(c.member, c.name, workloads)
	}
}
