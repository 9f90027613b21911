// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// setYAML sets a field of a Cluster API object.
func (f *fixture) setYAML(kind, name, value string, path ...string) {
	var parsed unstructured.Unstructured
	if err := yaml.Unmarshal([]byte("value: "+value), &parsed.Object); err != nil {
		f.t.Fatal(err)
	}
	f.SetField(mgmt, kind, name, parsed.Object["value"], path...)
}

func (f *fixture) setAPIServerArgs(args string) {
	f.setYAML(virtual.Kubeadm, "eu-cp", args, "spec", "kubeadmConfigSpec", "clusterConfiguration", "apiServer", "extraArgs")
}

func (f *fixture) setKubeletArgs(args string) {
	f.setYAML("KubeadmConfigTemplate", "eu-md", "{joinConfiguration: {nodeRegistration: {kubeletExtraArgs: "+args+"}}}", "spec", "template", "spec")
}

func kubeadmFleet(t *testing.T, release, version string) *fixture {
	t.Helper()
	f := newFixture(t, virtual.ManagementCluster{ClusterAPI: release}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, Version: version, ControlPlane: 1, Pools: []int{1}})
	f.SetBootstrap(mgmt, "eu-md", "KubeadmConfigTemplate", nil)
	return f
}

func (f *fixture) wantObstacle(message string) {
	f.t.Helper()
	f.await(time.Hour, "eu", "^Deferred KnownObstacle .*"+message)
	f.Run(3 * time.Hour)
	f.wantAdvice("upgrade-now .* --bypass=obstacles")
}

func TestARemovedFlagStopsAClusterUntilItIsCorrected(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		set        func(*fixture, string)
		args, want string
	}{
		"control plane": {(*fixture).setAPIServerArgs, "[{name: cloud-provider, value: external}]", "KubeadmControlPlane/eu-cp sets --cloud-provider in spec.kubeadmConfigSpec"},
		"workers":       {(*fixture).setKubeletArgs, "{feature-gates: CPUManager=true}", "KubeadmConfigTemplate/eu-md sets CPUManager in spec.template.spec"},
	} {
		t.Run(name, func(t *testing.T) {
			f := kubeadmFleet(t, "", "v1.32.8")
			freeze := f.freeze()
			f.apply(to("v1.33.4"))
			f.Run(time.Minute)
			c.set(f, c.args) // after planning
			f.Delete(freeze)
			f.wantObstacle(c.want)
			if diff := cmp.Diff([]string{"v1.32.8"}, f.versions()); diff != "" {
				t.Errorf("kubelets (-want +got):\n%s", diff)
			}
			if s := virtual.List[*fleetv1.WorkloadCluster](f.Env)[0].Status; len(s.ControlPlane.RemovedFlags)+len(s.Pools[0].RemovedFlags) != 1 {
				t.Errorf("the inventory has %+v and %+v", s.ControlPlane, s.Pools)
			}
			c.set(f, "[]")
			f.wantSuccess()
		})
	}
}

func TestAPoolThatGetsARemovedFlagDuringTheUpgradeWaits(t *testing.T) {
	t.Parallel()
	f := kubeadmFleet(t, "", "v1.34.2")
	f.apply(to("v1.35.1"))
	f.awaitStart("eu-cp")
	f.setKubeletArgs("{pod-infra-container-image: pause}")
	if f.wantObstacle("--pod-infra-container-image"); f.started("eu-md") > 0 {
		t.Error("a worker has started")
	}
	f.setKubeletArgs("{}")
	f.wantSuccess()
}

func TestARemovedFlagFromAClassStopsAClusterUntilItIsCorrected(t *testing.T) {
	t.Parallel()
	f := copyFixture(t, derivedByClass, func(c *virtual.Cluster) { c.Version = "v1.32.8" })
	f.built(newVersion, "node-"+newVersion)
	f.setAPIServerArgs("{feature-gates: SidecarContainers=false}")
	f.apply(to(newVersion))
	f.wantObstacle("sets SidecarContainers=false .* ClusterClass eu-class")
	f.setAPIServerArgs("{feature-gates: SidecarContainers=true}")
	f.wantSuccess()
}

