// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"html/template"
	"net/url"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
)

// functions are what the templates call.
func (b *board) functions() template.FuncMap {
	return template.FuncMap{
		"plural": format.Plural,
		"line":   format.Line,
		"time":   b.clock,
		"until":  b.until,
		"act":    actLink,
		"does":   does,
		"mood":   mood,
		"percent": func(part, whole int) int {
			return 100 * part / max(1, whole)
		},
	}
}

// clock is an instant as the person who looks reads it.
func (b *board) clock(t *metav1.Time) string {
	if t == nil {
		return ""
	}
	at := t.In(b.Zone)
	layout := "Mon 2 Jan 15:04"
	if at.Year() != b.Now().In(b.Zone).Year() {
		layout = "2 Jan 2006 15:04"
	}
	return at.Format(layout)
}

// until is when a wait ends, in words.
func (b *board) until(why *report.Why) string {
	if why == nil || why.Until == "" || why.Until == "event" {
		return ""
	}
	at, err := time.Parse(time.RFC3339, why.Until)
	if err != nil {
		return "" // a person must act, and the page says how
	}
	return "until " + b.clock(&metav1.Time{Time: at})
}

// actLink leads to the page on which a windlass command can be carried out; empty: the board does not offer it.
func actLink(command string) string {
	words, err := wordsOf(strings.Fields(command))
	if err != nil {
		return ""
	}
	return "/act?" + url.Values{"w": words}.Encode()
}

// does is what a windlass command does, in the words of its page.
func does(command string) string {
	words, err := wordsOf(strings.Fields(command))
	if err != nil {
		return ""
	}
	return verbs[words[0]].Title
}

// mood is the colour of a phase or a state.
func mood(phase string) string {
	switch phase {
	case "Succeeded", "Done", "True", "Ready":
		return "good"
	case "Failed", "Halted", "Quarantined", "False", "CompletedWithFailures":
		return "bad"
	case "Progressing", "Verifying", "CatchingUp", "InProgress", "Refreshing":
		return "busy"
	}
	return "calm"
}
