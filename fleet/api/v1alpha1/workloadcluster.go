// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// WorkloadCluster is the observed state of a Cluster. Only the hub writes it, in the namespace of the ManagementCluster.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=wc,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:selectablefield:JSONPath=`.spec.managementCluster`
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.status.path`
// +kubebuilder:printcolumn:name="Kubelets",type=string,JSONPath=`.status.kubelets`
// +kubebuilder:printcolumn:name="New-Machines",type=string,JSONPath=`.status.template`
// +kubebuilder:printcolumn:name="Machines",type=integer,JSONPath=`.status.machines`
// +kubebuilder:printcolumn:name="Healthy",type=string,JSONPath=`.status.conditions[?(@.type=="Healthy")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Healthy")].reason`
// +kubebuilder:printcolumn:name="Since",type=date,JSONPath=`.status.conditions[?(@.type=="Healthy")].lastTransitionTime`
// +kubebuilder:printcolumn:name="Paused",type=string,JSONPath=`.status.conditions[?(@.type=="Paused")].status`
// +kubebuilder:printcolumn:name="Claimed-By",type=string,JSONPath=`.status.claimedBy`
// +kubebuilder:printcolumn:name="Last-Seen",type=date,JSONPath=`.status.observedTime`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Healthy")].message`,priority=1
type WorkloadCluster struct {
	metav1.TypeMeta `json:",inline"`
	// metadata has the labels of the Cluster, except those of deployment tools.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is the cluster's identity; it never changes.
	// +required
	Spec WorkloadClusterSpec `json:"spec"`
	// status is the observed state.
	// +optional
	Status WorkloadClusterStatus `json:"status,omitempty,omitzero"`
}

// WorkloadClusterList is a list of WorkloadClusters.
//
// +kubebuilder:object:root=true
type WorkloadClusterList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []WorkloadCluster `json:"items"`
}

