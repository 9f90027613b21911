// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// afterFailure is the state after a check of the canary has failed.
var afterFailure = map[fleetv1.CheckPoint]string{
	fleetv1.AfterCluster: "Halted CanaryFailed!, Failed CheckFailed!, Pending", fleetv1.Soak: "Halted SoakCheckFailed!, Succeeded, Pending",
}

// breakCanary breaks the application of the canary during its first machine.
func (f *fixture) breakCanary() {
	f.RunUntil(time.Hour, func() bool { return len(f.Created)+f.refreshes() > 0 })
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
}

func (f *fixture) cancelAndRestart() {
	name := f.rollout().Name
	f.request("cancel-"+name, fleetv1.VerbCancel)
	f.RunUntil(time.Hour, func() bool { return len(f.running()) == 0 })
	f.Run(time.Minute)
	f.request("restart-"+name, fleetv1.VerbRestart)
}

func (f *fixture) repairCanary(point fleetv1.CheckPoint) {
	if f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable); point == fleetv1.Soak {
		f.request("continue", fleetv1.VerbResume)
	} else {
		f.request("continue", fleetv1.VerbRetry, "canary")
	}
	f.Run(time.Hour)
}

func (f *fixture) wantUnchecked(want ...string) {
	f.t.Helper()
	var got []string
	for _, wc := range virtual.List[*fleetv1.WorkloadCluster](f.Env) {
		if _, marked := wc.Annotations[fleetv1.UncheckedAnnotation]; marked {
			got = append(got, wc.Spec.Cluster.Name)
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Errorf("unchecked clusters (-want +got):\n%s", diff)
	}
}

func TestANewRolloutDoesNotForgetABrokenCanary(t *testing.T) {
	sample.Long(t)
	for how, renew := range map[string]func(*fixture){
		"restarted half-way": (*fixture).cancelAndRestart,
		"restarted twice at the target": func(f *fixture) {
			for range 2 {
				f.Run(20 * time.Minute)
				f.cancelAndRestart()
			}
		},
		"everything deleted": func(f *fixture) {
			f.Run(20 * time.Minute)
			spec := f.policy(policyName).Spec
			deleteAll[*fleetv1.RolloutPolicy](f)
			deleteAll[*fleetv1.Rollout](f)
			f.Run(time.Minute)
			deleteAll[*fleetv1.CheckRun](f)
			f.Create(&fleetv1.RolloutPolicy{Name: "another", Spec: spec})
		},
	} {
		for _, check := range []fleetv1.PolicyCheck{at(fleetv1.AfterCluster, "workloads"), at(fleetv1.Soak, "workloads"), at(fleetv1.AfterCluster, "smoke")} {
			for method, target := range map[string]fleetv1.Target{"in place": inPlace(), "replacement": replaceWith("good")} {
				t.Run(fmt.Sprint(how, " ", check.At, " ", check.Name, " ", method), func(t *testing.T) {
					t.Parallel()
					f := checkedFleet(t, target, check)
					f.breakCanary()
					renew(f)
					f.Run(30 * time.Minute)
					f.wantState("in the new rollout", afterFailure[check.At])
					f.repairCanary(check.At)
					f.wantCleanEnd()
					if f.wantUnchecked(); f.started("") != 3 {
						t.Errorf("%d upgrades of 3 machines", f.started(""))
					}
				})
			}
		}
	}
}

func TestABaselineOutlivesItsRollout(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.Soak, "workloads"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken) // Only the baseline exempts this failure.
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(20) })
	f.await(time.Hour, "canary", "^Succeeded")
	f.cancelAndRestart()
	f.Run(time.Hour)
	f.wantCleanEnd()
	f.wantUnchecked()
}

func TestACanaryThatHasPassedIsNotCheckedAgain(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.Soak, "workloads"))
	f.RunUntil(time.Hour, func() bool { return f.started("rest") > 0 })
	f.cancelAndRestart()
	f.Run(time.Hour)
	f.wantState("after the restart", "Succeeded, , Succeeded")
}

func (f *fixture) approve(name string) {
	f.Create(&fleetv1.Approval{Name: name, Spec: fleetv1.ApprovalSpec{
		Rollout: f.rollout().Name, Wave: "rest", PlanDigest: f.rollout().Status.Digest, Decision: fleetv1.DecisionApproved, By: "approver", Reason: "test",
	}})
}

func needsApproval(s *fleetv1.RolloutPolicySpec) {
	s.Waves[0].Approval, s.Change = &fleetv1.ApprovalGate{Count: 1}, &fleetv1.Change{RequestedBy: "editor"}
}

