// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/jedib0t/go-pretty/v6/text"
	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func TestTablePutsLongNamesOnTheirOwnLine(t *testing.T) {
	const long = "mgmt-eu-central/team-with-a-long-name/cluster-with-a-long-name"
	got := term.Table("  ", "CLUSTER SINCE WHY", []term.Row{
		{Cells: []string{"mgmt-a/shop/eu-1", "3m", "Upgrading: eu-1-cp-1 is being refreshed, and this goes on for a while"}},
		{Above: "of another wave\n", Cells: []string{long, "10m", "Frozen"}},
		{Above: "nothing else\n"},
	})
	want := strings.Join([]string{
		"  CLUSTER           SINCE  WHY",
		"  mgmt-a/shop/eu-1  3m     Upgrading: eu-1-cp-1 is being refreshed, and this",
		"                           goes on for a while",
		"of another wave",
		"  " + long,
		"                    10m    Frozen",
		"nothing else", "",
	}, "\n")
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestAWordThatIsLongerThanTheLineStandsAlone(t *testing.T) {
	const path = "regions/europe-west/clusters/kustomization.yaml"
	for name, c := range map[string]struct{ first, others, text, want string }{
		"between others":   {"", "  ", "edit " + path + " and push", "edit\n  " + path + "\n  and push\n"},
		"at the start":     {"  ", "    ", path + " is new", "  " + path + "\n    is new\n"},
		"after a label":    {"File: ", "      ", path, "File:\n      " + path + "\n"},
		"within a comment": {"# ", "# ", path + " is new", "# " + path + "\n# is new\n"},
	} {
		if diff := cmp.Diff(c.want, term.Wrap(30, c.first, c.others, c.text)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}

// No word is split or lost, and a line exceeds the width only if it holds a single word.
func TestOutputFitsTheTerminalWithoutLosingText(t *testing.T) {
	words := rapid.SliceOfN(rapid.StringMatching(`[a-zA-Zé生/."'{}:-]{1,200}|[a-z/]{1,12}`), 0, 12)
	rapid.Check(t, func(t *rapid.T) {
		given := words.Draw(t, "words")
		name, told := strings.Join(given, ""), strings.Join(given, " ")
		command := term.Command("    ", told)
		for form, c := range map[string]struct {
			page, want string
			wordsOf    func(line string) []string
		}{
			"text":    {term.Wrap(term.DefaultWidth, "  ", "    ", told), told, strings.Fields},
			"command": {command, told, shellArguments},
			"table":   {term.Table("  ", "A B C", []term.Row{{Cells: []string{name, "12/12", told}}}), "A B C " + name + " 12/12 " + told, strings.Fields},
		} {
			for line := range strings.Lines(c.page) {
				if n := text.StringWidth(strings.TrimSuffix(line, "\n")); n > term.DefaultWidth && len(c.wordsOf(line)) > 1 {
					t.Fatalf("a line of the %s has several words in %d columns: %s", form, n, line)
				}
			}
			if diff := cmp.Diff(strings.Fields(c.want), strings.Fields(strings.ReplaceAll(c.page, " \\\n", " "))); diff != "" {
				t.Fatalf("the words of the %s (-want +got):\n%s", form, diff)
			}
		}
		if read := shellArguments(command + " "); !slices.Equal(read, shellArguments(told+"\n ")) {
			t.Fatalf("a shell reads %q in\n%s", read, command)
		}
	})
}

// shellArguments reads quotes, spaces and continued lines as a POSIX shell does. An argument with an open quote ends with the text.
func shellArguments(command string) []string {
	args := []string{""}
	var quote byte
	for i := 0; i < len(command); i++ {
		switch c := command[i]; {
		case quote != '\'' && strings.HasPrefix(command[i:], "\\\n"):
			i++
		case c == quote, quote == 0 && (c == '\'' || c == '"'):
			quote ^= c
		case quote == 0 && (c == ' ' || c == '\n'):
			args = append(args, "")
		default:
			args[len(args)-1] += command[i : i+1]
		}
	}
	return slices.DeleteFunc(args, func(arg string) bool { return arg == "" })
}

func TestControlCharactersAreRemoved(t *testing.T) {
	if got := term.Wrap(term.DefaultWidth, "", "", "red \x1b[31malert\x07\nagain"); got != "red [31malert again\n" {
		t.Errorf("%q", got)
	}
}
