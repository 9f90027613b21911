// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// checkedFleet has the clusters canary and rest, and the Checks workloads and smoke.
func checkedFleet(t *testing.T, target fleetv1.Target, checks ...fleetv1.PolicyCheck) *fixture {
	t.Helper()
	kind := map[bool]string{true: virtual.Kubeadm}[target.ClusterAPI != nil]
	f := newFixture(t, virtual.ManagementCluster{},
		virtual.Cluster{Name: "canary", Kind: kind, ControlPlane: 1, Pools: []int{1}}, virtual.Cluster{Name: "rest", Kind: kind, ControlPlane: 1})
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
	f.SetWorkloads(mgmt, "rest", virtual.WorkloadsAvailable)
	f.Create(
		&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}},
		&fleetv1.Check{Name: "smoke", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}}},
	)
	f.apply(target, func(s *fleetv1.RolloutPolicySpec) { s.Checks = checks })
	return f
}

func at(point fleetv1.CheckPoint, name string) fleetv1.PolicyCheck {
	return fleetv1.PolicyCheck{Name: name, At: point}
}

// phases are the phase and reason of the rollout, the canary and the other cluster. An exclamation mark means that action is required.
func (f *fixture) phases() string {
	ro, mark := f.rollout().Status, map[bool]string{true: "!"}
	parts := []string{string(ro.Phase)}
	if ro.Waiting != nil && ro.EndedAt == nil {
		parts[0] += " " + ro.Waiting.Reason + mark[ro.Until == fleetv1.UntilAct]
	}
	for _, name := range []string{"canary", "rest"} {
		s := f.upgrade(name).Status
		if parts = append(parts, string(s.Phase)); strings.Contains(s.Reason, "Check") {
			parts[len(parts)-1] += " " + s.Reason + mark[s.Until == fleetv1.UntilAct]
		}
	}
	return strings.Join(parts, ", ")
}

func (f *fixture) wantState(when, want string) {
	f.t.Helper()
	if got := f.phases(); got != want {
		f.t.Fatalf("%s: %q, want %q\n%+v\ncanary: %s", when, got, want, f.rollout().Status.Waiting, f.upgrade("canary").Status.Message)
	}
}

const allSucceeded = "Succeeded, Succeeded, Succeeded" //nolint:dupword // the rollout and two clusters

func (f *fixture) wantCleanEnd() {
	f.t.Helper()
	f.RunUntil(4*time.Hour, func() bool { return f.rollout().Status.EndedAt != nil })
	f.wantState("in the end", allSucceeded)
	if left := f.Leftovers(mgmt); len(left) > 0 {
		f.t.Errorf("left behind: %q", left)
	}
	f.wantNoErrors()
}

func (f *fixture) bypassChecks(cluster string) {
	f.Create(&fleetv1.RolloutAction{Name: "bypass-" + cluster, Spec: fleetv1.RolloutActionSpec{
		Rollout: f.rollout().Name, Verb: fleetv1.VerbUpgradeNow, By: f.User, Reason: "test", Clusters: []string{path(cluster)},
		Bypass: []fleetv1.Bypass{fleetv1.BypassChecks}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Hour))),
	}})
}

