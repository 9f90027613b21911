// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/next"
)

// APIVersion and Kind identify the JSON form of a Report. Within one version, fields are never renamed or removed.
const (
	APIVersion = "report.windlass.dev/v1"
	Kind       = "FleetReport"
)

// Report is the state of a fleet, or of one policy's part of it, at a point in time.
type Report struct {
	// APIVersion and Kind are the constants of this package.
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	// Time of the report.
	Time metav1.Time `json:"time"`
	// Namespace is the hub namespace that was read. It is empty for all namespaces.
	Namespace string `json:"namespace,omitempty"`
	// Policy is the policy that the report covers. It is empty for all policies.
	Policy string `json:"policy,omitempty"`
	// Hub reports whether the hub is running. If it is not, the other fields may be stale.
	Hub *Hub `json:"hub,omitempty"`
	// Fleet holds the totals of the report.
	Fleet Fleet `json:"fleet"`
	// ManagementClusters is sorted by name. The report of a policy only includes those with clusters in its rollouts.
	ManagementClusters []ManagementCluster `json:"managementClusters"`
	// Policies is sorted by name.
	Policies []Policy `json:"policies"`
	// Rollouts lists the current rollout of each policy, and older rollouts that are still active.
	Rollouts []Rollout `json:"rollouts"`
	// Required lists the required actions with their next steps.
	Required []advice.Item `json:"required,omitempty"`
	// Suspected lists the faults that the hub cannot confirm. They require no action.
	Suspected []advice.Item `json:"suspected,omitempty"`
	// Incidents lists the clusters that are broken, or whose fault still delays a release, sorted by name.
	Incidents []Incident `json:"incidents,omitempty"`
	// Proposals lists the upgrades that await a merge, in the order of Rollouts.
	Proposals []Proposal `json:"proposals,omitempty"`
	// NextUpgrades has the next upgrade of each cluster that has one, sorted by name. Only windlass status lists them.
	NextUpgrades []next.Upgrade `json:"nextUpgrades,omitempty"`
	// HubFlags select the hub in the commands of Text. They may be empty.
	HubFlags string `json:"-"`
	// Holds lists the holds that upgrades have deliberately left in place.
	Holds []Hold `json:"holds,omitempty"`
	// Warnings may need no action.
	Warnings []string `json:"warnings,omitempty"`
	// OtherClusters lists the clusters that are in none of the rollouts. It is empty in the report of a policy.
	OtherClusters []Cluster `json:"otherClusters,omitempty"`
}

// Incident is a fault that a cluster has had since an upgrade.
type Incident struct {
	// Namespace is that of Policy on the hub. Cluster has the form <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Policy    string `json:"policy"`
	Cluster   string `json:"cluster"`
	// Artifact is the version and the values that it had got.
	Artifact string `json:"artifact"`
	// Broken is false once the fault has ended.
	Broken bool `json:"broken"`
	// Why has the state of the incident as its reason. Its message has the fault, and what happens next.
	Why *Why `json:"why"`
}

// Hold keeps Cluster API from replacing machines.
type Hold = advice.Hold

// Fleet holds the totals of a report.
type Fleet struct {
	// ManagementClusters counts all management clusters, and Reachable the reachable ones.
	ManagementClusters int `json:"managementClusters"`
	Reachable          int `json:"reachable"`
	// WorkloadClusters counts all clusters, and the next fields count them by health. A cluster that cannot be observed is
	// unknown, never healthy.
	WorkloadClusters int `json:"workloadClusters"`
	Healthy          int `json:"healthy"`
	Unhealthy        int `json:"unhealthy"`
	Unknown          int `json:"unknown"`
	// Broken counts the clusters in Healthy that have a fault although their machines are healthy, such as a failing check.
	Broken int `json:"broken,omitempty"`
	// Suspected counts the other clusters in Healthy that may have one.
	Suspected int `json:"suspected,omitempty"`
	// Unselected counts the clusters that no policy selects. It is absent in the report of a policy.
	Unselected int `json:"unselected,omitempty"`
	// Omitted counts the clusters that are not selected because a tool keeps applying their version. Unselected includes them.
	Omitted int `json:"omitted,omitempty"`
	// Upgrades counts clusters of the current rollouts as their status does.
	Upgrades Upgrades `json:"upgrades"`
	// Machines counts all machines. The next fields count them by release and kubelet version in descending order, with
	// "unknown" for those that report none.
	Machines  int     `json:"machines"`
	ByRelease []Count `json:"byRelease"`
	ByKubelet []Count `json:"byKubelet"`
}

