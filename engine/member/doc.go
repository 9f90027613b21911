// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package member gives the engine's controllers access to one management cluster: reads, writes, events and watches.
// Every write is a patch of annotations that contains the UID and resourceVersion of the object that was read. Status
// and spec are never written.
//
// It decides nothing. Start with member.go; notice.go words the events for a user without a hub.
package member
