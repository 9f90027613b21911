// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"time"
)

// Event is one thing that happens during the simulation.
type Event struct {
	At time.Time `json:"at"`
	// Kind decides which of the other fields are used.
	Kind EventKind `json:"kind"`
	// Cluster (path or ID), Member (name) or Wave (name) that the event is about.
	Cluster string `json:"cluster,omitempty"`
	Member  string `json:"member,omitempty"`
	Wave    string `json:"wave,omitempty"`
	// Name of the freeze, approval or check, and By, its author.
	Name string `json:"name,omitempty"`
	By   string `json:"by,omitempty"`
	// Text is the reason, for people.
	Text string `json:"text,omitempty"`
	// From and Until limit a freeze. Until also ends an approval or a deferral. Zero means no limit.
	From  time.Time `json:"from,omitzero"`
	Until time.Time `json:"until,omitzero"`
	// NewClustersOnly has the same meaning as in policy.Freeze.
	NewClustersOnly bool `json:"newClustersOnly,omitempty"`
	// Takes is the duration of each machine from now on.
	Takes time.Duration `json:"takes,omitempty"`
	// Version that clusters of this Architecture get from now on. The default architecture is amd64.
	Version      string `json:"version,omitempty"`
	Architecture string `json:"architecture,omitempty"`
}

// EventKind is the kind of an event.
type EventKind string

// The kinds of events. Each comment names the fields that the kind uses besides At and Text.
const (
	// MachineFails: the current machine of Cluster, or else the next one, fails in all its attempts.
	MachineFails EventKind = "MachineFails"
	// ClusterSlow: machines of Cluster that begin from now on need Takes. The hub does not know this in advance.
	ClusterSlow EventKind = "ClusterSlow"
	// ClusterSick, ClusterUnseen and ClusterWell set the health of Cluster to False, Unknown and True.
	ClusterSick   EventKind = "ClusterSick"
	ClusterUnseen EventKind = "ClusterUnseen"
	ClusterWell   EventKind = "ClusterWell"
	// ClusterPaused and ClusterResumed pause and resume the Cluster object.
	ClusterPaused  EventKind = "ClusterPaused"
	ClusterResumed EventKind = "ClusterResumed"
	// ClusterClaimed: another hub upgrades Cluster. ClusterFreed: it no longer does.
	ClusterClaimed EventKind = "ClusterClaimed"
	ClusterFreed   EventKind = "ClusterFreed"
	// OwnerDefers: the owner of Cluster defers the upgrade until Until.
	OwnerDefers EventKind = "OwnerDefers"
	// ClusterLeaves: Cluster is deleted.
	ClusterLeaves EventKind = "ClusterLeaves"
	// CheckFails: the check Name fails in Cluster from now on. CheckPasses: it passes again.
	CheckFails  EventKind = "CheckFails"
	CheckPasses EventKind = "CheckPasses"
	// ReleasePublished: the catalog Name, or each, gets Version. ReleaseBlocked: it blocks Version, which halts its steps.
	ReleasePublished EventKind = "ReleasePublished"
	ReleaseBlocked   EventKind = "ReleaseBlocked"
	// LabelFlaps: Cluster is not selected for a short time. This changes nothing (law 15).
	LabelFlaps EventKind = "LabelFlaps"
	// MemberSilent: Member does not answer. MemberBack: it answers again.
	MemberSilent EventKind = "MemberSilent"
	MemberBack   EventKind = "MemberBack"
	// HubDown: the hub does not run. HubBack: it runs again with the state that it had stored.
	HubDown EventKind = "HubDown"
	HubBack EventKind = "HubBack"
	// Frozen: By creates the freeze Name for Cluster, or for all clusters. Thawed: the freeze is deleted.
	Frozen EventKind = "Frozen"
	Thawed EventKind = "Thawed"
	// Approved and Rejected: By approves or rejects Wave. An approval expires at Until.
	Approved EventKind = "Approved"
	Rejected EventKind = "Rejected"
	// Promoted: a person ends the soak of Wave.
	Promoted EventKind = "Promoted"
	// PolicyPaused and PolicyResumed pause and resume the policy.
	PolicyPaused  EventKind = "PolicyPaused"
	PolicyResumed EventKind = "PolicyResumed"
	// PolicyEdited: the settings change, and earlier approvals are no longer valid. Name is the new digest.
	PolicyEdited EventKind = "PolicyEdited"
	// TargetMoves: clusters get Version from now on.
	TargetMoves EventKind = "TargetMoves"
	// RolloutCancelled: a person cancels the rollout. TargetChanges: a newer target replaces it.
	RolloutCancelled EventKind = "RolloutCancelled"
	TargetChanges    EventKind = "TargetChanges"
)

// Lasts reports whether an event also affects rollouts that start after it.
func (e Event) Lasts() bool {
	return !slices.Contains([]EventKind{MachineFails, Approved, Rejected, Promoted, RolloutCancelled, TargetChanges, TargetMoves}, e.Kind)
}
