// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// This file has what a Rollout records so that no edit gets past its approvals unnoticed.

// KeepsRejection reports whether an Approval is a rejection that counts in spite of any edit. That is one which the Rollout has
// recorded, or one of the stored plan for a wave that can be rejected, which its next status records.
func (s *RolloutStatus) KeepsRejection(a *Approval) bool {
	i := slices.IndexFunc(s.Waves, func(w WaveStatus) bool { return w.Name == a.Spec.Wave })
	if i < 0 || a.Spec.Decision == DecisionApproved {
		return false
	}
	if w := &s.Waves[i]; a.Spec.PlanDigest == s.Digest {
		return w.Approvals != nil || len(w.Rejections) > 0
	}
	return slices.Contains(s.Waves[i].Rejections, a.Name)
}

// ApprovalCount is the number of approvals that a wave needs, whatever its policy has now.
type ApprovalCount struct {
	// wave is the name of the wave. The count of the canaries also applies to trials.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave"`
	// count is the number of approvals.
	// +required
	// +kubebuilder:validation:Minimum=1
	Count int32 `json:"count"`
}

// LoweredApproval is an edit of the policy after which a wave needed fewer approvals. Only earlier releases have applied such edits.
type LoweredApproval struct {
	// wave is the name of the wave.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave"`
	// from is approval.count before the edit.
	// +required
	// +kubebuilder:validation:Minimum=1
	From int32 `json:"from"`
	// to is approval.count after the edit. It is absent if approval was removed.
	// +optional
	// +kubebuilder:validation:Minimum=0
	To int32 `json:"to,omitempty"`
	// by is change.requestedBy of the edited policy. It is absent if the policy names no requester.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by,omitempty"`
	// time is when the hub saw the edit.
	// +required
	Time metav1.Time `json:"time"`
}

// InheritedCalendars are the calendars that the clusters of a minor upgrade have from their patch policies.
type InheritedCalendars struct {
	// calendars lists the clusters to which each calendar applied when the rollout was approved. Until then, they are the current ones.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Calendars []AppliedCalendar `json:"calendars,omitempty"`
	// policies identify the fields of each patch policy that assign calendars to clusters.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Policies []PolicyHash `json:"policies,omitempty"`
	// changes counts how often a calendar has ceased to apply to a cluster. It is part of the digest, so each change needs new approvals.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Changes int32 `json:"changes,omitempty"`
	// lastChange describes the last of those changes.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	LastChange string `json:"lastChange,omitempty"`
}

// AppliedCalendar is a MaintenanceCalendar with the clusters to which it applies.
type AppliedCalendar struct {
	// name of the calendar.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// clusters is a big-endian number in which the bit for spec.position of each of those ClusterUpgrades is set.
	// +optional
	// +kubebuilder:validation:MaxLength=32768
	Clusters []byte `json:"clusters,omitempty"`
}

// PolicyHash identifies some fields of a RolloutPolicy.
type PolicyHash struct {
	// name of the policy.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// hash of the fields.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash"`
}
