// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestAConfigThatPinsTheVersionOfWorkersIsRefusedBeforeTheFirstWrite(t *testing.T) {
	t.Parallel()
	const k0s, k0sTemplate = "v1.33.4+k0s.0", "K0sWorkerConfigTemplate"
	bootstrap := func(kind, field string, value any) func(*fixture) {
		return func(f *fixture) { f.SetBootstrap(mgmt, "eu-md", kind, status{field: value}) }
	}
	for name, c := range map[string]struct {
		kind, from, to string
		edit           func(*fixture)
		want           string
	}{
		"k0s": {virtual.K0smotron, k0s, "v1.33.9+k0s.0", bootstrap(k0sTemplate, "version", k0s), "spec.template.spec.version of K0sWorkerConfigTemplate/eu-md"},
		"a URL of k0s": {
			virtual.K0smotron, k0s, "v1.33.9+k0s.0", bootstrap(k0sTemplate, "downloadURL", "https://example.com/k0s"), "spec.template.spec.downloadURL",
		},
		"a build of k0s from the image": {
			virtual.K0smotron, k0s, "v1.33.4+k0s.1", func(f *fixture) {
				bootstrap(k0sTemplate, "preInstalledK0s", true)(f)
				f.distort("Machine", "eu-md", withField("nodeInfo", status{"kubeletVersion": "v1.33.4+k0s"}))
			}, "only the build of MachineDeployment/eu-md.*takes k0s from the node image",
		},
		"k3s": {
			virtual.K3s, "v1.33.4+k3s1", "v1.33.9+k3s1", bootstrap("KThreesConfigTemplate", "version", "v1.33.4+k3s1"),
			"spec.template.spec.version of KThreesConfigTemplate/eu-md",
		},
		"AKS by ASO": {
			virtual.AKSByASO, "", newVersion, func(f *fixture) {
				pool := &unstructured.Unstructured{Object: status{
					"apiVersion": "infrastructure.cluster.x-k8s.io/v1beta2", "kind": "AzureASOManagedMachinePool",
					"metadata": status{"namespace": virtual.ClusterNamespace, "name": "eu-mp"},
					"spec":     status{"resources": []any{status{"kind": "ManagedClustersAgentPool", "spec": status{"orchestratorVersion": "1.33.4"}}}},
				}}
				if err := f.Client(mgmt).Create(context.Background(), pool); err != nil {
					t.Fatal(err)
				}
				ref := status{"apiGroup": "infrastructure.cluster.x-k8s.io", "kind": pool.GetKind(), "name": pool.GetName()}
				f.NoScaling = true
				f.SetField(mgmt, "MachinePool", "eu-mp", ref, "spec", "template", "spec", "infrastructureRef")
			}, "orchestratorVersion of AzureASOManagedMachinePool/eu-mp would conflict",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{},
				virtual.Cluster{Name: "eu", Kind: c.kind, Version: c.from, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{1}})
			c.edit(f)
			f.apply(to(c.to))
			f.await(time.Hour, "eu", "^Deferred VersionRefused .*"+c.want)
			if started := f.upgrade("eu").Status.StartedAt; started != nil || len(f.Created) > 0 {
				t.Errorf("started at %v, and created %q", started, f.Created)
			}
		})
	}
}

func TestAControlPlaneThatAVersionWouldBreakIsIneligible(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		kind, field string
		value       any
		want        string
	}{
		"GKE": {virtual.GKE, "controlPlaneVersion", "1.33.4", "VersionPinned.*spec.controlPlaneVersion .*move its value to spec.version"},
		"AKS by ASO": {
			virtual.AKSByASO, "resources",
			[]any{status{"kind": "ManagedCluster", "spec": status{"kubernetesVersion": "1.33.4"}}},
			"VersionPinned.*kubernetesVersion of AzureASOManagedControlPlane/eu-cp",
		},
		"a URL of k0s":        {virtual.K0s, "k0sConfigSpec", status{"downloadURL": "https://example.com/k0s"}, "VersionPinned.*downloadURL"},
		"k0s without a surge": {virtual.K0s, "updateStrategy", "InPlace", "SingleControlPlane.*allow-single-control-plane=true"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: c.kind, ControlPlane: 1})
			f.SetField(mgmt, c.kind, "eu-cp", c.value, "spec", c.field)
			f.wantIneligible(to(newVersion), c.want)
		})
	}
}

