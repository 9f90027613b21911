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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/lenient"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

var threeMinors = []string{"v1.32.11", "v1.33.7", "v1.34.2"}

// mixedFleet has clusters of one machine. Each is "<name> <version>".
func mixedFleet(t *testing.T, kind string, class bool, clusters ...string) *fixture {
	t.Helper()
	var all []virtual.Cluster
	for _, c := range clusters {
		name, version, _ := strings.Cut(c, " ")
		all = append(all, virtual.Cluster{Name: name, Version: version, Kind: kind, ControlPlane: 1, Class: class})
	}
	f := newFixture(t, virtual.ManagementCluster{}, all...)
	for _, v := range threeMinors {
		f.Releases["channel="+v[1:5]+"/stable"] = v
	}
	return f
}

func versionsOfImages(minor fleetv1.MinorUpgrade) fleetv1.Target {
	return fleetv1.Target{Versions: threeMinors, MinorUpgrade: minor, ClusterAPI: &fleetv1.ClusterAPITarget{
		ClusterClass: "image-${minor}", Templates: fleetv1.MachineTemplates{ControlPlane: "image-${minor}"},
	}}
}

func (f *fixture) addImages(minors ...string) {
	for _, minor := range minors {
		f.AddImage(mgmt, "image-"+minor, virtual.Image{})
	}
}

// recordSteps returns the versions at which each cluster succeeds from now on.
func (f *fixture) recordSteps() map[string]string {
	steps := map[string]string{}
	f.OnChange = func(before, after client.Object) {
		previous, _ := before.(*fleetv1.ClusterUpgrade)
		if current, _ := after.(*fleetv1.ClusterUpgrade); previous != nil && current != nil && previous.Status.Phase != current.Status.Phase && current.Status.Phase == fleetv1.UpgradeSucceeded {
			steps[current.Spec.Cluster.Name] = strings.TrimSpace(steps[current.Spec.Cluster.Name] + " " + current.Spec.Owners[0].Version)
		}
	}
	return steps
}

func (f *fixture) policy(name string) *fleetv1.RolloutPolicy {
	all := virtual.List[*fleetv1.RolloutPolicy](f.Env)
	return all[slices.IndexFunc(all, func(p *fleetv1.RolloutPolicy) bool { return p.Name == name })]
}

func (f *fixture) wantSteps(name string, want ...string) {
	f.t.Helper()
	var got []string
	for _, s := range f.policy(name).Status.Steps {
		got = append(got, strings.Join(strings.Fields(fmt.Sprint(s.Version, " ", s.Phase, " > ", s.Next, " ", s.Reason)), " "))
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("the steps (-want +got):\n%s\n%+v", diff, f.policy(name).Status)
	}
}

func (f *fixture) running() (all []*fleetv1.Rollout) {
	return slices.DeleteFunc(virtual.List[*fleetv1.Rollout](f.Env), func(ro *fleetv1.Rollout) bool { return ro.Status.EndedAt != nil })
}

func TestEachClusterGetsItsVersions(t *testing.T) {
	for minor, want := range map[fleetv1.MinorUpgrade]struct {
		steps      map[string]string
		ineligible []string
		atOnce     int
	}{
		fleetv1.MinorUpgradeRefuse: {
			map[string]string{"a": "v1.33.7", "b": "v1.32.11", "c": "v1.34.2"},
			[]string{"mgmt/shop/old: the policy has no version of v1.31", "mgmt/shop/older: the policy has no version of v1.30"},
			3,
		},
		fleetv1.MinorUpgradeAllow: {
			map[string]string{"a": "v1.33.7 v1.34.2", "b": "v1.32.11 v1.33.7 v1.34.2", "c": "v1.34.2", "ahead": "v1.34.2", "old": "v1.32.11 v1.33.7 v1.34.2"},
			[]string{"mgmt/shop/older: it runs v1.30, and the policy has no version of v1.31"},
			1,
		},
	} {
		channel := fleetv1.Target{Versions: threeMinors, MinorUpgrade: minor, Channel: new("${minor}/stable")}
		for kind, target := range map[string]fleetv1.Target{virtual.Canonical: channel, virtual.Kubeadm: versionsOfImages(minor)} {
			t.Run(fmt.Sprint(minor, " ", kind), func(t *testing.T) {
				f := mixedFleet(t, kind, false, "a v1.33.2", "b v1.32.1", "c v1.34.0", "ahead v1.33.9", "old v1.31.4", "older v1.30.1")
				f.addImages("1.32", "1.33", "1.34")
				steps, atOnce := f.recordSteps(), 0
				f.apply(target, func(s *fleetv1.RolloutPolicySpec) { s.HistoryLimit = new(int32(0)) })
				f.RunUntil(2*time.Hour, func() bool {
					atOnce = max(atOnce, len(f.running()))
					return false
				})
				if diff := cmp.Diff([]any{want.steps, want.ineligible, want.atOnce}, []any{steps, f.policy(policyName).Status.Ineligible.Messages, atOnce}); diff != "" {
					t.Errorf("steps, ineligible clusters and rollouts at once (-want +got):\n%s", diff)
				}
				f.wantSteps(policyName, "v1.32.11 Succeeded > NoNewerVersion", "v1.33.7 Succeeded > NoNewerVersion", "v1.34.2 Succeeded > NoNewerVersion")
				f.wantNoErrors()
			})
		}
	}
}

