// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// ClusterUpgrade is the upgrade of one workload cluster in one Rollout. It is created at planning, so that the plan can be
// reviewed before anything starts. Only the rollout controller writes its spec, and only the upgrade controller its status.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=cu,categories=windlass
// +kubebuilder:metadata:annotations="helm.sh/resource-policy=keep"
// +kubebuilder:metadata:annotations="fleet.windlass.dev/revision=12"
// +kubebuilder:metadata:labels="app.kubernetes.io/part-of=windlass"
// +kubebuilder:selectablefield:JSONPath=`.spec.rollout.name`
// +kubebuilder:selectablefield:JSONPath=`.spec.wave`
// +kubebuilder:selectablefield:JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Cluster",type=string,JSONPath=`.status.summary.cluster`
// +kubebuilder:printcolumn:name="Wave",type=string,JSONPath=`.spec.wave`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Control-Plane",type=string,JSONPath=`.status.summary.cp`
// +kubebuilder:printcolumn:name="Workers",type=string,JSONPath=`.status.summary.workers`
// +kubebuilder:printcolumn:name="Attempts",type=string,JSONPath=`.status.summary.tries`
// +kubebuilder:printcolumn:name="Why",type=string,JSONPath=`.status.reason`
// +kubebuilder:printcolumn:name="Since",type=date,JSONPath=`.status.since`
// +kubebuilder:printcolumn:name="Until",type=string,JSONPath=`.status.summary.until`
// +kubebuilder:printcolumn:name="Stalled",type=string,JSONPath=`.status.conditions[?(@.type=="Stalled")].status`
// +kubebuilder:printcolumn:name="Machine",type=string,JSONPath=`.status.currentMachine`
// +kubebuilder:printcolumn:name="Last-Error",type=string,JSONPath=`.status.lastError`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.message`,priority=1
type ClusterUpgrade struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard object metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`
	// spec is immutable, except for intent, notAfter, windowEnd, hold, predicted and the effects of actions.
	// +required
	Spec ClusterUpgradeSpec `json:"spec"`
	// status reports the progress of the upgrade.
	// +optional
	Status ClusterUpgradeStatus `json:"status,omitempty,omitzero"`
}

// ClusterUpgradeList is a list of ClusterUpgrades.
//
// +kubebuilder:object:root=true
type ClusterUpgradeList struct {
	metav1.TypeMeta `json:",inline"`
	// metadata is the standard list metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty,omitzero"`
	// items contains the listed objects.
	Items []ClusterUpgrade `json:"items"`
}

// Intent is the state that the rollout requests for a cluster.
// +kubebuilder:validation:Enum=Wait;Run;Hold;Withdraw
type Intent string

// Values of spec.intent.
const (
	// IntentWait means that nothing is written to the management cluster.
	IntentWait Intent = "Wait"
	// IntentRun allows machines to start until notAfter.
	IntentRun Intent = "Run"
	// IntentHold starts no further machine, and keeps the upgrade annotations.
	IntentHold Intent = "Hold"
	// IntentWithdraw removes the upgrade annotations, and then the claim.
	IntentWithdraw Intent = "Withdraw"
)

// OwnerRole is the role of a node group's machines.
// +kubebuilder:validation:Enum=ControlPlane;Workers
type OwnerRole string

// Values of role.
const (
	// RoleControlPlane owns control plane machines.
	RoleControlPlane OwnerRole = "ControlPlane"
	// RoleWorkers owns workers.
	RoleWorkers OwnerRole = "Workers"
)

// UpgradePhase is the lifecycle phase of a ClusterUpgrade.
// +kubebuilder:validation:Enum=Pending;Progressing;Verifying;Holding;Succeeded;Failed;Deferred;Ineligible;Skipped;Removed
type UpgradePhase string

