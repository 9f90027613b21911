// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/crypto/x509roots/fallback/bundle"
	"k8s.io/client-go/util/cert"
)

func TestExtraCACertificatesAreAddedToTheDefaultRoots(t *testing.T) {
	if os.Getenv("TEST_SERVER") != "" {
		reportTrust(t)
		return
	}
	answer := http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})
	private, privateCA := serveTLS(t, answer)
	other, otherCA := serveTLS(t, answer)
	proxy, proxyCA := serveTLS(t, tunnelTo(strings.TrimPrefix(private, "https://")))
	extra, serverOnly := "WINDLASS_EXTRA_CA_FILE="+fileWith(t, privateCA+proxyCA), "WINDLASS_EXTRA_CA_FILE="+fileWith(t, privateCA)
	system := fileWith(t, otherCA)
	// An empty file and an empty directory hide the roots of this machine, as in the image.
	image := []string{"SSL_CERT_FILE=" + os.DevNull, "SSL_CERT_DIR=" + t.TempDir()}
	for name, tc := range map[string]struct {
		env  []string
		want string
	}{
		"no value":                {nil, "trusted: public"},
		"a private CA":            {[]string{extra}, "trusted: public private proxy"},
		"a proxy with another CA": {[]string{serverOnly}, "trusted: public private"},
		"SSL_CERT_FILE":           {[]string{"SSL_CERT_FILE=" + system}, "trusted: other"},
		"SSL_CERT_FILE and a CA":  {[]string{extra, "SSL_CERT_FILE=" + system}, "trusted: other"},
		"a system with roots":     {[]string{extra, "SSL_CERT_FILE=", "SSL_CERT_DIR=" + filepath.Dir(system)}, "trusted: private other proxy"},
		"a damaged CA":            {[]string{"WINDLASS_EXTRA_CA_FILE=" + fileWith(t, privateCA[:100])}, "has a damaged PEM block at position 1"},
	} {
		t.Run(name, func(t *testing.T) {
			// The roots of a process can be set only once.
			child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestExtraCACertificatesAreAddedToTheDefaultRoots$")
			child.Env = append(append([]string{"TEST_SERVER=" + private, "TEST_OTHER=" + other, "TEST_PROXY=" + proxy}, image...), tc.env...)
			out, err := child.Output()
			if err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			got, _, _ := strings.Cut(string(out), "\n")
			if name == "a system with roots" { // This machine may have the public ones.
				got = strings.Replace(got, " public", "", 1)
			}
			if _, problem, failed := strings.Cut(got, ") "); failed {
				got, _, _ = strings.Cut(problem, ";")
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// reportTrust starts the hub as far as it gets without a cluster, and prints whom its default roots then trust.
func reportTrust(t *testing.T) {
	t.Helper()
	c := command()
	c.SetArgs([]string{"--hub-id=hub", "--kubeconfig=/nowhere"})
	if err := c.ExecuteContext(t.Context()); !errors.Is(err, os.ErrNotExist) {
		_, _ = fmt.Fprintln(os.Stdout, err)
		return
	}
	trusted := []string{"trusted:"}
	for root := range bundle.Roots() {
		public, _ := x509.ParseCertificate(root.Certificate)
		if _, err := public.Verify(x509.VerifyOptions{CurrentTime: public.NotBefore}); err == nil {
			trusted = append(trusted, "public")
			break
		}
	}
	proxy, _ := url.Parse(os.Getenv("TEST_PROXY"))
	for _, route := range []struct {
		name, url string
		proxy     *url.URL
	}{{"private", os.Getenv("TEST_SERVER"), nil}, {"other", os.Getenv("TEST_OTHER"), nil}, {"proxy", os.Getenv("TEST_SERVER"), proxy}} {
		request, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, route.url, nil)
		if response, err := (&http.Transport{Proxy: http.ProxyURL(route.proxy)}).RoundTrip(request); err == nil {
			_ = response.Body.Close()
			trusted = append(trusted, route.name)
		}
	}
	_, _ = fmt.Fprintln(os.Stdout, strings.Join(trusted, " "))
}

// serveTLS starts a server with a CA of its own, and returns its URL and its certificates.
func serveTLS(t *testing.T, handler http.Handler) (address, certificates string) {
	t.Helper()
	chain, key, err := cert.GenerateSelfSignedCertKey("127.0.0.1", nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(handler)
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	server.Config.ErrorLog = log.New(io.Discard, "", 0)
	server.StartTLS()
	t.Cleanup(server.Close)
	return server.URL, string(chain)
}

// tunnelTo answers each CONNECT request with a tunnel to one server.
func tunnelTo(address string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		server, err := (&net.Dialer{}).DialContext(context.WithoutCancel(r.Context()), "tcp", address)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer func() { _ = server.Close() }()
		client, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		defer func() { _ = client.Close() }()
		_, _ = io.WriteString(client, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(client, server) }()
		_, _ = io.Copy(server, client)
	}
}

func fileWith(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "ca.crt")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}
