// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package commit reads and pushes the files of clusters in the background, so that no reconcile waits for a Git server. Each repository has
// one queue, whose jobs share a copy of the branch.
//
// The files marker*.go find and replace the marked values. The package does not decide whether a cluster may be upgraded, and leaves
// the transport to package git. Start with queue.go.
package commit
