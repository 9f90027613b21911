// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	stdcmp "cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// obstacleCase gives the cluster eu one obstacle.
type obstacleCase struct {
	// kind selects the control plane provider. The defaults are kubeadm, v1.33.4 and v1.34.1.
	kind, from, to string
	clusterAPI     string
	// spec has fields of its control plane, and machineStatus fields of its Machines.
	spec, machineStatus string
	cluster             func(*virtual.Cluster)
	setup               func(*views)
	// method is the part of the target beside the version, and upgrade that field of the policy.
	method, upgrade string
	// waits is the reason of the hub, and empty for a warning.
	want, waits string
}

var refused, obstructed = policy.ReasonVersionRefused, policy.ReasonKnownObstacle

const kubeadmConfig = "kubeadmConfigSpec: {clusterConfiguration: {%s}}"

func withImage(image string) func(*virtual.Cluster) {
	return func(c *virtual.Cluster) {
		c.Image = image
		c.Infrastructure = &virtual.Infrastructure{Kind: vSphere, Spec: `{template: "${image}"}`}
	}
}

// obstacleCases has a case for each rule, by its name. Further words tell the cases of one rule apart.
var obstacleCases = map[string]obstacleCase{
	"ExcludedPoolReached": {
		cluster: func(c *virtual.Cluster) {
			c.Class = true
			c.Pools = []int{1}
		},
		setup: func(v *views) { v.env.Owner(mgmt, "eu").Exclude("MachineDeployment", "eu-md", virtual.Exclusion{}) },
		want:  "MachineDeployment/eu-md, which is excluded", waits: refused,
	},
	"MachinePoolReached": {
		cluster: func(c *virtual.Cluster) {
			c.Class = true
			c.MachinePools = []int{1}
		},
		to: virtual.InitialVersion, method: "clusterAPI: {clusterClass: next}", want: "would reach MachinePool/eu-mp at once", waits: refused,
	},
	"Paused": {
		kind: virtual.Canonical, to: "v1.34.1", method: "channel: 1.34-classic/stable", upgrade: "singleControlPlane: Allow",
		setup: func(v *views) {
			v.env.Annotate(mgmt, "Machine", "eu-cp-1", map[string]string{capi.PausedAnnotation: "true"})
		},
		want: "machine eu-cp-1 of CK8sControlPlane/eu-cp is paused", waits: policy.ReasonOwnerPaused,
	},
	"AddOns":           {want: "a minor upgrade changes none of your add-ons"},
	"OnDeleteStrategy": {spec: "rollout: {strategy: {type: OnDelete}}", want: "has the rollout strategy OnDelete", waits: refused},
	"DeletesBeforeSurge": {
		kind: virtual.RKE2, spec: "rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}", want: "maxSurge to 1", waits: refused,
	},
	"NoStrategyType": {kind: virtual.RKE2, spec: "rolloutStrategy: {rollingUpdate: {maxSurge: 1}}", want: "would replace no machine", waits: refused},
	"PinnedVersion": {
		kind: virtual.Canonical, cluster: func(c *virtual.Cluster) { c.Pools = []int{1} }, want: "spec.channel of CK8sConfigTemplate/", waits: refused,
		setup: func(v *views) { v.env.PinWorkers(mgmt, "eu-md", "channel", "1.33-classic/stable") },
	},
	"K0sSingleNode": {kind: virtual.K0s, spec: "updateStrategy: Recreate, k0sConfigSpec: {args: [--single]}", want: "with --single", waits: refused},
	"K0sRestartsInPlace": {
		kind: virtual.K0s, spec: "updateStrategy: InPlace", method: "clusterAPI: {templates: {controlPlane: new}}", want: "despite its new template", waits: refused,
		setup: func(v *views) { v.env.AddImage(mgmt, "new", virtual.Image{}) },
	},
	"AKSUpgradeChannel": {kind: virtual.AKS, spec: "autoUpgradeProfile: {upgradeChannel: stable}", want: "all pools at once", waits: refused},
	"GKEWithoutVersion": {
		kind: virtual.GKE, spec: "version: ''", setup: func(v *views) { v.env.NoScaling = true }, want: "GKE upgrades it by itself", waits: refused,
	},
	"UpgradedByCloud": {kind: virtual.GKE, spec: "releaseChannel: stable", want: `has spec.releaseChannel "stable", and is also upgraded by GKE`},
	"VersionNotInClass": {
		cluster: func(c *virtual.Cluster) { c.Class = true }, want: "lists only v1.33.4, v1.34.2 in spec.kubernetesVersions", waits: refused,
		setup: func(v *views) {
			v.setSpec("ClusterClass", virtual.InitialImage, "kubernetesVersions: [v1.32.1, v1.33.4, v1.34.2]")
		},
	},
	"DqliteDatastore": {
		kind: virtual.Canonical, from: "v1.35.3", to: "v1.36.3", spec: "spec: {controlPlane: {datastoreType: k8s-dqlite}}",
		method: "channel: 1.36-classic/stable", upgrade: "singleControlPlane: Allow", want: "there is no migration", waits: obstructed,
	},
	"OldEtcd": {
		from: "v1.35.3", to: "v1.36.3", spec: fmt.Sprintf(kubeadmConfig, "etcd: {local: {imageTag: 3.5.21-0}}"),
		want: "etcd 3.6; that edit can replace machines at once, outside any window", waits: obstructed,
	},
	"RemovedEtcdFlag": {
		from: "v1.36.3", to: "v1.37.1", spec: fmt.Sprintf(kubeadmConfig, "etcd: {local: {extraArgs: [{name: experimental-initial-corrupt-check, value: 'true'}]}}"),
		want: "--feature-gates=InitialCorruptCheck=true", waits: obstructed,
	},
	"OldClusterAPI":              {to: "v1.33.12", clusterAPI: "v1.12.7", want: "gets stuck at v1.33.12", waits: obstructed},
	"ClusterAPISetsRemovedGate":  {from: "v1.35.3", to: "v1.36.3", clusterAPI: "v1.11.11", want: "ControlPlaneKubeletLocalMode"},
	"UntestedClusterAPI v1.30.0": untestedWith(30),
	"UntestedClusterAPI v1.31.0": untestedWith(31),
	"UntestedClusterAPI v1.32.0": untestedWith(32),
	"UntestedClusterAPI v1.33.0": untestedWith(33),
	"UntestedClusterAPI v1.34.0": untestedWith(34),
	"UntestedClusterAPI v1.35.0": untestedWith(35),
	"UntestedClusterAPI v1.36.0": untestedWith(36),
	"UntestedClusterAPI v1.37.0": untestedWith(37),
	"RemovedFlag": {
		kind: virtual.Talos, from: "v1.32.3", to: "v1.33.4", want: "sets CPUManager in machine.kubelet.extraArgs", waits: obstructed,
		spec: "controlPlaneConfig: {controlplane: {strategicPatches: ['machine: {kubelet: {extraArgs: {feature-gates: CPUManager=true}}}']}}",
	},
	"RemovedKubeadmGate": {from: "v1.32.3", to: "v1.33.4", spec: fmt.Sprintf(kubeadmConfig, "featureGates: {EtcdLearnerMode: true}"), want: "EtcdLearnerMode"},
	"FixedKubelet":       {cluster: withImage("node-a"), want: "has the fixed node image node-a", waits: obstructed},
	"UnknownKubelet": {
		setup: func(v *views) {
			v.env.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.KubeletSourceAnnotation: "Apt"})
		}, want: `because it is "Apt"`,
	},
	"WrongImageVersion": {
		cluster: withImage("ubuntu-v1.33.4"), method: "clusterAPI: {images: [{value: ubuntu-v1.34.0}]}", upgrade: "imageCheck: Wait",
		want: "publish an image of v1.34.1", waits: obstructed,
	},
	"OtherImageFamily": {
		cluster: withImage("flatcar-v1.33.4"), method: "clusterAPI: {images: [{value: ubuntu-v1.34.1}]}", upgrade: "imageCheck: Wait",
		want: "may be another operating system", waits: obstructed,
		setup: func(v *views) {
			v.env.PublishImage("ubuntu-v1.34.1", virtual.Image{Kubelet: "v1.34.1"})
			for _, name := range []string{"us-1", "us-2"} {
				v.env.AddCluster(mgmt, withTemplate(name, vSphere, `{template: "${image}"}`, "ubuntu-v1.33.4"))
			}
		},
	},
	"OldTalos": {
		kind: virtual.Talos, from: "v1.34.2", to: "v1.35.1", machineStatus: "nodeInfo: {kubeletVersion: v1.34.2, osImage: Talos (v1.11.5)}",
		want: "supports Kubernetes up to v1.34", waits: obstructed,
	},
	"CgroupV1": {
		kind: virtual.Canonical, from: "v1.34.2", to: "v1.35.1", machineStatus: "nodeInfo: {kubeletVersion: v1.34.2, osImage: Ubuntu 20.04}",
		method: "channel: 1.35-classic/stable", upgrade: "singleControlPlane: Allow", want: "suggests cgroup v1",
	},
	"ExpiringCertificates": {machineStatus: "certificatesExpiryDate: '2027-01-11T08:00:00Z'", want: "certificates expire on 2027-01-11"},
	"LongDrain": {
		setup: func(v *views) { v.env.SetDrainTimeout(mgmt, "eu-cp-1", 5*time.Hour) }, upgrade: "machine: {timeout: 1h}", want: "for a drain",
	},
	"NewerThanTable": {from: "v1.37.1", to: "v1.38.1", want: "its obstacles are unknown"},
}

