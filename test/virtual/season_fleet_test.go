// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

// season is a fleet with the policies of windlass policy new --follow, for which no user runs a command.
type season struct {
	*virtual.Env
	seasonSpec
	seasonResults
	tb testing.TB
	// releases draws the flaws of images, and random all other events. It is nil in the calm run.
	releases, random *rand.Rand
	frozen           []period
	lasts            period
	clusters         []*seasonCluster
	judges           []*virtual.Judge
	// catalog and canaryPath are what the draft has chosen.
	catalog, canaryPath string
	builds              []*build
	// flawDeck and faultDeck have the indexes of the next flaws and faults.
	flawDeck, faultDeck deck
	// disturbedAt is when a fault or a flaw last began or ended, and movedAt when a Machine or the phase of an upgrade last changed.
	disturbedAt, movedAt time.Time
	// comparedAt is when the status of all clusters was last compared with their nodes.
	comparedAt    time.Time
	inspectionDue bool
	// announced means that the catalog lists a version that has no image yet.
	announced bool
	log       *callLog
	promises  promises
	history   []string
	problems  []string
}

type seasonResults struct {
	recoveries map[fleetv1.Verb]int
	causes     []*cause
	// baseless are the calls without any cause.
	baseless []call
	// delays are the periods by which all clusters may be late.
	delays []period
	// lost are the good builds that a cluster without a fault got late or never, and untold those of which no person was told.
	lost, untold map[int]bool
	// struck counts the incidents.
	upgrades, struck int
	repairs          map[repairKind]repairs
	// mostMissed is the largest number of windows by which a cluster was later than in the calm run.
	mostMissed int
}

type seasonCluster struct {
	name, member, tier   string
	exists               period
	monthly, healthCheck bool
	minWorkers           int
	modelFaults          []virtual.Fault
	// onUpgrade has functions to call when it starts to install a build, or a later one.
	onUpgrade map[int][]func()
	// started is when it got its first machine with each build or a later one. wentFirst has the builds that it got as a canary or a trial.
	started   []time.Time
	wentFirst map[int]bool
	// downSince is set while its Deployment is unavailable or a Node is not ready. changedAt is when that last changed.
	downSince, changedAt time.Time
	// damagedUntil is when its owner has restored the data that an image has corrupted.
	damagedUntil time.Time
	// got is when it first ran each build or a later one on all machines, without a flaw.
	got []time.Time
	// brokenBy is the build whose flaw has shown since brokenAt, or nil. brokeFrom is the version that it had before.
	brokenBy  *build
	brokenAt  time.Time
	brokeFrom string
	// corrected has the builds that a correction has brought or passed.
	corrected map[int]bool
}

// period has no end while until is zero.
type period struct{ from, until time.Time }

func (p period) contains(t time.Time) bool {
	return !t.Before(p.from) && (p.until.IsZero() || t.Before(p.until))
}

func within(all []period, t time.Time) bool {
	return slices.ContainsFunc(all, func(p period) bool { return p.contains(t) })
}

