// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// This file words the lines of windlass watch, such as "wave rest of patches-1: Waiting, 0 of 6 clusters done; wave early must finish
// first". A message says more than the name of its reason, which is left to status --all and to JSON.

// spelled writes a phase as words, such as "Awaiting approval".
func spelled(phase string) string {
	var words strings.Builder
	for i, letter := range phase {
		if i > 0 && unicode.IsUpper(letter) {
			words.WriteRune(' ')
			letter = unicode.ToLower(letter)
		}
		words.WriteRune(letter)
	}
	return words.String()
}

// cause returns the message, or the phrase of a reason that has none.
func (w *Why) cause() string {
	if w == nil {
		return ""
	}
	cause := cmp.Or(term.Line(w.Message), policy.Phrase(w.Reason))
	if w.requiresAction() {
		cause += " (action required)"
	}
	return cause
}

func withCause(progress string, why *Why) string {
	if why == nil {
		return progress
	}
	return progress + "; " + why.cause()
}

func (ro Rollout) line() string {
	obvious := []fleetv1.RolloutPhase{fleetv1.RolloutPlanning, fleetv1.RolloutProgressing, fleetv1.RolloutSucceeded}
	if ro.Why != nil && slices.Contains(obvious, fleetv1.RolloutPhase(ro.Why.Reason)) { // These only repeat the phase or the counts.
		return ro.Upgrades.String()
	}
	return withCause(ro.Upgrades.String(), ro.Why)
}

func (c Cluster) line() string {
	progress, why := c.Done().String()+" machines", c.whyWithError().own()
	if why != nil && why.Reason == policy.ReasonProven { // windlass explain --all has the evidence.
		return progress
	}
	for _, m := range c.Machines {
		hasStarted := m.State != MachineDone && m.State != MachineWaiting
		if m.Name == c.Machine && hasStarted && text.Unrepeated(why.cause(), m.Name) != "" {
			progress += ", at machine " + m.Name
		}
	}
	return withCause(progress, why)
}
