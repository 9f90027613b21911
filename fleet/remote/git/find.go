// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"context"
	"maps"

	"github.com/go-git/go-git/v5/plumbing"
)

// maxDepth ends a search whose base is not in the history, as after a force-push.
const maxDepth = 1000

func (b *remoteBranch) Find(ctx context.Context, base, line string) (string, error) {
	if b.head.IsZero() {
		return "", errNotFetched
	}
	history, tip := objects{b.head: b.objects[b.head]}, b.head
	for depth := 1; ; depth *= 10 {
		hash, certain := history.search(b.head, plumbing.NewHash(base), line)
		if certain || depth == maxDepth && tip == b.head {
			return hash, nil
		}
		if depth == maxDepth { // The server may no longer have the history of the head.
			return "", ErrMoved
		}
		var err error
		if history, tip, err = b.history(ctx, depth*10); err != nil {
			return "", publicError(ctx, err, b.credentials())
		}
	}
}

// history returns the head of the copy and the last commits of the remote branch, and the tip of that branch.
func (b *remoteBranch) history(ctx context.Context, depth int) (objects, plumbing.Hash, error) {
	s, err := b.connect(ctx, uploadPack)
	if err != nil {
		return nil, plumbing.ZeroHash, err
	}
	defer s.close()
	response, err := s.requestPack(ctx, b.head, depth)
	if err != nil {
		return nil, s.tip, err
	}
	commits := objects{b.head: b.objects[b.head]}
	received, err := readPack(ctx, response, &unpacker{limits: b.limits, known: commits, commitsOnly: true})
	maps.Copy(commits, received)
	return commits, s.tip, err
}

// search returns the commit in base..head with the line that is nearest to head. It is certain if more history cannot change the result.
func (s objects) search(head, base plumbing.Hash, line string) (hash string, certain bool) {
	seen := map[plumbing.Hash]bool{}
	s.walk(base, seen) // A merge can lead past base, to a commit of an earlier attempt.
	candidates, complete := s.walk(head, seen)
	for _, commit := range candidates {
		if s[commit].hasLine(line) {
			ancestors := map[plumbing.Hash]bool{}
			s.walk(commit, ancestors)
			_, whole := s.walk(head, map[plumbing.Hash]bool{})
			return commit.String(), ancestors[base] || whole
		}
	}
	return "", complete
}

// walk adds a commit and its ancestors to seen, breadth first. It returns those that are new, and whether s has them all.
func (s objects) walk(from plumbing.Hash, seen map[plumbing.Hash]bool) (commits []plumbing.Hash, complete bool) {
	complete = true
	for queue := []plumbing.Hash{from}; len(queue) > 0; queue = queue[1:] {
		if hash := queue[0]; !seen[hash] {
			commit, found := s[hash]
			seen[hash], complete = true, complete && found
			commits, queue = append(commits, hash), append(queue, commit.references("parent")...)
		}
	}
	return commits, complete
}

func (o object) hasLine(wanted string) bool {
	_, body, _ := bytes.Cut(o.data, []byte("\n\n"))
	for line := range bytes.Lines(body) {
		if string(bytes.TrimRight(line, "\r\n")) == wanted {
			return true
		}
	}
	return false
}