// WorkloadClusterSpec identifies a workload cluster.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a WorkloadCluster's spec is its identity and is immutable; a Cluster with another UID is another WorkloadCluster"
type WorkloadClusterSpec struct {
	// managementCluster is the name of the ManagementCluster, in the same namespace.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=40
	ManagementCluster string `json:"managementCluster"`
	// cluster is the Cluster in that management cluster.
	// +required
	Cluster ObjectRef `json:"cluster"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// +structType=atomic

// WorkloadClusterStatus is the observed state of a workload cluster. It is atomic, which keeps managedFields small.
type WorkloadClusterStatus struct {
	// conditions contains Healthy, Paused, APIReached and ExternalChange.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedTime is when this status last changed.
	// +optional
	ObservedTime *metav1.Time `json:"observedTime,omitempty"`
	// joinedUpTo is when the newest machine was created, as of the last time that the cluster was healthy. Only later ones can be joining.
	// +optional
	JoinedUpTo *metav1.Time `json:"joinedUpTo,omitempty"`
	// path is <management cluster>/<namespace>/<name>.
	// +optional
	// +kubebuilder:validation:MaxLength=360
	Path string `json:"path,omitempty"`
	// controlPlane is the observed state of the control plane.
	// +optional
	ControlPlane *OwnerStatus `json:"controlPlane,omitempty"`
	// pools lists up to 100 worker node groups.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=100
	Pools []OwnerStatus `json:"pools,omitempty"`
	// unheldPools lists up to 100 pools that the hub cannot pause during an upgrade: MachinePools, and excluded pools.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	UnheldPools []UnheldPool `json:"unheldPools,omitempty"`
	// machines counts the machines of the cluster.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Machines int32 `json:"machines,omitempty"`
	// kubelets are the versions that run, most first, such as "v1.36.9" or "v1.36.9 (5), v1.36.4 (1)".
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Kubelets string `json:"kubelets,omitempty"`
	// template is the version of new machines, if it differs from that of the current ones. An in-place upgrade does not change the
	// template.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Template string `json:"template,omitempty"`
	// claimedBy is the rollout that holds the claim, such as "rollout fleet/k8s-cd13f of hub hub-1".
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ClaimedBy string `json:"claimedBy,omitempty"`
	// unsupported explains why the cluster cannot be upgraded, such as machines without a known node group.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Unsupported string `json:"unsupported,omitempty"`
	// notInPlace explains why the cluster can only be upgraded by replacing its machines. It is absent if in-place upgrades are
	// possible.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	NotInPlace string `json:"notInPlace,omitempty"`
	// openUpgrade is the name of an Upgrade of k8sd that has not finished. It is read only with workload access.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	OpenUpgrade string `json:"openUpgrade,omitempty"`
	// undoneRefresh is set while k8sd may not run its controllers on a control plane machine, because snapd has undone a refresh.
	// +optional
	UndoneRefresh *UndoneRefresh `json:"undoneRefresh,omitempty"`
	// holds are the objects of the cluster on which Windlass keeps Cluster API from replacing machines.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	Holds []Hold `json:"holds,omitempty"`
	// shortPools are the held MachineDeployments that have fewer machines than replicas, also during an upgrade.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	ShortPools []ShortPool `json:"shortPools,omitempty"`
	// gitOpsManager is the field manager of a GitOps tool that owns a version field of the cluster, and may revert an upgrade.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	GitOpsManager string `json:"gitOpsManager,omitempty"`
	// gitOps describes the tool that applies the Cluster, if its labels or annotations name one.
	// +optional
	GitOps *GitOpsStatus `json:"gitOps,omitempty"`
	// declaredBy is the client whose files declare the version of the cluster, according to field managers and owner references.
	// +optional
	DeclaredBy *Declarer `json:"declaredBy,omitempty"`
	// verified is the result of the last verified upgrade by replacement, and whether another client has undone it.
	// +optional
	Verified *VerifiedUpgrade `json:"verified,omitempty"`
	// fingerprints are hashes of its endpoint and of the provider IDs of some machines. A ManagementCluster with one of them is this cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=21
	// +kubebuilder:validation:items:MaxLength=16
	Fingerprints []string `json:"fingerprints,omitempty"`
	// runsManagementCluster is the ManagementCluster that this cluster is, according to the annotation of its Cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	RunsManagementCluster string `json:"runsManagementCluster,omitempty"`
	// runsHub is true if the hub runs in this cluster.
	// +optional
	RunsHub bool `json:"runsHub,omitempty"`
	// contact is the team or person to contact about the cluster, from the annotation fleet.windlass.dev/contact. It is plain text.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Contact string `json:"contact,omitempty"`
	// timeZone is from the annotation of the Cluster, or else of its ManagementCluster. Calendars with timeZoneFrom use it.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`
	// deferUntil is the time until which the cluster owner defers upgrades.
	// +optional
	DeferUntil *metav1.Time `json:"deferUntil,omitempty"`
	// deferReason is the cluster owner's reason.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	DeferReason string `json:"deferReason,omitempty"`
	// hold is the cluster owner's reason for holding upgrades, if there is a hold.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Hold string `json:"hold,omitempty"`
	// clusterClass is the name of the cluster's ClusterClass, if it has one.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ClusterClass string `json:"clusterClass,omitempty"`
	// classVersions are the kubernetesVersions of that ClusterClass, from the current one on. They are absent if it admits any version.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	ClassVersions []string `json:"classVersions,omitempty"`
	// classReadsAnnotations is true if a patch of that ClusterClass reads the annotations of the Cluster. It is absent if that is
	// unknown, because the class was not read or has an external patch.
	// +optional
	ClassReadsAnnotations *bool `json:"classReadsAnnotations,omitempty"`
	// variables are the strings in the variables and overrides of the Cluster that its ManagementCluster allows to change, and
	// the plain names that look like a node image. Others are omitted, because they may be secret.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Variables []ClusterVariable `json:"variables,omitempty"`
	// previousValues are the values of the variables before the hub changed them, as FIELD=VALUE, until the machines are replaced. They are
	// from an annotation of the Cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	// +kubebuilder:validation:items:MaxLength=512
	PreviousValues []string `json:"previousValues,omitempty"`
	// failedArtifacts are read from the annotation windlass.dev/failed-artifacts of the Cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	FailedArtifacts []FailedArtifact `json:"failedArtifacts,omitempty"`
	// minorUpgrade is the annotation windlass.dev/minor-upgrade of the Cluster.
	// +optional
	MinorUpgrade MinorUpgradeRecord `json:"minorUpgrade,omitempty,omitzero"`
	// singleControlPlaneAllowed is true if the cluster owner accepts API downtime during an upgrade.
	// +optional
	SingleControlPlaneAllowed bool `json:"singleControlPlaneAllowed,omitempty"`
	// changing is true while Cluster API replaces outdated machines, whoever has started that, and has made progress in the last 30 minutes.
	// +optional
	Changing bool `json:"changing,omitempty"`
	// deleting is true while the Cluster is being deleted.
	// +optional
	Deleting bool `json:"deleting,omitempty"`
	// replaceImage is the value of the annotation fleet.windlass.dev/replace-image.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ReplaceImage string `json:"replaceImage,omitempty"`
	// durations are the measured times of in-place machine upgrades, by role.
	// +optional
	// +listType=map
	// +listMapKey=role
	// +kubebuilder:validation:MaxItems=2
	Durations []RoleDuration `json:"durations,omitempty"`
	// replacements are the measured times of machine replacements, by role.
	// +optional
	// +listType=map
	// +listMapKey=role
	// +kubebuilder:validation:MaxItems=2
	Replacements []RoleDuration `json:"replacements,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// Hold is a MachineDeployment that Windlass has paused, or a Cluster in whose topology it has deferred the upgrade of pools.
type Hold struct {
	// apiVersion of the object.
	// +required
	// +kubebuilder:validation:Enum=cluster.x-k8s.io/v1beta1;cluster.x-k8s.io/v1beta2
	APIVersion string `json:"apiVersion"`
	// kind of the object.
	// +required
	// +kubebuilder:validation:Enum=Cluster;MachineDeployment
	Kind string `json:"kind"`
	// name of the object, in the namespace of the cluster.
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9][-a-z0-9.]*$`
	Name string `json:"name"`
	// pendingCommit is true if the hold waits for a commit that a GitOps tool has not applied.
	// +optional
	PendingCommit bool `json:"pendingCommit,omitempty"`
}

