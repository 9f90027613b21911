// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// RecordedBlock is a period in which a VersionCatalog has blocked a release. No decision reads it.
type RecordedBlock struct {
	// version, as it is listed in spec.versions.
	// +required
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
	// value is the blocked value as NAME=VALUE. It is absent if the whole version is blocked.
	// +optional
	// +kubebuilder:validation:MaxLength=320
	Value string `json:"value,omitempty"`
	// from is when the hub saw the block appear. It is absent if the block is older than the catalog, or than this field.
	// +optional
	From *metav1.Time `json:"from,omitempty"`
	// until is absent while it lasts.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
	// reason is the first blockReason that was given for it.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	Reason string `json:"reason,omitempty"`
}

// Covers reports whether the block is about a version with some values.
func (b RecordedBlock) Covers(version string, values []ReleaseValue) bool {
	if b.Value == "" {
		return version == b.Version || strings.HasPrefix(version, b.Version+"+")
	}
	return version == b.Version && slices.ContainsFunc(values, func(v ReleaseValue) bool { return v.Pair() == b.Value })
}
