// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package show prints what is true now, for windlass status, clusters, explain, watch, versions and inventory. It only reads the
// hub. The state of a cluster and the required actions come from fleet/view.
//
// A Report has the finished, running and waiting upgrades, with the reason, start and end of each wait. It is a value that can be
// printed as a table, JSON or YAML, and compared with another. Building one reads neither a management cluster nor a clock. Its JSON
// form is documented in docs/reference/api/output.md. Start with build.go.
//
// The files explain*.go describe one cluster, and live_*.go follow a running rollout: each watch event leads to a new
// Report, which a terminal shows as progress bars, and a pipe as one line for each change.
package show
