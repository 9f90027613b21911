// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input_test

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/unicode"
	"sigs.k8s.io/yaml"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
)

const calendar = header + "kind: MaintenanceCalendar\nmetadata: {name: c}\nspec:\n  timeZone: Europe/Berlin\n  windows:\n" +
	"  - schedule: 0 2 * * 6\n    duration: 4h\n"

const twoWaves = "  target: {channel: 1.33-classic/stable}\n  clusters: {all: true}\n  canaries: {none: true}\n  anyTime: true\n  waves:\n" +
	"  - {name: a, percent: 10, maxConcurrency: 2, maxFailures: 1}\n  - {name: b, percent: 10, maxConcurrency: 3, maxFailures: 1}\n"

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func asJSON(document string) string { return string(must(yaml.YAMLToJSON([]byte(document)))) }

func utf16(order unicode.Endianness, text string) string {
	return must(unicode.UTF16(order, unicode.UseBOM).NewEncoder().String(text))
}

func asList(indent string, documents ...string) string {
	var list strings.Builder
	for _, d := range documents {
		list.WriteString(indent + "- " + strings.ReplaceAll(strings.TrimSpace(d), "\n", "\n  "+indent) + "\n")
	}
	return "apiVersion: v1\nitems:\n" + list.String() + "kind: List\nmetadata: {resourceVersion: \"\"}\n"
}

// padding is an object that is ignored, and makes a list large enough to be read item by item if it occurs twice.
func padding(name string) string {
	return header + "kind: RolloutRecord\nmetadata: {name: " + name + "}\ntext: " + strings.Repeat("x", input.MaxObjectBytes*2/3) + "\n"
}

// forms are equivalent spellings of one policy, one calendar and one Freeze.
func forms() map[string]string {
	p := policy(twoWaves)
	clean := p + "---\n" + calendar + "---\n" + freeze
	list := func(items ...string) string {
		return `{"apiVersion":"v1","items":[` + strings.Join(items, ",\n") + `],"kind":"List"}` + "\n"
	}
	return map[string]string{
		"clean":                       clean,
		"a JSON stream":               asJSON(p) + "\n" + asJSON(calendar) + asJSON(freeze),
		"two JSON lists":              list(asJSON(p)) + list(asJSON(calendar), asJSON(freeze)),
		"JSON with separators":        asJSON(p) + "\n---\n" + asJSON(calendar) + "\n---\n" + freeze,
		"JSON followed by a comment":  asJSON(p) + asJSON(calendar) + asJSON(freeze) + "\n# end\n",
		"JSON with escaped slashes":   strings.ReplaceAll(list(asJSON(p), asJSON(calendar), asJSON(freeze)), "/", `\/`),
		"UTF-16 of PowerShell":        utf16(unicode.LittleEndian, strings.ReplaceAll(clean, "\n", "\r\n")),
		"UTF-16, big-endian":          utf16(unicode.BigEndian, asList("", p, calendar, freeze)),
		"files with byte order marks": "\ufeff" + p + "\ufeff---\n" + calendar + "---\n\ufeff" + freeze,
		"a merge key with overrides": strings.NewReplacer("- {name: a", "- &a {name: a",
			"{name: b, percent: 10, maxConcurrency: 3, maxFailures: 1}", "{<<: *a, name: b, maxConcurrency: 3}").Replace(clean),
		"an export of all kinds": clean + "---\n" + header + "kind: RolloutAction\nmetadata: {name: a}\n---\n" +
			header + "kind: RolloutRecord\nmetadata: {name: a}\n",
		"an empty list":         clean + "---\napiVersion: v1\nkind: List\nitems: []\n",
		"a large list":          asList("", p, padding("a"), calendar, padding("b"), freeze),
		"a large indented list": asList("  ", p, padding("a"), calendar, padding("b"), freeze),
		"a large JSON list":     list(asJSON(p), asJSON(padding("a")), asJSON(calendar), asJSON(padding("b")), asJSON(freeze)),
	}
}

