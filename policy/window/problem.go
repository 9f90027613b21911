// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window

import (
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/policy/text"
)

// maxText is the longest text that a problem repeats, in bytes.
const maxText = 120

// Problem is a mistake in a Spec, or a warning about it.
type Problem struct {
	// Field is where the problem is, such as windows[2].schedule.
	Field string
	// Text is the value of the field, shortened if it is long. It is empty if the value is missing.
	Text string
	// Message describes the problem.
	Message string
	// Fix suggests a correction, such as "write 6,0".
	Fix string
}

func (p Problem) Error() string {
	if p.Text == "" {
		return fmt.Sprintf("%s: %s; %s", p.Field, p.Message, p.Fix)
	}
	return fmt.Sprintf("%s: %q: %s; %s", p.Field, p.Text, p.Message, p.Fix)
}

// Problems are all problems of a Spec, in its order.
type Problems []Problem

func (p Problems) Error() string {
	texts := make([]string, len(p))
	for i, problem := range p {
		texts[i] = problem.Error()
	}
	return strings.Join(texts, "; ")
}

// problemf returns a problem without its field.
func problemf(text, fix, format string, args ...any) *Problem {
	return &Problem{Text: text, Message: fmt.Sprintf(format, args...), Fix: fix}
}

// at returns the problem with its field.
func (p *Problem) at(field string) Problem {
	return Problem{Field: field, Text: shorten(p.Text), Message: p.Message, Fix: p.Fix}
}

func shorten(s string) string { return text.Truncate(s, maxText+len("…"), "…") }
