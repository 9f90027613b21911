// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file has the cases for the hub's own table of obstacles.

func isObstacle(row findings.Row) bool {
	return slices.ContainsFunc(obstacle.Rules(), func(r obstacle.Rule) bool { return r.Name == string(row.Rule) })
}

var refused, obstructed = policy.ReasonVersionRefused, policy.ReasonKnownObstacle

const kubeadmConfig = "kubeadmConfigSpec: {clusterConfiguration: {%s}}"

var (
	withoutImages      = map[findings.Command]string{findings.Draft: "a draft takes its images from a catalog, and there is none"}
	clearKubeadmConfig = editControlPlane(fmt.Sprintf(kubeadmConfig, ""))
	upgradeClusterAPI  = func(f *findingsFleet) { f.env.SetClusterAPI(mgmt, "v1.14.2") }
)

func withImage(image string) func(*virtual.Cluster) {
	return func(c *virtual.Cluster) {
		c.Image = image
		c.Infrastructure = &virtual.Infrastructure{Kind: vSphere, Spec: `{template: "${image}"}`}
	}
}

func withUnknownTemplate(c *virtual.Cluster) {
	c.Infrastructure = &virtual.Infrastructure{Kind: "RackMachineTemplate", Spec: "{size: large}"}
}

func withScript(c *virtual.Cluster) {
	c.Infrastructure = &virtual.Infrastructure{Kind: vSphere, Spec: "{}", Commands: []string{"dnf install kubelet-1.33.4"}, Installs: virtual.InstallsNamedVersion}
}

func withPoolAndClass(c *virtual.Cluster) {
	c.Class = true
	c.Pools = []int{1}
}

func withPool(c *virtual.Cluster) { c.Pools = []int{1} }

// useImage publishes an image of v1.34.1, and makes it that of the policy.
func useImage(name string) action {
	return func(f *findingsFleet) {
		f.env.PublishImage(name, virtual.Image{Kubelet: "v1.34.1"})
		patchPolicy("target: {clusterAPI: {images: [{value: " + name + "}]}}")(f)
	}
}