func TestAFailedCheckAtEachPointStopsTheRolloutUntilItIsResolved(t *testing.T) {
	virtual.RaiseBudget(t, 8_000) // It has many short cases.
	const broken, unreachable = virtual.WorkloadsBroken, virtual.WorkloadsUnreachable
	repair := func(f *fixture) { f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable) }
	repairAnd := func(verb fleetv1.Verb, clusters ...string) func(*fixture) {
		return func(f *fixture) {
			repair(f)
			f.request("go-on", verb, clusters...)
		}
	}
	bypass := func(f *fixture) { f.bypassChecks("canary") }
	remove := func(f *fixture) { f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Checks = nil }) }
	rerun := func(f *fixture) {
		repair(f)
		for _, run := range virtual.List[*fleetv1.CheckRun](f.Env) {
			f.Delete(run)
		}
	}
	const failed, waits, blocked = "Halted CanaryFailed!, Failed CheckFailed!, Pending", "Progressing WaitingForCheck!, Pending, Pending", "Deferred CheckBlocked!, Pending"
	const unknown, soakFailed, soakWaits = "Verifying CheckUnknown!, Pending", "Halted SoakCheckFailed!, Succeeded, Pending", "SoakWaitsForCheck!, Succeeded, Pending"
	for row, c := range []struct {
		check fleetv1.PolicyCheck
		state virtual.Workloads
		want  string
		ways  []func(*fixture)
	}{
		{at(fleetv1.BeforeWave, "workloads"), broken, waits, []func(*fixture){repair, bypass, remove}},
		{at(fleetv1.BeforeWave, "smoke"), broken, waits, []func(*fixture){rerun}},
		{at(fleetv1.BeforeWave, "absent"), broken, waits, []func(*fixture){remove}},
		{at(fleetv1.BeforeCluster, "workloads"), unreachable, blocked, []func(*fixture){repair, bypass, remove}},
		{at(fleetv1.BeforeCluster, "smoke"), broken, blocked, []func(*fixture){repair, rerun}},
		{at(fleetv1.AfterCluster, "workloads"), broken, failed, []func(*fixture){repairAnd(fleetv1.VerbRetry, "canary")}},
		{at(fleetv1.AfterCluster, "smoke"), broken, failed, []func(*fixture){repairAnd(fleetv1.VerbRetry, "canary")}},
		{at(fleetv1.AfterCluster, "workloads"), unreachable, unknown, []func(*fixture){repair, bypass, remove}},
		{at(fleetv1.Soak, "workloads"), broken, soakFailed, []func(*fixture){repairAnd(fleetv1.VerbResume)}},
		{at(fleetv1.Soak, "smoke"), broken, soakFailed, []func(*fixture){repairAnd(fleetv1.VerbResume)}},
		{at(fleetv1.Soak, "workloads"), unreachable, soakWaits, []func(*fixture){repair, repairAnd(fleetv1.VerbPromote), remove}},
	} {
		for method, target := range map[string]fleetv1.Target{"in place": inPlace(), "replacement": replaceWith("good")} {
			if !sample.Runs(t, (row%2 == 0) == (method == "in place")) {
				continue
			}
			t.Run(fmt.Sprint(c.check.At, " ", c.check.Name, " ", c.state, " ", method), func(t *testing.T) {
				t.Parallel()
				f := checkedFleet(t, target, c.check)
				before := strings.HasPrefix(string(c.check.At), "Before")
				if !before {
					f.RunUntil(time.Hour, func() bool { return len(f.Created)+f.refreshes() > 0 })
				}
				f.SetWorkloads(mgmt, "canary", c.state)
				f.Run(55 * time.Minute)
				if got := f.phases(); !strings.HasSuffix(got, c.want) {
					f.wantState("after the timeout", c.want)
				}
				if touched := len(f.Created) + f.refreshes(); touched != map[bool]int{false: 2}[before] {
					t.Errorf("%d machines were upgraded", touched)
				}
				for i, way := range c.ways {
					t.Run(fmt.Sprint("way ", i), func(t *testing.T) {
						g := crashPoint{state: *f}.fork(t)
						g.StartHub()
						way(g)
						g.wantCleanEnd()
					})
				}
			})
		}
	}
}

func TestWorkloadsThatWereBrokenBeforeTheUpgradeAreIgnored(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "workloads"), at(fleetv1.Soak, "workloads"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
	f.wantCleanEnd()
}

func TestARetryComparesWithTheStateBeforeTheFirstAttempt(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "workloads"))
	f.OnRefresh = func(_, _ string) { f.After(0, func() { f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken) }) }
	f.Run(time.Hour)
	f.request("again", fleetv1.VerbRetry, "canary")
	f.Run(time.Hour)
	f.wantState("without a repair", "Halted CanaryFailed!, Failed CheckFailed!, Pending")
	if s := f.upgrade("canary").Status; s.Retries != 1 || !strings.Contains(s.Message, "Deployment shop/web has 0 of 1 Pod available") {
		t.Errorf("after %d retries: %s", s.Retries, s.Message)
	}
	name := f.rollout().Name
	notice := "CheckFailed Checking mgmt/shop/canary (AfterCluster): check workloads failed: Deployment shop/web has 0 of 1 Pod available. " +
		"For the next step, run windlass status k8s -n fleet"
	ofChecks := slices.DeleteFunc(f.Events[name], func(event string) bool { return strings.Fields(event)[1] != "Checking" })
	if diff := cmp.Diff([]string{notice, notice}, ofChecks); diff != "" {
		t.Errorf("one notification for each attempt (-want +got):\n%s", diff)
	}
}

