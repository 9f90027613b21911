// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// MaxEpisodes bounds the episodes of a policy and of a record.
const MaxEpisodes = 200

// EpisodeKind says what has applied during an Episode.
type EpisodeKind string

// The values of EpisodeKind.
const (
	// EpisodeBroken means that a cluster has had a fault since an upgrade.
	EpisodeBroken EpisodeKind = "Broken"
	// EpisodeHold means that its owner has held or deferred it.
	EpisodeHold EpisodeKind = "Hold"
	// EpisodePause means that the Cluster or the policy was paused.
	EpisodePause EpisodeKind = "Pause"
	// EpisodeReverted means that another client has set a cluster back to an earlier version or node image.
	EpisodeReverted EpisodeKind = "Reverted"
	// EpisodeBehind means that a cluster lacked a release until it was deleted. The lag of an existing cluster is in status.lag.
	EpisodeBehind EpisodeKind = "Behind"
)

// Episode is a period that a report has to know, and that leaves no other trace once it is over. No decision reads it.
type Episode struct {
	// kind is Broken, Reverted, Hold, Pause, or Behind for a cluster that lacked a release until it was deleted.
	// +required
	// +kubebuilder:validation:MaxLength=32
	Kind EpisodeKind `json:"kind"`
	// cluster as <management cluster>/<namespace>/<name>. It is absent for a pause of the policy.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Cluster string `json:"cluster,omitempty"`
	// from is when the hub saw it start.
	// +required
	From metav1.Time `json:"from"`
	// until is absent while it lasts.
	// +optional
	Until *metav1.Time `json:"until,omitempty"`
	// message is the fault, the reverted values, or the owner's reason.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	Message string `json:"message,omitempty"`
	// by is the client that has reverted the cluster, if that is known.
	// +optional
	// +kubebuilder:validation:MaxLength=200
	By string `json:"by,omitempty"`
	// rollout is the name of the Rollout after whose upgrade the cluster broke.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Rollout string `json:"rollout,omitempty"`
	// suspended is true if the fault has lasted long enough for the hub to act.
	// +optional
	Suspended bool `json:"suspended,omitempty"`
	// unrelated is true if a user or a rollback has shown that the release was not the cause.
	// +optional
	Unrelated bool `json:"unrelated,omitempty"`
	// uid identifies the deleted Cluster, since another one may get its name.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=128
	UID types.UID `json:"uid,omitempty"`
	// has is the version that the deleted cluster ran.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Has string `json:"has,omitempty"`
	// wants is the version that it lacked.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Wants string `json:"wants,omitempty"`
}
