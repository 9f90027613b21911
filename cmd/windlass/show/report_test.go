// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"bytes"
	"errors"
	"math/rand"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/snapshot"
)

func build(t *testing.T, in snapshot.Hub) show.Report {
	t.Helper()
	r, err := show.ReportOf(in.State(), in.Policy, now)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func textOf(t *testing.T, in snapshot.Hub, all bool) string {
	t.Helper()
	var page bytes.Buffer
	if err := build(t, in).Text(&page, all); err != nil {
		t.Fatal(err)
	}
	return page.String()
}

// isOneWord reports whether a line cannot be wrapped. That of a command may end with a continuation.
func isOneWord(line string) bool { return len(strings.Fields(strings.TrimSuffix(line, "\\\n"))) == 1 }

// This includes the longest names that a hub accepts, which must not be truncated.
func TestEveryTextFitsOnATerminal(t *testing.T) {
	long := func(name string, length int) string { return strings.Repeat(name+"-", length/(len(name)+1)) + "z" }
	names := []string{
		"mgmt-a", long("mgmt-a", 39), "mgmt-b", long("mgmt-b", 39), "shop", long("shop", 62), "k8s-1-33-7xk2p", long("k8s-1-33-7xk2p", 62),
		"k8s-1-33", long("k8s-1-33", 56), "eu-1", long("eu-1", 70), "us-1", long("us-1", 120), "early", long("early", 62),
	}
	for name, in := range scenarios() {
		for _, in := range []snapshot.Hub{in, renamed(in, names...)} {
			for _, page := range []string{textOf(t, in, false), textOf(t, in, true)} {
				for line := range strings.Lines(page) {
					if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > 80 && !isOneWord(line) {
						t.Errorf("%s: %d columns: %s", name, n, line)
					}
				}
				for _, p := range in.Policies {
					if ro := p.Status.Rollout; in.Policy != "" && !strings.Contains(page, ro) {
						t.Errorf("%s: rollout %s is not named whole", name, ro)
					}
				}
			}
		}
	}
}

// The rollout must accept each command in its current phase.
func TestEachStoppedRolloutListsItsNextSteps(t *testing.T) {
	elsewhere, removed := canaryHalted(), canaryHalted()
	removed.ClusterUpgrades[0].Status.Phase = fleetv1.UpgradeRemoved
	elsewhere.Rollouts[0].Status.Waves[0].Succeeded, elsewhere.Rollouts[0].Status.Waves[0].Failed = 1, 0
	elsewhere.ClusterUpgrades[0].Status = succeeded("mgmt-a", "eu-1", "canaries", 1).status
	for name, tc := range map[string]struct {
		in     snapshot.Hub
		phase  fleetv1.RolloutPhase
		reason string
		want   string
	}{
		"no canary has succeeded":      {canaryHalted(), "Halted", policy.ReasonCanaryFailed, "retry cancel"},
		"another canary has succeeded": {budgetExceeded(), "Halted", policy.ReasonCanaryFailed, "retry resume cancel"},
		"too many failed":              {budgetExceeded(), "Halted", policy.ReasonFailureBudgetExceeded, "retry resume cancel"},
		"none succeeded":               {canaryHalted(), "Halted", policy.ReasonNothingProven, "retry cancel"},
		"another client upgraded it":   {elsewhere, "Halted", policy.ReasonNothingProven, "resume cancel"},
		"the channel moved":            {budgetExceeded(), "Halted", policy.ReasonTargetMoved, "resume retry cancel"},
		"too late":                     {budgetExceeded(), "Halted", policy.ReasonDeadlineExceeded, "resume retry cancel"},
		"the only canary is gone":      {removed, "Halted", policy.ReasonCanaryRemoved, "cancel"},
		"one of the canaries is gone":  {budgetExceeded(), "Halted", policy.ReasonCanaryRemoved, "resume retry cancel"},
		"approvals are missing":        {midWay(), "AwaitingApproval", policy.ReasonAwaitingApproval, "approve approve"}, //nolint:dupword // of two waves,
		"its policy is paused":         {midWay(), "Paused", policy.ReasonPaused, "patch"},
		"its policy cannot be planned": {midWay(), "Planning", policy.ReasonClustersInNoWave, "edit plan cancel"},
	} {
		t.Run(name, func(t *testing.T) {
			s := &tc.in.Rollouts[0].Status
			s.Phase, s.Until, s.Waiting = tc.phase, fleetv1.UntilAct, &fleetv1.Waiting{Reason: tc.reason}
			page, _, _ := strings.Cut(textOf(t, tc.in, false), "ROLLOUT ")
			var verbs []string
			for _, found := range regexp.MustCompile(`(?m)^ +(?:windlass|kubectl) (\S+)`).FindAllStringSubmatch(page, -1) {
				verbs = append(verbs, found[1])
			}
			if got := strings.Join(verbs, " "); got != tc.want {
				t.Errorf("it names %q, want %q:\n%s", got, tc.want, page)
			}
		})
	}
}

func TestAHaltedRolloutWhoseClustersAreAllAtTheTargetStillRequiresAction(t *testing.T) {
	in := canaryHalted()
	in.WorkloadClusters = allSucceeded().WorkloadClusters
	if page := textOf(t, in, false); !strings.HasPrefix(page, "1 action required.") {
		t.Errorf("it says\n%s", page)
	}
}

// A finished rollout did not upgrade the cluster, but another rollout has planned it.
func TestAClusterInTheNextRolloutRequiresNoAction(t *testing.T) {
	last := canaryHalted()
	last.Rollouts[0].Status.Phase = fleetv1.RolloutCompletedWithFailures
	for i := range last.ClusterUpgrades[1:] {
		last.ClusterUpgrades[i+1].Status.Phase = fleetv1.UpgradeSucceeded
	}
	next := renamed(canaryHalted(), "k8s-1-33", "k8s-1-34", "uid-policy", "uid-next", "uid-rollout", "uid-ro-next")
	next.ManagementClusters, next.WorkloadClusters = nil, nil
	next.ClusterUpgrades[0].Status = fleetv1.ClusterUpgradeStatus{}
	next.Rollouts[0].Status.Phase, next.Rollouts[0].Status.Until = fleetv1.RolloutProgressing, ""
	next.Rollouts[0].Status.Waiting = nil
	if page := textOf(t, last, false); !strings.Contains(page, "has ended without 1 cluster\n") {
		t.Errorf("alone it says\n%s", page)
	}
	if page := textOf(t, both(last, next), false); !strings.HasPrefix(page, "No action required.") {
		t.Errorf("with the next rollout it says\n%s", page)
	}
}

func TestClustersThatAreBehindRequireActionUnlessTheHubUpgradesThem(t *testing.T) {
	in := allSucceeded()
	in.Policy = ""
	in.Policies[0].Status.Behind = &fleetv1.ClustersBehind{Count: 12, Clusters: []string{"mgmt-b/shop/new"}}
	if page := textOf(t, in, false); !strings.Contains(page, "has ended without 12 clusters\n    mgmt-b/shop/new: not at the target\n    and 11 more") {
		t.Errorf("it says\n%s", page)
	}
	in.Policies[0].Spec.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindUpgrade}
	if page := textOf(t, in, true); !strings.HasPrefix(page, "No action required.") {
		t.Errorf("when the hub upgrades them it says\n%s", page)
	}
}