func TestAFailureRestartsTheSoak(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.Soak, "workloads"))
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(30) })
	f.Run(25 * time.Minute)
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
	f.Run(2 * time.Minute)
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
	repaired := f.Clock.Now()
	f.wantCleanEnd()
	if soaked := f.upgrade("rest").Status.StartedAt.Sub(repaired); soaked < 30*time.Minute || soaked > 32*time.Minute {
		t.Errorf("the next wave started %s after the repair", soaked)
	}
}

func (f *fixture) recordedChecks() map[string][]string {
	all := map[string][]string{}
	for _, r := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
		for _, c := range r.Spec.Clusters {
			for _, check := range c.Checks {
				all[c.Name] = append(all[c.Name], fmt.Sprint(check.At, " ", check.Result))
			}
		}
	}
	return all
}

func TestFinallyRunsAfterACancellationAndIsOnlyReported(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.Finally, "smoke"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
	f.RunUntil(time.Hour, func() bool { return f.refreshes() > 0 })
	g := crashPoint{state: *f}.fork(t)
	f.request("stop", fleetv1.VerbCancel)
	f.Run(time.Hour)
	if diff := cmp.Diff(map[string][]string{path("canary"): {"Finally Failed"}}, f.recordedChecks()); diff != "" {
		t.Errorf("after a cancellation (-want +got):\n%s", diff)
	}
	g.StartHub()
	g.wantCleanEnd()
}

func TestACancelledRolloutDoesNotKeepPollingTheChecksOfItsSoak(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.Soak, "workloads"), at(fleetv1.Finally, "workloads"))
	f.edit(noCanaries)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Waves[0].SoakDuration, s.Waves[0].MaxConcurrency = minutes(2), nil
	})
	f.await(time.Hour, "rest", "^Progressing")
	f.RemoveCluster(mgmt, "rest") // so that Finally takes its whole timeout
	f.Run(time.Minute)
	f.request("stop", fleetv1.VerbCancel)
	f.Run(3 * time.Minute)
	writes := 0
	f.OnChange = func(_, after client.Object) {
		if _, is := after.(*fleetv1.Rollout); is {
			writes++
		}
	}
	if f.Run(3 * time.Minute); writes > 15 {
		t.Errorf("the rollout was written %d times in three minutes", writes)
	}
}

func TestACrashNeverRunsAJobTwice(t *testing.T) {
	t.Parallel()
	points := []fleetv1.CheckPoint{fleetv1.BeforeWave, fleetv1.BeforeCluster, fleetv1.AfterCluster, fleetv1.Soak, fleetv1.Finally}
	var checks []fleetv1.PolicyCheck
	var want []string
	for _, point := range points {
		checks, want = append(checks, fleetv1.PolicyCheck{Name: "smoke", At: point, Waves: []string{"canaries"}}), append(want, string(point)+" Passed")
	}
	count := func(f *fixture, jobs *int) {
		f.OnChange = func(before, after client.Object) {
			if _, is := after.(*batchv1.Job); is && before == nil {
				*jobs++
			}
		}
	}
	f, created, createdAt := checkedFleet(t, inPlace(), checks...), 0, map[int]int{}
	count(f, &created)
	crashes := f.crashPoints(func() {
		record := f.AtPoint
		f.AtPoint = func(p virtual.Point) {
			createdAt[f.Revision()] = created
			record(p)
		}
		f.wantCleanEnd()
	})
	for _, p := range samplePoints(t, crashes) {
		g, jobs := p.fork(t), createdAt[p.state.Revision()]
		count(g, &jobs)
		g.StartHub()
		g.wantCleanEnd()
		if diff := cmp.Diff(map[string][]string{path("canary"): want}, g.recordedChecks()); diff != "" || jobs != len(points) {
			t.Fatalf("crash %s: %d Jobs; the record (-want +got):\n%s", p.text, jobs, diff)
		}
	}
}

// jobLog has the names of the Jobs that were created, and of those that still exist.
type jobLog struct {
	created []string
	exists  map[string]bool
}

