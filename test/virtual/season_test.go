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
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/cmd/windlass/draft"
	"github.com/windlass-dev/windlass/cmd/windlass/files"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/record"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

const day, week = 24 * time.Hour, 7 * 24 * time.Hour

// seasonSize describes a season. A higher pace makes each kind of event more frequent.
type seasonSize struct {
	weeks, staging, production int
	pace                       float64
	// copies puts the image into machine templates instead of a ClusterClass variable.
	copies bool
	// badBuilds has the flaws by the number of their build. If it is nil, they are drawn.
	badBuilds map[int]flaw
}

func days(d time.Duration) float64 { return d.Hours() / 24 }

func TestAFleetStaysPatchedForASeasonWithoutACommand(t *testing.T) {
	t.Parallel()
	shortSeason(t, false)
}

func TestAFleetStaysPatchedForASeasonByCopies(t *testing.T) {
	t.Parallel()
	s := shortSeason(t, true)
	for _, region := range regions {
		if copies := s.Copies(region); len(copies) == 0 || len(copies) > 4*len(s.Objects(region, "Cluster")) {
			t.Errorf("%s has the copies %q, want some, and at most two for each node group", region, copies)
		}
	}
}

func shortSeason(t *testing.T, copies bool) *season {
	t.Helper()
	const twiceWeeklyByRegion = 3
	size := seasonSize{weeks: 8, staging: 2, production: 3, pace: 1.5, copies: copies, badBuilds: map[int]flaw{
		1:  {damage: breaksApplication, delay: afterSoak},
		3:  {damage: breaksApplication, delay: 2 * time.Hour, tier: "production"},
		5:  {damage: neverBoots},
		9:  {damage: breaksWorkers, delay: 2 * time.Hour},
		11: {damage: breaksApplication, tier: "production"},
	}}
	s, _ := compareSeasons(t, size, twiceWeeklyByRegion)
	for n, f := range size.badBuilds {
		if len(s.builds[n].broken) == 0 {
			t.Errorf("build %d %s, but has broken no cluster and so tests nothing", n, f)
		}
	}
	if slices.ContainsFunc(virtual.List[*fleetv1.Rollout](s.Env), func(ro *fleetv1.Rollout) bool { return ro.Spec.Number == 1 }) {
		t.Error("historyLimit has not deleted the first Rollout of each policy")
	}
	if len(s.recoveries) < 4 {
		t.Errorf("got the recoveries %v, want one of each kind", s.recoveries)
	}
	needed, needless := s.daysWithAction()
	t.Logf("%d upgrades; action was required on %d days with need and on %d without", s.upgrades, needed, needless)
	return s
}

// BenchmarkSeason reports the figures of docs/benchmarks.md.
func BenchmarkSeason(b *testing.B) {
	size := seasonSize{weeks: 26, staging: 3, production: 9, pace: 1}
	for seed := uint64(1); seed <= 8; seed++ {
		b.Run(fmt.Sprint("seed=", seed, ",", pipelineOf(seed)), func(b *testing.B) {
			s, calm := compareSeasons(b, size, seed)
			lags := s.lags()
			needed, needless := s.daysWithAction()
			b.ReportMetric(float64(s.upgrades), "upgrades")
			b.ReportMetric(float64(needed), "needed-action-days")
			b.ReportMetric(float64(needless), "needless-action-days")
			b.ReportMetric(days(slices.Max(calm.lags())), "calm-days")
			b.ReportMetric(days(lags[len(lags)/2]), "median-days")
			b.ReportMetric(days(slices.Max(lags)), "worst-days")
			b.Log(s.recoveries)
		})
	}
}

// compareSeasons runs the season of a seed, and two calm weeks with the same pipeline.
func compareSeasons(tb testing.TB, size seasonSize, seed uint64) (s, calm *season) {
	tb.Helper()
	brief := size
	brief.weeks = 2
	calm = liveSeason(tb, brief, pipelineOf(seed), nil)
	calm.judgeCalm()
	s = liveSeason(tb, size, pipelineOf(seed), rand.New(rand.NewPCG(seed, 0)))
	s.compareWith(calm)
	return s, calm
}

