// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package safety answers whether the refresh of one machine may start now. The start permission must be open (permission.go), the
// versions must allow it (version_guard.go), a control plane must keep its quorum (quorum.go), and its machine must hold the lock
// (lock.go).
//
// Only the lock makes requests. The package never refreshes or annotates a machine. Start with CheckQuorum.
package safety
