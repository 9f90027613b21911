// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
)

// An undo can leave k8sd without its controllers until the next refresh, although the node is ready. The attempt is removed with its
// upgrade, so the record of the last refresh keeps the undo.

// recordUndo returns the patch that adds a failed attempt to that record. It is empty unless snapd has undone the attempt.
func (o Observation) recordUndo(a protocol.Attempt) member.Patch {
	if !a.Undone() {
		return member.Patch{}
	}
	record := o.lastRefresh()
	record.Undone = protocol.Undo{SentAt: a.SentAt, Version: a.From}
	return member.Patch{protocol.InstalledKey: record.Format()}
}

// lastingUndo returns the undo that outlasts a successful attempt, because nothing was sent, or snapd had nothing to do.
func (o Observation) lastingUndo() protocol.Undo {
	if o.NoChange || o.Attempt.SentAt.IsZero() {
		return o.lastRefresh().Undone
	}
	return protocol.Undo{}
}

// unknownRefresh returns the record of a machine whose snap may have changed.
func (o Observation) unknownRefresh() string {
	return protocol.Installed{Undone: o.lastRefresh().Undone}.Format()
}

func (o Observation) lastRefresh() protocol.Installed {
	if o.Installed == nil {
		return protocol.Installed{}
	}
	return *o.Installed
}

func startedNoChange(marks protocol.Annotations) bool {
	return marks.HasChangeID && marks.ChangeID == ""
}
