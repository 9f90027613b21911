// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"errors"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/gitserver"
)

const valuesFile = "clusters/eu-1/values.yaml"

// fixture is a server, and a copy that has not been fetched.
type fixture struct {
	*gitserver.Server

	t        testing.TB
	endpoint gitserver.Endpoint
	branch   *remoteBranch
}

func open(e gitserver.Endpoint) *remoteBranch {
	return Open(e.URL, gitserver.Branch, gitserver.Rules()).(*remoteBranch)
}

func newFixture(t testing.TB, scheme string) *fixture {
	s := gitserver.Start(t, map[string]string{valuesFile: "old", "clusters/eu-1.yaml": "other"})
	e := map[string]gitserver.Endpoint{"https": s.HTTPS, "ssh": s.SSH}[scheme]
	return &fixture{Server: s, t: t, endpoint: e, branch: open(e)}
}

func overBothTransports(t *testing.T, test func(*testing.T, *fixture)) {
	t.Parallel()
	for _, scheme := range []string{"https", "ssh"} {
		t.Run(scheme, func(t *testing.T) {
			f := newFixture(t, scheme)
			test(t, f)
			f.Fsck()
		})
	}
}

func (f *fixture) tryFetch() error {
	_, err := f.branch.Fetch(f.t.Context(), f.endpoint.Secret)
	return err
}

func (f *fixture) fetch() string {
	f.t.Helper()
	head, err := f.branch.Fetch(f.t.Context(), f.endpoint.Secret)
	must(f.t, err)
	equal(f.t, f.Head(), head)
	return head
}

func (f *fixture) tryPush(content string) error {
	_, err := f.branch.Push(f.t.Context(), change(content, valuesFile))
	return err
}

func (f *fixture) reset(commit string) { f.Git("update-ref", "refs/heads/main", commit) }

// detached creates a commit that is on no branch.
func (f *fixture) detached(message string, parents ...string) string {
	args := []string{"commit-tree", "main^{tree}", "-m", message}
	for _, parent := range parents {
		args = append(args, "-p", parent)
	}
	return f.Git(args...)
}

func change(content string, paths ...string) Commit {
	c := Commit{Message: "Upgrade\n\nWindlass-Upgrade: 1", Email: "hub@example.com", Time: time.Unix(1800000000, 0)}
	for _, path := range paths {
		c.Files = append(c.Files, File{Path: path, Data: []byte(content)})
	}
	return c
}

// noise returns bytes that cannot be compressed.
func noise(seed, size int) string {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8)}).Read(data)
	return string(data)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func equal[T string | int | bool | []File | map[string]string](t testing.TB, want, got T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// wantResult checks the class of an error, and a part of its text after a colon.
func wantResult(t testing.TB, want string, err error) {
	t.Helper()
	got := "failed"
	switch {
	case err == nil:
		got = "ok"
	case errors.Is(err, ErrMoved):
		got = "moved"
	case isRefused(err):
		got = "refused"
	}
	if class, part, _ := strings.Cut(want, ": "); got != class || err != nil && !strings.Contains(err.Error(), part) {
		t.Errorf("got %s: %v\nwant %s", got, err, want)
	}
}
