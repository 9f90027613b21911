// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"encoding/csv"
	"io"
	"regexp"
	"strings"
	"time"
)

// The code in sheet*.go writes CSV for spreadsheets.

// WriteCSV escapes the cells in place, and writes the rows.
func WriteCSV(w io.Writer, rows [][]string) error {
	for _, row := range rows {
		for i := range row {
			row[i] = cell(row[i])
		}
	}
	return csv.NewWriter(w).WriteAll(rows)
}

// Stamp formats a time in UTC for a cell. It is empty for the zero time.
func Stamp(t time.Time, layout string) string {
	if t.IsZero() {
		return ""
	}
	return t.UTC().Format(layout)
}

// punctuation keeps the messages of Windlass readable in any encoding.
var punctuation = strings.NewReplacer("–", "-", "…", "...", "→", "->")

// formula matches where a spreadsheet could start a formula. One that splits at semicolons, as in much of Europe, ignores the quotes
// around a cell that follows a comma. It may also drop spaces and quotes from the start of its own cell.
var formula = regexp.MustCompile(`((?:^|;)[ "]*)([=+@-])`)

// cell returns text as a single line that a spreadsheet cannot evaluate as a formula. Messages and versions come from
// management clusters and are untrusted.
func cell(text string) string {
	return formula.ReplaceAllString(punctuation.Replace(Line(text)), "$1'$2")
}