// ShortPool is a MachineDeployment that lacks working machines while Windlass holds it.
type ShortPool struct {
	// name of the MachineDeployment.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// missing counts the replicas without a Machine.
	// +required
	// +kubebuilder:validation:Minimum=0
	Missing int32 `json:"missing"`
	// unready counts the Machines whose Node is not ready.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Unready int32 `json:"unready,omitempty"`
	// since is when it was first seen both held and short.
	// +required
	Since metav1.Time `json:"since"`
	// holds are its pause, its deferral, or both.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	Holds []Hold `json:"holds"`
}

// HoldFieldManager owns the fields of holds and nothing else, so an empty server-side apply by it releases them.
const HoldFieldManager = "windlass-hub-hold"

// RoleDuration is how long machines of a role took in a cluster.
type RoleDuration struct {
	// role of the machines.
	// +required
	Role OwnerRole `json:"role"`
	// p90 is the 90th percentile of the recent durations.
	// +optional
	P90 metav1.Duration `json:"p90,omitempty,omitzero"`
	// samples counts the machines that were measured so far.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Samples int32 `json:"samples,omitempty"`
	// measuredAt is when the machine that was measured last ended.
	// +optional
	MeasuredAt *metav1.Time `json:"measuredAt,omitempty"`
	// recent lists the last 20 durations in seconds, the newest last.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:Minimum=0
	Recent []int32 `json:"recent,omitempty"`
}