func untestedWith(minor int) obstacleCase {
	return obstacleCase{kind: virtual.Talos, from: fmt.Sprintf("v1.%d.1", minor-1), to: fmt.Sprintf("v1.%d.1", minor), clusterAPI: "v1.6.0", want: "is not tested with"}
}

func TestEachObstacleHasACase(t *testing.T) {
	// Only preflight or only doctor prints these, and their own tests cover them.
	cases := []string{"NotFullyChecked", "UncheckedFlags", "V1beta1Contract"}
	for name := range obstacleCases {
		cases = append(cases, strings.Fields(name)[0])
	}
	var rules []string
	for _, rule := range obstacle.Rules() {
		rules = append(rules, rule.Name)
	}
	slices.Sort(rules)
	slices.Sort(cases)
	if diff := cmp.Diff(rules, slices.Compact(cases)); diff != "" {
		t.Errorf("(-rules +cases):\n%s", diff)
	}
}

func TestPreflightPlanAndTheHubAgreeOnEachObstacle(t *testing.T) {
	for name, c := range obstacleCases {
		t.Run(name, func(t *testing.T) {
			v, to := c.start(t)
			inPreflight, inPlan := "!STOPS THE UPGRADE", "!the upgrade waits ("
			if c.waits != "" {
				inPreflight, inPlan = "STOPS THE UPGRADE", "the upgrade waits ("+policy.Phrase(c.waits)
			}
			v.preflight("prod --cluster eu", c.want, inPreflight)
			v.preflight("--cluster eu --to "+to, c.want, inPreflight)
			v.says("plan prod", c.want, inPlan)

			if t.Failed() {
				return
			}
			v.env.Run(10 * time.Minute)
			upgrades := virtual.List[*fleetv1.ClusterUpgrade](v.env)
			got := upgrades[slices.IndexFunc(upgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Cluster.Name == "eu" })].Status
			agrees := got.StartedAt != nil
			if c.waits != "" {
				agrees = got.StartedAt == nil && got.Reason == c.waits && strings.Contains(got.Message, c.want)
			}
			if !agrees {
				t.Errorf("on the hub it is %s with %s: %s", got.Phase, got.Reason, got.Message)
			}
		})
	}
}

