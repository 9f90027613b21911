// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package machine upgrades one machine in place: it requests one refresh, waits until it ends, and retries a limited
// number of times. It never sends a refresh while another may be running: each attempt is recorded on the Machine before
// it is sent, and if the response is lost, the node's version decides (docs/reference/in-place-upgrades.md).
//
// It does not choose which machine is next; package orchestrate does. Start with next.go, which has the decision. drainer.go and the
// files drain_*.go empty a node before its refresh.
package machine
