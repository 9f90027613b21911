// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package input turns files and dumps into a model.Snapshot, so that commands work without one. It rejects what the API server
// would reject, and never writes to a cluster.
//
// Start with Read in files.go. The files manifest_*.go parse, admit*.go validate, and inventory*.go build an inventory from
// management clusters.
package input
