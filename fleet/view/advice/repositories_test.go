// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// declaredHub has a rollout whose only cluster is declared in Git, and waits for an action.
func declaredHub(reason string) *hubstate.State {
	named := func(name string) metav1.ObjectMeta { return metav1.ObjectMeta{Namespace: "fleet", Name: name} }
	ro, cu := &fleetv1.Rollout{ObjectMeta: named("ro")}, &fleetv1.ClusterUpgrade{ObjectMeta: named("cu")}
	ro.Spec.Policy.Name = "p"
	ro.Status = fleetv1.RolloutStatus{Phase: fleetv1.RolloutProgressing, Active: 1, Plan: &fleetv1.RolloutPlan{}, Waves: []fleetv1.WaveStatus{{Name: "all", Planned: 1}}}
	cu.Spec = fleetv1.ClusterUpgradeSpec{
		Rollout: fleetv1.LocalRef{Name: "ro"}, WorkloadCluster: fleetv1.LocalRef{Name: "wc"}, Wave: "all", Intent: fleetv1.IntentWait,
		ManagementCluster: "a", Cluster: fleetv1.ObjectRef{Namespace: "b", Name: "c"}, Repository: &fleetv1.UpgradeRepository{Name: "git"},
	}
	cu.Status = fleetv1.ClusterUpgradeStatus{Phase: fleetv1.UpgradeDeferred, Reason: reason, Until: fleetv1.UntilAct}
	return &hubstate.State{
		Policies: []*fleetv1.RolloutPolicy{{ObjectMeta: named("p")}}, Rollouts: []*fleetv1.Rollout{ro}, ClusterUpgrades: []*fleetv1.ClusterUpgrade{cu},
		WorkloadClusters: []*fleetv1.WorkloadCluster{{ObjectMeta: named("wc")}},
		Repositories:     []*fleetv1.ClusterRepository{{ObjectMeta: named("git"), Spec: fleetv1.ClusterRepositorySpec{Clusters: &metav1.LabelSelector{}}}},
	}
}

func TestStepsForClustersThatGitDeclares(t *testing.T) {
	type hub = *hubstate.State
	superseded := func(s hub) {
		cu := s.ClusterUpgrades[0]
		s.Rollouts[0].Status.Phase, cu.Spec.Intent = fleetv1.RolloutSuperseded, fleetv1.IntentWithdraw
		cu.Status.Phase, cu.Status.Commit = fleetv1.UpgradeHolding, &fleetv1.CommitStatus{}
	}
	for name, c := range map[string]struct {
		reason string
		change func(hub)
		want   string
	}{
		"no marker":      {policy.ReasonCommitRefused, func(hub) {}, "doctor, edit rolloutpolicy p, edit clusterrepository git, skip ro"},
		"declared later": {policy.ReasonCommitRefused, func(s hub) { s.ClusterUpgrades[0].Spec.Repository = nil }, "retry ro, cancel ro, skip ro"},
		"deleted":        {policy.ReasonCommitRefused, func(s hub) { s.Repositories = nil }, "retry ro, cancel ro, apply, skip ro"},
		"a wrong key":    {policy.ReasonRepositoryRefused, func(hub) {}, "apply, edit clusterrepository git, skip ro"},
		"the hourly wait": {
			policy.ReasonPushRejected, func(s hub) { s.ClusterUpgrades[0].Status.Until = "2027-01-01T00:00:00Z" }, "retry ro, patch clusterrepository git, apply, edit clusterrepository git, skip ro",
		},
		"a push that is still repeated": {
			policy.ReasonPushRejected, func(s hub) { s.ClusterUpgrades[0].Status.Phase = fleetv1.UpgradeHolding }, "explain a/b/c, patch clusterrepository git, apply, edit clusterrepository git, skip ro",
		},
		"superseded":        {policy.ReasonSyncTimedOut, superseded, "describe clusters.cluster.x-k8s.io/c, skip ro"},
		"an uncertain push": {policy.ReasonCommitting, superseded, "logs deployment/windlass-hub, edit clusterrepository git, skip ro"},
	} {
		s := declaredHub(c.reason)
		c.change(s)
		var got []string
		steps := ForCluster(s, s.Rollouts[0], s.ClusterUpgrades[0], time.Time{})
		for _, step := range steps {
			got = append(got, strings.Join(append([]string{step.Verb}, step.Args...), " "))
		}
		if diff := cmp.Diff(c.want, strings.Join(got, ", ")); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
		if items := Required(s, time.Time{}); len(items) != 1 || !cmp.Equal(steps, items[0].Steps) {
			t.Errorf("%s: the required actions are %+v", name, items)
		}
	}
}

func TestAHoldForAnUnappliedCommitDoesNotNameTheOldVersion(t *testing.T) {
	h := HoldsOf(&fleetv1.WorkloadCluster{Status: fleetv1.WorkloadClusterStatus{
		Pools: []fleetv1.OwnerStatus{{Kind: "MachineDeployment", Name: "md", Version: "v1.33.4"}},
		Holds: []fleetv1.Hold{{Kind: "MachineDeployment", Name: "md", PendingCommit: true}},
	}}, nil)[0]
	if h.Version != "" || !strings.Contains(h.Effect(), "commit has not been applied") {
		t.Errorf("got %+v: %s", h, h.Effect())
	}
}
