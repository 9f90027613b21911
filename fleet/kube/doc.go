// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package kube has what all controllers of the hub share: reading and writing objects, limiting writes, retrying, logging and
// recovering from panics. It has no rule about upgrades, and imports no controller.
//
// Start with objects.go.
package kube
