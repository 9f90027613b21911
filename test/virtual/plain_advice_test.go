// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAHaltHasTheFaultAndItsRequiredActionTheAdvice(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "a", Kind: virtual.Kubeadm, ControlPlane: 3, Pools: []int{1}})
	f.apply(replaceWith("bad"))
	f.Run(2 * time.Hour)
	if message := f.rollout().Status.Waiting.Message; !strings.HasSuffix(message, " has no Node") {
		t.Errorf("the halt does not end with the fault: %s", message)
	}
	f.wantAdvice(`has no Node\. There was no progress for 30m \(machine.timeout\)\. Check its infrastructure machine`)
}

func TestAFrozenClusterIsAdvisedToEndItsOwnFreeze(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "a", ControlPlane: 3}, virtual.Cluster{Name: "b", ControlPlane: 3})
	f.apply(inPlace(), noCanaries, func(s *fleetv1.RolloutPolicySpec) { s.Waves[0].MaxConcurrency = new(intstr.FromInt32(2)) })
	f.await(time.Hour, "b", "^Progressing Upgrading")
	freeze := func(name, cluster string, until *metav1.Time) {
		f.Create(&fleetv1.Freeze{
			Name: name,
			Spec: fleetv1.FreezeSpec{Scope: fleetv1.FreezeScope{Clusters: []string{path(cluster)}}, Until: until, By: f.User, Reason: "test"},
		})
	}
	freeze("timed", "a", &metav1.Time{Time: f.Clock.Now().Add(48 * time.Hour)})
	freeze("endless", "b", nil)
	f.Run(time.Hour)
	f.wantAdvice("^Frozen; .*windlass thaw endless[^;]*$")
}