func TestConcurrentStepsShareTheSlotsOfTheirWaves(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.32.1", "b v1.32.1", "c v1.33.1", "d v1.33.1", "e v1.34.1")
	f.addImages("1.32", "1.33", "1.34")
	f.apply(versionsOfImages(""), func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries, s.Waves[0].MaxConcurrency = fleetv1.Canaries{None: new(true)}, new(intstr.FromInt32(3))
	})
	most := 0
	f.RunUntil(time.Hour, func() bool {
		active := slices.DeleteFunc(virtual.List[*fleetv1.ClusterUpgrade](f.Env), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Status.Phase != fleetv1.UpgradeProgressing })
		most = max(most, len(active))
		return false
	})
	if most != 3 || len(f.running()) > 0 {
		t.Errorf("%d clusters at once; %d rollouts have not ended", most, len(f.running()))
	}
}

func TestAClusterThatFailsAStepEntersNoLaterOne(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.32.1", "b v1.32.1")
	f.addImages("1.32", "1.33", "1.34")
	f.SetWorkloads(mgmt, "a", virtual.WorkloadsAvailable)
	f.SetWorkloads(mgmt, "b", virtual.WorkloadsBroken)
	f.Create(&fleetv1.Check{Name: "smoke", Spec: fleetv1.CheckSpec{Job: &fleetv1.JobCheck{CronJob: virtual.CronJob}}})
	steps := f.recordSteps()
	f.apply(versionsOfImages(fleetv1.MinorUpgradeAllow), func(s *fleetv1.RolloutPolicySpec) {
		s.Checks, s.Waves[0].MaxFailures = []fleetv1.PolicyCheck{at(fleetv1.AfterCluster, "smoke")}, new(intstr.FromInt32(1))
		s.Canaries = fleetv1.Canaries{None: new(true)}
	})
	f.Run(2 * time.Hour)
	if got := f.NodeState(f.Objects(mgmt, "Machine")[1].GetName()).Kubelet; got != "v1.32.11" || steps["a"] != "v1.32.11 v1.33.7 v1.34.2" {
		t.Errorf("the failed cluster runs %s; steps: %v", got, steps)
	}
}

func TestAMovedCanaryThatMissesAStepIsReplacedByATrialInTheNext(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.33.1", "b v1.33.1")
	f.addImages("1.32", "1.33", "1.34")
	f.Owner(mgmt, "a").SetPaused(true)
	f.apply(versionsOfImages(fleetv1.MinorUpgradeAllow), func(s *fleetv1.RolloutPolicySpec) {
		s.Recovery = fleetv1.RecoveryAutomatic
		s.Canaries.SoakDuration = minutes(20)
	})
	f.Run(10 * time.Minute)
	if _, err := f.Owner(mgmt, "a").Move(mgmt, time.Second); err != nil {
		t.Fatal(err)
	}
	f.await(3*time.Hour, "a", "^Ineligible .*EarlierStepUnfinished")
	f.await(time.Hour, "b", "^Succeeded")
	f.Run(10 * time.Minute)
	if ro := f.rollout(); !f.upgrade("b").Spec.Trial || ro.Status.EndedAt != nil {
		t.Errorf("b does not soak as a trial: %+v", ro.Status)
	}
}

