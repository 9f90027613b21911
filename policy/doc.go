// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package policy decides the next step of a rollout. Its functions are pure: they use no client, read no clock and keep no
// state between decisions. Package plan assigns clusters to waves, and Decide determines which of them start, are held or
// are withdrawn.
//
// The same Fleet and time always produce the same Decision. The caller stores its intents before any write to a management
// cluster (invariant "Intent before effect"), and reports the rest as status. The invariants are listed in docs/development/invariants.md.
//
// gates.go lists the conditions for starting a cluster, and phase.go the rules that determine the phase of a rollout, both
// in order of precedence. Each rule is implemented in the file named after its subject, such as approval.go, freeze.go,
// soak.go or trial.go.
//
// Start with Decide, and the table of gates in gates.go. Each reason is declared once, in reasons.go.
package policy
