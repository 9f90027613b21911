// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Rollout is one execution of a RolloutPolicy. The hub creates, updates and deletes it. To stop it, create a RolloutAction
// with the verb Cancel.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=ro,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:selectablefield:JSONPath=`.spec.policy.name`
// +kubebuilder:selectablefield:JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Version",type=string,JSONPath=`.spec.target.version`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Wave",type=string,JSONPath=`.status.wave`
// +kubebuilder:printcolumn:name="Done",type=string,JSONPath=`.status.progress`
// +kubebuilder:printcolumn:name="Active",type=integer,JSONPath=`.status.active`
// +kubebuilder:printcolumn:name="Failed",type=integer,JSONPath=`.status.failed`
// +kubebuilder:printcolumn:name="Deferred",type=integer,JSONPath=`.status.deferred`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.waiting.reason`
// +kubebuilder:printcolumn:name="Since",type=date,JSONPath=`.status.waiting.since`
// +kubebuilder:printcolumn:name="Until",type=string,JSONPath=`.status.waiting.until`
// +kubebuilder:printcolumn:name="Stalled",type=string,JSONPath=`.status.conditions[?(@.type=="Stalled")].status`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].message`,priority=1
type Rollout struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is immutable.
	// +required
	Spec RolloutSpec `json:"spec"`
	// status reports the progress of the rollout.
	// +optional
	Status RolloutStatus `json:"status,omitempty,omitzero"`
}

// RolloutList is a list of Rollouts.
//
// +kubebuilder:object:root=true
type RolloutList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []Rollout `json:"items"`
}

// RolloutPhase is the lifecycle phase of a Rollout.
// +kubebuilder:validation:Enum=Planning;AwaitingApproval;Progressing;Paused;Halted;CatchingUp;Succeeded;CompletedWithFailures;Cancelled;Superseded
type RolloutPhase string

// The phases of a Rollout.
const (
	// RolloutPlanning means that nothing has started, and that the set of clusters can still change.
	RolloutPlanning RolloutPhase = "Planning"
	// RolloutAwaitingApproval means that the next wave lacks Approvals.
	RolloutAwaitingApproval RolloutPhase = "AwaitingApproval"
	// RolloutProgressing means that the plan is committed and is being executed.
	RolloutProgressing RolloutPhase = "Progressing"
	// RolloutPaused means that the policy is paused: machines in progress finish, and nothing starts.
	RolloutPaused RolloutPhase = "Paused"
	// RolloutHalted means that the rollout has stopped, for example because a canary failed, until a user acts or the hub recovers.
	RolloutHalted RolloutPhase = "Halted"
	// RolloutCatchingUp means that all waves are complete, and that deferred clusters are being upgraded.
	RolloutCatchingUp RolloutPhase = "CatchingUp"
	// RolloutSucceeded means that no planned cluster has failed or is left to upgrade. Skipped, removed and ineligible ones may lack the target.
	RolloutSucceeded RolloutPhase = "Succeeded"
	// RolloutCompletedWithFailures means that all waves are complete, and that some clusters failed within the budget.
	RolloutCompletedWithFailures RolloutPhase = "CompletedWithFailures"
	// RolloutCancelled means that a user cancelled the rollout or deleted its policy. It is final.
	RolloutCancelled RolloutPhase = "Cancelled"
	// RolloutSuperseded means that the policy has a new target. It is final.
	RolloutSuperseded RolloutPhase = "Superseded"
)

// WavePhase is the lifecycle phase of a wave.
// +kubebuilder:validation:Enum=Waiting;Progressing;Succeeded;Empty;Halted
type WavePhase string

// The phases of a wave.
const (
	// WaveWaiting means that the wave has not started.
	WaveWaiting WavePhase = "Waiting"
	// WaveProgressing means that the wave's clusters are being upgraded.
	WaveProgressing WavePhase = "Progressing"
	// WaveSucceeded means that the wave is complete, and that its failures are within the budget.
	WaveSucceeded WavePhase = "Succeeded"
	// WaveEmpty means that the wave has no clusters, and is skipped.
	WaveEmpty WavePhase = "Empty"
	// WaveHalted means that the rollout has halted in this wave.
	WaveHalted WavePhase = "Halted"
)

