// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/fleet/remote/git"
)

// The URL of the only repository, and the name of its ClusterRepository and Secret.
const (
	RepositoryURL  = "https://git.example.com/clusters.git"
	RepositoryName = "clusters"
)

// Git is a server with a main branch and those of proposals, and the GitOps tool that applies the main branch.
type Git struct {
	// Unreachable is the error of all requests, and Protected the message with which pushes of Windlass to the main branch are rejected.
	Unreachable, Protected string
	// RejectsProposals and RejectsDeletions are the messages with which Windlass is refused these changes to other branches.
	RejectsProposals, RejectsDeletions string
	// ReadOnly means that the credentials may not push.
	ReadOnly bool
	// Timeouts apply to the next pushes of Windlass to any branch, including deletions, one to each. Their field Matches is ignored.
	Timeouts []WriteTimeout
	// BeforePush is called when a push of Windlass arrives, if it is set. A fork does not have it.
	BeforePush func()
	// OnProposal is called when Windlass has created a branch, if it is set. A fork does not have it.
	OnProposal func(GitBranch)
	// Open replaces this model with a real server, if it is set. The test must then apply the commits itself.
	Open func(url, branch string) git.Branch
	// Requests counts the fetches and pushes of Windlass.
	Requests int
	// SyncDelay is how long the GitOps tool takes to apply each later commit.
	SyncDelay time.Duration

	log []GitCommit
	// branches are the others by name, and deleted has the last state of those that are gone.
	branches, deleted map[string]GitBranch

	suspended bool
	// rejects means that a webhook rejects the writes of the GitOps tool to pools.
	rejects bool
	// applied has the file of each declared cluster as it was last applied.
	applied map[key]string
}

// GitCommit is a commit of the branch.
type GitCommit struct {
	// Email is empty unless Windlass is the author.
	Hash, Message, Email string
	At                   time.Time
	// Merges is the name of the proposal whose change a reviewer has brought to the main branch with this commit.
	Merges string

	files  map[string]string
	syncAt time.Time
	// secondParent is the commit of Windlass that a merge commit has made part of the history.
	secondParent *GitCommit
	// holder is the claim under which Windlass has pushed it. takesBack means that it reverts a commit that was not applied.
	holder    claim
	takesBack bool
}

func (g *Git) fork() Git {
	c := *g
	c.log, c.Timeouts, c.applied, c.BeforePush = slices.Clip(g.log), slices.Clip(g.Timeouts), maps.Clone(g.applied), nil
	c.branches = maps.Clone(g.branches)
	c.deleted = maps.Clone(g.deleted)
	c.OnProposal = nil
	return c
}

// isFromWindlass reports whether Windlass has pushed or proposed the change, for an upgrade.
func (c GitCommit) isFromWindlass() bool { return c.Email != "" && !c.takesBack || c.Merges != "" }

// child returns the commit that makes a change.
func (c GitCommit) child(change git.Commit, now time.Time) GitCommit {
	files := maps.Clone(c.files)
	for _, f := range change.Files {
		if files[f.Path] = string(f.Data); len(f.Data) == 0 {
			delete(files, f.Path)
		}
	}
	hash := fmt.Sprintf("%.20x", sha256.Sum256([]byte(c.Hash+change.Message)))
	return GitCommit{Hash: hash, Message: change.Message, Email: change.Email, At: now, files: files}
}

func (g *Git) head() GitCommit {
	if len(g.log) == 0 {
		return GitCommit{files: map[string]string{}}
	}
	return g.log[len(g.log)-1]
}

// File returns the content of a file at the head.
func (g *Git) File(path string) string { return g.head().files[path] }

// History returns the commits that have changed a file, oldest first.
func (g *Git) History(path string) (all []GitCommit) {
	last := ""
	for _, c := range g.log {
		if c.files[path] != last {
			all, last = append(all, c), c.files[path]
		}
	}
	return all
}

// Pushed returns the commits that Windlass has pushed to the main branch, oldest first.
func (g *Git) Pushed() []GitCommit {
	return slices.DeleteFunc(slices.Clone(g.log), func(c GitCommit) bool { return c.Email == "" })
}

// CommitFile pushes a commit of another author. Empty content deletes the file.
func (e *Env) CommitFile(path, content string) {
	head := e.Git.head()
	commit := head.child(git.Commit{Files: []git.File{{Path: path, Data: []byte(content)}}, Message: "Edit " + path}, e.Clock.Now())
	for _, b := range e.Git.Branches() {
		if b.isContainedIn(commit) && !b.isContainedIn(head) {
			commit.Merges = b.Name
		}
	}
	e.advanceMain(commit)
}

