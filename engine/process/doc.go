// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package process keeps a controller process healthy: a work queue that is fair to each management cluster, the check that the
// process is still the leader, and a watchdog for reconciles that never end. The hub and the engine both use it. It knows nothing
// about upgrades.
//
// Start with queue.go.
package process
