// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"maps"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode"
)

const maxRedirects = 3

// httpsTransport uses Git's smart HTTP protocol.
type httpsTransport struct {
	client                      http.Client
	url, service, authorization string
	// body belongs to the last response.
	body io.ReadCloser
}

func (b *remoteBranch) dialHTTPS(ctx context.Context, u *url.URL, service string) (transport, error) {
	config, err := tlsConfig(b.secret)
	if err != nil {
		return nil, err
	}
	u.User = nil // See credentials.
	t := &httpsTransport{url: strings.TrimSuffix(u.String(), "/"), service: service, body: http.NoBody}
	t.client.CheckRedirect, t.client.Transport = sameServer, &http.Transport{
		DialContext: b.rules.Dial, Proxy: http.ProxyFromEnvironment, TLSClientConfig: config, DisableKeepAlives: true,
		TLSHandshakeTimeout: 30 * time.Second, // A handshake outlasts the context of its request.
	}
	if err := b.renewToken(ctx, &t.client, u); err != nil {
		return nil, err
	}
	switch basic, token := basicAuth(b.credentials()), secretLine(b.secret, "bearerToken"); {
	case basic != "" && token != "":
		return nil, refused("the Secret has both bearerToken and username or password, which are mutually exclusive; remove one")
	case strings.ContainsFunc(token, unicode.IsControl):
		return nil, refused("the key bearerToken of the Secret must be a single line")
	case token != "":
		t.authorization = "Bearer " + token
	case basic != "":
		t.authorization = "Basic " + basic
	}
	return t, nil
}

// credentials returns the Secret with the token of its GitHub App, or with the user of the URL if it has only a password.
func (b *remoteBranch) credentials() map[string][]byte {
	secret := maps.Clone(b.secret)
	switch u, err := url.Parse(b.url); {
	case b.token.Token != "":
		secret["username"], secret["password"] = []byte("x-access-token"), []byte(b.token.Token)
	case err == nil && secretLine(secret, "username") == "" && secretLine(secret, "password") != "":
		secret["username"] = []byte(u.User.Username())
	}
	return secret
}

// sameServer keeps a redirect from taking credentials elsewhere.
func sameServer(next *http.Request, via []*http.Request) error {
	if u := via[0].URL; next.URL.Scheme != u.Scheme || next.URL.Host != u.Host || via[0].Method != http.MethodGet || len(via) > maxRedirects {
		return http.ErrUseLastResponse
	}
	return nil
}

func tlsConfig(secret map[string][]byte) (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	for _, key := range []string{"ca.crt", "caFile"} {
		if len(secret[key]) == 0 {
			continue
		}
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(secret[key]) {
			return nil, refused("the key " + key + " of the Secret must contain certificates in PEM format")
		}
		break
	}
	if len(secret["tls.crt"])+len(secret["tls.key"]) > 0 {
		pair, err := tls.X509KeyPair(secret["tls.crt"], secret["tls.key"])
		if err != nil {
			return nil, refused("the keys tls.crt and tls.key of the Secret must be a certificate and its private key in PEM format")
		}
		config.Certificates = []tls.Certificate{pair}
	}
	return config, nil
}

func (t *httpsTransport) advertisement(ctx context.Context) (io.Reader, error) {
	suffix := "/info/refs?service=" + t.service
	response, err := t.do(ctx, http.MethodGet, suffix, nil)
	if err != nil {
		return nil, err
	}
	redirected, found := strings.CutSuffix(response.Request.URL.String(), suffix)
	if !found || !strings.HasPrefix(response.Header.Get("Content-Type"), "application/x-"+t.service+"-advertisement") {
		return nil, refused("the response is not from a Git repository; check spec.url and the credentials in the Secret")
	}
	t.url = redirected
	return t.body, nil
}

func (t *httpsTransport) exchange(ctx context.Context, request []byte) (io.Reader, error) {
	_, err := t.do(ctx, http.MethodPost, "/"+t.service, request)
	return t.body, err
}

func (t *httpsTransport) close() { _ = t.body.Close() }

func (t *httpsTransport) do(ctx context.Context, method, suffix string, body []byte) (*http.Response, error) {
	t.close()
	request, err := http.NewRequestWithContext(ctx, method, t.url+suffix, bytes.NewReader(body))
	if err != nil {
		return nil, refused("spec.url is not a valid URL")
	}
	request.Header.Set("User-Agent", "git/windlass") // Some servers recognize Git clients by this prefix.
	if method == http.MethodPost {
		request.Header.Set("Content-Type", "application/x-"+t.service+"-request")
		request.Header.Set("Accept", "application/x-"+t.service+"-result")
	}
	if t.authorization != "" {
		request.Header.Set("Authorization", t.authorization)
	}
	response, err := t.client.Do(request)
	if _, is := errors.AsType[*tls.CertificateVerificationError](err); is {
		return nil, refused("the certificate of the server is not trusted; check its name and expiry, and the key ca.crt of the Secret")
	}
	// After a POST the result must stay unknown, because the server may have processed it.
	if alert, is := errors.AsType[*net.OpError](err); is && alert.Op == "remote error" && method == http.MethodGet {
		return nil, refused("the server rejected the connection (" + alert.Err.Error() + "); check spec.url, and the keys tls.crt and tls.key " +
			"of the Secret")
	}
	if err != nil {
		return nil, connectionError(err)
	}
	if t.body = response.Body; response.StatusCode >= http.StatusMultipleChoices {
		return nil, statusError(response)
	}
	return response, nil
}
