// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package notify posts required actions, and events of rollouts, Freezes and management clusters, to chat webhooks.
//
// The files announce*.go tell application teams about their next upgrades. No upgrade waits for this package, and it decides
// nothing. Start with notify.go.
package notify
