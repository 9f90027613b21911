// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RolloutPolicyStatus is the observed state of a policy.
type RolloutPolicyStatus struct {
	// conditions contains Ready, which is True if the policy is valid, its references resolve, and it is planned, and UpToDate, which
	// is True if every selected cluster runs the usable release. Stalled exists only while a halt or a broken cluster requires action.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// target is in the format of the upgrade annotation, such as channel=1.36-classic/stable.
	// +optional
	// +kubebuilder:validation:MaxLength=330
	Target string `json:"target,omitempty"`
	// rollout is the name of the latest Rollout, which may have been deleted.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Rollout string `json:"rollout,omitempty"`
	// number is the highest number that a Rollout of this policy has had.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Number int64 `json:"number,omitempty"`
	// selected counts the clusters that the policy selects now.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Selected int32 `json:"selected,omitempty"`
	// canaries counts the canaries among them.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Canaries int32 `json:"canaries,omitempty"`
	// behind are the clusters that the policy selects, that are not at the target, and that its rollout will not upgrade. They
	// need another rollout. For all clusters that lack a release, see outdated. At most a minute old.
	// +optional
	Behind *ClustersBehind `json:"behind,omitempty"`
	// outdated counts the selected clusters that lack the policy's target or a release of its catalog. Unlike behind, it includes
	// those that a rollout is going to upgrade. For a policy that follows patches, these are the clusters that windlass clusters
	// shows as behind. It is the column BEHIND. At most a minute old.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Outdated *int32 `json:"outdated,omitempty"`
	// oldestVersion is the oldest kubelet version among the selected clusters. At most a minute old.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	OldestVersion string `json:"oldestVersion,omitempty"`
	// waves are the effective values of each wave, in order.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=22
	Waves []EffectiveWave `json:"waves,omitempty"`
	// steps has the last Rollout and the next version of each minor version, with target.versions or target.follow.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	Steps []PolicyStep `json:"steps,omitempty"`
	// ineligible are the selected clusters that no step includes.
	// +optional
	Ineligible *IneligibleClusters `json:"ineligible,omitempty"`
	// verified are the last versions that its Rollouts have verified, for policies that follow this one.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=60
	Verified []VerifiedVersion `json:"verified,omitempty"`
	// artifacts is the evidence from its Rollouts, which outlives them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=300
	Artifacts []PolicyArtifact `json:"artifacts,omitempty"`

	// episodes are the faults, holds, pauses and lags of deleted clusters that last, or that have ended since the last RolloutRecord.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Episodes []Episode `json:"episodes,omitempty"`
	// incidents are the clusters that have broken after their upgrade, and what has followed from that.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Incidents []Incident `json:"incidents,omitempty"`
	// observedSince is when the hub started to record incidents. An earlier upgrade is not observed after its soak, except for followers.
	// +optional
	ObservedSince *metav1.Time `json:"observedSince,omitempty"`

	// actionRequired is the first action that windlass status lists for the policy, once that has lasted one to two minutes. The cause of
	// the condition Stalled takes precedence.
	// +optional
	ActionRequired *RequiredAction `json:"actionRequired,omitempty"`

	// suspensions are the artifacts that policies with this one in follow.after must not install. Those of incidents
	// also stop this policy.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Suspensions []Suspension `json:"suspensions,omitempty"`

	// lag records since when clusters have lacked a release, with target.follow.
	// +optional
	Lag *PolicyLag `json:"lag,omitempty"`
	// deferrals records since when cluster owners have deferred their upgrades, the longest first. It outlives Rollouts.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=500
	Deferrals []DeferralGroup `json:"deferrals,omitempty"`

	// excluded are the blocked and withdrawn versions of the catalog. They stay excluded if that is deleted or replaced.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=600
	Excluded []ExcludedVersion `json:"excluded,omitempty"`
	// unverified lists the last versions whose rollout succeeded only because checks were overridden. They do not count for follow.after.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Unverified []VerifiedVersion `json:"unverified,omitempty"`

	// expedited are the releases to which an Expedite action applies now, the newest action first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Expedited []ExpeditedRelease `json:"expedited,omitempty"`
	// fixes has the last expedited release of each minor version, also after its action has expired. A minor upgrade must not remove them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	Fixes []ExpeditedFix `json:"fixes,omitempty"`
	// yielding names the Rollouts that start no further cluster, so that an expedited release can supersede them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:items:MaxLength=63
	Yielding []string `json:"yielding,omitempty"`
	// clusterNames tells the name of a deleted cluster in the spec from one that has never matched.
	// +optional
	ClusterNames *ClusterNames `json:"clusterNames,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// ClusterNames is the history of the names in spec.clusters, spec.canaries and spec.waves.
type ClusterNames struct {
	// matched are the names that match a selected cluster, or once did.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8600
	// +kubebuilder:validation:items:MaxLength=360
	Matched []string `json:"matched,omitempty"`
	// unknown are the names that matched no cluster when a hub first recorded them for an existing policy. Their clusters may have
	// been deleted before that.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=8600
	// +kubebuilder:validation:items:MaxLength=360
	Unknown []string `json:"unknown,omitempty"`
	// except is the history of the names in spec.clusters.except. It is absent if there are none, or no hub has recorded them yet.
	// +optional
	Except *ExceptedNames `json:"except,omitempty"`
}

// ExceptedNames is the history of the names in spec.clusters.except.
type ExceptedNames struct {
	// matched are the names that match a cluster, or once did.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=360
	Matched []string `json:"matched,omitempty"`
	// unknown are the names that matched no cluster when a hub first recorded them for an existing policy.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=360
	Unknown []string `json:"unknown,omitempty"`
}

// ClustersBehind are clusters that are not at the target of a policy.
type ClustersBehind struct {
	// count of all of them.
	// +required
	// +kubebuilder:validation:Minimum=0
	Count int32 `json:"count"`
	// clusters are the first ten, as <management cluster>/<namespace>/<name>.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=360
	Clusters []string `json:"clusters,omitempty"`
}

// EffectiveWave is a wave with defaults applied and percentages resolved.
type EffectiveWave struct {
	// name of the wave.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`
	// clusters counts the clusters that the wave currently selects.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Clusters int32 `json:"clusters,omitempty"`
	// maxConcurrency in clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxConcurrency int32 `json:"maxConcurrency,omitempty"`
	// maxFailures in clusters.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxFailures int32 `json:"maxFailures,omitempty"`
}

// WaitsForRestart reports whether the policy has no Rollout because an earlier policy of its name was cancelled with the same target.
func (p *RolloutPolicy) WaitsForRestart() bool {
	ready := meta.FindStatusCondition(p.Status.Conditions, ReadyCondition)
	return p.Status.Number == 0 && ready != nil && ready.Reason == string(RolloutCancelled)
}

// RequiredAction is a problem that only a user can resolve.
type RequiredAction struct {
	// reason is one of docs/status.md.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// message states the problem.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message"`
	// since is when the problem started, if that is known.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// steps are the commands that windlass status prints for it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Steps []RequiredStep `json:"steps,omitempty"`
	// observedGeneration is the generation of the policy for which it was found.
	// +required
	// +kubebuilder:validation:Minimum=0
	ObservedGeneration int64 `json:"observedGeneration"`
}

// MaxRequiredSteps bounds the steps of a RequiredAction.
const MaxRequiredSteps = 10

// RequiredStep is a command that helps to resolve a RequiredAction.
type RequiredStep struct {
	// advice says when the command applies, and what it does.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Advice string `json:"advice"`
	// command is for a shell. It is absent if it is too long; windlass status prints it.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Command string `json:"command,omitempty"`
}
