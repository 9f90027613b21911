// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package term

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestNoCellStartsAFormulaWithEitherSeparator(t *testing.T) {
	for text, want := range map[string]string{
		"=2+2":              "'=2+2",
		"migration;=2+2":    "migration;'=2+2",
		"a;+1;-1;@SUM(A1)":  "a;'+1;'-1;'@SUM(A1)",
		"a;;=1":             "a;;'=1",
		"a; =1":             "a; '=1",
		"a;\t\n=1":          "a; '=1",
		"a;–1":              "a;'-1",
		`a;"=1"`:            `"a;""'=1"""`,
		"a,b;=1":            `"a,b;'=1"`,
		"a,=1":              `"a,=1"`,
		"sale; until x=1+1": "sale; until x=1+1",
	} {
		var out strings.Builder
		if err := WriteCSV(&out, [][]string{{"eu-1", text}}); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff("eu-1,"+want+"\n", out.String()); diff != "" {
			t.Errorf("%q (-want +got):\n%s", text, diff)
		}
	}
}