// The phases of a ClusterUpgrade.
const (
	// UpgradePending means that the upgrade has not started.
	UpgradePending UpgradePhase = "Pending"
	// UpgradeProgressing means that machines are being upgraded.
	UpgradeProgressing UpgradePhase = "Progressing"
	// UpgradeVerifying means that every machine has been upgraded, and is being verified.
	UpgradeVerifying UpgradePhase = "Verifying"
	// UpgradeHolding means that no further machine starts, and the upgrade annotations are kept.
	UpgradeHolding UpgradePhase = "Holding"
	// UpgradeSucceeded means that the cluster is verified at the target.
	UpgradeSucceeded UpgradePhase = "Succeeded"
	// UpgradeFailed means that the upgrade has failed, and is not retried automatically.
	UpgradeFailed UpgradePhase = "Failed"
	// UpgradeDeferred means that the upgrade is postponed.
	UpgradeDeferred UpgradePhase = "Deferred"
	// UpgradeIneligible means that the target did not apply to the cluster at planning, or that the cluster has passed it since.
	// It is not a failure.
	UpgradeIneligible UpgradePhase = "Ineligible"
	// UpgradeSkipped means that a user skipped the cluster, or that its upgrade was withdrawn.
	UpgradeSkipped UpgradePhase = "Skipped"
	// UpgradeRemoved means that the cluster no longer exists, or has left the policy before its start.
	UpgradeRemoved UpgradePhase = "Removed"
)

