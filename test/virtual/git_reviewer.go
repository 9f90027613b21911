// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// MergeMethod is how a reviewer brings a proposal to the main branch.
type MergeMethod string

const (
	// MergeCommit adds a commit with two parents.
	MergeCommit MergeMethod = "merge"
	// Squash adds a commit without the message of Windlass.
	Squash MergeMethod = "squash"
	// Rebase keeps the message, and also the hash if the main branch has not moved.
	Rebase MergeMethod = "rebase"
	// ByHand copies the values that the proposal changes, and thus has no conflicts.
	ByHand MergeMethod = "by hand"
)

// MergeMethods are all of them.
var MergeMethods = []MergeMethod{MergeCommit, Squash, Rebase, ByHand}

// ErrConflict means that Git cannot merge a branch.
var ErrConflict = errors.New("merge conflict")

// ProposalOf returns the newest branch of a cluster.
func (g *Git) ProposalOf(cluster string) (newest GitBranch, found bool) {
	for _, b := range g.Branches() {
		if b.Cluster == cluster && !b.CreatedAt.Before(newest.CreatedAt) {
			newest, found = b, true
		}
	}
	return newest, found
}

// Merge brings the changes of a branch to the main branch. The branch stays.
func (e *Env) Merge(name string, method MergeMethod) error {
	b, found := e.Git.branches[name]
	if !found {
		return fmt.Errorf("there is no branch %q", name)
	}
	merge := mergeLines
	if method == ByHand {
		merge = copyValues
	}
	head := e.Git.head()
	change := git.Commit{Message: fmt.Sprintf("Upgrade %s (%s)", b.Cluster, method)}
	for _, path := range slices.Sorted(maps.Keys(b.Tip.files)) {
		if b.File(path) == b.base.files[path] {
			continue
		}
		merged, clean := merge(b.base.files[path], head.files[path], b.File(path))
		if !clean {
			return fmt.Errorf("%w in %s", ErrConflict, path)
		}
		change.Files = append(change.Files, git.File{Path: path, Data: []byte(merged)})
	}
	if method == Rebase {
		change.Message = b.proposed.Message
	}
	commit := head.child(change, e.Clock.Now())
	commit.Merges = name
	if method == MergeCommit {
		commit.secondParent = &b.proposed
	}
	e.advanceMain(commit)
	return nil
}

// MergeAndDelete is a merge on a server that deletes merged branches.
func (e *Env) MergeAndDelete(name string, method MergeMethod) error {
	err := e.Merge(name, method)
	if err == nil {
		e.DeleteBranch(name)
	}
	return err
}

// EditBranch adds a reviewer's commit with the new content of a file.
func (e *Env) EditBranch(name, path, content string) {
	b, found := e.Git.branches[name]
	if !found {
		e.t.Fatalf("there is no branch %q", name)
	}
	b.Tip = b.Tip.child(git.Commit{Files: []git.File{{Path: path, Data: []byte(content)}}, Message: "Edit " + path}, e.Clock.Now())
	b.Edited = true
	e.setBranch(b)
}

// DeleteBranch deletes a branch as a reviewer, if it exists.
func (e *Env) DeleteBranch(name string) {
	if _, exists := e.Git.branches[name]; exists {
		e.history.observeDismissal(name)
		e.removeBranch(name)
	}
}

// RestoreBranch brings back a branch that anyone has deleted, so that it can be merged.
func (e *Env) RestoreBranch(name string) {
	b, found := e.Git.deleted[name]
	if !found {
		e.t.Fatalf("no branch %q was deleted", name)
	}
	b.Restored = true
	e.setBranch(b)
}
