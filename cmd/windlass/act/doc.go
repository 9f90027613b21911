// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package act implements the rollout control commands: it creates a RolloutAction, an Approval or a Freeze, waits until the
// hub has processed it, and prints the result.
//
// The files catalog_*.go edit a VersionCatalog, and expedite_*.go preview an urgent release. The package never writes to a
// management cluster: the hub carries out each action. Start with act.go.
package act
