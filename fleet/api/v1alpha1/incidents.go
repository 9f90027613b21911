// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// UnrelatedFaultsAnnotation holds the faults of clusters that no release has caused, as windlass status prints them.
// +windlass:annotation=users;RolloutPolicy
const UnrelatedFaultsAnnotation = "fleet.windlass.dev/unrelated-faults"

// IncidentState is how far an Incident has come.
// +kubebuilder:validation:Enum=Broken;Suspended;Recovered;Soaking;Failed;Ended
type IncidentState string

// IncidentCause is the way in which a cluster has broken.
// +kubebuilder:validation:Enum=Check;Health;Machine;Attempt;NoInstance;Final
type IncidentCause string

// RollbackResult is how a rollback has ended.
// +kubebuilder:validation:Enum=Healed;NotHealed;Inconclusive
type RollbackResult string

// Incident is a cluster that has broken with an artifact.
type Incident struct {
	// cluster as <management cluster>/<namespace>/<name>.
	// +required
	// +kubebuilder:validation:MaxLength=360
	Cluster string `json:"cluster"`
	// artifact is the version with the values of the cluster.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Artifact string `json:"artifact"`
	// upgrade is the name of the ClusterUpgrade that has installed it.
	// +required
	// +kubebuilder:validation:MaxLength=253
	Upgrade string `json:"upgrade"`
	// retries is the number of retries of that upgrade.
	// +optional
	Retries int32 `json:"retries,omitempty"`
	// witness is true for a staging cluster, a canary or a trial. One of these is enough to suspend or fail an artifact.
	// +optional
	Witness bool `json:"witness,omitempty"`
	// widespread is true while another cluster suspends the artifact, because a tenth of those that run it, and at least two, are broken.
	// +optional
	Widespread bool `json:"widespread,omitempty"`
	// cause is a read-only Check, ill Health, one unhealthy Machine, a failed Attempt, a Machine with NoInstance, or a Final failure
	// such as that of a Job.
	// +required
	Cause IncidentCause `json:"cause"`
	// message describes the fault.
	// +required
	// +kubebuilder:validation:MaxLength=512
	Message string `json:"message"`
	// brokeAt is when the fault started.
	// +required
	BrokeAt metav1.Time `json:"brokeAt"`
	// state is Broken for 30 minutes, and then Suspended. A cluster that works again is Recovered until it has another attempt, and then
	// Soaking. Failed stops the artifact until a restart, and Ended no longer stops it.
	// +required
	State IncidentState `json:"state"`
	// since is when it got this state.
	// +required
	Since metav1.Time `json:"since"`
	// number identifies the policy's last Rollout when the state changed or the cluster recovered.
	// +optional
	Number int64 `json:"number,omitempty"`
	// dueAt is when the upgrade is undone or requires action, or when the soak ends. Time without observation moves it.
	// +optional
	DueAt *metav1.Time `json:"dueAt,omitempty"`
	// observedAt is when the cluster was seen in this state. It is renewed every five minutes until dueAt.
	// +optional
	ObservedAt *metav1.Time `json:"observedAt,omitempty"`
	// suspensions counts how often the cluster has stayed broken with this artifact.
	// +optional
	Suspensions int32 `json:"suspensions,omitempty"`
	// rollbacks counts the rollbacks of this artifact in the cluster that have had a result.
	// +optional
	Rollbacks int32 `json:"rollbacks,omitempty"`
	// rollback is the name of the Rollout that undoes the upgrade.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Rollback string `json:"rollback,omitempty"`
	// result of that rollback. NotHealed means that the fault has outlasted it, and Inconclusive that a quota may have been the cause.
	// +optional
	Result RollbackResult `json:"result,omitempty"`
	// ownFault is true while the cluster has a fault that a rollback has not healed, or that a user has declared unrelated. It is then
	// no witness, and later upgrades compare it with its present state.
	// +optional
	OwnFault bool `json:"ownFault,omitempty"`
	// dismissed is true if a user has declared the fault unrelated.
	// +optional
	Dismissed bool `json:"dismissed,omitempty"`
	// requiresAction is true if the hub cannot repair the cluster, or something holds its rollback.
	// +optional
	RequiresAction bool `json:"requiresAction,omitempty"`
}
