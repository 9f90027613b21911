// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// UpgradeStart is what a cluster had when its upgrade started, and what allowed that. For a pull request, it describes the push. No
// decision reads it.
type UpgradeStart struct {
	// from are the kubelet versions that its machines had, the oldest first.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=64
	From []string `json:"from,omitempty"`
	// variables are the first changes of its variables or image fields, from the values that it had.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=4
	Variables []VariableChange `json:"variables,omitempty"`
	// approvals are those that counted, one for each user. A retry or a continuation adds further users.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=10
	Approvals []CountedApproval `json:"approvals,omitempty"`
	// bypass lists the restrictions that an action has lifted, at the start or later, such as Calendar.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=6
	// +kubebuilder:validation:items:MaxLength=32
	Bypass []string `json:"bypass,omitempty"`
}

// CountedApproval identifies an Approval that has let a cluster start.
type CountedApproval struct {
	// name of the Approval, which may no longer exist.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// by is its author.
	// +required
	// +kubebuilder:validation:MaxLength=256
	By string `json:"by"`
	// at is when it was created.
	// +optional
	At *metav1.Time `json:"at,omitempty"`
}
