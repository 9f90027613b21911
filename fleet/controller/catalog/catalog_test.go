// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/catalog"
	"github.com/windlass-dev/windlass/test/fakeapi"
)

// pages are responses by path. One may start with its status.
type pages map[string]string

func (p pages) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, found := p[r.URL.Path]
	switch {
	case !found:
		w.WriteHeader(http.StatusNotFound)
	case r.URL.Path == "/k8s" && (r.Header.Get("Snap-Device-Series") != "16" || r.URL.Query().Get("fields") != "revision,version"):
		w.WriteHeader(http.StatusBadRequest)
	case body == "403":
		w.WriteHeader(http.StatusForbidden)
	case body == "429":
		w.Header().Set("Retry-After", "7200")
		w.WriteHeader(http.StatusTooManyRequests)
	case strings.HasPrefix(body, "302 "):
		http.Redirect(w, r, body[4:], http.StatusFound)
	case body == "abort":
		panic(http.ErrAbortHandler)
	default:
		_, _ = io.WriteString(w, body)
	}
}

// source is a catalog with its server.
type source struct {
	*catalog.Reconciler

	t        *testing.T
	object   *fleetv1.VersionCatalog
	clock    *clocktesting.FakeClock
	handler  atomic.Pointer[http.HandlerFunc]
	requests atomic.Int32
}

func newSource(t *testing.T, spec fleetv1.VersionCatalogSpec) *source {
	t.Helper()
	s := &source{t: t, clock: clocktesting.NewFakeClock(fakeapi.Start)}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.requests.Add(1)
		(*s.handler.Load())(w, r)
	}))
	t.Cleanup(server.Close)
	spec.URL, spec.EndOfLifeURL = strings.Replace(spec.URL, "$", server.URL, 1), strings.Replace(spec.EndOfLifeURL, "$", server.URL, 1)
	s.object = &fleetv1.VersionCatalog{Namespace: "fleet", Name: "upstream", Generation: 1, Spec: spec}
	s.Reconciler = &catalog.Reconciler{Hub: fakeapi.Hub(t, s.object).Build(), Clock: s.clock}
	s.Outbound.Allow = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}
	return s
}

// read reconciles an hour later, and describes the status. Versions have the hour in which they were first seen.
func (s *source) read(ctx context.Context, handler http.HandlerFunc) string {
	s.t.Helper()
	s.handler.Store(&handler)
	s.clock.Step(time.Hour)
	key := client.ObjectKeyFromObject(s.object)
	if _, err := s.Reconcile(ctx, reconcile.Request{NamespacedName: key}); err != nil {
		s.t.Fatal(err)
	}
	if err := s.Hub.Get(ctx, key, s.object); err != nil {
		s.t.Fatal(err)
	}
	var parts []string
	for _, v := range s.object.Status.Versions {
		parts = append(parts, fmt.Sprint(v.Version, "@", v.FirstSeen.Sub(fakeapi.Start).Hours()))
	}
	ready := s.object.Status.Conditions[0]
	return strings.TrimSpace(strings.Join(append(parts, ready.Reason, ready.Message), " "))
}

func (s *source) want(p pages, want string) {
	s.t.Helper()
	if diff := cmp.Diff(want, s.read(s.t.Context(), p.ServeHTTP)); diff != "" {
		s.t.Errorf("%.200v (-want +got):\n%s", p, diff)
	}
}

func channels(latest string) pages {
	return pages{"/channels": `{"data": [{"id": "stable", "latest": "v1.26.3+k3s1"}, {"id": "v1.35"}, {"id": "v1.34-testing", "latest": "v1.34.9-rc1+k3s1"},
		{"id": "v1.34", "latest": "` + latest + `"}]}`}
}

