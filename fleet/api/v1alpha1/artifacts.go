// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MaxArtifacts limits status.artifacts of a Rollout.
const MaxArtifacts = 300

// MaxCoverage limits the length of Artifact.Coverage.
const MaxCoverage = 2048

// ArtifactEvidence is what a policy knows about an artifact.
// +kubebuilder:validation:Enum=Untested;Passed;Failed
type ArtifactEvidence string

// The states of an artifact.
const (
	// ArtifactUntested means that only a canary, or the one cluster that tries it, may install it.
	ArtifactUntested ArtifactEvidence = "Untested"
	// ArtifactPassed means that the hub has upgraded a cluster to it, which has passed its checks and its soak.
	ArtifactPassed ArtifactEvidence = "Passed"
	// ArtifactFailed means that the cluster that tried it has failed.
	ArtifactFailed ArtifactEvidence = "Failed"
)

// Artifact is what a cluster installs from a release, with the evidence about it.
type Artifact struct {
	// name is the version with the values that apply to a cluster, such as "v1.36.7 with image=ami-0b7".
	// +required
	// +kubebuilder:validation:MaxLength=512
	Name string `json:"name"`
	// lookup is spec.lookup of the ClusterUpgrades that this entry is about. A failure or a cancellation covers all entries of a name.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Lookup string `json:"lookup,omitempty"`

	// coverage is their spec.coverage. A pass counts only for these kinds of machines, or for all if it is absent.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Coverage string `json:"coverage,omitempty"`
	// evidence is Passed once a cluster that the hub has upgraded to it has passed its checks and its soak.
	// +required
	Evidence ArtifactEvidence `json:"evidence"`

	// cluster that tries it or has tried it, as <management cluster>/<namespace>/<name>.
	// +optional
	// +kubebuilder:validation:MaxLength=360
	Cluster string `json:"cluster,omitempty"`

	// cancelled is true if a user has cancelled its rollout. Only a restart installs it again.
	// +optional
	Cancelled bool `json:"cancelled,omitempty"`
}

// RolloutArtifact is an artifact in one Rollout.
type RolloutArtifact struct {
	Artifact `json:",inline"`

	// soak is set while a cluster other than a canary soaks with it.
	// +optional
	Soak *WaveSoak `json:"soak,omitempty"`
}

// PolicyArtifact is an artifact that a Rollout of a policy has tried.
type PolicyArtifact struct {
	Artifact `json:",inline"`

	// target is a hash of the target of that Rollout, without its values.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Target string `json:"target"`

	// version of that target.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`

	// number of that Rollout.
	// +required
	Number int64 `json:"number"`
}

// SuspensionState is how long a Suspension lasts.
// +kubebuilder:validation:Enum=OnTrial;Suspended;Failed
type SuspensionState string

// Suspension is an artifact that the policies which follow this one do not install, even if it was verified.
type Suspension struct {
	// artifact is the version with the values of the cluster.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Artifact string `json:"artifact"`

	// cluster that is the cause, as <management cluster>/<namespace>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=360
	Cluster string `json:"cluster"`

	// state is OnTrial while the cluster is upgraded, has just broken or soaks again, and Suspended until it recovers. It is Failed if the
	// cluster was rolled back, or if it got another artifact or was deleted first.
	// +required
	State SuspensionState `json:"state"`

	// message describes the problem.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message"`

	// since is when it got this state.
	// +required
	Since metav1.Time `json:"since"`

	// graceUntil is the end of a grace period that an earlier release has started.
	//
	// Deprecated: Use dueAt of the incident.
	// +optional
	GraceUntil *metav1.Time `json:"graceUntil,omitempty"`
}

// Artifact returns the worst result among the entries of an artifact, or the zero value.
func (s *RolloutStatus) Artifact(name string) Artifact {
	for _, evidence := range [...]ArtifactEvidence{ArtifactFailed, ArtifactUntested, ArtifactPassed} {
		if i := slices.IndexFunc(s.Artifacts, func(a RolloutArtifact) bool { return a.Name == name && a.Evidence == evidence }); i >= 0 {
			return s.Artifacts[i].Artifact
		}
	}
	return Artifact{}
}

// ArtifactOf returns the entry with the artifact, the lookup and the coverage of an upgrade, or the zero value.
func (s *RolloutStatus) ArtifactOf(cu *ClusterUpgrade) RolloutArtifact {
	for _, a := range s.Artifacts {
		if a.Name == cu.Spec.Artifact && a.Lookup == cu.Spec.Lookup && a.Coverage == cu.Spec.Coverage {
			return a
		}
	}
	return RolloutArtifact{}
}

// FailedArtifacts returns the artifacts that have failed in this Rollout, or that it omits because they had failed before.
func (s *RolloutStatus) FailedArtifacts() (failed []Artifact) {
	for _, a := range s.Artifacts {
		if a.Evidence == ArtifactFailed {
			failed = append(failed, a.Artifact)
		}
	}
	return failed
}

// Gates reports whether a check applies to an upgrade: by the wave in which it runs, by the wave that the policy gives its
// cluster, or because it goes first.
func (c PolicyCheck) Gates(cu *ClusterUpgrade) bool {
	goesFirst := cu.Spec.Canary || cu.Spec.Trial
	return c.GatesWaveOf(cu) || goesFirst && c.AppliesTo(WaveCanaries)
}

// GatesWaveOf reports whether a check applies to an upgrade even if that does not go first.
func (c PolicyCheck) GatesWaveOf(cu *ClusterUpgrade) bool {
	return c.AppliesTo(cu.Spec.Wave) || cu.Spec.PolicyWave != "" && c.AppliesTo(cu.Spec.PolicyWave)
}
