// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"html/template"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/language"
	"golang.org/x/text/message"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/history"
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
		"image":     findings.ImageLabel,
		"values":    findings.ImageValues,
		"number":    number,
		"line":      term.Line,
		"clip":      clip,
		"bar":       progressBar,
		"pipeline":  pipelineOf,
		"next":      b.nextOf,
		"age":       duration.ShortHumanDuration,
		"point":     history.CheckPoint,
		"capital":   text.Capitalize,
		"cluster":   clusterLink,
		"approval":  approvalLink,
		"join":      strings.Join,
		"whole":     func(s string) string { return text.WithTimes(term.Line(s), b.Now()) },
		"brief":     func(s string) string { return text.WithTimes(term.Clip(term.Line(s), briefMessage), b.Now()) },
		"at":        func(t *metav1.Time) *moment { return b.moment(fleetv1.Instant(t)) },
		"instant":   b.moment,
		"endOf":     endOf,
		"eta":       b.expectedEnd,
		"ending":    ending,
		"until":     b.until,
		"command":   func(s advice.Step) string { return s.Command("", b.HubFlags) },
		"qualified": func(namespace, name string) string { l, _ := b.current(); return l.Qualify(namespace, name) },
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

// number groups thousands.
func number(n int) string { return message.NewPrinter(language.English).Sprint(n) }

// endOf returns the end of a wait, or zero if the wait has no end time.
func endOf(why *advice.Why) time.Time {
	at, _ := time.Parse(time.RFC3339, why.Until) // it may also be a word
	return at
}

// ending introduces the time that until returns.
func ending(why *advice.Why) string {
	switch {
	case why.Reason == policy.ReasonWaitingForSync, why.Reason == policy.ReasonWaitingForMerge:
		return "times out"
	case policy.ReasonIs(why.Reason, policy.NamesFailure): // The halt may last longer, and then requires action.
		return "the wait for a recovery ends"
	}
	return "ends"
}

// until returns the end of a wait, unless its message already contains that time.
func (b *board) until(why *advice.Why) *moment {
	if text.Unrepeated(term.Clip(why.Message, briefMessage), why.Until) == "" {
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
