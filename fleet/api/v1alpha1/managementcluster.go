// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Engine says where the engine runs that upgrades the machines of a management cluster.
// +kubebuilder:validation:Enum=Hub;Agent;Provider
type Engine string

// Where the engine runs.
const (
	// EngineHub: in the hub. The default.
	EngineHub Engine = "Hub"
	// EngineAgent: in the management cluster, as windlass-engine.
	EngineAgent Engine = "Agent"
)

// Refresh says who refreshes a machine when the engine asks for it.
// +kubebuilder:validation:Enum=Provider;K8sd
type Refresh string

// Who refreshes a machine.
const (
	// RefreshProvider: the controllers that the management cluster already has. The default.
	RefreshProvider Refresh = "Provider"
	// RefreshK8sd: k8sd on the machine's node, which the engine asks itself.
	RefreshK8sd Refresh = "K8sd"
)

// Access says what the hub may do to a management cluster.
// +kubebuilder:validation:Enum=ReadOnly;Upgrade
type Access string

// The accesses.
const (
	// AccessReadOnly: inventory, plans and reports; nothing is written. The default.
	AccessReadOnly Access = "ReadOnly"
	// AccessUpgrade: policies may upgrade its clusters.
	AccessUpgrade Access = "Upgrade"
)

// PoliciesFromKind says which namespaces' policies may reach a management cluster.
// +kubebuilder:validation:Enum=Same;All;Selector
type PoliciesFromKind string

// PoliciesFromSame lets in only policies of the ManagementCluster's own namespace. The default.
const PoliciesFromSame PoliciesFromKind = "Same"

// ManagementCluster registers a cluster that runs Cluster API: a member.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=mc,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=3"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Engine",type=string,JSONPath=`.spec.engine`
// +kubebuilder:printcolumn:name="Refresh",type=string,JSONPath=`.spec.refresh`
// +kubebuilder:printcolumn:name="Access",type=string,JSONPath=`.spec.access`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Clusters",type=integer,JSONPath=`.status.clusters`
// +kubebuilder:printcolumn:name="Machines",type=integer,JSONPath=`.status.machines`
// +kubebuilder:printcolumn:name="Seen",type=date,JSONPath=`.status.lastProbeTime`
// +kubebuilder:printcolumn:name="Token",type=string,JSONPath=`.status.credentialExpiry`
// +kubebuilder:validation:XValidation:rule=`self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')`,message="metadata.name: must be a DNS label of at most 40 characters, for example mgmt-eu-1",fieldPath=".metadata"
type ManagementCluster struct {
	metav1.TypeMeta `json:",inline"`
	// metadata of the object.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is what people ask for.
	// +required
	Spec ManagementClusterSpec `json:"spec"`
	// status is what the hub found.
	// +optional
	Status ManagementClusterStatus `json:"status,omitempty,omitzero"`
}

// WhyReadOnly says why the hub may not upgrade the clusters of a management cluster that it can read, and what to do about
// it; empty if it may. With a ClusterAPITarget they are upgraded by replacing their machines, else in place.
func (mc *ManagementCluster) WhyReadOnly(replaced *ClusterAPITarget) string {
	ready := meta.FindStatusCondition(mc.Status.Conditions, ReadyCondition)
	switch {
	case mc.Spec.Access != AccessUpgrade:
		return "spec.access is ReadOnly; set Upgrade to have its clusters upgraded"
	case ready != nil && ready.Reason == UpgradeNotPermittedReason:
		return ready.Message
	case replaced != nil && !mc.Spec.ClusterAPI:
		return "spec.clusterAPI is not true; run windlass register for it with --cluster-api to have its machines replaced"
	}
	return ""
}

// ManagementClusterList is a list of ManagementClusters.
//
// +kubebuilder:object:root=true
type ManagementClusterList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata of the list.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items of the list.
	Items []ManagementCluster `json:"items"`
}

// RenewedTokenSecret is the name of the Secret in which the hub keeps the token that it renews (spec.renewToken).
func (mc *ManagementCluster) RenewedTokenSecret() string { return mc.Name + "-renewed-token" }

