// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"errors"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// plan returns the new values in a file and the warnings for them, or else the refusal. Each is cut before its advice.
func plan(content, image string) string {
	files := []git.File{{Path: "a.yaml", Data: []byte(content)}}
	markers, errFind := commit.FindMarkers("eu-1", files)
	edits, errFill := commit.FillMarkers(markers, "v1.33.7+k3s1", map[string]string{"image": image})
	var out []string
	for _, e := range edits {
		out = append(out, e.To)
	}
	out = append(out, commit.MarkerWarnings(commit.FindUnmarked(files, markers, commit.MarkerTexts(markers...)), edits)...)
	out = slices.Concat(out, commit.KeptNames(edits), commit.IgnoredMarkers(files), commit.MarkerDoubts(markers, "v1.33.4+own.1"))
	if err := errors.Join(errFind, errFill, commit.CheckClaims(markers, "v1.33.4+own.1"), commit.CheckEdits(edits)); err != nil {
		out = []string{err.Error()}
	}
	return regexp.MustCompile(`(;|, which)[^|]*`).ReplaceAllString(strings.Join(out, "|"), "")
}

func TestNoEditDestroysOrInvalidatesAValueOrLeavesOneInSilence(t *testing.T) {
	const image, name, version = " # windlass: ${values.image}\n", "d-old # windlass: d-${values.image}\n", " # windlass: d-${version}\n"
	const template = "kind: AWSMachineTemplate\nid: old" + image + "metadata:\n  name: "
	wide := strings.Join(strings.Split("a: old"+image, ""), "\x00")
	for title, tc := range map[string]struct{ content, image, want string }{
		"a key in the marker":          {"- K=old # windlass: K=${values.image}", "new", "K=new"},
		"a lost key":                   {"- K=old" + image, "new", `a.yaml:1: the marker ${values.image} does not describe the value "K=old"`},
		"a lost prefix":                {"a: gpu-d-v1.33.4" + version, "", `a.yaml:1: the marker d-${version} does not describe the value "gpu-d-v1.33.4"`},
		"a lost suffix":                {"a: d-v1.33.4-gpu" + version + "b: v1.33.4" + mark, "", `a.yaml:1: the marker d-${version} does not describe the value "d-v1.33.4-gpu"`},
		"a lost infix":                 {"a: d-gpu-v1.33.4" + version, "", `a.yaml:1: the marker d-${version} does not describe the value "d-gpu-v1.33.4"`},
		"a lost part of a reference":   {"infrastructureRef:\n  name: gpu-" + name, "new", `a.yaml:2: the marker d-${values.image} does not describe the value "gpu-d-old"`},
		"two objects with one name":    {template + "gpu-" + name + "---\n" + template + name, "new", `a.yaml:4: the marker d-${values.image} would give "gpu-d-old" and "d-old" the same name`},
		"CR before a marker":           {"a: b # c\rd: old" + image, "new", "a.yaml:1: the file has CR line endings"},
		"CR on an earlier line":        {"a: b\rc: d\ne: old" + image, "new", "a.yaml:2: the file has CR line endings"},
		"a lost registry":              {"a: x.io/os:old" + image, "new", `a.yaml:1: "new" would replace all of "x.io/os:old"`},
		"another registry":             {"a: x.io/os:old" + image, "y.io/os:new", "y.io/os:new"},
		"an object name":               {"metadata:\n  name: " + name, "U_1", `a.yaml:2: "d-U_1" is not a valid object name`},
		"a reference":                  {"infrastructureRef:\n  name: " + name, "a/b", `a.yaml:2: "d-a/b" is not a valid object name`},
		"a name in a patch":            {"patch: |\n  - path: /metadata/name\n    value: " + name, "a:b", `a.yaml:3: "d-a:b" is not a valid object name`},
		"a label":                      {"labels:\n  os: " + name, "a/b", `a.yaml:2: "d-a/b" is not a valid label value`},
		"an image name":                {"image:\n  name: " + name, "U_1", "d-U_1"},
		"a build in a name":            {"metadata:\n  name: d-v1.33.4" + version, "", "d-v1.33.7-k3s1"},
		"an unknown build":             {"metadata:\n  name: d-v1.33.4-own.1" + version, "", "d-v1.33.7-k3s1"},
		"spellings of a build":         {"a: d-v1.33.4-k3s1" + version + "b: d-v1.33.4+k3s1" + version, "", "d-v1.33.7-k3s1|d-v1.33.7+k3s1"},
		"UTF-16 LE":                    {"\xff\xfe" + wide + "\x00", "new", "a.yaml has a marker that is ignored, because the file is not UTF-8 text"},
		"UTF-16 BE without a BOM":      {"\x00" + wide, "new", "a.yaml has a marker that is ignored, because the file is not UTF-8 text"},
		"NUL":                          {"a: old" + image + "\x00", "new", "a.yaml has a marker that is ignored, because the file is not UTF-8 text"},
		"CR":                           {"# values\ra: old" + image, "new", "a.yaml has a marker that is ignored, because the file has CR line endings"},
		"an unmarked version":          {"a: v1.33.4" + mark + "\nb: os-v1.33.4.img\nc: v1.33.40 10.1.33.4 # v1.33.4", "", `v1.33.7+k3s1|a.yaml:2 keeps "1.33.4"`},
		"an unmarked value":            {"a: " + name + "b: [old]\nc: older", "new", `d-new|a.yaml:2 keeps "old"`},
		"a value in a marker":          {"a: old" + image + "b: old-1.33 # windlass: old-${minor}", "new", `new|a.yaml:2 keeps "old"`},
		"a value that stays":           {"a: old-1.32 # windlass: ${values.image}-${minor}\nb: old", "old", "old-1.33"},
		"a template with its old name": {template + "d\n---\nmetadata:\n  name: " + name, "new", "new|d-new|a.yaml:2 changes AWSMachineTemplate d"},
		"a name in another document":   {template + "d-old\n---\nmetadata:\n  name: " + name, "new", `new|d-new|a.yaml:4 keeps "old"`},
		"a name in a JSON patch":       {template + "d\n---\npatch: |\n  - path: /metadata/name\n    value: d # windlass: d-${values.image}\n", "new", "new|d-new"},
		"a template with a new name":   {template + name, "new", "new|d-new"},
	} {
		if diff := cmp.Diff(tc.want, plan(tc.content, tc.image)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", title, diff)
		}
	}
}

