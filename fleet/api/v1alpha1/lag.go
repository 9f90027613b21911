// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// PolicyLag records since when clusters have lacked a release. It outlives replaced values and deleted Rollouts.
type PolicyLag struct {
	// groups are the clusters that lack a release, with the longest lag first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Groups []LagGroup `json:"groups,omitempty"`
}

// LagGroup is the clusters that have the same lag.
type LagGroup struct {
	// since is the oldest unblocked publication that they lack, or their registration or first selection if that is later.
	// +required
	Since metav1.Time `json:"since"`

	// has is the version that they run, with its values if those are known.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Has string `json:"has"`

	// wants is the newest version that has values for them, with those values.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Wants string `json:"wants,omitempty"`

	// missed counts how often that was replaced before they got it.
	// +optional
	Missed int32 `json:"missed,omitempty"`

	// unselected is true if the policy no longer selects them, or the hub has yet to read them after a restore.
	// Their lag continues if a policy with the same catalog does.
	// +optional
	Unselected bool `json:"unselected,omitempty"`

	// clusters has a short hash for each WorkloadCluster, separated by commas. windlass versions -o yaml lists their names.
	// +required
	// +kubebuilder:validation:MaxLength=90000
	Clusters string `json:"clusters"`
}