// emptySeason has only the calendar of its night windows.
func emptySeason(tb testing.TB, spec seasonSpec) *season {
	tb.Helper()
	s := &season{
		Env: virtual.New(tb, fakeapi.Start), seasonSpec: spec, tb: tb, releases: rand.New(rand.NewPCG(spec.seed, uint64(spec.cadence))),
		recoveries: map[fleetv1.Verb]int{}, lost: map[int]bool{}, untold: map[int]bool{},
	}
	s.repairs = map[repairKind]repairs{}
	s.log = newCallLog(tb, s.Env)
	s.BootTime = 20 * time.Second
	s.DrainTime = 5 * time.Second
	s.SkipIdlePolls = true
	s.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {windows: [{schedule: "0 22 * * *", duration: 6h}],
		clusterSelector: {matchExpressions: [{key: tier, operator: Exists}]}}}`)
	return s
}

func newSeason(tb testing.TB, spec seasonSpec) *season {
	tb.Helper()
	s := emptySeason(tb, spec)
	s.setUp()
	s.lasts = period{s.Clock.Now(), s.Clock.Now().Add(time.Duration(spec.weeks) * week)}
	s.After(0, s.publish)
	s.After(24*day, func() { s.freeze(time.Duration(min(10, spec.weeks)) * day) })
	return s
}

func (s *season) setUp() {
	for _, name := range regions {
		s.AddManagementCluster(name, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: []string{awsKind}, RollbackPatches: true})
		j := s.StartJudge(name)
		j.Closed = s.closed
		s.judges = append(s.judges, j)
	}
	for i, tier := range slices.Concat(slices.Repeat([]string{"staging"}, s.staging), slices.Repeat([]string{"production"}, s.production)) {
		s.add(tier, regions[i%len(regions)], virtual.InitialVersion, virtual.InitialImage)
	}
	s.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: monthly}, spec: {windows: [{schedule: "0 22 20 * *", duration: 6h}],
		clusterSelector: {matchLabels: {window: monthly}}}}`)
	s.OnChange = s.observe
	judgeRefresh := s.OnRefresh
	s.OnRefresh = func(node, target string) {
		judgeRefresh(node, target)
		s.observeRefresh(node)
	}
	s.StartHub()
	s.Run(time.Minute)
	s.applyDraft(func(drafted *model.Snapshot) {
		for _, c := range drafted.Catalogs {
			c.Spec.Source = ""
			c.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.20.0"}} // A catalog without a source must list one.
		}
		for _, p := range drafted.Policies {
			p.Spec.Target.Follow.Revisions = new(false) // The catalog lists none. See snapSeason.
		}
	})
}

// applyDraft creates the output of windlass policy new --follow after an edit, and without the URL of end-of-life dates.
func (s *season) applyDraft(edit func(*model.Snapshot)) {
	inventory := &model.Snapshot{
		ManagementClusters: virtual.List[*fleetv1.ManagementCluster](s.Env),
		WorkloadClusters:   virtual.List[*fleetv1.WorkloadCluster](s.Env),
		Calendars:          virtual.List[*fleetv1.MaintenanceCalendar](s.Env),
	}
	result, err := draft.Request{Namespace: virtual.Namespace, Follow: true}.Generate(inventory, s.Clock.Now())
	if err != nil {
		s.tb.Fatal(err)
	}
	drafted, err := input.Read(strings.NewReader(result.YAML), input.Stdin)
	if err != nil {
		s.tb.Fatal(err)
	}
	edit(drafted)
	for _, c := range drafted.Catalogs {
		c.Spec.EndOfLifeURL = ""
		s.Create(c)
		s.catalog = c.Name
	}
	for _, p := range drafted.Policies {
		s.Create(p)
		if p.Name == "production" {
			s.canaryPath = p.Spec.Canaries.Names[0]
		}
	}
}

func (s *season) add(tier, region, version, image string) {
	c := &seasonCluster{name: fmt.Sprint(tier, len(s.clusters)), member: region, tier: tier, exists: period{from: s.Clock.Now()}}
	c.onUpgrade = map[int][]func(){}
	c.wentFirst = map[int]bool{}
	c.corrected = map[int]bool{}
	c.minWorkers = 1
	c.healthCheck = (len(s.clusters)+int(s.seed))%3 != 1
	s.clusters = append(s.clusters, c)
	c.monthly = s.monthly && len(s.clusters) == s.staging+s.production
	cluster := virtual.Cluster{
		Name: c.name, Version: version, Image: image, Kind: virtual.Kubeadm, ControlPlane: max(1, s.controlPlane), Pools: []int{1}, ImageVariable: "amiID",
		Labels: map[string]string{"tier": tier, "region": region},
	}
	if c.monthly {
		cluster.Labels["window"] = "monthly"
	}
	if s.inGit {
		cluster.Git = virtual.MarkVersionAndImage
	}
	switch s.delivery {
	case bySnap:
		cluster.ImageVariable = ""
		cluster.Kind = virtual.Canonical
		cluster.ControlPlane = 3
	case byCopies:
		cluster.ImageVariable = ""
		cluster.Infrastructure = &virtual.Infrastructure{Kind: awsKind, Spec: `{ami: {id: "${image}"}, iamInstanceProfile: "${group}"}`}
	}
	s.AddCluster(c.member, cluster)
	if c.healthCheck {
		s.AddHealthCheck(c.member, c.name)
	}
	s.SetWorkloads(c.member, c.name, virtual.WorkloadsAvailable)
}

