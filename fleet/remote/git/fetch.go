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
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
	"github.com/go-git/go-git/v5/plumbing/protocol/packp/sideband"
	"k8s.io/utils/clock"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// remoteBranch keeps the objects of one commit in memory.
type remoteBranch struct {
	url    string
	name   string
	rules  outbound.Rules
	limits limits
	clock  clock.PassiveClock
	secret map[string][]byte
	// token authenticates a GitHub App, and mayPush means that the server has offered a push. Both are for the current secret.
	token   appToken
	mayPush bool

	head    plumbing.Hash
	objects objects
	// branches is no newer than head, except for the changes of this copy.
	branches branches
	// refusal is the reason why refusedHead cannot be copied. It is kept so that retries do not download that commit again.
	refusal     error
	refusedHead plumbing.Hash
}

// Open returns an empty copy of a branch. It makes no request, and no connection outlasts a call.
func Open(url, branch string, rules outbound.Rules) Branch {
	return &remoteBranch{url: url, name: branch, rules: rules, limits: defaultLimits(), clock: clock.RealClock{}}
}

func (b *remoteBranch) Fetch(ctx context.Context, secret map[string][]byte) (string, error) {
	if !maps.EqualFunc(b.secret, secret, bytes.Equal) {
		b.token, b.mayPush = appToken{}, false
	}
	b.secret = maps.Clone(secret)
	listed, err := b.updateHead(ctx)
	// A server does not list its branches atomically, so one that was merged and deleted may be missing beside the head before its merge.
	if err == nil && listed.lacksAnyOf(b.branches) {
		_, err = b.updateHead(ctx)
	}
	if err != nil {
		return "", publicError(ctx, err, b.credentials())
	}
	b.branches = listed
	return b.head.String(), nil
}

// updateHead copies the tip of the branch, and returns the branches that the server has listed with it.
func (b *remoteBranch) updateHead(ctx context.Context) (branches, error) {
	listed, err := b.fetch(ctx, b.head)
	if errors.Is(err, errMissingObject) && !b.head.IsZero() { // The server may have assumed that the copy has older commits.
		return b.fetch(ctx, plumbing.ZeroHash)
	}
	return listed, err
}

func (b *remoteBranch) Read(path string) ([]File, error) {
	if b.head.IsZero() {
		return nil, errNotFetched
	}
	tree := b.tree()
	return read(treeNode{entry{mode: typeDirectory, hash: tree[:]}, b.objects}, path)
}

func (b *remoteBranch) tree() plumbing.Hash { return b.objects[b.head].references("tree")[0] }

func (b *remoteBranch) fetch(ctx context.Context, have plumbing.Hash) (branches, error) {
	s, err := b.connect(ctx, uploadPack)
	if err != nil {
		return nil, err
	}
	defer s.close()
	return s.branches, b.download(ctx, s, have)
}

func (b *remoteBranch) download(ctx context.Context, s *session, have plumbing.Hash) error {
	switch s.tip {
	case b.head:
		return nil
	case b.refusedHead:
		return b.refusal
	}
	response, err := s.requestPack(ctx, have, 1)
	if err != nil {
		return err
	}
	received, err := readPack(ctx, response, &unpacker{limits: b.limits, known: b.objects})
	if err == nil {
		received, err = received.snapshot(s.tip, b.objects, b.limits)
	}
	if err == nil {
		b.head, b.objects = s.tip, received
	} else if isRefused(err) {
		b.refusedHead, b.refusal = s.tip, err
	}
	return err
}

// requestPack requests the last commits of the branch, without the objects of the commit have. A request for history, with a depth
// above 1, omits the files if the server can.
func (s *session) requestPack(ctx context.Context, have plumbing.Hash, depth int) (io.Reader, error) {
	if s.supported("shallow") == "" {
		return nil, refused("the server does not support shallow clones; use another server")
	}
	capabilities := s.supported("multi_ack_detailed", "side-band-64k", "thin-pack", "ofs-delta", "shallow", "no-progress", "filter")
	wants, haves := []string{fmt.Sprintf("want %s %s\n", s.tip, capabilities)}, []string{pktline.FlushString}
	if !have.IsZero() {
		wants, haves = append(wants, fmt.Sprintf("shallow %s\n", have)), append(haves, fmt.Sprintf("have %s\n", have))
	}
	wants = append(wants, fmt.Sprintf("deepen %d\n", depth))
	if depth > 1 && s.supported("filter") != "" {
		wants = append(wants, "filter blob:none\n")
	}
	return s.send(ctx, append(append(wants, haves...), "done\n"), nil)
}

func readPack(ctx context.Context, response io.Reader, u *unpacker) (received objects, err error) {
	limited := &io.LimitedReader{R: response, N: int64(u.limits.download)}
	if err = skipNegotiation(pktline.NewScanner(limited)); err == nil {
		received, err = u.unpack(ctx, sideband.NewDemuxer(sideband.Sideband64k, limited))
	}
	switch {
	case err == nil, isRefused(err):
		return received, err
	case limited.N == 0:
		return nil, tooLarge(count(u.limits.download>>20, "MiB compressed"))
	}
	return nil, fmt.Errorf("downloading the branch: %w", err)
}

// skipNegotiation reads up to the final acknowledgment, which has no status after its hash.
func skipNegotiation(lines *pktline.Scanner) error {
	for lines.Scan() {
		if words := strings.Fields(string(lines.Bytes())); len(words) == 1 && words[0] == "NAK" || len(words) == 2 && words[0] == "ACK" {
			return nil
		}
	}
	return cmp.Or(lines.Err(), errProtocol)
}
