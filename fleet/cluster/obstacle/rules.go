// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package obstacle

import fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"

// A control plane that has run a version never goes back, so known causes of failure are looked for before that version is written.
// plan, preflight and the hub all use this table, which needs no access to the workload cluster.
//
// To add a rule, add a row. Its severity is Refusal only if no such cluster could work, and Note if a correct fleet has it too. Add a
// case to cmd/windlass/cli/findings_obstacle_cases_test.go, and run those tests with -update to renew docs/reference/findings.md.
// A new release of Talos goes into talos.go, and the removed flags of etcd into etcd.go.
//
// For a new minor version of Kubernetes, name its first release or a pre-release:
//
//	go run ./cmd/tools/dev removedflags v1.38.0
//
// That downloads its source, and rewrites its lines in removed.txt. make verify does not run it. Unless you have named a pre-release,
// raise newestKnown, which turns those findings into refusals.

// newestKnown is the newest minor version whose obstacles are in the table. removed.txt may also have the next one, from a
// pre-release. Those lines only give warnings.
const newestKnown = "v1.37"

const (
	supportMatrix = "https://cluster-api.sigs.k8s.io/reference/versions"
	rke2          = "https://github.com/rancher/cluster-api-provider-rke2"
	k0smotron     = "https://github.com/k0sproject/k0smotron"
	upgradeCAPI   = "upgrade Cluster API in that management cluster to ${releases}"
)

// rule is one known obstacle.
type rule struct {
	// name and summary are for the manual. Consecutive rows that differ only in their data share them.
	name, summary string
	// severity is the highest that a finding can have. A Refusal makes the cluster wait with KnownObstacle, which a user can bypass.
	severity Severity
	// from are the first affected versions, one for each minor version that got the change in a patch. The rule applies to a node group
	// that moves from an unaffected version to an affected one. Without versions it always applies.
	from []string
	// fact finds the objects that have the obstacle.
	fact fact
	// releases are the first releases of Cluster API without the obstacle, in the form of from.
	releases []string
	// refuses makes the cluster wait with VersionRefused instead, which no user can bypass. It applies only to a spec that the hub would write.
	refuses bool
	// pauses makes it wait with OwnerPaused. The hub finds that in the gates of policy/cluster.
	pauses bool
	// ofCluster applies the rule once. Its node group is the control plane, which is nil if the inventory lacks it.
	ofCluster bool
	// fixEdits means that the fix edits an object of the cluster, and fixReplaces that this changes the configuration of machines.
	fixEdits, fixReplaces bool
	// effect continues the sentence of the fact. It and fix can contain ${target}, ${releases}, and the ${fix} of the fact.
	effect, fix string
	// source is the primary source.
	source string
}