func (s *season) canary() *seasonCluster {
	return s.cluster(s.canaryPath[strings.LastIndex(s.canaryPath, "/")+1:])
}

func (s *season) owner(c *seasonCluster) virtual.Owner { return s.Owner(c.member, c.name) }

func (s *season) nodesOf(c *seasonCluster) []string {
	return slices.DeleteFunc(s.Nodes(), func(node string) bool { return !strings.HasPrefix(node, c.name+"-") })
}

func (s *season) workersOf(c *seasonCluster) []string {
	return slices.DeleteFunc(s.nodesOf(c), func(node string) bool { return !strings.Contains(node, "-md-") })
}

func (s *season) cluster(name string) *seasonCluster {
	return s.clusters[slices.IndexFunc(s.clusters, func(c *seasonCluster) bool { return c.name == name })]
}

func hasStarted(cu *fleetv1.ClusterUpgrade) bool {
	return slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.Write != nil })
}

func (s *season) note(text string) {
	s.history = append(s.history, s.Clock.Now().Format("Jan _2 15:04 ")+text)
}

// observe is called after each write.
func (s *season) observe(before, after client.Object) {
	s.promises.observe(before, after, s.Clock.Now(), nil)
	switch current := cmp.Or(after, before).(type) {
	case *unstructured.Unstructured:
		if current.GetKind() == "Machine" {
			s.movedAt = s.Clock.Now()
			s.inspectSoon()
		}
	case *fleetv1.ClusterUpgrade:
		if previous, found := before.(*fleetv1.ClusterUpgrade); found && previous.Status.Phase != current.Status.Phase {
			s.observePhase(current)
		}
	case *fleetv1.RolloutPolicy:
		if previous, found := before.(*fleetv1.RolloutPolicy); found {
			s.observeIncidents(previous, current)
		}
	case *fleetv1.Rollout:
		previous, found := before.(*fleetv1.Rollout)
		if !found {
			return
		}
		for _, a := range current.Status.Actions[len(previous.Status.Actions):] {
			s.recoveries[a.Verb]++
			s.note("  " + current.Name + ": " + a.Reason)
		}
		if previous.Status.Phase != current.Status.Phase {
			s.note(fmt.Sprintf("  %s of %s is %s", current.Name, releaseOf(current), current.Status.Phase))
		}
	}
}

func (s *season) observeIncidents(previous, current *fleetv1.RolloutPolicy) {
	for _, x := range current.Status.Incidents {
		unchanged := func(old fleetv1.Incident) bool {
			return old.Upgrade == x.Upgrade && old.State == x.State && old.Result == x.Result
		}
		if !slices.ContainsFunc(previous.Status.Incidents, unchanged) {
			s.note(fmt.Sprintf("  the incident of %s with %s is %s (%s) %s", x.Cluster, x.Artifact, x.State, x.Cause, x.Result))
		}
	}
}

func (s *season) observePhase(cu *fleetv1.ClusterUpgrade) {
	s.movedAt = s.Clock.Now()
	switch cu.Status.Phase {
	case fleetv1.UpgradeSucceeded:
		if hasStarted(cu) {
			s.upgrades++
		}
	case fleetv1.UpgradeFailed, fleetv1.UpgradeDeferred:
		s.note(fmt.Sprintf("    %s is %s in %s: %s", cu.Spec.Cluster.Name, cu.Status.Phase, cu.Spec.Rollout.Name, cu.Status.Reason))
	}
}

func releaseOf(ro *fleetv1.Rollout) string {
	if values := ro.Spec.Target.Values; len(values) > 0 {
		return values[0].Value
	}
	return ro.Spec.Target.Version
}