// recordedHistory returns the failures and edits in all records.
func (f *fixture) recordedHistory() (all []string) {
	for _, r := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
		for _, c := range r.Spec.CheckHistory.Failures {
			all = append(all, fmt.Sprint(c.At, " ", c.Result, " ", c.PassedLater))
		}
		for _, e := range r.Spec.CheckHistory.Edits {
			all = append(all, e.Message)
		}
	}
	return all
}

func TestEditingAndRestoringACheckRestoresNeitherItsPassNorTheApproval(t *testing.T) {
	builtin := map[bool]fleetv1.Builtin{true: fleetv1.BuiltinWebhooks, false: fleetv1.BuiltinWorkloads}
	changes := []string{`was changed to {"builtin":"Webhooks"}`, `was changed to {"builtin":"Workloads"}`}
	for _, point := range []fleetv1.CheckPoint{fleetv1.AfterCluster, fleetv1.Soak} {
		for name, c := range map[string]struct {
			set   func(f *fixture, weak bool)
			edits []string
		}{
			"edited": {func(f *fixture, weak bool) {
				virtual.Edit(f.Env, "workloads", func(c *fleetv1.Check) { c.Spec.Builtin = builtin[weak] })
			}, changes},
			"created again": {func(f *fixture, weak bool) {
				deleteAll[*fleetv1.Check](f)
				f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: builtin[weak]}})
			}, changes},
			"removed from the policy": {func(f *fixture, weak bool) {
				f.edit(func(s *fleetv1.RolloutPolicySpec) {
					s.Checks = map[bool][]fleetv1.PolicyCheck{false: {at(point, "workloads")}}[weak]
				})
			}, []string{"was removed from the policy", "now runs at " + string(point)}},
		} {
			t.Run(fmt.Sprint(point, " ", name), func(t *testing.T) {
				t.Parallel()
				f := checkedFleet(t, inPlace(), at(point, "workloads"))
				f.edit(needsApproval)
				f.breakCanary()
				f.approve("before")
				f.RunUntil(time.Hour, func() bool { return len(f.rollout().Status.CheckHistory.Failures) > 0 })
				c.set(f, true)
				f.Run(5 * time.Minute)
				const unapproved = "AwaitingApproval AwaitingApproval!, Succeeded, Pending"
				f.wantState("with the weak check", unapproved)
				c.set(f, false)
				f.Run(20 * time.Minute)
				f.wantState("with the restored check", afterFailure[fleetv1.Soak])
				f.repairCanary(fleetv1.Soak)
				f.wantState("after the repair", unapproved)
				f.approve("after")
				f.wantCleanEnd()
				if diff := cmp.Diff(append([]string{string(point) + " Failed true", "Soak Failed true"}, c.edits...), f.recordedHistory()); diff != "" {
					t.Errorf("the record (-want +got):\n%s", diff)
				}
			})
		}
	}
}

func TestAnEditThatTheRolloutHasNotRecordedIsNotEvaluated(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "workloads"))
	f.breakCanary()
	f.await(time.Hour, "canary", "check workloads fails")
	f.Hub.Stuck = []string{"Rollout"}
	for _, builtin := range []fleetv1.Builtin{fleetv1.BuiltinWebhooks, fleetv1.BuiltinWorkloads} {
		virtual.Edit(f.Env, "workloads", func(c *fleetv1.Check) { c.Spec.Builtin = builtin })
		f.Run(time.Minute)
	}
	f.StartHub()
	f.Run(20 * time.Minute)
	f.wantState("after the timeout", afterFailure[fleetv1.AfterCluster])
}

func TestTheFailureOfADeletedRunIsRecorded(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.BeforeWave, "smoke"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
	f.Run(5 * time.Minute)
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
	deleteAll[*fleetv1.CheckRun](f)
	f.wantCleanEnd()
	if diff := cmp.Diff([]string{"BeforeWave Failed true"}, f.recordedHistory()); diff != "" {
		t.Errorf("the record (-want +got):\n%s", diff)
	}
}

