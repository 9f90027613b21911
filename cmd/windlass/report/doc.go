// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package report builds a report of the fleet from the hub's objects: finished, running and waiting upgrades, with the
// reason, start and end of each wait.
//
// A Report is a value: it can be printed as a table, as JSON or as YAML, and two of them can be compared (Changes).
// Of reads no member and no clock. Its JSON form is documented in docs/cli.md and only grows.
package report
