// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// VersionCatalog lists the releases that RolloutPolicies of its namespace can follow.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=vc,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:printcolumn:name="Source",type=string,JSONPath=`.spec.source`
// +kubebuilder:printcolumn:name="Newest",type=string,JSONPath=`.status.versions[0].version`
// +kubebuilder:printcolumn:name="Ready",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type VersionCatalog struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is the desired state.
	// +required
	Spec VersionCatalogSpec `json:"spec"`
	// status is the observed state.
	// +optional
	Status VersionCatalogStatus `json:"status,omitempty,omitzero"`
}

// VersionCatalogList is a list of VersionCatalogs.
//
// +kubebuilder:object:root=true
type VersionCatalogList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []VersionCatalog `json:"items"`
}

// VersionSource is a publisher of releases.
// +kubebuilder:validation:Enum=Kubernetes;RKE2;K3s;Snap
type VersionSource string

// Values of spec.source.
const (
	// SourceKubernetes is https://dl.k8s.io/release.
	SourceKubernetes VersionSource = "Kubernetes"
	// SourceRKE2 is https://update.rke2.io/v1-release/channels.
	SourceRKE2 VersionSource = "RKE2"
	// SourceK3s is https://update.k3s.io/v1-release/channels.
	SourceK3s VersionSource = "K3s"
	// SourceSnap is the stable channels of the k8s snap at https://api.snapcraft.io/v2/snaps/info/k8s.
	SourceSnap VersionSource = "Snap"
)

// VersionCatalogSpec defines the source of releases, and lists additional, blocked and accepted ones.
//
// +kubebuilder:validation:XValidation:rule=`has(self.source) || !has(self.url)`,message="spec.url: requires source, which is the format of the mirror, for example source: Kubernetes",fieldPath=".url"
// +kubebuilder:validation:XValidation:rule=`has(self.source) || !has(self.secretRef)`,message="spec.secretRef: requires source, which is the format of the mirror, for example source: Kubernetes",fieldPath=".secretRef"
// +kubebuilder:validation:XValidation:rule=`!has(self.url) || !has(self.secretRef)`,message="spec.url: url and secretRef are mutually exclusive; put the address into the Secret, for example url: https://mirror.example.com/release",fieldPath=".url"
type VersionCatalogSpec struct {
	// source is read hourly: Kubernetes, RKE2, K3s or Snap. Without it only versions counts.
	// +optional
	Source VersionSource `json:"source,omitempty"`
	// url of a mirror of the source.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches('^https?://[^@/?# ]+(/[^?# ]*)?$')`,message="spec.url: must be an http or https URL without a user or a query, for example https://mirror.example.com/release"
	URL string `json:"url,omitempty"`
	// secretRef names a Secret for a mirror of the source, with the key url, and optionally token, headers and ca.crt. It replaces url.
	// +optional
	SecretRef *SecretRef `json:"secretRef,omitempty"`
	// endOfLifeURL is a product of endoflife.date, such as https://endoflife.date/api/v1/products/kubernetes. It is read hourly.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule=`self.matches('^https?://[^@/?# ]+(/[^?# ]*)?$')`,message="spec.endOfLifeURL: must be an http or https URL without a user or a query, for example https://endoflife.date/api/v1/products/kubernetes"
	EndOfLifeURL string `json:"endOfLifeURL,omitempty"`
	// versions adds, blocks or accepts releases.
	// +optional
	// +listType=map
	// +listMapKey=version
	// +kubebuilder:validation:MaxItems=200
	Versions []ListedVersion `json:"versions,omitempty"`
	// keepValuesFor is how long replaced values stay available to policies that follow the catalog. A policy installs them only while
	// values are replaced faster than they qualify. With 0s, replacing values always recalls them. Default: 720h.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=32
	// +kubebuilder:validation:XValidation:rule=`self.matches('^([0-9]{1,5}([.][0-9]{1,9})?(h|m|s|ms))+$') && duration(self) <= duration('8760h')`,message="spec.keepValuesFor: must be a duration of up to 8760h, for example 720h"
	KeepValuesFor *metav1.Duration `json:"keepValuesFor,omitempty"`

	// minors sets end-of-life dates, and overrides those of endOfLifeURL.
	// +optional
	// +listType=map
	// +listMapKey=minor
	// +kubebuilder:validation:MaxItems=100
	Minors []CatalogMinor `json:"minors,omitempty"`

	// Unknown lists the paths of unknown fields found during decoding. No rollout starts from such a catalog.
	Unknown []string `json:"-"`
}

// DefaultKeepValuesFor is the default of spec.keepValuesFor.
const DefaultKeepValuesFor = 30 * 24 * time.Hour

// Retention returns keepValuesFor, or its default.
func (s *VersionCatalogSpec) Retention() time.Duration {
	if s.KeepValuesFor == nil {
		return DefaultKeepValuesFor
	}
	return s.KeepValuesFor.Duration
}

