// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Approval approves or rejects a wave of a Rollout, for the plan that its author reviewed. It is immutable; delete it to withdraw
// it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=apv,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:selectablefield:JSONPath=`.spec.rollout`
// +kubebuilder:printcolumn:name="Rollout",type=string,JSONPath=`.spec.rollout`
// +kubebuilder:printcolumn:name="Wave",type=string,JSONPath=`.spec.wave`
// +kubebuilder:printcolumn:name="Decision",type=string,JSONPath=`.spec.decision`
// +kubebuilder:printcolumn:name="Valid",type=string,JSONPath=`.status.conditions[?(@.type=="Valid")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Valid")].reason`
// +kubebuilder:printcolumn:name="By",type=string,JSONPath=`.spec.by`
// +kubebuilder:printcolumn:name="Expires",type=string,JSONPath=`.spec.expiresAt`
// +kubebuilder:printcolumn:name="Reason",type=string,JSONPath=`.spec.reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type Approval struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is immutable.
	// +required
	Spec ApprovalSpec `json:"spec"`
	// status reports whether the Approval is valid.
	// +optional
	Status ApprovalStatus `json:"status,omitempty,omitzero"`
}

// ApprovalList is a list of Approvals.
//
// +kubebuilder:object:root=true
type ApprovalList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []Approval `json:"items"`
}

// Decision is the result of a review.
// +kubebuilder:validation:Enum=Approved;Rejected
type Decision string

// Values of spec.decision.
const (
	// DecisionApproved approves the wave on behalf of the author.
	DecisionApproved Decision = "Approved"
	// DecisionRejected blocks the wave.
	DecisionRejected Decision = "Rejected"
)

// ApprovalSpec identifies the author, the wave and the plan.
//
// +kubebuilder:validation:XValidation:rule=`has(self.rollout)`,message="spec.rollout: is required, for example k8s-1-33-7c2f1",fieldPath=".rollout",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.wave)`,message="spec.wave: is required, for example canaries or early",fieldPath=".wave",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.planDigest)`,message="spec.planDigest: is required: the value of status.digest of the Rollout",fieldPath=".planDigest",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.decision)`,message="spec.decision: is required: Approved or Rejected",fieldPath=".decision",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.by)`,message="spec.by: is required: your own user name, as kubectl auth whoami prints it",fieldPath=".by",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.reason)`,message="spec.reason: is required, for example canaries checked, no alerts",fieldPath=".reason",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.rollout) == has(oldSelf.rollout) && (!has(self.rollout) || self.rollout == oldSelf.rollout) && has(self.wave) == has(oldSelf.wave) && (!has(self.wave) || self.wave == oldSelf.wave) && has(self.planDigest) == has(oldSelf.planDigest) && (!has(self.planDigest) || self.planDigest == oldSelf.planDigest) && has(self.decision) == has(oldSelf.decision) && (!has(self.decision) || self.decision == oldSelf.decision) && has(self.expiresAt) == has(oldSelf.expiresAt) && (!has(self.expiresAt) || self.expiresAt == oldSelf.expiresAt) && has(self.by) == has(oldSelf.by) && (!has(self.by) || self.by == oldSelf.by) && has(self.reason) == has(oldSelf.reason) && (!has(self.reason) || self.reason == oldSelf.reason) && has(self.reference) == has(oldSelf.reference) && (!has(self.reference) || self.reference == oldSelf.reference)`,message="an Approval cannot be changed; create another one, since the newest of each author counts, or delete this one"
type ApprovalSpec struct {
	// rollout is the name of the Rollout, in this namespace.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.rollout: must be the name of a Rollout, for example k8s-1-33-7c2f1"
	Rollout string `json:"rollout,omitempty"`
	// wave is the name of a wave of the policy, or canaries.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')`,message="spec.wave: must be the name of a wave, for example canaries or early"
	Wave string `json:"wave,omitempty"`
	// planDigest is the status.digest of the Rollout that the author reviewed. The Approval stays valid while the plan is
	// unchanged, or was only slowed down.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[A-Za-z0-9:._-]+$')`,message="spec.planDigest: must be the value of status.digest of the Rollout"
	PlanDigest string `json:"planDigest,omitempty"`
	// decision is the result of the review.
	// +optional
	Decision Decision `json:"decision,omitempty"`
	// expiresAt is when the Approval expires. Default: never.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')`,message="spec.expiresAt: must be an RFC 3339 time, for example 2026-12-01T00:00:00Z or 2026-12-01T02:00:00+01:00"
	ExpiresAt *metav1.Time `json:"expiresAt,omitempty"`
	// reason is shown to other users.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.reason: must not be empty, for example canaries checked, no alerts"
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

	// Unknown lists the paths of unknown fields found during decoding. Such an Approval does not count.
	Unknown []string `json:"-"`
}

// ApprovalStatus reports whether an Approval is valid.
type ApprovalStatus struct {
	// conditions contains Valid, which reports whether the Approval counts.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// observedDigest is the digest of the Rollout's plan while the reason is DigestChanged.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	ObservedDigest string `json:"observedDigest,omitempty"`
	// authorVerified reports whether the API server verified spec.by. Once true, it survives changes of the admission policy
	// windlass-acts, such as an upgrade of Windlass, as long as that policy stays in force.
	// +optional
	AuthorVerified *bool `json:"authorVerified,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}