func (e *Env) advanceMain(c GitCommit) {
	c.syncAt = e.Clock.Now().Add(e.Git.SyncDelay)
	e.Git.log = append(e.Git.log, c)
	e.version++
	e.judgeCommit(c)
	e.triggerGitOps()
}

// branch is the hub's copy of the branch.
type branch struct {
	process   *Process
	url, name string
	password  string
	fetched   Git
}

// OpenBranch implements upgrade.Reconciler.OpenBranch.
func (p *Process) OpenBranch(url, name string) git.Branch {
	if open := p.env.Git.Open; open != nil {
		return open(url, name)
	}
	return &branch{process: p, url: url, name: name}
}

func (b *branch) request() error {
	if b.process.BeforeCall(); b.process.killed {
		return errKilled
	}
	server := &b.process.env.Git
	switch server.Requests++; {
	case b.url != RepositoryURL:
		return errors.New("no such host")
	case server.Unreachable != "":
		return errors.New(server.Unreachable)
	case b.password != Password:
		return &git.RefusedError{Message: "invalid credentials"}
	case b.name != "main":
		return &git.RefusedError{Message: "there is no branch " + b.name}
	}
	return nil
}

// Fetch implements git.Branch.
func (b *branch) Fetch(_ context.Context, secret map[string][]byte) (string, error) {
	b.password = string(secret["password"])
	if err := b.request(); err != nil {
		return "", err
	}
	b.fetched.log = b.process.env.Git.log
	b.fetched.branches = maps.Clone(b.process.env.Git.branches)
	return b.fetched.head().Hash, nil
}

// CheckPush implements git.Branch.
func (b *branch) CheckPush(context.Context) error {
	if b.process.env.Git.ReadOnly {
		return &git.RefusedError{Message: "the credentials are read-only"}
	}
	return nil
}

// Read implements git.Branch.
func (b *branch) Read(path string) (all []git.File, err error) {
	for _, name := range slices.Sorted(maps.Keys(b.fetched.head().files)) {
		if name == path || strings.HasPrefix(name, path+"/") {
			all = append(all, git.File{Path: name, Data: []byte(b.fetched.File(name))})
		}
	}
	if len(all) == 0 {
		return nil, &git.RefusedError{Message: path + " does not exist"}
	}
	return all, nil
}

// Find implements git.Branch.
func (b *branch) Find(_ context.Context, base, line string) (string, error) {
	for _, c := range slices.Backward(b.fetched.log) {
		if c.Hash == base {
			break
		}
		if c.secondParent != nil {
			c = *c.secondParent
		}
		if slices.Contains(strings.Split(c.Message, "\n"), line) {
			return c.Hash, nil
		}
	}
	return "", nil
}

// Push implements git.Branch. The process can be killed before and after it.
func (b *branch) Push(_ context.Context, c git.Commit) (string, error) {
	if err := b.request(); err != nil {
		return "", err
	}
	e := b.process.env
	if err := b.process.effect("pushes to", b.name, func() error { return e.receive(b.fetched.head().Hash, c) }); err != nil {
		return "", err
	}
	b.fetched.log = e.Git.log[:len(b.fetched.log)+1]
	return b.fetched.head().Hash, nil
}

// receive adds a commit of Windlass if its parent is still the head.
func (e *Env) receive(parent string, c git.Commit) error {
	if e.Git.BeforePush != nil {
		e.Git.BeforePush()
	}
	switch {
	case e.Git.head().Hash != parent:
		return git.ErrMoved
	case e.Git.Protected != "":
		return &git.RefusedError{Message: e.Git.Protected}
	}
	commit := e.Git.head().child(c, e.Clock.Now())
	cluster := e.clusterOf(c)
	view := e.view(cluster.server, cluster.name)
	commit.holder, _ = view.claim()
	_, _, commit.takesBack = view.takenBack(commit.files[FileOf(cluster.name)])
	landed := e.judgePush(c)
	return e.respond(func() {
		if e.Git.head().Hash == parent {
			landed()
			commit.At = e.Clock.Now()
			e.advanceMain(commit)
		}
	})
}

// respond carries out a push that the server has accepted, and applies the next timeout to it.
func (e *Env) respond(land func()) error {
	if len(e.Git.Timeouts) == 0 {
		land()
		return nil
	}
	_ = e.timeOut(e.Git.Timeouts[0], land)
	e.Git.Timeouts = e.Git.Timeouts[1:]
	return context.DeadlineExceeded
}
