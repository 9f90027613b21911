// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// Rollback selects what the hub undoes by itself.
// +kubebuilder:validation:Enum=Never;Images;Patches
type Rollback string

// Values of spec.rollback.
const (
	// RollbackNever leaves a broken cluster as it is. It is the default.
	RollbackNever Rollback = "Never"
	// RollbackImages returns a cluster to its previous node image if a new image of the same version has broken it.
	RollbackImages Rollback = "Images"
	// RollbackPatches also does so for a cluster outside staging that breaks after its soak.
	RollbackPatches Rollback = "Patches"
)

// WaveRollback is the only wave of a Rollout with spec.rollback.
const WaveRollback = "rollback"

// MaxMarkerChanges limits the lists of MarkerChanges.
const MaxMarkerChanges = 128

// RolloutRollback describes the upgrade that a Rollout undoes.
type RolloutRollback struct {
	// rollout is the name of the Rollout that has broken the cluster.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Rollout string `json:"rollout"`
	// upgrade is the name of its ClusterUpgrade.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Upgrade string `json:"upgrade"`
	// retries is the number of retries after which that has failed.
	// +optional
	Retries int32 `json:"retries,omitempty"`
	// dropped counts the earlier rollbacks of that attempt which may have been dropped: after a recovery, or an edit of the policy.
	// +optional
	Dropped int32 `json:"dropped,omitempty"`
	// cluster as <management cluster>/<namespace>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=360
	Cluster string `json:"cluster"`
	// reason describes what has failed.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Reason string `json:"reason"`
	// to names the previous images.
	// +required
	// +kubebuilder:validation:MaxLength=256
	To string `json:"to"`
	// markers are the values to restore, if Git declares the cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Markers []MarkerChange `json:"markers,omitempty"`
}

// MarkerChange is the change of a marked value in Git.
type MarkerChange struct {
	// id is a hash of the file, the marker's text and its position among equal markers.
	// +required
	// +kubebuilder:validation:MaxLength=16
	ID string `json:"id"`
	// from is the previous value.
	// +required
	// +kubebuilder:validation:MaxLength=512
	From string `json:"from"`
	// to is the new value.
	// +required
	// +kubebuilder:validation:MaxLength=512
	To string `json:"to"`
}

// IsRollback reports whether a Rollout undoes an upgrade. It is then no release of its policy, and supersedes nothing.
func (ro *Rollout) IsRollback() bool { return ro.Spec.Rollback != nil }
