// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// MinorUpgradeAnnotation holds JSON while a minor upgrade is unfinished: the `cluster` as namespace and name, and the `version` and the
// `policy` of that upgrade. Set it to `accepted` to let patch policies upgrade the cluster as it is.
// +windlass:annotation=Windlass;Cluster
const MinorUpgradeAnnotation = "windlass.dev/minor-upgrade"

// MinorUpgradeAccepted is the value of MinorUpgradeAnnotation that ends the record.
const MinorUpgradeAccepted = "accepted"

// MinorUpgradeRecord describes a minor upgrade that has started in a cluster.
type MinorUpgradeRecord struct {
	// version is its target.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version,omitempty"`
	// policy is the name of the RolloutPolicy that has started or adopted it.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Policy string `json:"policy,omitempty"`
	// since is when it started.
	// +optional
	Since *metav1.Time `json:"since,omitempty"`
	// checkFailed means that a check has failed, so that upgrading the remaining machines by hand does not finish it.
	// +optional
	CheckFailed bool `json:"checkFailed,omitempty"`
	// accepted means that a user has accepted the cluster as it is, or has finished the upgrade by hand. The other fields are then empty.
	// +optional
	Accepted bool `json:"accepted,omitempty"`
}

// ClusterExceptions lists the clusters that a policy omits. A cluster is omitted if any entry matches it.
type ClusterExceptions struct {
	// selectors match labels of WorkloadClusters.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=50
	Selectors []metav1.LabelSelector `json:"selectors,omitempty"`
	// names of clusters, as <management cluster>/<namespace>/<name>. No rollout is planned while one has never matched a cluster.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=360
	// +kubebuilder:validation:items:XValidation:rule=`self.matches('^[a-z0-9-]+(/[a-z0-9.-]+){2}$')`,message="clusters.except.names: each must be <management cluster>/<namespace>/<name>, for example mgmt-a/shop/eu-1"
	Names []string `json:"names,omitempty"`
}

// ExpeditedFix is the release of a minor version that an Expedite action has last named.
type ExpeditedFix struct {
	// release is a version, followed by @ and the fingerprints of its values if it has any.
	// +required
	// +kubebuilder:validation:MaxLength=1024
	Release string `json:"release"`
	// at is when the action was created.
	// +required
	At metav1.Time `json:"at"`
}
