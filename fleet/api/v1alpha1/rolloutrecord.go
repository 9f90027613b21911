// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Labels of RolloutRecords.
const (
	// TargetLabel is a hash of the target: the same for each form in which a target can be written.
	TargetLabel = "fleet.windlass.dev/target"
	// PartLabel is the number of the part.
	PartLabel = "fleet.windlass.dev/part"
)

// Bounds of a RolloutRecord, which keep each part below the size that the API server stores.
const (
	// MaxRecordedClusters bounds the clusters of one part, so that it stays under 100 KiB. Older records have up to 500.
	MaxRecordedClusters = 50
	// MaxRecordedActs bounds the Approvals and the Freezes of a record.
	MaxRecordedActs = 100
	// MaxRecordedPolicy is the longest text of a policy, in characters.
	MaxRecordedPolicy = 262144
	// MaxClusterVersions bounds the versions of one cluster.
	MaxClusterVersions = 5
)

// RolloutRecord is the immutable audit record of an ended Rollout, and outlives it and its policy. One part describes the rollout,
// and each further part up to 50 clusters.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:shortName=rr,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:selectablefield:JSONPath=`.spec.rollout.name`
// +kubebuilder:printcolumn:name="Policy",type=string,JSONPath=`.spec.policy`
// +kubebuilder:printcolumn:name="Version",type=string,JSONPath=`.spec.version`
// +kubebuilder:printcolumn:name="Target",type=string,JSONPath=`.spec.target`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.spec.phase`
// +kubebuilder:printcolumn:name="Done",type=integer,JSONPath=`.spec.done`
// +kubebuilder:printcolumn:name="Failed",type=integer,JSONPath=`.spec.failed`
// +kubebuilder:printcolumn:name="Ended",type=string,JSONPath=`.spec.endedAt`
// +kubebuilder:printcolumn:name="Part",type=integer,JSONPath=`.spec.part`
// +kubebuilder:printcolumn:name="Parts",type=integer,JSONPath=`.spec.parts`
type RolloutRecord struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is immutable.
	// +required
	Spec RolloutRecordSpec `json:"spec"`
}

// RolloutRecordList is a list of RolloutRecords.
//
// +kubebuilder:object:root=true
type RolloutRecordList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []RolloutRecord `json:"items"`
}

// RolloutRecordSpec is one part of a record. Part 1 has everything but the clusters; the other parts have the clusters.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a RolloutRecord is immutable"
type RolloutRecordSpec struct {
	// rollout identifies the recorded Rollout, which may no longer exist.
	// +required
	Rollout LocalRef `json:"rollout"`
	// part is the number of this part, from 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	Part int32 `json:"part"`
	// parts is the number of parts of the record. Their names end with their numbers.
	// +required
	// +kubebuilder:validation:Minimum=1
	Parts int32 `json:"parts"`
	// policy is the name of the RolloutPolicy.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Policy string `json:"policy,omitempty"`
	// policySpec is the spec of the policy when the rollout ended, as YAML. It is absent if the policy had been deleted; see
	// settings.
	// +optional
	// +kubebuilder:validation:MaxLength=262144
	PolicySpec string `json:"policySpec,omitempty"`
	// settings is the JSON that the digest covered.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Settings string `json:"settings,omitempty"`
	// digest is the digest of the plan when the rollout ended. An Approval applies to one digest.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Digest string `json:"digest,omitempty"`
	// target is in the format of the upgrade annotation, such as channel=1.36-classic/stable.
	// +optional
	// +kubebuilder:validation:MaxLength=330
	Target string `json:"target,omitempty"`
	// values lists what the rollout used from its release, such as node images.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Values []ReleaseValue `json:"values,omitempty"`
	// version was the minimum kubelet version, such as v1.36.9.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
	// reference of the change that the policy named.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reference string `json:"reference,omitempty"`
	// requestedBy is the user who requested the change.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	RequestedBy string `json:"requestedBy,omitempty"`
	// repair is set if the Rollout was a rollback or a correction. It names the node groups if only those got the target.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Repair string `json:"repair,omitempty"`
	// undoes is the name of the Rollout whose upgrade a rollback undoes. It is absent for a correction.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Undoes string `json:"undoes,omitempty"`
	// action is the name of the Restart or Rollback action that created the Rollout, if any.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Action string `json:"action,omitempty"`
	// phase of the rollout at the end.
	// +optional
	Phase RolloutPhase `json:"phase,omitempty"`
	// reason of that phase.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// message explains the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// createdAt is when the Rollout was created.
	// +optional
	CreatedAt *metav1.Time `json:"createdAt,omitempty"`
	// startedAt is when the first cluster started, if any did.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// endedAt is when it ended.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// plan counts the clusters. It is absent if no plan was committed.
	// +optional
	Plan *RolloutPlan `json:"plan,omitempty"`
	// done counts clusters that succeeded.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Done int32 `json:"done,omitempty"`
	// failed counts clusters that failed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failed int32 `json:"failed,omitempty"`
	// deferred counts the deferred clusters that were never upgraded.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Deferred int32 `json:"deferred,omitempty"`
	// waves in order, the canaries first, with their approvers.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=22
	Waves []WaveStatus `json:"waves,omitempty"`
	// loweredApprovals are the last edits with which an earlier release let a wave need fewer approvals, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=25
	LoweredApprovals []LoweredApproval `json:"loweredApprovals,omitempty"`
	// approvals are the Approvals of the rollout that existed when it ended, the oldest first; at most the last 100.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Approvals []RecordedApproval `json:"approvals,omitempty"`
	// actions that were carried out on the rollout, the oldest first; at most the last 50.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Actions []RecordedAction `json:"actions,omitempty"`
	// freezes lists the last 100 Freezes that covered clusters during the rollout and still existed at its end, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Freezes []RecordedFreeze `json:"freezes,omitempty"`
	// blocks are the last 10 blocks of its release that applied during the rollout, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Blocks []RecordedBlock `json:"blocks,omitempty"`
	// episodes are the faults, reverts, holds, pauses and lags of deleted clusters that the policy had stored when the rollout ended.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Episodes []Episode `json:"episodes,omitempty"`
	// checkHistory lists the edits and failures of the checks.
	// +optional
	CheckHistory CheckHistory `json:"checkHistory,omitempty,omitzero"`
	// caveat is set if the policy in follow.after has verified the version although a check did not pass.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Caveat string `json:"caveat,omitempty"`
	// clusters in plan order. Clusters that were at the target already are only counted, in plan.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=500
	Clusters []RecordedCluster `json:"clusters,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// RecordedApproval is an Approval, as it was when the rollout ended.
type RecordedApproval struct {
	// name of the Approval.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// wave is the wave that was reviewed.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave,omitempty"`
	// decision is the result of the review.
	// +optional
	Decision Decision `json:"decision,omitempty"`
	// by is the author of the Approval.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by,omitempty"`
	// at is when the Approval was created.
	// +optional
	At *metav1.Time `json:"at,omitempty"`
	// planDigest that the author saw.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	PlanDigest string `json:"planDigest,omitempty"`
	// valid is Counted, or why it did not count at the end, such as Expired: the reason of its condition Valid.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Valid string `json:"valid,omitempty"`
	// used means that it counted when a cluster started, whatever has happened to it since.
	// +optional
	Used bool `json:"used,omitempty"`
	// reason that the author gave.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// reference identifies a related change request, commit or incident.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reference string `json:"reference,omitempty"`
}

