// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"slices"
	"strings"
	"unicode"

	"github.com/jedib0t/go-pretty/v6/text"
)

const (
	// DefaultWidth is the maximum line width in a pipe or a file, and that of a default terminal.
	DefaultWidth = 80
	// minLastColumnWidth is the width that is reserved for the last column of a table, if its content needs it.
	minLastColumnWidth = 28
	// gap is the number of columns between two cells.
	gap = 2
)

// Command breaks a command into lines that a shell reads as one. Like Wrap, it splits no argument.
func Command(indent, command string) string {
	var b strings.Builder
	line, space := indent, ""
	for _, word := range shellWords(printable(command)) {
		if space != "" && columns(line+space+word)+len(` \`) > Width() {
			b.WriteString(line + " \\\n")
			line, space = indent+"  ", ""
		}
		line, space = line+space+word, " "
	}
	return b.String() + line + "\n"
}

// shellWords splits a command at spaces outside of quotes.
func shellWords(command string) []string {
	var open rune
	var words []string
	for field := range strings.FieldsSeq(command) {
		if open == 0 {
			words = append(words, field)
		} else {
			words[len(words)-1] += " " + field
		}
		open = openQuote(open, field)
	}
	return words
}

// openQuote returns the quote that is open after a text, given the one that was open before it; 0 for none.
func openQuote(open rune, text string) rune {
	for _, r := range text {
		switch {
		case r == open:
			open = 0
		case open == 0 && (r == '\'' || r == '"'):
			open = r
		}
	}
	return open
}

// Row is a row of a table.
type Row struct {
	// Above holds complete lines that are printed before the cells.
	Above string
	// Cells may be empty. The first is a name, which gets its own line if it is long. The last is wrapped, and the others must be short.
	Cells []string
}

// Table aligns the cells of rows under a header, which has one word for each column.
func Table(indent, header string, rows []Row) string {
	names := strings.Fields(header)
	rows = slices.Insert(slices.Clone(rows), 0, Row{Cells: names})
	for i := range rows {
		rows[i].Cells = printableCells(rows[i].Cells)
	}
	widths := widthsOf(rows, len(names), Width()-columns(indent))
	last := len(names) - 1
	var b strings.Builder
	for _, row := range rows {
		b.WriteString(row.Above)
		if len(row.Cells) == 0 {
			continue
		}
		line, name := indent, row.Cells[0]
		if columns(name) > widths[0] {
			b.WriteString(Wrap(Width(), indent, indent+"  ", name))
			name = ""
		}
		line += text.Pad(name, widths[0]+gap, ' ')
		for i, cell := range row.Cells[1:last] {
			line += text.Pad(cell, widths[i+1]+gap, ' ')
		}
		b.WriteString(Wrap(Width(), line, strings.Repeat(" ", columns(line)), row.Cells[last]))
	}
	return b.String()
}

func printableCells(cells []string) (all []string) {
	for _, cell := range cells {
		all = append(all, printable(cell))
	}
	return all
}

// widthsOf returns the widths of all columns but the last, which takes the remaining space. The first column fits the longest
// name that leaves enough space for the last.
func widthsOf(rows []Row, count, room int) []int {
	widest := func(column, maxWidth int) int {
		found := 0
		for _, row := range rows {
			if column < len(row.Cells) && columns(row.Cells[column]) <= maxWidth {
				found = max(found, columns(row.Cells[column]))
			}
		}
		return found
	}
	widths := make([]int, count-1)
	room -= min(minLastColumnWidth, widest(count-1, 1<<20))
	for i := 1; i < count-1; i++ {
		widths[i] = widest(i, 1<<20)
		room -= widths[i] + gap
	}
	widths[0] = widest(0, room-gap)
	return widths
}

// cut splits a word after the given number of columns. The head has at least one character.
func cut(word string, maxWidth int) (head, tail string) {
	used := 0
	for i, r := range word {
		if used += text.RuneWidth(r); used > maxWidth && i > 0 {
			return word[:i], word[i:]
		}
	}
	return word, ""
}

// printable removes control characters other than whitespace, and escapes invisible ones.
func printable(words string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !unicode.IsSpace(r) {
			return -1
		}
		return r
	}, Visible(words))
}

func columns(s string) int { return text.StringWidthWithoutEscSequences(s) }
