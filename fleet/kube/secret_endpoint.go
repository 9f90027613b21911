// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"crypto/x509"
	"errors"
	"net/http"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// The code in secret*.go parses the Secrets that Checks and VersionCatalogs refer to.

// Endpoint is a URL with its credential. Both come from one Secret, so that a user who refers to it cannot send a token elsewhere.
type Endpoint struct {
	URL     *url.URL
	Headers http.Header
	// Roots is nil for the CAs of the system.
	Roots *x509.CertPool
}

// ParseEndpoint reads the keys url, token, headers and ca.crt. Its errors quote no credential.
func ParseEndpoint(secret *corev1.Secret, rules outbound.Rules) (Endpoint, error) {
	u, err := url.Parse(strings.TrimSpace(string(secret.Data["url"])))
	if err != nil || u.Host == "" || u.Scheme != "https" && u.Scheme != "http" {
		return Endpoint{}, errors.New("the key url must hold an http or https URL, for example https://server.example.com")
	}
	e := Endpoint{URL: u}
	if e.Headers, err = readHeaders(secret); err != nil {
		return e, err
	}
	if u.Scheme == "http" && (mayHoldCredential(e.Headers) || u.User != nil) && !rules.Insecure {
		return e, errors.New("an http URL would send the credential in clear text; use https, or no token and no other headers than X-Scope-OrgID and Thanos-Tenant")
	}
	if ca := secret.Data["ca.crt"]; len(ca) > 0 {
		if e.Roots = x509.NewCertPool(); !e.Roots.AppendCertsFromPEM(ca) {
			return e, errors.New("the key ca.crt must hold certificates in PEM format")
		}
	}
	return e, rules.CheckHost(u.Hostname())
}
