// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
)

// APIVersion and reportKind identify the JSON form of a Report. Within one version, fields are never renamed or removed.
const (
	APIVersion = "report.windlass.dev/v1"
	reportKind = "FleetReport"
)

// Rollout is the view of a rollout, with a short text that distinguishes it from others of the same version.
type Rollout struct {
	status.Rollout

	Image string `json:"image,omitempty"`
}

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
	// Totals counts the clusters as all other views do. docs/status.md defines each figure.
	Totals status.Totals `json:"totals"`
	// States counts the clusters by state. They add up to the clusters of Totals.
	States map[status.State]int `json:"states"`
	// Clusters has the state of each of those, sorted by name. windlass clusters prints them.
	Clusters []ClusterState `json:"-"`
	// Broken lists the clusters that an upgrade has left with a fault, and Blocked those that run a blocked release. Both are sorted by name.
	Broken  []BrokenCluster  `json:"broken,omitempty"`
	Blocked []BlockedCluster `json:"blocked,omitempty"`
	// Freezes lists the Freezes that are active or scheduled, in the order of their start.
	Freezes []status.Freeze `json:"freezes,omitempty"`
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
	Incidents []status.Incident `json:"incidents,omitempty"`
	// Proposals lists the upgrades that await a merge, in the order of Rollouts.
	Proposals []Proposal `json:"proposals,omitempty"`
	// NextUpgrades has the next upgrade of each cluster that has one, sorted by name. Only windlass status lists them.
	NextUpgrades []NextUpgrade `json:"nextUpgrades,omitempty"`
	// HubFlags select the hub in the commands of Text. They may be empty.
	HubFlags string `json:"-"`
	// Holds lists the holds that upgrades have deliberately left in place.
	Holds []advice.Hold `json:"holds,omitempty"`
	// Findings may need no action. Warnings has each of their messages once.
	Findings findings.List `json:"findings,omitempty"`
	Warnings []string      `json:"warnings,omitempty"`
	// OtherClusters lists the clusters that are in none of the rollouts. It is empty in the report of a policy.
	OtherClusters []status.RolloutCluster `json:"otherClusters,omitempty"`
}

// ClusterState sums up one cluster.
type ClusterState struct {
	// Namespace is the namespace on the hub. Cluster is the path, and ShortName its shortest unique end.
	Namespace, Cluster, ShortName string
	State                         status.State
	// Now is the sentence of the state.
	Now string
	// IsRoutine means that it only waits for its turn, or that there is nothing to say.
	IsRoutine bool
	Lag       time.Duration
}

// BrokenCluster is a cluster that an upgrade has left with a fault.
type BrokenCluster struct {
	// Namespace is the namespace on the hub. Cluster has the form <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	// Fault describes what is wrong.
	Fault string `json:"fault"`
	// WaitsUntil is until when the hub waits for the fault to end by itself. It is absent if the hub does not wait.
	WaitsUntil time.Time `json:"waitsUntil,omitzero"`
	// Outlook says what the hub does about it, if that is known.
	Outlook string `json:"outlook,omitempty"`
}

// BlockedCluster is a cluster that runs a release which its catalog has blocked or withdrawn.
type BlockedCluster struct {
	// Namespace is the namespace on the hub. Cluster has the form <management cluster>/<namespace>/<name>.
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	// Release is a version, with its values if only those are blocked.
	Release string `json:"release"`
}

// Fleet holds the totals of a report that Totals and States lack.
type Fleet struct {
	// ManagementClusters counts all management clusters, and Reachable the reachable ones.
	ManagementClusters int `json:"managementClusters"`
	Reachable          int `json:"reachable"`
	// Omitted counts the clusters that are not selected because a tool keeps applying their version.
	Omitted int `json:"omitted,omitempty"`
	// Upgrades counts clusters of the current rollouts as their status does.
	Upgrades status.Upgrades `json:"upgrades"`
	// Machines counts all machines. The next fields count them by release and kubelet version in descending order, with
	// "unknown" for those that report none.
	Machines  int                    `json:"machines"`
	ByRelease []fleetv1.VersionCount `json:"byRelease"`
	ByKubelet []fleetv1.VersionCount `json:"byKubelet"`
}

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
	Why *advice.Why `json:"why,omitempty"`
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
	Expires *advice.Why `json:"expires,omitempty"`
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
	Why *advice.Why `json:"why,omitempty"`
	// Rollout is the name of the current Rollout.
	Rollout string `json:"rollout,omitempty"`
	// Selected counts the selected clusters, including the canaries.
	Selected int `json:"selected"`
	Canaries int `json:"canaries"`
	// Lagging counts the selected clusters that are behind, as Totals counts them.
	Lagging int `json:"lagging"`
	// Behind counts the selected clusters that are not at the target and that no rollout will upgrade; BehindClusters are the
	// first ten.
	Behind         int      `json:"behind"`
	BehindClusters []string `json:"behindClusters,omitempty"`
	// UpgradesBehind means that the hub upgrades those clusters automatically in a separate rollout.
	UpgradesBehind bool `json:"upgradesBehind,omitempty"`
	// PatchedBy is spec.patchedBy of a minor upgrade.
	PatchedBy []string `json:"patchedBy,omitempty"`
	// Remaining lists the clusters that a minor upgrade has yet to upgrade. Continues means that the hub is going to upgrade at least one.
	Remaining []string `json:"remaining,omitempty"`
	Continues bool     `json:"continues,omitempty"`
	// Steps and Ineligible are set only for a policy with several versions.
	Steps      []fleetv1.PolicyStep        `json:"steps,omitempty"`
	Ineligible *fleetv1.IneligibleClusters `json:"ineligible,omitempty"`
	// Catalog is the VersionCatalog that it follows, if any.
	Catalog string `json:"catalog,omitempty"`
	// Expedited are the releases that a user has expedited.
	Expedited []fleetv1.ExpeditedRelease `json:"expedited,omitempty"`
	// LackingSince is the start of the longest patch lag among its clusters, with target.follow.
	LackingSince *metav1.Time `json:"lackingSince,omitempty"`
}

// Hub is the state of the hub's controllers.
type Hub struct {
	// Namespace in which they run.
	Namespace string `json:"namespace"`
	// Running is True, False, or Unknown if the Lease may not be read.
	Running string `json:"running"`
	// Why is set if Running is False.
	Why *advice.Why `json:"why,omitempty"`
}

// Problem returns why the hub is not running. It returns "" if the hub is running or its state is unknown.
func (h *Hub) Problem() string {
	if h == nil || h.Why == nil {
		return ""
	}
	return h.Why.Message
}
