// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package architecture_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	// citedPage is a page as comments name it: docs/development/invariants.md, or README.md.
	citedPage = regexp.MustCompile(`\b(?:docs/[\w/-]+|[A-Z][A-Z-]+)\.md\b`)
	// namedPath matches a file or directory in the guide for contributors.
	namedPath = regexp.MustCompile("`((?:cmd|config|docs|engine|fleet|policy|test)/[\\w./-]+)`")
)

func TestPagesThatCommentsCiteExist(t *testing.T) {
	err := filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir():
			return skipped(file)
		case filepath.Ext(file) != ".go":
			return nil
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		for line := range strings.Lines(string(text)) {
			_, comment, _ := strings.Cut(line, "// ")
			for _, page := range citedPage.FindAllString(comment, -1) {
				exists(t, file, page)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestPathsInContributingExist(t *testing.T) {
	const page = ".github/CONTRIBUTING.md"
	text, err := os.ReadFile(filepath.Join(root, page))
	if err != nil {
		t.Fatal(err)
	}
	for _, named := range namedPath.FindAllStringSubmatch(string(text), -1) {
		exists(t, page, named[1])
	}
}

func exists(t *testing.T, from, path string) {
	t.Helper()
	if _, err := os.Stat(filepath.Join(root, path)); err != nil {
		t.Errorf("%s names %s, which does not exist", strings.TrimPrefix(from, root+"/"), path)
	}
}
