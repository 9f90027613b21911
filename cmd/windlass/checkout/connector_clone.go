// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package checkout

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing/format/config"
)

// clone is what the .git directory of a working tree shows. Git itself is not run.
type clone struct {
	// remotes have no credentials.
	remotes []string
	// branch is checked out, and defaultBranch is HEAD of a remote. Each may be unknown.
	branch, defaultBranch string
	// common is the directory with the refs, which worktrees share.
	common string
}

func openClone(dir string) (clone, error) {
	gitDir, err := findGitDir(dir)
	if err != nil {
		return clone{}, err
	}
	c := clone{branch: after(gitDir, "HEAD", "ref: refs/heads/"), common: resolve(gitDir, after(gitDir, "commondir", ""))}
	data, err := os.ReadFile(filepath.Join(c.common, "config"))
	if err != nil {
		return c, fmt.Errorf("--checkout %q: %w", dir, err)
	}
	settings := config.New()
	if config.NewDecoder(bytes.NewReader(data)).Decode(settings) != nil { // The error may quote a URL.
		return c, fmt.Errorf("--checkout %q: its Git configuration cannot be parsed; check it with git config --list", dir)
	}
	for _, remote := range settings.Section("remote").Subsections {
		if address := cleanURL(remote.Option("url")); address != "" {
			c.remotes = append(c.remotes, address)
		}
		refs := "refs/remotes/" + remote.Name + "/"
		if c.defaultBranch == "" || remote.Name == "origin" {
			c.defaultBranch = after(c.common, refs+"HEAD", "ref: "+refs)
		}
	}
	if len(c.remotes) == 0 {
		return c, fmt.Errorf("--checkout %q has no remote with a URL; specify a clone of the repository that Flux or Argo CD applies", dir)
	}
	return c, nil
}

// findGitDir accepts only the root of a working tree, because the paths of the tools start there.
func findGitDir(dir string) (string, error) {
	given, err := filepath.Abs(dir)
	if info, statErr := os.Stat(given); err != nil || statErr != nil || !info.IsDir() {
		return "", fmt.Errorf("--checkout %q is not a directory; specify the root of a clone", dir)
	}
	for root := given; ; root = filepath.Dir(root) {
		info, err := os.Stat(filepath.Join(root, ".git"))
		switch {
		case err != nil && root == filepath.Dir(root):
			return "", fmt.Errorf("--checkout %q is not a Git clone; specify the root of a clone of the repository that Flux or Argo CD applies", dir)
		case err != nil:
		case root != given:
			return "", fmt.Errorf("--checkout %q is a subdirectory of a clone; specify its root, %s", dir, root)
		case info.IsDir():
			return filepath.Join(root, ".git"), nil
		default:
			return resolve(root, after(root, ".git", "gitdir: ")), nil
		}
	}
}

// after returns the content of a small file after a prefix; empty if the file is missing or starts otherwise.
func after(dir, name, prefix string) string {
	data, _ := os.ReadFile(filepath.Join(dir, name))
	if rest, found := strings.CutPrefix(strings.TrimSpace(string(data)), prefix); found {
		return rest
	}
	return ""
}

func resolve(base, path string) string {
	if filepath.IsAbs(path) {
		return path
	}
	return filepath.Join(base, path)
}

// remoteFor returns the remote that is the same repository as a URL; empty if there is none.
func (c clone) remoteFor(url string) string {
	if i := slices.IndexFunc(c.remotes, func(remote string) bool { return sameRepository(remote, url) }); i >= 0 {
		return c.remotes[i]
	}
	return ""
}

// hasTag is needed because the revision of an Application does not show whether it is a branch.
func (c clone) hasTag(name string) bool {
	ref := "refs/tags/" + name
	return after(c.common, ref, "") != "" || slices.Contains(strings.Fields(after(c.common, "packed-refs", "")), ref)
}