// SecretRef names a Secret of the same namespace.
type SecretRef struct {
	// name of the Secret.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// ManagementClusterSpec says how a member is reached and what may be done to it.
//
// +kubebuilder:validation:XValidation:rule=`self.engine != 'Provider' || self.refresh == 'Provider'`,message="spec.engine: Provider is deprecated and cannot be combined with refresh: K8sd; write engine: Hub",fieldPath=".engine",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.policiesFrom) || self.policiesFrom.from == 'Same'`,message="spec.policiesFrom.from: All and Selector are not supported yet; use Same",fieldPath=".policiesFrom.from",reason=FieldValueForbidden
type ManagementClusterSpec struct {
	// kubeconfigSecretRef names the Secret, of the same namespace, whose key "value" or "kubeconfig" holds the kubeconfig.
	// The Secret has the label fleet.windlass.dev/credential: "true". Exec and auth plugins are refused, proxy-url is honoured.
	// +required
	KubeconfigSecretRef SecretRef `json:"kubeconfigSecretRef"`
	// engine says where the engine runs that upgrades the machines: Hub (the default) or Agent (windlass-engine in the
	// management cluster). Provider is deprecated and means Hub with refresh: Provider.
	// +optional
	// +kubebuilder:default=Hub
	Engine Engine `json:"engine,omitempty"`
	// refresh says who refreshes a machine for the engine: Provider (the default: the controllers that the management cluster
	// already has) or K8sd (k8sd on the node, asked by the engine itself). With engine: Agent it is always k8sd.
	// +optional
	// +kubebuilder:default=Provider
	Refresh Refresh `json:"refresh,omitempty"`
	// grant is deprecated and has no effect: the engine orders the machines in every management cluster.
	// +optional
	Grant Grant `json:"grant,omitempty"`
	// renewToken lets the hub renew its ServiceAccount token when half of its lifetime has passed. The ServiceAccount needs the
	// permission to create its own tokens, so a stolen token can be renewed too. Default: false.
	// +optional
	RenewToken bool `json:"renewToken,omitempty"`
	// access says what may be done: ReadOnly (default: inventory, plans, reports) or Upgrade.
	// +optional
	// +kubebuilder:default=ReadOnly
	Access Access `json:"access,omitempty"`
	// clusterAPI allows policies with target.clusterAPI to have Cluster API replace machines there. Default: false.
	// +optional
	ClusterAPI bool `json:"clusterAPI,omitempty"`
	// namespaces of the member that are looked at; empty: all.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Namespaces []string `json:"namespaces,omitempty"`
	// maxConcurrentClusters bounds the clusters of this member that are upgraded at once, over all policies. Absent: only the
	// policies bound it; a policy can only lower it.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 10000`,message="spec.maxConcurrentClusters: must be 1 to 10000, for example 3; or leave it out"
	MaxConcurrentClusters *int32 `json:"maxConcurrentClusters,omitempty"`
	// minApprovals is how many people must at least approve a wave with clusters of this member before one of them begins,
	// whatever the policy says. Default 0: only the policies say it.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 0 && self <= 10`,message="spec.minApprovals: must be 0 to 10, for example 1"
	MinApprovals int32 `json:"minApprovals,omitempty"`
	// policiesFrom says which policies may reach this member.
	// +optional
	PoliciesFrom *PoliciesFrom `json:"policiesFrom,omitempty"`

	// Unknown are the paths of the fields that were read and that no field here has. Such a registration is inert.
	Unknown []string `json:"-"`
}

// Refresher returns what refreshes the machines. An agent always calls k8sd; a schema default cannot depend on another field.
func (s *ManagementClusterSpec) Refresher() Refresh {
	if s.Engine == EngineAgent || s.Refresh == RefreshK8sd {
		return RefreshK8sd
	}
	return RefreshProvider
}

// PoliciesFrom says which namespaces' policies may reach a member.
type PoliciesFrom struct {
	// from: Same (the default: policies of this namespace). All and Selector are not supported yet.
	// +required
	From PoliciesFromKind `json:"from"`
}

// ManagementClusterStatus is what the hub found in a member.
type ManagementClusterStatus struct {
	// conditions: Ready, Reachable, Authorized, ClusterAPIInstalled, WriteConfined, CredentialExpires.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the generation that this status is about.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// clusterID is the UID of the member's kube-system namespace. Once known it is pinned: another UID is IdentityChanged.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ClusterID string `json:"clusterID,omitempty"`
	// engine tells what the engine can do there.
	// +optional
	Engine *EngineStatus `json:"engine,omitempty"`
	// serverVersion of the member's API server, such as v1.33.1.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ServerVersion string `json:"serverVersion,omitempty"`
	// clusterAPIVersions are the versions of cluster.x-k8s.io that are served there.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=64
	ClusterAPIVersions []string `json:"clusterAPIVersions,omitempty"`
	// clusters counted in the namespaces looked at, without those that are left out.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Clusters *int32 `json:"clusters,omitempty"`
	// clustersUntil is there while the management cluster has more clusters than the hub takes up: those that were created
	// later are left out, unless they were known before.
	// +optional
	ClustersUntil *metav1.Time `json:"clustersUntil,omitempty"`
	// machinePoolsUnread means that the hub may not list MachinePools, and infers them from the worker counts of each Cluster. Run
	// windlass register again to grant the permission.
	// +optional
	MachinePoolsUnread bool `json:"machinePoolsUnread,omitempty"`
	// command is a kubectl command for the hub that fixes the problem in the condition Ready, if there is one.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Command string `json:"command,omitempty"`
	// machines of these clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Machines *int32 `json:"machines,omitempty"`
	// lastProbeTime is the last answer of the member; written on a change of state, else at most every 5 minutes (law 18).
	// +optional
	LastProbeTime *metav1.Time `json:"lastProbeTime,omitempty"`
	// silentSince is when it stopped answering; there once that is 15 minutes ago, until it answers again. An event tells each of
	// the two once.
	// +optional
	SilentSince *metav1.Time `json:"silentSince,omitempty"`
	// credentialExpiry is when the client certificate or the ServiceAccount token in the kubeconfig expires, where it says so.
	// +optional
	CredentialExpiry *metav1.Time `json:"credentialExpiry,omitempty"`

	// Unreadable names the values that were left out because they cannot be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// EngineStatus tells what the engine can do in a member.
type EngineStatus struct {
	// providerPresent: controllers that refresh machines are alive there. Without them nothing begins with refresh: Provider.
	// +optional
	ProviderPresent bool `json:"providerPresent,omitempty"`
	// agentPresent: windlass-engine is alive there. Without it nothing begins with engine: Agent.
	// +optional
	AgentPresent bool `json:"agentPresent,omitempty"`
	// drain: nodes can be drained, since the hub may read the kubeconfig Secrets of the workload clusters.
	// +optional
	Drain bool `json:"drain,omitempty"`
	// keyPrefix is the annotation prefix of an engine of storage format 1. It is absent once the management cluster is migrated and
	// its agent, if it has one, is upgraded.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	KeyPrefix string `json:"keyPrefix,omitempty"`
}
