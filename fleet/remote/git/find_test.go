// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"strings"
	"testing"
)

const trailer = "Windlass-Upgrade: 1"

// bury adds commits whose messages only resemble the trailer.
func (f *fixture) bury(commits int) {
	commit := "commit refs/heads/main\ncommitter A <a@example.com> now\ndata <<END\nOther\n\n" + trailer + "0\n> " + trailer + "\nEND\n"
	_, err := f.Run(commit+"from "+f.Head()+"\n"+strings.Repeat(commit, commits-1), "fast-import", "--date-format=now")
	must(f.t, err)
}

func (f *fixture) upgrade() string {
	return f.Commit("Upgrade\n\n"+trailer, map[string]string{valuesFile: f.Head()})
}

func TestFindOnAFreshCopy(t *testing.T) {
	buried := func(commits int) func(*fixture) (string, string) {
		return func(f *fixture) (string, string) {
			defer f.bury(commits)
			return f.Head(), f.upgrade()
		}
	}
	for name, arrange := range map[string]func(f *fixture) (base, want string){
		"nothing after the base": func(f *fixture) (string, string) { return f.upgrade(), "" },
		"the head":               func(f *fixture) (string, string) { return f.Head(), f.upgrade() },
		"below one commit":       buried(1),
		"at the limit":           buried(maxDepth - 1),
		"beyond the limit": func(f *fixture) (string, string) {
			base, _ := buried(maxDepth)(f)
			return base, ""
		},
		"a server with filters": func(f *fixture) (string, string) {
			f.Git("config", "uploadpack.allowFilter", "true")
			return buried(20)(f)
		},
		"the second parent of a merge": func(f *fixture) (string, string) {
			base, ours := f.Head(), f.upgrade()
			f.reset(f.detached("Merge", f.detached("Local", base), ours))
			return base, ours
		},
		"a merge that leads to an earlier attempt": func(f *fixture) (string, string) {
			_, earlier := buried(30)(f)
			base := f.Head()
			f.reset(f.detached("Merge", base, f.detached("Feature", earlier)))
			return base, ""
		},
		"rewritten history": func(f *fixture) (string, string) {
			_, ours := buried(3)(f)
			return strings.Repeat("1", 40), ours
		},
	} {
		t.Run(name, func(t *testing.T) {
			overBothTransports(t, func(t *testing.T, f *fixture) {
				base, want := arrange(f)
				f.fetch()
				got, err := f.branch.Find(t.Context(), base, trailer)
				must(t, err)
				equal(t, want, got)
			})
		})
	}
}

func TestFindWhileTheBranchChanges(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		base, ours := f.Head(), f.upgrade()
		f.bury(3)
		f.fetch()
		f.bury(15)
		got, err := f.branch.Find(t.Context(), base, trailer)
		must(t, err)
		equal(t, ours, got)

		f.reset(f.detached("Rewrite"))
		_, err = f.branch.Find(t.Context(), base, trailer)
		wantResult(t, "moved", err)

		f.SetDown(true)
		_, err = f.branch.Find(t.Context(), base, trailer)
		wantResult(t, "failed: unreachable", err)
	})
}