// ClusterUpgradeSpec is written by the rollout controller. It is immutable, except for intent, notAfter, notAfterFor, notAfterPool, windowEnd,
// hold, predicted and the effects of actions (retries, skip, urgent, action). A retry may also change repository, and with it
// owners, clusterAPI and laterSteps.
//
// +kubebuilder:validation:XValidation:rule=`self.rollout == oldSelf.rollout && self.workloadCluster == oldSelf.workloadCluster && self.managementCluster == oldSelf.managementCluster && self.cluster == oldSelf.cluster && self.wave == oldSelf.wave && self.canary == oldSelf.canary && self.position == oldSelf.position && self.upgrade == oldSelf.upgrade && has(self.ineligible) == has(oldSelf.ineligible) && (!has(self.ineligible) || self.ineligible == oldSelf.ineligible) && has(self.timeZone) == has(oldSelf.timeZone) && (!has(self.timeZone) || self.timeZone == oldSelf.timeZone) && has(self.from) == has(oldSelf.from) && (!has(self.from) || self.from == oldSelf.from) && (has(self.repository) == has(oldSelf.repository) && (!has(self.repository) || self.repository == oldSelf.repository) ? has(self.laterSteps) == has(oldSelf.laterSteps) && has(self.owners) == has(oldSelf.owners) && (!has(self.owners) || self.owners == oldSelf.owners) && has(self.clusterAPI) == has(oldSelf.clusterAPI) && (!has(self.clusterAPI) || self.clusterAPI == oldSelf.clusterAPI) : has(self.retries) && (!has(oldSelf.retries) || self.retries > oldSelf.retries))`,message="a ClusterUpgrade's spec is immutable except for intent, notAfter, notAfterFor, notAfterPool, windowEnd, hold, predicted, retries, skip, urgent and action"
type ClusterUpgradeSpec struct {
	// rollout identifies the Rollout of this upgrade.
	// +required
	Rollout LocalRef `json:"rollout"`
	// workloadCluster that is upgraded.
	// +required
	WorkloadCluster LocalRef `json:"workloadCluster"`
	// managementCluster is the name of its ManagementCluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=40
	ManagementCluster string `json:"managementCluster"`
	// cluster in that management cluster.
	// +required
	Cluster ObjectRef `json:"cluster"`
	// wave is the wave to which the plan assigns the cluster.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Wave string `json:"wave"`
	// canary is true if the cluster is a canary.
	// +required
	Canary bool `json:"canary"`
	// policyWave is the wave that the policy gives the cluster, if it runs in another one. The gates of both apply.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	PolicyWave string `json:"policyWave,omitempty"`

	// artifact is the version with the values that the cluster installs; see status.artifacts of the Rollout.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Artifact string `json:"artifact,omitempty"`

	// lookup lists the kinds of machine templates, with their lookup fields, for which a provider finds the node image by the version.
	// The artifact needs a trial for each.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Lookup string `json:"lookup,omitempty"`

	// coverage lists the kinds of machines that the cluster has, such as "control plane; workers". It no longer changes once the cluster
	// has started. The artifact needs a pass for each kind.
	// +optional
	// +kubebuilder:validation:MaxLength=2048
	Coverage string `json:"coverage,omitempty"`
	// activePools names the pools that had machines at the start. While one of them is scaled to zero, the soak is paused.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=253
	ActivePools []string `json:"activePools,omitempty"`
	// snap has the revisions of that artifact, if the policy follows revisions.
	// +optional
	Snap *SnapTarget `json:"snap,omitempty"`

	// trial is true if the cluster was started as the first with its artifact. It then also has the gates of the canaries.
	// +optional
	Trial bool `json:"trial,omitempty"`

	// artifactLost is true while the cluster no longer runs that artifact after its success, and the artifact has no result.
	// +optional
	ArtifactLost bool `json:"artifactLost,omitempty"`

	// artifactRegainedAt is when it last returned to the artifact after such a loss. Its soak counts from then.
	// +optional
	ArtifactRegainedAt *metav1.Time `json:"artifactRegainedAt,omitempty"`

	// failures counts the failures of the cluster in earlier rollouts of the policy since its last success.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Failures int32 `json:"failures,omitempty"`

	// recheck is true if the cluster was at the target at planning, and had not passed the checks after its last upgrade.
	// +optional
	Recheck bool `json:"recheck,omitempty"`
	// repair is true if the target may be what the cluster needs to become healthy, so that it starts despite unhealthy workers.
	// +optional
	Repair bool `json:"repair,omitempty"`
	// unreadyFirst is true for a repair in place after a failure. A machine whose Node is NotReady after an
	// earlier refresh is the first of its node group, and is not drained.
	// +optional
	UnreadyFirst bool `json:"unreadyFirst,omitempty"`
	// continues is true if variables includes changes that a lost hub has already written.
	// +optional
	Continues bool `json:"continues,omitempty"`
	// position in the plan, from 0.
	// +required
	// +kubebuilder:validation:Minimum=0
	Position int32 `json:"position"`
	// owners lists the node groups in upgrade order, each with its target.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=101
	Owners []UpgradeOwner `json:"owners,omitempty"`
	// ineligible is set if the target does not apply to the cluster, which is then never modified.
	// +optional
	Ineligible *Ineligible `json:"ineligible,omitempty"`
	// clusterAPI is set if Cluster API replaces the machines. Otherwise they are upgraded in place.
	// +optional
	ClusterAPI *ClusterAPITarget `json:"clusterAPI,omitempty"`
	// repository is set if the target is committed to Git instead of written to the management cluster.
	// +optional
	Repository *UpgradeRepository `json:"repository,omitempty"`
	// partial is true if only the node groups in owners are changed and verified, as when a new patch is rolled back.
	// +optional
	Partial bool `json:"partial,omitempty"`
	// laterSteps are the ClusterClasses and templates of later versions, which must exist before this upgrade starts.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=7
	LaterSteps []ClusterAPITarget `json:"laterSteps,omitempty"`
	// upgrade settings of the policy, with every default filled in.
	// +required
	Upgrade UpgradeSettings `json:"upgrade"`
	// timeZone is the cluster's time zone at planning, if it had one. Calendars with timeZoneFrom use it.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	TimeZone string `json:"timeZone,omitempty"`
	// from are the kubelet versions that its machines had at planning, the oldest first; at most 5. If none reported one and Cluster API
	// replaces them, it has the version of the control plane.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=64
	From []string `json:"from,omitempty"`
	// behindSince is when the cluster first lacked a patch, as of planning. It is absent if it lacked none, or if that is unknown.
	// +optional
	BehindSince *metav1.Time `json:"behindSince,omitempty"`
	// behindAtStart is like behindSince, but as of the start of a minor upgrade, which may be weeks after its plan.
	// +optional
	BehindAtStart *metav1.Time `json:"behindAtStart,omitempty"`
	// start is written with the intent Run. It is absent if a hub without this field has started the cluster.
	// +optional
	Start *UpgradeStart `json:"start,omitempty"`
	// variables are the changes of variables that were planned. Without a ClusterClass, they are those of image fields in machine
	// templates, and name is the field.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	Variables []VariableChange `json:"variables,omitempty"`
	// usualChanges has an example of each family of node images that the same values replace in the policy's other clusters.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	UsualChanges []VariableChange `json:"usualChanges,omitempty"`
	// restores is true if the cluster returns to node images that it has had. Those are not checked.
	// +optional
	Restores bool `json:"restores,omitempty"`
	// intent is the state that the rollout requests for the cluster.
	// +required
	Intent Intent `json:"intent"`
	// notAfter is the last time at which a machine may start. If it is absent, the rollout sets no limit.
	// +optional
	NotAfter *metav1.Time `json:"notAfter,omitempty"`
	// notAfterFor is the role for which notAfter was computed. Machines of another role wait until it is recomputed for them.
	// Without notAfter, it means that only a proposal may be pushed, since no maintenance window was considered.
	// +optional
	NotAfterFor OwnerRole `json:"notAfterFor,omitempty"`
	// notAfterPool is the MachinePool for which notAfter was computed, if any. Another one waits until it is recomputed.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	NotAfterPool string `json:"notAfterPool,omitempty"`
	// windowEnd is when the current or last maintenance window of the cluster ends. It is set while Cluster API may replace machines, which
	// are reported in the condition OutsideWindow if they are created later.
	// +optional
	WindowEnd *metav1.Time `json:"windowEnd,omitempty"`
	// hold is the reason why no machine starts. It is set if the intent is Hold, or if only a reason specific to this cluster delays
	// its start.
	// +optional
	Hold *Waiting `json:"hold,omitempty"`
	// predicted is the expected time of the upgrade, if it is known.
	// +optional
	Predicted *Prediction `json:"predicted,omitempty"`
	// retries counts the Retry actions for the cluster. Each one resets its attempts.
	// +optional
	// +kubebuilder:validation:Minimum=0
	Retries int32 `json:"retries,omitempty"`
	// skip is true if a user skipped the cluster.
	// +optional
	Skip bool `json:"skip,omitempty"`
	// unselected is true if the cluster has left the policy before its start. The upgrade then ends as Removed.
	// +optional
	Unselected bool `json:"unselected,omitempty"`
	// rolledBackBy is the name of the Rollout that undoes this upgrade. It is not retried afterwards.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	RolledBackBy string `json:"rolledBackBy,omitempty"`
	// urgent is set by an UpgradeNow action.
	// +optional
	Urgent *Urgent `json:"urgent,omitempty"`
	// anyTime means that an Expedite action has let it work outside its maintenance windows. That lasts while it is in progress.
	// +optional
	AnyTime bool `json:"anyTime,omitempty"`
	// outsideWindow describes work that a user's action or merge has allowed while the calendars of the cluster were closed. The condition
	// OutsideWindow covers work that no user has allowed.
	// +optional
	// +kubebuilder:validation:MaxLength=256
	OutsideWindow string `json:"outsideWindow,omitempty"`
	// action is the name of the last RolloutAction about the cluster.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Action string `json:"action,omitempty"`
	// actionUID is the UID of that RolloutAction, whose name may be used again.
	// +optional
	// +kubebuilder:validation:Type=string
	// +kubebuilder:validation:MaxLength=128
	ActionUID types.UID `json:"actionUID,omitempty"`

	// Unreadable lists the values that could not be decoded. It is not stored.
	Unreadable string `json:"-"`
}

