// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

// newestKnown is the newest minor version whose obstacles are in the table.
const newestKnown = "v1.37"

const (
	supportMatrix = "https://cluster-api.sigs.k8s.io/reference/versions"
	untested      = "which is not tested with ${target}"
	upgradeCAPI   = "upgrade Cluster API in that management cluster to ${releases}"
)

// rule is one known obstacle.
type rule struct {
	// from are the first affected versions, one for each minor version that got the change in a patch. The rule applies to a node group
	// that moves from an unaffected version to an affected one. Without versions it always applies.
	from []string
	// fact finds the objects that have the obstacle.
	fact fact
	// releases are the first releases of Cluster API without the obstacle, in the form of from.
	releases []string
	// certain makes the cluster wait. Other rules give a warning.
	certain bool
	// effect continues the sentence of the fact. It and fix can contain ${target}, ${releases}, and the ${fix} of the fact.
	effect, fix string
	// source is the primary source.
	source string
}

var rules = [...]rule{
	{
		from: []string{"v1.33.12", "v1.34.8", "v1.35.5", "v1.36.1"}, fact: withKubeadm(oldClusterAPI), releases: []string{"v1.11.11", "v1.12.8", "v1.13.2"},
		certain: true, effect: "with which a kubeadm control plane gets stuck at ${target}",
		fix:    upgradeCAPI + ", which creates the ClusterRoleBinding kubeadm:apiserver-kubelet-client",
		source: "https://cluster-api.sigs.k8s.io/user/troubleshooting#kubeadm-join-fails-after-upgrading-to-kubernetes-patch-releases",
	},
	{from: []string{"v1.30.0"}, fact: oldClusterAPI, releases: []string{"v1.7.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.31.0"}, fact: oldClusterAPI, releases: []string{"v1.8.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.32.0"}, fact: oldClusterAPI, releases: []string{"v1.9.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.33.0"}, fact: oldClusterAPI, releases: []string{"v1.10.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.34.0"}, fact: oldClusterAPI, releases: []string{"v1.11.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.35.0"}, fact: oldClusterAPI, releases: []string{"v1.12.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.36.0"}, fact: oldClusterAPI, releases: []string{"v1.12.8", "v1.13.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{from: []string{"v1.37.0"}, fact: oldClusterAPI, releases: []string{"v1.13.6", "v1.14.1"}, effect: untested, fix: upgradeCAPI, source: supportMatrix},
	{
		fact: removedFlags, certain: true, effect: "so that component does not start with ${target}", fix: "remove it from ${fix}",
		source: "https://github.com/kubernetes/kubernetes, through cmd/tools/removedflags",
	},
	{
		// kubeadm join does not validate its feature gates, so this rule and the next do not stop an upgrade.
		fact: removedGatesOfKubeadm, effect: "so kubeadm ${target} ignores it in an upgrade, and refuses it in a new cluster",
		fix: "remove it from ${fix}", source: "https://github.com/kubernetes/kubernetes, through cmd/tools/removedflags",
	},
	{
		from: []string{"v1.36.0"}, fact: withKubeadm(oldClusterAPI), releases: []string{"v1.12.2"},
		effect: "which cannot create a cluster with ${target}, because it sets kubeadm's removed feature gate ControlPlaneKubeletLocalMode",
		fix:    "upgrade Cluster API in that management cluster before you create one; ${releases} omits the gate",
		source: "https://github.com/kubernetes-sigs/cluster-api/pull/13211",
	},
	{
		fact: fixedKubelet, certain: true, effect: "so new machines would not run ${target}",
		fix:    "${fix} (if they get it in another way, " + stateSource + ")",
		source: "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
	},
	{fact: unknownKubelet},
	{
		fact: wrongImageVersion, certain: true, effect: "so new machines may not run ${target}", fix: "publish an image of ${target}",
		source: "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
	},
	{
		fact: otherImageFamily, certain: true, effect: "which may be another operating system", fix: "${fix}",
		source: "https://cluster-api.sigs.k8s.io/tasks/updating-machine-templates",
	},
	{
		fact: oldTalos, certain: true, effect: "so new machines would not run ${target}", fix: "use an image with a newer Talos: ${fix}",
		source: "https://github.com/siderolabs/talos/tree/main/pkg/machinery/compatibility",
	},
	{
		// Neither the cgroup version nor failCgroupV1 is in nodeInfo, so this is never certain.
		from:   []string{"v1.35.0"},
		fact:   system(`^Ubuntu (1\d|20)\.|^Debian GNU/Linux (9|10)\b|^(CentOS|Red Hat|Rocky|AlmaLinux|Oracle)\D* [78]\b|^Amazon Linux 2\b|kernel [34]\.`),
		effect: "which suggests cgroup v1, with which the kubelet of ${target} does not start",
		fix:    "check that stat -fc %T /sys/fs/cgroup prints cgroup2fs on its nodes, or replace them",
		source: "https://kubernetes.io/docs/concepts/architecture/cgroups, and the default of failCgroupV1 in the kubelet",
	},
	{
		fact: expiringCertificates, effect: "and its control plane does not work without them",
		fix:    "replace its machines earlier, for example with spec.rollout.before.certificatesExpiryDays",
		source: "https://cluster-api.sigs.k8s.io/tasks/certs/auto-rotate-certificates-in-kcp",
	},
	{
		fact: longDrain, effect: "so the cluster may keep its slot for that long with each machine",
		fix:    "lower nodeDrainTimeoutSeconds if the upgrade should not wait for such drains",
		source: "https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/machine_deletions",
	},
	{fact: newerThanTable},
}
