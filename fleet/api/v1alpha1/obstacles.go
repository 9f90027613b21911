// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// MaxRemovedFlags is the longest list of RemovedFlags of a node group.
const MaxRemovedFlags = 10

// RemovedFlag is a flag, a feature gate or an admission plugin that a later Kubernetes version rejects.
type RemovedFlag struct {
	// object that sets it, as <kind>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Object string `json:"object"`
	// field of that object.
	// +required
	// +kubebuilder:validation:MaxLength=128
	Field string `json:"field"`
	// name of the flag, such as --cloud-provider, or of the feature gate. It is `<gate>=<value>` if the gate gets locked to the
	// other value, and `plugin:<name>` for an admission plugin.
	// +required
	// +kubebuilder:validation:MaxLength=128
	Name string `json:"name"`
	// removedIn is the first minor version without it, such as v1.33.
	// +required
	// +kubebuilder:validation:MaxLength=16
	RemovedIn string `json:"removedIn"`
}

// MaxClassVariables is the longest list of ClassInputs.Variables.
const MaxClassVariables = 20

// ClassInputs are the inputs from which a ClusterClass generates an object.
type ClassInputs struct {
	// variables lists the Cluster's variables that the patches of that object use.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=512
	Variables []string `json:"variables,omitempty"`
}

// MaxReportedReleases is the longest list of ClusterAPIReleases.
const MaxReportedReleases = 10

// ReportedRelease is the release of Cluster API according to one object.
type ReportedRelease struct {
	// object is its kind, namespace and name.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Object string `json:"object"`
	// release that it names, such as v1.13.2.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Release string `json:"release"`
}

// MaxClassVersions is the longest list of WorkloadClusterStatus.ClassVersions, as in Cluster API.
const MaxClassVersions = 100

// ProviderSettings are the settings of a node group that can obstruct its upgrade.
type ProviderSettings struct {
	// noSurge is true if a control plane of RKE2, Talos or Canonical Kubernetes has maxSurge: 0.
	// +optional
	NoSurge bool `json:"noSurge,omitempty"`
	// noRollingUpdate is true if a control plane of RKE2 has a rolloutStrategy without that type.
	// +optional
	NoRollingUpdate bool `json:"noRollingUpdate,omitempty"`
	// single is true if k0s runs with --single.
	// +optional
	Single bool `json:"single,omitempty"`
	// recreates is true if k0s replaces its control plane machines for a new version.
	// +optional
	Recreates bool `json:"recreates,omitempty"`
	// pinnedField is an image, an annotation or a field that takes precedence over the version.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PinnedField string `json:"pinnedField,omitempty"`
	// pinnedBy is the config or the Cluster that has pinnedField, as <kind>/<name>. It is absent if the node group itself has it.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PinnedBy string `json:"pinnedBy,omitempty"`
	// upgradeChannel selects the automatic upgrades of AKS, GKE or EKS.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	UpgradeChannel string `json:"upgradeChannel,omitempty"`
	// datastore is the datastoreType of Canonical Kubernetes.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Datastore string `json:"datastore,omitempty"`
	// etcdTag is the imageTag of kubeadm's local etcd.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	EtcdTag string `json:"etcdTag,omitempty"`
}

// UnheldPool is a MachinePool or an excluded MachineDeployment. The hub refuses a change that would reach it out of turn.
type UnheldPool struct {
	// kind of the pool.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the pool.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// entry is its name in spec.topology of the Cluster, if it is there.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Entry string `json:"entry,omitempty"`
	// version is the version of new machines.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Version string `json:"version,omitempty"`
	// machineTemplate is the name of the infrastructure template for new machines.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	MachineTemplate string `json:"machineTemplate,omitempty"`
	// excluded is true if it has the annotation fleet.windlass.dev/exclude.
	// +optional
	Excluded bool `json:"excluded,omitempty"`
	// paused is true if it has spec.paused, or the annotation cluster.x-k8s.io/paused.
	// +optional
	Paused bool `json:"paused,omitempty"`
	// deferred is true if another client has deferred its upgrade in spec.topology.
	// +optional
	Deferred bool `json:"deferred,omitempty"`
}