// ListedVersion is a release that a user has listed.
type ListedVersion struct {
	// version, such as v1.34.2.
	// +required
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule=`self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}[.][0-9]{1,4}(-[0-9A-Za-z][-0-9A-Za-z.]*)?([+][0-9A-Za-z][-0-9A-Za-z.]*)?$')`,message="versions[].version: must be a full Kubernetes version, for example v1.34.2"
	Version string `json:"version"`
	// blocked keeps policies from following it, and halts its rollouts. A version without a build blocks all its builds.
	// +optional
	Blocked bool `json:"blocked,omitempty"`
	// accepted allows it although the source has withdrawn it, or a deleted catalog has blocked it. blocked takes precedence.
	// +optional
	Accepted bool `json:"accepted,omitempty"`
	// values of the release, such as its node images. For each name, a cluster gets the first entry that matches it.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Values []ReleaseValue `json:"values,omitempty"`

	// blockedValues are current or replaced values, such as image=ami-0b7 or revisionAmd64=4200. No release with one of them starts,
	// and its rollouts halt.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=320
	// +kubebuilder:validation:items:Pattern=`^[A-Za-z][A-Za-z0-9]*=.+$`
	BlockedValues []string `json:"blockedValues,omitempty"`

	// blockReason explains the latest block of the version or of its values. Reports show it.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	BlockReason string `json:"blockReason,omitempty"`
}

// CatalogMinor is the end of life of a minor version. It is reported, and forces nothing.
type CatalogMinor struct {
	// minor version, such as v1.34.
	// +required
	// +kubebuilder:validation:MaxLength=8
	// +kubebuilder:validation:XValidation:rule=`self.matches('^v[1-9][0-9]{0,2}[.][0-9]{1,3}$')`,message="minors[].minor: must be a minor version, for example v1.34"
	Minor string `json:"minor"`
	// endOfLife is a date, such as 2026-10-27.
	// +required
	// +kubebuilder:validation:Format=date
	// +kubebuilder:validation:MaxLength=10
	EndOfLife string `json:"endOfLife"`
}

// MaxCatalogVersions is the number of versions that a catalog remembers.
const MaxCatalogVersions = 600

// VersionCatalogStatus lists the releases that the hub has observed.
type VersionCatalogStatus struct {
	// conditions contains Ready, which is True if the last read of the versions succeeded.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=16
	Conditions []metav1.Condition `json:"conditions,omitempty"`
	// observedGeneration is the last generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// source from which the versions were read.
	// +optional
	Source VersionSource `json:"source,omitempty"`
	// versions are all that were seen or are listed, the newest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=600
	Versions []SeenVersion `json:"versions,omitempty"`
	// blocks are the last 200 blocks, the oldest first, including those that were removed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Blocks []RecordedBlock `json:"blocks,omitempty"`
	// minors has the end-of-life dates that were read from endOfLifeURL.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Minors []CatalogMinor `json:"minors,omitempty"`
	// nextReadAt is when the sources are read again.
	// +optional
	NextReadAt *metav1.Time `json:"nextReadAt,omitempty"`
	// lastReadRequest is the value that the annotation fleet.windlass.dev/read-request had at the last attempt to read the source.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	LastReadRequest string `json:"lastReadRequest,omitempty"`
	// readAt is when source was last read successfully.
	// +optional
	ReadAt *metav1.Time `json:"readAt,omitempty"`
	// failures counts the reads that have failed in a row.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failures int32 `json:"failures,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// SeenVersion is a release and its age.
type SeenVersion struct {
	// version, such as v1.34.2.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
	// firstSeen is when the hub first saw it.
	// +required
	FirstSeen metav1.Time `json:"firstSeen"`
	// published is true if the source has had it, and false if it is only listed.
	// +optional
	Published bool `json:"published,omitempty"`
	// offered is true if the source has it as the newest release of its minor version, for at least one architecture.
	// +optional
	Offered bool `json:"offered,omitempty"`
	// withdrawn is true if the source went back to an older release, and has not offered this one since.
	// +optional
	Withdrawn bool `json:"withdrawn,omitempty"`
	// values has the age of its current values.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Values []SeenValue `json:"values,omitempty"`

	// history has its values over the last spec.keepValuesFor, the oldest first. The current ones come last.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	History []PublishedValues `json:"history,omitempty"`
	// revisions has its snap revisions, such as revisionAmd64=4200, the oldest first. The current ones come last.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Revisions []PublishedValues `json:"revisions,omitempty"`
}

// Reasons of the condition Ready of a VersionCatalog.
const (
	// SourceUnavailableReason means that a source is unreachable, or returned an invalid response.
	SourceUnavailableReason = "SourceUnavailable"
	// SourceWentBackwardsReason means that a source has an older version than before.
	SourceWentBackwardsReason = "SourceWentBackwards"
)

// Blocks reports whether a version is blocked.
func (c *VersionCatalog) Blocks(version string) bool {
	return slices.ContainsFunc(c.Spec.Versions, func(v ListedVersion) bool {
		return v.Blocked && (v.Version == version || strings.HasPrefix(version, v.Version+"+"))
	})
}

// Accepts reports whether a version is listed as accepted.
func (c *VersionCatalog) Accepts(version string) bool {
	return slices.ContainsFunc(c.Spec.Versions, func(v ListedVersion) bool { return v.Accepted && v.Version == version })
}

// EndOfLife returns the date for a minor version such as v1.34; empty if it is not known.
func (c *VersionCatalog) EndOfLife(minor string) string {
	for _, m := range slices.Concat(c.Spec.Minors, c.Status.Minors) {
		if m.Minor == minor {
			return m.EndOfLife
		}
	}
	return ""
}

// ReadRequestAnnotation holds any text, such as the current time; the hub reads the source whenever that changes.
// +windlass:annotation=users;VersionCatalog
const ReadRequestAnnotation = "fleet.windlass.dev/read-request"
