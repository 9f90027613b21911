// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"time"
)

// Event is an external change that occurs during the simulation.
type Event struct {
	At time.Time `json:"at"`
	// Kind decides which of the other fields are used.
	Kind EventKind `json:"kind"`
	// Cluster (a path or ID), Member and Wave identify the subject of the event.
	Cluster string `json:"cluster,omitempty"`
	Member  string `json:"member,omitempty"`
	Wave    string `json:"wave,omitempty"`
	// Name is the name of the freeze, approval or check. By is its author.
	Name string `json:"name,omitempty"`
	By   string `json:"by,omitempty"`
	// Text is a human-readable reason.
	Text string `json:"text,omitempty"`
	// From and Until limit a freeze. Until also ends an approval or a deferral. Zero means no limit.
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`
	// NewClustersOnly means that a Freeze lets clusters in progress continue.
	NewClustersOnly bool `json:"newClustersOnly,omitempty"`
	// Takes is the duration of each machine or review from now on.
	Takes time.Duration `json:"takes,omitempty"`
	// Version is the version that clusters of this Architecture get from now on. The default architecture is amd64.
	Version      string `json:"version,omitempty"`
	Architecture string `json:"architecture,omitempty"`
	// Values belong to a published release, by name. The pointer keeps Event comparable.
	Values *map[string]string `json:"values,omitempty"`
}

// EventKind is the kind of an event.
type EventKind string

// These are the kinds of events. Each comment names the fields that the kind uses besides At and Text.
const (
	// MachineFails fails all attempts on the current machine of Cluster, or on the next one if none is in progress. Text is the error.
	MachineFails EventKind = "MachineFails"
	// ClusterSlow sets the duration of each later machine of Cluster to Takes. The hub's estimates do not change.
	ClusterSlow EventKind = "ClusterSlow"
	// ReviewTakes sets the time until a proposal for Cluster is merged to Takes, also for one that is open.
	ReviewTakes EventKind = "ReviewTakes"
	// ClusterSick, ClusterUnseen and ClusterWell set the health of Cluster to False, Unknown and True.
	ClusterSick   EventKind = "ClusterSick"
	ClusterUnseen EventKind = "ClusterUnseen"
	ClusterWell   EventKind = "ClusterWell"
	// ClusterPaused and ClusterResumed pause and resume the Cluster object.
	ClusterPaused  EventKind = "ClusterPaused"
	ClusterResumed EventKind = "ClusterResumed"
	// ClusterClaimed makes another hub claim Cluster. ClusterFreed releases that claim.
	ClusterClaimed EventKind = "ClusterClaimed"
	ClusterFreed   EventKind = "ClusterFreed"
	// OwnerDefers defers the upgrade of Cluster until Until, on behalf of the cluster owner.
	OwnerDefers EventKind = "OwnerDefers"
	// ClusterLeaves deletes Cluster.
	ClusterLeaves EventKind = "ClusterLeaves"
	// CheckFails makes the check Name fail in Cluster. CheckPasses makes it pass again.
	CheckFails  EventKind = "CheckFails"
	CheckPasses EventKind = "CheckPasses"
	// ReleasePublished adds Version and its Values to the catalog Name, or to all catalogs. ReleaseBlocked blocks Version, which halts its steps.
	ReleasePublished EventKind = "ReleasePublished"
	ReleaseBlocked   EventKind = "ReleaseBlocked"
	// ClusterRolledBack records that another rollout returns Cluster to its previous image. Name is its ID in the rollout that has failed.
	ClusterRolledBack EventKind = "ClusterRolledBack"
	// LabelFlaps briefly deselects Cluster, which has no effect (invariant "Fixed membership").
	LabelFlaps EventKind = "LabelFlaps"
	// MemberSilent makes the management cluster Member unreachable. MemberBack makes it reachable again.
	MemberSilent EventKind = "MemberSilent"
	MemberBack   EventKind = "MemberBack"
	// HubDown stops the hub. HubBack restarts it from its stored state.
	HubDown EventKind = "HubDown"
	HubBack EventKind = "HubBack"
	// Frozen creates the freeze Name as the user By, for Cluster or for all clusters. Thawed deletes it.
	Frozen EventKind = "Frozen"
	Thawed EventKind = "Thawed"
	// Approved and Rejected record the decision of the user By on Wave. An approval expires at Until.
	Approved EventKind = "Approved"
	Rejected EventKind = "Rejected"
	// Promoted ends the soak of Wave early.
	Promoted EventKind = "Promoted"
	// PolicyPaused and PolicyResumed pause and resume the policy.
	PolicyPaused  EventKind = "PolicyPaused"
	PolicyResumed EventKind = "PolicyResumed"
	// PolicyEdited sets the digest to Name, which invalidates earlier approvals.
	PolicyEdited EventKind = "PolicyEdited"
	// TargetMoves makes the channel install Version from now on.
	TargetMoves EventKind = "TargetMoves"
	// RolloutCancelled cancels the rollout. TargetChanges supersedes it with a newer target.
	RolloutCancelled EventKind = "RolloutCancelled"
	TargetChanges    EventKind = "TargetChanges"
)

// Lasts reports whether an event also affects rollouts that start after it.
func (e Event) Lasts() bool {
	return !slices.Contains([]EventKind{MachineFails, Approved, Rejected, Promoted, RolloutCancelled, TargetChanges, TargetMoves}, e.Kind)
}
