// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term_test

import (
	"io"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
)

func TestInvisibleCharactersAreEscapedInTextAndKeptInData(t *testing.T) {
	for name, c := range map[string]struct{ value, want string }{
		"a right-to-left override": {"an\u202ena", `an\u202ena`},
		"an isolate and a mark":    {"a\u2067n\u200fa\u061c", `a\u2067n\u200fa\u061c`},
		"zero width":               {"a\u200bn\ufeffa\u00ad", `a\u200bn\ufeffa\u00ad`},
		"a tag":                    {"a\U000e0041", `a\U000e0041`},
		"a Hangul filler":          {"a\u3164", `a\u3164`},
		"letters of other scripts": {"שרה-Zoë-李", "שרה-Zoë-李"},
	} {
		t.Run(name, func(t *testing.T) {
			printed := func(output string) string {
				var b strings.Builder
				err := term.Print(term.Escaped{Writer: &b}, output, c.value, func(out io.Writer) error {
					_, err := io.WriteString(out, c.value)
					return err
				})
				if err != nil {
					t.Fatal(err)
				}
				return b.String()
			}
			table := term.Table("", "A B C", []term.Row{{Cells: []string{c.value, c.value, c.value}}})
			got := []string{printed("text"), term.Line(c.value), term.Wrap(term.DefaultWidth, "", "", c.value), term.Command("", c.value)}
			got = append(got, strings.Fields(table)[3:]...)
			want := []string{c.want, c.want, c.want + "\n", c.want + "\n", c.want, c.want, c.want}
			for _, output := range []string{"json", "yaml"} {
				var value string
				if err := yaml.Unmarshal([]byte(printed(output)), &value); err != nil {
					t.Fatal(err)
				}
				got = append(got, value)
				want = append(want, c.value)
			}
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
