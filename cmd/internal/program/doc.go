// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package program has what the three binaries share as processes: their version, flags for durations, trusted CA certificates, the
// connection from a Pod, and the check that the installed CRDs fit the build. It has no rule about upgrades.
//
// Start with installation.go.
package program
