// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// GitBranch is a branch that Windlass has created.
type GitBranch struct {
	// Cluster is the cluster whose file the commit of Windlass changes.
	Name, Cluster string
	Tip           GitCommit
	CreatedAt     time.Time
	// Rewrites counts how often Windlass has replaced its commit. Edited means that a reviewer has added one, and Restored that
	// one has created the branch again.
	Rewrites         int
	Edited, Restored bool

	// base is the commit of the main branch from which it starts, and proposed that of Windlass.
	base, proposed GitCommit
}

// File returns the content of a file at the tip.
func (b GitBranch) File(path string) string { return b.Tip.files[path] }

// isLeftToWindlass reports whether no reviewer has made the branch their own.
func (b GitBranch) isLeftToWindlass() bool { return !b.Edited && !b.Restored }

// isOvertaken reports whether the values of the cluster in a commit differ from those from which the branch starts.
func (b GitBranch) isOvertaken(c GitCommit) bool {
	return !maps.Equal(valuesIn(b.base.files[FileOf(b.Cluster)]), valuesIn(c.files[FileOf(b.Cluster)]))
}

// IsOvertaken reports whether the main branch has got other values for the cluster of a branch.
func (g *Git) IsOvertaken(b GitBranch) bool { return b.isOvertaken(g.head()) }

// isContainedIn reports whether a commit has the values that Windlass has proposed.
func (b GitBranch) isContainedIn(c GitCommit) bool {
	return maps.Equal(valuesIn(b.proposed.files[FileOf(b.Cluster)]), valuesIn(c.files[FileOf(b.Cluster)]))
}

// accepts reports whether Windlass can change its branches.
func (g *Git) accepts() bool {
	return g.Unreachable == "" && g.RejectsProposals == "" && g.RejectsDeletions == "" && len(g.Timeouts) == 0
}

// Branches returns all but the main branch, by name.
func (g *Git) Branches() []GitBranch { return byName(g.branches) }

// DeletedBranches returns the branches that anyone has deleted, by name.
func (g *Git) DeletedBranches() []GitBranch { return byName(g.deleted) }

func byName(branches map[string]GitBranch) []GitBranch {
	return slices.SortedFunc(maps.Values(branches), func(a, b GitBranch) int { return strings.Compare(a.Name, b.Name) })
}

func (e *Env) setBranch(b GitBranch) {
	e.Git.branches[b.Name] = b
	delete(e.Git.deleted, b.Name)
	e.version++
}

func (e *Env) removeBranch(name string) {
	if b, found := e.Git.branches[name]; found {
		e.Git.deleted[name] = b
		delete(e.Git.branches, name)
		e.version++
	}
}

// Tips implements git.Branch.
func (b *branch) Tips(prefix string) map[string]string {
	tips := map[string]string{}
	for name, other := range b.fetched.branches {
		if strings.HasPrefix(name, prefix+"/") {
			tips[name] = other.Tip.Hash
		}
	}
	return tips
}

// Propose implements git.Branch. The process can be killed before and after it.
func (b *branch) Propose(_ context.Context, name, tip string, c git.Commit) (string, error) {
	if err := b.request(); err != nil {
		return "", err
	}
	e, base := b.process.env, b.fetched.head()
	commit := base.child(c, e.Clock.Now())
	next := GitBranch{Name: name, Cluster: e.clusterOf(c).name, Tip: commit, CreatedAt: commit.At, base: base, proposed: commit}
	if err := b.process.effect("proposes", name, func() error { return e.receiveProposal(next, tip) }); err != nil {
		return "", err
	}
	b.fetched.branches[name] = next
	return commit.Hash, nil
}

// receiveProposal creates or replaces a branch that still has a tip. The main branch may have moved.
func (e *Env) receiveProposal(next GitBranch, tip string) error {
	if e.Git.BeforePush != nil {
		e.Git.BeforePush()
	}
	previous, exists := e.Git.branches[next.Name]
	switch {
	case previous.Tip.Hash != tip:
		return git.ErrMoved
	case e.Git.RejectsProposals != "":
		return &git.RefusedError{Message: e.Git.RejectsProposals}
	case exists:
		next.CreatedAt = previous.CreatedAt
		next.Rewrites = previous.Rewrites + 1
	}
	landed := e.judgeProposal(next)
	return e.respond(func() {
		if e.Git.branches[next.Name].Tip.Hash != tip {
			return
		}
		e.setBranch(next)
		landed()
		if !exists && e.Git.OnProposal != nil {
			e.Git.OnProposal(next)
		}
	})
}

// Delete implements git.Branch. The process can be killed before and after it.
func (b *branch) Delete(_ context.Context, name, tip string) error {
	if err := b.request(); err != nil {
		return err
	}
	if err := b.process.effect("deletes the branch", name, func() error { return b.process.env.receiveDeletion(name, tip) }); err != nil {
		return err
	}
	delete(b.fetched.branches, name)
	return nil
}

func (e *Env) receiveDeletion(name, tip string) error {
	if e.Git.BeforePush != nil {
		e.Git.BeforePush()
	}
	switch b, exists := e.Git.branches[name]; {
	case !exists:
		return nil
	case b.Tip.Hash != tip:
		return git.ErrMoved
	case e.Git.RejectsDeletions != "":
		return &git.RefusedError{Message: e.Git.RejectsDeletions}
	}
	e.judgeDeletion(e.Git.branches[name])
	return e.respond(func() {
		if e.Git.branches[name].Tip.Hash == tip {
			e.removeBranch(name)
		}
	})
}

// clusterOf returns the cluster whose file a commit of Windlass changes.
func (e *Env) clusterOf(c git.Commit) key {
	for k := range e.Git.applied {
		if len(c.Files) == 1 && c.Files[0].Path == FileOf(k.name) {
			return k
		}
	}
	e.t.Fatalf("a commit must change the file of one cluster, but it has %q", c.Files)
	return key{}
}

// CheckPrefix implements git.Branch. A branch with the name of the prefix prevents those below it.
func (b *branch) CheckPrefix(prefix string) error {
	if _, exists := b.fetched.branches[prefix]; exists {
		return &git.RefusedError{Message: "the branch " + prefix + " prevents all branches below it"}
	}
	return nil
}
