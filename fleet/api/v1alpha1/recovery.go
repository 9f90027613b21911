// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Recovery selects who continues after the hub has stopped a rollout.
// +kubebuilder:validation:Enum=Manual;Automatic
type Recovery string

// Values of spec.recovery.
const (
	// RecoveryManual waits for a RolloutAction or an edit.
	RecoveryManual Recovery = "Manual"
	// RecoveryAutomatic lets the hub resume what it has stopped itself. It is the default.
	RecoveryAutomatic Recovery = "Automatic"
)

// RecoveryAuthor is the author of the actions that the hub takes for RecoveryAutomatic.
const RecoveryAuthor = "windlass-hub"

// MaxRecoveryClusters limits each list of a RolloutRecovery.
const MaxRecoveryClusters = 100

// RolloutRecovery describes how a Rollout takes over from one that could not continue.
type RolloutRecovery struct {
	// supersedes is the name of that Rollout. It is empty with resumes.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Supersedes string `json:"supersedes"`
	// reason describes why it could not continue.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Reason string `json:"reason"`
	// first lists the clusters that it has left failed or partially upgraded. They go first in their own waves.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=360
	First []string `json:"first,omitempty"`
	// finishes is true if the Rollout has only the clusters in first, which must finish its version before they can get a newer one.
	// +optional
	Finishes bool `json:"finishes,omitempty"`
	// repeats is true if the Rollout continues the same release, because a failure in the other one no longer counts.
	// +optional
	Repeats bool `json:"repeats,omitempty"`
	// resumes is true if the Rollout upgrades only the clusters in first, which a lost hub has left broken, so that they can be rolled back.
	// +optional
	Resumes bool `json:"resumes,omitempty"`
	// blocked lists the clusters that could not start in it. Only earlier releases set it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=360
	Blocked []string `json:"blocked,omitempty"`
}

// Recoveries returns the actions that the hub has taken by itself, oldest first.
func (s *RolloutStatus) Recoveries() (all []RecordedAction) {
	for _, a := range s.Actions {
		if a.Automatic {
			all = append(all, a)
		}
	}
	return all
}
