// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// ClusterUpgradeStatus is how far a cluster is. It is written by the upgrade controller.
type ClusterUpgradeStatus struct {
	// conditions: Ready, Reconciling, Stalled, as kstatus reads them.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the generation that this status is about.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// phase of the upgrade.
	// +optional
	Phase UpgradePhase `json:"phase,omitempty"`
	// reason of the phase or of the wait in it, one of the documented ones.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// message says it in words.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// since is when this reason began.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// until is when it is over or looked at next: an instant in RFC 3339, "act" where nothing moves until a person does, or
	// "event" where another event ends it. Absent: it is over.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Until string `json:"until,omitempty"`
	// summary is for tables.
	// +optional
	Summary *UpgradeSummary `json:"summary,omitempty"`
	// owners and how far each is.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	Owners []OwnerProgress `json:"owners,omitempty"`
	// machines, at most 50, unfinished ones first.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=50
	Machines []MachineProgress `json:"machines,omitempty"`
	// attempts of the machine that was tried most often.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Attempts int32 `json:"attempts,omitempty"`
	// maxAttempts of a machine.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxAttempts int32 `json:"maxAttempts,omitempty"`
	// retries is how many of spec.retries were taken up: an end that was reached before the last one no longer counts.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Retries int32 `json:"retries,omitempty"`
	// startedAt is when something was first written to the member.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// endedAt is when the upgrade ended.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// lastProgressAt is when a machine last ended.
	// +optional
	LastProgressAt *metav1.Time `json:"lastProgressAt,omitempty"`
	// runSeconds is how long work on the cluster was allowed since a machine last ended, or since the cluster was begun: no
	// hold, not past notAfter, not paused, its management cluster reachable. The stretch that began at runningSince is not in
	// it yet. See progressDeadline.
	// +optional
	// +kubebuilder:validation:Minimum=0
	RunSeconds int64 `json:"runSeconds,omitempty"`
	// runningSince is since when work has been allowed without a break; absent: it is not allowed now.
	// +optional
	RunningSince *metav1.Time `json:"runningSince,omitempty"`
	// blockedSeconds is for how long no machine could begin for a reason that is the cluster's own, while the rollout allowed
	// work. After ten minutes the cluster is deferred. The stretch that began at blockedSince is not in it yet.
	// +optional
	// +kubebuilder:validation:Minimum=0
	BlockedSeconds int64 `json:"blockedSeconds,omitempty"`
	// blockedSince is since when that has been so without a break; absent: it is not so now.
	// +optional
	BlockedSince *metav1.Time `json:"blockedSince,omitempty"`
	// rewrites counts how often something was written again to the cluster that somebody else had taken off or changed. After
	// three times it is left, and the reason is ChangedByOther.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Rewrites int32 `json:"rewrites,omitempty"`
	// windows counts the windows in which machines of the cluster began.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Windows int32 `json:"windows,omitempty"`
	// currentWindow is since when machines have begun in the window that is open now; absent: none has begun in it, or none is
	// open.
	// +optional
	CurrentWindow *metav1.Time `json:"currentWindow,omitempty"`
	// deferredSince is since when the request of the cluster's owner to wait (defer-until, hold) is honoured, which is done
	// for at most deferral.max; absent: there is none, or its wave is not open.
	// +optional
	DeferredSince *metav1.Time `json:"deferredSince,omitempty"`
	// provenSince is since when every read found every machine proven; success needs two reads.
	// +optional
	ProvenSince *metav1.Time `json:"provenSince,omitempty"`
	// settled: nothing of this upgrade is left on the member.
	// +optional
	Settled bool `json:"settled,omitempty"`
	// stopped means that the intent is not Run, and the hub has seen that no further machine can start.
	// +optional
	Stopped bool `json:"stopped,omitempty"`
	// claimed: this upgrade holds the cluster (law 2).
	// +optional
	Claimed bool `json:"claimed,omitempty"`
	// versions of the kubelet that its proven machines reached, per architecture.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Versions []ProvenVersion `json:"versions,omitempty"`
	// currentMachine is the machine in flight, the one that failed, or else the one that is next or not proven. Where only a
	// machine is missing it is the owner that lacks it, such as MachineDeployment/pool-a.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	CurrentMachine string `json:"currentMachine,omitempty"`
	// lastError is the last error of a machine, in the words of k8sd.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	LastError string `json:"lastError,omitempty"`

	// Unreadable names the values that were left out because they cannot be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// UpgradeSummary holds what tables print and no column can compute.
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
}

// OwnerProgress is how far an owner is.
type OwnerProgress struct {
	// kind of the owner.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the owner.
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
	// done machines: proven at the target.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Done int32 `json:"done,omitempty"`
	// previousRelease is the release that the owner carried before it was retired.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PreviousRelease string `json:"previousRelease,omitempty"`
	// clearedAt is when no machine of it carried a release, where refreshedAfter asks that each is refreshed again: one that
	// carries its target since then was.
	// +optional
	ClearedAt *metav1.Time `json:"clearedAt,omitempty"`
	// grantedAt is when its target was last handed to it.
	// +optional
	GrantedAt *metav1.Time `json:"grantedAt,omitempty"`
	// phase of the owner, in the words of a ClusterUpgrade's.
	// +optional
	Phase UpgradePhase `json:"phase,omitempty"`
}

// MachineProgress is how far a machine is.
type MachineProgress struct {
	// name of the Machine.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// owner is the name of its owner.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Owner string `json:"owner,omitempty"`
	// state of the annotation protocol on it.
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
	// attempts so far, as far as they were seen: at least one for a machine that was upgraded.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Attempts int32 `json:"attempts,omitempty"`
	// lastError in the words of k8sd.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	LastError string `json:"lastError,omitempty"`
	// startedAt is when its first attempt began.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// endedAt is when it was proven or given up.
	// +optional
	EndedAt *metav1.Time `json:"endedAt,omitempty"`
	// grant is deprecated: only a hub of storage format 1 writes it.
	// +optional
	Grant *MachineGrant `json:"grant,omitempty"`
}