// FuzzMarkers requires that an accepted edit changes only marked lines, and leaves markers that have the target.
func FuzzMarkers(f *testing.F) {
	for seed := range uint64(10) {
		f.Add(generator{rand.New(rand.NewPCG(seed, 0))}.document(1), "new")
	}
	f.Add("kind: List\nitems:\n- metadata:\n    name: a-v1.2.3 # windlass: a-${version}\n  p: |\n    - K=1 # windlass: K=${values.x0}\n", "1.30")
	f.Add("preKubeadmCommands:\n- K='a' # windlass: K=${values.x0}\n- K=a # windlass: K=\"${values.x0}\"\n", "a b")
	f.Fuzz(func(t *testing.T, content, value string) {
		files, values := []git.File{{Path: "a.yaml", Data: []byte(content)}}, map[string]string{"x0": value}
		markers, errFind := commit.FindMarkers("eu-1", files)
		edits, errFill := commit.FillMarkers(markers, "v1.30.10", values)
		commit.MarkerWarnings(commit.FindUnmarked(files, markers, commit.MarkerTexts(markers...)), edits)
		if len(edits) == 0 || errors.Join(errFind, errFill, commit.CheckClaims(markers), commit.CheckEdits(edits)) != nil {
			return
		}
		edited := commit.ApplyEdits(files, edits)
		before, after := strings.Split(content, "\n"), strings.Split(string(edited[0].Data), "\n")
		for _, e := range edits {
			before[e.Line-1] = after[e.Line-1]
		}
		again, errFind := commit.FindMarkers("eu-1", edited)
		if errFind != nil && (len(after[edits[0].Line-1]) > 2048 || markers[0].Document.Line == 0) {
			return // The line has become too long, or the edit has turned the file into YAML. Neither is silent.
		}
		left, errFill := commit.FillMarkers(again, "v1.30.10", values)
		if err := errors.Join(errFind, errFill); err != nil || len(again) != len(markers) || len(left) > 0 || !slices.Equal(before, after) {
			t.Fatalf("%q became %q, with %d markers and %d edits left: %v", content, edited[0].Data, len(again), len(left), err)
		}
	})
}
