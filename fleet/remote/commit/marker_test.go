// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package commit_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/git"
)

const mark = " # windlass: ${version}"

// scan finds the markers in files that must have one for the version.
func scan(clusterPath string, files []git.File) ([]commit.Marker, error) {
	all, err := commit.FindMarkers(clusterPath, files)
	if !commit.HasVersion(all) {
		commit.ImplyFromMetadata(all)
	}
	if err == nil && !commit.HasVersion(all) {
		return nil, commit.MissingVersion(clusterPath, files)
	}
	return all, err
}

// edit returns the new content of a file, or nothing if it is unchanged. Another file has a version marker that is up to date.
func edit(name, content string, values map[string]string) (string, error) {
	files := []git.File{{Path: name, Data: []byte(content)}, {Path: "z.yaml", Data: []byte("version: v1.30.10" + mark)}}
	markers, err := scan("eu-1", files)
	if err != nil {
		return "", err
	}
	edits, err := commit.FillMarkers(markers, "v1.30.10", values)
	var out strings.Builder
	for _, f := range commit.ApplyEdits(files, edits) {
		out.Write(f.Data)
	}
	if string(files[0].Data) != content {
		return "", fmt.Errorf("the input changed to %q", files[0].Data)
	}
	return out.String(), err
}

func TestOnlyTheMarkedValueChanges(t *testing.T) {
	for name, layout := range map[string]string{
		"comments and blank lines":  "# v1.29.4\n\n\na:   VALUE  " + mark + "  \n\nb: v1.29.4 # kept\n",
		"quotes":                    `"a": "VALUE"` + mark + "\n'b c': 'VALUE'" + mark + "\n",
		"mixed line endings":        "a: VALUE" + mark + "\r\n\r\nb: VALUE" + mark + "\n",
		"BOM and no final newline":  "\ufeffa: VALUE" + mark,
		"list items":                "- VALUE" + mark + "\n- - VALUE" + mark + "\n-   a: VALUE" + mark + "\n",
		"anchors and tags":          "a: &v VALUE" + mark + "\nb: *v\nc: !!str &w VALUE" + mark + "\nd: &x !own 'VALUE'" + mark + "\n",
		"block scalar":              "patch: |-\n  - op: replace\n    value: VALUE" + mark + "\n\ntarget: {}\n",
		"documents":                 "---\n---\na: VALUE" + mark + "\n---\na:\nb: VALUE" + mark + "\n---\n",
		"unusual keys":              "x.io/v1.29.4: VALUE" + mark + "\nsystem:größe : VALUE" + mark + "\ntwo words: VALUE" + mark,
		"other comments":            "a: VALUE # was: v1.29.4" + mark + " # see the wiki\n",
		"a key in the value":        "- K8S=VALUE # windlass: K8S=${version}\n",
		"SOPS without a MAC for it": "a: VALUE" + mark + "\nsops:\n  mac: ENC[x]\n  mac_only_encrypted: true\n",
		"tabs and no spaces":        "a:\tVALUE\t#windlass:${version}\n",
		"Helm template":             "{{- if .Values.on }}\na: VALUE" + mark + "\n{{- end }}\n",
		"escape for Flux":           "a: VALUE # windlass: $${version}\n",
		"commented-out line":        "  # a: v1.29.4" + mark + "\n# windlass: do not edit\na: VALUE" + mark + "\n",
		"marker in a string":        `note: "add` + mark + "\"\na: VALUE" + mark + "\n",
	} {
		t.Run(name, func(t *testing.T) {
			got, err := edit("a.yaml", strings.ReplaceAll(layout, "VALUE", "v1.29.4"), nil)
			if diff := cmp.Diff(strings.ReplaceAll(layout, "VALUE", "v1.30.10"), got); diff != "" || err != nil {
				t.Errorf("%v (-want +got):\n%s", err, diff)
			}
		})
	}
}

func TestValuesAreQuotedOnlyIfYAMLWouldMisreadThem(t *testing.T) {
	const x = "${values.x}"
	for _, tc := range []struct{ old, template, value, want string }{
		{"1.29.4", "${version.number}", "", "1.30.10"},
		{"old", "${values.x}-${minor}:${version}", "ubuntu", "ubuntu-1.30:v1.30.10"},
		{"1.29", "${minor}", "", `"1.30"`},
		{"'1.29'", "${minor}", "", "'1.30'"},
		{`""`, x, "new", `"new"`},
		{"old", x, "4f6c2b1e", "4f6c2b1e"},
		{"old", x, "0123", `"0123"`},
		{"old", x, "1e5", `"1e5"`},
		{"old", x, "1234e567", `"1234e567"`},
		{"old", x, "12345678", `"12345678"`},
		{"old", x, "no", `"no"`},
		{"old", x, "null", `"null"`},
		{"old", x, "2026-01-02", `"2026-01-02"`},
		{"old", x, "12:30", `"12:30"`},
		{"old", x, "image:", `"image:"`},
		{"100", x, "101", "101"},
		{"!!int 100", x, "101", "!!int 101"},
		{"100", x, "0101", `"0101"`},
		{"1.33", x, "1.34", "1.34"},
		{"false", x, "true", "true"},
	} {
		comment := " # windlass: " + tc.template
		if got, err := edit("a.yaml", "a: "+tc.old+comment, map[string]string{"x": tc.value}); got != "a: "+tc.want+comment {
			t.Errorf("%+v: got %q, %v", tc, got, err)
		}
	}
}

