// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/test/gitserver"
)

// limitedResponse is an error of GitHub at 10:00:00, whose primary limit resets at 10:20:00.
type limitedResponse struct {
	code                           int
	remaining, retryAfter, message string
	want                           string
}

// serve answers the requests for one route with the error, and all others as far as is needed to reach each route.
func (l limitedResponse) serve(route string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		service := r.URL.Query().Get("service")
		switch {
		case strings.HasSuffix(r.URL.RequestURI(), route):
			now := time.Date(2026, 12, 1, 10, 0, 0, 0, time.UTC)
			w.Header().Set("Date", now.Format(http.TimeFormat))
			w.Header().Set("Content-Type", "application/json")
			w.Header().Set("Retry-After", l.retryAfter)
			w.Header().Set("X-Ratelimit-Remaining", l.remaining)
			w.Header().Set("X-Ratelimit-Reset", fmt.Sprint(now.Add(20*time.Minute).Unix()))
			w.WriteHeader(l.code)
			_, _ = fmt.Fprintf(w, `{"message":%q}`, l.message)
		case service != "":
			line := strings.Repeat("1", 40) + " refs/heads/main\x00shallow side-band-64k"
			w.Header().Set("Content-Type", "application/x-"+service+"-advertisement")
			_, _ = fmt.Fprintf(w, "%04x%s0000", len(line)+4, line)
		default:
			_, _ = io.WriteString(w, `{"id":42,"token":"ghs_1"}`)
		}
	}
}

func TestEachRequestRecognizesTheRateLimitsOfGitHub(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	must(t, err)
	privateKey := string(pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}))
	fetch := func(b *remoteBranch) error {
		_, err := b.Fetch(t.Context(), b.secret)
		return err
	}
	requests := map[string]func(*remoteBranch) error{
		"/installation": fetch, "/access_tokens": fetch, "=git-upload-pack": fetch, "/git-upload-pack": fetch,
		"=git-receive-pack": func(b *remoteBranch) error { return b.CheckPush(t.Context()) },
		"/git-receive-pack": func(b *remoteBranch) error { return b.apply(t.Context(), update{branch: "new", to: [20]byte{2}}) },
	}
	const secondary = "You have exceeded a secondary rate limit."
	for name, response := range map[string]limitedResponse{
		"the primary limit":        {code: 403, remaining: "0", want: "wait 20m1s"},
		"the same as 429":          {code: 429, remaining: "0", want: "wait 20m1s"},
		"a secondary limit":        {code: 403, remaining: "4000", message: secondary, want: "wait 1m0s or longer"},
		"one with a time":          {code: 403, remaining: "4000", retryAfter: "90", message: secondary, want: "wait 1m30s"},
		"both limits":              {code: 403, remaining: "0", retryAfter: "90", message: secondary, want: "wait 20m1s"},
		"only 429":                 {code: 429, want: "wait 1m0s or longer"},
		"a missing permission":     {code: 403, remaining: "4000", message: "Resource not accessible by integration", want: "refused"},
		"a wrong key at the limit": {code: 401, remaining: "0", message: "Bad credentials", want: "refused"},
	} {
		for route, request := range requests {
			e := gitserver.Serve(t, response.serve(route))
			e = e.With("githubAppID", "7").With("githubAppInstallationOwner", "platform").With("githubAppPrivateKey", privateKey).
				With("githubAppBaseURL", strings.Replace(e.URL, "clusters.git", "api/v3", 1))
			b := open(e)
			b.secret = e.Secret
			err := request(b)
			got := fmt.Sprint(err)
			blames := strings.Contains(got, "Secret") || strings.Contains(got, "credentials")
			if limit, is := errors.AsType[*UnavailableError](err); is && strings.Contains(got, "because of a rate limit") && !blames {
				if got = "wait " + limit.RetryAfter.String(); limit.Guessed {
					got += " or longer"
				}
			} else if isRefused(err) {
				got = "refused"
			}
			if diff := cmp.Diff(response.want, got); diff != "" {
				t.Errorf("%s at %s (-want +got):\n%s", name, route, diff)
			}
		}
	}
}
