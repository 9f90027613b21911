// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package term prints results for terminals, pipes and spreadsheets, and parses what people type. Text from clusters is untrusted,
// and is escaped here. The package reads no cluster, and derives no fact about one.
//
// Start with format.go.
package term
