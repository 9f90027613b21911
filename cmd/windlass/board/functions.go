// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"html/template"
	"math"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// briefMessage is the length at which a message in a list is cut. The page of its object has all of it.
const briefMessage = 260

// functions returns the template functions.
func (b *board) functions() template.FuncMap {
	return template.FuncMap{
		"plural":    term.Plural,
		"patches":   patches,
		"image":     findings.ImageLabel,
		"values":    findings.ImageValues,
		"number":    number,
		"line":      term.Line,
		"clip":      clip,
		"count":     countOf,
		"join":      strings.Join,
		"whole":     func(message string) []phrase { return b.phrases(math.MaxInt, message) },
		"brief":     func(message string) []phrase { return b.phrases(briefMessage, message) },
		"at":        func(t *metav1.Time) *moment { return b.moment(fleetv1.Instant(t)) },
		"instant":   b.moment,
		"endOf":     endOf,
		"eta":       b.expectedEnd,
		"ending":    ending,
		"until":     b.until,
		"command":   func(s advice.Step) string { return s.Command("", b.HubFlags) },
		"hubFlags":  func() string { return b.HubFlags },
		"button":    b.button,
		"review":    reviewLink,
		"thaw":      thawStep,
		"fold":      foldFreezes,
		"namespace": func() string { return cmp.Or(b.Namespace, "<namespace>") },
		"phrase":    phraseOf,
		"label":     labelOf,
		"runbook":   func() string { return runbook },
		"clock":     b.clockTime,
		"date":      text.Date,
		"mood":      phaseClass,
		"policy":    policyLink,
		"shared":    func() bool { return b.sharing != nil },
		"simulated": func() bool { return b.simulation != nil },
		"rollout":   rolloutLink,
		"share":     func(x float64) string { return strconv.FormatFloat(100*x/width, 'f', 2, 64) + "%" },
		"percent":   func(part, whole int) int { return 100 * part / max(1, whole) },
	}
}

func patches(n int) string {
	if n == 1 {
		return "1 patch"
	}
	return number(n) + " patches"
}

// number groups thousands.
func number(n int) string {
	text := strconv.Itoa(n)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// endOf returns the end of a wait, or zero if the wait has no end time.
func endOf(why *advice.Why) time.Time {
	at, _ := time.Parse(time.RFC3339, why.Until) // it may also be a word
	return at
}

// ending is the verb for the time that until returns.
func ending(why *advice.Why) string {
	if why != nil && (why.Reason == policy.ReasonWaitingForSync || why.Reason == policy.ReasonWaitingForMerge) {
		return "times out"
	}
	return "ends"
}

// until returns the end of a wait, unless its message already contains that time.
func (b *board) until(why *advice.Why) *moment {
	if text.Unrepeated(clip(why.Message, briefMessage), why.Until) == "" {
		return nil
	}
	return b.moment(endOf(why))
}

// phaseClass returns the CSS class that colors a phase or a result.
func phaseClass(phase string) string {
	switch phase {
	case "Succeeded", "Done", "Passed":
		return "good"
	case "Failed", "Halted", "Quarantined":
		return "bad"
	case "CompletedWithFailures", "AwaitingApproval", "Paused", "Unknown":
		return "warn"
	case "Progressing", "Verifying", "CatchingUp", "InProgress", "Refreshing":
		return "busy"
	}
	return "calm"
}
