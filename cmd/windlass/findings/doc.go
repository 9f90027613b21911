// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package findings finds what users should know about a fleet before an upgrade: its node images, snaps, repositories and other
// clients, and what the next release would do. Several commands and the dashboard print the same findings. It writes nothing,
// neither to a cluster nor to Git.
//
// The prefix of a file names its subject. Start with next_release.go.
package findings
