// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

type generator struct{ *rand.Rand }

func (g generator) pick(options ...string) string { return options[g.IntN(len(options))] }

func (g generator) value() string {
	var value strings.Builder
	for range 1 + g.IntN(3) {
		value.WriteString(g.pick(strings.Fields("0 1 30 9 . e E5 x 0x 0o 0b _ - -- + : / @ = ~ y No on null true .inf .NaN 2026-01-02 ami")...))
	}
	return value.String()
}

// document has the distinct value OLDn. for each marker ${values.xn}.
func (g generator) document(markers int) string {
	var out strings.Builder
	for i := range markers {
		quote, anchor := g.pick("", "", `"`, "'"), fmt.Sprintf("&a%d ", i)
		line := g.pick("", "", anchor, "!!str ", anchor+"!!str ") + fmt.Sprintf("%sOLD%d.%[1]s", quote, i) + g.pick(" ", "   ", " # a: b ") +
			fmt.Sprintf("# windlass: ${values.x%d}", i) + g.pick("", " ", " # 'note")
		out.WriteString(strings.NewReplacer("KEY", fmt.Sprint("k", i), "LINE", line).Replace(
			g.pick("", "\n", "# é\n", "# KEY: old # windlass: ${values.x0}\n", "KEYa: {b: [1.30,   c]}\n", "KEYa: >\n  text\n\n", "KEYa:\n") +
				g.pick("KEY: LINE\n", "'KEY':   LINE\n", "KEY:\n- LINE\n- old\n", "KEY:\n    - a: 1\n      b: LINE\n", "KEY:\n - - ü: LINE\n")))
	}
	return out.String()
}

// The judge is the parser of kubectl and Helm, which the package does not use.
func TestRandomDocumentsChangeOnlyInTheirMarkedValues(t *testing.T) {
	for seed := range uint64(1000) {
		g := generator{rand.New(rand.NewPCG(seed, 0))}
		count, embedded := 1+g.IntN(5), g.IntN(3) == 0
		before := g.document(count)
		if embedded {
			before = "values: |\n  " + strings.ReplaceAll(before, "\n", "\n  ") + "\n"
		}
		before = g.pick("", "\ufeff") + strings.ReplaceAll(strings.TrimSuffix(before, g.pick("", "\n")), "\n", g.pick("\n", "\r\n"))
		parse := func(content string) string {
			outer := struct{ Values string }{content}
			if err := yaml.Unmarshal([]byte(content), &outer); err != nil {
				t.Fatalf("seed %d: %v\n%s", seed, err, content)
			}
			data, err := yaml.YAMLToJSON([]byte(outer.Values))
			if err != nil {
				t.Fatalf("seed %d: %v\n%s", seed, err, content)
			}
			return string(data)
		}
		values, wantData, wantBytes := map[string]string{}, parse(before), regexp.QuoteMeta(before)
		for i := range count {
			old, value := fmt.Sprintf("OLD%d.", i), g.value()
			values[fmt.Sprint("x", i)] = value
			wantData = strings.Replace(wantData, old, value, 1)
			wantBytes = strings.Replace(wantBytes, regexp.QuoteMeta(old), `"?`+regexp.QuoteMeta(value)+`"?`, 1)
		}

		after, err := edit("a.yaml", before, values)
		if err != nil || !regexp.MustCompile("^"+wantBytes+"$").MatchString(after) {
			t.Fatalf("seed %d: %v; other bytes changed:\n%s", seed, err, cmp.Diff(before, after))
		}
		if diff := cmp.Diff(wantData, parse(after)); diff != "" {
			t.Fatalf("seed %d (-want +got):\n%s", seed, diff)
		}
		if again, err := edit("a.yaml", after, values); again != "" || err != nil {
			t.Fatalf("seed %d: a second edit of %q returned %q, %v", seed, after, again, err)
		}
	}
}
