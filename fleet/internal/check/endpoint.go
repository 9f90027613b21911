// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// maxResponse limits the body of a response.
const maxResponse = 1 << 20

// endpoint is a URL with its credential. Both come from one Secret, so that the author of a Check cannot send a token elsewhere.
type endpoint struct {
	url     *url.URL
	headers http.Header
	roots   *x509.CertPool
	rules   outbound.Rules
}

func newEndpoint(secret *corev1.Secret, rules outbound.Rules) (endpoint, error) {
	u, err := url.Parse(strings.TrimSpace(string(secret.Data["url"])))
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
		return endpoint{}, errors.New("the key url must hold an http or https URL, for example https://prometheus.example.com")
	}
	e := endpoint{url: u, rules: rules}
	if e.headers, err = readHeaders(secret); err != nil {
		return e, err
	}
	if u.Scheme == "http" && (mayHoldCredential(e.headers) || u.User != nil) && !rules.Insecure {
		return e, errors.New("an http URL would send the credential in clear text; use https, or no token and no other headers than X-Scope-OrgID and Thanos-Tenant")
	}
	if address, err := netip.ParseAddr(u.Hostname()); err == nil { // the dialler does not see it behind a proxy
		if err := rules.Check(address); err != nil {
			return e, err
		}
	}
	if ca := secret.Data["ca.crt"]; len(ca) > 0 {
		if e.roots = x509.NewCertPool(); !e.roots.AppendCertsFromPEM(ca) {
			return e, errors.New("the key ca.crt must hold certificates in PEM format")
		}
	}
	return e, nil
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
	data, err := io.ReadAll(io.LimitReader(res.Body, maxResponse+1))
	switch {
	case err != nil:
		return 0, nil, outbound.Describe(err)
	case len(data) > maxResponse:
		return 0, nil, fmt.Errorf("the response exceeds %d MiB", maxResponse>>20)
	}
	return res.StatusCode, data, nil
}
