// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package catalog

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/engine/outbound"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/policy/version"
)

const (
	maxResponse  = 2 << 20
	maxErrorBody = 4 << 10
	// olderMinors is how many minor versions before the newest one are read from the source Kubernetes.
	olderMinors = 7
)

var (
	release = regexp.MustCompile(`^v1\.\d{1,3}\.\d{1,4}(\+[0-9a-z]{1,20})?$`)
	minorID = regexp.MustCompile(`^v1\.\d{1,3}$`)

	errFormat = errors.New("the response is not in the format of this source")
)

// statusError is a response other than 200.
type statusError struct {
	code        int
	retryAfter  time.Duration
	isRateLimit bool
}

func newStatusError(res *http.Response) *statusError {
	body, _ := io.ReadAll(io.LimitReader(res.Body, maxErrorBody)) // Without it, the headers decide.
	e := &statusError{code: res.StatusCode, retryAfter: outbound.RetryAfter(res.Header), isRateLimit: outbound.RateLimited(res, body)}
	if e.isRateLimit {
		e.retryAfter = cmp.Or(e.retryAfter, outbound.DefaultRetryAfter)
	}
	return e
}

func (e *statusError) Error() string {
	if e.isRateLimit {
		return fmt.Sprintf("the server returned status %d because of a rate limit; the hub waits for its reset", e.code)
	}
	return fmt.Sprintf("the server returned status %d", e.code)
}

// offers are the newest releases by minor version. A snap channel has one for each architecture. An empty entry means that
// the release is unknown.
type offers map[string][]string

// revisions holds what the channels of a snap offer, by version.
type revisions map[string][]fleetv1.ReleaseValue

// nodeArchitectures has the architectures that the snap store and Kubernetes name differently.
var nodeArchitectures = map[string]string{"armhf": "arm", "ppc64el": "ppc64le"}

// isMissing reports whether a file does not exist. Object stores answer 403 for that to clients that may not list the bucket.
func isMissing(err error) bool {
	status, is := errors.AsType[*statusError](err)
	if !is || status.isRateLimit {
		return false
	}
	return status.code == http.StatusNotFound || status.code == http.StatusForbidden
}

// fetcher reads sources. Its errors never quote a response.
type fetcher struct {
	rules outbound.Rules
	// mirror is empty without a Secret.
	mirror kube.Endpoint
}

// RoundTrip uses the credential and the CA only for the mirror's own scheme, host and port, so that no redirect takes them elsewhere.
func (f fetcher) RoundTrip(req *http.Request) (*http.Response, error) {
	if err := f.rules.CheckHost(req.URL.Hostname()); err != nil {
		return nil, err
	}
	transport := &http.Transport{DialContext: f.rules.Dial, Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true, DisableCompression: true}
	req = req.Clone(req.Context())
	req.Header.Del("Referer") // the URL may be from a Secret
	if own := f.mirror.URL; own != nil && own.Scheme == req.URL.Scheme && own.Host == req.URL.Host {
		maps.Copy(req.Header, f.mirror.Headers)
		transport.TLSClientConfig = &tls.Config{RootCAs: f.mirror.Roots, MinVersion: tls.VersionTLS12}
	}
	return transport.RoundTrip(req)
}

func (f fetcher) get(ctx context.Context, url string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, errors.New("the URL is not valid")
	}
	req.Header.Set("Snap-Device-Series", "16") // The snap store requires this header.
	req.Header.Set("Accept", "application/json, text/plain")
	c := http.Client{
		Transport: f,
		CheckRedirect: func(next *http.Request, via []*http.Request) error {
			if len(via) > 5 || next.URL.Scheme != "https" && req.URL.Scheme == "https" {
				return http.ErrUseLastResponse
			}
			return nil
		},
	}
	res, err := c.Do(req)
	if err != nil {
		return nil, outbound.Describe(err)
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode != http.StatusOK {
		return nil, newStatusError(res)
	}
	return outbound.ReadBody(res, maxResponse)
}

func getJSON[T any](ctx context.Context, f fetcher, url string) (value T, err error) {
	data, err := f.get(ctx, url)
	if err == nil && json.Unmarshal(data, &value) != nil {
		err = errFormat
	}
	return value, err
}