// OwnerStatus is the observed state of a control plane, MachineDeployment or MachinePool.
type OwnerStatus struct {
	// kind of the node group.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the node group.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// replicas is the desired number of machines.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Replicas int32 `json:"replicas,omitempty"`
	// ready replicas.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Ready int32 `json:"ready,omitempty"`
	// emptySince is set while a pool is scaled to zero, and afterwards until all its machines are ready.
	// +optional
	EmptySince *metav1.Time `json:"emptySince,omitempty"`
	// refilledAt is when that last ended.
	// +optional
	RefilledAt *metav1.Time `json:"refilledAt,omitempty"`
	// topologyName is the name of a pool in spec.topology of its Cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	TopologyName string `json:"topologyName,omitempty"`
	// version is the version of new machines.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`
	// outdated counts the machines that Cluster API is going to replace, for example because only the build of their version is older.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Outdated int32 `json:"outdated,omitempty"`
	// machineTemplate is the name of the infrastructure template for new machines.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	MachineTemplate string `json:"machineTemplate,omitempty"`
	// kubeletSource is where its new machines get their kubelet. A hosted control plane has none.
	// +optional
	KubeletSource *KubeletSource `json:"kubeletSource,omitempty"`
	// snap describes the k8s snap of its current and new machines, for Canonical Kubernetes.
	// +optional
	Snap *SnapStatus `json:"snap,omitempty"`
	// previousTemplate is the template that a MachineDeployment shared with the others before an unfinished upgrade changed it.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PreviousTemplate string `json:"previousTemplate,omitempty"`
	// hosted is true for a control plane without Nodes. It counts as one machine, with the version that its provider reports.
	// +optional
	Hosted bool `json:"hosted,omitempty"`
	// onDelete is true if its rollout strategy replaces only machines that are deleted.
	// +optional
	OnDelete bool `json:"onDelete,omitempty"`
	// pausedBy is the field or annotation with which another client has paused it, or has deferred its upgrade.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PausedBy string `json:"pausedBy,omitempty"`
	// pausedMachine is the name of its first Machine that is paused.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	PausedMachine string `json:"pausedMachine,omitempty"`
	// restartsInPlace is true for a control plane of one or two machines that its provider upgrades without a surge, which costs the quorum.
	// +optional
	RestartsInPlace bool `json:"restartsInPlace,omitempty"`

	// pinned is a field that takes precedence over the version, or conflicts with it. Workers have settings.pinnedField instead.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Pinned string `json:"pinned,omitempty"`
	// pinnedKind is no longer set. settings.pinnedBy names the object.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	PinnedKind string `json:"pinnedKind,omitempty"`
	// removedFlags are the flags, feature gates and admission plugins in its configuration that a later version rejects, the earliest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	RemovedFlags []RemovedFlag `json:"removedFlags,omitempty"`
	// flagsUnread is true if its kubeadm configuration could not be read.
	// +optional
	FlagsUnread bool `json:"flagsUnread,omitempty"`
	// settings are the fields of its provider that can obstruct an upgrade.
	// +optional
	Settings ProviderSettings `json:"settings,omitzero"`
	// flagsFromClass is set if it has removedFlags or an etcdTag from a ClusterClass that generates them regardless of the version.
	// +optional
	FlagsFromClass *ClassInputs `json:"flagsFromClass,omitempty"`
	// uncheckedBootstrap is the kind of its bootstrap configuration, if Windlass does not read the flags of that kind.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	UncheckedBootstrap string `json:"uncheckedBootstrap,omitempty"`
	// systems are the operating systems and kernels of its nodes, if they run Talos or can be upgraded in place.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=512
	Systems []string `json:"systems,omitempty"`
	// certificatesExpire is the earliest status.certificatesExpiryDate of its Machines, unless it renews them by itself.
	// +optional
	CertificatesExpire *metav1.Time `json:"certificatesExpire,omitempty"`
	// drainTimeoutSeconds is the longest nodeDrainTimeoutSeconds of its Machines.
	// +optional
	// +kubebuilder:validation:Minimum=0
	DrainTimeoutSeconds int64 `json:"drainTimeoutSeconds,omitempty"`
	// byRelease counts machines by the target that they were last refreshed to, most first, at most 20.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=20
	ByRelease []VersionCount `json:"byRelease,omitempty"`
	// byKubelet counts machines by kubelet version, most first, at most 20.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=20
	ByKubelet []VersionCount `json:"byKubelet,omitempty"`
	// byArchitecture counts machines by architecture, most first, at most 20.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=20
	ByArchitecture []VersionCount `json:"byArchitecture,omitempty"`
}

// Path returns <management cluster>/<namespace>/<name>.
func (w *WorkloadCluster) Path() string { return ClusterPath(w.Spec.ManagementCluster, w.Spec.Cluster) }

// NeverReached reports whether the hub has tried to read the API of the cluster, and has always failed.
func (w *WorkloadCluster) NeverReached() bool {
	return meta.IsStatusConditionFalse(w.Status.Conditions, APIReachedCondition)
}

// ClusterPath returns <management cluster>/<namespace>/<name>.
func ClusterPath(managementCluster string, cluster ObjectRef) string {
	return managementCluster + "/" + cluster.Namespace + "/" + cluster.Name
}

// DistributionLabel of a WorkloadCluster is the name of its control plane provider in lower case, such as kubeadm, rke2 or eks.
const DistributionLabel = "fleet.windlass.dev/distribution"

// ClusterClassLabel of a WorkloadCluster is the name of its ClusterClass, cut to 63 characters. It is absent without one.
const ClusterClassLabel = "fleet.windlass.dev/cluster-class"