// season is a fleet with the policies of windlass policy new --follow, for which no user runs a command.
type season struct {
	*virtual.Env
	seasonSize
	pipeline
	tb testing.TB
	// random is nil in the calm run.
	random   *rand.Rand
	lasts    period
	clusters []*seasonCluster
	judges   []*virtual.Judge
	// catalog and canaryPath are what the draft has chosen.
	catalog, canaryPath string
	builds              []build
	// undealt are the indexes of the next flaws.
	undealt []int
	// excused are the Freeze and the periods in which all of staging was unusable.
	excused []period
	// neededAt is when a person was last needed, slowAt when a machine was last made slow, and brokeAt when a flaw last showed.
	neededAt, slowAt, brokeAt time.Time
	// actionDays has the days on which action was required, and whether it was needed.
	actionDays map[int]bool
	upgrades   int
	recoveries map[fleetv1.Verb]int
	history    []string
}

type seasonCluster struct {
	name, member, tier string
	exists             period
	// faults are the periods in which it was paused, unhealthy or unreachable for long.
	faults []period
	// got is when it first ran each build or a later one on all machines.
	got []time.Time
	// broken means that the flaw of one of its images shows.
	broken bool
}

// period has no end while until is zero.
type period struct{ from, until time.Time }

func (p period) contains(t time.Time) bool {
	return !t.Before(p.from) && (p.until.IsZero() || t.Before(p.until))
}

func within(all []period, t time.Time) bool {
	return slices.ContainsFunc(all, func(p period) bool { return p.contains(t) })
}

func liveSeason(tb testing.TB, size seasonSize, images pipeline, random *rand.Rand) *season {
	tb.Helper()
	s := &season{
		Env: virtual.New(tb, fakeapi.Start), seasonSize: size, pipeline: images, tb: tb, random: random,
		recoveries: map[fleetv1.Verb]int{}, actionDays: map[int]bool{},
	}
	s.setUp()
	s.lasts = period{s.Clock.Now(), s.Clock.Now().Add(time.Duration(size.weeks) * week)}
	s.publish()
	for n := range 7 * size.weeks {
		if s.random != nil {
			s.drawDay(n)
		}
		s.liveUntil(s.lasts.from.Add(time.Duration(n+1) * day))
	}
	return s
}

func (s *season) setUp() {
	for _, name := range regions {
		s.AddManagementCluster(name, virtual.ManagementCluster{Variables: []string{"amiID"}, CopyTemplates: []string{awsKind}})
		j := s.StartJudge(name)
		j.Closed = s.closed
		s.judges = append(s.judges, j)
	}
	for i, tier := range slices.Concat(slices.Repeat([]string{"staging"}, s.staging), slices.Repeat([]string{"production"}, s.production)) {
		s.add(tier, regions[i%len(regions)], virtual.InitialVersion, virtual.InitialImage)
	}
	s.CreateFromYAML(&fleetv1.MaintenanceCalendar{}, `{metadata: {name: nights}, spec: {windows: [{schedule: "0 22 * * *", duration: 6h}],
		clusterSelector: {matchExpressions: [{key: tier, operator: Exists}]}}}`)
	s.OnChange = s.observe
	s.StartHub()
	s.Run(time.Minute)
	s.applyDraft()
}

