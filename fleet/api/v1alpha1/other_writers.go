// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

const (
	// VersionIgnoredAnnotation holds `true` if the tool that keeps applying the cluster ignores its versions and node images.
	// +windlass:annotation=users;Cluster
	VersionIgnoredAnnotation = "fleet.windlass.dev/version-ignored"
	// AllowVersionAnnotation holds the version to which a client may return the node group on purpose, or with which it may return to an
	// earlier machine template.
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

// VerifiedUpgrade is what the node groups of a cluster had when the hub last verified an upgrade by replacement.
type VerifiedUpgrade struct {
	// time of the verification.
	// +required
	Time metav1.Time `json:"time"`
	// nodeGroups are the control plane and the pools that the upgrade has changed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	NodeGroups []VerifiedNodeGroup `json:"nodeGroups,omitempty"`
	// revert is set after another client has undone the upgrade.
	// +optional
	Revert *Revert `json:"revert,omitempty"`
}

// VerifiedNodeGroup is the spec of a node group after a verified upgrade.
type VerifiedNodeGroup struct {
	// kind of the node group.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the node group.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// version of its new machines.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Version string `json:"version,omitempty"`
	// machineTemplate is the name of its infrastructure template.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	MachineTemplate string `json:"machineTemplate,omitempty"`
}

// Revert is a return to an earlier version or node image after a verified upgrade.
type Revert struct {
	// writer is the field manager that has written the earlier values. It is absent if that is not known.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Writer string `json:"writer,omitempty"`
	// time when the hub last saw the cluster go back.
	// +required
	Time metav1.Time `json:"time"`
	// message names the node groups and their earlier values.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// count is how often this release has been undone in the cluster.
	// +required
	// +kubebuilder:validation:Minimum=1
	Count int32 `json:"count"`
}
