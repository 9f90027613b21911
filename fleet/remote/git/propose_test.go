// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/windlass-dev/windlass/test/gitserver"
)

const (
	prefix   = "windlass"
	proposal = prefix + "/mgmt/shop/eu-1/v1.36.7-0a1b2c"
)

func (f *fixture) propose(tip, content string) string {
	f.t.Helper()
	hash, err := f.branch.Propose(f.t.Context(), proposal, tip, change(content, valuesFile))
	must(f.t, err)
	return hash
}

func (f *fixture) tryPropose(branch, tip string) error {
	_, err := f.branch.Propose(f.t.Context(), branch, tip, change("new", valuesFile))
	return err
}

// remoteTip is empty if the server lacks the proposal.
func (f *fixture) remoteTip() string {
	return f.Git("for-each-ref", "--format=%(objectname)", branchRefs+proposal)
}

func TestAProposalNeedsNoAccessToTheMainBranch(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.ProtectBranch("main requires a review")
		base := f.fetch()
		wantResult(t, "refused: main requires a review", f.tryPush("new"))

		first := f.propose("", "new")
		equal(t, first+" "+base, f.Git("log", "-1", "--format=%H %P", proposal))
		equal(t, "new", f.Files(proposal)[valuesFile])
		equal(t, map[string]string{proposal: first}, f.branch.Tips(prefix))
		equal(t, base, f.Head())
		f.wantSameFiles()

		f.Commit("Edit", map[string]string{"other": "1"})
		base = f.fetch()
		f.Commit("Edit after the fetch", map[string]string{"other": "2"})
		second := f.propose(first, "newer")
		equal(t, second+" "+base, f.Git("log", "-1", "--format=%H %P", proposal))
		equal(t, map[string]string{proposal: second}, f.branch.Tips(prefix))

		must(t, f.branch.Delete(t.Context(), proposal, second))
		equal(t, "", f.remoteTip())
		equal(t, map[string]string{}, f.branch.Tips(prefix))
		pushes := f.Pushes()
		must(t, f.branch.Delete(t.Context(), proposal, second))
		must(t, f.branch.Delete(t.Context(), proposal, ""))
		equal(t, pushes, f.Pushes())
	})
}

func TestAProposalNeverOverwritesAnotherChange(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		base := f.fetch()
		ours, theirs := f.detached("ours", base), f.detached("theirs", base)
		create := func() error { return f.tryPropose(proposal, "") }
		replace := func() error { return f.tryPropose(proposal, ours) }
		remove := func() error { return f.branch.Delete(t.Context(), proposal, ours) }
		setTip := func(tip string) []string {
			if tip == "" {
				return []string{"update-ref", "-d", branchRefs + proposal}
			}
			return []string{"update-ref", branchRefs + proposal, tip}
		}
		for name, tc := range map[string]struct {
			request       func() error
			before, after string
			want          string
		}{
			"create an existing branch": {create, "", theirs, "moved"},
			"update an edited branch":   {replace, ours, theirs, "moved"},
			"update a deleted branch":   {replace, ours, "", "moved"},
			"delete an edited branch":   {remove, ours, theirs, "moved"},
			"delete a deleted branch":   {remove, ours, "", "ok"},
		} {
			for _, duringPush := range []bool{false, true} {
				t.Run(fmt.Sprint(name, ", during the push: ", duringPush), func(t *testing.T) {
					f.Hook("update", "git "+strings.Join(setTip(tc.after), " "))
					if duringPush {
						f.Git(setTip(tc.before)...)
					} else {
						f.Git(setTip(tc.after)...)
					}
					wantResult(t, tc.want, tc.request())
					equal(t, tc.after, f.remoteTip())
				})
			}
		}
	})
}

func TestAProposalWithoutAResponseHasAnUnknownResult(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.fetch()
		// A deletion first commits a transaction for the packed references.
		f.Hook("reference-transaction", `if [ "$1" = committed ] && [ ! -e `+branchRefs+proposal+`.lock ]; then kill -9 $PPID; fi`)
		wantResult(t, "failed: did not confirm", f.tryPropose(proposal, ""))
		equal(t, map[string]string{}, f.branch.Tips(prefix))
		pushed := f.remoteTip()
		f.fetch()
		equal(t, map[string]string{proposal: pushed}, f.branch.Tips(prefix))
		equal(t, pushed, f.propose("", "new"))

		wantResult(t, "failed: did not confirm", f.branch.Delete(t.Context(), proposal, pushed))
		equal(t, map[string]string{proposal: pushed}, f.branch.Tips(prefix))
		must(t, f.branch.Delete(t.Context(), proposal, pushed))
		equal(t, "", f.remoteTip())
		equal(t, 2, f.Pushes())
	})
}

func TestRejectedProposalsAndDeletionsQuoteTheServer(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.fetch()
		tip := f.propose("", "first")
		f.Protect("no bots")
		wantResult(t, "refused: the push to "+proposal+" was rejected (pre-receive hook declined); the server reports: no bots", f.tryPropose(proposal, tip))
		wantResult(t, "refused: the deletion of "+proposal+" was rejected (pre-receive hook declined)", f.branch.Delete(t.Context(), proposal, tip))
		equal(t, map[string]string{proposal: tip}, f.branch.Tips(prefix))
		equal(t, tip, f.remoteTip())
	})
}

