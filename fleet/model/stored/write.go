// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"cmp"

	"github.com/windlass-dev/windlass/policy/cluster"
)

// The code in write*.go tracks whether a write of the hub has happened, and whether it is still there. Upgrade requests, changes of
// specs, commits and holds have the same states and transitions. They differ only in how they find out what has happened.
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

// WriteEvent is something that the hub does with a write, or learns about it.
type WriteEvent uint8

const (
	// WriteUnknown means that nothing was learned.
	WriteUnknown WriteEvent = iota
	// WriteSend means that the hub is about to send it.
	WriteSend
	// WriteAcknowledge means that the server has accepted it.
	WriteAcknowledge
	// WriteAbandon means that the hub stops expecting it in the cluster.
	WriteAbandon
	// WriteReset means that it has had no effect, or that its effect no longer matters.
	WriteReset
	// WritePresent means that the cluster has the content, and proof that the hub wrote it.
	WritePresent
	// WriteMatching means that the cluster has the content, which any client may have written.
	WriteMatching
	// WriteMissing means that the cluster has no trace of it. A cache may be behind, and a request may still arrive.
	WriteMissing
	// WritePartial means that the cluster has its version, but another node image.
	WritePartial
	// WriteOverwritten means that the cluster has proof that the hub wrote it, but other content.
	WriteOverwritten
)

const (
	due, sent, accepted          = cluster.WriteDue, cluster.WriteSent, cluster.WriteAccepted
	applied, reverted, abandoned = cluster.WriteApplied, cluster.WriteReverted, cluster.WriteAbandoned
)

// transitions omits the events that leave a state unchanged.
var transitions = map[cluster.WriteState][WriteOverwritten + 1]cluster.WriteState{
	due:       {WriteSend: sent, WritePresent: applied, WriteOverwritten: reverted},
	sent:      {WriteAcknowledge: accepted, WriteReset: due, WritePresent: applied, WriteMatching: applied, WriteOverwritten: reverted},
	accepted:  {WriteSend: sent, WriteAbandon: abandoned, WriteReset: due, WritePresent: applied, WriteMatching: applied, WriteOverwritten: reverted},
	applied:   {WriteAbandon: abandoned, WriteReset: due, WriteMissing: reverted, WritePartial: reverted, WriteOverwritten: reverted},
	reverted:  {WriteSend: sent, WriteAbandon: abandoned, WriteReset: due, WritePresent: applied, WriteMatching: applied},
	abandoned: {WriteSend: sent, WriteReset: due, WritePresent: applied, WriteMatching: applied, WritePartial: reverted, WriteOverwritten: reverted},
}

// NextWrite returns the state of a write after an event.
func NextWrite(s cluster.WriteState, e WriteEvent) cluster.WriteState {
	return cmp.Or(transitions[s][e], s)
}
