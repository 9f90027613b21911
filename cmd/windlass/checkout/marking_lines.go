// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"path"
	"regexp"
	"strconv"
	"strings"
)

// line is a line of a file, without its line ending.
type line struct {
	path           string
	number, offset int
	text, ending   string
}

func splitLines(path, content string) (all []line) {
	offset, ending := 0, "\n"
	for raw := range strings.Lines(content) {
		text := strings.TrimRight(raw, "\r\n")
		if text != raw { // The last line may have no ending of its own.
			ending = raw[len(text):]
		}
		all = append(all, line{path, len(all) + 1, offset, text, ending})
		offset += len(raw)
	}
	return all
}

const markerKey = "windlass:"

var (
	comment = regexp.MustCompile(`(?:^|[ \t])#`)
	// blockValue captures the key and the value of a line that has one value in block style.
	blockValue = regexp.MustCompile(`^[ \t]*(?:(?:- +)*("[^"]*"|'[^']*'|[^\s"'#\[{]+):[ \t]+|(?:- +)+)(?:[&!]\S+[ \t]+)*` +
		`("[^"\\]*"|'[^']*'|[^\s"'#,\[\]{}&*!|>%@][^\s,\[\]{}]*)[ \t]*$`)
	plainWord      = regexp.MustCompile(`^[-A-Za-z0-9._:/@+=~]+$`)
	existingMarker = regexp.MustCompile(`#[ \t]*windlass:[ \t]*(\S+)`)
	placeholder    = regexp.MustCompile(`\$\{([\w.]+)\}`)
	// A word can follow a v, as a version does. It is not a part of a longer word or number.
	beforeWord = regexp.MustCompile(`(?:^|[^.0-9A-Za-z]|[^0-9]\.)v?$`)
	afterWord  = regexp.MustCompile(`^(?:$|[^.0-9A-Za-z]|\.(?:$|[^0-9]))`)
	lastNumber = regexp.MustCompile(`([0-9]{1,9})[^0-9]*$`)
	patchLevel = regexp.MustCompile(`^v?[0-9]+\.[0-9]+\.[0-9]+`)
)

// code returns the line without its comment.
func (l line) code() string {
	if at := comment.FindStringIndex(l.text); at != nil {
		return l.text[:at[0]]
	}
	return l.text
}

func (l line) isBlank() bool { return strings.TrimSpace(l.code()) == "" }

func (l line) indent() int { return len(l.text) - len(strings.TrimLeft(l.text, " ")) }

// value returns the only value of a line in block style, without quotes; empty for any other line.
func (l line) value() string {
	if found := blockValue.FindStringSubmatch(l.code()); found != nil {
		return strings.Trim(found[2], `"'`)
	}
	return ""
}

// marker returns the template of the line's marker; empty if it has none.
func (l line) marker() string {
	if found := existingMarker.FindStringSubmatch(l.text); found != nil && !l.isBlank() {
		return strings.ReplaceAll(found[1], "$${", "${")
	}
	return ""
}

// obstacle returns why the line cannot have a marker; empty if it can.
func (l line) obstacle() string {
	switch name := path.Base(l.path); {
	case path.Ext(name) == ".json":
		return "JSON has no comments, so it cannot have a marker; move the value to a YAML file"
	case !mayHaveMarkers(name):
		return "only a YAML file can have a marker; move the value to one"
	case !plainWord.MatchString(l.value()):
		return "a marker needs a line with one word as its value, in block style; move the value to a line of its own"
	}
	return ""
}

func mayHaveMarkers(name string) bool {
	return path.Ext(name) == ".yaml" || path.Ext(name) == ".yml" || name == "Kustomization"
}

// append returns the edit that adds text to the end of the line.
func (l line) append(text string) edit {
	return edit{path: l.path, offset: l.offset + len(l.text), text: text}
}

// appendLines returns the edit that adds indented lines below the line.
func (l line) appendLines(indent int, lines ...string) edit {
	start := l.ending + strings.Repeat(" ", indent)
	return l.append(start + strings.Join(lines, start))
}

// occurrence is a word at a column of a line.
type occurrence struct {
	line

	column int
	word   string
}

func (o occurrence) replace(text string) edit {
	return edit{o.path, o.offset + o.column, len(o.word), text}
}

// find returns the occurrences of a word outside the comment.
func (l line) find(word string) (all []occurrence) {
	for _, column := range wordIndexes(l.code(), word) {
		all = append(all, occurrence{l, column, word})
	}
	return all
}

func wordIndexes(text, word string) (all []int) {
	for from := 0; word != ""; {
		i := strings.Index(text[from:], word)
		if i < 0 {
			break
		}
		start := from + i
		from = start + len(word)
		if beforeWord.MatchString(text[max(start-3, 0):start]) && afterWord.MatchString(text[from:min(from+2, len(text))]) {
			all = append(all, start)
		}
	}
	return all
}

func hasWord(text, word string) bool { return len(wordIndexes(text, word)) > 0 }

// successor returns another text of the same form: the next patch of a version, or the text with its last number raised.
func successor(text string) string {
	head := text
	if version := patchLevel.FindString(text); version != "" {
		head = version
	}
	at := lastNumber.FindStringSubmatchIndex(head)
	if at == nil {
		return text + "x"
	}
	n, _ := strconv.Atoi(text[at[2]:at[3]]) // The pattern allows only nine digits.
	next := strconv.Itoa(n + 1)
	return text[:at[2]] + strings.Repeat("0", max(at[3]-at[2]-len(next), 0)) + next + text[at[3]:]
}