// runUntilJob returns when the first Job was created.
func (f *fixture) runUntilJob() *jobLog {
	f.t.Helper()
	jobs := &jobLog{exists: map[string]bool{}}
	f.OnChange = func(before, after client.Object) {
		if _, is := after.(*batchv1.Job); is && before == nil {
			jobs.created, jobs.exists[after.GetName()] = append(jobs.created, after.GetName()), true
		} else if _, is := before.(*batchv1.Job); is && after == nil {
			delete(jobs.exists, before.GetName())
		}
	}
	if !f.RunUntil(time.Hour, func() bool { return len(jobs.created) > 0 }) {
		f.t.Fatal("no Job was created")
	}
	return jobs
}

func TestNoResultFromBeforeTheLastMachineCounts(t *testing.T) {
	nodeOutage := func(f *fixture) {
		f.EditNode(f.Nodes()[0], func(n *virtual.Node) { n.NotReady = true })
		f.Run(5 * time.Minute)
		f.EditNode(f.Nodes()[0], func(n *virtual.Node) { n.NotReady = false })
	}
	brokenByOutage := func(f *fixture) {
		f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
		nodeOutage(f)
		f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
	}
	replacedUnseen := func(f *fixture) {
		f.StopHub()
		f.RemoveObject(mgmt, "Machine", f.Created[len(f.Created)-1])
		f.Run(10 * time.Minute)
		f.StartHub()
	}
	disconnect := func(f *fixture) {
		f.SetUnreachable(mgmt, "i/o timeout")
		f.Run(5 * time.Minute)
		f.SetUnreachable(mgmt, "")
	}
	for name, c := range map[string]struct {
		target   fleetv1.Target
		disturb  func(*fixture)
		wantJobs int
	}{
		"a pass before a node is ready again, in place":       {inPlace(), nodeOutage, 2},
		"a pass before a node is ready again, replacement":    {replaceWith("good"), nodeOutage, 2},
		"a failure before a node is ready again, in place":    {inPlace(), brokenByOutage, 2},
		"a failure before a node is ready again, replacement": {replaceWith("good"), brokenByOutage, 2},
		"a machine is replaced while the hub is down":         {replaceWith("good"), replacedUnseen, 2},
		"no machine changes, in place":                        {inPlace(), disconnect, 1},
		"no machine changes, replacement":                     {replaceWith("good"), disconnect, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := checkedFleet(t, c.target, fleetv1.PolicyCheck{Name: "smoke", At: fleetv1.AfterCluster, Waves: []string{"canaries"}})
			jobs := f.runUntilJob()
			c.disturb(f)
			f.wantCleanEnd()
			if diff := cmp.Diff(map[string][]string{path("canary"): {"AfterCluster Passed"}}, f.recordedChecks()); diff != "" || len(jobs.created) != c.wantJobs {
				t.Errorf("%d Jobs, want %d; the record (-want +got):\n%s", len(jobs.created), c.wantJobs, diff)
			}
		})
	}
}

func deleteAll[P client.Object](f *fixture) {
	for _, o := range virtual.List[P](f.Env) {
		f.Delete(o)
	}
}

func TestNoJobIsLeftBehind(t *testing.T) {
	ends := map[string]func(*fixture){
		"the rollout is cancelled":      func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
		"the CheckRun is deleted":       deleteAll[*fleetv1.CheckRun],
		"the ClusterUpgrade is deleted": deleteAll[*fleetv1.ClusterUpgrade],
		"the Rollout is deleted":        deleteAll[*fleetv1.Rollout],
		"the policy is deleted":         deleteAll[*fleetv1.RolloutPolicy],
	}
	outages := map[string]struct{ start, end func(*fixture) }{
		"nothing is down": {func(*fixture) {}, func(*fixture) {}},
		"the hub is down": {func(f *fixture) { f.StopHub() }, func(f *fixture) { f.StartHub() }},
		"the workload cluster is down": {
			func(f *fixture) { f.SetWorkloads(mgmt, "canary", virtual.WorkloadsUnreachable) },
			func(f *fixture) { f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable) },
		},
		"the management cluster is down": {func(f *fixture) { f.SetUnreachable(mgmt, "i/o timeout") }, func(f *fixture) { f.SetUnreachable(mgmt, "") }},
	}
	for how, end := range ends {
		for while, outage := range outages {
			t.Run(how+" while "+while, func(t *testing.T) {
				t.Parallel()
				f := checkedFleet(t, inPlace(), at(fleetv1.BeforeCluster, "smoke"))
				jobs, limit := f.runUntilJob(), 6*time.Minute
				outage.start(f)
				end(f)
				f.Run(90 * time.Minute)
				if outage.end(f); how == "the CheckRun is deleted" && while == "the hub is down" {
					limit = 23 * time.Hour // only its TTL is left
				}
				if !f.RunUntil(limit, func() bool { return !jobs.exists[jobs.created[0]] }) {
					t.Fatalf("the Job still exists %s after the outage", limit)
				}
				deleteAll[*fleetv1.RolloutPolicy](f)
				deleteAll[*fleetv1.Rollout](f)
				if !f.RunUntil(time.Hour, func() bool { return len(f.Leftovers(mgmt)) == 0 }) {
					t.Errorf("left behind: %q", f.Leftovers(mgmt))
				}
				f.wantNoErrors()
			})
		}
	}
}

