// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Follow takes the versions of a policy from a VersionCatalog.
//
// +kubebuilder:validation:XValidation:rule=`!has(self.afterTimeout) || has(self.after)`,message="target.follow.afterTimeout: requires after, for example after: staging",fieldPath=".afterTimeout"
type Follow struct {
	// catalog is the name of a VersionCatalog in this namespace.
	// +required
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="target.follow.catalog: must be the name of a VersionCatalog, for example upstream"
	Catalog string `json:"catalog"`
	// after names a policy of this namespace that must have verified a version first.
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:XValidation:rule=`self.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$')`,message="target.follow.after: must be the name of a RolloutPolicy, for example staging"
	After string `json:"after,omitempty"`
	// afterTimeout is how long the policy waits for the one in after. If that has neither passed, suspended, failed nor cancelled a
	// release by then, this policy tries it with its own canaries. Time does not count while that policy is paused or frozen, or lacks
	// an approval. It requires after, canaries and automatic recovery. Default: no limit.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) >= duration('1h') && duration(self) <= duration('8760h')`,message="target.follow.afterTimeout: must be a duration from 1h to 8760h, for example 168h"
	AfterTimeout *metav1.Duration `json:"afterTimeout,omitempty"`
	// minAge is the time that must pass after the hub first saw a version, or after the policy in follow.after verified it.
	// Default: 72h without after if the catalog has a source, otherwise 0s.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) <= duration('8760h')`,message="target.follow.minAge: must be a duration of up to 8760h, for example 72h"
	MinAge *metav1.Duration `json:"minAge,omitempty"`
	// maxVersions has the newest version that the policy may install, for each minor version that needs such a limit. A version without a
	// build allows all its builds. Expediting a release does not lift the limit. Default: no limit.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MaxLength=64
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^v1[.][0-9]{1,3}[.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?$')`,message="target.follow.maxVersions: each must be a full Kubernetes version, for example v1.35.9"
	// +kubebuilder:validation:XValidation:rule=`self.all(a, self.exists_one(b, b.find('^v1[.][0-9]+') == a.find('^v1[.][0-9]+')))`,message="target.follow.maxVersions: must have at most one version for each minor version, for example [v1.34.12, v1.35.9]"
	MaxVersions []string `json:"maxVersions,omitempty"`
	// upTo is the highest minor version to which clusters climb, such as v1.35. minorUpgrade: Allow requires it or maxMinorsBehind.
	// +optional
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:XValidation:rule=`self.matches('^v1[.][0-9]{1,3}$')`,message="target.follow.upTo: must be a minor version, for example v1.35"
	UpTo string `json:"upTo,omitempty"`

	// maxMinorsBehind lets clusters climb until they are at most this many minor versions behind the newest one of the catalog,
	// but not past upTo. With 1, they leave 1.35 when 1.37 is released. It requires minorUpgrade: Allow.
	// +optional
	// +kubebuilder:validation:XValidation:rule=`self >= 0 && self <= 10`,message="target.follow.maxMinorsBehind: must be 0 to 10, for example 1"
	MaxMinorsBehind *int32 `json:"maxMinorsBehind,omitempty"`

	// revisions makes each revision of the snap a release, also one that keeps its Kubernetes version. It requires channel.
	// Default: true with source: Snap and the channel ${minor}-classic/stable, if the policies in after and patchedBy follow
	// revisions too. Only a written true starts a rollout for a cluster whose version is current and whose revision is unknown.
	// +optional
	Revisions *bool `json:"revisions,omitempty"`
}

// HasSteps reports whether a target has several versions, each of which gets its own Rollout.
func (t Target) HasSteps() bool { return len(t.Versions) > 0 || t.Follow != nil }

// withVersion fills ${version}, ${version.number} and ${minor} into a name.
func withVersion(name, version string) string {
	major, rest, _ := strings.Cut(strings.TrimPrefix(version, "v"), ".")
	minor, _, _ := strings.Cut(rest, ".")
	version = strings.ReplaceAll(version, "+", "-") // no name has a +
	name = strings.ReplaceAll(name, "${version}", version)
	name = strings.ReplaceAll(name, "${version.number}", strings.TrimPrefix(version, "v"))
	return strings.ReplaceAll(name, "${minor}", major+"."+minor)
}

// ForVersion returns the target with one version, which is filled into its channel, its ClusterClass and its templates.
func (t Target) ForVersion(version string) Target {
	t.Version, t.Versions, t.Follow, t.ClusterAPI = version, nil, nil, t.ClusterAPI.ForVersion(version)
	if t.Channel != nil {
		t.Channel = new(withVersion(*t.Channel, version))
	}
	return t
}

// MaxSteps is the number of minor versions that the status of a policy lists.
const MaxSteps = 20

// PolicyStep is the state of one minor version in a policy with several versions.
type PolicyStep struct {
	// minor version, such as v1.34.
	// +required
	// +kubebuilder:validation:MaxLength=8
	Minor string `json:"minor"`
	// rollout is the name of its last Rollout, which may have been deleted.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	Rollout string `json:"rollout,omitempty"`
	// version of that Rollout.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
	// values has the fingerprints of the values of that Rollout, separated by commas.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Values string `json:"values,omitempty"`
	// phase of that Rollout.
	// +optional
	Phase RolloutPhase `json:"phase,omitempty"`
	// behind are the clusters that this Rollout leaves behind.
	// +optional
	Behind *ClustersBehind `json:"behind,omitempty"`
	// next is the version that comes next.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Next string `json:"next,omitempty"`
	// withdrawn is a newer release that is not started until it is accepted in the catalog.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Withdrawn string `json:"withdrawn,omitempty"`
	// notBefore is when the wait of next ends, if that is known. With the reason VersionNotVerified it is the time of
	// follow.afterTimeout, and a verification ends the wait sooner.
	// +optional
	NotBefore *metav1.Time `json:"notBefore,omitempty"`
	// reason explains why the next version is waiting, or why there is none.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason,omitempty"`
	// message describes the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
	// afterClock is set while a release waits for the policy in follow.after, and follow.afterTimeout limits that wait.
	// +optional
	AfterClock *AfterClock `json:"afterClock,omitempty"`
}

// AfterClock measures how long the policy in follow.after has had no result for the releases of a minor version.
type AfterClock struct {
	// startedAt is when the wait started.
	// +required
	StartedAt metav1.Time `json:"startedAt"`
	// elapsedSeconds is the time that counted before the current period.
	// +optional
	// +kubebuilder:validation:Minimum=0
	ElapsedSeconds int64 `json:"elapsedSeconds,omitempty"`
	// since is the start of the current period. It is absent while time does not count.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
}

// MaxVerified is the number of verified versions that a policy remembers.
const MaxVerified = 60

// AcceptUnverifiedAnnotation holds the releases that start without follow.after and follow.minAge, as windlass status prints them.
// +windlass:annotation=users;RolloutPolicy
const AcceptUnverifiedAnnotation = "fleet.windlass.dev/accept-unverified"

// VerifiedVersion is a version whose Rollout has succeeded and has upgraded a cluster.
type VerifiedVersion struct {
	// version, such as v1.34.2.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
	// at is when the Rollout ended.
	// +required
	At metav1.Time `json:"at"`
	// values has the fingerprints of the values that were verified with it, separated by commas.
	// +optional
	// +kubebuilder:validation:MaxLength=4096
	Values string `json:"values,omitempty"`
	// rollout is the name of that Rollout, if there is a caveat.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Rollout string `json:"rollout,omitempty"`
	// caveat names a check that did not pass.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Caveat string `json:"caveat,omitempty"`
}

// ExcludedVersion is a version that a VersionCatalog has blocked, or that its source has withdrawn.
type ExcludedVersion struct {
	// version, such as v1.34.2.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
	// catalogUID identifies that catalog. Any other one must accept the version explicitly.
	// +required
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=64
	CatalogUID types.UID `json:"catalogUID"`
	// blocked is false if it was only withdrawn.
	// +optional
	Blocked bool `json:"blocked,omitempty"`
}

// IneligibleClusters are selected clusters to which no version of a policy can be applied.
type IneligibleClusters struct {
	// count of all of them.
	// +required
	// +kubebuilder:validation:Minimum=0
	Count int32 `json:"count"`
	// messages name the first ten, each with its reason.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	// +kubebuilder:validation:items:MaxLength=1024
	Messages []string `json:"messages,omitempty"`
}

// CurrentRollouts returns the names of the last Rollout of a policy, or of the last one of each step.
func (s *RolloutPolicyStatus) CurrentRollouts() (names []string) {
	for _, step := range s.Steps {
		if step.Rollout != "" {
			names = append(names, step.Rollout)
		}
	}
	if len(names) == 0 && s.Rollout != "" {
		return []string{s.Rollout}
	}
	return names
}
