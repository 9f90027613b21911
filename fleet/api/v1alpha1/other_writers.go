// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

const (
	// VersionIgnoredAnnotation holds `true` if the tool that keeps applying the cluster ignores its versions and node images.
	// +windlass:annotation=users;Cluster
	VersionIgnoredAnnotation = "fleet.windlass.dev/version-ignored"
	// AllowVersionAnnotation holds the version to which a client may return the node group on purpose, or with which it may return to an
	// earlier machine template. On a Cluster with a ClusterClass, it allows earlier variables together with that version.
	// +windlass:annotation=users;Node group
	AllowVersionAnnotation = "fleet.windlass.dev/allow-version"
)

// ContinuouslyApplied selects what a policy does with a cluster whose version a tool keeps applying, and that no ClusterRepository declares.
// +kubebuilder:validation:Enum=Include;Omit
type ContinuouslyApplied string

// The values of ContinuouslyApplied.
const (
	// ContinuouslyAppliedInclude upgrades the cluster with a warning, although the tool may undo that.
	ContinuouslyAppliedInclude ContinuouslyApplied = "Include"
	// ContinuouslyAppliedOmit does not select the cluster.
	ContinuouslyAppliedOmit ContinuouslyApplied = "Omit"
)

// Declarer is the client whose manifest, chart or code declares the version of a cluster.
type Declarer struct {
	// name is its field manager, or the object that controls the cluster as KIND/NAME.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=320
	Name string `json:"name"`
	// tool is the product that has this name, such as kubectl, Helm, Terraform, Flux or Argo CD. It is absent if that is not known.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Tool string `json:"tool,omitempty"`
	// continuous is true if it applies the cluster again by itself, as Flux, Argo CD and operators do.
	// +optional
	Continuous bool `json:"continuous,omitempty"`
	// ignoresVersion is true if it is configured to leave the versions and node images as they are.
	// +optional
	IgnoresVersion bool `json:"ignoresVersion,omitempty"`
}

// UndoesWrites reports whether the client would undo a version that the hub writes, without a user's command. d may be nil.
func (d *Declarer) UndoesWrites() bool { return d != nil && d.Continuous && !d.IgnoresVersion }

// VerifiedUpgrade is the result of the verified upgrades of a cluster by replacement. It outlives their ClusterUpgrades.
type VerifiedUpgrade struct {
	// time when the last one ended.
	// +required
	Time metav1.Time `json:"time"`
	// artifact is the version with the values that it has installed.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Artifact string `json:"artifact,omitempty"`
	// committed is true if the hub has committed it to Git, instead of writing it to the management cluster.
	// +optional
	Committed bool `json:"committed,omitempty"`
	// objects are the upgraded node groups, or the Cluster if it has a ClusterClass.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	Objects []VerifiedObject `json:"objects,omitempty"`
	// reverts counts how often another client has undone this artifact.
	// +optional
	Reverts int32 `json:"reverts,omitempty"`
	// revert is the last of them, until the hub sees that its cause is gone.
	// +optional
	Revert *Revert `json:"revert,omitempty"`
}

// VerifiedObject is a node group or a Cluster, with the values to which it must not return.
type VerifiedObject struct {
	// kind of the object.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the object.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// uid of the object. Another one with the same name is new.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:Type=string
	UID types.UID `json:"uid,omitempty"`
	// version that was verified.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`
	// earlier are the first and the latest images, machine templates and variables that upgrades have replaced.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Earlier []EarlierValue `json:"earlier,omitempty"`
	// returnedWith is the version that the object has, while it has gone back.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	ReturnedWith string `json:"returnedWith,omitempty"`
	// intended is true if the annotation fleet.windlass.dev/allow-version has named that version.
	// +optional
	Intended bool `json:"intended,omitempty"`
}

// EarlierValue is a value that an upgrade has replaced.
type EarlierValue struct {
	// field is "machine template", an image field of that template, or a variable.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Field string `json:"field"`
	// value that the field had.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Value string `json:"value"`
}

// RevertState says what has become of a revert.
// +kubebuilder:validation:Enum=Reverted;Intended;Restored
type RevertState string

// The values of RevertState.
const (
	// RevertReverted means that the cluster has the earlier values.
	RevertReverted RevertState = "Reverted"
	// RevertIntended means that it has them, and that AllowVersionAnnotation has allowed that.
	RevertIntended RevertState = "Intended"
	// RevertRestored means that the hub has upgraded it again, and that the writer may still have the earlier values.
	RevertRestored RevertState = "Restored"
)

// Revert is a return to an earlier version or node image after a verified upgrade.
type Revert struct {
	// state is Reverted, Intended (the annotation fleet.windlass.dev/allow-version has allowed it) or Restored (the hub has upgraded the
	// cluster again, and the writer may still have the earlier values).
	// +required
	State RevertState `json:"state"`
	// time when the hub saw the cluster go back.
	// +required
	Time metav1.Time `json:"time"`
	// writer is the client that has written the earlier values. It is absent if that is not known.
	// +optional
	Writer *Declarer `json:"writer,omitempty"`
	// message names the objects and their earlier values.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}

// WentBack reports whether the cluster has earlier values than the verified ones, on purpose or not. v may be nil.
func (v *VerifiedUpgrade) WentBack() bool {
	return v != nil && v.Revert != nil && v.Revert.State != RevertRestored
}

// VerifiedVersionAnnotation holds the version that the hub has last verified after a commit. The guard of `windlass register
// --guard-versions` refuses a lower one.
// +windlass:annotation=Windlass;Node group
const VerifiedVersionAnnotation = "windlass.dev/verified-version"

// EarlierVariablesAnnotation holds the values of variables that upgrades have replaced, such as `amiID=ami-1,amiID of gpu=ami-2`. The guard
// of `windlass register --guard-versions` refuses them.
// +windlass:annotation=Windlass;Cluster
const EarlierVariablesAnnotation = "windlass.dev/earlier-variables"

// RevertedVersionAnnotation holds the version of a commit that the hub has reverted, and that the GitOps tool may still apply. The guard
// refuses it.
// +windlass:annotation=Windlass;Cluster, node group
const RevertedVersionAnnotation = "windlass.dev/reverted-version"
