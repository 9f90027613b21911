// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package protocol

import (
	"encoding/json"
	"time"
)

// InstalledKey holds JSON: the `target` of the last completed refresh, and the kubelet `version` and snap `revision` after it if they
// are known; `from`, the version before it, unless that was seen to rise; `undone` if snapd has undone a later one. It stays after the
// upgrade.
// +windlass:annotation=Windlass;Machine
const InstalledKey = "windlass.dev/installed"

// Installed records the last completed refresh of a machine, as JSON under InstalledKey. The release annotation cannot serve for that,
// because machine templates overwrite it. The zero value means that nothing is known.
type Installed struct {
	// Target is the target that the node was refreshed to.
	Target string `json:"target,omitempty"`
	// Version is the kubelet version after the refresh, if it was known by then.
	Version string `json:"version,omitempty"`
	// From is the kubelet version before a refresh that may be a downgrade: no patch version was expected, and no newer one was seen.
	From string `json:"from,omitempty"`
	// EndedAt is when snapd ended a refresh whose kubelet version is still awaited. The record has no Target until then.
	EndedAt time.Time `json:"endedAt,omitzero"`
	// Revision is the snap revision that the Node reported, or else the one that the target was expected to install, if any.
	Revision string `json:"revision,omitempty"`
	// Undone is set if snapd has undone a refresh, and has completed none since.
	Undone Undo `json:"undone,omitzero"`
}

// Undo is a refresh that snapd has undone after starting the new revision.
type Undo struct {
	// SentAt is when it was requested.
	SentAt time.Time `json:"sentAt"`
	// Version is the kubelet version before it. Any other shows that another client has refreshed the node since.
	Version string `json:"version,omitempty"`
}

// Format encodes the record as an annotation value.
func (i Installed) Format() string { return format(i) }

// ParseInstalled parses a record. It ignores unknown fields, and returns the zero value for invalid input.
func ParseInstalled(text string) Installed {
	var i Installed
	if text == "" || json.Unmarshal([]byte(text), &i) != nil {
		return Installed{}
	}
	return i
}

// ReadInstalled returns the last completed refresh of a machine. It is unknown while a request to the providers has no result.
//
// The providers and engines of earlier releases write no record. They leave a release together with the status done, which no template
// sets, and that takes the place of the record.
func ReadInstalled(annotations map[string]string) Installed {
	if _, pending := annotations[RequestKey]; pending {
		return Installed{}
	}
	if text, found := annotations[InstalledKey]; found {
		return ParseInstalled(text)
	}
	if annotations[Own.Status] != StatusDone && annotations[Provider.Status] != StatusDone {
		return Installed{}
	}
	release := annotations[Provider.Release]
	return Installed{Target: release, Revision: RevisionOf(release)}
}
