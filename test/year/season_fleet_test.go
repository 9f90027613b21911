// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package year_test

import (
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"testing"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/virtual"
)

// These are the calendars of a season. nights selects all clusters.
var (
	nights  = calendar{"nights", "UTC", "0 22 * * *"}
	monthly = calendar{"monthly", "UTC", "0 22 20 * *"}
)

// season is a fleet with the policies of windlass policy new --follow, for which no user runs a command.
type season struct {
	*fleet
	seasonSpec
	seasonResults
	// flawRandom draws the flaws of images. The fleet's random is nil in the calm run.
	flawRandom *rand.Rand
	lasts      period
	builds     []*build
	// flawDeck and faultDeck have the indexes of the next flaws and faults.
	flawDeck, faultDeck deck
	// comparedAt is when the status of all clusters was last compared with their nodes.
	comparedAt    time.Time
	inspectionDue bool
	// announced means that the catalog lists a version that has no image yet.
	announced bool
	calls     *callJudge
	promises  virtual.Promises
}

type seasonResults struct {
	// hasPaused means that a Rollout has been in the phase Paused.
	hasPaused  bool
	recoveries map[fleetv1.Verb]int
	// delays are the periods by which all clusters may be late.
	delays []period
	// lost are the good builds that a cluster without a fault got late or never, and untold those of which no person was told.
	lost, untold map[int]bool
	// struck counts the incidents.
	struck  int
	repairs map[repairKind]repairs
	// mostMissed is the largest number of windows by which a cluster was later than in the calm run.
	mostMissed int
}

// buildHistory is what the builds and faults of a season have done to a cluster.
type buildHistory struct {
	healthCheck bool
	minWorkers  int
	modelFaults []virtual.Fault
	// onUpgrade has functions to call when it starts to install a build, or a later one.
	onUpgrade map[int][]func()
	// started is when it got its first machine with each build or a later one. wentFirst has the builds that it got as a canary or a trial.
	started   []time.Time
	wentFirst map[int]bool
	// downSince is set while its Deployment is unavailable or a Node is not ready. changedAt is when that last changed.
	downSince, changedAt time.Time
	// damagedUntil is when its owner has restored the data that an image has corrupted.
	damagedUntil time.Time
	// reached is when it first ran each build or a later one on all machines, without a flaw.
	reached []time.Time
	// brokenBy is the build whose flaw has shown since brokenAt, or nil. brokeFrom is the version that it had before.
	brokenBy  *build
	brokenAt  time.Time
	brokeFrom string
	// corrected has the builds that a correction has brought or passed.
	corrected map[int]bool
}

// emptySeason has no clusters and no calendars.
func emptySeason(tb testing.TB, spec seasonSpec) *season {
	tb.Helper()
	s := &season{
		fleet: newFleet(tb, spec.delivery), seasonSpec: spec, flawRandom: rand.New(rand.NewPCG(spec.seed, uint64(spec.cadence))),
		recoveries: map[fleetv1.Verb]int{}, lost: map[int]bool{}, untold: map[int]bool{}, repairs: map[repairKind]repairs{},
	}
	s.calls = newCallJudge(s.fleet, byCluster)
	s.watchful = true
	return s
}

func (s *season) addNights() {
	s.addCalendar(nights, "{matchExpressions: [{key: tier, operator: Exists}]}")
}

// begin starts the weeks of the season.
func (s *season) begin() { s.lasts = period{s.now(), s.now().Add(time.Duration(s.weeks) * week)} }