// This also holds before the hub has written a reason.
func TestEveryPhaseHasAReason(t *testing.T) {
	all := scenarios()
	fresh := midWay()
	fresh.Rollouts[0].Status = fleetv1.RolloutStatus{Phase: fleetv1.RolloutProgressing}
	for i := range fresh.ClusterUpgrades {
		fresh.ClusterUpgrades[i].Status = fleetv1.ClusterUpgradeStatus{}
	}
	all["nothing written yet"] = fresh
	for name, in := range all {
		for _, ro := range build(t, in).Rollouts {
			if ro.Why == nil || ro.Why.Reason == "" {
				t.Errorf("%s: rollout %s is %s, and does not say why", name, ro.Name, ro.Phase)
			}
			for _, w := range ro.Waves {
				for _, c := range w.Clusters {
					if c.Why == nil || c.Why.Reason == "" {
						t.Errorf("%s: cluster %s is %s, and does not say why", name, c.Name, c.Phase)
					}
				}
			}
		}
	}
}

func TestReportDoesNotDependOnInputOrder(t *testing.T) {
	for name, in := range scenarios() {
		want := build(t, in)
		random := rand.New(rand.NewSource(1))
		for range 20 {
			shuffle(random, in.ManagementClusters)
			shuffle(random, in.WorkloadClusters)
			shuffle(random, in.ClusterUpgrades)
			if diff := cmp.Diff(want, build(t, in)); diff != "" {
				t.Fatalf("%s (-first +shuffled):\n%s", name, diff)
			}
		}
	}
}

