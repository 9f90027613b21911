// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import "time"

const (
	// DrainKey holds JSON: `node`, `by`, `target`, `since`, `failed`, `blocked`, from before the cordon until the uncordon.
	// +windlass:annotation=Windlass;Machine
	DrainKey = "windlass.dev/drain"
	// CordonedKey holds the UID of the Machine for which the engine cordoned it. A cordon without it is kept.
	// +windlass:annotation=Windlass;Node
	CordonedKey = "windlass.dev/cordoned"
)

// EventDraining is the reason of the event on a machine whose node is about to be drained.
const EventDraining = "InPlaceUpgradeDraining"

// DrainTimedOut starts the Attempt.LastError of a drain that has not finished in time. A field would make the record invalid
// for earlier releases.
const DrainTimedOut = "drain: not finished"

// AwaitsControllerManager is the NodeDrain.Blocked of a drain that evicts no pod yet, and ends its error if it times out.
const AwaitsControllerManager = "waiting for kube-controller-manager to taint the cordoned node"

// NodeDrain records the drain of a node, as JSON under DrainKey on the Machine. It is written before the node is cordoned,
// so that the cordon can be removed after a crash.
type NodeDrain struct {
	// Node is the node that is, or was about to be, cordoned.
	Node string `json:"node"`
	// By is the value of CordonedKey on the node.
	By string `json:"by"`
	// Target is the target of the refresh that the node is drained for.
	Target string `json:"target"`
	// Since is the start time of the drain. It is zero once the drain has ended.
	Since time.Time `json:"since,omitzero"`
	// Failed means that the drain timed out, so the node is uncordoned until the next attempt.
	Failed bool `json:"failed,omitzero"`
	// Blocked explains why pods remain on the node, in at most 512 bytes.
	Blocked string `json:"blocked,omitempty"`
}

// ParseNodeDrain parses a record. An empty string yields the zero value.
func ParseNodeDrain(text string) (NodeDrain, error) {
	var d NodeDrain
	err := parse(DrainKey, text, &d)
	return d, err
}

// Format encodes the record as an annotation value.
func (d NodeDrain) Format() string {
	d.Blocked = truncate(d.Blocked)
	return format(d)
}
