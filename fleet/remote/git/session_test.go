// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/test/gitserver"
)

func TestCredentialsAndHostKeys(t *testing.T) {
	s := gitserver.Start(t, map[string]string{valuesFile: "old"})
	otherIdentity, other := s.NewKey()
	otherKey, password := string(ssh.MarshalAuthorizedKey(other.PublicKey())), string(s.HTTPS.Secret["password"])
	host, key, _ := strings.Cut(string(s.SSH.Secret["known_hosts"]), " ")
	raw, err := ssh.ParseRawPrivateKey(s.SSH.Secret["identity"])
	must(t, err)
	block, err := ssh.MarshalPrivateKeyWithPassphrase(raw, "", []byte("sesame"))
	must(t, err)
	encrypted, anonymous := s.SSH.With("identity", string(pem.EncodeToMemory(block))), s.HTTPS.With("username", "").With("password", "")
	hosts := func(content string) gitserver.Endpoint { return s.SSH.With("known_hosts", content) }
	at := func(e gitserver.Endpoint, old, replacement string) gitserver.Endpoint {
		e.URL = strings.Replace(e.URL, old, replacement, 1)
		return e
	}
	for name, tc := range map[string]struct {
		endpoint gitserver.Endpoint
		want     string
	}{
		"token with a newline":     {anonymous.With("bearerToken", password+"\n"), "ok"},
		"token and password":       {s.HTTPS.With("bearerToken", password), "refused: mutually exclusive"},
		"no password":              {anonymous, "refused: 401"},
		"wrong password":           {s.HTTPS.With("password", "wrong"), "refused: the server reports: Invalid username or token."},
		"caFile":                   {s.HTTPS.With("ca.crt", "").With("caFile", string(s.HTTPS.Secret["ca.crt"])), "ok"},
		"untrusted certificate":    {s.HTTPS.With("ca.crt", ""), "refused: not trusted"},
		"malformed CA":             {s.HTTPS.With("ca.crt", "x"), "refused: PEM"},
		"client key alone":         {s.HTTPS.With("tls.key", "x"), "refused: tls.crt"},
		"redirect on the server":   {at(s.HTTPS, ".git", "/"), "ok"},
		"no repository over HTTPS": {at(s.HTTPS, "clusters", "none"), "refused: 404"},
		"http":                     {at(s.HTTPS, "https", "http"), "refused: must be an ssh or https URL"},
		"local path":               {gitserver.Endpoint{URL: s.Dir}, "refused: must be an ssh or https URL"},
		"no repository over SSH":   {at(s.SSH, "clusters", "none"), "refused: does not appear to be a git repository"},
		"user in the URL":          {at(s.HTTPS, "://", "://git@").With("username", ""), "ok"},
		"organization in the URL":  {at(s.HTTPS, "://", "://platform@"), "ok"},
		"SSH user in the Secret":   {at(s.SSH, "clusters", "none").With("username", "git"), "refused: to be a git repository"},
		"default user":             {at(s.SSH, "git@", ""), "ok"},
		"wrong user":               {at(s.SSH, "git@", "alex@"), "refused: for user alex"},
		"wrong key":                {s.SSH.With("identity", otherIdentity), "refused: rejected the SSH key " + ssh.FingerprintSHA256(other.PublicKey())},
		"no key":                   {s.SSH.With("identity", ""), "refused: must be an SSH private key"},
		"encrypted key":            {encrypted.With("password", "sesame"), "ok"},
		"no passphrase":            {encrypted, "refused: passphrase"},
		"no known_hosts":           {hosts(""), "refused: no host key for " + host},
		"key for another port":     {hosts("127.0.0.1 " + key), "refused: no host key"},
		"changed host key":         {hosts(host + " " + otherKey), "refused: differs from known_hosts"},
		"revoked host key":         {hosts(host + " " + key + "@revoked * " + key), "refused: revoked"},
		"authority":                {hosts("@cert-authority " + host + " " + key), "refused: no host key"},
		"hashed host":              {hosts(knownhosts.HashHostname(host) + " " + key), "ok"},
		"other hashed host":        {hosts(knownhosts.HashHostname("other") + " " + key), "refused: no host key"},
		"patterns and comments":    {hosts("# x\nbroken\n\nother,[127.0.?.1]:* " + strings.TrimSpace(key) + " a long comment\r\n"), "ok"},
		"negated host":             {hosts("*,!" + host + " " + key), "refused: no host key"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := open(tc.endpoint).Fetch(t.Context(), tc.endpoint.Secret)
			wantResult(t, tc.want, err)
		})
	}
}

