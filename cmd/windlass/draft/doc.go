// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package draft writes a first RolloutPolicy for the clusters of a hub. A draft has only facts and decisions about the fleet, and never a
// default. Doubt about one cluster relaxes nothing for the others: that cluster waits, and a warning names it.
//
// The files minor_*.go draft the policy for a minor upgrade, and holidays*.go the exclusions of a calendar. The package only returns
// text, and applies nothing. Start with draft.go.
package draft
