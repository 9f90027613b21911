// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// lookupInfrastructures are by the first part of a cluster's name.
var lookupInfrastructures = map[string]virtual.Infrastructure{
	"aws":     {Kind: awsKind, Spec: "{instanceType: m5.large}"},
	"big":     {Kind: awsKind, Spec: "{instanceType: m5.8xlarge}"},
	"flatcar": {Kind: awsKind, Spec: "{instanceType: m5.large, imageLookupBaseOS: flatcar-stable}"},
	"azure":   {Kind: "AzureMachineTemplate", Spec: "{vmSize: small}"},
}

// lookupFleet has the canary aws-0, which soaks for two hours, and upgrades all other clusters at once. The clusters talos-* have no lookup.
func lookupFleet(t *testing.T, names ...string) *fixture {
	t.Helper()
	var clusters []virtual.Cluster
	for _, name := range append([]string{"aws-0"}, names...) {
		clusters = append(clusters, lookupCluster(name))
	}
	f := newFixture(t, virtual.ManagementCluster{}, clusters...)
	for _, c := range clusters {
		f.SetWorkloads(mgmt, c.Name, virtual.WorkloadsAvailable)
	}
	f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
	f.Run(time.Minute)
	f.apply(fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}}, func(s *fleetv1.RolloutPolicySpec) {
		s.Canaries.SoakDuration = minutes(120)
		s.Waves[0].MaxConcurrency = new(intstr.FromInt(len(clusters)))
	}, checkIn(fleetv1.WaveCanaries, fleetv1.Soak, "workloads"))
	return f
}

func lookupCluster(name string) virtual.Cluster {
	provider, _, _ := strings.Cut(name, "-")
	in, found := lookupInfrastructures[provider]
	if !found {
		return onVSphere(name, downloadedByTalos)
	}
	return virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Infrastructure: &in}
}

// wantPatched lets time pass, and compares the clusters in which a node runs newVersion.
func (f *fixture) wantPatched(after time.Duration, want ...string) {
	f.t.Helper()
	f.Run(after)
	var got []string
	for _, c := range f.Objects(mgmt, "Cluster") {
		isPatched := func(node string) bool {
			return strings.HasPrefix(node, c.GetName()+"-") && f.NodeState(node).Kubelet == newVersion
		}
		if slices.ContainsFunc(f.Nodes(), isPatched) {
			got = append(got, c.GetName())
		}
	}
	if diff := cmp.Diff(want, got); diff != "" {
		s := f.rollout().Status
		f.t.Fatalf("patched clusters (-want +got):\n%s\n%s %+v\n%+v", diff, s.Phase, s.Waiting, s.Artifacts)
	}
}

func TestEachLookupOfAnImageHasATrial(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, tc := range map[string]struct{ clusters, wantFirst []string }{
		"another provider": {[]string{"aws-1", "azure-1", "azure-2"}, []string{"aws-0", "aws-1", "azure-1"}},
		"another base OS":  {[]string{"flatcar-1", "flatcar-2"}, []string{"aws-0", "flatcar-1"}},
		"two at once":      {[]string{"azure-1", "azure-2", "flatcar-1", "flatcar-2"}, []string{"aws-0", "azure-1", "flatcar-1"}},
		"another size":     {[]string{"big-1", "big-2"}, []string{"aws-0", "big-1", "big-2"}},
		"no lookup":        {[]string{"talos-1", "talos-2"}, []string{"aws-0", "talos-1", "talos-2"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := lookupFleet(t, tc.clusters...)
			f.wantPatched(4*time.Hour, tc.wantFirst...)
			f.wantAdvice("^$")
			f.wantSuccess()
			for _, a := range f.rollout().Status.Artifacts {
				if a.Name != newVersion || a.Evidence != fleetv1.ArtifactPassed {
					t.Errorf("got %+v, want a pass of %s", a, newVersion)
				}
			}
		})
	}
}

func TestTheResultOfALookup(t *testing.T) {
	t.Parallel()
	for name, scenario := range map[string]func(*fixture){
		"promote ends its soak": func(f *fixture) {
			f.request("go", fleetv1.VerbPromote)
			f.wantPatched(30*time.Minute, "aws-0", "aws-1", "azure-1", "azure-2")
		},
		"a restart continues its trial, and keeps the pass of the canary": func(f *fixture) {
			f.cancelAndRestart()
			f.wantPatched(time.Hour, "aws-0", "aws-1", "azure-1")
			f.wantSuccess()
		},
		"a pass does not cover the lookup of a later cluster": func(f *fixture) {
			f.wantSuccess()
			for _, name := range []string{"azure-3", "azure-4", "flatcar-1", "flatcar-2"} {
				f.AddCluster(mgmt, lookupCluster(name))
				f.SetWorkloads(mgmt, name, virtual.WorkloadsAvailable)
			}
			f.Run(5 * time.Minute)
			f.request("again", fleetv1.VerbRestart)
			f.wantPatched(time.Hour, "aws-0", "aws-1", "azure-1", "azure-2", "azure-3", "azure-4", "flatcar-1")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := lookupFleet(t, "aws-1", "azure-1", "azure-2")
			f.wantPatched(3*time.Hour, "aws-0", "aws-1", "azure-1")
			scenario(f)
		})
	}
}

func TestAFailedTrialStopsAllLookups(t *testing.T) {
	t.Parallel()
	for name, recovery := range map[string]func(*fleetv1.RolloutPolicySpec){"manual": manual, "automatic": automatic} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := lookupFleet(t, "aws-1", "azure-1", "azure-2")
			f.edit(recovery)
			f.edit(func(s *fleetv1.RolloutPolicySpec) {
				s.Waves = slices.Insert(s.Waves, 0, fleetv1.Wave{Name: "azure", Names: []string{path("azure-1"), path("azure-2")}})
			})
			f.wantPatched(3*time.Hour, "aws-0", "azure-1")
			f.SetWorkloads(mgmt, "azure-1", virtual.WorkloadsBroken)
			f.wantPatched(8*time.Hour, "aws-0", "azure-1")
			f.wantAdvice("azure-1")
		})
	}
}
