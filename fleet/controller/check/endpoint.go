// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/engine/outbound"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// maxResponse limits the body of a response.
const maxResponse = 1 << 20

// endpoint is the server of a Prometheus or webhook check.
type endpoint struct {
	url     *url.URL
	headers http.Header
	roots   *x509.CertPool
	rules   outbound.Rules
}

func newEndpoint(secret *corev1.Secret, rules outbound.Rules) (endpoint, error) {
	e, err := kube.ParseEndpoint(secret, rules)
	return endpoint{url: e.URL, headers: e.Headers, roots: e.Roots, rules: rules}, err
}

// post returns the status and the body of the response. Its errors have neither the URL nor the body.
func (e endpoint) post(ctx context.Context, to *url.URL, contentType, body string) (int, []byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, to.String(), strings.NewReader(body))
	if err != nil {
		return 0, nil, errors.New("the URL is not valid")
	}
	req.Header = e.headers.Clone()
	req.Header.Set("Content-Type", contentType)
	c := http.Client{
		Transport: &http.Transport{
			DialContext: e.rules.Dial, Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true, DisableCompression: true,
			TLSClientConfig: &tls.Config{RootCAs: e.roots, MinVersion: tls.VersionTLS12},
		},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	res, err := c.Do(req)
	if err != nil {
		return 0, nil, outbound.Describe(err)
	}
	defer func() { _ = res.Body.Close() }()
	data, err := outbound.ReadBody(res, maxResponse)
	return res.StatusCode, data, err
}
