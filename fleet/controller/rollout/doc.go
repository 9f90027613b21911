// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package rollout executes a RolloutPolicy: it creates a Rollout for each target, commits its plan, decides which
// clusters may start, and writes that as the intents of their ClusterUpgrades.
//
// It reads and writes only the hub, so that no management cluster or Git server can delay a stop. Start with reconciler.go. The
// files record*.go write the history of a rollout that has ended.
package rollout
