// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/sideband"
)

const maxReportBytes = 4 << 20

// update moves a remote branch. A zero hash means that the branch does not exist.
type update struct {
	branch   string
	from, to plumbing.Hash
	// pack has the objects that the server lacks.
	pack objects
}

func (b *remoteBranch) Push(ctx context.Context, c Commit) (string, error) {
	u := update{branch: b.name, from: b.head}
	next, err := b.prepare(c, &u)
	if err != nil {
		return "", err
	}
	if err := b.apply(ctx, u); err != nil {
		return "", err
	}
	b.head, b.objects = u.to, next
	return u.to.String(), nil
}

// prepare makes a new child of the head the target of an update, and returns the snapshot of that child.
func (b *remoteBranch) prepare(c Commit, u *update) (objects, error) {
	if b.head.IsZero() {
		return nil, errNotFetched
	}
	created := objects{}
	commit, err := b.commit(c, created)
	if err != nil {
		return nil, err
	}
	next, err := created.snapshot(commit, b.objects, b.limits)
	if err != nil {
		return nil, err
	}
	// Each file has created a version of its parent trees, of which only the last is used.
	maps.DeleteFunc(created, func(hash plumbing.Hash, _ object) bool { return next[hash].kind == plumbing.InvalidObject })
	u.to, u.pack = commit, created
	return next, nil
}

// apply pushes an update, and records its result in the copy.
func (b *remoteBranch) apply(ctx context.Context, u update) error {
	if err := b.push(ctx, u); err != nil {
		b.mayPush = errors.Is(err, ErrMoved)
		return publicError(ctx, err, b.credentials())
	}
	if u.to.IsZero() {
		delete(b.branches, u.branch)
	} else {
		b.branches[u.branch] = u.to
	}
	return nil
}

// CheckPush starts the service for pushes, and sends nothing. After a success it makes no request until the secret changes or a push fails.
func (b *remoteBranch) CheckPush(ctx context.Context) error {
	if b.mayPush {
		return nil
	}
	if _, err := sign(nil, b.secret); err != nil {
		return err
	}
	s, err := b.connect(ctx, receivePack)
	if isRefused(err) {
		return publicError(ctx, fmt.Errorf("the credentials can fetch, but not push: %w", err), b.credentials())
	}
	if err != nil {
		return publicError(ctx, fmt.Errorf("checking write access: %w", err), b.credentials())
	}
	s.close()
	b.mayPush = true
	return nil
}

// commit adds a child of the head to created, with its new trees and files.
func (b *remoteBranch) commit(c Commit, created objects) (plumbing.Hash, error) {
	if strings.ContainsAny(c.Email, "<>\n\x00") {
		return plumbing.ZeroHash, refused(fmt.Sprintf("spec.authorEmail %q must be an email address, for example platform@example.com", c.Email))
	}
	if strings.ContainsAny(c.Name, "<>\n\x00") {
		return plumbing.ZeroHash, refused(fmt.Sprintf("spec.authorName %q must be one line without < or >, for example platform-bot", c.Name))
	}
	tree, found := b.tree(), false
	for _, f := range c.Files {
		if tree, found = b.replace(tree, f.Path, created.add(plumbing.BlobObject, bytes.Clone(f.Data)), created); !found {
			return plumbing.ZeroHash, refused(f.Path + " is not a regular file in the repository")
		}
	}
	author := fmt.Sprintf("%s <%s> %d +0000", cmp.Or(c.Name, DefaultAuthor), c.Email, max(c.Time.Unix(), 0))
	data := fmt.Appendf(nil, "tree %s\nparent %s\nauthor %s\ncommitter %[3]s\n\n%s\n", tree, b.head, author, strings.TrimSpace(c.Message))
	data, err := sign(bytes.ReplaceAll(data, []byte{0}, nil), b.secret)
	if err != nil {
		return plumbing.ZeroHash, err
	}
	return created.add(plumbing.CommitObject, data), nil
}

// replace creates a tree in which an existing regular file has another content.
func (b *remoteBranch) replace(tree plumbing.Hash, path string, blob plumbing.Hash, created objects) (plumbing.Hash, bool) {
	edited := created.get(tree, b.objects)
	edited.data = bytes.Clone(edited.data)
	entries, err := edited.entries()
	name, below, nested := strings.Cut(path, "/")
	i := slices.IndexFunc(entries, func(e entry) bool { return e.name() == name })
	if err != nil || i < 0 || reserved(name) {
		return tree, false
	}
	hash, found := blob, !nested && entries[i].kind() == regular
	if nested && entries[i].kind() == directory {
		hash, found = b.replace(plumbing.Hash(entries[i].hash), below, blob, created)
	}
	copy(entries[i].hash, hash[:])
	return created.add(plumbing.TreeObject, edited.data), found
}

// push sends an update. The server compares the old hash while it holds the lock of the branch.
func (b *remoteBranch) push(ctx context.Context, u update) error {
	s, err := b.connect(ctx, receivePack)
	if err != nil {
		return beforeSending(err)
	}
	defer s.close()
	if tip := s.branches[u.branch]; tip != u.from || tip == u.to {
		return movedTo(tip, u.to)
	}
	if err := s.checkUpdate(u); err != nil {
		return err
	}
	command := fmt.Sprintf("%s %s %s\x00 %s", u.from, u.to, branchRefs+u.branch, s.supported("report-status", "side-band-64k", "quiet"))
	response, err := s.send(ctx, []string{command, pktline.FlushString}, u.pack)
	if err != nil {
		return err
	}
	result := readReport(response, u)
	if !isRefused(result) {
		return result
	}
	// Each server has its own words for a lost race, so the branch is read again instead.
	if again, err := b.connect(ctx, receivePack); err == nil {
		defer again.close()
		if tip := again.branches[u.branch]; tip != u.from {
			return movedTo(tip, u.to)
		}
	}
	return result
}

// checkUpdate refuses an update that the server cannot make.
func (s *session) checkUpdate(u update) error {
	switch {
	case u.from.IsZero():
		return s.branches.checkNew(u.branch)
	case u.to.IsZero() && s.supported("delete-refs") == "":
		return refused("the server lacks the Git capability delete-refs; delete the branch " + u.branch + " on the server")
	}
	return nil
}

// movedTo accepts a tip that is the target itself, as after an attempt whose response was lost.
func movedTo(tip, target plumbing.Hash) error {
	if tip == target {
		return nil
	}
	return ErrMoved
}

// readReport returns a RefusedError only if the server states that it has not updated the branch.
func readReport(response io.Reader, u update) error {
	var hooks output
	var report packp.ReportStatus
	bands := sideband.NewDemuxer(sideband.Sideband64k, io.LimitReader(response, maxReportBytes))
	bands.Progress = &hooks
	// Reading to the end lets the post-receive hook finish, which may notify the GitOps tool.
	data, err := io.ReadAll(bands)
	if err != nil {
		_, _ = fmt.Fprint(&hooks, " ", err)
	}
	if report.Decode(bytes.NewReader(data)) != nil || len(report.CommandStatuses) != 1 || report.CommandStatuses[0].ReferenceName.String() != branchRefs+u.branch {
		return errors.New("the server did not confirm the push" + hooks.suffix())
	}
	if report.Error() == nil {
		return nil
	}
	request := "push to"
	if u.to.IsZero() {
		request = "deletion of"
	}
	return refused(fmt.Sprintf("the %s %s was rejected (%s)%s", request, u.branch, report.CommandStatuses[0].Status, hooks.suffix()))
}
