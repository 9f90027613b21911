// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/test/golden"
)

const findingsPage = "docs/reference/findings.md"

func TestTheListOfFindingsIsCurrent(t *testing.T) {
	const start = "<!-- The rest is generated: go test ./cmd/windlass/cli -run TestTheListOfFindingsIsCurrent -update -->\n"
	introduction, _, found := strings.Cut(page(t, findingsPage), start)
	if !found {
		t.Fatalf("%s lacks the line %s", findingsPage, start)
	}
	var b strings.Builder
	b.WriteString(introduction + start)
	rows := slices.SortedFunc(slices.Values(findings.Table()), func(a, b findings.Row) int { return strings.Compare(string(a.Rule), string(b.Rule)) })
	for _, severity := range []findings.Severity{findings.Refusal, findings.Warning, findings.Note} {
		fmt.Fprintf(&b, "\n## %ss\n\n| Rule | Situation |\n|---|---|\n", severity)
		for _, row := range rows {
			if row.Severity == severity {
				fmt.Fprintf(&b, "| `%s` | %s |\n", row.Rule, row.Summary)
			}
		}
	}
	golden.Equal(t, filepath.Join(repository, findingsPage), b.String())
}

func TestThePageOfFindingsShowsRealOutput(t *testing.T) {
	f := findingCase{
		to: "v1.33.9", spec: "rollout: {strategy: {type: OnDelete}}", clusters: "all: true, except: {selectors: [{matchLabels: {tier: prdo}}]}",
	}.start(t)
	_, out, errs := f.run("plan prod --fail-on warning")
	wantExcerpts(t, findingsPage, out+errs)
}