func TestClientCertificate(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	// With TLS 1.3, the alert would race with the request.
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert, MaxVersion: tls.VersionTLS12}
	server.StartTLS()
	defer server.Close()
	certificate := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	key, err := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	must(t, err)
	branch, secret := Open(server.URL, "main", gitserver.Rules()), map[string][]byte{"ca.crt": certificate}
	_, err = branch.Fetch(t.Context(), secret)
	wantResult(t, "refused: tls.crt", err)
	secret["tls.crt"], secret["tls.key"] = certificate, pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})
	_, err = branch.Fetch(t.Context(), secret)
	wantResult(t, "refused: 404", err)
}

func TestPathsAreQuotedForTheShell(t *testing.T) {
	equal(t, `'/a'\''$b'\!'.git'`, quotePath("/a'$b!.git"))
	equal(t, "'~alex/a.git'", quotePath("/~alex/a.git"))
}

func TestLocalAddressesAreRefused(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		for _, host := range []string{"127.0.0.1", "localhost"} {
			rename := strings.NewReplacer("127.0.0.1", host).Replace
			e := f.endpoint.With("known_hosts", rename(string(f.SSH.Secret["known_hosts"])))
			_, err := Open(rename(e.URL), "main", outbound.Rules{}).Fetch(t.Context(), e.Secret)
			wantResult(t, "refused: the URL is not allowed", err)
		}
		equal(t, 0, f.Requests())
	})
}

func TestMissingBranchIsRefusedButAnOutageIsNot(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.Git("tag", "release", "main")
		_, err := Open(f.endpoint.URL, "release", gitserver.Rules()).Fetch(t.Context(), f.endpoint.Secret)
		wantResult(t, "refused: the branch release does not exist", err)
		f.fetch()
		f.SetDown(true)
		wantResult(t, "failed: the server is unreachable", f.tryFetch())
		wantResult(t, "failed: the server is unreachable", f.tryPush("new"))
		f.SetDown(false)
		must(t, f.tryPush("new"))
	})
}

func TestUnusualHTTPResponses(t *testing.T) {
	const refs = "application/x-git-upload-pack-advertisement"
	packet := func(line string) string { return fmt.Sprintf("%04x%s", len(line)+4, line) }
	head := strings.Repeat("1", 40) + " refs/heads/main\x00"
	elsewhere := gitserver.Serve(t, func(http.ResponseWriter, *http.Request) { t.Error("a redirect to another server was followed") })
	for name, tc := range map[string]struct {
		code                    int
		contentType, body, want string
	}{
		"redirect":         {302, "", "", "refused: not followed"},
		"login page":       {200, "text/html", "<html>", "refused: not from a Git repository"},
		"echoed token":     {403, "text/plain", "s3cret has expired", "refused: reports: *** has expired"},
		"rate limit":       {429, "", "", "failed: 429"},
		"explained error":  {400, "text/plain", "TF401019", "refused: reports: TF401019"},
		"retired password": {410, "text/plain", "Use API tokens", "refused: reports: Use API tokens"},
		"explained limit":  {429, "text/plain", "Slow down", "failed: reports: Slow down"},
		"maintenance":      {503, "", "", "failed: 503"},
		"error packet":     {200, refs, packet("ERR archived"), "refused: reports: archived"},
		"truncated":        {200, refs, packet(head), "failed: incomplete"},
		"SHA-256":          {200, refs, packet(head+"object-format=sha256") + "0000", "refused: SHA-256"},
		"no side band":     {200, refs, packet(head+"shallow") + "0000", "refused: side-band-64k"},
		"no shallow":       {200, refs, packet(head+"side-band-64k") + "0000", "refused: shallow"},
		"many references":  {200, refs, strings.Repeat(packet(head), 20_000), "refused: 1 MiB of references"},
	} {
		t.Run(name, func(t *testing.T) {
			e := gitserver.Serve(t, func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Location", elsewhere.URL)
				w.Header().Set("Content-Type", tc.contentType)
				w.WriteHeader(tc.code)
				_, _ = io.WriteString(w, tc.body)
			}).With("bearerToken", "s3cret")
			b := open(e)
			b.limits.download = 1 << 20
			_, err := b.Fetch(t.Context(), e.Secret)
			wantResult(t, tc.want, err)
		})
	}
}