// Urgent makes a cluster the next one, regardless of its wave.
type Urgent struct {
	// until is when the request expires if the cluster has not started.
	// +required
	Until metav1.Time `json:"until"`
	// bypass lists the restrictions that the cluster ignores.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=6
	Bypass []Bypass `json:"bypass,omitempty"`
}

// Prediction is the expected time of a cluster's upgrade. It is informational.
type Prediction struct {
	// startAt is the expected start of the first machine.
	// +optional
	StartAt *metav1.Time `json:"startAt,omitempty"`
	// earlierStartAt is set if the cluster would start in an earlier window, should the machines that are not measured yet be fast.
	// +optional
	EarlierStartAt *metav1.Time `json:"earlierStartAt,omitempty"`
	// endAt is the expected verification of the last machine.
	// +optional
	EndAt *metav1.Time `json:"endAt,omitempty"`
	// window is the maintenance window of the start in local time, such as "Sat 2026-12-05 02:00 CET – 06:00 CET". It is absent if no
	// calendar applies.
	// +optional
	// +kubebuilder:validation:MaxLength=128
	Window string `json:"window,omitempty"`
}

// Ineligible explains why a target does not apply to a cluster. It is decided at planning and is not a failure.
type Ineligible struct {
	// reason is one of the reasons that docs/status.md lists for Ineligible.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Reason string `json:"reason"`
	// message explains the reason.
	// +optional
	// +kubebuilder:validation:MaxLength=1024
	Message string `json:"message,omitempty"`
}

