// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// PublishedValues are the values that a version had during one period.
type PublishedValues struct {
	// values are a copy of those in spec.versions, where they were validated, or the revisions of a snap.
	// +required
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Values []PublishedValue `json:"values"`

	// since is when the hub first saw them.
	// +required
	Since metav1.Time `json:"since"`

	// replacedAt is when it saw other values in their place.
	// +optional
	ReplacedAt *metav1.Time `json:"replacedAt,omitempty"`
}

// PublishedValue is a ReleaseValue without validation rules, whose cost would exceed the budget of the CRD.
type PublishedValue struct {
	// name of the value.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Name string `json:"name"`

	// value, such as ami-0a1b2c3d.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Value string `json:"value"`

	// clusters matches labels of WorkloadClusters.
	// +optional
	Clusters *metav1.LabelSelector `json:"clusters,omitempty"`
}

// ReleaseValues returns the values as spec.versions had them.
func (p PublishedValues) ReleaseValues() []ReleaseValue {
	all := make([]ReleaseValue, 0, len(p.Values))
	for _, v := range p.Values {
		all = append(all, ReleaseValue(v))
	}
	return all
}

// Pair returns NAME=VALUE.
func (v ReleaseValue) Pair() string { return v.Name + "=" + v.Value }

// BlockedValue returns the first of the values of a version that the catalog blocks, as NAME=VALUE; empty if there is none.
func (c *VersionCatalog) BlockedValue(version string, values []ReleaseValue) string {
	for _, listed := range c.Spec.Versions {
		if listed.Version != version {
			continue
		}
		for _, v := range values {
			if slices.Contains(listed.BlockedValues, v.Pair()) {
				return v.Pair()
			}
		}
	}
	return ""
}
