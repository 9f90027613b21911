// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/snapshot"
)

// allSucceeded returns four clusters that are all verified at the target.
func allSucceeded() snapshot.Hub {
	done := func(name string, canary bool, n int32) fleetv1.WaveStatus {
		return fleetv1.WaveStatus{
			Name: name, Canary: canary, Phase: fleetv1.WaveSucceeded, Planned: n, Succeeded: n, MaxConcurrency: 1,
			StartedAt: ago(time.Hour), CompletedAt: ago(10 * time.Minute),
		}
	}
	return newInput(fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutSucceeded, Progress: "4/4", Done: 4, EndedAt: ago(10 * time.Minute),
		Waves:  []fleetv1.WaveStatus{done("canaries", true, 1), done("early", false, 1), done("rest", false, 2)},
		Proven: []fleetv1.ProvenVersion{{Architecture: "amd64", Version: newKubelet}},
		Conditions: []metav1.Condition{{
			Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: "Succeeded",
			Message: "4 of 4 clusters succeeded", LastTransitionTime: *ago(10 * time.Minute),
		}},
	}, metav1.ConditionTrue,
		succeeded("mgmt-a", "eu-1", "canaries", 1), succeeded("mgmt-b", "us-1", "early", 2),
		succeeded("mgmt-a", "eu-2", "rest", 3), succeeded("mgmt-b", "us-2", "rest", 4))
}

// failed returns a cluster whose second machine failed three times.
func failed(member, name, wave string, position int32) tenant {
	const said = "Download snap \"k8s\" (640) from channel \"1.33-classic/stable\": connection refused"
	return tenant{
		member: member, name: name, wave: wave, position: position, done: 1,
		status: fleetv1.ClusterUpgradeStatus{
			Phase: fleetv1.UpgradeFailed, Reason: "MachineQuarantined", Message: name + "-cp-2 failed 3 of 3 attempts: " + said,
			Since: ago(58 * time.Minute), Until: fleetv1.UntilAct, CurrentMachine: name + "-cp-2", LastError: said,
			Attempts: 3, MaxAttempts: 3, StartedAt: ago(90 * time.Minute), EndedAt: ago(58 * time.Minute),
		},
		states: map[int]fleetv1.MachineProgress{1: {
			State: "Idle", Attempts: 3, LastError: said, StartedAt: ago(80 * time.Minute), EndedAt: ago(58 * time.Minute),
		}},
	}
}

// canaryHalted returns a rollout whose canary failed.
func canaryHalted() snapshot.Hub {
	why := &fleetv1.Waiting{
		Reason: "CanaryFailed", Since: ago(58 * time.Minute),
		Message: "canary mgmt-a/shop/eu-1 failed: eu-1-cp-2 failed 3 of 3 attempts: Download snap \"k8s\" (640) from channel " +
			"\"1.33-classic/stable\": connection refused; 3 other clusters were not started. Next: windlass retry k8s-1-33-7xk2p --failed or " +
			"windlass cancel k8s-1-33-7xk2p",
	}
	return newInput(fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutHalted, Wave: "canaries", Progress: "0/4", Failed: 1, Waiting: why, Until: fleetv1.UntilAct,
		Waves: []fleetv1.WaveStatus{
			{Name: "canaries", Canary: true, Phase: fleetv1.WaveHalted, Planned: 1, Failed: 1, MaxConcurrency: 1, Waiting: why},
			{Name: "early", Phase: fleetv1.WaveWaiting, Planned: 1, Pending: 1, MaxConcurrency: 1},
			{Name: "rest", Phase: fleetv1.WaveWaiting, Planned: 2, Pending: 2, MaxConcurrency: 2, MaxFailures: 1},
		},
	}, metav1.ConditionTrue,
		failed("mgmt-a", "eu-1", "canaries", 1), pending("mgmt-b", "us-1", "early", 2), pending("mgmt-a", "eu-2", "rest", 3),
		pending("mgmt-b", "us-2", "rest", 4))
}