// start returns a hub whose policy waits a minute for a Freeze, and its version.
func (c obstacleCase) start(t *testing.T) (v *views, to string) {
	t.Helper()
	v = emptyViews(t, virtual.ManagementCluster{ClusterAPI: c.clusterAPI, CopyTemplates: []string{vSphere}})
	reported := v.parse(c.machineStatus)
	v.env.Distort = func(kind, _ string, status map[string]any) {
		if kind == "Machine" {
			maps.Copy(status, reported.DeepCopy().Object)
		}
	}
	kind := stdcmp.Or(c.kind, virtual.Kubeadm)
	provider := capi.ProviderOf(kind)
	cluster := virtual.Cluster{Name: "eu", Kind: kind, Version: provider.Version(stdcmp.Or(c.from, virtual.InitialVersion)), ControlPlane: 1}
	if c.cluster != nil {
		c.cluster(&cluster)
	}
	v.env.AddCluster(mgmt, cluster)
	v.env.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
	v.setSpec(kind, "eu-cp", c.spec)
	if c.setup != nil {
		c.setup(v)
	}
	v.env.Run(20 * time.Minute)
	to = stdcmp.Or(c.to, "v1.34.1")
	v.silently("freeze --all --for 1m --reason test")
	v.addPolicy("prod", fmt.Sprintf("target: {version: %s, minorUpgrade: Allow, %s}", provider.Version(to), stdcmp.Or(c.method, "clusterAPI: {}")),
		"clusters: {all: true}, upgrade: {"+c.upgrade+"}", oneWave)
	return v, to
}

func (v *views) parse(fields string) *unstructured.Unstructured {
	v.t.Helper()
	parsed := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte("{"+fields+"}"), &parsed.Object); err != nil {
		v.t.Fatal(err)
	}
	return parsed
}

func (v *views) setSpec(kind, name, fields string) {
	for field, value := range v.parse(fields).Object {
		v.env.SetField(mgmt, kind, name, value, "spec", field)
	}
}
