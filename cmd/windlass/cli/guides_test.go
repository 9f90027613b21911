// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

// The clusters in the guides run guideVersion.
const (
	guideVersion = "v1.36.4"
	guidePatch   = "v1.36.9"
)

// codeBlocks returns the blocks of a page that have a language, which may be empty.
func codeBlocks(t *testing.T, name, language string) (blocks []string) {
	t.Helper()
	for _, match := range regexp.MustCompile("(?s)\n\n```"+language+"\n(.*?)```").FindAllStringSubmatch(page(t, name), -1) {
		blocks = append(blocks, match[1])
	}
	if len(blocks) == 0 {
		t.Fatalf("%s has no block with the language %q", name, language)
	}
	return blocks
}

// wantExcerpts checks that each text block of a page is part of some output.
func wantExcerpts(t *testing.T, name, output string) {
	t.Helper()
	for _, excerpt := range codeBlocks(t, name, "text") {
		if !strings.Contains(output, excerpt) {
			t.Errorf("%s shows what no command has printed:\n%s", name, excerpt)
		}
	}
}

// goldenOutput returns output that other tests keep current.
func goldenOutput(t *testing.T, files ...string) string {
	t.Helper()
	var all strings.Builder
	for _, file := range files {
		all.WriteString(page(t, "cmd/windlass/cli/testdata/"+file))
	}
	return all.String()
}

// wantDraft checks that the first YAML block of a page has the objects of a draft.
func wantDraft(t *testing.T, name, draft string) {
	t.Helper()
	objects := func(text string) (all []string) {
		for document := range strings.SplitSeq(text, "\n---\n") {
			object, err := yaml.YAMLToJSON([]byte(document))
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, string(object))
		}
		return all
	}
	if diff := cmp.Diff(objects(draft), objects(codeBlocks(t, name, "yaml")[0])); diff != "" {
		t.Errorf("%s (-draft +page):\n%s", name, diff)
	}
}
