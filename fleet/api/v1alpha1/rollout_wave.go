// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// WaveStatus reports the progress of a wave.
type WaveStatus struct {
	// name of the wave.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// canary is true for the wave of the canaries.
	// +optional
	Canary bool `json:"canary,omitempty"`
	// phase of the wave.
	// +optional
	Phase WavePhase `json:"phase,omitempty"`
	// planned counts the clusters that the plan assigns to the wave.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Planned int32 `json:"planned,omitempty"`
	// succeeded clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Succeeded int32 `json:"succeeded,omitempty"`
	// failed clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failed int32 `json:"failed,omitempty"`
	// active clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Active int32 `json:"active,omitempty"`
	// pending clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Pending int32 `json:"pending,omitempty"`
	// skipped counts the clusters that are ineligible, were removed, or were skipped by a user.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Skipped int32 `json:"skipped,omitempty"`
	// deferred clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Deferred int32 `json:"deferred,omitempty"`
	// maxConcurrency in clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxConcurrency int32 `json:"maxConcurrency,omitempty"`
	// maxFailures in clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxFailures int32 `json:"maxFailures,omitempty"`
	// waiting is the reason for which its clusters wait.
	// +optional
	Waiting *Waiting `json:"waiting,omitempty"`
	// announcedStart is the start time in the WaveBeginsSoon event, which is recorded once.
	// +optional
	AnnouncedStart *metav1.Time `json:"announcedStart,omitempty"`
	// startedAt is when its first cluster was started.
	// +optional
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	// approvals counts the required and the given approvals. It is absent if none is required.
	// +optional
	Approvals *WaveApprovals `json:"approvals,omitempty"`
	// rejections are the names of up to 10 Approvals that block the wave. They keep doing so if the digest changes.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=253
	Rejections []string `json:"rejections,omitempty"`
	// soakSeconds is how long the wave has to soak, after any Expedite. It no longer follows the policy once the wave has closed or
	// the rollout has ended. It is absent if the wave has no soak, or if it closed under a hub without this field.
	// +optional
	// +kubebuilder:validation:Minimum=0
	SoakSeconds int64 `json:"soakSeconds,omitempty"`
	// soak is set once the wave's soak has started.
	// +optional
	Soak *WaveSoak `json:"soak,omitempty"`
	// deadline is set once the wave's time counts.
	// +optional
	Deadline *WaveDeadline `json:"deadline,omitempty"`
	// promotedAt is when a user ended its soak early.
	// +optional
	PromotedAt *metav1.Time `json:"promotedAt,omitempty"`
	// completedAt is when it was complete.
	// +optional
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// closedAt is when the wave was complete and had soaked. Later changes of health do not affect it.
	// +optional
	ClosedAt *metav1.Time `json:"closedAt,omitempty"`
}

// WaveApprovals lists the approvals of a wave.
type WaveApprovals struct {
	// needed is the required number of approvals.
	// +required
	// +kubebuilder:validation:Minimum=0
	Needed int32 `json:"needed"`
	// given is the number of valid approvals for the current digest.
	// +required
	// +kubebuilder:validation:Minimum=0
	Given int32 `json:"given"`
	// by lists at most 10 users who have approved.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=256
	By []string `json:"by,omitempty"`
}

// WaveSoak reports how long a wave has been healthy since its last success.
type WaveSoak struct {
	// elapsedSeconds is the healthy time before the current period.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ElapsedSeconds int64 `json:"elapsedSeconds,omitempty"`
	// since is the start of the current healthy period. It is absent while the health of a cluster is unknown.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// until is when the soak is over if nothing changes.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
}

// WaveDeadline reports the elapsed time of a wave. Only time in which work was allowed counts.
type WaveDeadline struct {
	// elapsedSeconds is the time that counted before the current period.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ElapsedSeconds int64 `json:"elapsedSeconds,omitempty"`
	// since is the start of the current period in which work is allowed. It is absent while work is not allowed.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// at is the deadline if work stays allowed.
	// +optional
	At *metav1.Time `json:"at,omitempty"`
}