func TestAFailureNamesARemovedFlagInsteadOfTheImage(t *testing.T) {
	t.Parallel()
	f := kubeadmFleet(t, "", "v1.32.8")
	target := to(newVersion)
	target.ClusterAPI = replaceWith("bad").ClusterAPI
	f.apply(target)
	f.awaitStart("eu-cp")
	f.setAPIServerArgs("{cloud-provider: external}")
	f.await(3*time.Hour, "eu", "^Failed .*KubeadmControlPlane/eu-cp sets --cloud-provider")
}

func TestAnOldTalosStopsAClusterUntilItGetsOtherTemplates(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Talos, Version: "v1.34.2", ControlPlane: 3})
	f.distort("Machine", "eu-cp", func(s status) {
		if info, found := s["nodeInfo"].(status); found {
			info["osImage"] = "Talos (v1.11.5)"
		}
	})
	f.apply(to("v1.35.1"))
	f.wantObstacle("TalosControlPlane/eu-cp runs Talos v1.11")
	target := to("v1.35.1")
	target.ClusterAPI = replaceWith("good").ClusterAPI
	f.retarget(target)
	f.awaitStart("eu-cp")
}

func TestAnOldClusterAPIStopsACluster(t *testing.T) {
	t.Parallel()
	for name, resolve := range map[string]func(*fixture){
		"until it is upgraded": func(f *fixture) {
			virtual.Edit(f.Env, mgmt, func(mc *fleetv1.ManagementCluster) { mc.Status.ClusterAPIRelease = "v1.12.8" })
		},
		"until that is bypassed": func(f *fixture) {
			f.Create(&fleetv1.RolloutAction{Name: "anyway", Spec: fleetv1.RolloutActionSpec{
				Rollout: f.rollout().Name, Verb: fleetv1.VerbUpgradeNow, By: f.User, Reason: "test", Clusters: []string{path("eu")},
				Bypass: []fleetv1.Bypass{fleetv1.BypassObstacles}, Until: new(metav1.NewTime(f.Clock.Now().Add(time.Minute))),
			}})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := kubeadmFleet(t, "v1.12.7", "v1.34.2")
			f.apply(to("v1.34.8"))
			f.Run(time.Minute)
			f.bypassChecks("eu")
			if f.wantObstacle("ManagementCluster/mgmt runs Cluster API v1.12.7"); f.started("") > 0 {
				t.Error("a machine has started")
			}
			resolve(f)
			f.wantSuccess()
		})
	}
}

func TestTheConditionOfANewMachineIsQuoted(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ status, reason, want string }{
		"a failed instance": {
			"{conditions: [{type: InfrastructureReady, status: 'False', reason: InstanceProvisionFailed, message: vCPU quota exceeded}]}",
			"ReplacementBlocked", "has no Node, and its condition InfrastructureReady is False: vCPU quota exceeded. .*Fix that cause",
		},
		"any other reason": {
			"{conditions: [{type: InfrastructureReady, status: 'False', reason: NotReady, message: no free host}]}",
			"Upgrading", "has no Node, and its condition InfrastructureReady is False: no free host",
		},
		"a crashing API server": {
			`{phase: Running, nodeRef: {name: new}, nodeInfo: {kubeletVersion: v1.33.9}, conditions: [{type: NodeHealthy, status: 'True'},
  {type: APIServerPodHealthy, status: 'False', reason: PodFailed, message: CrashLoopBackOff}]}`,
			"ReplacementBlocked", "is not ready, and its condition APIServerPodHealthy is False: CrashLoopBackOff",
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := kubeadmFleet(t, "", "")
			f.apply(replaceWith("bad"))
			f.awaitStart("eu-cp")
			f.Run(time.Minute)
			f.distort("Machine", f.Created[0], func(s status) {
				if err := yaml.Unmarshal([]byte(c.status), &s); err != nil {
					t.Fatal(err)
				}
			})
			f.await(time.Minute, "eu", "^Progressing "+c.reason+" .*"+c.want)
			f.await(3*time.Hour, "eu", "^Failed .*"+c.want)
		})
	}
}
