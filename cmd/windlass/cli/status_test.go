// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestTheStatusExampleMatchesTheOutput(t *testing.T) {
	const printed = "cmd/windlass/show/testdata/docs.txt"
	if !strings.Contains(page(t, "docs/status.md"), "$ windlass status\n"+page(t, printed)) {
		t.Errorf("docs/status.md does not show %s as it is", printed)
	}
}

func TestTheCommandsThatTheReportNamesCanBeRun(t *testing.T) {
	found := map[string]bool{}
	pages, err := filepath.Glob("../show/testdata/*.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range pages {
		text := strings.ReplaceAll(page(t, filepath.Join("cmd/windlass/cli", name)), " \\\n", " ")
		for _, line := range regexp.MustCompile(`(?m)(^ *|: )windlass .*$`).FindAllString(text, -1) {
			line, _, _ = strings.Cut(strings.TrimLeft(line, ": "), "  ") // remove the description
			command, args, err := root("windlass", Dependencies{}).Find(strings.Fields(line)[1:])
			if err == nil {
				err = command.ParseFlags(args)
			}
			if err == nil {
				err = command.ValidateArgs(command.Flags().Args())
			}
			if err != nil {
				t.Errorf("%s shows %q: %v", name, line, err)
			}
			found[command.Name()] = true
		}
	}
	for _, verb := range []string{"retry", "skip", "resume", "cancel", "restart", "approve", "plan", "status"} {
		if !found[verb] {
			t.Errorf("no example shows windlass %s", verb)
		}
	}
}
