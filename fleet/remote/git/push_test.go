// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
)

func TestPushChangesOnlyTheContentOfItsFiles(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.Import("Add modes", "M 100755 inline clusters/run\ndata 1\nx\nM 120000 inline clusters/link\ndata 4\neu-1\nM 160000 "+
			strings.Repeat("1", 40)+" clusters/module\n")
		base := f.fetch()
		for _, path := range []string{"clusters", "clusters/link", "clusters/link/values.yaml", "clusters/module", "clusters/run/x", "new", "../x"} {
			_, err := f.branch.Push(t.Context(), change("new", path))
			wantResult(t, "refused: not a regular file", err)
		}
		hash, err := f.branch.Push(t.Context(), change("new\r\n", valuesFile, "clusters/run"))
		must(t, err)
		equal(t, hash+" "+base+" Windlass hub@example.com 1800000000 Upgrade Windlass-Upgrade: 1",
			f.Git("log", "-1", "--format=%H %P %an %ce %ct %s %(trailers)"))
		equal(t, "1\t1\t"+valuesFile+"\n1\t1\tclusters/run", f.Git("diff", "--numstat", "--summary", base, hash))
		equal(t, "new\r\n", f.Read(valuesFile))
		equal(t, "", f.Git("fsck", "--unreachable"))

		held := len(f.branch.objects)
		_, err = f.branch.Push(t.Context(), change("newer", valuesFile, "clusters/run"))
		must(t, err)
		equal(t, hash, f.Git("rev-parse", "main^"))
		equal(t, held, len(f.branch.objects))
	})
}

func TestPushNeverOverwritesAnotherChange(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		for _, name := range []string{"commit", "rewind", "force-push"} {
			for _, duringPush := range []bool{false, true} {
				previous := f.Head()
				f.Commit("Edit", map[string]string{valuesFile: fmt.Sprint(name, duringPush)})
				theirs := map[string]string{"commit": f.detached(name, f.fetch()), "rewind": previous, "force-push": f.detached(name)}[name]
				if duringPush {
					f.Hook("update", "git update-ref refs/heads/main "+theirs)
				} else {
					f.reset(theirs)
				}
				wantResult(t, "moved", f.tryPush("new"))
				equal(t, theirs, f.fetch())
				f.Hook("update", "")
				must(t, f.tryPush("retried"))
				equal(t, theirs, f.Git("rev-parse", "main^"))
			}
		}
		f.Git("update-ref", "-d", "refs/heads/main")
		wantResult(t, "refused: the branch main does not exist", f.tryPush("new"))
		equal(t, "", f.Git("for-each-ref"))
	})
}

func TestCompetingCopiesEachCommitOnce(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.Git("config", "core.filesRefLockTimeout", "-1")
		var writers sync.WaitGroup
		for i := range 4 {
			own := &fixture{t: t, endpoint: f.endpoint, branch: open(f.endpoint)}
			writers.Go(func() {
				err := ErrMoved
				for errors.Is(err, ErrMoved) {
					if err = own.tryFetch(); err == nil {
						err = own.tryPush(fmt.Sprint(i))
					}
				}
				wantResult(t, "ok", err)
			})
		}
		writers.Wait()
		equal(t, "5", f.Git("rev-list", "--count", "main"))
	})
}

func TestProtectedBranchIsRefusedWithASafeMessage(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.endpoint = f.endpoint.With("password", string(f.HTTPS.Secret["password"]))
		base := f.fetch()
		f.Protect(fmt.Sprintf("==========\n\x1b[31mmain is\a protected\x1b[0m\r\n\u202e\xff%s %s", f.endpoint.Secret["password"],
			strings.Repeat("x", 100_000)))
		err := f.tryPush("new")
		wantResult(t, "refused: the push to main was rejected (pre-receive hook declined); the server reports: main is protected *** xx", err)
		equal(t, maxErrorBytes, len(fmt.Sprint(err)))
		equal(t, base, f.Head())
		files, err := f.branch.Read(valuesFile)
		must(t, err)
		equal(t, change("old", valuesFile).Files, files)
		f.Unprotect()
		must(t, f.tryPush("new"))
	})
}

func TestPushWithoutAResponseHasAnUnknownResult(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		base := f.fetch()
		f.Hook("reference-transaction", `if [ "$1" = committed ]; then kill -9 $PPID; fi`)
		wantResult(t, "failed: did not confirm", f.tryPush("new"))
		equal(t, "new", f.Read(valuesFile))
		wantResult(t, "ok", f.tryPush("new"))
		equal(t, base, f.Git("rev-parse", "main^"))
	})
}
