// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// DeferralGroup is the clusters whose owners have deferred their upgrades since the same time.
type DeferralGroup struct {
	// since is when their request first took effect in an open wave. deferral.max counts from then, also in later rollouts.
	// +required
	Since metav1.Time `json:"since"`
	// has is the oldest kubelet version that they run. The time no longer counts for a cluster that gets another one.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Has string `json:"has,omitempty"`
	// clusters has a short hash for each WorkloadCluster, separated by commas.
	// +required
	// +kubebuilder:validation:MaxLength=90000
	Clusters string `json:"clusters"`
}
