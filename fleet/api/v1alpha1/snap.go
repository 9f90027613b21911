// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

// SnapRevision is the build of the k8s snap for one architecture.
type SnapRevision struct {
	// architecture as in the status of a Node, such as amd64.
	// +required
	// +kubebuilder:validation:MaxLength=32
	Architecture string `json:"architecture"`
	// revision of the snap, such as "4200".
	// +required
	// +kubebuilder:validation:MaxLength=10
	Revision string `json:"revision"`
}

// SnapTarget has the snap revisions that an in-place upgrade installs.
type SnapTarget struct {
	// revisions has one entry for each architecture.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Revisions []SnapRevision `json:"revisions,omitempty"`
	// byRevision is true if machines are refreshed to their revision instead of to the channel. A change of the minor version
	// always uses the channel.
	// +optional
	ByRevision bool `json:"byRevision,omitempty"`
}

// RevisionFor returns the revision for an architecture. It is empty if there is none, or if t is nil.
func (t *SnapTarget) RevisionFor(architecture string) string {
	if t == nil {
		return ""
	}
	for _, r := range t.Revisions {
		if r.Architecture == architecture {
			return r.Revision
		}
	}
	return ""
}

// SnapSource is the setting that selects the snap of a new machine.
// +kubebuilder:validation:Enum=Annotation;Config;Version
type SnapSource string

// The sources, in the order of their precedence.
const (
	// SnapFromAnnotation is the release annotation of the machine template.
	SnapFromAnnotation SnapSource = "Annotation"
	// SnapFromConfig is channel, revision or localPath of the bootstrap configuration.
	SnapFromConfig SnapSource = "Config"
	// SnapFromVersion is the stable channel of the minor version in spec.version.
	SnapFromVersion SnapSource = "Version"
)

// SnapHold reports whether the bootstrap commands of a node group hold the snap.
// +kubebuilder:validation:Enum=Held;NotHeld;Unknown
type SnapHold string

// Values of hold.
const (
	// SnapHeld means that snapd does not refresh the snap of a new machine automatically.
	SnapHeld SnapHold = "Held"
	// SnapNotHeld means that no bootstrap command holds the snap.
	SnapNotHeld SnapHold = "NotHeld"
	// SnapHoldUnknown means that the bootstrap configuration could not be read.
	SnapHoldUnknown SnapHold = "Unknown"
)

// SnapStatus describes the k8s snap of a node group of Canonical Kubernetes.
type SnapStatus struct {
	// installs is the snap of a new machine, such as channel=1.36-classic/stable.
	// +optional
	// +kubebuilder:validation:MaxLength=330
	Installs string `json:"installs,omitempty"`
	// source is the setting that selects that snap.
	// +optional
	Source SnapSource `json:"source,omitempty"`
	// hold reports whether new machines hold the snap. The hub cannot see the hold of an existing node.
	// +optional
	Hold SnapHold `json:"hold,omitempty"`
	// revisions counts machines by architecture and revision, most first, at most 20.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Revisions []RevisionCount `json:"revisions,omitempty"`
	// nodesRead is true if the revisions were read from the Nodes. Otherwise they are those that Windlass has last installed.
	// +optional
	NodesRead bool `json:"nodesRead,omitempty"`
	// refreshedOutside names up to 20 machines whose snap was refreshed outside a rollout.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=253
	RefreshedOutside []string `json:"refreshedOutside,omitempty"`
}

// RevisionCount is the number of machines with one snap revision.
type RevisionCount struct {
	// architecture of the machines.
	// +optional
	// +kubebuilder:validation:MaxLength=32
	Architecture string `json:"architecture,omitempty"`
	// revision is absent if it is not known.
	// +optional
	// +kubebuilder:validation:MaxLength=10
	Revision string `json:"revision,omitempty"`
	// machines is their number.
	// +required
	Machines int32 `json:"machines"`
}
