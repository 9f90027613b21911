// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestTheEngineStartsNothingOnAStaleDecision(t *testing.T) {
	t.Parallel()
	for _, stuck := range []string{"Rollout", "ClusterUpgrade"} {
		for name, stop := range map[string]func(*fixture){
			"Freeze": func(f *fixture) { f.freeze() },
			"pause":  func(f *fixture) { f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = true }) },
			"cancel": func(f *fixture) { f.request("stop", fleetv1.VerbCancel) },
		} {
			t.Run(stuck+" "+name, func(t *testing.T) {
				f := newFixture(t, virtual.ManagementCluster{}, canonical)
				f.apply(inPlace())
				f.RunUntil(time.Minute, func() bool { return f.refreshes() == 1 })
				f.Hub.Stuck = []string{stuck}
				stop(f)
				if f.Run(5 * time.Minute); f.refreshes() != 1 {
					t.Errorf("%d machines started", f.refreshes())
				}
			})
		}
	}
}

func TestAFreezeHoldsOnlyWhenNoMachineCanStart(t *testing.T) {
	t.Parallel()
	state := func(f *fixture) []string {
		s := virtual.List[*fleetv1.Freeze](f.Env)[0].Status
		all := []string{string(meta.FindStatusCondition(s.Conditions, fleetv1.HoldingCondition).Status)}
		for _, c := range s.NotHolding {
			all = append(all, c.Name)
		}
		return all
	}
	for name, c := range map[string]struct {
		target         fleetv1.Target
		before, repair func(*fixture)
	}{
		"a stuck rollout controller": {inPlace(), func(f *fixture) { f.Hub.Stuck = []string{"Rollout"} }, func(f *fixture) { f.StartHub() }},
		"a stuck upgrade controller": {inPlace(), func(f *fixture) { f.Hub.Stuck = []string{"ClusterUpgrade"} }, func(f *fixture) { f.StartHub() }},
		"an unreachable management cluster": {
			inPlace(), func(f *fixture) { f.SetUnreachable(mgmt, "timeout") }, func(f *fixture) { f.SetUnreachable(mgmt, "") },
		},
		"a control plane that is being replaced": {replaceWith("good"), func(*fixture) {}, func(f *fixture) { f.Run(time.Hour) }},
	} {
		t.Run(name, func(t *testing.T) {
			first, later := canonical, single("later")
			if c.target.Channel == nil {
				first.Kind, later.Kind = virtual.Kubeadm, virtual.Kubeadm
			}
			f := newFixture(t, virtual.ManagementCluster{}, first, later)
			f.apply(c.target)
			f.Run(10 * time.Second)
			c.before(f)
			f.freeze()
			f.Run(time.Minute)
			before := state(f)
			c.repair(f)
			f.Run(3 * time.Second)
			if diff := cmp.Diff([]string{"False", path("eu"), "True"}, append(before, state(f)...)); diff != "" {
				t.Errorf("before and after the repair (-want +got):\n%s", diff)
			}
		})
	}
}

// halted returns a fixture in which cluster a has failed and cluster b is waiting.
func halted(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{}, single("a"), single("b"))
	f.script("a-cp-1", virtual.Fails)
	f.apply(inPlace(), noCanaries)
	f.await(time.Hour, "a", "^Failed")
	f.Run(time.Minute)
	return f
}

func (f *fixture) wantResult(name string, result fleetv1.ActionResult, message string) {
	f.t.Helper()
	if s := f.action(name).Status; s.Result != result || !strings.Contains(s.Message, message) {
		f.t.Errorf("action %s is %s: %s; want %s: %s", name, s.Result, s.Message, result, message)
	}
}

func TestTheResultOfAnActionThatReusesANameMatchesItsEffect(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		verb     fleetv1.Verb
		clusters []string
		result   fleetv1.ActionResult
		message  string
		state    string
	}{
		"a cancel":      {fleetv1.VerbCancel, nil, fleetv1.ActionDone, "cancelled", "Cancelled Failed"},
		"a skip":        {fleetv1.VerbSkip, []string{"a"}, fleetv1.ActionDone, "skipped", "Succeeded Skipped"},
		"an exact copy": {fleetv1.VerbRetry, []string{"a"}, fleetv1.ActionRefused, "use another name", "Halted Failed"},
	} {
		t.Run(name, func(t *testing.T) {
			f := halted(t)
			f.request("fix", fleetv1.VerbRetry, "a")
			f.Run(time.Hour)
			f.Delete(f.action("fix"))
			f.request("fix", c.verb, c.clusters...)
			f.Run(time.Hour)
			f.wantResult("fix", c.result, c.message)
			if got := string(f.rollout().Status.Phase) + " " + string(f.upgrade("a").Status.Phase); got != c.state {
				t.Errorf("rollout and cluster are %s, want %s", got, c.state)
			}
		})
	}
}

