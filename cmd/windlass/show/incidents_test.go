// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestBrokenClustersAreCountedBeyondTheIncidentsOfTheirPolicy(t *testing.T) {
	const broken = release.MaxIncidents + 20
	p := &fleetv1.RolloutPolicy{Namespace: "fleet", Name: "prod"}
	mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "mgmt"}
	mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReachableCondition, Status: metav1.ConditionTrue}}
	all := []client.Object{p, mc}
	for i := range broken + 5 {
		named := metav1.ObjectMeta{Namespace: "fleet", Name: fmt.Sprint("eu-", i), Labels: map[string]string{model.PolicyLabel: p.Name}}
		cluster := fleetv1.ObjectRef{Namespace: "shop", Name: named.Name, UID: types.UID(named.Name)}
		wc := &fleetv1.WorkloadCluster{ObjectMeta: named, Spec: fleetv1.WorkloadClusterSpec{ManagementCluster: mc.Name, Cluster: cluster}}
		wc.Status.Conditions = []metav1.Condition{{Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue}}
		cu := &fleetv1.ClusterUpgrade{ObjectMeta: named, Spec: fleetv1.ClusterUpgradeSpec{ManagementCluster: mc.Name, Cluster: cluster}}
		run := &fleetv1.CheckRun{ObjectMeta: named, Spec: fleetv1.CheckRunSpec{Check: "workloads", ClusterUpgrade: cu.Name, Observes: true}}
		run.Status.Result = fleetv1.CheckPassed
		if i < broken {
			run.Status.Result = fleetv1.CheckFailed
		}
		if i < release.MaxIncidents {
			p.Status.Incidents = append(p.Status.Incidents, fleetv1.Incident{Cluster: wc.Path(), Upgrade: cu.Name, State: "Broken", Cause: "Check"})
		}
		all = append(all, wc, cu, run)
	}
	scheme := runtime.NewScheme()
	if err := fleetv1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	hub := fake.NewClientBuilder().WithScheme(scheme).WithObjects(all...).Build()
	state, err := hubstate.Read(t.Context(), hub, hubstate.Scope{Namespace: "fleet", With: hubstate.Rollouts})
	if err != nil {
		t.Fatal(err)
	}
	r, err := show.ReportOf(state, "", time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]int{broken, broken}, []int{len(r.Broken), len(r.Incidents)}); diff != "" {
		t.Errorf("broken clusters and incidents (-want +got):\n%s", diff)
	}
}
