// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// UncheckedAnnotation holds the name of the CheckRun with the cluster's baseline, or nothing, from the start of an upgrade until the
// checks after it have passed.
// +windlass:annotation=Windlass;WorkloadCluster
const UncheckedAnnotation = "fleet.windlass.dev/unchecked"

// SampledAnnotation means that the run observes its cluster only every ten minutes, and stores only a change of its result.
// +windlass:annotation=Windlass;CheckRun
const SampledAnnotation = "fleet.windlass.dev/sampled"

// MaxCheckHistory bounds the edits and the failures of a CheckHistory.
const MaxCheckHistory = 100

// CheckHistory preserves the revisions and failures that editing a Check or deleting a CheckRun would otherwise erase.
type CheckHistory struct {
	// revisions identify the current content of each Check of the rollout.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Revisions []CheckRevision `json:"revisions,omitempty"`
	// editCount counts all edits since the plan was committed.
	// +optional
	EditCount int32 `json:"editCount,omitempty"`
	// edits lists the last 100 edits.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Edits []CheckEdit `json:"edits,omitempty"`
	// failures are up to 100 occasions on which a check did not pass. Those after an upgrade that no pass has followed take precedence.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	Failures []CheckFailure `json:"failures,omitempty"`
}

// Revision returns the revision of a Check; zero if it has none.
func (h *CheckHistory) Revision(check string) CheckRevision {
	for _, r := range h.Revisions {
		if r.Check == check {
			return r
		}
	}
	return CheckRevision{}
}

// CheckRevision identifies the content of a Check during a rollout.
type CheckRevision struct {
	// check is the name of the Check.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Check string `json:"check"`
	// number increases with each change, also with one that restores earlier content. Only runs of this revision count.
	// +optional
	Number int32 `json:"number,omitempty"`
	// hash is the hash of the last observed spec.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	Hash string `json:"hash,omitempty"`
	// generation of the Check. It is absent while the Check does not exist.
	// +optional
	Generation int64 `json:"generation,omitempty"`
}

// CheckEdit is a change of a Check, or of its use in the policy.
type CheckEdit struct {
	// time is when the hub observed the edit.
	// +required
	Time metav1.Time `json:"time"`
	// check is the name of the Check.
	// +required
	// +kubebuilder:validation:MaxLength=63
	Check string `json:"check"`
	// message describes the change.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message,omitempty"`
}

// CheckFailure is an occasion on which a check failed, had no data, or was bypassed.
type CheckFailure struct {
	RecordedCheck `json:",inline"`

	// time of the first evaluation with this result, or of the action.
	// +required
	Time metav1.Time `json:"time"`
	// cluster as <management cluster>/<namespace>/<name>. It is absent for a whole wave.
	// +optional
	// +kubebuilder:validation:MaxLength=360
	Cluster string `json:"cluster,omitempty"`
	// passedLater is true once the check has passed in that cluster.
	// +optional
	PassedLater bool `json:"passedLater,omitempty"`
	// acceptedBy is the author of an action with countAsVerified that has overridden it.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	AcceptedBy string `json:"acceptedBy,omitempty"`
}
