// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// Result is the result of one rollout.
type Result struct {
	// Clusters and Waves are in plan order.
	Clusters []ClusterResult
	Waves    []WaveResult
	// Log contains every change of the decision, the waves and the clusters.
	Log []Entry
	// Phase, Reason and Message are the final status of the rollout.
	Phase           policy.Phase
	Reason, Message string
	// EndedAt is when the rollout reached a final phase with no cluster in progress. It is zero if that did not happen.
	EndedAt time.Time
	// Stopped is the reason why the rollout does not end. It is empty if the rollout ended.
	Stopped string
	// Verified is the version that the canaries verified, by architecture.
	Verified map[string]string
	// Artifacts is the final evidence.
	Artifacts []policy.ArtifactState
	// Peak is the highest number of clusters in progress. Decisions is how often policy.Decide ran.
	Peak, Decisions int
}

// ClusterResult is the result of one cluster.
type ClusterResult struct {
	// ID, Path, Member and Wave are copied from the plan.
	ID, Path, Member, Wave string
	// Trial means that it was the first to install its artifact, and is no canary.
	Trial bool
	// Spans are the times when machines were being upgraded. Spans without a pause between them are joined.
	Spans []window.Span
	// Began is when the first machine started. Ended is when the cluster reached a final phase. Zero means never.
	Began, Ended time.Time
	// Phase, Reason and Message are the final status of the cluster. Fault is Message without its advice, or empty.
	Fault           string `json:"-"`
	Phase           policy.ClusterPhase
	Reason, Message string
	// FailedMachine is the name of the machine that a MachineFails event has hit, if any.
	FailedMachine string
	// DoneGroups counts the node groups that have finished, and DoneMachines the upgraded machines of the next one.
	DoneGroups, DoneMachines int
	// Version is the oldest version that the cluster runs after a successful upgrade, if that is known.
	Version string
	// Window is the maintenance window in which the first machine started, or zero if no calendar applies. Windows is the number of windows used.
	Window  window.Span
	Windows int
}

// WaveResult is the result of one wave.
type WaveResult struct {
	// Name identifies the wave, and State is its final state.
	Name  string
	State policy.WaveState
	// Began is when the first cluster received the intent Run. Complete is when the wave was closed. SoakedUntil is when the next
	// wave was allowed to start. Zero means never.
	Began, Complete, SoakedUntil time.Time
}

// Entry is one entry of the log.
type Entry struct {
	At   time.Time
	Kind EntryKind
	// Cluster is the path of the cluster that the text is about. It is empty if the text is a whole sentence.
	Cluster string
	Text    string
	// Plural is Text for several clusters. It is empty if that is the same.
	Plural string
}

// EntryKind is the kind of a log entry.
type EntryKind string

// These are the kinds of log entries.
const (
	// EventEntry records an event from the input.
	EventEntry EntryKind = "Happening"
	// MachineEntry records the start of a batch of machines.
	MachineEntry EntryKind = "Machine"
	// ClusterEntry records a change to the phase or reason of a cluster.
	ClusterEntry EntryKind = "Cluster"
	// RolloutEntry records a change to the phase, reason or wave counts of the rollout.
	RolloutEntry EntryKind = "Rollout"
	// StartEntry records a change to the intent of a cluster.
	StartEntry EntryKind = "Starts"
	// WaitEntry records why no other cluster starts.
	WaitEntry EntryKind = "Waits"
)