// UpgradeOwner is a node group and its target.
type UpgradeOwner struct {
	// kind of the node group.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	Kind string `json:"kind"`
	// name of the node group.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Name string `json:"name"`
	// role of its machines.
	// +required
	Role OwnerRole `json:"role"`
	// target is the value of the upgrade annotation, such as channel=1.36-classic/stable.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=330
	Target string `json:"target"`
	// version is the minimum kubelet version, within the same minor version.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	Version string `json:"version"`
	// previousTemplate is the machine template that the node group had at planning, if the target changes it.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	PreviousTemplate string `json:"previousTemplate,omitempty"`
	// previousVersion is the version that its spec had before, if the hub writes that directly.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	PreviousVersion string `json:"previousVersion,omitempty"`
	// OwnerUndo is set only in a rollback.
	OwnerUndo `json:",inline"`
}

// Path returns <management cluster>/<namespace>/<name>.
func (u *ClusterUpgrade) Path() string { return ClusterPath(u.Spec.ManagementCluster, u.Spec.Cluster) }

// TriedAgain reports whether a user retried the failed cluster, and the retry has not started yet.
func (u *ClusterUpgrade) TriedAgain() bool { return u.Spec.Retries > u.Status.Retries }

// LeftOut reports whether a user skipped the failed cluster, and its status does not show that yet.
func (u *ClusterUpgrade) LeftOut() bool { return u.Spec.Skip && u.Status.Phase == UpgradeFailed }

// Contradicted reports whether a source contradicts the target of a node group whose machines are upgraded.
func (u *ClusterUpgrade) Contradicted() bool {
	return slices.ContainsFunc(u.Status.Owners, func(o OwnerProgress) bool {
		return slices.ContainsFunc(o.Evidence, func(e Evidence) bool { return e.Contradiction != "" })
	})
}

// GaveUp reports whether a machine has ended without the target of its node group, or has caused the upgrade to fail.
func (u *ClusterUpgrade) GaveUp(m MachineProgress) bool {
	i := slices.IndexFunc(u.Spec.Owners, func(o UpgradeOwner) bool { return o.Name == m.Owner })
	blamed := u.Status.Phase == UpgradeFailed && u.Status.CurrentMachine == m.Name
	return m.EndedAt != nil && i >= 0 && (blamed || m.Release != u.Spec.Owners[i].Target)
}
