// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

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
