// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package history implements windlass report: how quickly a fleet was patched over a period (report_*.go), and the record of one
// rollout (audit_*.go). It only reads the hub, and decides nothing.
//
// Start with report.go.
package history