func TestOnePromotionEndsBothSoaksOfARemovedTrial(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.33.7", "b v1.34.0")
	f.addImages("1.32", "1.33", "1.34")
	f.apply(versionsOfImages(fleetv1.MinorUpgradeRefuse), func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(20)
		s.Waves[0].SoakDuration = minutes(20)
	})
	f.await(time.Hour, "b", "^Succeeded")
	f.RemoveCluster(mgmt, "b")
	f.Run(time.Hour)
	if w := f.rollout().Status.Waiting; w == nil || w.Reason != policy.ReasonSoakStopped || !f.upgrade("b").Spec.Trial {
		t.Fatalf("the soak of a trial has not stopped: %+v", w)
	}
	f.request("promote", fleetv1.VerbPromote)
	f.Run(time.Minute)
	if status := f.rollout().Status; status.EndedAt == nil {
		t.Errorf("the rollout still waits: %+v", status.Waiting)
	}
}

func TestPromotingARemovedTrialKeepsTheSoakOfLaterClusters(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.33.7", "b v1.34.0", "c v1.34.0")
	f.addImages("1.32", "1.33", "1.34")
	f.apply(versionsOfImages(fleetv1.MinorUpgradeRefuse), func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(20)
		s.Waves[0].SoakDuration = minutes(60)
	})
	f.await(time.Hour, "b", "^Succeeded")
	f.RemoveCluster(mgmt, "b")
	f.Run(time.Minute)
	f.request("promote", fleetv1.VerbPromote)
	f.await(time.Hour, "c", "^Succeeded")
	f.Run(30 * time.Minute)
	if status := f.rollout().Status; status.EndedAt != nil {
		t.Errorf("c has not soaked: %+v", status)
	}
}

func TestTheTemplatesOfAllStepsAreCheckedBeforeTheFirst(t *testing.T) {
	for _, class := range []bool{false, true} {
		f := mixedFleet(t, virtual.Kubeadm, class, "a v1.32.1")
		f.addImages("1.32", "1.33")
		steps := f.recordSteps()
		f.apply(versionsOfImages(fleetv1.MinorUpgradeAllow))
		f.Run(5 * time.Minute)
		if s := f.upgrade("a").Status; s.Reason != policy.ReasonVersionRefused || !strings.Contains(s.Message, "image-1.34") || len(f.Created) > 0 {
			t.Errorf("class %t: %s: %s; new machines: %v", class, s.Reason, s.Message, f.Created)
		}
		f.wantSteps(policyName, "v1.32.11 Progressing >", "> v1.33.7 WaitingForStep", "> v1.34.2 WaitingForStep")
		f.addImages("1.34")
		if f.Run(2 * time.Hour); steps["a"] != "v1.32.11 v1.33.7 v1.34.2" {
			t.Errorf("class %t: steps: %v", class, steps)
		}
	}
}

func TestACancelledStepBlocksLaterStepsUntilItIsRestarted(t *testing.T) {
	for name, stop := range map[string]func(*fixture){
		"cancel": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
		"delete": func(f *fixture) { f.Delete(f.rollout()) },
		"create the policy again": func(f *fixture) {
			f.Delete(f.policy(policyName))
			f.apply(versionsOfImages(fleetv1.MinorUpgradeAllow))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := mixedFleet(t, virtual.Kubeadm, false, "a v1.32.1", "b v1.33.1")
			f.addImages("1.32", "1.33", "1.34")
			f.apply(versionsOfImages(fleetv1.MinorUpgradeAllow))
			f.Run(time.Minute)
			first := f.rollout().Name
			stop(f)
			f.Run(time.Hour)
			f.wantSteps(policyName, "v1.32.11 Cancelled > StepCancelled", "> v1.33.7 StepCancelled", "> v1.34.2 StepCancelled")
			f.Create(&fleetv1.RolloutAction{
				Name: "again", Spec: fleetv1.RolloutActionSpec{Rollout: first, Verb: fleetv1.VerbRestart, By: f.User, Reason: "test"},
			})
			f.Run(2 * time.Hour)
			f.wantSteps(policyName, "v1.32.11 Succeeded > NoNewerVersion", "v1.33.7 Succeeded > NoNewerVersion", "v1.34.2 Succeeded > NoNewerVersion")
		})
	}
}

func TestACrashCreatesNoStepTwice(t *testing.T) {
	f := mixedFleet(t, virtual.Canonical, false, "a v1.33.1")
	f.apply(fleetv1.Target{Versions: threeMinors, MinorUpgrade: fleetv1.MinorUpgradeAllow, Channel: new("${minor}/stable")})
	for _, p := range f.crashPoints(func() { f.Run(10 * time.Minute) }) {
		if !strings.Contains(p.text, "Rollout") {
			continue
		}
		g := p.fork(t)
		g.StartHub()
		g.Run(10 * time.Minute)
		g.wantSteps(policyName, "v1.33.7 Succeeded > NoNewerVersion", "v1.34.2 Succeeded > NoNewerVersion")
		if n := len(virtual.List[*fleetv1.Rollout](g.Env)); n != 2 || g.refreshes() != 2 {
			t.Fatalf("crash %s: %d rollouts, %d refreshes", p.text, n, g.refreshes())
		}
	}
}