// newest returns the newest release of each minor version, as the source has it. It may be of another minor version.
func (f fetcher) newest(ctx context.Context, spec *fleetv1.VersionCatalogSpec) (byMinor offers, byVersion revisions, err error) {
	address := spec.URL
	if f.mirror.URL != nil {
		address = f.mirror.URL.String()
	}
	url := func(standard string) string { return strings.TrimSuffix(cmp.Or(address, standard), "/") }
	switch spec.Source {
	case fleetv1.SourceKubernetes:
		byMinor, err = f.markers(ctx, url("https://dl.k8s.io/release"))
	case fleetv1.SourceRKE2:
		byMinor, err = f.channels(ctx, url("https://update.rke2.io/v1-release/channels"))
	case fleetv1.SourceK3s:
		byMinor, err = f.channels(ctx, url("https://update.k3s.io/v1-release/channels"))
	case fleetv1.SourceSnap:
		byMinor, byVersion, err = f.snap(ctx, url("https://api.snapcraft.io/v2/snaps/info/k8s")+"?fields=revision,version")
	}
	invalid := func(v string) bool { return !release.MatchString(v) }
	if maps.DeleteFunc(byMinor, func(_ string, all []string) bool { return slices.ContainsFunc(all, invalid) }); err == nil && len(byMinor) == 0 {
		err = errFormat
	}
	return byMinor, byVersion, err
}

func (f fetcher) markers(ctx context.Context, base string) (offers, error) {
	marker := func(name string) (string, error) {
		data, err := f.get(ctx, base+"/"+name+".txt")
		text := strings.TrimSpace(string(data))
		if err == nil && !release.MatchString(text) {
			err = errFormat
		}
		if err != nil {
			return "", fmt.Errorf("%s.txt: %w", name, err)
		}
		return text, nil
	}
	text, err := marker("stable")
	if err != nil {
		return nil, err
	}
	stable, err := version.Parse(text)
	if err != nil {
		return nil, errFormat
	}
	byMinor := offers{stable.Minor(0): {text}}
	for i := 1; i <= olderMinors; i++ {
		minor := stable.Minor(-i)
		v, err := marker("stable-" + strings.TrimPrefix(minor, "v"))
		switch {
		case isMissing(err): // a mirror may lack old ones
			byMinor[minor] = nil
		case err != nil:
			return nil, err
		default:
			byMinor[minor] = []string{v}
		}
	}
	return byMinor, nil
}

func (f fetcher) channels(ctx context.Context, url string) (offers, error) {
	list, err := getJSON[struct{ Data []struct{ ID, Latest string } }](ctx, f, url)
	byMinor := offers{}
	for _, channel := range list.Data {
		if minorID.MatchString(channel.ID) { // stable and latest have gone back and forth
			byMinor[channel.ID] = []string{channel.Latest}
		}
	}
	return byMinor, err
}

// snap returns the releases of all architectures of each stable channel.
func (f fetcher) snap(ctx context.Context, url string) (offers, revisions, error) {
	info, err := getJSON[struct {
		Channels []struct {
			Channel  struct{ Track, Risk, Architecture string }
			Revision json.Number
			Version  string
		} `json:"channel-map"`
	}](ctx, f, url)
	byMinor := offers{}
	byVersion := revisions{}
	for _, c := range info.Channels {
		minor, classic := strings.CutSuffix("v"+c.Channel.Track, "-classic")
		v := "v" + strings.TrimPrefix(c.Version, "v")
		if !classic || !minorID.MatchString(minor) || c.Channel.Risk != "stable" {
			continue
		}
		if !slices.Contains(byMinor[minor], v) {
			byMinor[minor] = append(byMinor[minor], v)
		}
		architecture := cmp.Or(nodeArchitectures[c.Channel.Architecture], c.Channel.Architecture)
		byVersion[v] = append(byVersion[v], fleetv1.RevisionValue(architecture, c.Revision.String()))
	}
	return byMinor, byVersion, err
}

func (f fetcher) endOfLife(ctx context.Context, url string) (minors []fleetv1.CatalogMinor, err error) {
	const most = 100
	product, err := getJSON[struct {
		Result struct {
			Releases []struct{ Name, EOLFrom string }
		}
	}](ctx, f, url)
	for _, r := range product.Result.Releases {
		if _, err := time.Parse(time.DateOnly, r.EOLFrom); err == nil && minorID.MatchString("v"+r.Name) && len(minors) < most {
			minors = append(minors, fleetv1.CatalogMinor{Minor: "v" + r.Name, EndOfLife: r.EOLFrom})
		}
	}
	if err == nil && len(minors) == 0 {
		err = errFormat
	}
	return slices.Clip(minors), err
}
