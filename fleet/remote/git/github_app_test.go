// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	clocktesting "k8s.io/utils/clock/testing"

	"github.com/windlass-dev/windlass/test/gitserver"
)

// fakeGitHub implements the token exchange as GitHub documents it, for App 7 with installation 42, in front of a Git server.
type fakeGitHub struct {
	clock  *clocktesting.FakeClock
	key    *rsa.PrivateKey
	issued atomic.Int32
}

func (g *fakeGitHub) asApp(next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var claims jwt.RegisteredClaims
		_, err := jwt.ParseWithClaims(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), &claims,
			func(*jwt.Token) (any, error) { return &g.key.PublicKey, nil },
			jwt.WithValidMethods([]string{"RS256"}), jwt.WithIssuer("7"), jwt.WithIssuedAt(), jwt.WithExpirationRequired(), jwt.WithTimeFunc(g.clock.Now))
		if err != nil || claims.ExpiresAt.Sub(g.clock.Now()) > 10*time.Minute {
			http.Error(w, `{"message":"Bad credentials"}`, http.StatusUnauthorized)
			return
		}
		next(w, r)
	}
}

func (g *fakeGitHub) serve(t *testing.T, backend gitserver.Endpoint) gitserver.Endpoint {
	target, errURL := url.Parse(strings.TrimSuffix(backend.URL, "/clusters.git"))
	config, errTLS := tlsConfig(backend.Secret)
	must(t, errors.Join(errURL, errTLS))
	mux, proxy := http.NewServeMux(), httputil.NewSingleHostReverseProxy(target)
	proxy.Transport = &http.Transport{TLSClientConfig: config, DisableKeepAlives: true}
	mux.Handle("GET /api/v3/repos/platform/clusters/installation", g.asApp(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, `{"id":42}`) }))
	mux.Handle("POST /api/v3/app/installations/42/access_tokens", g.asApp(func(w http.ResponseWriter, r *http.Request) {
		scope, _ := io.ReadAll(r.Body)
		equal(t, `{"repositories":["clusters"],"permissions":{"contents":"write"}}`, string(scope))
		g.issued.Add(1)
		w.WriteHeader(http.StatusCreated)
		_, _ = fmt.Fprintf(w, `{"token":"ghs_%s","expires_at":%[1]q}`, g.clock.Now().Add(time.Hour).Format(time.RFC3339))
	}))
	mux.HandleFunc("/clusters.git/", func(w http.ResponseWriter, r *http.Request) {
		user, token, _ := r.BasicAuth()
		if expiry, _ := time.Parse(time.RFC3339, strings.TrimPrefix(token, "ghs_")); user != "x-access-token" || !expiry.After(g.clock.Now()) {
			http.Error(w, token+" has expired", http.StatusUnauthorized)
			return
		}
		body, _ := io.ReadAll(r.Body) // The backend may respond before the proxy has read the request.
		r.Body = io.NopCloser(bytes.NewReader(body))
		r.Header.Set("Authorization", "Basic "+basicAuth(backend.Secret))
		proxy.ServeHTTP(w, r)
	})
	e := gitserver.Serve(t, mux.ServeHTTP)
	return e.With("githubAppID", "7\n").With("githubAppInstallationID", "42").With("githubAppBaseURL", strings.Replace(e.URL, "clusters.git", "api/v3", 1)).
		With("githubAppPrivateKey", string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(g.key)})))
}

func TestGitHubApp(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	must(t, err)
	f, g := newFixture(t, "https"), &fakeGitHub{clock: clocktesting.NewFakeClock(time.Unix(1800000000, 0)), key: key}
	app := g.serve(t, f.HTTPS)
	f.endpoint, f.branch.url, f.branch.clock = app, app.URL, g.clock
	f.fetch()
	for tokens := 1; tokens <= 2; tokens++ {
		must(t, f.tryPush(strconv.Itoa(tokens)))
		equal(t, tokens, int(g.issued.Load()))
		g.clock.Step(time.Hour)
	}
	f.branch.token.ExpiresAt = g.clock.Now().Add(time.Hour) // as if it were revoked
	wantResult(t, "refused: reports: *** has expired", f.tryFetch())
	f.fetch()

	for want, e := range map[string]gitserver.Endpoint{
		"ok":                   app.With("githubAppInstallationID", "").With("githubAppInstallationOwner", "platform"),
		"refused: exactly one": app.With("githubAppInstallationOwner", "platform"),
		"refused: 404 Not Found; check the githubApp keys": app.With("githubAppInstallationID", "1"),
		"refused: reports: Bad credentials":                app.With("githubAppID", "8"),
		"refused: githubAppID of the Secret is required":   app.With("githubAppID", ""),
		"refused: RSA private key":                         app.With("githubAppPrivateKey", "x"),
		"refused: must be an https URL":                    app.With("githubAppBaseURL", "api/v3"),
		"refused: cannot use SSH":                          {URL: f.SSH.URL, Secret: app.Secret},
	} {
		f.endpoint, f.branch.url = e, e.URL
		wantResult(t, want, f.tryFetch())
	}
}