// midWay returns a rollout whose canary is done. One cluster is in progress, one waits for another rollout, and the rest are queued.
func midWay() snapshot.Hub {
	working := tenant{
		member: "mgmt-b", name: "us-1", wave: "early", position: 2, done: 3,
		status: fleetv1.ClusterUpgradeStatus{
			Phase: fleetv1.UpgradeProgressing, Reason: "Upgrading", Message: "us-1-md-1 is being refreshed",
			Since: ago(3 * time.Minute), CurrentMachine: "us-1-md-1", Attempts: 2, MaxAttempts: 3, StartedAt: ago(time.Hour),
		},
		states: map[int]fleetv1.MachineProgress{
			3: {State: "InProgress", Attempts: 2, LastError: "snap is busy", StartedAt: ago(3 * time.Minute)},
		},
	}
	claimed := pending("mgmt-a", "eu-2", "early", 3)
	claimed.status = fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradePending, Reason: "ClaimedByOther", Message: "hub-x/fleet/security-now drives it",
		Since: ago(30 * time.Minute), Until: "2026-07-01T02:31:00Z",
	}
	why := &fleetv1.Waiting{
		Reason: "MaxConcurrency", Message: "1 of 1 clusters of wave early in progress", Since: ago(50 * time.Minute),
	}
	return newInput(fleetv1.RolloutStatus{
		Phase: fleetv1.RolloutProgressing, Wave: "early", Progress: "1/4", Done: 1, Active: 1, Waiting: why,
		Proven: []fleetv1.ProvenVersion{{Architecture: "amd64", Version: newKubelet}},
		Waves: []fleetv1.WaveStatus{
			{Name: "canaries", Canary: true, Phase: fleetv1.WaveSucceeded, Planned: 1, Succeeded: 1, MaxConcurrency: 1},
			{Name: "early", Phase: fleetv1.WaveProgressing, Planned: 2, Active: 1, Pending: 1, MaxConcurrency: 1, Waiting: why},
			{Name: "rest", Phase: fleetv1.WaveWaiting, Planned: 1, Pending: 1, MaxConcurrency: 1, Waiting: &fleetv1.Waiting{
				Reason: "WaitingForWave", Message: "wave early is not complete", Since: ago(2 * time.Hour),
			}},
		},
	}, metav1.ConditionTrue,
		succeeded("mgmt-a", "eu-1", "canaries", 1), working, claimed, pending("mgmt-b", "us-2", "rest", 4))
}

// replacing is like midWay, but Cluster API replaces the machines, so they have no state and no release in the inventory.
func replacing() snapshot.Hub {
	in := renamed(midWay(), newRelease, "clusterAPI="+newKubelet, oldRelease, "", "InProgress", "Idle", "refreshed", "replaced")
	in.ClusterUpgrades[1].Status.Attempts = 0
	m := &in.ClusterUpgrades[1].Status.Machines[3]
	m.Attempts, m.LastError = 0, ""
	in.Rollouts[0].Spec.Target = fleetv1.Target{ClusterAPI: &fleetv1.ClusterAPITarget{}, Version: newKubelet}
	for i := range in.ClusterUpgrades {
		in.ClusterUpgrades[i].Spec.ClusterAPI = &fleetv1.ClusterAPITarget{}
		s := &in.WorkloadClusters[i].Status
		for _, o := range []*fleetv1.OwnerStatus{s.ControlPlane, &s.Pools[0]} {
			o.ByRelease = []fleetv1.VersionCount{{Name: "unknown", Count: o.Replicas}}
		}
	}
	return in
}

// unreachableMember is like midWay, but mgmt-b is unreachable while one of its clusters is being upgraded.
func unreachableMember() snapshot.Hub {
	in := midWay()
	in.ManagementClusters[0] = member("mgmt-b", metav1.ConditionFalse)
	for i := range in.ClusterUpgrades {
		cu := &in.ClusterUpgrades[i]
		if cu.Spec.ManagementCluster == "mgmt-b" && cu.Status.Phase == fleetv1.UpgradeProgressing {
			cu.Status.Phase, cu.Status.Reason, cu.Status.Since = fleetv1.UpgradeHolding, "MemberUnreachable", ago(40*time.Minute)
			cu.Status.Message = "mgmt-b is unreachable: dial tcp 10.0.0.7:6443: i/o timeout"
		}
	}
	return in
}

