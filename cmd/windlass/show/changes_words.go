// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// This file words the lines of windlass watch, such as "wave rest of patches-1: Waiting, 0 of 6 clusters done; wave early must finish
// first". A message says more than the name of its reason, which is left to status --all and to JSON.

// causeOf returns the message, or the phrase of a reason that has none.
func causeOf(w *advice.Why) string {
	if w == nil {
		return ""
	}
	cause := cmp.Or(term.Line(w.Message), policy.Phrase(w.Reason))
	if w.RequiresAction() {
		cause += " (action required)"
	}
	return cause
}

func withCause(progress string, why *advice.Why) string {
	if why == nil {
		return progress
	}
	return progress + "; " + causeOf(why)
}

func (ro Rollout) line() string {
	obvious := []fleetv1.RolloutPhase{fleetv1.RolloutPlanning, fleetv1.RolloutProgressing, fleetv1.RolloutSucceeded}
	if ro.Why != nil && slices.Contains(obvious, fleetv1.RolloutPhase(ro.Why.Reason)) { // These only repeat the phase or the counts.
		return progressLine(ro.Upgrades)
	}
	return withCause(progressLine(ro.Upgrades), ro.Why)
}

func clusterLine(c status.RolloutCluster) string {
	progress, why := c.Done().String()+" machines", whyWithError(c).Own()
	if why != nil && why.Reason == policy.ReasonProven { // windlass explain --all has the evidence.
		return progress
	}
	for _, m := range c.Machines {
		hasStarted := m.State != status.MachineDone && m.State != status.MachineWaiting
		if m.Name == c.Machine && hasStarted && text.Unrepeated(causeOf(why), m.Name) != "" {
			progress += ", at machine " + m.Name
		}
	}
	return withCause(progress, why)
}

// whyWithError returns the reason of a cluster, and adds the last error from k8sd if the message lacks it. That error
// either failed the cluster or belongs to the machine that is being retried.
func whyWithError(c status.RolloutCluster) *advice.Why {
	if c.Why.Own() == nil {
		return c.Why
	}
	why, last := *c.Why, ""
	if c.Phase == string(fleetv1.UpgradeFailed) {
		last = term.Line(c.LastError)
	}
	for _, m := range c.Machines {
		if c.Stage == status.StageUpgrading && m.Name == c.Machine && m.State != status.MachineDone && m.Attempts > 1 {
			why.Message = join(why.Message, fmt.Sprintf("attempt %d of %d", m.Attempts, c.MaxAttempts))
			last = term.Line(m.LastError)
		}
	}
	if text.Unrepeated(term.Line(why.Message), last) != "" {
		why.Message = strings.TrimPrefix(why.Message+"; last error: "+last, "; ")
	}
	return &why
}

// brief optionally removes the message from a reason, for pages that show the message elsewhere.
func brief(w *advice.Why, is bool) *advice.Why {
	if w == nil || !is {
		return w
	}
	short := *w
	short.Message = ""
	return &short
}
