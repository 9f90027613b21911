// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cluster

import "slices"

// WriteState is the progress of one write of the hub: an upgrade request, a change of a spec, a commit or a hold.
type WriteState string

// These are the states of a write. Package fleet/model/stored shows the transitions.
const (
	// WriteDue means that nothing was sent that has had an effect, or can still have one.
	WriteDue WriteState = "Due"
	// WriteSent means that the intent is stored. The request may be lost, or take effect without a response.
	WriteSent WriteState = "Sent"
	// WriteAccepted means that the API server or the Git server has acknowledged it, and the cluster does not show it yet.
	WriteAccepted WriteState = "Accepted"
	// WriteApplied means that the cluster shows it.
	WriteApplied WriteState = "Applied"
	// WriteReverted means that another client has removed or overwritten it.
	WriteReverted WriteState = "Reverted"
	// WriteAbandoned means that the hub no longer expects it to be there, so that its absence is no revert.
	WriteAbandoned WriteState = "Abandoned"
)

// Started reports whether the write has changed the cluster, or may still do so.
func (s WriteState) Started() bool { return s != WriteDue }

// Observed reports whether the hub has seen the write in the cluster, and expects it there.
func (s WriteState) Observed() bool { return s == WriteApplied || s == WriteReverted }

// Confirmed reports whether the write was acknowledged or observed. Only then can its absence be blamed on another client.
func (s WriteState) Confirmed() bool { return s == WriteAccepted || s.Observed() }

// WriteState returns Write, or its equivalent for a caller that does not set that field.
func (o NodeGroup) WriteState() WriteState {
	switch {
	case o.Write != "":
		return o.Write
	case o.GrantedAt.IsZero():
		return WriteDue
	}
	return WriteApplied
}

// Started reports whether the upgrade has sent the target to any of the node groups.
func Started(all []NodeGroup) bool {
	return slices.ContainsFunc(all, func(o NodeGroup) bool { return o.WriteState().Started() })
}