// Upgrades counts the clusters of rollouts.
type Upgrades struct {
	// Done counts the clusters that succeeded, or that failed and are now at the target.
	Done  int `json:"done"`
	Total int `json:"total"`
	// Active, Failed and Deferred are included in Total.
	Active   int `json:"active"`
	Failed   int `json:"failed"`
	Deferred int `json:"deferred"`
	// Skipped counts the skipped clusters that are not at the target. They are included in Total.
	Skipped int `json:"skipped"`
	// Proposed counts the clusters that await a merge. They are included in Total, but not in Active or Deferred.
	Proposed int `json:"proposed,omitempty"`
}

// Count is the number of machines with the same release or version.
type Count struct {
	// Name is a release or a version, or "unknown" if none is reported.
	Name string `json:"name"`
	// Count is the number of machines.
	Count int `json:"count"`
}

// Why is the reason for a state or a wait.
type Why advice.Why

// ManagementCluster is one management cluster.
type ManagementCluster struct {
	// Namespace and Name of the object on the hub.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Engine and Access are copied from the spec.
	Engine string `json:"engine"`
	Access string `json:"access"`
	// Ready and Reachable are True, False or Unknown.
	Ready     string `json:"ready"`
	Reachable string `json:"reachable"`
	// Why is set if the management cluster is not ready.
	Why *Why `json:"why,omitempty"`
	// Clusters and Machines are the last observed counts.
	Clusters int `json:"clusters"`
	Machines int `json:"machines"`
	// Seen is when the management cluster was last reachable. It is updated every 5 minutes.
	Seen *metav1.Time `json:"seen,omitempty"`
	// ServerVersion is the version of the API server. It and the credential's expiry are set if they are known.
	ServerVersion    string       `json:"serverVersion,omitempty"`
	CredentialExpiry *metav1.Time `json:"credentialExpiry,omitempty"`
	// ClusterAPIRelease is the installed release of Cluster API, if that is known.
	ClusterAPIRelease string `json:"clusterAPIRelease,omitempty"`
	// Expires is set if the credential expires soon.
	Expires *Why `json:"expires,omitempty"`
}

// Policy is one RolloutPolicy.
type Policy struct {
	// Namespace and Name of the object on the hub.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Target has the format of the upgrade annotation.
	Target string `json:"target"`
	// Ready is True, False or Unknown. It is True if the policy is valid, its references resolve and it is planned.
	Ready string `json:"ready"`
	// Paused is spec.paused of the policy.
	Paused bool `json:"paused"`
	// Settled means that the hub has observed the latest generation of the policy, so Rollout is up to date.
	Settled bool `json:"settled"`
	// Why is set if the policy is not ready.
	Why *Why `json:"why,omitempty"`
	// Rollout is the name of the current Rollout.
	Rollout string `json:"rollout,omitempty"`
	// Selected counts the selected clusters, including the canaries.
	Selected int `json:"selected"`
	Canaries int `json:"canaries"`
	// Behind counts the selected clusters that are not at the target and that no rollout will upgrade; BehindClusters are the
	// first ten.
	Behind         int      `json:"behind"`
	BehindClusters []string `json:"behindClusters,omitempty"`
	// UpgradesBehind means that the hub upgrades those clusters automatically in a separate rollout.
	UpgradesBehind bool `json:"upgradesBehind,omitempty"`
	// Steps and Ineligible are those of a policy with several versions.
	Steps      []fleetv1.PolicyStep        `json:"steps,omitempty"`
	Ineligible *fleetv1.IneligibleClusters `json:"ineligible,omitempty"`
	// Catalog is the VersionCatalog that it follows, if any.
	Catalog string `json:"catalog,omitempty"`
	// Expedited are the releases that a user has expedited.
	Expedited []fleetv1.ExpeditedRelease `json:"expedited,omitempty"`
	// LackingSince is the start of the longest patch lag among its clusters, with target.follow.
	LackingSince *metav1.Time `json:"lackingSince,omitempty"`
}

