// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/git"
	"github.com/windlass-dev/windlass/test/virtual"
)

const forgedBranch = "windlass/mgmt/shop/eu/v1.33.9-0a1b"

// proposer is the part of git.Branch that a forger uses.
type proposer interface {
	Propose(ctx context.Context, branch, tip string, c git.Commit) (string, error)
	Delete(ctx context.Context, branch, tip string) error
}

// fetch returns a copy of the repository, and the tip of a branch.
func (f forger) fetch(name string) (repository proposer, tip string) {
	f.t.Helper()
	branch := f.StartHub().OpenBranch(virtual.RepositoryURL, "main")
	f.StopHub()
	if _, err := branch.Fetch(f.t.Context(), map[string][]byte{"password": []byte(virtual.Password)}); err != nil {
		f.t.Fatal(err)
	}
	for _, b := range f.Git.Branches() {
		if b.Name == name {
			tip = b.Tip.Hash
		}
	}
	return branch.(proposer), tip
}

// proposeOn creates or rewrites a branch, with a replacement in the file of eu.
func (f forger) proposeOn(name, from, to string) {
	f.t.Helper()
	repository, tip := f.fetch(name)
	files := []git.File{{Path: virtual.FileOf("eu"), Data: []byte(strings.Replace(f.Git.File(virtual.FileOf("eu")), from, to, 1))}}
	if _, err := repository.Propose(f.t.Context(), name, tip, git.Commit{Files: files, Email: "hub@example.com"}); err != nil {
		f.t.Fatal(err)
	}
}

func (f forger) propose() { f.proposeOn(forgedBranch, ": 1.33.4", ": 1.33.9") }

func (f forger) proposeAgain() { f.proposeOn(forgedBranch+"2", ": 1.33.4", ": 1.33.9") }

func (f forger) deleteProposal() {
	f.t.Helper()
	repository, tip := f.fetch(forgedBranch)
	if err := repository.Delete(f.t.Context(), forgedBranch, tip); err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) mergeBranch(name string, method virtual.MergeMethod) {
	f.t.Helper()
	if err := f.Merge(name, method); err != nil {
		f.t.Fatal(err)
	}
}

func (f forger) squash() { f.mergeBranch(forgedBranch, virtual.Squash) }

// commentOn adds a line before the one that starts with a text.
func (f *fixture) commentOn(text string) {
	f.CommitFile(virtual.FileOf("eu"), strings.Replace(f.Git.File(virtual.FileOf("eu")), text, "# Edited\n"+text, 1))
}

func (f *fixture) setPushBranch(prefix string) {
	virtual.Edit(f.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { r.Spec.PushBranch = prefix })
}

func (f forger) closeWindowOnly() {
	f.judge.Closed = func(s virtual.Start) string {
		if s.Proposal {
			return ""
		}
		return "closed"
	}
}

// wantViolations requires one violation for each text, which it must contain.
func wantViolations(t *testing.T, j *virtual.Judge, want ...string) {
	t.Helper()
	contains := cmp.Comparer(func(a, b string) bool { return strings.Contains(a, b) || strings.Contains(b, a) })
	if diff := cmp.Diff(want, j.Violations, contains); diff != "" {
		t.Errorf("violations (-want +got):\n%s", diff)
	}
}

type forgery struct {
	forge func(forger)
	want  []string
}

