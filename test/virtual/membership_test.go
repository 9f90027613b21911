// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAClusterThatJoinsAfterTheEndIsOnlyCountedAsBehind(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, single("first"))
	f.apply(inPlace())
	f.wantSuccess()
	ended := f.rollout()

	f.AddCluster(mgmt, single("late"))
	f.Run(time.Hour)
	want := &fleetv1.ClustersBehind{Count: 1, Clusters: []string{path("late")}}
	if diff := cmp.Diff(want, f.policy(policyName).Status.Behind) + cmp.Diff(ended, f.rollout()); diff != "" {
		t.Errorf("clusters behind, and the rollout that has ended (-want +got):\n%s", diff)
	}
	f.wantRefreshes("late", 0)
}

func TestAPolicyWithoutAnEligibleClusterNamesTheFieldToSet(t *testing.T) {
	t.Parallel()
	for field, c := range map[string]struct {
		class  bool
		target fleetv1.Target
	}{
		"minorUpgrade":    {target: fleetv1.Target{Channel: new("1.34-classic/stable"), Version: "v1.34.1"}},
		"managedTopology": {class: true, target: inPlace()},
	} {
		t.Run(field, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Class: c.class})
			f.apply(c.target, noCanaries)
			f.Run(time.Hour)
			ready := meta.FindStatusCondition(f.policy(policyName).Status.Conditions, fleetv1.ReadyCondition)
			if ready.Status != metav1.ConditionFalse || ready.Reason != policy.ReasonNoClusters || !strings.Contains(ready.Message, field) {
				t.Errorf("the policy has the condition %+v", ready)
			}
			f.wantRefreshes("eu", 0)
		})
	}
}

func TestNoFurtherMachineStartsInAClusterThatIsBeingDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, highlyAvailable("eu"))
	f.apply(inPlace(), noCanaries)
	f.awaitStart("eu-cp")

	c := f.Object(mgmt, "Cluster", "eu").DeepCopy()
	c.SetFinalizers([]string{"example.com/keep"})
	if err := errors.Join(f.Client(mgmt).Update(t.Context(), c), f.Client(mgmt).Delete(t.Context(), c)); err != nil {
		t.Fatal(err)
	}
	f.await(time.Minute, "eu", " ClusterDeleting ")
	f.Run(time.Hour)
	f.wantRefreshes("eu", 1, 0, 0, 0)
	if got := protocol.OnMachine.Read(f.Object(mgmt, "Machine", "eu-cp-1").GetAnnotations()).Release; got != "channel="+channel {
		t.Errorf("the machine that was in progress has the release %q", got)
	}
}

func TestAClusterWithTheNameOfADeletedOneInheritsNothing(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, highlyAvailable("eu"), single("us"))
	f.apply(inPlace(), noCanaries)
	f.awaitStart("eu-cp")

	f.RemoveCluster(mgmt, "eu")
	f.AddCluster(mgmt, highlyAvailable("eu"))
	before := f.refreshes()
	f.wantPhase(fleetv1.RolloutSucceeded, "1/2")
	f.await(0, "eu", "^Removed")
	f.wantRefreshes("us", 1)
	if got, left := f.refreshes()-before, f.Leftovers(mgmt); got != 1 || len(left) > 0 {
		t.Errorf("%d refreshes since the deletion, want only that of us; left behind: %q", got, left)
	}
	for _, wc := range virtual.List[*fleetv1.WorkloadCluster](f.Env) {
		if wc.Name == f.upgrade("eu").Spec.WorkloadCluster.Name {
			t.Errorf("WorkloadCluster %s of the deleted cluster still exists", wc.Name)
		}
	}
}
