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

// NodeDrain is what the engine remembers of a node that it drains, as JSON under DrainKey on the machine. It is written
// before the node is touched, so that whoever comes after a crash knows what to take back.
type NodeDrain struct {
	// Node that is, or was about to be, cordoned.
	Node string `json:"node"`
	// By is what CordonedKey says on it.
	By string `json:"by"`
	// Target of the refresh that the node is drained for.
	Target string `json:"target"`
	// Since is when the drain that is going on began. Zero: none is, since it has ended.
	Since time.Time `json:"since,omitzero"`
	// Failed: the drain did not end in time, so that the cordon is taken back until the next attempt.
	Failed bool `json:"failed,omitzero"`
	// Blocked says what keeps the node from being empty. At most 512 bytes.
	Blocked string `json:"blocked,omitempty"`
}

// ParseNodeDrain reads a record; the empty text is the zero value.
func ParseNodeDrain(text string) (NodeDrain, error) {
	var d NodeDrain
	err := parse(DrainKey, text, &d)
	return d, err
}

// Format writes the record as its annotation carries it.
func (d NodeDrain) Format() string {
	d.Blocked = bounded(d.Blocked)
	return format(d)
}