// overview returns the same fleet for all policies, with a cluster that no rollout upgrades.
func overview() snapshot.Hub {
	in := midWay()
	in.Policy = ""
	in.Policies[0].Status.Behind = &fleetv1.ClustersBehind{Count: 1, Clusters: []string{"mgmt-b/shop/lab"}}
	in.WorkloadClusters = append(in.WorkloadClusters, tenant{member: "mgmt-b", name: "lab"}.recorded())
	return in
}

// budgetExceeded returns a rollout in which the wave after the canary has exceeded its failure budget.
func budgetExceeded() snapshot.Hub {
	in := midWay()
	t := failed("mgmt-b", "us-1", "early", 2)
	in.ClusterUpgrades[1], in.WorkloadClusters[1] = t.upgrade(), t.recorded()
	s := &in.Rollouts[0].Status
	s.Phase, s.Active, s.Failed, s.Until = fleetv1.RolloutHalted, 0, 1, fleetv1.UntilAct
	s.Waiting = &fleetv1.Waiting{
		Reason: "FailureBudgetExceeded", Since: ago(time.Hour),
		Message: "wave early: 1 failed, and maxFailures is 0: mgmt-b/shop/us-1; last error: connection refused",
	}
	s.Waves[1].Phase, s.Waves[1].Active, s.Waves[1].Failed, s.Waves[1].Waiting = fleetv1.WaveHalted, 0, 1, s.Waiting
	return in
}

// windowClosed returns a rollout whose next maintenance windows open in the evening, after the weekend and in January.
func windowClosed() snapshot.Hub {
	in := overview()
	closed := func(until string) fleetv1.ClusterUpgradeStatus {
		return fleetv1.ClusterUpgradeStatus{
			Phase: fleetv1.UpgradeHolding, Reason: "WindowClosed", Message: "calendar nights is closed", Since: ago(time.Hour),
			Until: until, CurrentMachine: "us-1-md-1", StartedAt: ago(3 * time.Hour),
		}
	}
	in.ClusterUpgrades[1].Status = closed("2026-07-06T20:00:00Z")
	in.ClusterUpgrades[2].Status = closed("2027-01-07T20:00:00Z")
	in.Rollouts[0].Status.Waiting = &fleetv1.Waiting{Reason: "WindowClosed", Message: "calendar nights is closed", Since: ago(time.Hour)}
	in.Rollouts[0].Status.Until = "2026-07-01T20:00:00Z"
	return in
}

// renamed is the same fleet with other names, given in pairs of old and new.
func renamed(in snapshot.Hub, pairs ...string) snapshot.Hub {
	text, err := json.Marshal(in)
	if err != nil {
		panic(err)
	}
	var out snapshot.Hub
	if err := json.Unmarshal([]byte(strings.NewReplacer(pairs...).Replace(string(text))), &out); err != nil {
		panic(err)
	}
	return out
}

// both merges two fleets into one hub.
func both(a, b snapshot.Hub) snapshot.Hub {
	a.Policy = ""
	a.ManagementClusters = append(a.ManagementClusters, b.ManagementClusters...)
	a.WorkloadClusters = append(a.WorkloadClusters, b.WorkloadClusters...)
	a.Policies = append(a.Policies, b.Policies...)
	a.Rollouts = append(a.Rollouts, b.Rollouts...)
	a.ClusterUpgrades = append(a.ClusterUpgrades, b.ClusterUpgrades...)
	return a
}

// twelveEnded returns four clusters that twelve successive policies have finished upgrading.
func twelveEnded() snapshot.Hub {
	all := allSucceeded()
	for i := range 11 {
		next := allSucceeded()
		next.ManagementClusters, next.WorkloadClusters = nil, nil
		month := fmt.Sprintf("k8s-2026-%02d", i+1)
		all = both(all, renamed(next, "k8s-1-33", month, "uid-policy", "uid-"+month, "uid-rollout", "uid-ro-"+month))
	}
	return all
}