func TestEachSourceFormatIsParsed(t *testing.T) {
	entry := func(track, risk, architecture, version string) string {
		return fmt.Sprintf(`{"channel": {"track": %q, "risk": %q, "name": %[2]q, "architecture": %q, "released-at": "2026-01-01T00:00:00Z"}, "revision": 29, "version": %q}`,
			track, risk, architecture, version)
	}
	newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes, URL: "$/release/"}).want(
		pages{"/release/stable.txt": "302 /cdn", "/cdn": "v1.34.2\n", "/release/stable-1.32.txt": "v1.32.11"}, "v1.34.2@1 v1.32.11@1 Available")
	newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, URL: "$/channels"}).want(channels("v1.34.2+k3s1"), "v1.34.2+k3s1@1 Available")
	newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceRKE2, URL: "$/channels"}).want(channels("v1.34.2+rke2r1"), "v1.34.2+rke2r1@1 Available")
	newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceSnap, URL: "$/k8s"}).want(pages{"/k8s": `{"channel-map": [` + strings.Join([]string{
		entry("1.33-classic", "stable", "amd64", "v1.33.9"), entry("1.33-classic", "stable", "arm64", "v1.33.8"),
		entry("1.33-classic", "edge", "amd64", "v1.33.10"), entry("latest", "stable", "amd64", "v1.35.0"),
	}, ",") + "]}"}, "v1.33.9@1 v1.33.8@1 Available")

	s := newSource(t, fleetv1.VersionCatalogSpec{
		EndOfLifeURL: "$/eol", Versions: []fleetv1.ListedVersion{{Version: "v1.32.1"}}, Minors: []fleetv1.CatalogMinor{{Minor: "v1.32", EndOfLife: "2037-01-01"}},
	})
	s.want(pages{"/eol": `{"result": {"releases": [{"name": "1.35", "eolFrom": null}, {"name": "1.34", "eolFrom": "2026-10-27"}, {"name": "1.32", "eolFrom": "2026-02-28"}]}}`},
		"v1.32.1@1 Available")
	s.want(pages{"/eol": "<html>"}, "v1.32.1@1 Available reading endOfLifeURL: the response is not in the format of this source")
	if got := []string{s.object.EndOfLife("v1.32"), s.object.EndOfLife("v1.34"), s.object.EndOfLife("v1.35")}; !cmp.Equal(got, []string{"2037-01-01", "2026-10-27", ""}) {
		t.Errorf("end of life: %q", got)
	}
}

func TestAFailingEndOfLifeURLDelaysNoRelease(t *testing.T) {
	for response, want := range map[string]string{"abort": "the server is unreachable", "429": "the server returned status 429" + limited} {
		t.Run(response, func(t *testing.T) {
			s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, URL: "$/channels", EndOfLifeURL: "$/eol"})
			responses := channels("v1.34.1+k3s1")
			responses["/eol"] = response
			s.want(responses, "v1.34.1+k3s1@1 Available reading endOfLifeURL: "+want)
			status := s.object.Status
			got := fmt.Sprintf("%d failures, next read in %s", status.Failures, status.NextReadAt.Sub(s.clock.Now()))
			if diff := cmp.Diff("0 failures, next read in 1h0m0s", got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestFailingSourceChangesNothing(t *testing.T) {
	s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, URL: "$/channels"})
	s.want(channels("v1.34.1+k3s1"), "v1.34.1+k3s1@1 Available")
	const known = "v1.34.2+k3s1@2 v1.34.1+k3s1@1 "
	const unavailable = known + "SourceUnavailable reading source K3s: "
	s.want(channels("v1.34.2+k3s1"), known+"Available")
	s.want(channels("v1.26.3+k3s1"), known+"SourceWentBackwards source K3s has v1.26.3+k3s1 as the newest release of v1.34, so its whole response is ignored")
	for body, want := range map[string]string{
		"<html>private</html>": "the response is not in the format of this source", "{}": "the response is not in the format of this source",
		"abort": "the server is unreachable", "302 /channels": "the server returned status 302", strings.Repeat(" ", 3<<20): "the response exceeds 2 MiB",
	} {
		s.want(pages{"/channels": body}, unavailable+want)
	}
	s.want(pages{"/channels": "429"}, unavailable+"the server returned status 429"+limited)
	before := s.requests.Load()
	if s.want(channels("v1.34.3+k3s1"), unavailable+"the server returned status 429"+limited); s.requests.Load() != before {
		t.Error("it was asked before its Retry-After")
	}
	s.want(channels("v1.34.1+k3s1"), known+"SourceWentBackwards source K3s has withdrawn v1.34.2+k3s1; "+
		"list it in spec.versions with blocked: true or accepted: true")
	s.object.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.34.2", Blocked: true}}
	if err := s.Hub.Update(t.Context(), s.object); err != nil {
		t.Fatal(err)
	}
	s.want(channels("v1.34.1+k3s1"), known+"Available")
	s.Timeout = time.Millisecond
	if got := s.read(t.Context(), func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }); got != unavailable+"the request timed out" {
		t.Errorf("a source that hangs: %s", got)
	}
}