func (f *fixture) follow(name string, follow fleetv1.Follow, edit func(*fleetv1.RolloutPolicySpec), clusters ...string) {
	p := &fleetv1.RolloutPolicy{Name: name, Spec: fleetv1.RolloutPolicySpec{
		Target:   fleetv1.Target{Follow: &follow, ClusterAPI: &fleetv1.ClusterAPITarget{}},
		Canaries: fleetv1.Canaries{Names: []string{path(clusters[0])}}, Waves: []fleetv1.Wave{{Name: "rest", Rest: new(true)}}, AnyTime: new(true),
	}}
	for _, c := range clusters {
		p.Spec.Clusters.Names = append(p.Spec.Clusters.Names, path(c))
	}
	edit(&p.Spec)
	f.Create(lenient.Policy(p))
}

func (f *fixture) publish(versions ...string) {
	if len(virtual.List[*fleetv1.VersionCatalog](f.Env)) == 0 {
		f.Create(&fleetv1.VersionCatalog{Name: "upstream", Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: "v1.20.0"}}}})
	}
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		for _, v := range versions {
			c.Spec.Versions = append(c.Spec.Versions, fleetv1.ListedVersion{Version: v})
		}
	})
}

func (f *fixture) block(version string) {
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions[slices.IndexFunc(c.Spec.Versions, func(v fleetv1.ListedVersion) bool { return v.Version == version })].Blocked = true
	})
}

