// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// ClusterUpgradeStatus reports the progress of an upgrade. It is written by the upgrade controller.
type ClusterUpgradeStatus struct {
	// conditions contains Ready, Reconciling and Stalled, which follow kstatus.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// phase of the upgrade.
	// +optional
	Phase UpgradePhase `json:"phase,omitempty"`
	// reason explains the phase or the current wait. It is one of the reasons in docs/status.md.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// message explains the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// since is when this reason first applied.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// until is the end of the wait or the next check: an RFC 3339 time, "act" if action is required, or "event" if another event ends
	// it. It is absent without a wait.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Until string `json:"until,omitempty"`
	// workloadCommand is a kubectl command for the workload cluster that ends the current wait.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	WorkloadCommand string `json:"workloadCommand,omitempty"`
	// summary holds values for printer columns.
	// +optional
	Summary *UpgradeSummary `json:"summary,omitempty"`
	// commit reports the commit for a cluster that Git declares.
	// +optional
	Commit *CommitStatus `json:"commit,omitempty"`
	// owners reports the progress of each node group.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	Owners []OwnerProgress `json:"owners,omitempty"`
	// machines lists up to 50 machines, unfinished ones first.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=50
	Machines []MachineProgress `json:"machines,omitempty"`
	// attempts is the highest number of attempts of any machine.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Attempts int32 `json:"attempts,omitempty"`
	// maxAttempts of a machine.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxAttempts int32 `json:"maxAttempts,omitempty"`
	// retries is the last value of spec.retries that was processed. A result from before the latest retry no longer counts.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Retries int32 `json:"retries,omitempty"`
	// starts counts how often an upgrade with checks has started. They run again each time.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Starts int32 `json:"starts,omitempty"`
	// startedAt is the time of the first write to the management cluster.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// earlierStartedAt is the first startedAt that a deferral or a retry has cleared after the cluster or its repository was changed.
	// +optional
	EarlierStartedAt *metav1.Time `json:"earlierStartedAt,omitempty"`
	// endedAt is when the upgrade ended.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// lastProgressAt is when a machine last ended.
	// +optional
	LastProgressAt *metav1.Time `json:"lastProgressAt,omitempty"`
	// runSeconds counts toward progressDeadline. It is the time in which work was allowed since the last machine finished or the
	// cluster started, excluding the period since runningSince.
	// +optional
	// +kubebuilder:validation:Minimum=0
	RunSeconds int64 `json:"runSeconds,omitempty"`
	// runningSince is the start of the current period in which work is allowed. It is absent while work is not allowed.
	// +optional
	RunningSince *metav1.Time `json:"runningSince,omitempty"`
	// blockedSeconds is the time in which work was allowed but the cluster's own state kept machines from starting, excluding the
	// period since blockedSince. After ten minutes the cluster is deferred.
	// +optional
	// +kubebuilder:validation:Minimum=0
	BlockedSeconds int64 `json:"blockedSeconds,omitempty"`
	// blockedSince is the start of the current period in which the cluster is blocked. It is absent while it is not blocked.
	// +optional
	BlockedSince *metav1.Time `json:"blockedSince,omitempty"`
	// blockedAttempt is why the last attempt was deferred, if only another attempt can show whether that still applies.
	// +optional
	BlockedAttempt *BlockedAttempt `json:"blockedAttempt,omitempty"`
	// rewrites counts the writes that were repeated because another client reverted them. After three, the reason is ChangedByOther.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Rewrites int32 `json:"rewrites,omitempty"`
	// windows counts the periods in which machines started. A closed maintenance window, a pause, a Freeze or a retry ends a period.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Windows int32 `json:"windows,omitempty"`
	// currentWindow is when the first machine of the open maintenance window started, if one has.
	// +optional
	CurrentWindow *metav1.Time `json:"currentWindow,omitempty"`
	// deferredSince is when the cluster owner's request to wait (defer-until, hold) took effect in an open wave, which may be one of an
	// earlier rollout. It is honored for at most deferral.max.
	// +optional
	DeferredSince *metav1.Time `json:"deferredSince,omitempty"`
	// failedTemplates identifies the machine templates that the ClusterClass had generated when the upgrade failed.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	FailedTemplates string `json:"failedTemplates,omitempty"`
	// lostTemplates names the templates, as <kind>/<name>, that were deleted with the commit although a held pool still makes its machines
	// from them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	// +kubebuilder:validation:items:MaxLength=1024
	LostTemplates []string `json:"lostTemplates,omitempty"`
	// provenSince is the start of the period in which all machines have been verified. Success requires two reads.
	// +optional
	ProvenSince *metav1.Time `json:"provenSince,omitempty"`
	// settled is true if this upgrade has nothing left in the management cluster.
	// +optional
	Settled bool `json:"settled,omitempty"`
	// stopped means that the intent is not Run, and the hub has seen that no further machine can start.
	// +optional
	Stopped bool `json:"stopped,omitempty"`
	// claimed is true while this upgrade holds the claim on the cluster.
	// +optional
	Claimed bool `json:"claimed,omitempty"`
	// versions lists the kubelet versions of verified machines, per architecture.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Versions []ProvenVersion `json:"versions,omitempty"`
	// currentMachine is the machine that is in progress, failed, next or unverified. If a machine is missing, it is the node group,
	// such as MachineDeployment/pool-a.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	CurrentMachine string `json:"currentMachine,omitempty"`
	// lastError is the last error of a machine, as reported by k8sd.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	LastError string `json:"lastError,omitempty"`
	// failedRequest is set while the hub cannot take the next step, because a request keeps failing.
	// +optional
	FailedRequest *FailedRequest `json:"failedRequest,omitempty"`
	// localFailure is set from a failure that automatic recovery attributes to the cluster until another machine is upgraded.
	// +optional
	LocalFailure *LocalFailure `json:"localFailure,omitempty"`
	// noInstance is true while the new machines get no instance (no providerID), and after that has failed the upgrade. The likely causes
	// are a quota and the image.
	// +optional
	NoInstance bool `json:"noInstance,omitempty"`
	// missingNode is the last new machine that had no Node, until the upgrade makes progress or ends. It stays if a MachineHealthCheck
	// deletes that machine.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	MissingNode string `json:"missingNode,omitempty"`
	// joinedLate is true if the upgrade has timed out, and a machine with the target has joined. Only then does automatic recovery retry it.
	// +optional
	JoinedLate bool `json:"joinedLate,omitempty"`
	// unreadyBefore lists up to 100 workloads that had unready Pods before the upgrade. Those Pods are no evidence against the release if
	// an old machine cannot be removed. It requires automatic recovery and workload access.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	UnreadyBefore []WorkloadPods `json:"unreadyBefore,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// UpgradeSummary holds values for printer columns.
type UpgradeSummary struct {
	// cluster as <management cluster>/<namespace>/<name>.
	// +optional
	// +kubebuilder:validation:MaxLength=360
	Cluster string `json:"cluster,omitempty"`
	// cp is done and total of the control plane machines, such as 1/3.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	CP string `json:"cp,omitempty"`
	// workers is done and total of the workers, such as 0/5.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Workers string `json:"workers,omitempty"`
	// tries is attempts and maxAttempts, such as 3/3.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Tries string `json:"tries,omitempty"`
	// until is status.until if that is a time.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Until string `json:"until,omitempty"`
}

// OwnerProgress is the progress of a node group.
type OwnerProgress struct {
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
	// role of its machines.
	// +required
	Role OwnerRole `json:"role"`
	// total machines.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Total int32 `json:"total,omitempty"`
	// done counts the machines that are verified at the target.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Done int32 `json:"done,omitempty"`
	// joined is true once a machine with the target version has had a Node, even one that was never ready. The hub then does not
	// abort that version.
	// +optional
	Joined bool `json:"joined,omitempty"`
	// runs lists the versions of a MachinePool or a hosted control plane, separated by spaces. They have no entries in status.machines.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Runs string `json:"runs,omitempty"`
	// evidence lists the sources that confirm or contradict the target, once the machines of the node group are upgraded.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	Evidence []Evidence `json:"evidence,omitempty"`

	// previousRelease is the release annotation that was removed from the node group.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PreviousRelease string `json:"previousRelease,omitempty"`
	// clearedAt is when the release annotations of all its machines were removed for refreshedAfter. A machine that has the target
	// since then was refreshed.
	// +optional
	ClearedAt *metav1.Time `json:"clearedAt,omitempty"`
	// write is the state of the request or commit that gives it the target. It is absent until that is sent.
	// +optional
	Write *WriteStatus `json:"write,omitempty"`
	// hold is the state of the pause or deferral with which the hub stops it. It is absent if there is none.
	// +optional
	Hold *WriteStatus `json:"hold,omitempty"`
	// grantedAt is when its upgrade was last requested.
	// +optional
	GrantedAt *metav1.Time `json:"grantedAt,omitempty"`
	// templateSince is the earliest time at which a control plane can have got the machine template of the target. Older machines are
	// outdated, unless their provider reports otherwise.
	// +optional
	TemplateSince *metav1.Time `json:"templateSince,omitempty"`
	// written is true if Cluster API replaces its machines, and write.state is Applied or Reverted.
	// +optional
	Written bool `json:"written,omitempty"`
	// phase of the node group, with the values of a ClusterUpgrade's phase.
	// +optional
	Phase UpgradePhase `json:"phase,omitempty"`
}

// WriteStatus is the progress of one write. The error of one that keeps failing is in status.failedRequest.
type WriteStatus struct {
	// state is Sent (the result is unknown), Accepted (by the API server or the Git server), Applied (seen in the cluster), Reverted (by
	// another client) or Abandoned (no longer expected in the cluster).
	// +required
	// +kubebuilder:validation:Enum=Sent;Accepted;Applied;Reverted;Abandoned
	State string `json:"state"`
	// since is when it reached that state.
	// +required
	Since metav1.Time `json:"since"`
}

// Evidence is the result of one source about a node group.
type Evidence struct {
	// source is Kubelets, Status or ProviderVersion in the management cluster, or APIServer, Nodes, K8sdUpgrade or
	// KubeadmConfig in the workload cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=32
	Source string `json:"source"`

	// contradiction describes how the source differs from the target. It is absent if the source confirms the target.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Contradiction string `json:"contradiction,omitempty"`
}

// MachineProgress is the progress of a machine.
type MachineProgress struct {
	// name of the Machine.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// owner is the name of its node group.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Owner string `json:"owner,omitempty"`
	// state is the machine's state in the annotation protocol.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	State string `json:"state,omitempty"`
	// release that it was last refreshed to.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Release string `json:"release,omitempty"`
	// kubelet version that its node reports.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Kubelet string `json:"kubelet,omitempty"`
	// architecture that its node reports.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Architecture string `json:"architecture,omitempty"`
	// attempts counts the observed attempts. It is at least one for a machine that was upgraded.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Attempts int32 `json:"attempts,omitempty"`
	// lastError is the last error reported by k8sd.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	LastError string `json:"lastError,omitempty"`
	// startedAt is when its first attempt started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// endedAt is when it was verified or quarantined.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// grant is deprecated: only a hub of storage format 1 writes it.
	// +optional
	// +kubebuilder:pruning:PreserveUnknownFields
	Grant *runtime.RawExtension `json:"grant,omitempty"`
}