// MissedOpening is a maintenance window in which no waiting cluster of a wave started.
type MissedOpening struct {
	// start of the window.
	// +required
	Start metav1.Time `json:"start"`
	// end of the window.
	// +required
	End metav1.Time `json:"end"`
	// reason is why no cluster started, such as HubDown or AwaitingApproval.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Reason string `json:"reason"`
	// message explains the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}

// RolloutSpec identifies one execution of a policy. It is immutable.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a Rollout's spec is immutable; a new target in its RolloutPolicy creates a new Rollout"
type RolloutSpec struct {
	// policy that is executed.
	// +required
	Policy LocalRef `json:"policy"`
	// target is the policy's target when the Rollout was created, with its version resolved.
	// +required
	Target Target `json:"target"`
	// number of this execution, counted per policy from 1.
	// +required
	// +kubebuilder:validation:Minimum=1
	Number int64 `json:"number"`
	// behind is true if the rollout upgrades only clusters that earlier ones have left behind; see catchUp.behind of the policy.
	// +optional
	Behind bool `json:"behind,omitempty"`
	// step is true if it is one of several versions of its policy, and has only the clusters of its minor version and those that climb to it.
	// +optional
	Step bool `json:"step,omitempty"`
	// defaults is true if the Rollout gets the default check, soak, recovery and rollback of its policy. One that an earlier release has
	// created lacks it, as do its rollbacks: it gets only what the policy writes, so that its approvals keep counting.
	// +optional
	Defaults bool `json:"defaults,omitempty"`
	// recovery is set if the hub has created the Rollout in place of one that could not continue.
	// +optional
	Recovery *RolloutRecovery `json:"recovery,omitempty"`
	// rollback is set if the Rollout repairs one cluster that an upgrade has broken. It has the number of the Rollout that has failed.
	// +optional
	Rollback *RolloutRollback `json:"rollback,omitempty"`
	// action is the name of the Restart or Rollback action that created the Rollout, if any.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Action string `json:"action,omitempty"`
	// restart has the author and the reason of that Restart, for the record.
	// +optional
	Restart *RecordedAction `json:"restart,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// RolloutStatus reports the progress of a Rollout.
type RolloutStatus struct {
	// conditions contains Ready, Reconciling and Stalled, which follow kstatus.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// phase of the rollout.
	// +optional
	Phase RolloutPhase `json:"phase,omitempty"`
	// plan is set once the plan is committed. Nothing starts earlier, and positions and totals never change afterwards.
	// +optional
	Plan *RolloutPlan `json:"plan,omitempty"`
	// digest is a hash of the target, clusters, order, limits and calendars. An Approval applies to one digest.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Digest string `json:"digest,omitempty"`
	// settings is the JSON that the digest covers, for comparing two digests.
	// +optional
	// +kubebuilder:validation:MaxLength=8192
	Settings string `json:"settings,omitempty"`
	// requestedBy lists each change.requestedBy that the policy has had, the author of a rollback, and whoever has taken a calendar from
	// a cluster of a minor upgrade by editing a patch policy. Approvals of these users do not count.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=256
	RequestedBy []string `json:"requestedBy,omitempty"`
	// approvalCounts has the highest approval.count that each wave has had since the plan. A lower one applies from the next rollout.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=22
	ApprovalCounts []ApprovalCount `json:"approvalCounts,omitempty"`
	// loweredApprovals are the last edits with which an earlier release let a wave need fewer approvals, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=25
	LoweredApprovals []LoweredApproval `json:"loweredApprovals,omitempty"`
	// inheritedCalendars is set for a policy with patchedBy.
	// +optional
	InheritedCalendars *InheritedCalendars `json:"inheritedCalendars,omitempty"`
	// wave is the name of the current wave.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave,omitempty"`
	// progress combines done and total, such as 12/500.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Progress string `json:"progress,omitempty"`
	// waves in order, the canaries first.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=22
	Waves []WaveStatus `json:"waves,omitempty"`
	// done counts clusters that succeeded.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Done int32 `json:"done,omitempty"`
	// upgradedElsewhere counts the clusters in done that another client has upgraded. They verify no release for other policies.
	// +optional
	// +kubebuilder:validation:Minimum=0
	UpgradedElsewhere int32 `json:"upgradedElsewhere,omitempty"`
	// total counts the clusters of the plan.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Total int32 `json:"total,omitempty"`
	// active counts clusters that are being upgraded.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Active int32 `json:"active,omitempty"`
	// failed counts clusters that failed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failed int32 `json:"failed,omitempty"`
	// deferred counts the deferred clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Deferred int32 `json:"deferred,omitempty"`
	// frozenByName counts the pending clusters that an active Freeze lists by name. With automatic recovery, the next release does
	// not wait for them.
	// +optional
	// +kubebuilder:validation:Minimum=0
	FrozenByName int32 `json:"frozenByName,omitempty"`
	// skipped counts clusters that were skipped, or stopped by a cancel.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Skipped int32 `json:"skipped,omitempty"`
	// waiting is the reason why no further cluster starts.
	// +optional
	Waiting *Waiting `json:"waiting,omitempty"`
	// until is the end of that wait: a time, "act" if action is required, or "event" if another event ends it.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Until string `json:"until,omitempty"`
	// waits has the time that the rollout has waited for each reason that has a patience.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Waits []TimedWait `json:"waits,omitempty"`
	// episodes is a copy of those of the policy, so that they outlive it. After the end, it has those that are later than the record.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Episodes []Episode `json:"episodes,omitempty"`
	// missed is the last maintenance window that passed while clusters were waiting.
	// +optional
	Missed *MissedOpening `json:"missed,omitempty"`
	// proven lists the version of each architecture that a canary or a trial verified, or a resume accepted.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Proven []ProvenVersion `json:"proven,omitempty"`
	// artifacts are the versions and values that its clusters install. Only one cluster gets an artifact that has not passed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=300
	Artifacts []RolloutArtifact `json:"artifacts,omitempty"`

	// failing lists up to 10 failed clusters, in plan order.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Failing []FailingCluster `json:"failing,omitempty"`
	// activeClusters lists up to 20 clusters in progress, in plan order, as <management cluster>/<namespace>/<name>.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=360
	ActiveClusters []string `json:"activeClusters,omitempty"`
	// deferredClusters lists up to 20 deferred clusters, in plan order.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=20
	DeferredClusters []DeferredCluster `json:"deferredClusters,omitempty"`
	// resumedAt is when a user resumed the rollout. Earlier failures, target moves and removals no longer halt it.
	// +optional
	ResumedAt *metav1.Time `json:"resumedAt,omitempty"`
	// actions are the last RolloutActions that were carried out, the newest last.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Actions []RecordedAction `json:"actions,omitempty"`
	// eta is the expected completion of the last wave, if it is known.
	// +optional
	ETA *metav1.Time `json:"eta,omitempty"`
	// supersedableUntil is set while the remaining clusters wait for a distant maintenance window. A rollout that starts before
	// this time is expected to reach them in that window.
	// +optional
	SupersedableUntil *metav1.Time `json:"supersedableUntil,omitempty"`
	// nextCheckTime is when the rollout is next reconciled if nothing changes.
	// +optional
	NextCheckTime *metav1.Time `json:"nextCheckTime,omitempty"`
	// startedAt is when the first cluster was started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// endedAt is when the rollout reached its end.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// checks are copied from the policy. They stay when it is deleted or gets another target.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Checks []PolicyCheck `json:"checks,omitempty"`
	// checkHistory lists the edits and failures of the checks.
	// +optional
	CheckHistory CheckHistory `json:"checkHistory,omitempty,omitzero"`
	// caveat is set if the policy in follow.after has verified the version although a check did not pass.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Caveat string `json:"caveat,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// RolloutPlan summarizes a committed plan.
type RolloutPlan struct {
	// hash covers the clusters, their waves and their order.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash"`
	// committedAt is when the plan was committed.
	// +required
	CommittedAt metav1.Time `json:"committedAt"`
	// total clusters of the plan.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Total int32 `json:"total,omitempty"`
	// patch counts clusters that stay within their minor.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Patch int32 `json:"patch,omitempty"`
	// minor counts clusters that move to another minor.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Minor int32 `json:"minor,omitempty"`
	// atTarget counts the clusters that were already at the target. They have no ClusterUpgrade.
	// +optional
	// +kubebuilder:validation:Minimum=0
	AtTarget int32 `json:"atTarget,omitempty"`
	// ineligible counts the clusters that cannot be upgraded. Their ClusterUpgrades have the reasons.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Ineligible int32 `json:"ineligible,omitempty"`
	// standIn is the cluster that takes the place of the canaries, in a plan of an earlier release. See status.artifacts.
	// +optional
	// +kubebuilder:validation:MaxLength=360
	StandIn string `json:"standIn,omitempty"`
	// migrated is true if an earlier release has committed the plan without artifacts, and the hub has added them. Its digest does
	// not cover the gates of trials, and its clusters suspend no release.
	// +optional
	Migrated bool `json:"migrated,omitempty"`
	// keepsJobs is true for a rollback that runs the policy's Jobs and webhooks before its upgrade and at Finally. One that an earlier
	// release has planned does not.
	// +optional
	KeepsJobs bool `json:"keepsJobs,omitempty"`
}

// FailingCluster is a cluster that failed, and its last error.
type FailingCluster struct {
	// name of the cluster, as <management cluster>/<namespace>/<name>.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=360
	Name string `json:"name"`
	// message describes the problem, including the last error from k8sd.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}

// DeferredCluster is a deferred cluster and the reason.
type DeferredCluster struct {
	// name of the cluster, as <management cluster>/<namespace>/<name>.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=360
	Name string `json:"name"`
	// reason is one of the reasons in docs/status.md.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// until is the next check. It is absent if another event ends the wait.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
}
