// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/golden"
)

const (
	runbookPage = "../../../docs/on-call.md"
	reasonsPage = "../../../docs/status.md"

	indexStart = "<!-- index of reasons, generated -->\n"
	indexEnd   = "<!-- end of reasons -->\n"
)

var (
	// reasonRow matches a row of a table of actions, unless the action is only a word or two.
	reasonRow = regexp.MustCompile("^\\| ((?:`[A-Z]\\w+`(?:, )?)+) \\| .{20,} \\|$")
	// reasonSentence starts a section that is about a few reasons as a whole.
	reasonSentence = regexp.MustCompile(`^Reasons?: ([^.]+)\.`)
	reasonName     = regexp.MustCompile("`(\\w+)`")
	// statusRow matches the name and the column Until in the tables of reasons.
	statusRow = regexp.MustCompile("(?m)^\\| `(\\w+)` \\|([^|]*)\\|")
)

// runbookSection is a heading, with the reasons for which its text has the next step.
type runbookSection struct {
	title   string
	reasons []string
}

func readPage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func sectionsOf(page string) []runbookSection {
	sections := []runbookSection{{}}
	pattern := reasonSentence
	for line := range strings.SplitSeq(page, "\n") {
		switch {
		case strings.HasPrefix(line, "##"):
			sections = append(sections, runbookSection{title: strings.TrimLeft(line, "# ")})
		case line == "| Reason | Action |":
			pattern = reasonRow
		case line == "":
			pattern = reasonSentence
		}
		match := pattern.FindStringSubmatch(line)
		if match == nil {
			continue
		}
		current := &sections[len(sections)-1]
		for _, name := range reasonName.FindAllStringSubmatch(match[1], -1) {
			current.reasons = append(current.reasons, name[1])
		}
	}
	return slices.DeleteFunc(sections, func(s runbookSection) bool { return len(s.reasons) == 0 })
}

// allReasons maps each reason to whether it can require action: it has remedies, UNTIL act or a patience.
func allReasons(t *testing.T) map[string]bool {
	t.Helper()
	all := map[string]bool{}
	_, tables, _ := strings.Cut(readPage(t, reasonsPage), "## Reasons of ")
	for _, row := range statusRow.FindAllStringSubmatch(tables, -1) {
		until := strings.TrimSpace(row[2])
		all[row[1]] = all[row[1]] || until == "act" || strings.HasPrefix(until, "event, ")
	}
	if len(all) == 0 {
		t.Fatalf("%s has no reasons", reasonsPage)
	}
	for reason := range table {
		all[reason] = true
	}
	return all
}

func TestTheRunbookCoversEveryReasonThatCanRequireAction(t *testing.T) {
	reasons := allReasons(t)
	missing := maps.Clone(reasons)
	maps.DeleteFunc(missing, func(_ string, requiresAction bool) bool { return !requiresAction })
	for _, section := range sectionsOf(readPage(t, runbookPage)) {
		for _, reason := range section.reasons {
			if _, found := reasons[reason]; !found {
				t.Errorf("section %q has %s, which is no reason", section.title, reason)
			}
			delete(missing, reason)
		}
	}
	if diff := cmp.Diff([]string(nil), slices.Sorted(maps.Keys(missing))); diff != "" {
		t.Errorf("add a row with the next step to a section of docs/on-call.md for these reasons:\n%s", diff)
	}
}

func TestTheIndexOfTheRunbookIsCurrent(t *testing.T) {
	before, rest, _ := strings.Cut(readPage(t, runbookPage), indexStart)
	_, after, found := strings.Cut(rest, indexEnd)
	if !found {
		t.Fatalf("%s lacks the markers of its index", runbookPage)
	}
	var index strings.Builder
	index.WriteString("| Section | Reasons |\n|---|---|\n")
	for _, section := range sectionsOf(before + after) {
		anchor := strings.ReplaceAll(strings.ToLower(section.title), " ", "-")
		reasons := slices.Compact(slices.Sorted(slices.Values(section.reasons)))
		index.WriteString("| [" + section.title + "](#" + anchor + ") | `" + strings.Join(reasons, "`, `") + "` |\n")
	}
	golden.Equal(t, runbookPage, before+indexStart+index.String()+indexEnd+after)
}
