// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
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

type importer map[string]*types.Package

func (i importer) Import(path string) (*types.Package, error) { return i[path], nil }

func compile(t *testing.T, path, source string, imports importer) *types.Package {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "a.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	p, err := (&types.Config{Importer: imports}).Check(path, files, []*ast.File{file}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestGoChanges(t *testing.T) {
	const released = "package a\nimport _ \"internal/b\"\ntype T struct{ Name string `json:\"name\"` }\n" +
		"const Reason = \"Halted\"\ntype I interface{ Do() }\nfunc New(name string) *T { return nil }\n"
	testEdits(t, released, func(t *testing.T, text string) []string {
		moved := compile(t, "internal/b", "package b\ntype Moved struct{ Name string `json:\"name\"` }", nil)
		return apiFacts([]*types.Package{compile(t, "a", text, importer{"internal/b": moved})})
	}, map[string]edit{
		"added field":       {"struct{ ", "struct{ Age int; ", 0},
		"renamed parameter": {"name string)", "id string)", 0},
		"moved type with an alias": {
			"import _ \"internal/b\"\ntype T struct{ Name string `json:\"name\"` }", "import \"internal/b\"\ntype T = b.Moved", 0,
		},
		"added parameter":        {"name string)", "name string, age int)", 1},
		"changed reason":         {`"Halted"`, `"Stopped"`, 1},
		"changed JSON key":       {`json:"name"`, `json:"id"`, 1},
		"added interface method": {"Do()", "Do(); Undo()", 1},
		"unexported function":    {"func New", "func create", 1},
	})
}

func TestGoChangesThatKeepAllSignatures(t *testing.T) {
	const released = `package a
type Key struct{ id int }
func (Key) Text() string { return "" }
func (*Key) Reset() {}
type Outer struct{ Key }
type List struct{ items []int; base }
type base struct{}
func (*base) Close() {}
type Doer interface{ Do() }
type Number interface{ int | uint }
type Set[K comparable] struct{}
func Sum[N int | int64](N) {}
`
	testEdits(t, released, func(t *testing.T, text string) []string {
		return apiFacts([]*types.Package{compile(t, "a", text, nil)})
	}, map[string]edit{
		"added pointer field":             {"id int", "id int; Tags *[]string", 0},
		"type becomes comparable":         {"items []int", "items int", 0},
		"receiver becomes a value":        {"(*Key) Reset", "(Key) Reset", 0},
		"promoted method becomes direct":  {"(*base)", "(*List)", 0},
		"added slice field":               {"{ Key }", "{ Key; Tags []string }", 1},
		"unexported map in a nested type": {"id int", "id int; tags map[int]int", 2},
		"receiver becomes a pointer":      {"(Key) Text", "(*Key) Text", 1},
		"field is no longer embedded":     {"{ Key }", "{ Key Key }", 1}, //nolint:dupword // a field and its type
		"removed promoted method":         {"; base }", " }", 1},
		"unexported interface method":     {"Do()", "Do(); seal()", 1},
		"embedded interface":              {"Do()", "Do(); error", 1},
		"narrowed constraint":             {"int | uint", "int", 1},
		"added type parameter":            {"[K comparable]", "[K, V comparable]", 1},
		"narrowed type parameter":         {"int | int64", "int", 1},
	})
}

func TestCheckNamesTheReleaseAndTheFact(t *testing.T) {
	released := fstest.MapFS{"v1.txt": {Data: []byte("# a comment\na\nb\n")}}
	if err := check(released, []string{"a", "b", "c"}); err != nil {
		t.Errorf("an added fact: %v", err)
	}
	const want = "removed or changed since release v1 (restore it, and mark it as deprecated):\n  b"
	if err := check(released, []string{"a"}); err == nil || !cmp.Equal(want, err.Error()) {
		t.Errorf("got %v, want %s", err, want)
	}
	if err := check(fstest.MapFS{}, nil); err == nil {
		t.Error("the check passes without any record")
	}
}
