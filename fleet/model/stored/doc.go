// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package stored maintains what statuses remember, because it cannot be observed again: whether a write has happened (write*.go),
// the last verified upgrade of a cluster (revert*.go), since when a catalog has each release (seen*.go), and the checks of a rollout
// (check_history_*.go).
//
// Each function returns the next value from the previous one and an observation. None makes a request or reads a clock. Start with
// write.go.
package stored