// Rollout is one execution of a policy.
type Rollout struct {
	// Namespace and Name of the object on the hub.
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Policy is the name of the policy. Number is the sequence number of this rollout.
	Policy string `json:"policy"`
	Number int64  `json:"number"`
	// Current means that this is the policy's current rollout.
	Current bool `json:"current"`
	// Target has the format of the upgrade annotation. Version is the version of an upgraded cluster.
	Target  string `json:"target"`
	Version string `json:"version,omitempty"`
	// Image distinguishes the rollouts of one version, and Values are those of the release that the target uses.
	Image  string                 `json:"image,omitempty"`
	Values []fleetv1.ReleaseValue `json:"values,omitempty"`
	// RollbackOf is the name of the rollout whose upgrade of one cluster it undoes or corrects. It is empty for other rollouts.
	RollbackOf string `json:"rollbackOf,omitempty"`
	// Correction means that this cluster cannot go back, and gets other values for the same version.
	Correction bool `json:"correction,omitempty"`
	// Repair describes that, such as "rollback to v1.33.4 in eu-1-md". Other node groups than those that it names do not get Version.
	Repair string `json:"repair,omitempty"`
	// RepairBy is the user who has requested it. It is empty if the hub has started it.
	RepairBy string `json:"repairBy,omitempty"`
	// Digest identifies the plan that an approval covers.
	Digest string `json:"digest,omitempty"`
	// Phase is the phase of the rollout, and Wave is its current wave.
	Phase string `json:"phase"`
	Wave  string `json:"wave,omitempty"`
	// Upgrades counts its clusters.
	Upgrades Upgrades `json:"upgrades"`
	// Plan holds the counts of the plan. It is nil until the plan is committed.
	Plan *Plan `json:"plan,omitempty"`
	// Why explains the phase, or why no further upgrade starts.
	Why *Why `json:"why,omitempty"`
	// Proven lists the kubelet version of each architecture that a canary or a trial verified, or a resume accepted.
	Proven []Proven `json:"proven,omitempty"`
	// StartedAt and EndedAt are when the rollout started and finished.
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	EndedAt   *metav1.Time `json:"endedAt,omitempty"`
	// Required are its items of Report.Required.
	Required []advice.Item `json:"-"`
	// Recoveries are the actions that the hub has taken by itself.
	Recoveries []fleetv1.RecordedAction `json:"recoveries,omitempty"`
	// Behind are the selected clusters that wait for a later rollout without requiring action.
	Behind []advice.Cause `json:"-"`
	// Waves lists the waves in order, starting with the canaries.
	Waves []Wave `json:"waves"`
}

// Plan counts the clusters that a committed plan covers.
type Plan struct {
	// CommittedAt is when membership was frozen.
	CommittedAt metav1.Time `json:"committedAt"`
	// Total counts the clusters to upgrade, divided into Patch and Minor upgrades. It excludes AtTarget clusters, which need
	// no upgrade, and Ineligible clusters, which cannot be upgraded to the target.
	Total      int `json:"total"`
	Patch      int `json:"patch"`
	Minor      int `json:"minor"`
	AtTarget   int `json:"atTarget"`
	Ineligible int `json:"ineligible"`
}