// applyDraft creates the output of windlass policy new --follow. It changes only where the catalog gets its releases and dates.
func (s *season) applyDraft() {
	inventory := &files.Objects{
		Members:   virtual.List[*fleetv1.ManagementCluster](s.Env),
		Clusters:  virtual.List[*fleetv1.WorkloadCluster](s.Env),
		Calendars: virtual.List[*fleetv1.MaintenanceCalendar](s.Env),
	}
	reachable := func([]*fleetv1.WorkloadCluster) error { return nil }
	text, err := draft.Request{Namespace: virtual.Namespace, Follow: true}.Draft(inventory, s.Clock.Now(), reachable)
	if err != nil {
		s.tb.Fatal(err)
	}
	drafted, err := files.Read(strings.NewReader(text), files.Stdin)
	if err != nil {
		s.tb.Fatal(err)
	}
	for _, c := range drafted.Catalogs {
		c.Spec.Source = ""
		c.Spec.EndOfLifeURL = ""
		c.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.20.0"}} // A catalog without a source must list one.
		s.Create(c)
		s.catalog = c.Name
	}
	for _, c := range drafted.Checks {
		s.Create(c)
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
	s.clusters = append(s.clusters, c)
	cluster := virtual.Cluster{
		Name: c.name, Version: version, Image: image, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, ImageVariable: "amiID",
		Labels: map[string]string{"tier": tier, "region": region},
	}
	if s.copies {
		cluster.ImageVariable = ""
		cluster.Infrastructure = &virtual.Infrastructure{Kind: awsKind, Spec: `{ami: {id: "${image}"}, iamInstanceProfile: "${group}"}`}
	}
	s.AddCluster(c.member, cluster)
	s.SetWorkloads(c.member, c.name, virtual.WorkloadsAvailable)
}

func (s *season) canary() *seasonCluster {
	return s.clusters[slices.IndexFunc(s.clusters, func(c *seasonCluster) bool { return strings.HasSuffix(s.canaryPath, "/"+c.name) })]
}

func (s *season) owner(c *seasonCluster) virtual.Owner { return s.Owner(c.member, c.name) }

func (s *season) nodesOf(c *seasonCluster) []string {
	return slices.DeleteFunc(s.Nodes(), func(node string) bool { return !strings.HasPrefix(node, c.name+"-") })
}

// liveUntil lets time pass. While no cluster is in progress, the clock jumps to the next event, by two hours at most.
func (s *season) liveUntil(end time.Time) {
	for s.Clock.Now().Before(end) {
		s.collectGarbage()
		s.Run(20 * time.Second)
		s.judge()
		switch {
		case slices.ContainsFunc(virtual.List[*fleetv1.ClusterUpgrade](s.Env), isAtWork):
			s.Run(10 * time.Minute)
		case s.needsChecks():
			s.keepChecking()
		default:
			s.Jump(policy.Earlier(end, s.Clock.Now().Truncate(2*time.Hour).Add(2*time.Hour)))
		}
	}
}

// collectGarbage applies historyLimit, so that no decision can rely on a Rollout that a real hub has deleted.
func (s *season) collectGarbage() {
	collector := record.GarbageCollector{Hub: s.Operator(), Clock: s.Clock, KeepRecords: 365 * day}
	for _, p := range virtual.List[*fleetv1.RolloutPolicy](s.Env) {
		if _, err := collector.Reconcile(s.tb.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p)}); err != nil {
			s.tb.Fatal(err)
		}
	}
}

// needsChecks reports whether a cluster soaks or has just broken. The hub then counts how long a check has had its result.
func (s *season) needsChecks() bool {
	soaks := func(run *fleetv1.CheckRun) bool {
		return run.Spec.At == fleetv1.Soak && !run.Spec.Observes && !run.Spec.Stopped && !run.Status.Done && !run.Status.Overdue
	}
	return s.Clock.Since(s.brokeAt) < time.Hour || slices.ContainsFunc(virtual.List[*fleetv1.CheckRun](s.Env), soaks)
}

// keepChecking is a jump of up to 45 minutes during which checks continue, since a soak restarts after five minutes without one.
func (s *season) keepChecking() {
	s.Hub.Stuck = []string{"RolloutPolicy", "Rollout", "ClusterUpgrade"}
	defer func() { s.Hub.Stuck = nil }()
	for range 10 {
		next := s.Clock.Now().Add(270 * time.Second)
		s.Jump(next)
		s.Settle()
		if s.Clock.Now().Before(next) { // An event is due.
			return
		}
	}
}

func isAtWork(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Spec.Intent == fleetv1.IntentRun && cu.Status.EndedAt == nil
}

func hasStarted(cu *fleetv1.ClusterUpgrade) bool {
	return slices.ContainsFunc(cu.Status.Owners, func(o fleetv1.OwnerProgress) bool { return o.Write != nil })
}

func hasUpgraded(cu *fleetv1.ClusterUpgrade) bool {
	return cu.Status.Phase == fleetv1.UpgradeSucceeded && hasStarted(cu)
}

func (s *season) note(text string) {
	s.history = append(s.history, s.Clock.Now().Format("Jan _2 15:04 ")+text)
}

// observe is called after each write.
func (s *season) observe(before, after client.Object) {
	switch is := cmp.Or(after, before).(type) {
	case *unstructured.Unstructured:
		if is.GetKind() == "Machine" && (before == nil || after == nil) {
			s.After(0, s.inspectNodes)
		}
	case *fleetv1.ClusterUpgrade:
		if was, found := before.(*fleetv1.ClusterUpgrade); found && !hasUpgraded(was) && hasUpgraded(is) {
			s.upgrades++
		}
	case *fleetv1.Rollout:
		was, found := before.(*fleetv1.Rollout)
		if !found {
			return
		}
		for _, a := range is.Status.Actions[len(was.Status.Actions):] {
			s.recoveries[a.Verb]++
			s.note("  " + is.Name + ": " + a.Reason)
		}
		if was.Status.Phase != is.Status.Phase {
			s.note(fmt.Sprintf("  %s of %s is %s", is.Name, is.Spec.Target.Values[0].Value, is.Status.Phase))
		}
	}
}
