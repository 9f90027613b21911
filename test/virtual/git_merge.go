// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"slices"
	"strings"
)

// hunk replaces the lines of a file from start to before end.
type hunk struct {
	start, end int
	lines      []string
}

func (h hunk) equal(other hunk) bool {
	return h.start == other.start && h.end == other.end && slices.Equal(h.lines, other.lines)
}

func linesOf(file string) []string { return slices.Collect(strings.Lines(file)) }

// hunks returns the changes outside a longest common subsequence.
func hunks(from, to []string) (all []hunk) {
	common := make([][]int, len(from)+1) // common[i][j] is its length for from[i:] and to[j:]
	for i := len(from); i >= 0; i-- {
		common[i] = make([]int, len(to)+1)
		for j := len(to) - 1; j >= 0 && i < len(from); j-- {
			common[i][j] = max(common[i+1][j], common[i][j+1])
			if from[i] == to[j] {
				common[i][j] = common[i+1][j+1] + 1
			}
		}
	}
	var open hunk
	for j := 0; ; {
		switch i := open.end; {
		case i == len(from) && j == len(to):
			return slices.DeleteFunc(append(all, open), hunk.isEmpty)
		case i < len(from) && j < len(to) && from[i] == to[j]:
			all = append(all, open)
			open = hunk{start: i + 1, end: i + 1}
			j++
		case j == len(to), i < len(from) && common[i+1][j] >= common[i][j+1]:
			open.end++
		default:
			open.lines = append(open.lines, to[j])
			j++
		}
	}
}

func (h hunk) isEmpty() bool { return h.start == h.end && len(h.lines) == 0 }

// mergeLines is the three-way merge of Git: changes that overlap or touch are a conflict, unless they are equal.
func mergeLines(base, ours, theirs string) (merged string, clean bool) {
	lines := linesOf(base)
	all := append(hunks(lines, linesOf(ours)), hunks(lines, linesOf(theirs))...)
	slices.SortStableFunc(all, func(a, b hunk) int { return cmp.Compare(a.start, b.start) })
	all = slices.CompactFunc(all, hunk.equal)
	for i, h := range slices.Backward(all) {
		if i > 0 && all[i-1].end >= h.start {
			return "", false
		}
		lines = slices.Replace(lines, h.start, h.end, h.lines...)
	}
	return strings.Join(lines, ""), true
}

// copyValues replaces each line of ours whose key has a new line in theirs.
func copyValues(base, ours, theirs string) (merged string, clean bool) {
	lines := linesOf(ours)
	for _, line := range linesOf(theirs) {
		name, _, _ := strings.Cut(line, ":")
		i := slices.IndexFunc(lines, func(own string) bool { return strings.HasPrefix(own, name+":") })
		if i >= 0 && !slices.Contains(linesOf(base), line) {
			lines[i] = line
		}
	}
	return strings.Join(lines, ""), true
}
