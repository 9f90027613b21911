// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package forecast plans a policy for an inventory as the hub would, and simulates the rollout in virtual time. It
// writes to no cluster.
//
// The files command_*.go implement windlass plan and windlass simulate without their flags: they read files, forecast a policy and
// print the result. The files replay*.go record a simulation for the dashboard. The decisions are the hub's own, in
// policy/simulate. Start with series.go.
package forecast