func TestANewReleaseWaitsAndABlockedOneHalts(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.33.1", "b v1.33.1")
	f.publish("v1.33.3")
	steps := f.recordSteps()
	f.follow(policyName, fleetv1.Follow{Catalog: "upstream"}, func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(30) }, "a", "b")
	f.Run(10 * time.Minute)
	f.publish("v1.33.4")
	f.Run(time.Minute)
	f.wantSteps(policyName, "v1.33.3 Progressing > v1.33.4 WaitingForStep")
	f.block("v1.33.3")
	f.Run(time.Minute)
	f.request("resume", fleetv1.VerbResume)
	f.Run(time.Hour)
	f.wantSteps(policyName, "v1.33.3 Halted > v1.33.4 WaitingForStep")
	if f.action("resume").Status.Result != fleetv1.ActionRefused || f.rollout().Status.Waiting.Reason != policy.ReasonVersionBlocked {
		t.Errorf("%+v; %+v", f.action("resume").Status, f.rollout().Status.Waiting)
	}
	f.request("cancel", fleetv1.VerbCancel)
	f.Run(time.Hour)
	if diff := cmp.Diff(map[string]string{"a": "v1.33.3 v1.33.4", "b": "v1.33.4"}, steps); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestNewPatchesDoNotPreventMinorUpgradesUpToTheLimit(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.32.1", "newer v1.35.0")
	f.publish("v1.32.2", "v1.33.1", "v1.34.1", "v1.35.1", "v1.36.0")
	steps := f.recordSteps()
	f.follow(policyName, fleetv1.Follow{Catalog: "upstream", UpTo: "v1.34"}, func(s *fleetv1.RolloutPolicySpec) { s.Target.MinorUpgrade = fleetv1.MinorUpgradeAllow }, "a", "newer")
	f.Run(time.Minute)
	f.publish("v1.32.3")
	f.Run(2 * time.Hour)
	if diff := cmp.Diff(map[string]string{"a": "v1.32.2 v1.33.1 v1.34.1", "newer": "v1.35.1"}, steps); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Each month has a patch for three minor versions. One breaks the workloads, and the operator blocks it and cancels its rollout.
func TestAFleetFollowsSixMonthsOfReleases(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	const bad, minAge = "v1.33.4", 72 * time.Hour
	staging, production := []string{"s32", "s33", "s34"}, []string{"p32", "p33", "p34", "q33"}
	var clusters []string
	for _, name := range slices.Concat(staging, production) {
		clusters = append(clusters, name+" v1."+name[1:]+".1")
	}
	f := mixedFleet(t, virtual.Kubeadm, false, clusters...)
	for _, name := range staging {
		f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
	}
	f.publish()
	f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	f.follow("staging", fleetv1.Follow{Catalog: "upstream"}, func(s *fleetv1.RolloutPolicySpec) {
		s.Checks = []fleetv1.PolicyCheck{at(fleetv1.AfterCluster, "workloads")}
	}, staging...)
	f.follow("production", fleetv1.Follow{Catalog: "upstream", After: "staging", MinAge: &metav1.Duration{Duration: minAge}}, func(*fleetv1.RolloutPolicySpec) {}, production...)
	steps, verified := f.recordSteps(), map[string]time.Time{}
	record := f.OnChange
	f.OnChange = func(before, after client.Object) {
		switch o := after.(type) {
		case *fleetv1.Rollout:
			v := o.Spec.Target.Version
			if o.Spec.Policy.Name == "staging" && o.Status.Phase == fleetv1.RolloutSucceeded && verified[v].IsZero() {
				verified[v] = f.Clock.Now()
			}
			if early := verified[v].IsZero() || f.Clock.Since(verified[v]) < minAge; o.Spec.Policy.Name == "production" && early {
				t.Fatalf("production gets %s at %s, which staging has verified at %s", v, f.Clock.Now(), verified[v])
			}
		case *fleetv1.ClusterUpgrade:
			if state := map[bool]virtual.Workloads{true: virtual.WorkloadsBroken, false: virtual.WorkloadsAvailable}[o.Spec.Owners[0].Version == bad]; o.Status.Phase == fleetv1.UpgradeVerifying {
				f.After(0, func() { f.SetWorkloads(mgmt, o.Spec.Cluster.Name, state) })
			}
		}
		record(before, after)
	}
	for day := range 183 {
		if patch := 2 + day/30; day%30 == 0 && patch < 8 {
			f.publish(fmt.Sprint("v1.32.", patch), fmt.Sprint("v1.33.", patch), fmt.Sprint("v1.34.", patch))
		}
		morning := f.Clock.Now()
		f.RunUntil(12*time.Hour, func() bool {
			return f.Clock.Since(morning) > 0 && !slices.ContainsFunc(f.running(), func(ro *fleetv1.Rollout) bool { return ro.Status.Phase != fleetv1.RolloutHalted })
		})
		for _, ro := range f.running() {
			f.block(ro.Spec.Target.Version)
			f.Create(&fleetv1.RolloutAction{
				Name: ro.Name, Spec: fleetv1.RolloutActionSpec{Rollout: ro.Name, Verb: fleetv1.VerbCancel, By: f.User, Reason: "bad release"},
			})
			f.Run(time.Minute)
		}
		f.Clock.SetTime(morning.Add(24 * time.Hour))
	}
	want := map[string]string{}
	for _, name := range slices.Concat(staging, production) {
		want[name] = strings.ReplaceAll(strings.ReplaceAll("v.2 v.3 v.4 v.5 v.6 v.7", "v", "v1."+name[1:]), bad+" ", "")
	}
	if diff := cmp.Diff(want, steps); diff != "" {
		t.Errorf("the versions of each cluster (-want +got):\n%s", diff)
	}
	if generations := f.policy("staging").Generation + f.policy("production").Generation; generations != 2 || len(f.Leftovers(mgmt)) > 0 {
		t.Errorf("%d generations of the policies; left behind: %v", generations, f.Leftovers(mgmt))
	}
	f.wantNoErrors()
}

func TestAClusterThatJoinsLaterIsUpgradedOnlyWithCatchUp(t *testing.T) {
	f := mixedFleet(t, virtual.Kubeadm, false, "a v1.32.1")
	f.addImages("1.32", "1.33", "1.34")
	steps := f.recordSteps()
	f.apply(versionsOfImages(fleetv1.MinorUpgradeAllow))
	f.Run(30 * time.Minute)
	f.AddCluster(mgmt, virtual.Cluster{Name: "late", Version: "v1.32.1", Kind: virtual.Kubeadm, ControlPlane: 1})
	f.Run(2 * time.Hour)
	if behind := f.policy(policyName).Status.Behind; steps["late"] != "" || !cmp.Equal(behind, &fleetv1.ClustersBehind{Count: 1, Clusters: []string{path("late")}}) {
		t.Errorf("without catch-up: %v; behind: %+v", steps, behind)
	}
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade} })
	if f.Run(time.Hour); steps["late"] != "v1.32.11 v1.33.7 v1.34.2" || len(f.running()) > 0 {
		t.Errorf("with catch-up: %v; %+v", steps, f.policy(policyName).Status.Steps)
	}
}