func TestAJobInAClusterThatStaysUnreachableExpiresWithItsRun(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.BeforeCluster, "smoke"))
	f.runUntilJob()
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsUnreachable)
	f.request("stop", fleetv1.VerbCancel)
	if f.Run(25 * time.Hour); len(f.Leftovers(mgmt)) > 0 {
		t.Errorf("left behind: %q", f.Leftovers(mgmt))
	}
}

func TestAJobInTheManagementClusterDoesNotOutliveItsWorkloadCluster(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.BeforeCluster, "smoke"))
	virtual.Edit(f.Env, "smoke", func(c *fleetv1.Check) { c.Spec.Job.In = fleetv1.InManagement })
	jobs := f.runUntilJob()
	f.RemoveCluster(mgmt, "canary")
	f.request("stop", fleetv1.VerbCancel)
	if f.Run(15 * time.Minute); len(jobs.exists) > 0 {
		t.Errorf("left behind: %q", f.Leftovers(mgmt))
	}
}

func TestAJobThatExpiredAfterACrashIsNotCreatedAgain(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "smoke"))
	var g *fixture
	f.AtPoint = func(virtual.Point) {
		if g == nil && slices.ContainsFunc(f.Leftovers(mgmt), func(left string) bool { return strings.HasPrefix(left, "Job ") }) {
			g = crashPoint{state: *f}.fork(t)
		}
	}
	f.runUntilJob()
	g.Run(25 * time.Hour)
	g.SetWorkloads(mgmt, "canary", virtual.WorkloadsUnreachable) // so that the run is evaluated before the Job can be read
	g.StartHub()
	g.Run(time.Minute)
	g.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
	g.Run(time.Hour)
	g.wantState("after the TTL", "Progressing, Verifying CheckUnknown!, Pending")
	deleteAll[*fleetv1.CheckRun](g)
	g.wantCleanEnd()
}

func TestARunThatAUserHasReplacedDoesNotCount(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.BeforeWave, "absent"))
	f.Run(time.Minute)
	asked := virtual.List[*fleetv1.CheckRun](f.Env)[0]
	f.Delete(asked)
	f.Create(&fleetv1.CheckRun{
		Name: asked.Name,
		Spec: fleetv1.CheckRunSpec{Check: "workloads", At: fleetv1.Manual, WorkloadCluster: f.upgrade("canary").Spec.WorkloadCluster.Name},
	})
	f.Run(time.Minute)
	if run := virtual.List[*fleetv1.CheckRun](f.Env)[0]; run.Status.Result != fleetv1.CheckPassed || f.refreshes() > 0 {
		t.Errorf("%d refreshes after %+v", f.refreshes(), run.Status)
	}
}

func TestChangingOrRemovingACheckChangesTheDigest(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "smoke"))
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true })
	digests := map[string]bool{}
	for _, change := range []func(){
		func() {},
		func() { virtual.Edit(f.Env, "smoke", func(c *fleetv1.Check) { c.Spec.Job.CronJob = "ops/other" }) },
		func() { f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Checks = nil }) },
	} {
		change()
		f.Run(time.Minute)
		digests[f.rollout().Status.Digest] = true
	}
	if len(digests) != 3 || digests[""] {
		t.Errorf("the digests: %v", digests)
	}
}
