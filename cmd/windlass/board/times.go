// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"time"

	"k8s.io/apimachinery/pkg/util/duration"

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
	m := &moment{t.UTC().Format(time.RFC3339), b.exact(t), term.Ago(t, b.Now())}
	if ahead := t.Sub(b.Now()); ahead >= time.Second {
		m.Text = "in " + duration.HumanDuration(ahead)
	}
	return m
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

// clip returns a message as a single line, truncated to the given length.
func clip(message string, most int) string {
	return fleetv1.BoundTo(most, term.Line(message))
}