func TestNamesOfProposals(t *testing.T) {
	const reason = ", because Git allows no branch below another; delete or rename it, or change spec.pushBranch"
	for name, tc := range map[string]struct{ existing, branch, tip, want, wantPrefix string }{
		"similar name":    {prefix + "-old", proposal, "", "ok", "ok"},
		"dash":            {"other", prefix + "/-a", "", "ok", "ok"},
		"the prefix":      {prefix, proposal, "", "refused: branch windlass prevents the branch " + proposal + reason, "refused: below windlass/" + reason},
		"a parent":        {prefix + "/mgmt", proposal, "", "refused: the existing branch windlass/mgmt prevents", "ok"},
		"a child":         {proposal + "/fix", proposal, "", "refused: the existing branch " + proposal + "/fix prevents", "ok"},
		"the main branch": {"other", "main", "", "refused: is spec.branch", "ok"},
		"lock file":       {"other", "a.lock/b", "", `refused: "a.lock/b" is not a valid name`, "ok"},
		"line break":      {"other", "a/b\nc", "", "refused: is not a valid name", "ok"},
		"malformed tip":   {"other", proposal, "x", "moved", "ok"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, "https")
			f.Git("branch", tc.existing, "main")
			f.fetch()
			wantResult(t, tc.wantPrefix, f.branch.CheckPrefix(prefix))
			wantResult(t, tc.want, f.tryPropose(tc.branch, tc.tip))
			equal(t, tc.want == "ok", f.Pushes() > 0)
		})
	}
}

func TestTheMainBranchIsNeverDeleted(t *testing.T) {
	f := newFixture(t, "https")
	wantResult(t, "failed: has not been fetched", f.branch.Delete(t.Context(), proposal, f.Head()))
	wantResult(t, "refused: is spec.branch", f.branch.Delete(t.Context(), "main", f.fetch()))
}

// advertise serves only lists of references, one after another. The last one is repeated.
func (f *fixture) advertise(lists ...[]string) {
	var requests atomic.Int64
	f.branch.url = gitserver.Serve(f.t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			http.Error(w, "unexpected request", http.StatusBadRequest)
			return
		}
		w.Header().Set("Content-Type", "application/x-"+r.FormValue("service")+"-advertisement")
		for _, line := range lists[min(int(requests.Add(1)), len(lists))-1] {
			_, _ = fmt.Fprintf(w, "%04x%s", len(line)+4, line)
		}
		_, _ = io.WriteString(w, "0000")
	}).URL
}

func mainAt(hash string) string {
	return hash + " refs/heads/main\x00report-status side-band-64k shallow"
}

func TestAServerThatCannotDeleteIsNotAskedTo(t *testing.T) {
	f := newFixture(t, "https")
	head := f.fetch()
	f.advertise([]string{mainAt(head), head + " " + branchRefs + proposal})
	wantResult(t, "refused: lacks the Git capability delete-refs; delete the branch "+proposal, f.branch.Delete(t.Context(), proposal, head))
}

func TestTipsAreNoNewerThanTheHead(t *testing.T) {
	f := newFixture(t, "https")
	base := f.fetch()
	tip := f.propose("", "new")
	// The first list has lost the proposal, but predates its merge, which then cannot be downloaded.
	f.advertise([]string{mainAt(base)}, []string{mainAt(tip)})
	wantResult(t, "refused: unexpected request", f.tryFetch())
	equal(t, map[string]string{proposal: tip}, f.branch.Tips(prefix))

	f.branch.url = f.endpoint.URL
	f.reset(tip)
	f.Git("branch", "-D", proposal)
	f.fetch()
	equal(t, map[string]string{}, f.branch.Tips(prefix))
}

func TestOnlyBranchesAreKeptOfManyReferences(t *testing.T) {
	f := newFixture(t, "ssh")
	head := f.Head()
	var refs strings.Builder
	for pattern, n := range map[string]int{"heads/feature/%d": 2000, "pull/%d/head": 50_000, "tags/windlass/%d": 10_000} {
		for i := range n {
			fmt.Fprintf(&refs, "%s refs/"+pattern+"\n", head, i)
		}
	}
	must(t, os.WriteFile(filepath.Join(f.Dir, "packed-refs"), []byte(refs.String()), 0o600))
	f.fetch()
	tip := f.propose("", "new")
	f.fetch()
	equal(t, map[string]string{proposal: tip}, f.branch.Tips(prefix))

	liveBytes := func() int {
		var memory runtime.MemStats
		runtime.GC()
		runtime.GC() // The first only moves the content of pools.
		runtime.ReadMemStats(&memory)
		return int(memory.HeapAlloc)
	}
	with := liveBytes()
	f.branch = nil
	if held := with - liveBytes(); held > 1<<20 {
		t.Errorf("the copy holds %d bytes, want at most 1 MiB", held)
	}
	runtime.KeepAlive(f)
}
