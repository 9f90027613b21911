// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAClusterThatIsRemovedDuringItsSoakRequiresAction(t *testing.T) {
	t.Parallel()
	for name, remove := range map[string]func(*fixture){
		"deleted": func(f *fixture) { f.RemoveCluster(mgmt, "canary") },
		"moved": func(f *fixture) {
			if _, err := f.Owner(mgmt, "canary").Move(mgmt, time.Second); err != nil {
				f.t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := checkedFleet(t, replaceWith("good"))
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = &metav1.Duration{Duration: time.Hour} })
			f.await(time.Hour, "canary", "^Succeeded")
			remove(f)
			f.Run(2 * time.Hour)
			f.wantState("after the soak time", "Progressing SoakStopped!, Succeeded, Pending")
			f.wantAdvice("SoakStopped.*windlass promote")
			f.request("go-on", fleetv1.VerbPromote)
			f.wantCleanEnd()
		})
	}
}

func TestACanaryThatGetsTheSameVersionFromAnotherSourceInItsSoakDoesNotPass(t *testing.T) {
	t.Parallel()
	const otherChannel = "1.33-classic/candidate"
	withOtherWorkers := replaceWith("good")
	withOtherWorkers.ClusterAPI.Templates.Workers = "other"
	for name, c := range map[string]struct {
		own, other fleetv1.Target
		withClass  bool
	}{
		"a channel":           {own: inPlace(), other: fleetv1.Target{Channel: new(otherChannel), Version: newVersion}},
		"a machine template":  {own: replaceWith("good"), other: replaceWith("other")},
		"that of the workers": {own: replaceWith("good"), other: withOtherWorkers},
		"a ClusterClass":      {own: replaceWith("good"), other: replaceWith("other"), withClass: true},
	} {
		t.Run(name, func(t *testing.T) {
			canary := virtual.Cluster{Name: "canary", ControlPlane: 1, Pools: []int{1}, Class: c.withClass}
			if c.own.ClusterAPI != nil {
				canary.Kind = virtual.Kubeadm
			}
			rest := canary
			rest.Name = "rest"
			f := newFixture(t, virtual.ManagementCluster{}, canary, rest)
			f.Releases["channel="+otherChannel] = newVersion
			f.AddImage(mgmt, "other", virtual.Image{})
			f.apply(c.own, func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(60) })
			f.awaitSoak("canary")

			other := &fleetv1.RolloutPolicy{Name: "other", Spec: f.policy(policyName).Spec}
			other.Spec.Target = c.other
			other.Spec.Clusters = fleetv1.ClusterSelection{Names: []string{path("canary")}}
			f.Create(other)
			f.Run(4 * time.Hour)

			if got := f.started("rest-cp"); got > 0 {
				t.Errorf("%d machines of the next wave have started", got)
			}
			f.wantAdvice("SoakStopped.*windlass promote")
		})
	}
}
