// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/go-git/go-git/v5/plumbing"
)

func TestBranchAndCheckoutReadTheSameFiles(t *testing.T) {
	f, dir := newFixture(t, "https"), t.TempDir()
	_, err := f.branch.Read(".")
	wantResult(t, "failed: not been fetched", err)
	f.Import("Add links", "M 120000 inline clusters/link\ndata 4\neu-1\nM 120000 inline clusters/eu-1/up\ndata 12\n../eu-1.yaml\nM 160000 "+
		strings.Repeat("1", 40)+" clusters/module\n")
	f.fetch()
	f.Git("--work-tree="+dir, "checkout", "main", "--", ".")
	for _, name := range []string{".git", "clusters/module/.git", "clusters/module/values.yaml"} {
		must(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	own := change("old", valuesFile).Files
	for path, tc := range map[string]struct {
		want  string
		files []File
	}{
		valuesFile:                    {"ok", own},
		"./clusters//eu-1/":           {"ok", own},
		".":                           {"ok", append(change("other", "clusters/eu-1.yaml").Files, own...)},
		"clusters/eu":                 {"refused: does not exist", nil},
		valuesFile + "/x":             {"refused: does not exist", nil},
		"clusters/eu-1/up":            {"refused: symbolic link", nil},
		"clusters/link/values.yaml":   {"refused: clusters/link is a symbolic link", nil},
		"clusters/module/values.yaml": {"refused: submodule", nil},
		"clusters/../..":              {"refused: not inside", nil},
		"/clusters":                   {"refused: not inside", nil},
		".git":                        {"refused: not inside", nil},
		"":                            {"refused: not inside", nil},
	} {
		t.Run(path, func(t *testing.T) {
			files, err := f.branch.Read(path)
			wantResult(t, tc.want, err)
			equal(t, tc.files, files)
			files, err = ReadCheckout(dir, path)
			wantResult(t, tc.want, err)
			equal(t, tc.files, files)
		})
	}
}

func TestTreesThatRepeatAnObjectAreBounded(t *testing.T) {
	for want, tc := range map[string]struct{ depth, size int }{"20000 files": {40, 1}, "32 MiB": {6, 1 << 20}, "1024 bytes": {600, 1}} {
		all := objects{}
		hash, mode := all.add(plumbing.BlobObject, make([]byte, tc.size)), "100644"
		for range tc.depth {
			hash, mode = all.add(plumbing.TreeObject, fmt.Appendf(nil, "%s a\x00%s%[1]s b\x00%s", mode, hash[:])), "40000"
		}
		head := all.add(plumbing.CommitObject, fmt.Appendf(nil, "tree %s\n\n", hash))
		kept, err := all.snapshot(head, nil, defaultLimits())
		must(t, err)
		_, err = (&remoteBranch{head: head, objects: kept}).Read(".")
		wantResult(t, "refused: "+want, err)
	}
}
