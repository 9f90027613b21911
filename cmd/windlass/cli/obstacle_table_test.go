// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	stdcmp "cmp"
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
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

// obstacleCases has a case for each rule, by its fact and its first version.
var obstacleCases = map[string]obstacleCase{
	"replacesOnDelete": {spec: "rollout: {strategy: {type: OnDelete}}", want: "has the rollout strategy OnDelete", waits: refused},
	"deletesBeforeSurge": {
		kind: virtual.RKE2, spec: "rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}", want: "maxSurge to 1", waits: refused,
	},
	"lacksStrategyType": {kind: virtual.RKE2, spec: "rolloutStrategy: {rollingUpdate: {maxSurge: 1}}", want: "would replace no machine", waits: refused},
	"pinnedVersion": {
		kind: virtual.Canonical, cluster: func(c *virtual.Cluster) { c.Pools = []int{1} }, want: "spec.channel of CK8sConfigTemplate/", waits: refused,
		setup: func(v *views) { v.env.PinWorkers(mgmt, "eu-md", "channel", "1.33-classic/stable") },
	},
	"recreatesSingleNode": {kind: virtual.K0s, spec: "updateStrategy: Recreate, k0sConfigSpec: {args: [--single]}", want: "with --single", waits: refused},
	"restartsDespiteTemplate": {
		kind: virtual.K0s, spec: "updateStrategy: InPlace", method: "clusterAPI: {templates: {controlPlane: new}}", want: "despite its new template", waits: refused,
		setup: func(v *views) { v.env.AddImage(mgmt, "new", virtual.Image{}) },
	},
	"upgradedByAKS": {kind: virtual.AKS, spec: "autoUpgradeProfile: {upgradeChannel: stable}", want: "all pools at once", waits: refused},
	"upgradedByGKE": {
		kind: virtual.GKE, spec: "version: ''", setup: func(v *views) { v.env.NoScaling = true }, want: "GKE upgrades it by itself", waits: refused,
	},
	"alwaysUpgradedByCloud": {kind: virtual.GKE, spec: "releaseChannel: stable", want: `has spec.releaseChannel "stable", and is also upgraded by GKE`},
	"unlistedVersion": {
		cluster: func(c *virtual.Cluster) { c.Class = true }, want: "lists only v1.33.4, v1.34.2 in spec.kubernetesVersions", waits: refused,
		setup: func(v *views) {
			v.setSpec("ClusterClass", virtual.InitialImage, "kubernetesVersions: [v1.32.1, v1.33.4, v1.34.2]")
		},
	},
	"dqlite v1.36.0": {
		kind: virtual.Canonical, from: "v1.35.3", to: "v1.36.3", spec: "spec: {controlPlane: {datastoreType: k8s-dqlite}}",
		method: "channel: 1.36-classic/stable", upgrade: "singleControlPlane: Allow", want: "there is no migration", waits: obstructed,
	},
	"oldEtcd v1.36.0": {
		from: "v1.35.3", to: "v1.36.3", spec: fmt.Sprintf(kubeadmConfig, "etcd: {local: {imageTag: 3.5.21-0}}"),
		want: "etcd 3.6; that edit can replace machines at once, outside any window", waits: obstructed,
	},
	"removedEtcdFlags": {
		from: "v1.36.3", to: "v1.37.1", spec: fmt.Sprintf(kubeadmConfig, "etcd: {local: {extraArgs: [{name: experimental-initial-corrupt-check, value: 'true'}]}}"),
		want: "--feature-gates=InitialCorruptCheck=true", waits: obstructed,
	},
	"withKubeadm(oldClusterAPI) v1.33.12": {to: "v1.33.12", clusterAPI: "v1.12.7", want: "gets stuck at v1.33.12", waits: obstructed},
	"withKubeadm(oldClusterAPI) v1.36.0":  {from: "v1.35.3", to: "v1.36.3", clusterAPI: "v1.11.11", want: "ControlPlaneKubeletLocalMode"},
	"oldClusterAPI v1.30.0":               untestedWith(30),
	"oldClusterAPI v1.31.0":               untestedWith(31),
	"oldClusterAPI v1.32.0":               untestedWith(32),
	"oldClusterAPI v1.33.0":               untestedWith(33),
	"oldClusterAPI v1.34.0":               untestedWith(34),
	"oldClusterAPI v1.35.0":               untestedWith(35),
	"oldClusterAPI v1.36.0":               untestedWith(36),
	"oldClusterAPI v1.37.0":               untestedWith(37),
	"removedFlags": {
		kind: virtual.Talos, from: "v1.32.3", to: "v1.33.4", want: "sets CPUManager in machine.kubelet.extraArgs", waits: obstructed,
		spec: "controlPlaneConfig: {controlplane: {strategicPatches: ['machine: {kubelet: {extraArgs: {feature-gates: CPUManager=true}}}']}}",
	},
	"removedGatesOfKubeadm": {from: "v1.32.3", to: "v1.33.4", spec: fmt.Sprintf(kubeadmConfig, "featureGates: {EtcdLearnerMode: true}"), want: "EtcdLearnerMode"},
	"fixedKubelet":          {cluster: withImage("node-a"), want: "has the fixed node image node-a", waits: obstructed},
	"unknownKubelet": {
		setup: func(v *views) {
			v.env.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.KubeletSourceAnnotation: "Apt"})
		}, want: `because it is "Apt"`,
	},
	"wrongImageVersion": {
		cluster: withImage("ubuntu-v1.33.4"), method: "clusterAPI: {images: [{value: ubuntu-v1.34.0}]}", upgrade: "imageCheck: Wait",
		want: "publish an image of v1.34.1", waits: obstructed,
	},
	"otherImageFamily": {
		cluster: withImage("flatcar-v1.33.4"), method: "clusterAPI: {images: [{value: ubuntu-v1.34.1}]}", upgrade: "imageCheck: Wait",
		want: "may be another operating system", waits: obstructed,
		setup: func(v *views) {
			v.env.PublishImage("ubuntu-v1.34.1", virtual.Image{Kubelet: "v1.34.1"})
			for _, name := range []string{"us-1", "us-2"} {
				v.env.AddCluster(mgmt, withTemplate(name, vSphere, `{template: "${image}"}`, "ubuntu-v1.33.4"))
			}
		},
	},
	"oldTalos": {
		kind: virtual.Talos, from: "v1.34.2", to: "v1.35.1", machineStatus: "nodeInfo: {kubeletVersion: v1.34.2, osImage: Talos (v1.11.5)}",
		want: "supports Kubernetes up to v1.34", waits: obstructed,
	},
	"system v1.35.0": {
		kind: virtual.Canonical, from: "v1.34.2", to: "v1.35.1", machineStatus: "nodeInfo: {kubeletVersion: v1.34.2, osImage: Ubuntu 20.04}",
		method: "channel: 1.35-classic/stable", upgrade: "singleControlPlane: Allow", want: "suggests cgroup v1",
	},
	"expiringCertificates": {machineStatus: "certificatesExpiryDate: '2027-01-11T08:00:00Z'", want: "certificates expire on 2027-01-11"},
	"longDrain": {
		setup: func(v *views) { v.env.SetDrainTimeout(mgmt, "eu-cp-1", 5*time.Hour) }, upgrade: "machine: {timeout: 1h}", want: "for a drain",
	},
	"newerThanTable": {from: "v1.37.1", to: "v1.38.1", want: "its obstacles are unknown"},
}