// Proven is a version that is verified on one architecture.
type Proven struct {
	// Architecture and Version are, for example, amd64 and v1.33.9.
	Architecture string `json:"architecture"`
	Version      string `json:"version"`
}

// Wave is one ordered group of clusters.
type Wave struct {
	// Name is the name of the wave. Canary is true for the canary wave.
	Name   string `json:"name"`
	Canary bool   `json:"canary,omitempty"`
	// Phase of the wave.
	Phase string `json:"phase"`
	// Planned counts the clusters of the wave. The next fields count them by progress.
	Planned   int `json:"planned"`
	Succeeded int `json:"succeeded"`
	Failed    int `json:"failed"`
	Active    int `json:"active"`
	Pending   int `json:"pending"`
	Skipped   int `json:"skipped"`
	Deferred  int `json:"deferred"`
	Proposed  int `json:"proposed,omitempty"`
	// MaxConcurrency and MaxFailures are numbers of clusters.
	MaxConcurrency int `json:"maxConcurrency"`
	MaxFailures    int `json:"maxFailures"`
	// Why explains why the next cluster does not start. It is nil if no cluster is waiting.
	Why *Why `json:"why,omitempty"`
	// StartedAt and CompletedAt are when the wave started and completed.
	StartedAt   *metav1.Time `json:"startedAt,omitempty"`
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// Clusters is in plan order.
	Clusters []Cluster `json:"clusters"`
}

// Cluster is one workload cluster.
type Cluster struct {
	// Namespace of its objects on the hub.
	Namespace string `json:"namespace"`
	// Name has the form <management cluster>/<namespace>/<name>.
	Name string `json:"name"`
	// ManagementCluster is the name of the cluster's management cluster.
	ManagementCluster string `json:"managementCluster"`
	// Wave and Position locate the cluster in the plan, and Phase is the phase of its upgrade. They are empty outside a rollout.
	Wave     string `json:"wave,omitempty"`
	Position int    `json:"position"`
	Phase    string `json:"phase,omitempty"`
	// Healthy and Reachable are True, False or Unknown. An unreachable cluster is shown as it was last observed.
	Healthy   string `json:"healthy"`
	Reachable string `json:"reachable"`
	// Broken means that Report.Incidents has a fault of the cluster that has not ended, or that k8sd does not run its controllers. Its
	// machines may be healthy.
	Broken bool `json:"broken,omitempty"`
	// Suspected means that Report.Suspected has an item for the cluster.
	Suspected bool `json:"suspected,omitempty"`
	// RolledBack means that a rollback has undone this upgrade, in all node groups or in some. Corrected means that a correction has
	// replaced it. Repaired describes either, such as "rolled back to v1.33.4 in eu-1-md".
	RolledBack bool   `json:"rolledBack,omitempty"`
	Corrected  bool   `json:"corrected,omitempty"`
	Repaired   string `json:"repaired,omitempty"`
	// AtTarget means that the upgrade did not succeed, but the cluster is now healthy at the target or a newer version.
	AtTarget bool `json:"atTarget,omitempty"`
	// PartiallyUpgraded means that an in-place upgrade is waiting or has ended between its first control plane node and its last node.
	PartiallyUpgraded bool `json:"partiallyUpgraded,omitempty"`
	// Deleted means that the cluster no longer exists.
	Deleted bool `json:"deleted,omitempty"`
	// Paused means that the Cluster is paused in its management cluster.
	Paused bool `json:"paused"`
	// ClaimedBy is the rollout that upgrades it: <hub>/<namespace>/<rollout>; empty if there is none.
	ClaimedBy string `json:"claimedBy,omitempty"`
	// ControlPlane and Workers count the upgraded machines.
	ControlPlane Ratio `json:"controlPlane"`
	Workers      Ratio `json:"workers"`
	// Attempts is the highest number of attempts of any machine. MaxAttempts is the limit.
	Attempts    int `json:"attempts"`
	MaxAttempts int `json:"maxAttempts"`
	// Why explains the phase or the wait.
	Why *Why `json:"why,omitempty"`
	// Branch is that of its proposal, while that awaits a merge.
	Branch string `json:"branch,omitempty"`
	// Machine is the machine that is in progress or has failed. LastError is the last error from k8sd.
	Machine   string `json:"machine,omitempty"`
	LastError string `json:"lastError,omitempty"`
	// StartedAt and EndedAt are when the upgrade started and finished.
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	EndedAt   *metav1.Time `json:"endedAt,omitempty"`
	// Owners lists the node groups, starting with the control plane.
	Owners []Owner `json:"owners"`
	// Machines lists the individually known machines. MachinesLeftOff counts the rest, which Owners counts by release and kubelet version.
	Machines        []Machine `json:"machines"`
	MachinesLeftOff int       `json:"machinesLeftOff"`
}