func TestASingleControlPlaneIsUpgradedIfItsOwnerAllowsIt(t *testing.T) {
	t.Parallel()
	for kind, target := range map[string]fleetv1.Target{virtual.K0s: to(newVersion), virtual.Canonical: inPlace()} {
		f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 1})
		f.SetField(mgmt, kind, "eu-cp", "InPlace", "spec", "updateStrategy")
		f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.AllowSingleControlPlaneAnnotation: "true"})
		f.apply(target, func(s *fleetv1.RolloutPolicySpec) {
			s.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllowMarked
		})
		f.wantUpgradedOnce()
	}
}

func TestK0sGetsItsSuffixAndKeepsMachinesOfTheSameBuild(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		target, written string
		created         []string
	}{
		"a new patch":    {newVersion, newVersion + "+k0s.0", []string{"eu-cp-2", "eu-md-2"}},
		"the same build": {virtual.InitialVersion + "+k0s.0", virtual.InitialVersion, nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.K0smotron, ControlPlane: 1, Pools: []int{1}})
			f.apply(to(c.target))
			f.Run(time.Hour)
			written, _, _ := unstructured.NestedString(f.Object(mgmt, virtual.K0smotron, "eu-cp").Object, "spec", "version")
			if phase := f.rollout().Status.Phase; phase != fleetv1.RolloutSucceeded || written != c.written || !cmp.Equal(c.created, f.Created) {
				t.Errorf("the rollout is %s, the control plane has %s, and the new machines are %q", phase, written, f.Created)
			}
		})
	}
}

func TestAHealthyClusterIsUpgradedWhateverItsProviderCounts(t *testing.T) {
	t.Parallel()
	// The model keeps as many instances as the spec has, so the autoscaler removes one from the status.
	scaledDown := func(s status) {
		if versions, _ := s["versions"].([]any); len(versions) == 1 && s["replicas"] == int64(3) {
			s["replicas"], s["deprecated"], s["phase"] = int64(2), status{"v1beta1": status{"readyReplicas": int64(2)}}, "ScalingUp"
			versions[0].(status)["replicas"] = int64(2)
		}
	}
	for name, c := range map[string]struct {
		kind string
		edit func(*fixture)
	}{
		"a pool of GKE that is smaller than its spec": {virtual.GKE, func(f *fixture) {
			f.SetField(mgmt, "MachinePool", "eu-mp", "GCPManagedMachinePool", "spec", "template", "spec", "infrastructureRef", "kind")
			f.distort("MachinePool", "eu", scaledDown)
		}},
		"a pool that an autoscaler manages": {virtual.Kubeadm, func(f *fixture) {
			f.Annotate(mgmt, "MachinePool", "eu-mp", map[string]string{"cluster.x-k8s.io/replicas-managed-by": ""})
			f.distort("MachinePool", "eu", scaledDown)
		}},
		"k0s that counts no machine as ready": {virtual.K0s, func(f *fixture) {
			f.distort(virtual.K0s, "eu", func(s status) {
				s["readyReplicas"], s["ready"] = int64(0), false
				withCondition("Available", "True", "Available", "")(s)
			})
		}},
		"workers of EKS with an older patch": {virtual.EKS, func(f *fixture) {
			f.Distort = func(_, _ string, s status) {
				versions, _ := s["versions"].([]any)
				for _, v := range append(versions, s["nodeInfo"]) {
					for _, field := range []string{"version", "kubeletVersion"} {
						if fields, _ := v.(status); fields[field] == "v1.34.2" {
							fields[field] = "v1.34.1-eks-cb19647"
						}
					}
				}
			}
		}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: c.kind, ControlPlane: 1, Pools: []int{1}, MachinePools: []int{3}})
			c.edit(f)
			f.apply(to("v1.34.2"))
			f.wantUpgradedOnce()
		})
	}
}