var obstacleCases = map[string]findingCase{
	"ExcludedPoolReached": {
		cluster: withPoolAndClass,
		setup:   excludePool, want: "MachineDeployment/eu-md, which is excluded", waits: refused, fix: includePool, blind: notInGit,
	},
	"ExcludedPoolReached in Git": inClone(findingCase{
		cluster: withPool, setup: excludePool, want: "MachineDeployment/eu-md, which is excluded", waits: refused, fix: includePool,
	}),
	"MachinePoolReached": {
		cluster: func(c *virtual.Cluster) {
			c.Class = true
			c.MachinePools = []int{1}
		},
		to: virtual.InitialVersion, method: "clusterAPI: {clusterClass: next}", want: "would reach MachinePool/eu-mp at once", waits: refused,
		fix:   patchPolicy("target: {version: v1.33.9, clusterAPI: {clusterClass: null}}"),
		blind: map[findings.Command]string{findings.Connect: notInGit[findings.Connect], findings.Draft: "a draft changes no ClusterClass"},
	},
	"MachinePoolReached in Git": inClone(findingCase{
		cluster: func(c *virtual.Cluster) {
			c.Class = false
			c.MachinePools = []int{1}
		},
		setup: writeInClone("manifest.yaml", euWithoutClass),
		want:  "MachinePool eu-mp cannot be held", waits: refused,
		fix: func(f *findingsFleet) { f.env.Owner(mgmt, "eu").DeletePool("MachinePool", "eu-mp") },
	}),
	"Paused": inPlaceCase(findingCase{
		setup: func(f *findingsFleet) {
			f.env.Annotate(mgmt, "Machine", "eu-cp-1", map[string]string{capi.PausedAnnotation: "true"})
		},
		want: "machine eu-cp-1 of CK8sControlPlane/eu-cp is paused", waits: policy.ReasonOwnerPaused,
		fix: func(f *findingsFleet) { f.env.Annotate(mgmt, "Machine", "eu-cp-1", nil, capi.PausedAnnotation) },
	}),
	"AddOns": {want: "a minor upgrade changes none of your add-ons"},
	"OnDeleteStrategy": {
		spec: "rollout: {strategy: {type: OnDelete}}", want: "has the rollout strategy OnDelete", waits: refused,
		fix: editControlPlane("rollout: {strategy: {type: RollingUpdate}}"),
	},
	"DeletesBeforeSurge": {
		kind: virtual.RKE2, spec: "rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 0}}", want: "maxSurge to 1", waits: refused,
		fix: editControlPlane("rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}"),
	},
	"NoStrategyType": {
		kind: virtual.RKE2, spec: "rolloutStrategy: {rollingUpdate: {maxSurge: 1}}", want: "would replace no machine", waits: refused,
		fix: editControlPlane("rolloutStrategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}"),
	},
	"PinnedVersion": {
		kind: virtual.Canonical, cluster: withPool, setup: pinWorkers("channel", "1.33-classic/stable"),
		want: "spec.channel of CK8sConfigTemplate/", waits: refused, fix: editWorkerConfig(""),
		blind: map[findings.Command]string{findings.Draft: "a draft upgrades this cluster in place"},
	},
	"PinnedVersion in a topology": {
		cluster: withPoolAndClass,
		setup:   setWorkersOfTopology("{name: md, version: v1.33.4}"), want: "the version of entry md", waits: refused, fix: setWorkersOfTopology("{name: md}"),
	},
	"K0sSingleNode": {
		kind: virtual.K0s, spec: "updateStrategy: Recreate, k0sConfigSpec: {args: [--single]}", want: "with --single", waits: refused,
		fix: inOrder(editControlPlane("updateStrategy: InPlace"), annotateCluster(fleetv1.AllowSingleControlPlaneAnnotation, "true")),
	},
	"K0sRestartsInPlace": {
		kind: virtual.K0s, spec: "updateStrategy: InPlace", method: "clusterAPI: {templates: {controlPlane: new}}",
		setup: func(f *findingsFleet) { f.env.AddImage(mgmt, "new", virtual.Image{}) },
		want:  "despite its new template", waits: refused, fix: editControlPlane("updateStrategy: Recreate"),
	},
	"AKSUpgradeChannel": {
		kind: virtual.AKS, spec: "autoUpgradeProfile: {upgradeChannel: stable}", want: "all pools at once", waits: refused,
		fix: editControlPlane("autoUpgradeProfile: {upgradeChannel: none}"),
	},
	"GKEWithoutVersion": {
		kind: virtual.GKE, spec: "version: ''", setup: func(f *findingsFleet) { f.env.NoScaling = true },
		want: "GKE upgrades it by itself", waits: refused, fix: editControlPlane("version: " + virtual.InitialVersion),
	},
	"UpgradedByCloud": {kind: virtual.GKE, spec: "releaseChannel: stable", want: `has spec.releaseChannel "stable", and is also upgraded by GKE`},
	"VersionNotInClass": {
		cluster: func(c *virtual.Cluster) { c.Class = true }, setup: listInClass("v1.32.1, v1.33.4, v1.34.2"),
		want: "lists only v1.33.4, v1.34.2 in spec.kubernetesVersions", waits: refused, fix: listInClass("v1.33.4, v1.34.1, v1.34.2"),
	},
	"DqliteDatastore": inPlaceCase(findingCase{
		from: "v1.35.3", to: "v1.36.3", spec: "spec: {controlPlane: {datastoreType: k8s-dqlite}}", want: "there is no migration", waits: obstructed,
		fix: func(f *findingsFleet) {
			f.to = "v1.35.9"
			patchPolicy("target: {version: v1.35.9, channel: 1.35-classic/stable}")(f)
		},
	}),
	"OldEtcd": {
		from: "v1.35.3", to: "v1.36.3", spec: fmt.Sprintf(kubeadmConfig, "etcd: {local: {imageTag: 3.5.21-0}}"),
		want: "etcd 3.6; that edit can replace machines at once, outside any window", waits: obstructed, fix: clearKubeadmConfig,
	},
	"RemovedEtcdFlag": {
		from: "v1.36.3", to: "v1.37.1", spec: fmt.Sprintf(kubeadmConfig, "etcd: {local: {extraArgs: [{name: experimental-initial-corrupt-check, value: 'true'}]}}"),
		want: "--feature-gates=InitialCorruptCheck=true", waits: obstructed,
		fix: editControlPlane(fmt.Sprintf(kubeadmConfig, "etcd: {local: {extraArgs: [{name: feature-gates, value: InitialCorruptCheck=true}]}}")),
	},
	"OldClusterAPI": {
		to: "v1.33.12", management: virtual.ManagementCluster{ClusterAPI: "v1.12.7"}, want: "gets stuck at v1.33.12", waits: obstructed, fix: upgradeClusterAPI,
	},
	"ClusterAPISetsRemovedGate": {
		from: "v1.35.3", to: "v1.36.3", management: virtual.ManagementCluster{ClusterAPI: "v1.11.11"}, want: "ControlPlaneKubeletLocalMode", fix: upgradeClusterAPI,
	},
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
		fix:  editControlPlane("controlPlaneConfig: {controlplane: {}}"),
	},
	"RemovedKubeadmGate": {
		from: "v1.32.3", to: "v1.33.4", spec: fmt.Sprintf(kubeadmConfig, "featureGates: {EtcdLearnerMode: true}"), want: "EtcdLearnerMode", fix: clearKubeadmConfig,
	},
	"FixedKubelet": {
		cluster: withImage("node-a"), want: "has the fixed node image node-a", waits: obstructed, fix: useImage("node-b"),
		blind: map[findings.Command]string{findings.Draft: "a draft sets the image"},
	},
	"FixedKubelet in a script": {
		cluster: withScript,
		upgrade: "imageCheck: Wait", want: "installs Kubernetes v1.33.4", waits: obstructed, fix: annotateCluster(fleetv1.KubeletSourceAnnotation, "Download"),
	},
	"UnknownKubelet": {
		cluster: withUnknownTemplate,
		upgrade: "imageCheck: Strict", want: "has no known image field", waits: obstructed, fix: annotateCluster(fleetv1.KubeletSourceAnnotation, "Download"),
	},
	"UnknownKubelet with an invalid annotation": {
		setup: annotateCluster(fleetv1.KubeletSourceAnnotation, "Apt"), want: `because it is "Apt"`, severity: findings.Warning,
		fix: annotateCluster(fleetv1.KubeletSourceAnnotation, "Download"),
	},
	"WrongImageVersion": {
		cluster: withImage("ubuntu-v1.33.4"), method: "clusterAPI: {images: [{value: ubuntu-v1.34.0}]}", upgrade: "imageCheck: Wait",
		want: "publish an image of v1.34.1", waits: obstructed, fix: useImage("ubuntu-v1.34.1"), blind: withoutImages,
	},
	"WrongImageVersion in a catalog": publishesPatch("ubuntu-v1.33.2", findingCase{
		cluster: withImage("ubuntu-v1.33.4"), upgrade: "imageCheck: Wait",
		want: "publish an image of v1.33.5", waits: obstructed, fix: patchCatalog(patchWith("ubuntu-v1.33.5")),
	}),
	"OtherImageFamily": {
		cluster: withImage("flatcar-v1.33.4"), method: "clusterAPI: {images: [{value: ubuntu-v1.34.1}]}", upgrade: "imageCheck: Wait",
		setup: addUbuntuClusters,
		want:  "may be another operating system", waits: obstructed,
		fix: inOrder(patchPolicy("clusters: {all: null, names: [mgmt/shop/eu]}"), useImage("flatcar-v1.34.1")), blind: withoutImages,
	},
	"OtherImageFamily in a catalog": publishesPatch("ubuntu-v1.33.5", findingCase{
		cluster: withImage("flatcar-v1.33.4"), upgrade: "imageCheck: Wait", setup: addUbuntuClusters, want: "may be another operating system", waits: obstructed,
		later: runHub(2 * time.Hour), // The other clusters finish first.
		fix: inOrder(labelCluster("os", "flatcar"), patchCatalog(`versions: [{version: v1.33.5, values: [
{name: image, value: flatcar-v1.33.5, clusters: {matchLabels: {os: flatcar}}}, {name: image, value: ubuntu-v1.33.5}]}]`)),
	}),
	"OldTalos": {
		kind: virtual.Talos, from: "v1.34.2", to: "v1.35.1", machineStatus: "nodeInfo: {kubeletVersion: v1.34.2, osImage: Talos (v1.11.5)}",
		want: "supports Kubernetes up to v1.34", waits: obstructed, fix: reportOnMachine("nodeInfo: {kubeletVersion: v1.34.2, osImage: Talos (v1.12.1)}"),
	},
	"CgroupV1": inPlaceCase(findingCase{
		from: "v1.34.2", to: "v1.35.1", machineStatus: "nodeInfo: {kubeletVersion: v1.34.2, osImage: Ubuntu 20.04}",
		want: "suggests cgroup v1", fix: reportOnMachine("nodeInfo: {kubeletVersion: v1.34.2, osImage: Ubuntu 24.04}"),
	}),
	"ExpiringCertificates": {
		machineStatus: "certificatesExpiryDate: '2027-01-11T08:00:00Z'", want: "certificates expire on 2027-01-11",
		fix: reportOnMachine("certificatesExpiryDate: '2028-01-11T08:00:00Z'"),
	},
	"LongDrain": {
		setup: drainFor(5 * time.Hour), upgrade: "machine: {timeout: 1h}", want: "for a drain", fix: drainFor(time.Hour),
	},
	"V1beta1Contract": inPlaceCase(findingCase{want: "keep Cluster API at v1.15 or earlier"}),
	"NewerThanTable":  {from: "v1.37.1", to: "v1.38.1", want: "its obstacles are unknown"},
	"UncheckedFlags":  {kind: virtual.K0s, want: "the flags in K0sControlPlane/eu-cp were not read"},
	"NotFullyChecked": {
		machineStatus: "nodeInfo: {}", want: "was not fully checked: its next version is unknown",
		lines: map[findings.Command]string{findings.Preflight: "preflight --cluster eu --all --timeout 1ms"},
	},
}

