// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package report builds a report of the fleet from the hub's objects: finished, running and waiting upgrades, with the
// reason, start and end of each wait.
//
// A Report is a value that can be printed as a table, JSON or YAML, and compared with Changes. Building one reads neither
// a management cluster nor a clock. Its JSON form is documented in docs/reference/cli.md, and fields are only ever added.
package report
