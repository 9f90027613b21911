// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package findings has the table of what can go wrong with an upgrade. Commands choose its rows and print them, and word none. It also
// describes the node images and repositories of a fleet. It writes nothing, neither to a cluster nor to Git.
//
// Start with table.go. To add a finding, add a row there with its function in one of the files rows_*.go, and a case
// in ../cli/findings_*_cases_test.go.
// If the hub has to refuse a cluster for it, add the row to fleet/cluster/obstacle instead, which this table includes.
package findings
