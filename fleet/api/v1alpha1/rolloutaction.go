// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// RolloutAction is a request to a Rollout, such as to retry or skip clusters. The hub carries it out once and reports the result
// in the status. Expedite is a request to a RolloutPolicy instead, and applies until it expires or is deleted.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=ra,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:selectablefield:JSONPath=`.spec.rollout`
// +kubebuilder:printcolumn:name="Rollout",type=string,JSONPath=`.spec.rollout`
// +kubebuilder:printcolumn:name="Verb",type=string,JSONPath=`.spec.verb`
// +kubebuilder:printcolumn:name="Result",type=string,JSONPath=`.status.result`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.message`
// +kubebuilder:printcolumn:name="By",type=string,JSONPath=`.spec.by`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type RolloutAction struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is immutable.
	// +required
	Spec RolloutActionSpec `json:"spec"`
	// status is the result. It is absent until the action is carried out.
	// +optional
	Status RolloutActionStatus `json:"status,omitempty,omitzero"`
}

// RolloutActionList is a list of RolloutActions.
//
// +kubebuilder:object:root=true
type RolloutActionList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []RolloutAction `json:"items"`
}

// Verb is the type of an action.
type Verb string

// Values of spec.verb.
const (
	// VerbRetry retries failed clusters, with new attempts.
	VerbRetry Verb = "Retry"
	// VerbSkip skips clusters. The rollout no longer waits for them, and their failures no longer count.
	VerbSkip Verb = "Skip"
	// VerbResume continues a halted rollout.
	VerbResume Verb = "Resume"
	// VerbCancel ends a rollout.
	VerbCancel Verb = "Cancel"
	// VerbPromote ends the current soak.
	VerbPromote Verb = "Promote"
	// VerbRestart creates a new Rollout of the same target, after the last one has ended.
	VerbRestart Verb = "Restart"
	// VerbUpgradeNow upgrades clusters next, regardless of their wave.
	VerbUpgradeNow Verb = "UpgradeNow"
	// VerbRollback undoes the last upgrade of one cluster, in a Rollout of its own.
	VerbRollback Verb = "Rollback"
	// VerbExpedite waives minAge and shortens the soaks for some releases of a policy.
	VerbExpedite Verb = "Expedite"
)

// Bypass is a restriction that UpgradeNow can ignore.
// +kubebuilder:validation:Enum=Calendar;Freeze;Deferral;Checks;Health;Obstacles
type Bypass string

// Values of spec.bypass.
const (
	// BypassCalendar lets machines start outside maintenance windows.
	BypassCalendar Bypass = "Calendar"
	// BypassFreeze lets machines start during Freezes.
	BypassFreeze Bypass = "Freeze"
	// BypassDeferral ignores the cluster owner's deferral.
	BypassDeferral Bypass = "Deferral"
	// BypassChecks skips the checks before the wave, and before and after the cluster.
	BypassChecks Bypass = "Checks"
	// BypassHealth starts a cluster despite unhealthy machines, unless etcd could lose its quorum.
	BypassHealth Bypass = "Health"
	// BypassObstacles starts a cluster although its upgrade is known to fail.
	BypassObstacles Bypass = "Obstacles"
)

