// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Freeze stops the upgrades that it covers until it expires or is deleted. A Freeze in the hub's own namespace covers all
// namespaces.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=fz,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Active",type=string,JSONPath=`.status.conditions[?(@.type=="Active")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Active")].reason`
// +kubebuilder:printcolumn:name="Effect",type=string,JSONPath=`.status.effect`
// +kubebuilder:printcolumn:name="Scope",type=string,JSONPath=`.status.scope`
// +kubebuilder:printcolumn:name="Clusters",type=integer,JSONPath=`.status.clusters`
// +kubebuilder:printcolumn:name="By",type=string,JSONPath=`.spec.by`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.spec.reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Start",type=string,JSONPath=`.spec.from`
// +kubebuilder:printcolumn:name="End",type=string,JSONPath=`.spec.until`
type Freeze struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is immutable, except for from, until, reason and liftedBy.
	// +required
	Spec FreezeSpec `json:"spec"`
	// status reports whether the Freeze is active.
	// +optional
	Status FreezeStatus `json:"status,omitempty,omitzero"`
}

// FreezeList is a list of Freezes.
//
// +kubebuilder:object:root=true
type FreezeList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []Freeze `json:"items"`
}

// FreezeEffect selects whether a Freeze stops machines or only new clusters.
// +kubebuilder:validation:Enum=NoNewMachines;NoNewClusters
type FreezeEffect string

// Values of spec.effect.
const (
	// FreezeNoNewMachines lets machines in progress finish, and starts no other. It is the default.
	FreezeNoNewMachines FreezeEffect = "NoNewMachines"
	// FreezeNoNewClusters lets clusters in progress finish, and starts no other.
	FreezeNoNewClusters FreezeEffect = "NoNewClusters"
)

// FreezeSpec is the scope, time and reason of a Freeze.
//
// +kubebuilder:validation:XValidation:rule=`has(self.scope)`,message="spec.scope: is required, for example {all: true}, {policies: [k8s-1-33]} or {clusters: [mgmt-a/shop/eu-1]}",fieldPath=".scope",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.by)`,message="spec.by: is required: your own user name, as kubectl auth whoami prints it",fieldPath=".by",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.reason)`,message="spec.reason: is required, for example Christmas holidays",fieldPath=".reason",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.from) || !has(self.until) || !self.from.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') || !self.until.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$') || timestamp(self.from) < timestamp(self.until)`,message="spec.until: must be later than from",fieldPath=".until"
// +kubebuilder:validation:XValidation:rule=`has(self.scope) == has(oldSelf.scope) && (!has(self.scope) || self.scope == oldSelf.scope) && has(self.effect) == has(oldSelf.effect) && (!has(self.effect) || self.effect == oldSelf.effect) && has(self.by) == has(oldSelf.by) && (!has(self.by) || self.by == oldSelf.by) && has(self.reference) == has(oldSelf.reference) && (!has(self.reference) || self.reference == oldSelf.reference)`,message="only from, until, reason and liftedBy of a Freeze can be changed; for anything else create another Freeze and delete this one"
type FreezeSpec struct {
	// scope selects the clusters.
	// +optional
	Scope FreezeScope `json:"scope,omitempty,omitzero"`
	// effect is NoNewMachines (default: only machines in progress finish) or NoNewClusters (clusters in progress finish).
	// +optional
	Effect FreezeEffect `json:"effect,omitempty"`
	// from is the start time. Default: immediately.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')`,message="spec.from: must be an RFC 3339 time, for example 2026-12-18T16:00:00Z or 2026-12-01T02:00:00+01:00"
	From *metav1.Time `json:"from,omitempty"`
	// until is the end time. Without it, the Freeze lasts until it is lifted or deleted.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')`,message="spec.until: must be an RFC 3339 time, for example 2027-01-07T06:00:00Z or 2026-12-01T02:00:00+01:00"
	Until *metav1.Time `json:"until,omitempty"`
	// reason is shown to other users.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.reason: must not be empty, for example Christmas holidays"
	Reason string `json:"reason,omitempty"`
	// by is the author, and must be the user name of the caller.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.by: must be your own user name, as kubectl auth whoami prints it"
	By string `json:"by,omitempty"`
	// reference identifies a related change request, commit or incident.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.reference: must not be empty, for example CHG0042; or omit it"
	Reference string `json:"reference,omitempty"`
	// liftedBy is the user who ended the Freeze early, and must be the caller. Other users than its author need the RBAC verb lift on
	// freezes.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.liftedBy: must be your own user name, as kubectl auth whoami prints it; or omit it"
	LiftedBy string `json:"liftedBy,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding.
	Unknown []string `json:"-"`
}

// FreezeScope selects clusters. Exactly one field must be set.
//
// +kubebuilder:validation:XValidation:rule=`[has(self.all), has(self.policies), has(self.clusters), has(self.selector), has(self.managementClusters)].filter(given, given).size() == 1`,message="spec.scope: exactly one of all, policies, clusters, selector and managementClusters is required, for example {all: true} or {policies: [k8s-1-33]}"
// +kubebuilder:validation:XValidation:rule=`!has(self.selector) || (has(self.selector.matchLabels) && size(self.selector.matchLabels) > 0) || (has(self.selector.matchExpressions) && size(self.selector.matchExpressions) > 0)`,message="spec.scope.selector: must not be empty, for example matchLabels: {tier: prod}; to select every cluster, write all: true instead",fieldPath=".selector"
type FreezeScope struct {
	// all selects every cluster.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self`,message="spec.scope.all: can only be true; otherwise omit it"
	All *bool `json:"all,omitempty"`
	// policies selects the rollouts of these policies.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.scope.policies: must not be empty, for example [k8s-1-33]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.scope.policies: each must be the name of a RolloutPolicy, for example k8s-1-33"
	Policies []string `json:"policies,omitempty"`
	// clusters selects clusters by <management cluster>/<namespace>/<name>.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=500
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.scope.clusters: must not be empty, for example [mgmt-a/shop/eu-1]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="spec.scope.clusters: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	Clusters []string `json:"clusters,omitempty"`
	// selector selects WorkloadClusters by label.
	// +optional
	Selector *metav1.LabelSelector `json:"selector,omitempty"`
	// managementClusters selects all clusters of these management clusters.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.scope.managementClusters: must not be empty, for example [mgmt-a]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="spec.scope.managementClusters: each must be the name of a ManagementCluster, for example mgmt-a"
	ManagementClusters []string `json:"managementClusters,omitempty"`
}

// FreezeStatus reports whether a Freeze is active.
type FreezeStatus struct {
	// conditions contains Active, and Holding, which is True once no further machine of the covered clusters can start.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// effect is spec.effect with its default applied.
	// +optional
	Effect FreezeEffect `json:"effect,omitempty"`
	// scope summarizes the scope, such as "policies k8s-1-33".
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Scope string `json:"scope,omitempty"`
	// clusters counts the clusters that the Freeze currently covers.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Clusters *int32 `json:"clusters,omitempty"`
	// notHolding lists up to 20 clusters in which machines may still start although the Freeze is in force, as with an open proposal.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	NotHolding []FailingCluster `json:"notHolding,omitempty"`
	// until is the next start or end as an RFC 3339 time, or "act" if the Freeze has no end.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Until string `json:"until,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// MaxNotHolding is the maximum length of FreezeStatus.NotHolding.
const MaxNotHolding = 20