func untestedWith(minor int) findingCase {
	return findingCase{
		kind: virtual.Talos, from: fmt.Sprintf("v1.%d.1", minor-1), to: fmt.Sprintf("v1.%d.1", minor), management: virtual.ManagementCluster{ClusterAPI: "v1.6.0"},
		want: "is not tested with", fix: upgradeClusterAPI,
	}
}

func addUbuntuClusters(f *findingsFleet) {
	for _, version := range []string{"v1.33.5", "v1.34.1"} {
		f.env.PublishImage("ubuntu-"+version, virtual.Image{Kubelet: version})
	}
	for _, name := range []string{"us-1", "us-2"} {
		f.env.AddCluster(mgmt, withTemplate(name, vSphere, `{template: "${image}"}`, "ubuntu-v1.33.4"))
	}
}

func excludePool(f *findingsFleet) {
	f.env.Owner(mgmt, "eu").Exclude("MachineDeployment", "eu-md", virtual.Exclusion{})
}

func includePool(f *findingsFleet) {
	f.env.Annotate(mgmt, "MachineDeployment", "eu-md", nil, fleetv1.ExcludeAnnotation)
}

func setWorkersOfTopology(entry string) action {
	return func(f *findingsFleet) {
		f.env.Owner(mgmt, "eu").Configure("Cluster", "spec: {topology: {workers: {machineDeployments: ["+entry+"]}}}")
	}
}

func patchWith(image string) string {
	return "versions: [{version: v1.33.5, values: [{name: image, value: '" + image + "'}]}]"
}

// publishesPatch makes the policy and the draft follow a catalog that has an image for the next patch.
func publishesPatch(image string, c findingCase) findingCase {
	c.to = "v1.33.5"
	c.more = "recovery: Automatic" // Otherwise a corrected image waits until a user cancels the rollout.
	c.target = cmp.Or(c.target, "target: {follow: {catalog: k8s}, clusterAPI: {images: [{value: '${values.image}'}]}}")
	c.setup = inOrder(c.setup, addCatalog(patchWith(image)))
	c.lines = map[findings.Command]string{findings.Draft: "policy new draft --follow --catalog k8s"}
	return c
}

func listInClass(versions string) action {
	return func(f *findingsFleet) {
		f.setSpec("ClusterClass", virtual.InitialImage, "kubernetesVersions: ["+versions+"]")
	}
}

func drainFor(d time.Duration) action {
	return func(f *findingsFleet) { f.env.SetDrainTimeout(mgmt, "eu-cp-1", d) }
}