// RolloutActionSpec is a request and its author.
//
// +kubebuilder:validation:XValidation:rule=`has(self.rollout) || has(self.verb) && self.verb == 'Expedite'`,message="spec.rollout: is required, for example k8s-1-33-7c2f1",fieldPath=".rollout",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.verb)`,message="spec.verb: is required: Retry, Skip, Resume, Cancel, Promote, Restart, UpgradeNow, Rollback or Expedite",fieldPath=".verb",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.by)`,message="spec.by: is required: your own user name, as kubectl auth whoami prints it",fieldPath=".by",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`has(self.reason)`,message="spec.reason: is required, for example disk replaced",fieldPath=".reason",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || !(self.verb in ['Retry', 'Skip', 'UpgradeNow']) || has(self.clusters)`,message="spec.clusters: is required with Retry, Skip and UpgradeNow, for example [mgmt-a/shop/eu-1]",fieldPath=".clusters",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb != 'Rollback' || has(self.clusters) && size(self.clusters) == 1`,message="spec.clusters: must be one cluster with Rollback, for example [mgmt-a/shop/eu-1]",fieldPath=".clusters"
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb in ['Retry', 'Skip', 'UpgradeNow', 'Rollback'] || !has(self.clusters)`,message="spec.clusters: can only be set with Retry, Skip, UpgradeNow and Rollback: other verbs apply to the whole rollout",fieldPath=".clusters",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb in ['UpgradeNow', 'Expedite'] || !has(self.until)`,message="spec.until: can only be set with UpgradeNow and Expedite",fieldPath=".until",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb in ['UpgradeNow', 'Expedite'] || !has(self.bypass)`,message="spec.bypass: can only be set with UpgradeNow and Expedite",fieldPath=".bypass",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb in ['Promote', 'Skip', 'UpgradeNow'] || !has(self.countAsVerified)`,message="spec.countAsVerified: can only be set with Promote, Skip and UpgradeNow",fieldPath=".countAsVerified",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || (self.verb == 'Expedite') == has(self.policy)`,message="spec.policy: is required with Expedite, for example production, and cannot be set with other verbs",fieldPath=".policy"
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || (self.verb == 'Expedite') == has(self.releases)`,message="spec.releases: is required with Expedite, for example [v1.36.5], and cannot be set with other verbs",fieldPath=".releases"
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || (self.verb == 'Expedite') == has(self.soak)`,message="spec.soak: is required with Expedite, for example 30m, and cannot be set with other verbs",fieldPath=".soak"
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb != 'Expedite' || has(self.until)`,message="spec.until: is required with Expedite, for example 2026-12-01T06:00:00Z",fieldPath=".until",reason=FieldValueRequired
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb != 'Expedite' || !has(self.rollout)`,message="spec.rollout: cannot be set with Expedite; set spec.policy",fieldPath=".rollout",reason=FieldValueForbidden
// +kubebuilder:validation:XValidation:rule=`!has(self.verb) || self.verb != 'Expedite' || !has(self.bypass) || self.bypass.all(b, b == 'Calendar')`,message="spec.bypass: can only be [Calendar] with Expedite",fieldPath=".bypass"
// +kubebuilder:validation:XValidation:rule=`(has(self.countAsVerified) && self.countAsVerified) == (has(oldSelf.countAsVerified) && oldSelf.countAsVerified) && has(self.rollout) == has(oldSelf.rollout) && (!has(self.rollout) || self.rollout == oldSelf.rollout) && has(self.verb) == has(oldSelf.verb) && (!has(self.verb) || self.verb == oldSelf.verb) && has(self.clusters) == has(oldSelf.clusters) && (!has(self.clusters) || self.clusters == oldSelf.clusters) && has(self.until) == has(oldSelf.until) && (!has(self.until) || self.until == oldSelf.until) && has(self.bypass) == has(oldSelf.bypass) && (!has(self.bypass) || self.bypass == oldSelf.bypass) && has(self.by) == has(oldSelf.by) && (!has(self.by) || self.by == oldSelf.by) && has(self.reason) == has(oldSelf.reason) && (!has(self.reason) || self.reason == oldSelf.reason) && has(self.reference) == has(oldSelf.reference) && (!has(self.reference) || self.reference == oldSelf.reference) && has(self.policy) == has(oldSelf.policy) && (!has(self.policy) || self.policy == oldSelf.policy) && has(self.releases) == has(oldSelf.releases) && (!has(self.releases) || self.releases == oldSelf.releases) && has(self.soak) == has(oldSelf.soak) && (!has(self.soak) || self.soak == oldSelf.soak)`,message="a RolloutAction cannot be changed, since it is applied once; create another one"
type RolloutActionSpec struct {
	// rollout is the name of the Rollout, in this namespace.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.rollout: must be the name of a Rollout, for example k8s-1-33-7c2f1"
	Rollout string `json:"rollout,omitempty"`
	// verb is Retry (failed clusters), Skip (clusters), Resume (after a halt), Cancel, Promote (end the current soak), Restart (create
	// a new Rollout of the same target), UpgradeNow (upgrade clusters next), Rollback (undo the last upgrade of a cluster) or
	// Expedite (hasten releases of a policy).
	// +optional
	// +kubebuilder:validation:Enum=Retry;Skip;Resume;Cancel;Promote;Restart;UpgradeNow;Rollback;Expedite
	Verb Verb `json:"verb,omitempty"`
	// clusters lists the affected clusters, as <management cluster>/<namespace>/<name>. It is allowed only with Retry, Skip,
	// UpgradeNow and Rollback.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=500
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.clusters: must not be empty, for example [mgmt-a/shop/eu-1]"
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="spec.clusters: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	Clusters []string `json:"clusters,omitempty"`
	// policy is the name of the RolloutPolicy, in this namespace. Only with Expedite.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="spec.policy: must be the name of a RolloutPolicy, for example production"
	Policy string `json:"policy,omitempty"`
	// releases are the versions to expedite. A version with images or snap revisions is followed by their fingerprint, which windlass expedite
	// looks up. Only with Expedite.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.releases: must not be empty, for example [v1.36.5]"
	Releases []string `json:"releases,omitempty"`
	// soak is the longest that the canaries and each wave soak. Only with Expedite.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1s') && duration(self) <= duration('72h')`,message="spec.soak: must be a duration from 1s to 72h, for example 30m"
	Soak *metav1.Duration `json:"soak,omitempty"`
	// until is when UpgradeNow expires for clusters that have not started, at most 24 hours after the action was created. Default:
	// after 24h. Expedite requires it, and allows 72 hours.
	// +optional
	// +kubebuilder:validation:Schemaless
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^((19|20|21)[0-9]{2}-((0[13578]|1[02])-(0[1-9]|[12][0-9]|3[01])|(0[469]|11)-(0[1-9]|[12][0-9]|30)|02-(0[1-9]|1[0-9]|2[0-8]))|((19|20|21)(0[48]|[2468][048]|[13579][26])|2000)-02-29)T([01][0-9]|2[0-3])(:[0-5][0-9]){2}([.][0-9]{1,9})?(Z|[+-]([01][0-9]|2[0-3]):[0-5][0-9])$')`,message="spec.until: must be an RFC 3339 time, for example 2026-12-01T06:00:00Z or 2026-12-01T02:00:00+01:00"
	Until *metav1.Time `json:"until,omitempty"`
	// bypass lists the restrictions that UpgradeNow ignores: Calendar, Freeze, Deferral (the cluster owner's request to wait),
	// Checks, Health (except for the quorum of etcd) or Obstacles (the reason KnownObstacle). Expedite can only bypass Calendar.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=6
	// +kubebuilder:validation:XValidation:rule=`size(self) > 0`,message="spec.bypass: must not be empty, for example [Calendar]; omit it to bypass nothing"
	Bypass []Bypass `json:"bypass,omitempty"`
	// countAsVerified lets the version count as verified for follow.after, although this action overrides checks that have not passed.
	// Approvers of later policies see that. Only with Promote, Skip and UpgradeNow.
	// +optional
	CountAsVerified bool `json:"countAsVerified,omitempty"`
	// reason is shown to other users.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.reason: must not be empty, for example disk replaced"
	Reason string `json:"reason,omitempty"`
	// by is the author, and must be the user name of the caller.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.by: must be your own user name, as kubectl auth whoami prints it"
	By string `json:"by,omitempty"`
	// reference identifies a related change request, commit or incident.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule=`self.trim() != ''`,message="spec.reference: must not be empty, for example INC4711; or omit it"
	Reference string `json:"reference,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding. Such an action is refused.
	Unknown []string `json:"-"`
}

// ActionResult is the result of an action.
// +kubebuilder:validation:Enum=Done;Refused
type ActionResult string

// Values of status.result.
const (
	// ActionDone means that the action was carried out.
	ActionDone ActionResult = "Done"
	// ActionRefused means that nothing was changed. The message has the cause and the next step.
	ActionRefused ActionResult = "Refused"
)

// RolloutActionStatus is the result of an action. It is written once.
type RolloutActionStatus struct {
	// result reports whether the action was carried out.
	// +optional
	Result ActionResult `json:"result,omitempty"`
	// message describes the effect, or why there was none.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// at is when it was carried out or refused.
	// +optional
	At *metav1.Time `json:"at,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// RecordedAction is an action that was carried out on a Rollout. It is recorded so that a copy that is restored from Git or a
// backup has no effect.
type RecordedAction struct {
	// name of the RolloutAction.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// uid of the RolloutAction.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=128
	UID types.UID `json:"uid,omitempty"`
	// specHash identifies its spec, to recognize a copy.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	SpecHash string `json:"specHash,omitempty"`
	// verb is the type of the action.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	Verb Verb `json:"verb"`
	// by is the author.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by,omitempty"`
	// automatic is true for a recovery by the hub, which has no RolloutAction.
	// +optional
	Automatic bool `json:"automatic,omitempty"`
	// at is when it was carried out.
	// +required
	At metav1.Time `json:"at"`
	// message describes the effect.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// reason that its author gave.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// reference identifies a related change request, commit or incident.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reference string `json:"reference,omitempty"`
}