// Ratio is the number of finished items out of a total.
type Ratio struct {
	Done  int `json:"done"`
	Total int `json:"total"`
}

// Owner is a node group, such as a control plane or a MachineDeployment.
type Owner struct {
	// Kind and Name identify the node group. Role is ControlPlane or Workers.
	Kind string `json:"kind"`
	Name string `json:"name"`
	Role string `json:"role"`
	// Target is the target of its machines. It is empty outside a rollout.
	Target string `json:"target,omitempty"`
	// Done counts the machines that are verified at the target.
	Done  int `json:"done"`
	Total int `json:"total"`
	// ByRelease and ByKubelet count its machines in descending order.
	ByRelease []Count `json:"byRelease"`
	ByKubelet []Count `json:"byKubelet"`
	// RefreshedOutside names up to 20 machines whose snap was refreshed outside a rollout.
	RefreshedOutside []string `json:"refreshedOutside,omitempty"`
}

// Machine is one machine.
type Machine struct {
	// Name is the name of the Machine. Owner and Role describe its node group.
	Name  string `json:"name"`
	Owner string `json:"owner"`
	Role  string `json:"role,omitempty"`
	// State is Done, Quarantined, Waiting, Unknown, or a state of the annotation protocol such as InProgress.
	State string `json:"state"`
	// Release is the release of the last refresh. Kubelet and Architecture are reported by the node.
	Release      string `json:"release,omitempty"`
	Kubelet      string `json:"kubelet,omitempty"`
	Architecture string `json:"architecture,omitempty"`
	// Attempts counts the attempts so far. LastError is the last error from k8sd.
	Attempts  int    `json:"attempts"`
	LastError string `json:"lastError,omitempty"`
	// StartedAt is when the first attempt started. EndedAt is when the machine was verified or its last attempt failed.
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	EndedAt   *metav1.Time `json:"endedAt,omitempty"`
}

// States of a Machine beside those of the annotation protocol.
const (
	// MachineDone means that the machine is verified at the target.
	MachineDone = "Done"
	// MachineQuarantined means that all attempts failed.
	MachineQuarantined = "Quarantined"
	// MachineWaiting means that no upgrade has been requested yet.
	MachineWaiting = "Waiting"
	// MachineUnknown means that the machine's state is not known.
	MachineUnknown = "Unknown"
)

// Values of Why.Of.
const (
	// OfWave marks a reason that a cluster inherits from its wave.
	OfWave = "wave"
	// OfRollout marks a reason that a wave or a cluster inherits from the rollout.
	OfRollout = "rollout"
)

// Hub is the state of the hub's controllers.
type Hub struct {
	// Namespace in which they run.
	Namespace string `json:"namespace"`
	// Running is True, False, or Unknown if the Lease may not be read.
	Running string `json:"running"`
	// Why is set if Running is False.
	Why *Why `json:"why,omitempty"`
}

// Problem returns why the hub is not running. It returns "" if the hub is running or its state is unknown.
func (h *Hub) Problem() string {
	if h == nil || h.Why == nil {
		return ""
	}
	return h.Why.Message
}
