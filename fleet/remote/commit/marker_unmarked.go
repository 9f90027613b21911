// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// maxUnmarked limits the lines that are reported for one version or value.
const maxUnmarked = 10

// Unmarked is a line that has a version or a value which no marker of that line changes.
type Unmarked struct {
	Path string
	Line int
	Text string
	// Field is as in Marker.
	Field string
	// PinsClient means that the line names a program such as kubectl, which may stay at an older version.
	PinsClient bool
}

// String returns the warning for the line.
func (u Unmarked) String() string {
	return fmt.Sprintf("%s:%d keeps %.100q, which a marker changes elsewhere; mark it here too, unless it is meant to stay", u.Path, u.Line, u.Text)
}

// MarkerTexts returns the distinct versions and values that markers stand for.
func MarkerTexts(markers ...Marker) (all []string) {
	for _, m := range markers {
		for name, text := range m.parts() {
			if name != "${minor}" && text != "" {
				all = append(all, text)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// FindUnmarked searches files for versions and values, outside comments and placeholders.
func FindUnmarked(files []git.File, markers []Marker, texts []string) (all []Unmarked) {
	templates, counts := map[Unmarked]string{}, map[string]int{}
	for _, m := range markers {
		templates[Unmarked{Path: m.Path, Line: m.Line}] = m.Template
	}
	for _, f := range files {
		present := slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return !bytes.Contains(f.Data, []byte(text)) })
		if len(present) == 0 || isBinary(f) || documentation.MatchString(path.Base(f.Path)) {
			continue
		}
		at := Unmarked{Path: f.Path}
		var keys outline
		for line := range strings.Lines(string(f.Data)) {
			at.Line++
			keys = keys.next(strings.TrimRight(line, " \t\r\n"))
			code, _, _ := strings.Cut(" "+strings.ReplaceAll(line, "\t", " "), " #")
			for _, text := range present {
				if counts[text] < maxUnmarked && hasWord(cmp.Or(templates[at], code), text) {
					all = append(all, Unmarked{Path: at.Path, Line: at.Line, Text: text, Field: keys.String(), PinsClient: clientName.MatchString(code)})
					counts[text]++
				}
			}
		}
	}
	return all
}

var (
	clientName = regexp.MustCompile(`(?i)kubectl|crictl`)
	// A word can follow a v, as a version does. It is not a part of a longer word or number.
	beforeWord = regexp.MustCompile(`(?:^|[^.0-9A-Za-z]|[^0-9]\.)v?$`)
	afterWord  = regexp.MustCompile(`^(?:$|[^.0-9A-Za-z]|\.(?:$|[^0-9]))`)
)

func hasWord(line, word string) bool {
	for from := 0; ; {
		i := strings.Index(line[from:], word)
		if i < 0 {
			return false
		}
		start := from + i
		if from = start + len(word); beforeWord.MatchString(line[max(start-3, 0):start]) && afterWord.MatchString(line[from:min(from+2, len(line))]) {
			return true
		}
	}
}

// MarkerWarnings describes what some edits leave behind: a replaced version or value on another line, or a value that a shell splits.
func MarkerWarnings(unmarked []Unmarked, edits []Edit) (all []string) {
	var replaced []string
	for _, e := range edits {
		kept := MarkerTexts(e.After(""))
		replaced = append(replaced, slices.DeleteFunc(MarkerTexts(e.Marker), func(text string) bool { return slices.Contains(kept, text) })...)
	}
	for _, u := range unmarked {
		if slices.Contains(replaced, u.Text) {
			all = append(all, u.String())
		}
	}
	for _, e := range edits {
		if e.splitsCommand() {
			all = append(all, fmt.Sprintf("%s:%d: %s", e.Path, e.Line, e.splitProblem()))
		}
	}
	return all
}

// KeptNames warns of each machine template that some edits change without renaming it. The new name may be in another file, or in a
// patch. It goes by the marked lines alone, so a rendering of the commit knows better.
func KeptNames(edits []Edit) (all []string) {
	for _, e := range edits {
		d := e.Document
		renames := func(o Edit) bool {
			return o.role == ownName && (o.Value == d.Name || o.Path == e.Path && o.Document == d)
		}
		if strings.HasSuffix(d.Kind, "MachineTemplate") && e.role != labelValue && !slices.ContainsFunc(edits, renames) {
			all = append(all, KeptName(fmt.Sprintf("%s:%d", e.Path, e.Line), d.Kind, d.Name))
		}
	}
	return all
}

// KeptName is the warning about one template. cause is what changes it.
func KeptName(cause, kind, name string) string {
	return fmt.Sprintf("%s changes %s %s, which keeps its name; most providers reject that, and it replaces no machine. "+
		"Put the value into the name and its references too", cause, kind, name)
}
