// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package evidence decides whether a node group is verified: one source that reflects reality confirms the target, and no source
// contradicts it.
//
// The upgrade controller reads a workload cluster before a node group starts and at the end, with at most half of its workers. It stores
// the results in the status, so a contradiction survives a restart.
//
// Only the files snap*.go make requests, and they only read. Start with evidence.go.
package evidence
