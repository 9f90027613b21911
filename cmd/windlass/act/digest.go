// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package act

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// shortestDigest is the length of a digest in the hub's messages.
const shortestDigest = 12

// ErrChanged means that the state is not the one that Options.Digest identifies. The current one was printed.
var ErrChanged = errors.New("the rollout has changed since you reviewed it, so the request was not applied")

// checkDigest compares the digest of the state that was just printed with the digest that the user reviewed.
func (p *Commands) checkDigest(digest string) error {
	if strings.HasPrefix(digest, p.Digest) {
		return nil
	}
	return fmt.Errorf("%w: its digest is %s now, not %s", ErrChanged, policy.ShortDigest(digest), policy.ShortDigest(p.Digest))
}

// offerExactArgs prints the command that applies exactly the result of a dry run, or passes it to Commands.Exact if that is set.
func (p *Commands) offerExactArgs(args []string) {
	if len(args) == 0 {
		return
	}
	args = append(args, "-n", p.Namespace)
	if p.Exact != nil {
		p.Exact(args)
		return
	}
	p.printf("To apply exactly this change:")
	_, _ = io.WriteString(p.Out, term.Command("  ", p.Program+" "+strings.Join(args, " ")+` --reason="…"`)) // best effort
}

// hasDigest reports whether the effect of a verb depends on a state that its arguments do not name.
func hasDigest(v fleetv1.Verb) bool { return v == fleetv1.VerbResume || v == fleetv1.VerbPromote }

// showState prints the state that Resume or Promote would override, and returns its digest.
func (p *Commands) showState(ctx context.Context, ro *fleetv1.Rollout) (string, error) {
	upgrades, err := p.upgrades(ctx, ro)
	failed := failedPaths(upgrades)
	state := []string{string(ro.UID), ro.Status.Digest, ro.Status.Wave}
	if why := ro.Status.Waiting; why != nil {
		p.printf("Rollout %s %s: %s.", ro.Name, policy.Phrase(string(ro.Status.Phase)), strings.TrimSuffix(why.Message, "."))
		state = append(state, why.Reason)
	}
	if len(failed) > 0 {
		p.printf("Failed: %s.", strings.Join(failed, ", "))
	}
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, state, failed))), err
}

// exactArgs returns the arguments that name the rollout, the clusters and the state of an action.
func (p *Commands) exactArgs(ctx context.Context, a Action, ro *fleetv1.Rollout, clusters []string) ([]string, error) {
	args := append([]string{Command(a.Verb), ro.Name}, clusters...)
	if a.Verb == fleetv1.VerbUpgradeNow {
		return nil, nil // it names its clusters, and has flags of its own
	}
	if a.CountAsVerified {
		args = append(args, "--count-as-verified")
	}
	if !hasDigest(a.Verb) {
		return args, nil
	}
	digest, err := p.showState(ctx, ro)
	if err != nil {
		return nil, err
	}
	return append(args, "--digest="+digest), p.checkDigest(digest)
}
