// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package writestate tracks whether a write of the hub has happened, and whether it is still there. Upgrade requests, changes of specs,
// commits and holds have the same states and transitions. They differ only in how they find out what has happened.
//
// Each node group has one state for the write that gives it the target, in status.owners[].write. With a ClusterClass or a commit, one
// write reaches all of them.
//
//	      intent           acknowledged            seen in the           removed or changed
//	      stored           by the server           cluster               by another client
//	Due ─────────▶ Sent ─────────────▶ Accepted ────────────▶ Applied ──────────────────▶ Reverted
//	 ▲             │ ▲ │                                      ▲ ▲   │ retried or             │
//	 ├─────────────┘ │ └────── seen without a response ───────┘ │   ▼ withdrawn              │
//	 │  no effect    └──────── sent again ───────────────────  Abandoned                     │
//	 └──────────────────────── retried after ChangedByOther ─────────────────────────────────┘
//
// A write that is missing in the state Sent is repeated; one that is missing after Applied is another client's change. A direct write
// passes Accepted at once, and a commit stays there until the GitOps tool has applied it. A hold has the same states in
// status.owners[].hold, and counts only when it is Applied. The package also derives the state of an upgrade that an earlier release has
// started.
package writestate

import (
	"cmp"

	"github.com/windlass-dev/windlass/policy/cluster"
)

// Event is something that the hub does with a write, or learns about it.
type Event uint8

const (
	// Unknown means that nothing was learned.
	Unknown Event = iota
	// Send means that the hub is about to send it.
	Send
	// Acknowledge means that the server has accepted it.
	Acknowledge
	// Abandon means that the hub stops expecting it in the cluster.
	Abandon
	// Reset means that it has had no effect, or that its effect no longer matters.
	Reset
	// Present means that the cluster has the content, and proof that the hub wrote it.
	Present
	// Matching means that the cluster has the content, which any client may have written.
	Matching
	// Missing means that the cluster has no trace of it. A cache may be behind, and a request may still arrive.
	Missing
	// Partial means that the cluster has its version, but another node image.
	Partial
	// Overwritten means that the cluster has proof that the hub wrote it, but other content.
	Overwritten
)

const (
	due, sent, accepted          = cluster.WriteDue, cluster.WriteSent, cluster.WriteAccepted
	applied, reverted, abandoned = cluster.WriteApplied, cluster.WriteReverted, cluster.WriteAbandoned
)

// transitions omits the events that leave a state unchanged.
var transitions = map[cluster.WriteState][Overwritten + 1]cluster.WriteState{
	due:       {Send: sent, Present: applied, Overwritten: reverted},
	sent:      {Acknowledge: accepted, Reset: due, Present: applied, Matching: applied, Overwritten: reverted},
	accepted:  {Send: sent, Abandon: abandoned, Reset: due, Present: applied, Matching: applied, Overwritten: reverted},
	applied:   {Abandon: abandoned, Reset: due, Missing: reverted, Partial: reverted, Overwritten: reverted},
	reverted:  {Send: sent, Abandon: abandoned, Reset: due, Present: applied, Matching: applied},
	abandoned: {Send: sent, Reset: due, Present: applied, Matching: applied, Partial: reverted, Overwritten: reverted},
}

// Next returns the state of a write after an event.
func Next(s cluster.WriteState, e Event) cluster.WriteState { return cmp.Or(transitions[s][e], s) }
