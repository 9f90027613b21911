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
	// RollbackPatches also does so for a cluster outside staging that breaks after its soak. It aborts a new patch that no Node of the
	// failing node group has had, and installs a corrected image at once in a broken cluster that cannot go back.
	RollbackPatches Rollback = "Patches"
)

// WaveRollback is the only wave of a Rollout with spec.rollback.
const WaveRollback = "rollback"

// MaxMarkerChanges limits the lists of MarkerChanges.
const MaxMarkerChanges = 128

// RolloutRollback describes the upgrade that a Rollout undoes or corrects.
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
	// to names the previous images, the previous patch or the correction.
	// +required
	// +kubebuilder:validation:MaxLength=256
	To string `json:"to"`
	// markers are the values to restore, if Git declares the cluster.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=128
	Markers []MarkerChange `json:"markers,omitempty"`
	// nodeGroups is set if the upgrade has changed the version. Only these node groups return, and the others keep what they have.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	NodeGroups []RollbackNodeGroup `json:"nodeGroups,omitempty"`
	// correction is true if the cluster cannot go back, and gets the values that the catalog has now for the same version.
	// +optional
	Correction bool `json:"correction,omitempty"`
	// by is the author of the Rollback action that has requested it. It is absent if the hub has started it.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by,omitempty"`
}

// Noun is "rollback" or "correction".
func (r *RolloutRollback) Noun() string {
	if r.Correction {
		return "correction"
	}
	return "rollback"
}

// Summary is Noun with the target, such as "rollback to v1.33.4 in eu-1-md". It is empty for nil.
func (r *RolloutRollback) Summary() string {
	if r == nil {
		return ""
	}
	return r.Noun() + " to " + r.To
}

// Result is what happens to the cluster, such as "rolled back to v1.33.4 in eu-1-md".
func (r *RolloutRollback) Result() string {
	if r.Correction {
		return "corrected to " + r.To
	}
	return "rolled back to " + r.To
}

// RollbackNodeGroup is a node group with what it had before an upgrade.
type RollbackNodeGroup struct {
	// kind of the node group.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the node group.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// version that it returns to.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
	// OwnerUndo has the fields that the node group also has in the ClusterUpgrade.
	OwnerUndo `json:",inline"`
}

// OwnerUndo describes how a rollback takes a node group back.
type OwnerUndo struct {
	// undoes is the later patch that its spec may have. No other version is ever lowered.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Undoes string `json:"undoes,omitempty"`
	// replacesNodes is true if a user has allowed the replacement of Nodes that run that patch.
	// +optional
	ReplacesNodes bool `json:"replacesNodes,omitempty"`
	// template is the machine template that it returns to, if the policy names templates.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Template string `json:"template,omitempty"`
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
