// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package format

import (
	"slices"
	"strings"
	"unicode"

	"github.com/jedib0t/go-pretty/v6/text"
)

const (
	// Width is how many columns every line fits in: those of a terminal that nobody has made wider.
	Width = 80
	// leastText is how many columns the last cell of a table has at least, if it needs them.
	leastText = 28
	// gap is the number of columns between two cells.
	gap = 2
)

// Command breaks a command into lines that a shell reads as one.
func Command(indent, command string) string {
	var b strings.Builder
	line, space := indent, ""
	for _, word := range shellWords(printable(command)) {
		if space != "" && columns(line+space+word)+len(` \`) > Width {
			b.WriteString(line + " \\\n")
			line, space = indent+"  ", ""
		}
		for open := rune(0); columns(line+space+word)+len(` \`) > Width; {
			head, tail := cut(word, Width-columns(line)-len(`'\`))
			if open = openQuote(open, head); open == '\'' { // in which a backslash does not continue the line
				head, tail, open = head+"'", "'"+tail, 0
			}
			b.WriteString(line + head + "\\\n")
			line, word = "", tail // an indent would begin another word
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
	// Above are whole lines over the cells.
	Above string
	// Cells: a name, which gets a line of its own if it is long; short words; a text, which is wrapped. There may be none.
	Cells []string
}

// Table aligns the cells of rows under a header, which has one word for each column.
func Table(indent, header string, rows []Row) string {
	names := strings.Fields(header)
	rows = slices.Insert(slices.Clone(rows), 0, Row{Cells: names})
	widths := widthsOf(rows, len(names), Width-columns(indent))
	last := len(names) - 1
	var b strings.Builder
	for _, row := range rows {
		b.WriteString(row.Above)
		if len(row.Cells) == 0 {
			continue
		}
		line, name := indent, row.Cells[0]
		if columns(name) > widths[0] {
			b.WriteString(Wrap(Width, indent, indent+"  ", name))
			name = ""
		}
		line += text.Pad(name, widths[0]+gap, ' ')
		for i, cell := range row.Cells[1:last] {
			line += text.Pad(cell, widths[i+1]+gap, ' ')
		}
		b.WriteString(Wrap(Width, line, strings.Repeat(" ", columns(line)), row.Cells[last]))
	}
	return b.String()
}

// widthsOf are the widths of all columns but the last, which gets what is left of the room. The first is as wide as the
// longest name that leaves the last column enough.
func widthsOf(rows []Row, count, room int) []int {
	widest := func(column, most int) int {
		found := 0
		for _, row := range rows {
			if column < len(row.Cells) && columns(row.Cells[column]) <= most {
				found = max(found, columns(row.Cells[column]))
			}
		}
		return found
	}
	widths := make([]int, count-1)
	room -= min(leastText, widest(count-1, 1<<20))
	for i := 1; i < count-1; i++ {
		widths[i] = widest(i, 1<<20)
		room -= widths[i] + gap
	}
	widths[0] = widest(0, room-gap)
	return widths
}

// cut splits a word after so many columns, and after one character at least.
func cut(word string, most int) (head, tail string) {
	used := 0
	for i, r := range word {
		if used += text.RuneWidth(r); used > most && i > 0 {
			return word[:i], word[i:]
		}
	}
	return word, ""
}

// printable leaves out characters that a terminal would act on.
func printable(words string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !unicode.IsSpace(r) {
			return -1
		}
		return r
	}, words)
}

func columns(s string) int { return text.StringWidthWithoutEscSequences(s) }