func newSeason(tb testing.TB, spec seasonSpec) *season {
	tb.Helper()
	s := emptySeason(tb, spec)
	for _, name := range imageRegions {
		s.addManagementCluster(name, virtual.ManagementCluster{})
	}
	for i, tier := range slices.Concat(slices.Repeat([]string{staging}, s.staging), slices.Repeat([]string{production}, s.production)) {
		s.add(tier, imageRegions[i%len(imageRegions)], virtual.InitialVersion, virtual.InitialImage)
	}
	s.addNights()
	s.addCalendar(monthly, "{matchLabels: {window: monthly}}")
	s.onMachineWrite = func(string) { s.inspectSoon(s.inspectNodes) }
	s.OnRefresh = func(node, _ string) { s.observeRefresh(node) }
	s.startWriteJudges(s.closed)
	s.start(s.observe)
	s.applyDraft(func(drafted *model.Snapshot) {
		for _, c := range drafted.Catalogs {
			c.Spec.Source = ""
			c.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.20.0"}} // A catalog without a source must list one.
		}
		for _, p := range drafted.Policies {
			p.Spec.Target.Follow.Revisions = new(false) // The catalog lists none. See snapSeason.
		}
	})
	s.begin()
	s.After(0, s.publish)
	s.schedule(24*day, func() { s.freeze(time.Duration(min(10, spec.weeks)) * day) })
	return s
}

func (s *season) add(tier, region, version, image string) {
	c := &cluster{name: fmt.Sprint(tier, len(s.clusters)), member: region, tier: tier, region: region, calendar: nights.name}
	c.buildHistory = buildHistory{onUpgrade: map[int][]func(){}, wentFirst: map[int]bool{}, corrected: map[int]bool{}, minWorkers: 1}
	c.healthCheck = (len(s.clusters)+int(s.seed))%3 != 1
	if s.monthly && len(s.clusters) == s.staging+s.production-1 {
		c.calendar = monthly.name
	}
	s.provision(c, virtual.Cluster{Version: version, Image: image, ControlPlane: max(1, s.controlPlane), Pools: []int{1}})
	if c.healthCheck {
		s.AddHealthCheck(c.member, c.name)
	}
}

// canary returns the one that the draft has chosen for production.
func (s *season) canary() *cluster {
	return s.cluster(path.Base(s.policy(production).Spec.Canaries.Names[0]))
}

// pass lets the season pass, and calls a function whenever the fleet is at rest.
func (s *season) pass(visit func()) {
	s.passTo(s.lasts.until, func() {
		s.announce()
		visit()
	})
}

// live lets the season pass before its judges.
func (s *season) live() {
	s.pass(s.judge)
	s.judgePromises()
}

// observe is called after each write.
func (s *season) observe(before, after client.Object) {
	s.fleet.observe(before, after)
	s.promises.Observe(before, after, s.now(), nil)
	if before == nil {
		return
	}
	switch current := after.(type) {
	case *fleetv1.ClusterUpgrade:
		if hasJustSucceeded(before, after) && virtual.HasStarted(current) {
			s.upgrades++
		}
	case *fleetv1.RolloutPolicy:
		s.observeIncidents(before.(*fleetv1.RolloutPolicy), current)
	case *fleetv1.Rollout:
		for _, a := range current.Status.Actions[len(before.(*fleetv1.Rollout).Status.Actions):] {
			s.recoveries[a.Verb]++
			s.note("  %s: %s", current.Name, a.Reason)
		}
		s.hasPaused = s.hasPaused || current.Status.Phase == fleetv1.RolloutPaused
	}
}

func hasJustSucceeded(before, after client.Object) bool {
	previous, existed := before.(*fleetv1.ClusterUpgrade)
	current, exists := after.(*fleetv1.ClusterUpgrade)
	return existed && exists && previous.Status.Phase != fleetv1.UpgradeSucceeded && current.Status.Phase == fleetv1.UpgradeSucceeded
}

func (s *season) observeIncidents(previous, current *fleetv1.RolloutPolicy) {
	for _, x := range current.Status.Incidents {
		unchanged := func(old fleetv1.Incident) bool {
			return old.Upgrade == x.Upgrade && old.State == x.State && old.Result == x.Result
		}
		if !slices.ContainsFunc(previous.Status.Incidents, unchanged) {
			s.note("  the incident of %s with %s is %s (%s) %s", x.Cluster, x.Artifact, x.State, x.Cause, x.Result)
		}
	}
}
