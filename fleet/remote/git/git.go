// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package git reads and commits files on one branch of a remote repository, without a working tree, or proposes them on other branches.
//
// It uses the formats of go-git, but not its client. That client reads ~/.ssh, takes a custom dialer only through a global registration,
// expands packs without a size limit, and keeps every object that it has fetched.
package git

import (
	"context"
	"errors"
	"time"
)

// Branch is a local copy of a remote branch. It is not safe for concurrent use.
type Branch interface {
	// Fetch updates the copy and returns its head. secret has the keys of Flux, and is also used by later calls.
	Fetch(ctx context.Context, secret map[string][]byte) (head string, err error)
	// Read returns the file at a path of the head, or all files below a directory, in order. It makes no request.
	Read(path string) ([]File, error)
	// Find returns the commit after base whose message has the given line; empty if there is none among the last 1,000.
	// It returns ErrMoved if the history of the head is no longer on the server.
	Find(ctx context.Context, base, line string) (hash string, err error)
	// Push adds a commit to the head, which it then becomes. After ErrMoved, a RefusedError or an UnavailableError the remote branch
	// does not have it. After any other error it may.
	Push(ctx context.Context, c Commit) (hash string, err error)

	// Tips returns the head of each branch whose name starts with prefix and a slash, by its full name without refs/heads/. It makes no
	// request: the list is no newer than the head of the last Fetch, and has the changes of Propose and Delete since.
	Tips(prefix string) map[string]string
	// Propose points a branch at a new child of the head, which stays as it is. tip is what the branch must have now, and is empty if it
	// must not exist; otherwise the error is ErrMoved. Other errors are as for Push.
	Propose(ctx context.Context, branch, tip string, c Commit) (hash string, err error)
	// Delete removes a branch that has this tip, and otherwise returns ErrMoved. It succeeds if the branch does not exist.
	Delete(ctx context.Context, branch, tip string) error

	// CheckPush finds credentials of a fetched branch that may only read, without a push. Servers apply branch protection only to a real push.
	CheckPush(ctx context.Context) error
	// CheckPrefix finds a branch in the last Fetch that prevents all proposals below a prefix.
	CheckPrefix(prefix string) error
}

// File is a regular file, with its path from the root of the repository.
type File struct {
	Path string
	Data []byte
}

// DefaultAuthor is the name in a Commit without one.
const DefaultAuthor = "Windlass"

// Commit changes existing files.
type Commit struct {
	Files          []File
	Message, Email string
	Time           time.Time
	// Name identifies the author of commits. Default: DefaultAuthor.
	Name string
}

// ErrMoved means that the remote branch has changed since it was fetched.
var ErrMoved = errors.New("another commit was pushed first")

// RefusedError is a failure that a retry does not fix, such as a wrong key, a protected branch or a repository that is too large.
type RefusedError struct{ Message string }

func (e *RefusedError) Error() string { return e.Message }

// UnavailableError is a temporary failure of a request that has had no effect.
type UnavailableError struct {
	Message string
	// RetryAfter is how long the server wants no further request; 0 unless it has reported a rate limit.
	RetryAfter time.Duration
	// Guessed means that the server has named no time, so that the wait should grow if the limit persists.
	Guessed bool
}

func (e *UnavailableError) Error() string { return e.Message }