// RecordedFreeze is a Freeze, as it was when the rollout ended.
type RecordedFreeze struct {
	// name is the name of the Freeze, as <namespace>/<name> if it is in the hub's own namespace.
	// +required
	// +kubebuilder:validation:MaxLength=320
	Name string `json:"name"`
	// scope summarizes the scope, such as "policies k8s-1-36".
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Scope string `json:"scope,omitempty"`
	// effect is NoNewMachines or NoNewClusters.
	// +optional
	Effect FreezeEffect `json:"effect,omitempty"`
	// from is the start time.
	// +optional
	From *metav1.Time `json:"from,omitempty"`
	// until is the actual or scheduled end. It is absent if the Freeze had none.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
	// by is the author.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by,omitempty"`
	// liftedBy is the user who ended it early.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	LiftedBy string `json:"liftedBy,omitempty"`
	// reason that the author gave.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Reason string `json:"reason,omitempty"`
	// reference identifies a related change request, commit or incident.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reference string `json:"reference,omitempty"`
}

// RecordedCluster is the result for one cluster.
type RecordedCluster struct {
	// name of the cluster, as <management cluster>/<namespace>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=360
	Name string `json:"name"`
	// uid of the Cluster. A new UID is a new cluster.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=64
	UID types.UID `json:"uid,omitempty"`
	// wave that it was in.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave,omitempty"`
	// result is Succeeded, Failed, Deferred, Ineligible, Skipped or Removed, or else the cluster's last phase, such as Pending.
	// +optional
	Result UpgradePhase `json:"result,omitempty"`
	// reason of the result.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// message explains the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`
	// from are the kubelet versions that its machines had when it was planned, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=64
	From []string `json:"from,omitempty"`
	// behindSince is when it first lacked a patch, as in the ClusterUpgrade.
	// +optional
	BehindSince *metav1.Time `json:"behindSince,omitempty"`
	// behindAtStart is like behindSince, but as of the start of a minor upgrade.
	// +optional
	BehindAtStart *metav1.Time `json:"behindAtStart,omitempty"`
	// start is absent if the cluster did not start, or if a hub without this field has started it.
	// +optional
	Start *UpgradeStart `json:"start,omitempty"`
	// variables are the first planned changes of its variables or of the image fields in its machine templates.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	Variables []VariableChange `json:"variables,omitempty"`
	// repository is the name of the ClusterRepository that declares the cluster, if one does.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Repository string `json:"repository,omitempty"`
	// commit is the hash of the commit that gave it the target.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Commit string `json:"commit,omitempty"`
	// branch on which the hub has proposed that change, if the ClusterRepository has pushBranch.
	// +optional
	// +kubebuilder:validation:MaxLength=255
	Branch string `json:"branch,omitempty"`
	// appliedAt is when the hub saw the merged proposal applied. startedAt is the start of its review.
	// +optional
	AppliedAt *metav1.Time `json:"appliedAt,omitempty"`
	// to lists the kubelet versions at the end. It is absent if the cluster did not start.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=64
	To []string `json:"to,omitempty"`
	// startedAt is the time of the first write to the management cluster.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// endedAt is when its upgrade ended.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// attempts is the highest number of attempts of any machine.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Attempts int32 `json:"attempts,omitempty"`
	// windows counts the periods in which its machines started, as in the status of a ClusterUpgrade.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Windows int32 `json:"windows,omitempty"`
	// outsideWindow names any machines that were upgraded outside a maintenance window, and the period.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	OutsideWindow string `json:"outsideWindow,omitempty"`
	// action is the name of the last RolloutAction about the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Action string `json:"action,omitempty"`
	// bypass lists the restrictions that an UpgradeNow action lifted.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=6
	Bypass []Bypass `json:"bypass,omitempty"`
	// checks are the last results of its checks, including those before its wave.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Checks []RecordedCheck `json:"checks,omitempty"`
}
