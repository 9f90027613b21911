// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newAdoptionFixture plans the upgrade of eu and us, and lets Flux adopt eu before that starts.
func newAdoptionFixture(t *testing.T, setting fleetv1.ContinuouslyApplied) gitFixture {
	t.Helper()
	t.Parallel()
	plain := func(name string) virtual.Cluster {
		return virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}}
	}
	f := gitFixture{newFixture(t, virtual.ManagementCluster{}, plain("eu"), plain("us")), newVersion}
	f.apply(fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}}, func(spec *fleetv1.RolloutPolicySpec) {
		spec.Recovery = fleetv1.RecoveryAutomatic
	})
	f.edit(func(spec *fleetv1.RolloutPolicySpec) { spec.Clusters.ContinuouslyApplied = setting })
	f.planFrozen(func() {
		entry := map[string]any{"manager": "kustomize-controller", "fieldsV1": map[string]any{"f:spec": map[string]any{"f:version": map[string]any{}}}}
		f.SetField(mgmt, virtual.Kubeadm, "eu-cp", []any{entry}, "metadata", "managedFields")
	})
	return f
}

func (f *fixture) wantOldest(eu, us string) {
	f.t.Helper()
	f.Run(3 * time.Hour)
	gotEU, _ := f.VersionRange(mgmt, "eu")
	gotUS, _ := f.VersionRange(mgmt, "us")
	if diff := cmp.Diff([]string{eu, us}, []string{gotEU, gotUS}); diff != "" {
		f.t.Errorf("versions of eu and us (-want +got):\n%s", diff)
	}
}

func TestAClusterThatIsAdoptedAfterThePlanIsOmittedByARestart(t *testing.T) {
	f := newAdoptionFixture(t, fleetv1.ContinuouslyAppliedOmit)
	f.wantAfter(5*time.Minute, "CommitRefused .*kustomize-controller now keeps applying")
	f.wantAdvice("windlass cancel")
	f.cancelAndRestart()
	f.wantOldest(virtual.InitialVersion, newVersion)
	f.wantAdvice("^$")
}

func TestAnAdoptedClusterContinuesOnceItsToolIgnoresTheVersion(t *testing.T) {
	f := newAdoptionFixture(t, fleetv1.ContinuouslyAppliedOmit)
	f.wantAfter(5*time.Minute, "CommitRefused")
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.VersionIgnoredAnnotation: "true"})
	f.wantOldest(newVersion, newVersion)
}

func TestAPolicyWithIncludeUpgradesAnAdoptedCluster(t *testing.T) {
	newAdoptionFixture(t, fleetv1.ContinuouslyAppliedInclude).wantOldest(newVersion, newVersion)
}

func TestAClusterThatIsOmittedByDefaultRequiresAction(t *testing.T) {
	t.Parallel()
	for name, decide := range map[string]func(gitFixture){
		"the policy writes Omit": func(f gitFixture) {
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Clusters.ContinuouslyApplied = fleetv1.ContinuouslyAppliedOmit })
		},
		"another policy includes it": func(f gitFixture) {
			other := &fleetv1.RolloutPolicy{Spec: f.policy(policyName).Spec}
			other.Name = "other"
			other.Spec.Clusters.ContinuouslyApplied = fleetv1.ContinuouslyAppliedInclude
			f.Create(other)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newAdoptionFixture(t, "")
			f.wantAfter(5*time.Minute, "CommitRefused")
			f.cancelAndRestart()
			f.wantOldest(virtual.InitialVersion, newVersion)
			f.wantAdvice(`^ClusterOmitted; kustomize-controller keeps applying .*; windlass explain mgmt/shop/eu .*; kubectl patch rp .*"Omit"}}}'$`)
			decide(f)
			f.Run(3 * time.Hour)
			f.wantAdvice("^$")
		})
	}
}

func TestTheLabelsOfAClusterOutlastAMissingTemplate(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
	f.Run(time.Minute)
	cluster := func() *fleetv1.WorkloadCluster { return virtual.List[*fleetv1.WorkloadCluster](f.Env)[0] }
	want := cluster().Labels
	if source := want[fleetv1.KubeletSourceLabel]; source == "unknown" || source == "" {
		t.Fatalf("the source is %q from the start", source)
	}
	f.SetField(mgmt, "Cluster", "eu", true, "spec", "paused")
	f.SetField(mgmt, "MachineDeployment", "eu-md", "not-yet", "spec", "template", "spec", "infrastructureRef", "name")
	f.Run(5 * time.Minute)
	if diff := cmp.Diff(want, cluster().Labels); diff != "" {
		t.Errorf("labels (-before +after):\n%s", diff)
	}
	if source := cluster().Status.Pools[0].KubeletSource; !source.TemplateUnread || source.Image() != "" {
		t.Errorf("the source of the missing template is %+v", source)
	}
}
