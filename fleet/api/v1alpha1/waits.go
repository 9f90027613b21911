// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// TimedWait is how long a rollout has waited for one reason while work was allowed. Progress resets it, and an interruption does not.
type TimedWait struct {
	// reason is one of the reasons in docs/status.md.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// elapsedSeconds is the time before the current period.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ElapsedSeconds int64 `json:"elapsedSeconds,omitempty"`
	// since is the start of the current period. It is absent while time does not count.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// overdue means that a wait with this reason requires action.
	// +optional
	Overdue bool `json:"overdue,omitempty"`
}

// IsOverdue reports whether the rollout has waited too long for a reason.
func (s *RolloutStatus) IsOverdue(reason string) bool {
	return slices.ContainsFunc(s.Waits, func(w TimedWait) bool { return w.Reason == reason && w.Overdue })
}

// FailedRequest is a request of the hub that keeps failing.
type FailedRequest struct {
	// reason is StopFailed if machines may start that should not, and otherwise RequestFailed.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// message has the error.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// since is when the failure was first reported.
	// +required
	Since metav1.Time `json:"since"`
	// lastSeen is when it last occurred, to within a minute.
	// +required
	LastSeen metav1.Time `json:"lastSeen"`
}

// BlockedAttempt is why an attempt was deferred. The hub removes its requests then, so the cluster may no longer show the cause.
type BlockedAttempt struct {
	// reason is the reason with which the cluster was deferred.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// message has the cause.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// requiresAction means that the cause has required action. That lasts through further attempts, until a machine starts.
	// +optional
	RequiresAction bool `json:"requiresAction,omitempty"`
}

// LocalFailure is a series of failures that are no evidence against the release. It continues in the next Rollout.
type LocalFailure struct {
	// reason is one of the reasons of class Local in docs/status.md.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// message has the last error.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// since is the time of the first failure.
	// +required
	Since metav1.Time `json:"since"`
	// lastAt is the time of the last failure.
	// +required
	LastAt metav1.Time `json:"lastAt"`
	// count is the number of failures. Each doubles the delay before the next attempt.
	// +required
	// +kubebuilder:validation:Minimum=1
	Count int32 `json:"count"`
	// podsUnread means that a blocked drain or deletion counts as local although the hub may not read the Pods of the new nodes.
	// +optional
	PodsUnread bool `json:"podsUnread,omitempty"`
}

// CleanupFailedAnnotation holds the claim of a deleted upgrade, and after a line break the error with which its cleanup keeps failing.
// +windlass:annotation=Windlass;WorkloadCluster
const CleanupFailedAnnotation = "fleet.windlass.dev/cleanup-failed"

// CleanupError returns the error in CleanupFailedAnnotation for as long as the cluster has that claim.
func (wc *WorkloadCluster) CleanupError() string {
	if claim, message, _ := strings.Cut(wc.Annotations[CleanupFailedAnnotation], "\n"); claim != "" && claim == wc.Status.ClaimedBy {
		return message
	}
	return ""
}
