// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Engine selects where the in-place upgrade engine runs.
// +kubebuilder:validation:Enum=Hub;Agent;Provider
type Engine string

// Values of spec.engine.
const (
	// EngineHub runs the engine in the hub. It is the default.
	EngineHub Engine = "Hub"
	// EngineAgent runs the engine in the management cluster, as windlass-engine.
	EngineAgent Engine = "Agent"
)

// Refresh selects the component that refreshes machines.
// +kubebuilder:validation:Enum=Provider;K8sd
type Refresh string

// Values of spec.refresh.
const (
	// RefreshProvider delegates refreshes to the Canonical Kubernetes providers. It is the default.
	RefreshProvider Refresh = "Provider"
	// RefreshK8sd makes the engine call k8sd on the machine's node.
	RefreshK8sd Refresh = "K8sd"
)

// Access is the hub's level of access to a management cluster.
// +kubebuilder:validation:Enum=ReadOnly;Upgrade
type Access string

// Values of spec.access.
const (
	// AccessReadOnly allows the inventory, plans and reports, but no writes. It is the default.
	AccessReadOnly Access = "ReadOnly"
	// AccessUpgrade allows policies to upgrade the workload clusters.
	AccessUpgrade Access = "Upgrade"
)

// PoliciesFromKind selects the namespaces whose policies may use a management cluster.
// +kubebuilder:validation:Enum=Same;All;Selector
type PoliciesFromKind string

// PoliciesFromSame allows only policies in the ManagementCluster's own namespace. It is the default.
const PoliciesFromSame PoliciesFromKind = "Same"

// ManagementCluster registers a cluster that runs Cluster API.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=mc,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Engine",type=string,JSONPath=`.spec.engine`
// +kubebuilder:printcolumn:name="Refresh",type=string,JSONPath=`.spec.refresh`
// +kubebuilder:printcolumn:name="Access",type=string,JSONPath=`.spec.access`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Clusters",type=integer,JSONPath=`.status.clusters`
// +kubebuilder:printcolumn:name="Machines",type=integer,JSONPath=`.status.machines`
// +kubebuilder:printcolumn:name="Last-Seen",type=date,JSONPath=`.status.lastProbeTime`
// +kubebuilder:printcolumn:name="Credential-Expires",type=string,JSONPath=`.status.credentialExpiry`
// +kubebuilder:validation:XValidation:rule=`self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')`,message="metadata.name: must be a DNS label of at most 40 characters, for example mgmt-eu-1",fieldPath=".metadata"
type ManagementCluster struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is the desired state.
	// +required
	Spec ManagementClusterSpec `json:"spec"`
	// status is the observed state.
	// +optional
	Status ManagementClusterStatus `json:"status,omitempty,omitzero"`
}

// WhyReadOnly returns why the hub may not upgrade the clusters of a management cluster, with the fix, or "" if it may.
func (mc *ManagementCluster) WhyReadOnly(replaced *ClusterAPITarget) string {
	ready := meta.FindStatusCondition(mc.Status.Conditions, ReadyCondition)
	switch {
	case mc.Spec.Access != AccessUpgrade:
		return "spec.access is ReadOnly; set it to Upgrade to allow upgrades"
	case ready != nil && ready.Reason == UpgradeNotPermittedReason:
		return ready.Message
	case replaced != nil && !mc.Spec.ClusterAPI:
		return "spec.clusterAPI is not true; run windlass register " + mc.Name + " -n " + mc.Namespace +
			" --member-context=… --cluster-api to allow machine replacement"
	}
	needed := slices.Clip(mc.Spec.Variables)
	for _, v := range replaced.VariableList() {
		if !slices.Contains(needed, v.Field()) {
			needed = append(needed, v.Field())
		}
	}
	if missing := needed[len(mc.Spec.Variables):]; len(missing) > 0 {
		return "spec.variables lacks " + strings.Join(missing, ", ") + "; run windlass register " + mc.Name + " -n " + mc.Namespace +
			" --member-context=… --variables=" + strings.Join(needed, ",") + " to allow that change"
	}
	return ""
}