func TestOfTwoActionsThatRaceTheSecondIsRefused(t *testing.T) {
	t.Parallel()
	for name, verbs := range map[string][2]fleetv1.Verb{
		"two retries": {fleetv1.VerbRetry, fleetv1.VerbRetry}, "skip and retry": {fleetv1.VerbSkip, fleetv1.VerbRetry},
	} {
		t.Run(name, func(t *testing.T) {
			f := halted(t)
			f.Hub.Stuck = []string{"ClusterUpgrade"}
			f.request("first", verbs[0], "a")
			f.request("second", verbs[1], "a")
			f.Run(time.Minute)
			f.wantResult("first", fleetv1.ActionDone, path("a"))
			f.wantResult("second", fleetv1.ActionRefused, path("a"))
		})
	}
}

func TestARolloutNamesItsSkippedClusters(t *testing.T) {
	t.Parallel()
	f := halted(t)
	f.request("skip", fleetv1.VerbSkip, "a")
	f.Run(time.Hour)
	s := f.rollout().Status
	if message := meta.FindStatusCondition(s.Conditions, fleetv1.ReadyCondition).Message; s.Skipped != 1 ||
		message != "1 of 2 clusters succeeded, 1 skipped (mgmt/shop/a)" {
		t.Errorf("%d skipped: %s", s.Skipped, message)
	}
}

func TestARejectionByTheRequesterOverridesAnApproval(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("canary"), single("prod"))
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) {
		s.Waves[0].Approval, s.Change = &fleetv1.ApprovalGate{Count: 1}, &fleetv1.Change{RequestedBy: "requester"}
	})
	f.Run(time.Hour)
	for by, decision := range map[string]fleetv1.Decision{"requester": fleetv1.DecisionRejected, "approver": fleetv1.DecisionApproved} {
		f.Create(&fleetv1.Approval{Name: by, Spec: fleetv1.ApprovalSpec{
			Rollout: f.rollout().Name, Wave: "rest", PlanDigest: f.rollout().Status.Digest, Decision: decision, By: by, Reason: "test",
		}})
	}
	f.Run(time.Hour)
	if w := f.rollout().Status.Waiting; w == nil || w.Reason != policy.ReasonApprovalRejected {
		t.Errorf("the rollout waits for %+v, and prod is %s", w, f.state("prod"))
	}
}

func TestAHubThatIsRestoredWithItsPoliciesFinishesTheUpgrade(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("canary"), canonical)
	f.apply(inPlace())
	f.RunUntil(time.Hour, func() bool { return f.refreshes() == 3 })
	f.StopHub()
	virtual.Edit(f.Env, f.rollout().Name, func(ro *fleetv1.Rollout) { ro.Finalizers = nil })
	lost := []client.Object{virtual.List[*fleetv1.RolloutPolicy](f.Env)[0], f.rollout()}
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		lost = append(lost, cu)
	}
	for o := range slices.Values(lost) {
		f.Delete(o)
	}
	f.Run(time.Minute)
	f.StartHub()
	freeze := f.freeze()
	f.apply(inPlace())
	f.Run(10 * time.Minute)
	f.Delete(freeze)
	f.wantUpgradedOnce()
}

func TestAPartlyUpgradedClusterReportsThatK8sdRefusesJoins(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		stop  func(*fixture)
		state string
	}{
		"frozen":    {func(f *fixture) { f.freeze() }, "^Holding Frozen"},
		"cancelled": {func(f *fixture) { f.request("stop", fleetv1.VerbCancel) }, "^Skipped"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, canonical)
			f.apply(inPlace())
			f.Run(10 * time.Second)
			c.stop(f)
			f.await(10*time.Minute, "eu", c.state+".*k8sd refuses control plane joins")
		})
	}
	f := newFixture(t, virtual.ManagementCluster{}, canonical)
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Order = fleetv1.OrderControlPlaneOnly })
	f.await(time.Hour, "eu", "^Succeeded.*k8sd refuses control plane joins")
}

var canonical = virtual.Cluster{Name: "eu", ControlPlane: 3, Pools: []int{3}}
