// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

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
	// Values lists what the target uses from the release.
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
	Why *advice.Why `json:"why,omitempty"`
	// Verified lists the kubelet version of each architecture that a canary or a trial verified, or a resume accepted.
	Verified []fleetv1.ProvenVersion `json:"proven,omitempty"`
	// StartedAt and EndedAt are when the rollout started and finished.
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	EndedAt   *metav1.Time `json:"endedAt,omitempty"`
	// Required are its items of Report.Required.
	Required []advice.Item `json:"-"`
	// Recoveries are the actions that the hub has taken by itself.
	Recoveries []fleetv1.RecordedAction `json:"recoveries,omitempty"`
	// Waves lists the waves in order, starting with the canaries.
	Waves []Wave `json:"waves"`
	// Object is what the hub stores.
	Object *fleetv1.Rollout `json:"-"`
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
	Holding   int `json:"holding,omitempty"`
	// MaxConcurrency and MaxFailures are numbers of clusters.
	MaxConcurrency int `json:"maxConcurrency"`
	MaxFailures    int `json:"maxFailures"`
	// Why explains why the next cluster does not start. It is nil if no cluster is waiting.
	Why *advice.Why `json:"why,omitempty"`
	// StartedAt and CompletedAt are when the wave started and completed.
	StartedAt   *metav1.Time `json:"startedAt,omitempty"`
	CompletedAt *metav1.Time `json:"completedAt,omitempty"`
	// Clusters is in plan order.
	Clusters []RolloutCluster `json:"clusters"`
}

// RolloutCluster is a workload cluster with its upgrade in one rollout.
type RolloutCluster struct {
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
	// Stage sums up the upgrade. It is empty outside a rollout.
	Stage Stage `json:"-"`
	// RequiresAction means that an action of the rollout names the cluster, which has no result yet.
	RequiresAction bool `json:"-"`
	// IsFrozen means that an active Freeze covers it.
	IsFrozen bool `json:"-"`
	// IsUpgrading means that its machines are changing, in this rollout or in another.
	IsUpgrading bool `json:"-"`
	// AwaitsClaim means that it only waits for the upgrade of another rollout, whose machines need not be changing yet.
	AwaitsClaim bool `json:"-"`
	// Healthy and Reachable are True, False or Unknown. An unreachable cluster is shown as it was last observed.
	Healthy   string `json:"healthy"`
	Reachable string `json:"reachable"`
	// Broken means that an upgrade has left it with a fault that has not been seen to end. Its machines may be healthy.
	Broken bool `json:"broken,omitempty"`
	// Health combines Healthy and Broken: it is Healthy, Unhealthy, Broken or Unknown.
	Health Health `json:"health,omitempty"`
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
	// ClaimedBy is the rollout that upgrades it, such as "rollout fleet/k8s-cd13f of hub hub-1"; empty if there is none.
	ClaimedBy string `json:"claimedBy,omitempty"`
	// ControlPlane and Workers count the upgraded machines.
	ControlPlane Ratio `json:"controlPlane"`
	Workers      Ratio `json:"workers"`
	// Attempts is the highest number of attempts of any machine. MaxAttempts is the limit.
	Attempts    int `json:"attempts"`
	MaxAttempts int `json:"maxAttempts"`
	// Why explains the phase or the wait.
	Why *advice.Why `json:"why,omitempty"`
	// Branch holds the cluster's proposal, while that awaits a merge.
	Branch string `json:"branch,omitempty"`
	// Machine is the machine that is in progress or has failed. LastError is the last error from k8sd.
	Machine   string `json:"machine,omitempty"`
	LastError string `json:"lastError,omitempty"`
	// StartedAt and EndedAt are when the upgrade started and finished.
	StartedAt *metav1.Time `json:"startedAt,omitempty"`
	EndedAt   *metav1.Time `json:"endedAt,omitempty"`
	// Groups lists the node groups, starting with the control plane.
	Groups []NodeGroup `json:"owners"`
	// Machines lists the individually known machines. MachinesLeftOff counts the rest, which Groups counts by release and kubelet version.
	Machines        []Machine `json:"machines"`
	MachinesLeftOff int       `json:"machinesLeftOff"`
}

// Ratio is the number of finished items out of a total.
type Ratio struct {
	Done  int `json:"done"`
	Total int `json:"total"`
}

// NodeGroup is a node group, such as a control plane or a MachineDeployment.
type NodeGroup struct {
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
	ByRelease []fleetv1.VersionCount `json:"byRelease"`
	ByKubelet []fleetv1.VersionCount `json:"byKubelet"`
	// RefreshedOutside names up to 20 machines whose snap was refreshed outside a rollout.
	RefreshedOutside []string `json:"refreshedOutside,omitempty"`
}

// Machine is one machine.
type Machine struct {
	// Name is the name of the Machine. Group and Role describe its node group.
	Name  string `json:"name"`
	Group string `json:"owner"`
	Role  string `json:"role,omitempty"`
	// State is Done, Quarantined, Failed, Waiting, Unknown, or a state of the annotation protocol such as InProgress.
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
	// MachineFailed means that its upgrade has failed while it waited for this machine, for example to become ready.
	MachineFailed = "Failed"
	// MachineWaiting means that no upgrade has been requested yet.
	MachineWaiting = "Waiting"
	// MachineUnknown means that the machine's state is not known.
	MachineUnknown = "Unknown"
)

// Upgrades counts the clusters of rollouts.
type Upgrades struct {
	// Done counts the clusters that have succeeded.
	Done  int `json:"done"`
	Total int `json:"total"`
	// Active, Failed and Deferred are included in Total.
	Active   int `json:"active"`
	Failed   int `json:"failed"`
	Deferred int `json:"deferred"`
	// Holding counts those of Active in which no machine changes, because their upgrade has stopped midway.
	Holding int `json:"holding,omitempty"`
	// Skipped is included in Total too.
	Skipped int `json:"skipped"`
	// Proposed counts the clusters that await a merge. They are included in Total, but not in Active or Deferred.
	Proposed int `json:"proposed,omitempty"`
}

// Done counts the machines of a cluster that are done.
func (c RolloutCluster) Done() Ratio {
	return Ratio{c.ControlPlane.Done + c.Workers.Done, c.ControlPlane.Total + c.Workers.Total}
}

// String formats the ratio as done/total.
func (r Ratio) String() string { return fmt.Sprintf("%d/%d", r.Done, r.Total) }

// Upgrades returns the counts of the wave.
func (w Wave) Upgrades() Upgrades {
	return Upgrades{
		Done: w.Succeeded, Total: w.Planned, Active: w.Active, Failed: w.Failed, Deferred: w.Deferred, Skipped: w.Skipped, Proposed: w.Proposed, Holding: w.Holding,
	}
}

// Add adds the counts of another rollout.
func (u *Upgrades) Add(more Upgrades) {
	u.Done += more.Done
	u.Total += more.Total
	u.Active += more.Active
	u.Holding += more.Holding
	u.Failed += more.Failed
	u.Deferred += more.Deferred
	u.Skipped += more.Skipped
	u.Proposed += more.Proposed
}

// Running counts the clusters whose machines are being upgraded.
func (u Upgrades) Running() int { return max(0, u.Active-u.Holding) }
