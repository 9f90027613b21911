// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

// edit is a change of a released text, with the number of released facts that it breaks.
type edit struct {
	old, new string
	broken   int
}

func testEdits(t *testing.T, released string, describe func(*testing.T, string) []string, edits map[string]edit) {
	t.Helper()
	for name, e := range edits {
		t.Run(name, func(t *testing.T) {
			if !strings.Contains(released, e.old) {
				t.Fatalf("the released text does not contain %q", e.old)
			}
			current := describe(t, strings.Replace(released, e.old, e.new, 1))
			slices.Sort(current)
			if got := brokenFacts(describe(t, released), current); len(got) != e.broken {
				t.Errorf("broken facts: %q, want %d", got, e.broken)
			}
		})
	}
}

func TestCRDChanges(t *testing.T) {
	const released = `{type: object, required: [a], properties: {a: {type: string, enum: [A, B], default: A}, b: {type: integer}}}`
	testEdits(t, released, func(t *testing.T, text string) []string {
		var schema apiextensionsv1.JSONSchemaProps
		if err := yaml.UnmarshalStrict([]byte(text), &schema); err != nil {
			t.Fatal(err)
		}
		return fieldFacts("crd Kind", &schema)
	}, map[string]edit{
		"added field":        {"b: {", "c: {type: string}, b: {", 0},
		"added enum value":   {"[A, B]", "[A, B, C]", 0},
		"renamed field":      {"b: {", "c: {", 1},
		"changed type":       {"integer", "string", 1},
		"removed enum value": {"[A, B]", "[A]", 1},
		"removed enum":       {"enum: [A, B], ", "", 0},
		"changed default":    {"default: A", "default: B", 1},
		"added default":      {"type: integer", "type: integer, default: 1", 1},
		"new required field": {"[a]", "[a, b]", 1},
	})
}

func TestChartChanges(t *testing.T) {
	testEdits(t, `{"image":{"digest":""},"replicas":2}`, func(_ *testing.T, text string) []string {
		return valueFacts("chart ", []byte(text))
	}, map[string]edit{
		"added value":     {`"digest":""`, `"digest":"","tag":""`, 0},
		"renamed value":   {"digest", "sha", 1},
		"changed default": {"2", "3", 1},
	})
}

const help = `Usage:
  windlass [command]

Commands that set up the hub:
  init        Install the hub

Flags:
  -o, --output string   Output format (default "text")
      --force           Do it anyway
`

func TestFlagChanges(t *testing.T) {
	testEdits(t, help, func(_ *testing.T, text string) []string {
		facts, subcommands := parseHelp("windlass", text)
		return append(facts, subcommands...)
	}, map[string]edit{
		"reworded help":     {"Do it anyway", "Skip the checks", 0},
		"renamed flag":      {"--force", "--yes", 1},
		"removed shorthand": {"-o, ", "    ", 1},
		"changed default":   {`"text"`, `"json"`, 1},
		"renamed command":   {"  init  ", "  setup ", 1},
	})
}

func TestStatusChanges(t *testing.T) {
	const released = "| Reason | Meaning |\n|---|---|\n| `Halted` | It stops |\n| Skipped, Removed | It ends |\n"
	testEdits(t, released, func(_ *testing.T, text string) []string { return statusNames(text) }, map[string]edit{
		"reworded meaning": {"It stops", "No cluster starts", 0},
		"renamed column":   {"Reason", "Event", 0},
		"renamed reason":   {"Halted", "Stopped", 1},
		"removed phase":    {", Removed", "", 1},
	})
}

func TestSourceChanges(t *testing.T) {
	const released = "package report\nconst key, ReadyCondition = \"windlass.dev/hold\", \"Ready\"\n" +
		"type Row struct{ Name string `json:\"name\"` }\ntype response struct{ Token string `json:\"token\"` }\n"
	testEdits(t, released, func(t *testing.T, text string) []string {
		file, err := parser.ParseFile(token.NewFileSet(), "", text, 0)
		if err != nil {
			t.Fatal(err)
		}
		return slices.Concat(literalsOf(file), conditionsOf(file), jsonKeysOf(file))
	}, map[string]edit{
		"renamed package":        {"report", "view", 0},
		"renamed type and field": {"Row struct{ Name", "Line struct{ Path", 0},
		"renamed private key":    {`"token"`, `"secret"`, 0},
		"renamed key":            {`"name"`, `"path"`, 1},
		"renamed annotation":     {"hold", "pause", 1},
		"renamed condition":      {`"Ready"`, `"Available"`, 1},
	})
}
