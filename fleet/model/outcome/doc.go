// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package outcome turns decisions into statuses, conditions and events. It has no side effects, and is the only place
// where their messages are written.
//
// Start with upgrade.go for a ClusterUpgrade, or with rollout.go for a Rollout.
package outcome