func shuffle[T any](random *rand.Rand, list []T) {
	random.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
}

func TestFleetTotalsCountTheObservedState(t *testing.T) {
	counts := func(name string, n int32, more ...fleetv1.VersionCount) []fleetv1.VersionCount {
		return append([]fleetv1.VersionCount{{Name: name, Count: n}}, more...)
	}
	for name, tc := range map[string]struct {
		in   snapshot.Hub
		want show.Fleet
	}{
		"all is done": {allSucceeded(), show.Fleet{
			ManagementClusters: 2, Reachable: 2, Machines: 20,
			Upgrades:  status.Upgrades{Done: 4, Total: 4},
			ByRelease: counts(newRelease, 20), ByKubelet: counts(newKubelet, 20),
		}},
		"a management cluster is unreachable": {unreachableMember(), show.Fleet{
			ManagementClusters: 2, Reachable: 1, Machines: 20,
			Upgrades:  status.Upgrades{Done: 1, Total: 4, Active: 1, Holding: 1},
			ByRelease: counts(oldRelease, 12, fleetv1.VersionCount{Name: newRelease, Count: 8}),
			ByKubelet: counts(oldKubelet, 12, fleetv1.VersionCount{Name: newKubelet, Count: 8}),
		}},
		"without a policy every recorded cluster counts once": {overview(), show.Fleet{
			ManagementClusters: 2, Reachable: 2, Machines: 25,
			Upgrades:  status.Upgrades{Done: 1, Total: 4, Active: 1},
			ByRelease: counts(oldRelease, 17, fleetv1.VersionCount{Name: newRelease, Count: 8}),
			ByKubelet: counts(oldKubelet, 17, fleetv1.VersionCount{Name: newKubelet, Count: 8}),
		}},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(tc.want, build(t, tc.in).Fleet); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestEachWaitingClusterHasAReason(t *testing.T) {
	in := midWay()
	in.ClusterUpgrades[3].Spec.Ineligible = &fleetv1.Ineligible{Reason: "Unsupported", Message: "a MachinePool"}
	got := map[string]advice.Why{}
	for _, w := range build(t, in).Rollouts[0].Waves {
		for _, c := range w.Clusters {
			got[c.Name+" "+c.Phase] = advice.Why{Reason: c.Why.Reason, Until: c.Why.Until, Of: c.Why.Of}
		}
	}
	want := map[string]advice.Why{
		"mgmt-a/shop/eu-1 Succeeded":   {Reason: "Proven"},
		"mgmt-b/shop/us-1 Progressing": {Reason: "Upgrading"},
		"mgmt-a/shop/eu-2 Pending":     {Reason: "ClaimedByOther", Until: "2026-07-01T02:31:00Z"},
		"mgmt-b/shop/us-2 Ineligible":  {Reason: "Unsupported"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAClusterSharesTheReasonOfItsWave(t *testing.T) {
	rest := build(t, midWay()).Rollouts[0].Waves[2]
	want := &advice.Why{
		Reason: "WaitingForWave", Message: "wave early is not complete", Since: rest.Why.Since, Of: advice.OfWave,
	}
	if diff := cmp.Diff(want, rest.Clusters[0].Why); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestWaitsInheritTheReasonOfAHaltedRollout(t *testing.T) {
	ro := build(t, canaryHalted()).Rollouts[0]
	for _, w := range ro.Waves[1:] {
		for _, why := range []*advice.Why{w.Why, w.Clusters[0].Why} {
			if why == nil || why.Reason != "CanaryFailed" || why.Of != advice.OfRollout || why.Until != fleetv1.UntilAct {
				t.Errorf("wave %s waits for %+v, want the rollout's CanaryFailed until act", w.Name, why)
			}
		}
	}
}

func TestAMachineIsDoneOnlyAtTheRequestedRelease(t *testing.T) {
	states := map[string]string{}
	for _, c := range build(t, canaryHalted()).Rollouts[0].Waves[0].Clusters {
		for _, m := range c.Machines {
			states[m.Name] = m.State
		}
	}
	want := map[string]string{
		"eu-1-cp-1": status.MachineDone, "eu-1-cp-2": status.MachineQuarantined, "eu-1-cp-3": status.MachineWaiting,
		"eu-1-md-1": status.MachineWaiting, "eu-1-md-2": status.MachineWaiting,
	}
	if diff := cmp.Diff(want, states); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestUnlistedMachinesAreCountedByNodeGroup(t *testing.T) {
	in := midWay()
	for i := range in.ClusterUpgrades {
		if cu := &in.ClusterUpgrades[i]; len(cu.Status.Machines) > 0 {
			cu.Status.Machines = cu.Status.Machines[3:]
		}
	}
	c := build(t, in).Rollouts[0].Waves[1].Clusters[0]
	if c.MachinesLeftOff != 3 || len(c.Machines) != 2 {
		t.Errorf("left off %d and listed %d, want 3 and 2", c.MachinesLeftOff, len(c.Machines))
	}
}

// A finished upgrade still lists the old machines in its status.
func TestMachinesThatWereReplacedAreNotListed(t *testing.T) {
	in := midWay()
	before := build(t, in).Rollouts[0].Waves[0].Clusters[0]
	for i := range in.WorkloadClusters {
		if wc := &in.WorkloadClusters[i]; wc.Path() == before.Name {
			wc.Status.ControlPlane.ByRelease = []fleetv1.VersionCount{{Name: "unknown", Count: 3}}
			wc.Status.ControlPlane.ByKubelet = []fleetv1.VersionCount{{Name: "v1.33.4", Count: 3}}
		}
	}
	after := build(t, in).Rollouts[0].Waves[0].Clusters[0]
	if len(before.Machines) == 0 || len(after.Machines) != 0 || after.MachinesLeftOff == 0 {
		t.Errorf("%s %s: listed %d, then %d", before.Name, before.Phase, len(before.Machines), len(after.Machines))
	}
}

func TestTheHealthOfAClusterWithAnotherUIDIsIgnored(t *testing.T) {
	in := midWay()
	for i := range in.WorkloadClusters {
		in.WorkloadClusters[i].Spec.Cluster.UID = types.UID("reborn")
	}
	for _, w := range build(t, in).Rollouts[0].Waves {
		for _, c := range w.Clusters {
			if c.Healthy != string(metav1.ConditionUnknown) {
				t.Errorf("%s: healthy %s from another cluster's record", c.Name, c.Healthy)
			}
		}
	}
}

func TestADeletedClusterIsNotCounted(t *testing.T) {
	in := midWay()
	before := build(t, in)
	gone := &in.ClusterUpgrades[0]
	gone.Status.Phase = fleetv1.UpgradeRemoved
	in.WorkloadClusters = slices.DeleteFunc(in.WorkloadClusters, func(wc fleetv1.WorkloadCluster) bool {
		return wc.Spec.Cluster.UID == gone.Spec.Cluster.UID
	})
	after := build(t, in)
	if after.Totals["clusters"] != before.Totals["clusters"]-1 || after.Fleet.Machines >= before.Fleet.Machines {
		t.Errorf("%d clusters and %d machines after %d and %d", after.Totals["clusters"], after.Fleet.Machines,
			before.Totals["clusters"], before.Fleet.Machines)
	}
}

func TestAManagementClusterReportsMissingUpgradePermissions(t *testing.T) {
	in := overview()
	for i := range in.ManagementClusters {
		mc := &in.ManagementClusters[i]
		mc.Status.Conditions = append(mc.Status.Conditions, metav1.Condition{
			Type: fleetv1.AuthorizedCondition, Status: metav1.ConditionFalse, Reason: fleetv1.UpgradeNotPermittedReason,
			Message: "m",
		})
	}
	got := build(t, in).ManagementClusters[0]
	if got.Ready != "True" || got.Why == nil || got.Why.Reason != fleetv1.UpgradeNotPermittedReason || got.Why.Message != "m" {
		t.Errorf("ready %s, %+v", got.Ready, got.Why)
	}
}

func TestTheCurrentRolloutIsThePolicysOwn(t *testing.T) {
	older := rolloutObject(fleetv1.RolloutStatus{Phase: fleetv1.RolloutSuperseded})
	older.Name, older.Spec.Number = "k8s-1-33-old00", 2
	foreign := rolloutObject(fleetv1.RolloutStatus{Phase: fleetv1.RolloutSucceeded})
	foreign.Name, foreign.Spec.Policy.UID, foreign.Spec.Number = "k8s-1-33-gone0", "uid-policy-before", 9
	busy := rolloutObject(fleetv1.RolloutStatus{Phase: fleetv1.RolloutSuperseded, Active: 1})
	busy.Name, busy.Spec.Number = "k8s-1-33-busy0", 1
	in := midWay()
	in.Policies[0].Status.Rollout = ""
	in.Rollouts = append(in.Rollouts, older, foreign, busy)
	got := map[string]bool{}
	for _, ro := range build(t, in).Rollouts {
		got[ro.Name] = ro.Current
	}
	want := map[string]bool{"k8s-1-33-7xk2p": true, "k8s-1-33-busy0": false}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestADeletedPolicysRolloutIsStillFound(t *testing.T) {
	in := midWay()
	in.Policies = nil
	r := build(t, in)
	if len(r.Rollouts) != 1 || !r.Rollouts[0].Current {
		t.Errorf("rollouts %+v, want the last one of the policy", r.Rollouts)
	}
}

func TestAnUnknownPolicyErrorSuggestsTheClosestNames(t *testing.T) {
	for name, tc := range map[string]struct {
		asked string
		in    snapshot.Hub
		want  string
	}{
		"one letter off": {
			"k8s-1-3", midWay(),
			`there is no RolloutPolicy "k8s-1-3" in namespace "fleet"; did you mean "k8s-1-33"? Available: k8s-1-33`,
		},
		"nothing like it": {
			"security", midWay(),
			`there is no RolloutPolicy "security" in namespace "fleet"; available: k8s-1-33`,
		},
		"none there": {
			"k8s-1-33",
			snapshot.Hub{},
			`there is no RolloutPolicy "k8s-1-33" in any namespace; choose another hub with --context or --kubeconfig`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := show.ReportOf(tc.in.State(), tc.asked, now)
			if _, ok := errors.AsType[*show.UnknownPolicyError](err); !ok {
				t.Fatalf("error %v, want an UnknownPolicyError", err)
			}
			if diff := cmp.Diff(tc.want, err.Error()); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestFindReturnsProblemsByKind(t *testing.T) {
	for name, tc := range map[string]struct {
		in   snapshot.Hub
		want map[show.Trouble]int
	}{
		"happy end":     {allSucceeded(), map[show.Trouble]int{}},
		"canary halted": {canaryHalted(), map[show.Trouble]int{show.Halted: 1, show.Failed: 1, show.Stalled: 1}},
		"silent member": {unreachableMember(), map[show.Trouble]int{show.Unreachable: 1, show.Stalled: 1}},
	} {
		t.Run(name, func(t *testing.T) {
			got := map[show.Trouble]int{}
			for _, trouble := range show.Troubles() {
				if found := build(t, tc.in).Find(trouble); len(found) > 0 {
					got[trouble] = len(found)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
	if _, err := show.ParseTrouble("halt"); err == nil {
		t.Error("halt was accepted")
	}
}

func TestAManagementClusterWithTooManyClustersRequiresAction(t *testing.T) {
	in := overview()
	mc := &in.ManagementClusters[0]
	mc.Status.Clusters = new(int32(2000))
	mc.Status.Conditions = []metav1.Condition{{
		Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.TooManyClustersReason, Message: "it has 20000",
	}}
	page := strings.Join(strings.Fields(textOf(t, in, false)), " ")
	for _, want := range []string{
		"management cluster " + mc.Name + " has more clusters than the 2000 that the hub manages", "TooManyClusters", "it has 20000",
	} {
		if !strings.Contains(page, want) {
			t.Errorf("%q is missing in: %s", want, page)
		}
	}
}
