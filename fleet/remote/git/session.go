// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/pktline"
)

const (
	uploadPack  = "git-upload-pack"
	receivePack = "git-receive-pack"
)

// transport is a connection to one service of a repository.
type transport interface {
	// advertisement starts the service, which lists its references.
	advertisement(ctx context.Context) (io.Reader, error)
	// exchange sends the only request, and returns the response.
	exchange(ctx context.Context, request []byte) (io.Reader, error)
	close()
}

// session is a transport whose advertisement has been read. It uses version 0 of the Git protocol, which all servers support.
type session struct {
	transport

	// tip is the head of the branch on the server.
	tip          plumbing.Hash
	branches     branches
	capabilities []string
}

func (b *remoteBranch) connect(ctx context.Context, service string) (*session, error) {
	u, err := url.Parse(b.url)
	if err != nil || u.Hostname() == "" || u.Scheme != "https" && u.Scheme != "ssh" {
		return nil, refused("spec.url must be an ssh or https URL, for example ssh://git@git.example.com/platform/clusters.git")
	}
	if err := b.rules.CheckHost(u.Hostname()); err != nil {
		return nil, connectionError(err)
	}
	s := &session{branches: branches{}}
	if u.Scheme == "ssh" {
		s.transport, err = dialSSH(ctx, u, service, b.secret, b.rules)
	} else {
		s.transport, err = b.dialHTTPS(ctx, u, service)
	}
	if err != nil {
		return nil, err
	}
	if err := s.start(ctx, b.name, b.limits.download); err != nil {
		if s.close(); isRefused(err) {
			b.token.ExpiresAt = time.Time{} // It may have been revoked.
		}
		return nil, err
	}
	return s, nil
}

func (s *session) start(ctx context.Context, branch string, limit int) error {
	r, err := s.advertisement(ctx)
	if err != nil {
		return err
	}
	limited := &io.LimitedReader{R: r, N: int64(limit)}
	err = s.readReferences(pktline.NewScanner(limited))
	s.tip = s.branches[branch]
	switch denial, denied := errors.AsType[*pktline.ErrorLine](err); {
	case denied:
		return refused("access to the repository was denied; the server reports: " + denial.Text)
	case limited.N == 0:
		return tooLarge(count(limit>>20, "MiB of references"))
	case err != nil:
		return errProtocol
	case slices.Contains(s.capabilities, "object-format=sha256"):
		return refused("the repository uses SHA-256 object names, which are not supported; use a SHA-1 repository")
	case s.tip.IsZero():
		return refused("the branch " + branch + " does not exist; create it, or correct spec.branch")
	case !slices.Contains(s.capabilities, "side-band-64k"):
		return refused("the server lacks the Git capability side-band-64k; use another server")
	}
	return nil
}

// readReferences keeps only the branches, since a server may list several references for each pull request that it has ever had.
func (s *session) readReferences(lines *pktline.Scanner) error {
	for lines.Scan() {
		line := strings.TrimSuffix(string(lines.Bytes()), "\n")
		if line == "" {
			return nil
		}
		if strings.HasPrefix(line, "# service=") { // Over HTTPS, this line and a flush packet come first.
			lines.Scan()
			continue
		}
		line, capabilities, found := strings.Cut(line, "\x00")
		if found {
			s.capabilities = strings.Fields(capabilities)
		}
		if hash, name, isBranch := strings.Cut(line, " "+branchRefs); isBranch {
			s.branches[strings.Clone(name)] = plumbing.NewHash(hash) // The copy does not retain the line.
		}
	}
	return cmp.Or(lines.Err(), errProtocol)
}

// supported returns the wanted capabilities that the server has, as a request lists them.
func (s *session) supported(wanted ...string) string {
	return strings.Join(slices.DeleteFunc(wanted, func(c string) bool { return !slices.Contains(s.capabilities, c) }), " ")
}

// send sends packet lines, followed by a pack if there are objects.
func (s *session) send(ctx context.Context, lines []string, pack objects) (io.Reader, error) {
	var request bytes.Buffer
	if err := pktline.NewEncoder(&request).EncodeString(lines...); err != nil {
		return nil, err
	}
	if len(pack) > 0 {
		if err := writePack(&request, pack); err != nil {
			return nil, err
		}
	}
	r, err := s.exchange(ctx, request.Bytes())
	return stableReader{r}, err
}

// stableReader hides network errors, whose ephemeral ports would change a status at each attempt.
type stableReader struct{ io.Reader }

func (r stableReader) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		return n, errProtocol
	}
	return n, err
}