// overriddenStaging returns a fleet whose staging policy has succeeded because an action overrode the failing check of cluster rest.
func overriddenStaging(t *testing.T, point fleetv1.CheckPoint, action fleetv1.RolloutActionSpec) *fixture {
	t.Helper()
	f := checkedFleet(t, to(newVersion), at(point, "workloads"))
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters = fleetv1.ClusterSelection{Names: []string{path("canary"), path("rest")}}
	})
	f.AddCluster(mgmt, virtual.Cluster{Name: "prod", Kind: virtual.Kubeadm, ControlPlane: 1})
	production := &fleetv1.RolloutPolicy{Name: "production", Spec: *f.policy(policyName).Spec.DeepCopy()}
	s := &production.Spec
	s.Clusters.Names, s.Checks = []string{path("prod")}, nil
	s.Target = fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream", After: policyName}, ClusterAPI: &fleetv1.ClusterAPITarget{}}
	noCanaries(s)
	needsApproval(s)
	f.Create(production, &fleetv1.VersionCatalog{
		Name: "upstream", Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: newVersion}}},
	})
	f.RunUntil(time.Hour, func() bool { return f.started("rest") > 0 })
	f.SetWorkloads(mgmt, "rest", virtual.WorkloadsBroken)
	f.RunUntil(time.Hour, func() bool { return len(f.rollout().Status.CheckHistory.Failures) > 0 })
	action.Rollout, action.By, action.Reason = f.rollout().Name, "on-call", "test"
	f.Create(&fleetv1.RolloutAction{Name: "override", Spec: action})
	f.Run(10 * time.Minute)
	return f
}

func TestAVersionWhoseChecksWereOverriddenIsVerifiedOnlyExplicitly(t *testing.T) {
	rest := []string{path("rest")}
	for _, c := range []struct {
		point  fleetv1.CheckPoint
		action fleetv1.RolloutActionSpec
	}{
		{fleetv1.Soak, fleetv1.RolloutActionSpec{Verb: fleetv1.VerbPromote}},
		{fleetv1.AfterCluster, fleetv1.RolloutActionSpec{Verb: fleetv1.VerbSkip, Clusters: rest}},
		{fleetv1.AfterCluster, fleetv1.RolloutActionSpec{Verb: fleetv1.VerbUpgradeNow, Clusters: rest, Bypass: []fleetv1.Bypass{fleetv1.BypassChecks}}},
	} {
		t.Run(string(c.action.Verb), func(t *testing.T) {
			t.Parallel()
			warning := func(f *fixture) string {
				f.wantSteps("production", newVersion+" AwaitingApproval >")
				_, text, _ := strings.Cut(f.running()[0].Status.Waiting.Message, "; warning: ")
				return text
			}
			f := overriddenStaging(t, c.point, c.action)
			f.wantSteps("production", "> "+newVersion+" VersionNotVerified")
			f.wantUnchecked("rest")
			want := "check workloads failed in mgmt/shop/rest. To check it again, run windlass restart " + f.rollout().Name + " -n fleet"
			if got := f.policy("production").Status.Steps[0].Message; !strings.Contains(got, want) {
				t.Errorf("production waits with %q", got)
			}
			f.SetWorkloads(mgmt, "rest", virtual.WorkloadsAvailable)
			f.request("again", fleetv1.VerbRestart)
			if f.Run(10 * time.Minute); warning(f) != "" || len(f.policy(policyName).Status.Unverified) > 0 {
				t.Errorf("after a pass: warning %q, unverified %v", warning(f), f.policy(policyName).Status.Unverified)
			}

			c.action.CountAsVerified = true
			want = "when policy k8s verified v1.33.9, check workloads failed in mgmt/shop/rest, and on-call accepted that"
			if diff := cmp.Diff(want, warning(overriddenStaging(t, c.point, c.action))); diff != "" {
				t.Errorf("the warning for approvers (-want +got):\n%s", diff)
			}
		})
	}
}

func TestCatchUpDoesNotRepeatAnOverriddenCheck(t *testing.T) {
	t.Parallel()
	f := overriddenStaging(t, fleetv1.Soak, fleetv1.RolloutActionSpec{Verb: fleetv1.VerbPromote})
	f.SetWorkloads(mgmt, "prod", virtual.WorkloadsAvailable)
	f.edit(func(s *fleetv1.RolloutPolicySpec) {
		s.Clusters.Names = append(s.Clusters.Names, path("prod"))
		s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
	})
	f.AddCluster(mgmt, virtual.Cluster{Name: "prod2", Kind: virtual.Kubeadm, ControlPlane: 1}) // Production still needs the release for it.
	virtual.Edit(f.Env, "production", func(p *fleetv1.RolloutPolicy) { p.Spec.Clusters.Names = append(p.Spec.Clusters.Names, path("prod2")) })
	f.Run(2 * time.Hour)
	if ro := f.rollout(); !ro.Spec.Behind || ro.Status.Progress != "1/1" {
		t.Errorf("the last rollout has %s, and behind is %t", ro.Status.Progress, ro.Spec.Behind)
	}
	f.wantSteps("production", "> "+newVersion+" VersionNotVerified")
}