// inRegion is a fleet in another region, under another policy.
func inRegion(region, policy string, fleet snapshot.Hub) snapshot.Hub {
	return renamed(fleet, "mgmt-a", "mgmt-"+region+"-1", "mgmt-b", "mgmt-"+region+"-2", "eu-1", region+"-11", "us-1", region+"-12",
		"eu-2", region+"-21", "us-2", region+"-22", "k8s-1-33", policy, "uid-policy", "uid-"+region, "uid-rollout", "uid-ro-"+region)
}

// manyProblems returns four rollouts: one with a failed canary, one that continues with a failed and a paused cluster, one
// that awaits approval, and one that finished without two clusters. In addition, a policy cannot be planned and a
// management cluster is unreachable.
func manyProblems() snapshot.Hub {
	put := func(in snapshot.Hub, i int, t tenant) {
		in.ClusterUpgrades[i], in.WorkloadClusters[i] = t.upgrade(), t.recorded()
	}
	running := unreachableMember()
	put(running, 2, failed("mgmt-a", "eu-2", "early", 3))
	running.Rollouts[0].Status.Failed = 1
	paused := pending("mgmt-b", "us-2", "early", 4)
	paused.status = fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradeDeferred, Reason: "ClusterPaused", Message: "the Cluster is paused in its management cluster",
		Since: ago(30 * time.Minute), Until: fleetv1.UntilAct,
	}
	put(running, 3, paused)
	approval := midWay()
	put(approval, 1, pending("mgmt-b", "us-1", "early", 2))
	put(approval, 2, pending("mgmt-a", "eu-2", "early", 3))
	why := &fleetv1.Waiting{
		Reason: "AwaitingApproval", Message: "wave early has 0 of 1 approvals for plan 3f1c0a9b2d", Since: ago(9 * time.Hour),
	}
	s := &approval.Rollouts[0].Status
	s.Phase, s.Active, s.Waiting, s.Until, s.Waves[1].Waiting = fleetv1.RolloutAwaitingApproval, 0, why, fleetv1.UntilAct, why
	ended := allSucceeded()
	put(ended, 2, failed("mgmt-a", "eu-2", "rest", 3))
	ended.Rollouts[0].Status.Phase, ended.Rollouts[0].Status.Failed = fleetv1.RolloutCompletedWithFailures, 1
	ended.Policies[0].Status.Behind = &fleetv1.ClustersBehind{Count: 2, Clusters: []string{"mgmt-a/shop/eu-2", "mgmt-b/shop/late"}}
	wrong := snapshot.Hub{Policies: []fleetv1.RolloutPolicy{policyObject()}}
	wrong.Policies[0].Name, wrong.Policies[0].UID, wrong.Policies[0].Status = "k8s-1-34", "uid-wrong", fleetv1.RolloutPolicyStatus{
		Conditions: []metav1.Condition{{
			Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: "ClustersInNoWave", LastTransitionTime: *ago(time.Hour),
			Message: "2 selected clusters are in no wave: mgmt-a/shop/eu-1, mgmt-a/shop/eu-2; add a wave with rest: true",
		}},
	}
	return both(both(both(both(inRegion("us", "k8s-us", running), inRegion("eu", "k8s-eu", canaryHalted())), inRegion("ap", "k8s-ap", approval)),
		inRegion("sa", "k8s-sa", ended)), wrong)
}

// scenarios returns all test inputs by name.
func scenarios() map[string]snapshot.Hub {
	return map[string]snapshot.Hub{
		"happy-end": allSucceeded(), "replacing": replacing(), "canary-halted": canaryHalted(), "mid-way": midWay(), "silent-member": unreachableMember(),
		"overview": overview(), "nothing-there": {Namespace: "fleet"}, "twelve-ended": twelveEnded(),
		"twelve-ended-all": twelveEnded(), "bad-night": manyProblems(), "window-closed": windowClosed(), "budget-exceeded": budgetExceeded(),
		"docs": both(inRegion("eu", "k8s-eu", canaryHalted()), inRegion("us", "k8s-us", midWay())),
	}
}
