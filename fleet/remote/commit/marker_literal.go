// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"fmt"
	"regexp"
	"strings"
)

var wholeScalar = regexp.MustCompile(`^` + scalarPattern + `$`)

// Literal returns the value as it is written in the file, with its quotes.
func (m Marker) Literal() string { return m.quote + m.Value + m.quote }

// NewLiteral returns the Literal of the marker after the edit.
func (e Edit) NewLiteral() string { return e.quote + e.replacement() + e.quote }

// Restore returns the edit that writes an earlier Literal again. Unlike Set, it also removes quotes that an edit has added.
func (m Marker) Restore(literal string) (Edit, error) {
	if !wholeScalar.MatchString(literal) || strings.ContainsAny(literal, "\r\n") {
		return Edit{}, m.locate(fmt.Errorf("the previous value %.100q is not a single YAML value", literal))
	}
	m.offset -= len(m.quote)
	m.Value = m.Literal()
	m.quote = `"` // A value that counts as quoted is written as it is.
	return Edit{m, literal}, nil
}