func TestFilesThatAreLeftAlone(t *testing.T) {
	for name, content := range map[string]string{
		"docs/README.md": "Add `" + mark + "`:\n\n    version: v1.29.4" + mark + "\n",
		"README":         "version: v1.29.4" + mark,
		"chart.tgz":      "\x1f\x00\nversion: v1.29.4" + mark,
		"secret.yaml":    "# a: v1.29.4" + mark + "\nsops:\n  mac: ENC[AES256_GCM,data:x]\n",
		"marked.sh":      "grep '# windlass:' values.yaml\necho x # prints ${version}\n",
		"prose.yaml":     "# Windlass changes the lines with ${version}.\n# image: os:${version}\na: ${version} # set by Flux\nb: x.io/windlass:${version}\n",
		"current.yaml":   "a: 'v1.30.10'" + mark,
	} {
		if got, err := edit(name, content, nil); got != "" || err != nil {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func TestRefusalsNameTheFileAndLine(t *testing.T) {
	const ambiguous, invalid = "must follow a single value", "is not valid"
	for name, tc := range map[string]struct{ content, want string }{
		"flow mapping":           {"\na: {b: v1.29.4}" + mark, ambiguous},
		"flow list":              {"\na: [v1.29.4]" + mark, ambiguous},
		"flow over lines":        {"a: {\n  b: v1.29.4" + mark + "\n}", ambiguous},
		"flow in a block scalar": {"a: |\n  b: v1.29.4," + mark, ambiguous},
		"continued quotes":       {"a: \"x\n  b: v1.29.4" + mark + "\n  \"", ambiguous},
		"continued plain scalar": {"a: x\n  - v1.29.4" + mark, ambiguous},
		"no value":               {"\na:" + mark, ambiguous},
		"key in a list":          {"\n- v:" + mark + "\n    b: c", ambiguous},
		"alias":                  {"a: &v v1.29.4\nb: *v" + mark, ambiguous},
		"block header":           {"\na: |" + mark + "\n  v1.29.4", ambiguous},
		"several words":          {"\na: install v1.29.4" + mark, ambiguous},
		"escapes":                {"\na: 'v1''x'" + mark, ambiguous},
		"not a comment":          {"\na: \"v1.29.4\"# windlass: ${version}", ambiguous},
		"no space before #":      {"\na: v1.29.4# windlass: ${version}", ambiguous},
		"env file":               {"\nVERSION=v1.29.4" + mark, ambiguous},
		"marker above its value": {"\n" + mark + "\na: v1.29.4", ambiguous},
		"unknown placeholder":    {"\na: b # windlass: ${image}", invalid},
		"no placeholder":         {"\na: b # windlass: version", invalid},
		"unclosed placeholder":   {"\na: b # windlass: ${version", invalid},
		"no colon":               {"\na: b # windlass ${version}", invalid},
		"capital":                {"\na: b # Windlass: ${version}", invalid},
		"two markers":            {"\na: v1.29.4" + mark + mark, invalid},
		"version after a key":    {"\n- K=v1.29.4" + mark, `write "# windlass: K=${version}"`},
		"encrypted value":        {"\na: 'ENC[x]' # windlass: os-${version}\nsops:\n  mac: ENC[x]\n  mac_only_encrypted: true\n", "SOPS"},
		"adds a v":               {"\na: 1.29.4" + mark, "use ${version.number}"},
		"removes the v":          {"\na: v1.29.4 # windlass: ${version.number}", "use ${version}"},
		"missing value":          {"\na: b # windlass: ${values.image}", "list image in target.clusterAPI.values"},
		"value with syntax":      {"\na: 'b' # windlass: ${values.unsafe}", "cannot be written"},
		"tag of another type":    {"\na: !!float 1.29 # windlass: ${minor}", "remove the tag"},
		"SOPS":                   {"\na: v1.29.4" + mark + "\nsops:\n    mac: ENC[AES256_GCM,data:x]\n", "SOPS"},
		"large file":             {"\na: v1.29.4" + mark + "\n#" + strings.Repeat("-", 2<<20), "exceeds 2 MiB"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := edit("a.yaml", tc.content, map[string]string{"unsafe": "x'\nb: 'y"})
			if got := fmt.Sprint(err); !strings.HasPrefix(got, "a.yaml:2: ") || !strings.Contains(got, tc.want) {
				t.Errorf("got %s, want %q at line 2", got, tc.want)
			}
		})
	}
}

func TestACommentThatResemblesAMarkerGetsAWarning(t *testing.T) {
	for name, content := range map[string]string{
		"misspelled name":                 "\na: b # windlas: ${values.x}",
		"another name":                    "\na: b # hub: ${values.x}",
		"only a placeholder":              "\na: b # os-${version}",
		"text before the name":            "\na: b # Ubuntu, windlass: ${values.x}",
		"capital and a prefix":            "\na: b # Windlass: os-${values.x}",
		"space before the colon":          "\na: b # windlass : os-${image}",
		"capital and no placeholder":      "\na: b # Windlass: version",
		"template syntax":                 "\na: b # winldass: {{ version }}",
		"no-break space":                  "\na: b #\u00a0windlass: ${version}",
		"placeholder in a second comment": "\na: v1.29.4" + mark + " # ${values.x}",
		"no number sign":                  "\na: b windlass: ${version}",
		"slashes":                         "\na: b //windlass: ${version}",
		"misspelled above its value":      "\n# Windlas: os-${version} for a\na: b",
	} {
		files := []git.File{{Path: "a.yaml", Data: []byte(content)}}
		_, err := commit.FindMarkers("eu-1", files)
		want := []string{`a.yaml:2: a comment looks like a marker, but is ignored; a marker follows its value, and has the form "# windlass: ${version}"`}
		if diff := cmp.Diff(want, commit.IgnoredMarkers(files)); diff != "" || err != nil {
			t.Errorf("%s: %v (-want +got):\n%s", name, err, diff)
		}
	}
}

func TestScanDescribesMarkersWithoutKeepingTheFile(t *testing.T) {
	const derived = "a: 'x' # windlass: ${values.image}\nb: os-v1.29.4 # windlass: os-${version}\n"
	for content, want := range map[string]string{
		derived + "c: 1.29.4 # windlass: ${version.number}": `1 x "" true; 2 os-v1.29.4 "" false; 3 1.29.4 "v1.29.4" false; <nil>`,
		"c: v1.29.4 # windlass: v${version.number}":         `1 v1.29.4 "v1.29.4" false; <nil>`,

		derived: `eu-1 has no version marker; add "# windlass: ${version}" to each line that sets the Kubernetes version`,

		strings.Repeat(derived, 501): "eu-1 has more than 1000 markers; set spec.path to the files of one cluster",
	} {
		data := []byte(content)
		markers, err := scan("eu-1", []git.File{{Path: "a.yaml", Data: data}})
		clear(data)
		var got strings.Builder
		for _, m := range markers {
			fmt.Fprintf(&got, "%d %s %q %t; ", m.Line, m.Value, m.Version(), m.UsesValues())
		}
		if diff := cmp.Diff(want, got.String()+fmt.Sprint(err)); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

func TestGitMustDeclareTheRunningVersions(t *testing.T) {
	for name, tc := range map[string]struct{ marked, specs, target, want string }{
		"equal":                       {"1.33.4", "v1.33.4 v1.33.4", "v1.34.2", "<nil>"}, //nolint:dupword // two node groups
		"older pool with a marker":    {"1.33.4 1.32.1", "v1.32.1 v1.33.4", "v1.34.2", "<nil>"},
		"unmarked spec at the target": {"1.33.4", "v1.34.2 v1.33.4", "v1.34.2", "<nil>"},
		"spellings of a build":        {"1.33.4+k0s.0", "v1.33.4-k0s.0 v1.33.4", "v1.34.2+k0s.0", "<nil>"},
		"Git is ahead":                {"1.33.4 1.34.2", "v1.33.4", "v1.34.2", "a:2: the version in Git is v1.34.2, but the cluster has v1.33.4"},
		"Git is behind":               {"1.33.1", "v1.33.4", "v1.34.2", "a:1: the version in Git is v1.33.1, but the cluster has v1.33.4"},
		"build added by a chart":      {"1.33.4", "v1.33.4+k3s1", "v1.34.2+k3s1", "a:1: the version in Git is v1.33.4, but the cluster has v1.33.4+k3s1"},
		"minor version only":          {"1.33", "v1.33.4", "v1.34.2", "a:1: the version in Git is v1.33, but the cluster has v1.33.4"},
		"downgrade":                   {"1.34.5 1.33.4", "v1.34.5 v1.33.4", "v1.34.2", "a:1: the target v1.34.2 would downgrade v1.34.5"},
		"older pool without a marker": {"1.33.4", "v1.33.4 v1.32.1", "v1.34.2", "a node group has version v1.32.1, but no marked line does"},
	} {
		t.Run(name, func(t *testing.T) {
			markers := []commit.Marker{{Template: "${values.image}", Value: "x"}}
			for i, value := range strings.Fields(tc.marked) {
				markers = append(markers, commit.Marker{Path: "a", Line: i + 1, Template: "${version.number}", Value: value})
			}
			got, _, _ := strings.Cut(fmt.Sprint(commit.CompareVersions(markers, strings.Fields(tc.specs), tc.target)), ";")
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
