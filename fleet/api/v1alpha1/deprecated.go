// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// EngineProvider means EngineHub with RefreshProvider.
//
// Deprecated: Use EngineHub.
const EngineProvider Engine = "Provider"

// Grant is the type of the deprecated field spec.grant of a ManagementCluster.
// +kubebuilder:validation:Enum=Owner;Machine
type Grant string

// The values of Grant.
//
// Deprecated: They have no effect.
const (
	GrantOwner   Grant = "Owner"
	GrantMachine Grant = "Machine"
)

// LateJoiners is the type of the deprecated field spec.catchUp.lateJoiners of a RolloutPolicy.
// +kubebuilder:validation:Enum=Include;Ignore
type LateJoiners string

// The values of LateJoiners.
//
// Deprecated: Use Behind.
const (
	LateJoinersInclude LateJoiners = "Include"
	LateJoinersIgnore  LateJoiners = "Ignore"
)

// Drift is the type of the deprecated field spec.catchUp.drift of a RolloutPolicy.
// +kubebuilder:validation:Enum=Report;Correct
type Drift string

// The values of Drift.
//
// Deprecated: Use Behind.
const (
	DriftReport  Drift = "Report"
	DriftCorrect Drift = "Correct"
)

// Deprecations returns a note for each deprecated field that is set.
func (s *RolloutPolicySpec) Deprecations() []string {
	const successor = " are listed in status.behind, and catchUp.behind: Upgrade upgrades them"
	var notes []string
	if s.CatchUp != nil && s.CatchUp.LateJoiners != "" {
		notes = append(notes, "spec.catchUp.lateJoiners is deprecated and has no effect: clusters that are selected late"+successor)
	}
	if s.CatchUp != nil && s.CatchUp.Drift != "" {
		notes = append(notes, "spec.catchUp.drift is deprecated and has no effect: clusters that leave the target"+successor)
	}
	return notes
}

// Deprecations returns a note for each deprecated field or value that is set.
func (s *ManagementClusterSpec) Deprecations() []string {
	var notes []string
	if s.Engine == EngineProvider {
		notes = append(notes, "spec.engine: Provider is deprecated and means engine: Hub with refresh: Provider")
	}
	if s.Grant != "" {
		notes = append(notes, "spec.grant is deprecated and has no effect: the engine orders the machines")
	}
	return notes
}

// MachineGrant is the type of the deprecated field status.machines[].grant of a ClusterUpgrade.
type MachineGrant struct {
	// at is the time of the last upgrade request.
	// +required
	At metav1.Time `json:"at"`
	// from is the kubelet version before the first attempt.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	From string `json:"from,omitempty"`
	// seen reports that the request was observed on the machine.
	// +optional
	Seen bool `json:"seen,omitempty"`
	// changeIDs of snapd that were seen since the first request, the last 8.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:items:MaxLength=256
	ChangeIDs []string `json:"changeIDs,omitempty"`
	// attempts that started since the first request.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Attempts int32 `json:"attempts,omitempty"`
	// put is the number of attempts that started since at.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Put int32 `json:"put,omitempty"`
	// blindSince is when the request was removed while no change ID was visible.
	// +optional
	BlindSince *metav1.Time `json:"blindSince,omitempty"`
	// failures since the first request.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failures int32 `json:"failures,omitempty"`
	// failedAt is when the request of at failed.
	// +optional
	FailedAt *metav1.Time `json:"failedAt,omitempty"`
	// lastError is the last error that was reported.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	LastError string `json:"lastError,omitempty"`
}