func TestAClusterContinuesWhenAManualRunNoLongerHasTheNameOfItsRun(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, replaceWith("good"), at(fleetv1.BeforeCluster, "workloads"))
	f.RunUntil(time.Hour, func() bool { return len(f.Created) > 0 })
	passed := virtual.List[*fleetv1.CheckRun](f.Env)[0]
	f.Delete(passed)
	f.Create(&fleetv1.CheckRun{Name: passed.Name, Spec: fleetv1.CheckRunSpec{Check: "workloads", At: fleetv1.Manual}})
	f.wantCleanEnd()
}

func TestCatchUpRequiresTheChecksOfAWaveThatNeverStarted(t *testing.T) {
	for _, name := range []string{"workloads", "absent"} { // with a run for each cluster, and with one for the wave
		t.Run(name, func(t *testing.T) {
			f := checkedFleet(t, inPlace(), fleetv1.PolicyCheck{Name: name, At: fleetv1.BeforeWave, Waves: []string{"rest"}})
			f.SetWorkloads(mgmt, "rest", virtual.WorkloadsBroken)
			f.Owner(mgmt, "rest").SetPaused(true)
			f.Run(2 * time.Hour)
			if phase := f.rollout().Status.Phase; phase != fleetv1.RolloutCatchingUp {
				t.Fatalf("the rollout is %s", phase)
			}
			f.Owner(mgmt, "rest").SetPaused(false)
			f.Run(time.Hour)
			f.wantState("after the deferral", "CatchingUp WaitingForCheck!, Succeeded, Pending")
			f.bypassChecks("rest")
			f.wantCleanEnd()
		})
	}
}

func TestARetryRequiresActionIfAnUpgradeOfThePlanWasDeleted(t *testing.T) {
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "smoke"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
	f.await(2*time.Hour, "canary", "^Failed")
	f.Delete(f.upgrade("rest"))
	f.Run(time.Minute)
	f.request("again", fleetv1.VerbRetry, "canary")
	f.Run(time.Hour)
	s := f.rollout().Status
	if diff := cmp.Diff([]string{"Halted", "PlanIncomplete", fleetv1.UntilAct}, []string{string(s.Phase), s.Waiting.Reason, s.Until}); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestARetryThatWaitsForAFailedWaveCheckRequiresAction(t *testing.T) {
	t.Parallel()
	f := checkedFleet(t, inPlace(), at(fleetv1.AfterCluster, "smoke"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsBroken)
	f.Run(30 * time.Minute)
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Checks = append(s.Checks, at(fleetv1.BeforeWave, "smoke")) })
	f.request("retry", fleetv1.VerbRetry, "canary")
	f.Run(30 * time.Minute)
	f.wantState("after the retry", "Halted Retrying!, Pending WaitingForCheck, Pending")
}

func TestAClusterThatBecameIneligibleNeedsNoWaveCheck(t *testing.T) {
	t.Parallel()
	cluster := func(name string) virtual.Cluster {
		return virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1}
	}
	f := newFixture(t, virtual.ManagementCluster{}, cluster("canary"), cluster("rest"), cluster("ahead"))
	f.SetWorkloads(mgmt, "canary", virtual.WorkloadsAvailable)
	f.SetWorkloads(mgmt, "rest", virtual.WorkloadsAvailable)
	f.SetWorkloads(mgmt, "ahead", virtual.WorkloadsBroken)
	f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	f.apply(to(newVersion), func(s *fleetv1.RolloutPolicySpec) { s.Checks = append(s.Checks, at(fleetv1.BeforeWave, "workloads")) })
	f.Run(10 * time.Second)
	if err := f.Owner(mgmt, "ahead").Upgrade("v1.34.5"); err != nil {
		t.Fatal(err)
	}
	f.Run(time.Hour)
	want := []fleetv1.UpgradePhase{fleetv1.UpgradeIneligible, fleetv1.UpgradeSucceeded}
	if diff := cmp.Diff(want, []fleetv1.UpgradePhase{f.upgrade("ahead").Status.Phase, f.upgrade("rest").Status.Phase}); diff != "" {
		t.Errorf("the phases (-want +got):\n%s", diff)
	}
}