// ManagementClusterList is a list of ManagementClusters.
//
// +kubebuilder:object:root=true
type ManagementClusterList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []ManagementCluster `json:"items"`
}

// RenewedTokenSecret is the name of the Secret in which the hub keeps the token that it renews (spec.renewToken).
func (mc *ManagementCluster) RenewedTokenSecret() string { return mc.Name + "-renewed-token" }

// HashKeySecret is the name of the Secret with which the hub seals the hashes of hidden values in machine templates.
func (mc *ManagementCluster) HashKeySecret() string { return mc.Name + "-hash-key" }

// SecretRef names a Secret of the same namespace.
type SecretRef struct {
	// name of the Secret.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
}

// ManagementClusterSpec defines the connection to a management cluster and the hub's access.
//
// +kubebuilder:validation:XValidation:rule=`self.engine != 'Provider' || self.refresh == 'Provider'`,message="spec.engine: Provider is deprecated and cannot be combined with refresh: K8sd; write engine: Hub",fieldPath=".engine",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.policiesFrom) || self.policiesFrom.from == 'Same'`,message="spec.policiesFrom.from: All and Selector are not supported yet; use Same",fieldPath=".policiesFrom.from",reason=FieldValueForbidden
type ManagementClusterSpec struct {
	// kubeconfigSecretRef names the Secret, of the same namespace, whose key "value" or "kubeconfig" holds the kubeconfig.
	// The Secret has the label fleet.windlass.dev/credential: "true". Exec and auth plugins are not allowed; proxy-url is supported.
	// +required
	KubeconfigSecretRef SecretRef `json:"kubeconfigSecretRef"`
	// engine is where the in-place upgrade engine runs: Hub (default) or Agent (windlass-engine in the management cluster). Provider
	// is deprecated and means Hub with refresh: Provider.
	// +optional
	// +kubebuilder:default=Hub
	Engine Engine `json:"engine,omitempty"`
	// refresh is the component that refreshes machines: Provider (default: the Canonical Kubernetes providers) or K8sd (the engine
	// calls k8sd). An agent always calls k8sd.
	// +optional
	// +kubebuilder:default=Provider
	Refresh Refresh `json:"refresh,omitempty"`
	// grant is deprecated and has no effect: the engine orders the machines in every management cluster.
	// +optional
	Grant Grant `json:"grant,omitempty"`
	// renewToken lets the hub renew its ServiceAccount token after an eighth of its lifetime. The ServiceAccount needs the
	// permission to create its own tokens, so a stolen token can be renewed too. Default: false.
	// +optional
	RenewToken bool `json:"renewToken,omitempty"`
	// access is ReadOnly (default: inventory, plans and reports) or Upgrade.
	// +optional
	// +kubebuilder:default=ReadOnly
	Access Access `json:"access,omitempty"`
	// clusterAPI allows policies with target.clusterAPI to have Cluster API replace machines there. Default: false.
	// +optional
	ClusterAPI bool `json:"clusterAPI,omitempty"`
	// variables are the strings in the variables of Clusters that policies may change, such as amiID or node.image.name.
	// windlass register --variables also writes them into the admission policy there. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[-A-Za-z0-9_]+([.][-A-Za-z0-9_]+){0,6}$')`,message="spec.variables: each must be the name of a variable, followed by up to six keys inside it, for example amiID or node.image.name"
	Variables []string `json:"variables,omitempty"`
	// copyTemplates are the kinds of machine templates that the hub may copy with another node image, such as VSphereMachineTemplate.
	// A kind outside the API group infrastructure.cluster.x-k8s.io is followed by a dot and its group. windlass register
	// --copy-templates also grants the permissions there. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[A-Z][A-Za-z0-9]*Template([.][-a-z0-9]+)*$')`,message="spec.copyTemplates: each must be the kind of a machine template, for example VSphereMachineTemplate"
	CopyTemplates []string `json:"copyTemplates,omitempty"`
	// webhookFields are the fields that a mutating webhook changes together with a version, such as label:example.com/release or
	// variable:RELEASE_DATA. windlass register --webhook-fields also writes them into the admission policy there. Default: none.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=128
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^(label|annotation|variable):[-A-Za-z0-9_./]+$')`,message="spec.webhookFields: each must be label:KEY, annotation:KEY or variable:NAME, for example label:example.com/release"
	WebhookFields []string `json:"webhookFields,omitempty"`
	// rollbackPatches lets the hub return a KubeadmControlPlane or a MachineDeployment to an earlier patch of its minor version, in a
	// rollback. windlass register --rollback-patches also allows that in the admission policy there. Default: false.
	// +optional
	RollbackPatches bool `json:"rollbackPatches,omitempty"`
	// guardVersions records that windlass register --guard-versions has added an admission policy, which keeps other clients from
	// returning a cluster to a version, machine template or variable that the hub has replaced. Default: false.
	// +optional
	GuardVersions bool `json:"guardVersions,omitempty"`
	// workloadAccess is the hub's level of access to workload clusters, for checks and verification: None, Read or RunJobs. Without
	// it the hub has no access either, and requires action for the clusters whose workloads a policy would check.
	// +optional
	WorkloadAccess WorkloadAccess `json:"workloadAccess,omitempty"`
	// setWorkerRelease lets the hub set the release annotation in the templates of MachineDeployments after an in-place upgrade, so
	// that new workers install that release. Default: false.
	// +optional
	SetWorkerRelease bool `json:"setWorkerRelease,omitempty"`
	// completeK8sdUpgrades lets the hub complete k8sd's Upgrade in a workload cluster whose nodes are verified, and delete
	// finished ones before a control plane refresh. It requires workloadAccess. Default: false.
	// +optional
	CompleteK8sdUpgrades bool `json:"completeK8sdUpgrades,omitempty"`
	// namespaces limits the hub to these namespaces of the management cluster. Default: all.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	Namespaces []string `json:"namespaces,omitempty"`
	// maxConcurrentClusters limits the concurrent upgrades in this management cluster, over all policies. Default: no limit.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 1 && self <= 10000`,message="spec.maxConcurrentClusters: must be 1 to 10000, for example 3; or omit it"
	MaxConcurrentClusters *int32 `json:"maxConcurrentClusters,omitempty"`
	// minApprovals is the minimum number of approvals for each wave with a cluster of this management cluster, regardless of the
	// policy. Default 0.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 0 && self <= 10`,message="spec.minApprovals: must be 0 to 10, for example 1"
	MinApprovals int32 `json:"minApprovals,omitempty"`
	// policiesFrom selects the policies that may use this management cluster.
	// +optional
	PoliciesFrom *PoliciesFrom `json:"policiesFrom,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding. Such a registration is inert.
	Unknown []string `json:"-"`
}

// Refresher returns the component that refreshes machines. An agent always calls k8sd; a schema default cannot depend on
// another field.
func (s *ManagementClusterSpec) Refresher() Refresh {
	if s.Engine == EngineAgent || s.Refresh == RefreshK8sd {
		return RefreshK8sd
	}
	return RefreshProvider
}

// PoliciesFrom selects the namespaces whose policies may use a management cluster.
type PoliciesFrom struct {
	// from must be Same (default), which allows the policies of this namespace. All and Selector are not supported yet.
	// +required
	From PoliciesFromKind `json:"from"`
}

// ManagementClusterStatus is the observed state of a management cluster.
type ManagementClusterStatus struct {
	// conditions contains Ready, Reachable, Authorized, ClusterAPIInstalled, WriteConfined and CredentialExpires.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// clusterID is the UID of its kube-system namespace. A different UID is later reported as IdentityChanged.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ClusterID string `json:"clusterID,omitempty"`
	// engine reports which in-place upgrade features are available.
	// +optional
	Engine *EngineStatus `json:"engine,omitempty"`
	// serverVersion is the version of its API server, such as v1.36.1.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ServerVersion string `json:"serverVersion,omitempty"`
	// clusterAPIVersions are the versions of cluster.x-k8s.io that are served there.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=64
	ClusterAPIVersions []string `json:"clusterAPIVersions,omitempty"`
	// clusterAPIRelease is the installed release of Cluster API, such as v1.13.2. It is absent if the hub cannot read it.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ClusterAPIRelease string `json:"clusterAPIRelease,omitempty"`
	// clusterAPIReleases lists the sources of clusterAPIRelease if they disagree.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	ClusterAPIReleases []ReportedRelease `json:"clusterAPIReleases,omitempty"`
	// fingerprints are hashes of its endpoint and of the provider IDs of some Nodes. A WorkloadCluster with one of them is this cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=21
	// +kubebuilder:validation:items:MaxLength=16
	Fingerprints []string `json:"fingerprints,omitempty"`
	// clusters counts the clusters that the hub manages there.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Clusters *int32 `json:"clusters,omitempty"`
	// clustersUntil is set while there are more clusters than the hub accepts. Clusters that were created later are ignored, unless
	// they were already known.
	// +optional
	ClustersUntil *metav1.Time `json:"clustersUntil,omitempty"`
	// forbiddenNamespaces are the entries of spec.namespaces that the hub may not read, while it can read the others. Their clusters are
	// unreachable.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=63
	ForbiddenNamespaces []string `json:"forbiddenNamespaces,omitempty"`
	// machinePoolsUnread means that the hub may not list MachinePools, and infers them from the worker counts of each Cluster. Run
	// windlass register again to grant the permission.
	// +optional
	MachinePoolsUnread bool `json:"machinePoolsUnread,omitempty"`
	// guardOutdated means that spec.guardVersions is set, but the admission policy there lacks rules of this release. Run windlass
	// register again to update it.
	// +optional
	GuardOutdated bool `json:"guardOutdated,omitempty"`
	// command is a kubectl command for the hub that fixes the problem in the condition Ready, if there is one.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Command string `json:"command,omitempty"`
	// machines counts the machines of the managed clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Machines *int32 `json:"machines,omitempty"`
	// lastProbeTime is the last response. It is updated when the state changes, and otherwise at most every 5 minutes.
	// +optional
	LastProbeTime *metav1.Time `json:"lastProbeTime,omitempty"`
	// silentSince is when it became unreachable. It is set after 15 minutes.
	// +optional
	SilentSince *metav1.Time `json:"silentSince,omitempty"`
	// credentialExpiry is when the client certificate or ServiceAccount token expires, if that is known.
	// +optional
	CredentialExpiry *metav1.Time `json:"credentialExpiry,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// EngineStatus reports which in-place upgrade features are available in a management cluster.
type EngineStatus struct {
	// providerPresent is true if the Canonical Kubernetes providers are running, which refresh: Provider requires.
	// +optional
	ProviderPresent bool `json:"providerPresent,omitempty"`
	// agentPresent is true if windlass-engine is running, which engine: Agent requires.
	// +optional
	AgentPresent bool `json:"agentPresent,omitempty"`
	// agentLacksBatches is true if windlass-engine is too old for this hub. No cluster is upgraded in place until you register again.
	// +optional
	AgentLacksBatches bool `json:"agentLacksBatches,omitempty"`
	// drain is true if nodes can be drained, because the hub may read the kubeconfig Secrets of the workload clusters.
	// +optional
	Drain bool `json:"drain,omitempty"`
	// keyPrefix is the annotation prefix of an engine of storage format 1. It is absent once the management cluster is migrated and
	// its agent, if it has one, is upgraded.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	KeyPrefix string `json:"keyPrefix,omitempty"`
}