func TestAVersionThatTheProviderRefusesRequiresActionAndCanBeCorrected(t *testing.T) {
	t.Parallel()
	for kind, condition := range map[string][2]string{
		virtual.AKS: {"ManagedClusterRunning", "Failed"}, virtual.Kamaji: {"TenantControlPlaneCreated", "Pending"},
	} {
		t.Run(kind, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 1})
			f.NoScaling = true
			f.apply(to("v1.34.0"))
			f.await(time.Minute, "eu", "^Progressing Upgrading")
			f.distort(kind, "eu", withCondition(condition[0], "False", condition[1], "version 1.34.0 is not available"))
			f.await(time.Minute, "eu", "^Progressing ReplacementBlocked .*version 1.34.0 is not available")
			if until := f.upgrade("eu").Status.Until; until != fleetv1.UntilAct {
				t.Errorf("it waits until %q", until)
			}
			f.retarget(to("v1.34.1"))
			f.Run(time.Minute)
			f.await(0, "eu", "^Progressing")
			f.NoScaling = false
			f.undistort()
			f.wantSuccess()
		})
	}
}

func TestAKSIsComparedWithTheVersionOfItsAutomaticUpgrades(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.AKS, ControlPlane: 1})
	f.distort(virtual.AKS, "eu", withField("autoUpgradeVersion", "v1.34.1"))
	f.wantIneligible(to(newVersion), "Downgrade.*v1.34.1")
}

func TestAPoolThatClusterAPINeverConsidersUpgradedRequiresAction(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.GKE, ControlPlane: 1, MachinePools: []int{1}, Class: true})
	f.Distort = func(kind, _ string, s status) {
		switch kind {
		case "MachinePool":
			s["versions"] = []any{status{"version": "v1.33.4-gke.100", "replicas": int64(1)}}
		case "Cluster":
			withCondition("TopologyReconciled", "False", "ClusterUpgrading", "Cluster is upgrading to v1.33.4\n  * MachinePool eu-mp upgrading to version v1.33.4")(s)
		}
	}
	f.reconcileModel()
	f.apply(to(newVersion))
	f.await(time.Hour, "eu", "^Deferred VersionRefused .*compares kubelet v1.33.4-gke.100 of MachinePool/eu-mp with v1.33.4 as text")
}

func TestAGroupWithoutNodesRequiresActionUntilItIsExcluded(t *testing.T) {
	t.Parallel()
	for name, target := range map[string]fleetv1.Target{"in place": inPlace(), "by replacement": to("v1.34.0")} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Pools: []int{1, 1}})
			f.distort("Machine", "eu-md2", func(s status) {
				clear(s)
				s["phase"] = "Provisioned"
			})
			f.apply(target)
			f.Run(time.Hour)
			f.await(0, "eu", "^Deferred HealthUnknown .*kubectl --context=… annotate machinedeployment eu-md2 -n shop fleet.windlass.dev/exclude=true")
			if until := f.upgrade("eu").Status.Until; until != fleetv1.UntilAct {
				t.Errorf("it waits until %q", until)
			}
			f.Annotate(mgmt, "MachineDeployment", "eu-md2", map[string]string{fleetv1.ExcludeAnnotation: "true"})
			f.await(time.Hour, "eu", "^Succeeded Proven .*excluded: MachineDeployment/eu-md2(; k8sd.*)?$")
			if diff := cmp.Diff([]int{2, 0}, []int{f.started(""), f.started("-md2")}); diff != "" {
				t.Errorf("upgrades of all machines, and of the excluded one (-want +got):\n%s", diff)
			}
		})
	}
}