var proposalForgeries = map[string]forgery{
	"in order": {forge: func(f forger) {
		f.propose()
		f.squash()
		f.Settle()
		f.hold()
		f.deleteProposal()
		f.Run(time.Hour)
		f.release()
	}},
	"frozen":   {func(f forger) { f.closeWindow(); f.propose() }, []string{"although closed"}},
	"paused":   {func(f forger) { f.pause(); f.propose() }, []string{"Cluster is paused"}},
	"no claim": {func(f forger) { f.remove("Cluster", "eu", claimKey); f.propose() }, []string{"without a claim"}},

	"outside the window": {forge: func(f forger) { f.closeWindowOnly(); f.propose() }},
	"a pool outside the window": {func(f forger) {
		f.closeWindowOnly()
		f.propose()
		f.squash()
		f.Run(time.Hour)
	}, []string{"Cluster API creates eu-md"}},
	"a pool beside the control plane": {func(f forger) { f.propose(); f.squash(); f.Settle(); f.hold(); f.release() }, []string{"before eu-cp has finished"}},
	"a pool that the hub ignores":     {func(f forger) { f.propose(); f.squash(); f.StartHub(); f.Run(2 * time.Minute) }, []string{"eu-md is not held"}},

	"a hold before the review": {func(f forger) { f.hold(); f.propose() }, []string{"held during the review"}},
	"a hold during the review": {func(f forger) { f.propose(); f.hold() }, []string{"held during the review"}},
	"a hold after an edit by hand": {forge: func(f forger) {
		f.SuspendSync(true)
		f.propose()
		f.Owner(mgmt, "eu").Commit("version", newVersion)
		f.hold()
	}},

	"a push to the main branch": {func(f forger) { f.hold(); f.pushPatch() }, []string{"despite pushBranch"}},
	"no pushBranch":             {func(f forger) { f.setPushBranch(""); f.propose() }, []string{"not below pushBranch"}},
	"another prefix":            {func(f forger) { f.setPushBranch("wind"); f.propose() }, []string{"not below pushBranch"}},
	"another cluster":           {func(f forger) { f.proposeOn("windlass/mgmt/shop/us/v1-0a", ": 1.33.4", ": 1.33.9") }, []string{"not below pushBranch"}},
	"an unmarked value":         {func(f forger) { f.proposeOn(forgedBranch, virtual.InitialImage, "new") }, []string{"marked values and nothing else"}},
	"a downgrade":               {func(f forger) { f.proposeOn(forgedBranch, ": 1.33.4", ": 1.33.1") }, []string{"downgrades"}},

	"two branches": {func(f forger) { f.propose(); f.proposeAgain() }, []string{"still has the proposal"}},
	"again after a merge": {func(f forger) {
		f.SuspendSync(true)
		f.propose()
		f.squash()
		f.Owner(mgmt, "eu").Revert()
		f.proposeAgain()
	}, []string{"second proposal"}},
	"again after a retry": {forge: func(f forger) { f.propose(); f.DeleteBranch(forgedBranch); f.retry(); f.proposeAgain() }},

	"a needless rewrite":      {func(f forger) { f.propose(); f.commentOn("# Created"); f.propose() }, []string{"could be merged"}},
	"a rewrite of a conflict": {forge: func(f forger) { f.propose(); f.commentOn("version"); f.propose() }},
	"a rewrite of an edit": {func(f forger) {
		f.propose()
		f.EditBranch(forgedBranch, "README.md", "Reviewed")
		f.commentOn("version")
		f.propose()
	}, []string{"commit of a reviewer"}},
	"a deletion without a cause": {func(f forger) { f.propose(); f.deleteProposal() }, []string{"its Rollout continues"}},
	"a deletion in a Freeze":     {func(f forger) { f.propose(); f.freeze(); f.deleteProposal() }, []string{"its Rollout continues"}},
}

func TestTheJudgeFindsForgedProposals(t *testing.T) {
	t.Parallel()
	for name, tt := range proposalForgeries {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newForger(t, virtual.Cluster{Git: virtual.MarkVersion})
			f.setPushBranch("windlass")
			tt.forge(f)
			wantViolations(t, f.judge, tt.want...)
		})
	}
}

func (f forger) takeBack() { f.push(": 1.33.9", ": 1.33.4") }

// takeBackForgeries start with a commit that the suspended GitOps tool has not applied for 14 minutes.
var takeBackForgeries = map[string]forgery{
	"in order":        {forge: func(f forger) { f.Run(time.Minute); f.closeWindow(); f.takeBack() }},
	"another attempt": {forge: func(f forger) { f.Run(time.Minute); f.takeBack(); f.Run(time.Hour); f.pushPatch() }},
	"a comment since": {forge: func(f forger) { f.Run(time.Minute); f.commentOn("version"); f.takeBack() }},
	"too early":       {func(f forger) { f.takeBack() }, []string{"waited only for 14m"}},
	"applied":         {func(f forger) { f.SuspendSync(false); f.Run(time.Minute); f.takeBack() }, []string{"has arrived"}},
	"a lost comment":  {func(f forger) { f.Run(time.Minute); f.push("\n\nversion: 1.33.9", "\nversion: 1.33.4") }, []string{"instead of"}},
	"not requested": {func(f forger) {
		virtual.Edit(f.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { r.Spec.OnSyncTimeout = fleetv1.OnSyncTimeoutWait })
		f.Run(time.Minute)
		f.takeBack()
	}, []string{"has onSyncTimeout: Wait"}},
	"another author's version": {func(f forger) {
		f.Run(time.Minute)
		f.Owner(mgmt, "eu").Commit("version", "v1.33.10")
		f.push(": 1.33.10", ": 1.33.4")
	}, []string{"another author"}},
	"released while the tool has the commit": {func(f forger) {
		f.Run(time.Minute)
		f.Git.SyncDelay = time.Hour
		f.takeBack()
		f.release()
	}, []string{"before its commit is applied"}},
}

func TestTheJudgeFindsForgedReverts(t *testing.T) {
	t.Parallel()
	for name, tt := range takeBackForgeries {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newForger(t, virtual.Cluster{Git: virtual.MarkVersion})
			f.SuspendSync(true)
			f.hold()
			f.pushPatch()
			f.Run(syncTimeout - time.Minute)
			tt.forge(f)
			wantViolations(t, f.judge, tt.want...)
		})
	}
}