func untestedWith(minor int) obstacleCase {
	return obstacleCase{kind: virtual.Talos, from: fmt.Sprintf("v1.%d.1", minor-1), to: fmt.Sprintf("v1.%d.1", minor), clusterAPI: "v1.6.0", want: "is not tested with"}
}

func TestEachObstacleHasACase(t *testing.T) {
	var rules []string
	for _, file := range sources(t, "fleet/cluster/obstacle") {
		ast.Inspect(file, func(n ast.Node) bool {
			if table, is := n.(*ast.ValueSpec); is && table.Names[0].Name == "rules" {
				for _, row := range table.Values[0].(*ast.CompositeLit).Elts {
					rules = append(rules, nameOfRule(row.(*ast.CompositeLit)))
				}
			}
			return true
		})
	}
	slices.Sort(rules)
	if diff := cmp.Diff(rules, slices.Sorted(maps.Keys(obstacleCases))); diff != "" {
		t.Errorf("(-rules +cases):\n%s", diff)
	}
}

// textArguments matches the parts of a fact that do not name it.
var textArguments = regexp.MustCompile("^is\\(\".*\", (\\w+)\\)|\\(`.*")

func nameOfRule(row *ast.CompositeLit) string {
	var fact, from string
	for _, element := range row.Elts {
		switch field := element.(*ast.KeyValueExpr); types.ExprString(field.Key) {
		case "fact":
			fact = textArguments.ReplaceAllString(types.ExprString(field.Value), "$1")
		case "from":
			from = " " + strings.Trim(types.ExprString(field.Value.(*ast.CompositeLit).Elts[0]), `"`)
		}
	}
	return fact + from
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