func TestNoRequestWithoutASourceOrToALocalAddress(t *testing.T) {
	listed := newSource(t, fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{{Version: "v1.34.9"}, {Version: "v1.34.10"}}})
	listed.want(nil, "v1.34.10@1 v1.34.9@1 Available")
	local := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, URL: "$/channels"})
	local.Outbound.Allow = nil
	if got := local.read(t.Context(), channels("v1.34.1+k3s1").ServeHTTP); !strings.Contains(got, "the URL is not allowed") || local.requests.Load() > 0 {
		t.Errorf("%d requests: %s", local.requests.Load(), got)
	}
}

func TestAMirrorMayForbidOnlyOldMarkers(t *testing.T) {
	s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes, URL: "$"})
	s.want(pages{"/stable.txt": "403"}, "SourceUnavailable reading source Kubernetes: stable.txt: the server returned status 403")
	s.want(pages{"/stable.txt": "v1.34.2", "/stable-1.33.txt": "403", "/stable-1.32.txt": "v1.32.11"}, "v1.34.2@2 v1.32.11@2 Available")
}

const limited = " because of a rate limit; the hub waits for its reset"

func TestARateLimitOfGitHubIsNotAMissingMarker(t *testing.T) {
	s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes, URL: "$"})
	got := s.read(t.Context(), func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/stable.txt" {
			_, _ = io.WriteString(w, "v1.34.2")
			return
		}
		w.Header().Set("Date", "Thu, 01 Jan 1970 00:00:00 GMT")
		w.Header().Set("X-Ratelimit-Remaining", "0")
		w.Header().Set("X-Ratelimit-Reset", "1199")
		w.WriteHeader(http.StatusForbidden)
	})
	if diff := cmp.Diff("SourceUnavailable reading source Kubernetes: stable-1.33.txt: the server returned status 403"+limited, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	result, err := s.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s.object)})
	if err != nil || result.RequeueAfter != 20*time.Minute {
		t.Errorf("the next read is after %s: %v", result.RequeueAfter, err)
	}
}

func TestAMissingMarkerWithdrawsNothing(t *testing.T) {
	const want = "v1.34.2@1 v1.33.5@1 v1.32.11@1 Available"
	s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes, URL: "$"})
	markers := pages{"/stable.txt": "v1.34.2", "/stable-1.33.txt": "v1.33.5", "/stable-1.32.txt": "v1.32.11"}
	s.want(markers, want)
	delete(markers, "/stable-1.33.txt")
	s.want(markers, want)
}

func TestFailedReadsBackOffFromSeconds(t *testing.T) {
	s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceK3s, URL: "$/channels"})
	var got []float64
	for _, p := range append(make([]pages, 12), channels("v1.34.1+k3s1"), nil) {
		s.read(t.Context(), p.ServeHTTP)
		result, err := s.Reconcile(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s.object)})
		if err != nil {
			t.Fatal(err)
		}
		got = append(got, result.RequeueAfter.Seconds())
	}
	if diff := cmp.Diff([]float64{5, 10, 20, 40, 80, 160, 320, 640, 1280, 2560, 3600, 3600, 3600, 5}, got); diff != "" {
		t.Errorf("seconds until the next read (-want +got):\n%s", diff)
	}
}

func TestWhichReleasesAreWithdrawn(t *testing.T) {
	for name, tc := range map[string]struct {
		// reads are stable.txt and stable-1.33.txt.
		reads [][2]string
		want  []string
	}{
		"a patch, while another minor version advances": {[][2]string{{"v1.34.1", "v1.33.5"}, {"v1.34.2", "v1.33.4"}}, []string{"v1.33.5"}},
		"a new minor version":                           {[][2]string{{"v1.34.0", "v1.33.5"}, {"v1.33.5", "v1.33.5"}}, []string{"v1.34.0"}},
		"also after its successor":                      {[][2]string{{"v1.33.5"}, {"v1.33.4"}, {"v1.33.6"}}, []string{"v1.33.5"}},
		"also while the source fails":                   {[][2]string{{"v1.33.5"}, {"v1.33.4"}, {"403"}}, []string{"v1.33.5"}},
		"not one that returns":                          {[][2]string{{"v1.33.5"}, {"v1.33.4"}, {"v1.33.5"}}, nil},
		"not the oldest minor version":                  {[][2]string{{"v1.34.1", "v1.33.5"}, {"v1.34.1", "403"}}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSource(t, fleetv1.VersionCatalogSpec{Source: fleetv1.SourceKubernetes, URL: "$"})
			for _, r := range tc.reads {
				s.read(t.Context(), pages{"/stable.txt": r[0], "/stable-1.33.txt": r[1]}.ServeHTTP)
			}
			var got []string
			for _, v := range s.object.Status.Versions {
				if v.Withdrawn {
					got = append(got, v.Version)
				}
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
