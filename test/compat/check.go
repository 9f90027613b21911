// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"fmt"
	"io/fs"
	"slices"
	"strings"
)

// A deliberate break has an entry in the changelog, and the same heading in breaksFile with the facts that it removes and adds:
//
//	### `--key-prefix` is removed
//	- flag windlass-engine --key-prefix string default="auto"
const (
	breaksFile    = "test/compat/breaks.txt"
	changelogFile = "docs/changelog.md"
	entryPrefix   = "### "
)

// check returns an error unless the current description are the recorded ones with the declared breaks.
func check(repository fs.FS, current description) error {
	release, recorded, err := readRecord(repository)
	if err != nil {
		return err
	}
	changelog, err := fs.ReadFile(repository, changelogFile)
	if err != nil {
		return err
	}
	breaks, err := fs.ReadFile(repository, breaksFile)
	if err != nil {
		return err
	}
	section := "## Upgrading from " + release
	want, err := applyBreaks(recorded, string(breaks), entriesOf(string(changelog), section))
	if err != nil {
		return fmt.Errorf("%s: %w", breaksFile, err)
	}

	all := slices.Sorted(slices.Values(slices.Concat(current.interfaces, current.decisions)))
	// A recorded fact that is declared as removed must be gone, so that undoing a change fails too.
	stillHolding := slices.DeleteFunc(missingFrom(want, recorded), func(fact string) bool { return !slices.Contains(all, fact) })
	unexpected := missingFrom(want, slices.Concat(current.decisions, stillHolding))
	differences := slices.Concat(prefixed("- ", brokenFacts(want, all)), prefixed("+ ", slices.Compact(slices.Sorted(slices.Values(unexpected)))))
	if len(differences) == 0 {
		return nil
	}
	slices.SortStableFunc(differences, func(a, b string) int { return strings.Compare(subjectOf(a), subjectOf(b)) })
	return fmt.Errorf("these facts have changed (- expected, + now). Restore them, or add an entry with the upgrade step to %q in %s, "+
		"and these lines below its heading to %s:\n%s", section, changelogFile, breaksFile, strings.Join(differences, "\n"))
}

// entriesOf returns the headings of the entries in one section of the changelog.
func entriesOf(changelog, section string) (headings []string) {
	_, text, _ := strings.Cut(changelog, "\n"+section+"\n")
	text, _, _ = strings.Cut(text, "\n## ")
	for line := range strings.SplitSeq(text, "\n") {
		if strings.HasPrefix(line, entryPrefix) {
			headings = append(headings, line)
		}
	}
	return headings
}

// applyBreaks returns the facts that must hold after the breaks. Each must have one of the headings of the changelog.
func applyBreaks(recorded []string, breaks string, headings []string) ([]string, error) {
	want := slices.Clone(recorded)
	hasHeading := false
	for line := range strings.SplitSeq(breaks, "\n") {
		sign, fact, _ := strings.Cut(line, " ")
		index := slices.Index(want, fact)
		switch {
		case line == "" || sign == "#":
		case slices.Contains(headings, line):
			hasHeading = true
		case strings.HasPrefix(line, entryPrefix):
			return nil, fmt.Errorf("%q is not a heading in the section of the last release in %s", line, changelogFile)
		case !hasHeading:
			return nil, fmt.Errorf("%q must follow the heading of an entry in %s", line, changelogFile)
		case sign == "-" && index >= 0:
			want = slices.Delete(want, index, index+1)
		case sign == "+" && index < 0:
			want = append(want, fact)
		default:
			return nil, fmt.Errorf("%q must remove a recorded fact with -, or add a new one with +", line)
		}
	}
	return want, nil
}

// brokenFacts returns the wanted facts that do not hold. current must be sorted.
func brokenFacts(want, current []string) []string {
	return slices.DeleteFunc(slices.Clone(want), func(fact string) bool {
		_, holds := slices.BinarySearch(current, fact)
		return holds || acceptsAnyValue(fact, current)
	})
}

// acceptsAnyValue reports whether a fact is an enum value of a field that has no enum now. The field's own fact shows that it exists.
func acceptsAnyValue(fact string, current []string) bool {
	field, _, isEnumValue := strings.Cut(fact, " enum ")
	return isEnumValue && !slices.ContainsFunc(current, func(other string) bool { return strings.HasPrefix(other, field+" enum ") })
}

// missingFrom returns the candidates that a list lacks.
func missingFrom(list, candidates []string) []string {
	return slices.DeleteFunc(slices.Clone(candidates), func(fact string) bool { return slices.Contains(list, fact) })
}

// subjectOf returns the case and the command of a changed decision, and any other difference without its sign.
func subjectOf(difference string) string {
	subject, _, _ := strings.Cut(difference[len("+ "):], ": ")
	return subject
}