func TestContextEndsAHangingHandshake(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		must(t, err)
		defer func() { _ = listener.Close() }()
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			defer cancel()
			if conn, err := listener.Accept(); err == nil {
				context.AfterFunc(t.Context(), func() { _ = conn.Close() })
				_, _ = conn.Read(make([]byte, 1))
			}
		}()
		scheme, _, _ := strings.Cut(f.endpoint.URL, ":")
		e := f.endpoint.With("known_hosts", "*,"+string(f.SSH.Secret["known_hosts"]))
		e.URL = fmt.Sprintf("%s://%s/clusters.git", scheme, listener.Addr())
		_, err = open(e).Fetch(ctx, e.Secret)
		wantResult(t, "failed", err)
	})
}

func TestContextEndsAHangingPush(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.fetch()
		pipe := filepath.Join(f.Dir, "pipe")
		must(t, syscall.Mkfifo(pipe, 0o600))
		f.Hook("pre-receive", "cat pipe; exit 1")
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			defer cancel()
			if writer, err := os.OpenFile(pipe, os.O_WRONLY, 0); err == nil { // This waits for the hook.
				context.AfterFunc(t.Context(), func() { _ = writer.Close() })
			}
		}()
		_, err := f.branch.Push(ctx, change("new", valuesFile))
		wantResult(t, "failed", err)
	})
}

func TestAPushThatWasNotSentIsNotInDoubt(t *testing.T) {
	f := newFixture(t, "https")
	f.fetch()
	for _, tc := range []struct {
		code   int
		header string
		want   time.Duration
	}{{429, "", time.Minute}, {429, "7", 7 * time.Second}, {403, "86400", time.Hour}, {429, "Tue, 01 Dec 2026 10:05:00 GMT", 5 * time.Minute}, {503, "", 0}} {
		f.branch.url = gitserver.Serve(t, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Retry-After", tc.header)
			w.Header().Set("Date", "Tue, 01 Dec 2026 10:00:00 GMT")
			w.WriteHeader(tc.code)
		}).URL
		err := f.tryPush("new")
		if got, is := errors.AsType[*UnavailableError](err); !is || got.RetryAfter != tc.want {
			t.Errorf("%+v: got %#v", tc, err)
		}
	}
}

func TestWriteAccessIsCheckedOnceAndWithoutAPush(t *testing.T) {
	overBothTransports(t, func(t *testing.T, f *fixture) {
		f.SetReadOnly(true)
		f.fetch()
		wantResult(t, "refused: reports: The credential is read-only.", f.branch.CheckPush(t.Context()))
		f.SetReadOnly(false)
		must(t, f.branch.CheckPush(t.Context()))
		requests := f.Requests()
		must(t, f.branch.CheckPush(t.Context()))
		equal(t, requests, f.Requests())
		equal(t, 0, f.Pushes())
		f.endpoint = f.endpoint.With("signingKey", "x")
		f.fetch()
		wantResult(t, "refused: the key signingKey of the Secret must be", f.branch.CheckPush(t.Context()))
	})
}
