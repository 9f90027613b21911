// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package window_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/policy/window"
)

const page = "../../docs/reference/schedules.md"

func TestInvalidExamplesInTheDocsAreRejected(t *testing.T) {
	text, err := os.ReadFile(page)
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(text), "| Rejected | Cause | Use instead |\n")
	table, _, _ = strings.Cut(table, "\n\n")
	var expressions []string
	for _, row := range strings.Split(table, "\n")[1:] {
		for _, quoted := range regexp.MustCompile("`([^`]+)`").FindAllStringSubmatch(strings.Split(row, "|")[1], -1) {
			expressions = append(expressions, quoted[1])
		}
	}
	if !slices.Contains(expressions, "sat-sun") {
		t.Fatalf("the table was not found: %q", expressions)
	}
	for _, expression := range expressions {
		if strings.ContainsAny(expression, " @") {
			if len(compileProblems(t, testSpec("UTC", cron(expression, hour)))) != 1 {
				t.Errorf("%s has several problems", expression)
			}
			continue
		}
		// This is a part of a field: at least one field must reject it.
		if !slices.ContainsFunc([]int{0, 1, 2, 3, 4}, func(field int) bool {
			fields := []string{"0", "2", "*", "*", "*"}
			fields[field] = expression
			_, _, err := window.Compile(testSpec("UTC", cron(strings.Join(fields, " "), hour)))
			return err != nil
		}) {
			t.Errorf("%s is accepted in every field", expression)
		}
	}
}
