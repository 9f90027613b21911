// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

// newestKnown is the newest minor version whose obstacles are in the table. removed.txt may also have the next one, from a
// pre-release. Those lines only give warnings.
const newestKnown = "v1.37"

const (
	supportMatrix = "https://cluster-api.sigs.k8s.io/reference/versions"
	rke2          = "https://github.com/rancher/cluster-api-provider-rke2"
	k0smotron     = "https://github.com/k0sproject/k0smotron"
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
	// certain makes the cluster wait with KnownObstacle, which a user can bypass. refuses makes it wait with VersionRefused, which none can,
	// and applies only to a spec that the hub would write. Other rules give a warning.
	certain, refuses bool
	// fixReplaces means that the fix changes the configuration of machines.
	fixReplaces bool
	// effect continues the sentence of the fact. It and fix can contain ${target}, ${releases}, and the ${fix} of the fact.
	effect, fix string
	// source is the primary source.
	source string
}

var rules = [...]rule{
	{
		fact: replacesOnDelete, refuses: true,
		effect: "so Cluster API would not replace its machines", fix: "set it to RollingUpdate${fix}",
		source: "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
	},
	{
		fact: is("has fewer than 3 machines", deletesBeforeSurge), refuses: true,
		effect: "and its provider would try to delete one before it creates the next", fix: "set spec.rolloutStrategy.rollingUpdate.maxSurge to 1",
		source: rke2,
	},
	{
		fact: is("has a spec.rolloutStrategy without the type RollingUpdate", lacksStrategyType), refuses: true,
		effect: "so its provider would replace no machine", fix: "set that type", source: rke2,
	},
	{fact: pinnedVersion, refuses: true, fix: "${fix}", fixReplaces: true, source: "https://github.com/canonical/cluster-api-k8s, and the other providers"},
	{
		fact: is("runs k0s with --single", recreatesSingleNode), refuses: true, effect: "so no new machine could join it",
		fix: "upgrade it with updateStrategy InPlace, and without a new template or ClusterClass", source: k0smotron,
	},
	{
		fact: is("has updateStrategy InPlace and fewer than 3 machines", restartsDespiteTemplate), refuses: true,
		effect: "and may be unavailable during the upgrade despite its new template",
		fix:    "set its updateStrategy to Recreate, or annotate the Cluster with fleet.windlass.dev/allow-single-control-plane=true", source: k0smotron,
	},
	{
		fact: upgradedByAKS, refuses: true, effect: "so its provider would upgrade all pools at once, regardless of windows and Freezes",
		fix: "set it to none or node-image", source: "https://github.com/kubernetes-sigs/cluster-api-provider-azure",
	},
	{
		fact: is("has no version", upgradedByGKE), refuses: true,
		effect: "so GKE upgrades it by itself. With one, its provider would try to undo each automatic upgrade",
		fix:    "remove the cluster from the policy, or set the version that it runs", source: "https://github.com/kubernetes-sigs/cluster-api-provider-gcp",
	},
	{
		fact:   alwaysUpgradedByCloud,
		source: "https://cloud.google.com/kubernetes-engine/upgrades, and https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions.html",
	},
	{
		fact: unlistedVersion, refuses: true, effect: "so Cluster API refuses ${target}", fix: "add that version to the list, or choose a listed one",
		source: "https://github.com/kubernetes-sigs/cluster-api, in the webhook for Clusters",
	},
	{
		from: []string{"v1.36.0"}, fact: dqlite, certain: true, effect: "which the snap of ${target} refuses",
		fix:    "keep the cluster at v1.35, and move its workloads to a new one; there is no migration",
		source: "https://github.com/canonical/k8s-snap, in the post-refresh hook",
	},
	{
		from: []string{"v1.36.0"}, fact: oldEtcd, certain: true, effect: "which does not start with the flags that kubeadm ${target} gives it",
		fix: "${fix}", fixReplaces: true, source: "https://github.com/kubernetes/kubernetes/pull/135701, and https://etcd.io/docs/latest/upgrades/upgrade_3_6",
	},
	{
		fact: removedEtcdFlags, certain: true, effect: "so etcd does not start with ${target}", fix: "${fix}", fixReplaces: true,
		source: "https://etcd.io/docs/v3.7/upgrades/upgrade_3_7, and DefaultEtcdVersion in kubeadm",
	},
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
		fact: removedFlags, certain: true, effect: "so that component does not start with ${target}", fix: "remove it from ${fix}", fixReplaces: true,
		source: "https://github.com/kubernetes/kubernetes, through cmd/tools/dev removedflags",
	},
	{
		// kubeadm join does not validate its feature gates, so this rule and the next do not stop an upgrade.
		fact: removedGatesOfKubeadm, effect: "so kubeadm ${target} ignores it in an upgrade, and refuses it in a new cluster",
		fix: "remove it from ${fix}", fixReplaces: true, source: "https://github.com/kubernetes/kubernetes, through cmd/tools/dev removedflags",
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
		fix:    "replace its machines earlier, for example with spec.rollout.before.certificatesExpiryDays, which ignores maintenance windows",
		source: "https://cluster-api.sigs.k8s.io/tasks/certs/auto-rotate-certificates-in-kcp",
	},
	{
		fact: longDrain, effect: "so the cluster may keep its slot for that long with each machine",
		fix:    "lower nodeDrainTimeoutSeconds if the upgrade should not wait for such drains",
		source: "https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/machine_deletions",
	},
	{fact: newerThanTable},
}
