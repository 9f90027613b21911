// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import "time"

// Waiting records why a node group waits, as JSON under WaitingKey. It is written only when the reason changes, so the
// message may be stale.
type Waiting struct {
	// Reason is an orchestrate.Reason. Message is its human-readable explanation, in at most 512 bytes.
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
	// Since is when the node group started to wait for this reason, in whole seconds.
	Since time.Time `json:"since,omitzero"`
}

// WaitingInvalid is the reason of a node group whose target or plan cannot be read.
const WaitingInvalid = "Invalid"

// Reasons of a node group with a machine whose version does not allow the refresh.
const (
	WaitingWouldDowngrade = "WouldDowngrade"
	WaitingVersionSkew    = "VersionSkew"
)

// ParseWaiting parses a record. An empty string yields the zero value.
func ParseWaiting(text string) (Waiting, error) {
	var w Waiting
	err := parse(WaitingKey, text, &w)
	return w, err
}

// Format encodes the record as an annotation value.
func (w Waiting) Format() string {
	w.Message = truncate(w.Message)
	w.Since = w.Since.UTC().Truncate(time.Second)
	return format(w)
}