func TestEquivalentEncodingsProduceTheSameObjects(t *testing.T) {
	all := forms()
	want := must(input.Read(strings.NewReader(all["clean"]), input.Stdin))
	if len(want.Policies) != 1 || len(want.Calendars) != 1 || len(want.Freezes) != 1 {
		t.Fatalf("the clean file gives %+v", want)
	}
	for name, text := range all {
		t.Run(name, func(t *testing.T) {
			got, err := input.Read(strings.NewReader(text), input.Stdin)
			if diff := cmp.Diff(want, got); diff != "" || err != nil {
				t.Errorf("%v (-want +got):\n%s", err, diff)
			}
		})
	}
}

func TestInvalidInputProducesOneErrorWithItsCause(t *testing.T) {
	target := func(version string) string {
		return policy(strings.Replace(minimalSpec, "stable}", "stable, version: "+version+"}", 1))
	}
	const inPolicy = ", document 1, RolloutPolicy p: "
	tests := map[string]struct{ text, want string }{
		"CR line endings": {"a: b\n" + strings.ReplaceAll(freeze, "\n", "\r"), ": line 2 ends with CR alone; save the file with LF or CRLF line endings"},
		"Windows-1252":    {strings.Replace(freeze, "anna", "ren\xe9", 1), ": line 4 has an unsupported encoding; save the file as UTF-8"},
		"UTF-16 without a byte order mark": {
			utf16(unicode.LittleEndian, freeze)[2:], ": line 1 has an unsupported encoding; save the file as UTF-8",
		},
		"an error in the third document": {
			freeze + "---\n" + member + "---\na: b\nc: d: e\n", ", document 3: yaml: line 12: mapping values are not allowed in this context",
		},
		"an error in a large list": {
			asList("", padding("a"), padding("b"), "a: b\nc: d: e"), ", document 1, items[2]: yaml: line 12: mapping values are not allowed in this context",
		},
		"a duplicate beside a merge key": {
			"a: &a {b: 1}\nc:\n  <<: *a\n  b: 2\n  b: 3\n", `, document 1: yaml: line 5: key "b" already set in map`,
		},
		"a duplicate in JSON": {`{"kind": "Freeze", "kind": "Freeze"}`, `, document 1: duplicate field "kind"`},
		"an indented first document": {
			"  a: b\n" + freeze, `, document 1: kubectl ignores the end of this document, after "..." or a top-level value; write --- between documents`,
		},
		"an object on the separator": {"--- " + asJSON(freeze), ", document 1: line 1: only a comment may follow --- on the same line"},
		"a List without items":       {"apiVersion: v1\nkind: List\nitem: []\n", ", document 1: the List has no items"},
		"an unquoted star": {
			strings.Replace(calendar, "0 2 *", "*/30 2 *", 1), ", document 1: yaml: line 7: did not find expected alphabetic or numeric character: " +
				`a value that starts with * needs quotes, for example schedule: "*/30 22 * * 1-5"`,
		},
		"a version without v": {target("1.33.9"), inPolicy + "spec.target.version: Invalid value: 1.33.9: a version starts with v; write v1.33.9"},
		"a version as number": {target("1.30"), inPolicy + "spec.target.version: Invalid value: 1.30: a version starts with v; write v1.30"},
		"a percent sign": {
			policy(strings.Replace(twoWaves, "10,", "10%,", 1)), inPolicy + "spec.waves[0].percent: Invalid value: 10%: must be a number; write 10",
		},
		"a duration in days": {
			policy(strings.Replace(twoWaves, "10,", "10, soakDuration: 2d,", 1)),
			inPolicy + "spec.waves[0].soakDuration: Invalid value: 2d: there is no unit d; write 48h",
		},
		"a duration without a unit": {
			policy(strings.Replace(twoWaves, "10,", "10, soakDuration: 4,", 1)),
			inPolicy + "spec.waves[0].soakDuration: Invalid value: 4: waves[].soakDuration: must be a duration from 1s to 720h, for example 30m, 1h",
		},
		"yes instead of a choice": {
			policy(twoWaves + "  rollback: true\n"), inPolicy + `spec.rollback: Invalid value: true: supported values: "Never", "Images", "Patches"`,
		},
		"a number as text": {
			strings.Replace(freeze, "reason: x", "reason: 007", 1), `, document 1, Freeze f: spec.reason: Invalid value: 007: must be a string; write "007", in quotes`,
		},
		"a zone that does not exist": {
			strings.Replace(calendar, "Berlin", "Munich", 1), `, document 1, MaintenanceCalendar c: spec.timeZone: "Europe/Munich" is not in the time zone ` +
				"database; use a region such as Europe/Berlin, or UTC",
		},
		"a misspelled group": {
			strings.Replace(freeze, "windlass", "windlas", 1),
			`, document 1, Freeze f: apiVersion "fleet.windlas.dev/v1alpha1" is not known; use fleet.windlass.dev/v1alpha1`,
		},
		"a large object": {padding("a") + "more: " + strings.Repeat("x", input.MaxObjectBytes), ", document 1: the object exceeds the limit of 4 MiB"},
		"too many objects": {
			"kind: List\nitems:\n" + strings.Repeat("- {kind: Rollout, more: text}\n", input.MaxObjects+1),
			", document 1: the input exceeds the limit of 200000 objects",
		},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			_, err := input.Read(strings.NewReader(tt.text), input.Stdin)
			if diff := cmp.Diff("standard input"+tt.want, fmt.Sprint(err)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestADirectoryIsReadAsKubectlReadsItAndSkippedManifestsAreNamed(t *testing.T) {
	dir, link := t.TempDir(), filepath.Join(t.TempDir(), "link")
	for name, text := range map[string]string{
		"sub/policy.yml": policy(minimalSpec), "FREEZE.YAML": freeze, "README.md": "text", ".github/ci.yaml": "on: push", "._policy.yaml": "\x00\x05",
		"namespace.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: fleet}\n",
	} {
		path := filepath.Join(dir, name)
		must(0, os.MkdirAll(filepath.Dir(path), 0o700))
		must(0, os.WriteFile(path, []byte(text), 0o600))
	}
	must(0, os.Symlink(dir, link))
	must(0, os.Symlink(t.TempDir(), filepath.Join(dir, "linked")))
	got := must(input.Read(nil, link))
	want := []string{
		link + "/FREEZE.YAML was skipped, as kubectl skips it: its name must end in .yaml, .yml or .json, in lowercase",
		link + "/linked was skipped, because it is a link to a directory; add it with -f",
		"skipped Namespace (v1), which is not a Windlass kind: fleet",
	}
	if diff := cmp.Diff(want, got.Notes); diff != "" || len(got.Policies) != 1 {
		t.Errorf("%d policies; notes (-want +got):\n%s", len(got.Policies), diff)
	}
}

// FuzzRead checks that no input panics, and that an accepted file does not hide a document that follows it.
func FuzzRead(f *testing.F) {
	for name, text := range forms() {
		if !strings.Contains(name, "large") {
			f.Add([]byte(text))
		}
	}
	last := "\n---\n" + strings.Replace(freeze, "name: f", "name: appended-by-the-test", 1)
	f.Fuzz(func(t *testing.T, data []byte) {
		before, err := input.Read(bytes.NewReader(data), input.Stdin)
		if err != nil || data[0] >= 0xfe { // text cannot be appended to UTF-16
			return
		}
		after, err := input.Read(io.MultiReader(bytes.NewReader(data), strings.NewReader(last)), input.Stdin)
		if err != nil || len(after.Freezes) != len(before.Freezes)+1 {
			t.Errorf("%d Freezes, and %d after appending one: %v", len(before.Freezes), len(after.Freezes), err)
		}
	})
}