var rules = [...]rule{
	{
		name: "Paused", severity: Refusal, summary: "A node group is paused or deferred, or a Machine that would be upgraded in place is paused",
		fact: paused, pauses: true, fix: "remove ${fix}",
	},
	{
		name: "MachinePoolReached", severity: Refusal, summary: "A commit, a ClusterClass or a variable would reach a MachinePool, which cannot be held",
		fact: unheldPools(reachedMachinePool), refuses: true, ofCluster: true, fix: "${fix}",
	},
	{
		name: "ExcludedPoolReached", severity: Refusal, summary: "A commit or a change of the topology could replace the machines of an excluded pool",
		fact: unheldPools(reachedExcludedPool), refuses: true, ofCluster: true, fixEdits: true,
		fix: "remove its annotation " + fleetv1.ExcludeAnnotation + ", or ${fix}",
	},
	{
		name: "OnDeleteStrategy", severity: Refusal, summary: "A node group has the rollout strategy OnDelete, so Cluster API would not replace its machines",
		fact: replacesOnDelete, refuses: true,
		effect: "so Cluster API would not replace its machines", fix: "set it to RollingUpdate${fix}",
		fixEdits: true, source: "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
	},
	{
		name: "DeletesBeforeSurge", severity: Refusal, summary: "A control plane with fewer than 3 machines would delete one before it creates the next",
		fact: is("has fewer than 3 machines", deletesBeforeSurge), refuses: true,
		effect: "and its provider would try to delete one before it creates the next", fix: "set spec.rolloutStrategy.rollingUpdate.maxSurge to 1",
		fixEdits: true, source: rke2,
	},
	{
		name: "NoStrategyType", severity: Refusal, summary: "An RKE2 control plane has a rollout strategy without a type, and would replace no machine",
		fact: is("has a spec.rolloutStrategy without the type RollingUpdate", lacksStrategyType), refuses: true,
		effect: "so its provider would replace no machine", fix: "set that type", fixEdits: true, source: rke2,
	},
	{
		name: "PinnedVersion", severity: Refusal, summary: "Another field takes precedence over the version of a node group, or conflicts with it",
		fact: pinnedVersion, refuses: true, fix: "${fix}", fixReplaces: true, source: "https://github.com/canonical/cluster-api-k8s, and the other providers",
	},
	{
		name: "K0sSingleNode", severity: Refusal, summary: "A k0s control plane runs with --single, so no new machine could join it",
		fact: is("runs k0s with --single", recreatesSingleNode), refuses: true, effect: "so no new machine could join it",
		fix: "upgrade it with updateStrategy InPlace, and without a new template or ClusterClass", fixEdits: true, source: k0smotron,
	},
	{
		name: "K0sRestartsInPlace", severity: Refusal, summary: "A k0s control plane with fewer than 3 machines would restart in place despite its new template",
		fact: is("has updateStrategy InPlace and fewer than 3 machines", restartsDespiteTemplate), refuses: true,
		effect: "and may be unavailable during the upgrade despite its new template",
		fix:    "set its updateStrategy to Recreate, or annotate the Cluster with fleet.windlass.dev/allow-single-control-plane=true", fixEdits: true, source: k0smotron,
	},
	{
		name: "AKSUpgradeChannel", severity: Refusal, summary: "An AKS cluster has an upgrade channel with which all pools would be upgraded at once",
		fact: upgradedByAKS, refuses: true, effect: "so its provider would upgrade all pools at once, regardless of windows and Freezes",
		fix: "set it to none or node-image", fixEdits: true, source: "https://github.com/kubernetes-sigs/cluster-api-provider-azure",
	},
	{
		name: "GKEWithoutVersion", severity: Refusal, summary: "A GKE control plane or pool has no version, so GKE upgrades it by itself",
		fact: is("has no version", upgradedByGKE), refuses: true,
		effect: "so GKE upgrades it by itself. With one, its provider would try to undo each automatic upgrade",
		fix:    "remove the cluster from the policy, or set the version that it runs", fixEdits: true, source: "https://github.com/kubernetes-sigs/cluster-api-provider-gcp",
	},
	{
		name: "VersionNotInClass", severity: Refusal, summary: "The kubernetesVersions of the ClusterClass omit the target",
		fact: unlistedVersion, refuses: true, effect: "so Cluster API refuses ${target}", fix: "add that version to the list, or choose a listed one",
		source: "https://github.com/kubernetes-sigs/cluster-api, in the webhook for Clusters",
	},
	{
		name: "UpgradedByCloud", severity: Note, summary: "GKE or EKS also upgrades the cluster by itself, which cannot be turned off",
		fact:   alwaysUpgradedByCloud,
		source: "https://cloud.google.com/kubernetes-engine/upgrades, and https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions.html",
	},
	{
		name: "DqliteDatastore", severity: Refusal, summary: "The control plane has the datastore k8s-dqlite, which Canonical Kubernetes 1.36 refuses",
		from: []string{"v1.36.0"}, fact: dqlite, effect: "which the snap of ${target} refuses",
		fix:    "keep the cluster at v1.35, and move its workloads to a new one; there is no migration",
		source: "https://github.com/canonical/k8s-snap, in the post-refresh hook",
	},
	{
		name: "OldEtcd", severity: Refusal, summary: "The control plane pins an etcd before 3.6, which kubeadm 1.36 cannot start",
		from: []string{"v1.36.0"}, fact: oldEtcd, effect: "which does not start with the flags that kubeadm ${target} gives it",
		fix: "${fix}", fixReplaces: true, source: "https://github.com/kubernetes/kubernetes/pull/135701, and https://etcd.io/docs/latest/upgrades/upgrade_3_6",
	},
	{
		name: "RemovedEtcdFlag", severity: Refusal, summary: "The etcd that kubeadm installs with the target rejects one of its flags",
		fact: removedEtcdFlags, effect: "so etcd does not start with ${target}", fix: "${fix}", fixReplaces: true,
		source: "https://etcd.io/docs/v3.7/upgrades/upgrade_3_7, and DefaultEtcdVersion in kubeadm",
	},
	{
		name: "OldClusterAPI", severity: Refusal, summary: "Cluster API is so old that a kubeadm control plane gets stuck at the target",
		from: []string{"v1.33.12", "v1.34.8", "v1.35.5", "v1.36.1"}, fact: withKubeadm(oldClusterAPI), releases: []string{"v1.11.11", "v1.12.8", "v1.13.2"},
		effect: "with which a kubeadm control plane gets stuck at ${target}",
		fix:    upgradeCAPI + ", which creates the ClusterRoleBinding kubeadm:apiserver-kubelet-client",
		source: "https://cluster-api.sigs.k8s.io/user/troubleshooting#kubeadm-join-fails-after-upgrading-to-kubernetes-patch-releases",
	},
	untested("v1.30.0", "v1.7.1"),
	untested("v1.31.0", "v1.8.1"),
	untested("v1.32.0", "v1.9.1"),
	untested("v1.33.0", "v1.10.1"),
	untested("v1.34.0", "v1.11.1"),
	untested("v1.35.0", "v1.12.1"),
	untested("v1.36.0", "v1.12.8", "v1.13.1"),
	untested("v1.37.0", "v1.13.6", "v1.14.1"),
	{
		name: "RemovedFlag", severity: Refusal, summary: "The target rejects a flag, a feature gate or an admission plugin that a node group sets",
		fact: removedFlags, effect: "so that component does not start with ${target}", fix: "remove it from ${fix}", fixReplaces: true,
		source: "https://github.com/kubernetes/kubernetes, through cmd/tools/dev removedflags",
	},
	{
		name: "RemovedKubeadmGate", severity: Warning, summary: "The control plane sets a feature gate of kubeadm that the target has removed",
		// kubeadm join does not validate its feature gates, so this rule and the next do not stop an upgrade.
		fact: removedGatesOfKubeadm, effect: "so kubeadm ${target} ignores it in an upgrade, and refuses it in a new cluster",
		fix: "remove it from ${fix}", fixReplaces: true, source: "https://github.com/kubernetes/kubernetes, through cmd/tools/dev removedflags",
	},
	{
		name: "ClusterAPISetsRemovedGate", severity: Note, summary: "Cluster API before v1.12.2 can upgrade a kubeadm cluster to 1.36, but cannot create one",
		from: []string{"v1.36.0"}, fact: withKubeadm(oldClusterAPI), releases: []string{"v1.12.2"},
		effect: "which cannot create a cluster with ${target}, because it sets kubeadm's removed feature gate ControlPlaneKubeletLocalMode",
		fix:    "upgrade Cluster API in that management cluster before you create one; ${releases} omits the gate",
		source: "https://github.com/kubernetes-sigs/cluster-api/pull/13211",
	},
	{
		name: "FixedKubelet", severity: Refusal, summary: "A node group keeps its image or installation script, so new machines would keep the old kubelet",
		fact: fixedKubelet, effect: "so new machines would not run ${target}",
		fix:    "${fix} (if they get it in another way, " + stateSource + ")",
		source: "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
	},
	{
		name: "UnknownKubelet", severity: Refusal, summary: "The source of the kubelet is unknown, and the node group gets no new image",
		fact: unknownKubelet,
	},
	{
		name: "WrongImageVersion", severity: Refusal, summary: "The name of the new node image has another version than the target",
		fact: wrongImageVersion, effect: "so new machines may not run ${target}", fix: "publish an image of ${target}",
		source: "https://cluster-api.sigs.k8s.io/tasks/upgrading-clusters",
	},
	{
		name: "OtherImageFamily", severity: Refusal, summary: "The cluster has another family of image than the others that get the same new image",
		fact: otherImageFamily, effect: "which may be another operating system", fix: "${fix}",
		source: "https://cluster-api.sigs.k8s.io/tasks/updating-machine-templates",
	},
	{
		name: "OldTalos", severity: Refusal, summary: "A node group keeps a release of Talos that does not support the target",
		fact: oldTalos, effect: "so new machines would not run ${target}", fix: "use an image with a newer Talos: ${fix}",
		source: "https://github.com/siderolabs/talos/tree/main/pkg/machinery/compatibility",
	},
	{
		name: "CgroupV1", severity: Warning, summary: "Nodes that are upgraded in place to 1.35 probably have cgroup v1, with which its kubelet does not start",
		// Neither the cgroup version nor failCgroupV1 is in nodeInfo, so this is never certain.
		from:   []string{"v1.35.0"},
		fact:   system(`^Ubuntu (1\d|20)\.|^Debian GNU/Linux (9|10)\b|^(CentOS|Red Hat|Rocky|AlmaLinux|Oracle)\D* [78]\b|^Amazon Linux 2\b|kernel [34]\.`),
		effect: "which suggests cgroup v1, with which the kubelet of ${target} does not start",
		fix:    "check that stat -fc %T /sys/fs/cgroup prints cgroup2fs on its nodes, or replace them",
		source: "https://kubernetes.io/docs/concepts/architecture/cgroups, and the default of failCgroupV1 in the kubelet",
	},
	{
		name: "ExpiringCertificates", severity: Warning, summary: "The certificates of a Machine expire before the planned start, or within 30 days if there is none",
		fact: expiringCertificates, effect: "and its control plane does not work without them",
		fix:      "replace its machines earlier, for example with spec.rollout.before.certificatesExpiryDays, which ignores maintenance windows",
		fixEdits: true, source: "https://cluster-api.sigs.k8s.io/tasks/certs/auto-rotate-certificates-in-kcp",
	},
	{
		name: "LongDrain", severity: Note, summary: "The drain timeout of a node group exceeds the policy's upgrade.machine.timeout",
		fact: longDrain, effect: "so the cluster may keep its slot for that long with each machine",
		fix:      "lower nodeDrainTimeoutSeconds if the upgrade should not wait for such drains",
		fixEdits: true, source: "https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/machine_deletions",
	},
	{
		name: "V1beta1Contract", severity: Note, summary: "The Canonical Kubernetes providers need a contract that Cluster API plans to drop in v1.16",
		fact: onlyV1beta1Contract, ofCluster: true, effect: "which Cluster API plans to drop in v1.16, in April 2027",
		fix:    "keep Cluster API at v1.15 or earlier until you run providers with the v1beta2 contract (docs/platforms/canonical-kubernetes.md#cluster-api-releases)",
		source: supportMatrix,
	},
	{
		name: "NewerThanTable", severity: Note, summary: "The target is a newer minor version than this release of Windlass knows",
		fact: newerThanTable,
	},
	{
		name: "UncheckedFlags", severity: Note,
		summary: "A minor upgrade affects flags that Windlass never reads, such as those of k0s or of nodes that are upgraded in place",
		fact:    uncheckedFlags,
	},
	{
		name: "NotFullyChecked", severity: Note, summary: "The cluster is not supported, or its control plane or next version is unknown",
		fact: notFullyChecked, ofCluster: true,
	},
	{
		name: "AddOns", severity: Note, summary: "A minor upgrade changes no add-ons, such as network and storage plugins",
		fact: keptAddOns, ofCluster: true,
	},
}

// untested returns the row for a minor version of Kubernetes, given the first releases of Cluster API that are tested with it.
func untested(from string, releases ...string) rule {
	return rule{
		name: "UntestedClusterAPI", severity: Note, summary: "The target is outside the support matrix of the installed release of Cluster API",
		from: []string{from}, fact: oldClusterAPI, releases: releases, effect: "which is not tested with ${target}", fix: upgradeCAPI, source: supportMatrix,
	}
}
