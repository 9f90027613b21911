// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// namesCell matches a row of a table whose first cell has only names, such as "| `Suspended`, `ReleaseFailed` |".
var namesCell = regexp.MustCompile("^\\| ((?:`?[A-Z]\\w+`?(?:, )?)+) \\|")

// statusFacts describes the phases, events and reasons, from the page that lists them. Most of its tables are generated.
func statusFacts(root string) ([]string, error) {
	page, err := os.ReadFile(filepath.Join(root, "docs", "status.md"))
	return statusNames(string(page)), err
}

func statusNames(page string) (names []string) {
	inBody := false
	for line := range strings.Lines(page) {
		cell := namesCell.FindStringSubmatch(line)
		switch {
		case strings.HasPrefix(line, "|---"):
			inBody = true
		case !strings.HasPrefix(line, "|"):
			inBody = false
		case inBody && cell != nil:
			names = append(names, prefixed("status ", strings.Split(strings.ReplaceAll(cell[1], "`", ""), ", "))...)
		}
	}
	return names
}
