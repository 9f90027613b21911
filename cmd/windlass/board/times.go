// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"regexp"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/text"
)

// moment is an instant as a page shows it. Exact appears on hover and focus.
type moment struct{ Machine, Exact, Text string }

// moment returns nil for the zero time.
func (b *board) moment(t time.Time) *moment {
	if t.IsZero() {
		return nil
	}
	return &moment{t.UTC().Format(time.RFC3339), b.exact(t), relative(t.Sub(b.Now()))}
}

// clockTime is moment for a time that follows a word such as "until", where its distance from now would read badly.
func (b *board) clockTime(t time.Time) *moment {
	m := b.moment(t)
	if m != nil {
		m.Text = text.When(t.In(b.Zone), b.Now())
	}
	return m
}

func (b *board) exact(t time.Time) string { return text.Time(t.In(b.Zone)) }

// relative describes a time by its distance from now, such as "in 3 hours" or "2 days ago".
func relative(d time.Duration) string {
	switch {
	case d > -5*time.Second && d < time.Second:
		return "just now"
	case d < 0:
		return approximately(-d) + " ago"
	}
	return "in " + approximately(d)
}

// approximately rounds a duration to one unit.
func approximately(d time.Duration) string {
	const day = 24 * time.Hour
	for _, u := range []struct {
		from, size time.Duration
		name       string
	}{{730 * day, 365 * day, "year"}, {75 * day, 730 * time.Hour, "month"}, {2 * day, day, "day"}, {90 * time.Minute, time.Hour, "hour"}, {time.Minute, time.Minute, "minute"}} {
		if d >= u.from {
			return term.Plural(int(d.Round(u.size)/u.size), u.name)
		}
	}
	return term.Plural(int(d/time.Second), "second")
}

// phrase is a part of a message: text, and then possibly a time.
type phrase struct {
	Text string
	At   *moment
}

// timestamp matches a time in a message of the hub, with the preposition that a relative time does not need.
var timestamp = regexp.MustCompile(`(?:\b(at|on) )?\b(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ)`)

// phrases truncates a message and splits it at timestamps, so that they are displayed like all other times.
func (b *board) phrases(most int, message string) (all []phrase) {
	const mostTimes = 4
	message, done := clipSentences(message, most), 0
	for _, match := range timestamp.FindAllStringSubmatchIndex(message, mostTimes) {
		t, err := time.Parse(time.RFC3339, message[match[4]:match[5]])
		if err != nil || t.IsZero() {
			continue
		}
		at := b.moment(t)
		if hasPreposition := match[2] >= 0; !hasPreposition {
			at = b.clockTime(t)
		}
		all, done = append(all, phrase{message[done:match[0]], at}), match[1]
	}
	return append(all, phrase{Text: message[done:]})
}

// clip returns a message as a single line, truncated to the given length.
func clip(message string, most int) string {
	return fleetv1.BoundTo(most, term.Line(message))
}

// clipSentences is clip for a message. It omits a sentence that does not fit, unless that is the first, so that no advice is cut off.
func clipSentences(message string, most int) string {
	clipped := clip(message, most)
	if end := strings.LastIndex(clipped, ". "); end > 0 && clipped != term.Line(message) && strings.HasSuffix(clipped, "…") {
		return clipped[:end] + ". …"
	}
	return clipped
}
