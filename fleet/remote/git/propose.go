// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
)

const branchRefs = "refs/heads/"

func (b *remoteBranch) Tips(prefix string) map[string]string {
	tips := map[string]string{}
	for name, tip := range b.branches {
		if isBelow(name, prefix) {
			tips[name] = tip.String()
		}
	}
	return tips
}

func (b *remoteBranch) Propose(ctx context.Context, branch, tip string, c Commit) (string, error) {
	u, err := b.updateOf(branch, tip)
	if err != nil {
		return "", err
	}
	if _, err := b.prepare(c, &u); err != nil {
		return "", err
	}
	if err := b.apply(ctx, u); err != nil {
		return "", err
	}
	return u.to.String(), nil
}

func (b *remoteBranch) Delete(ctx context.Context, branch, tip string) error {
	u, err := b.updateOf(branch, tip)
	if err != nil {
		return err
	}
	return b.apply(ctx, u)
}

// CheckPrefix makes no request.
func (b *remoteBranch) CheckPrefix(prefix string) error {
	for name := range b.branches {
		if name == prefix || isBelow(prefix, name) {
			return nameConflict(name, "branches below "+prefix+"/")
		}
	}
	return nil
}

// updateOf returns an update without a target. Its arguments come from a stored status, so they are validated.
func (b *remoteBranch) updateOf(branch, tip string) (update, error) {
	switch {
	case b.head.IsZero():
		return update{}, errNotFetched
	case branch == b.name:
		return update{}, refused("the branch " + branch + " is spec.branch, and cannot be a proposal; correct spec.pushBranch")
	case !isBranchName(branch):
		return update{}, refused(fmt.Sprintf("%q is not a valid name of a branch; set spec.pushBranch to a name such as windlass", branch))
	case tip != "" && !plumbing.IsHash(tip):
		return update{}, ErrMoved
	}
	return update{branch: branch, from: plumbing.NewHash(tip)}, nil
}

// isBranchName applies the rules of git check-ref-format. Unlike Git, go-git refuses a dash at the start of any part.
func isBranchName(name string) bool {
	return plumbing.NewBranchReferenceName(strings.ReplaceAll(name, "/-", "/_")).Validate() == nil
}

// branches has the tips of a repository by name. The limit of a download bounds its size.
type branches map[string]plumbing.Hash

func (all branches) lacksAnyOf(other branches) bool {
	for name := range other {
		if all[name].IsZero() {
			return true
		}
	}
	return false
}

// checkNew refuses a name that Git cannot store beside the others. Servers report that only as a failed lock.
func (all branches) checkNew(name string) error {
	for _, existing := range slices.Sorted(maps.Keys(all)) {
		if isBelow(name, existing) || isBelow(existing, name) {
			return nameConflict(existing, "the branch "+name)
		}
	}
	return nil
}

func nameConflict(existing, wanted string) error {
	return refused("the existing branch " + existing + " prevents " + wanted + ", because Git allows no branch below another; " +
		"delete or rename it, or change spec.pushBranch")
}

func isBelow(name, parent string) bool {
	rest, found := strings.CutPrefix(name, parent)
	return found && strings.HasPrefix(rest, "/")
}
