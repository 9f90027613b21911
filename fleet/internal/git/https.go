// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package git

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode"

	"github.com/windlass-dev/windlass/engine/outbound"
)

const maxRedirects = 3

// httpsTransport uses Git's smart HTTP protocol.
type httpsTransport struct {
	client                      http.Client
	url, service, authorization string
	// body is that of the last response.
	body io.ReadCloser
}

func newHTTPS(u *url.URL, service string, secret map[string][]byte, rules outbound.Rules) (transport, error) {
	config, err := tlsConfig(secret)
	if err != nil {
		return nil, err
	}
	t := &httpsTransport{url: strings.TrimSuffix(u.String(), "/"), service: service, body: http.NoBody}
	switch basic, token := basicAuth(secret), secretLine(secret, "bearerToken"); {
	case basic != "" && token != "":
		return nil, refused("the Secret has both bearerToken and username or password, which are mutually exclusive; remove one")
	case strings.ContainsFunc(token, unicode.IsControl):
		return nil, refused("the key bearerToken of the Secret must be a single line")
	case token != "":
		t.authorization = "Bearer " + token
	case basic != "":
		t.authorization = "Basic " + basic
	}
	t.client.Transport = &http.Transport{
		DialContext: rules.Dial, Proxy: http.ProxyFromEnvironment, TLSClientConfig: config, DisableKeepAlives: true,
		TLSHandshakeTimeout: 30 * time.Second, // A handshake outlasts the context of its request.
	}
	t.client.CheckRedirect = func(next *http.Request, via []*http.Request) error {
		if next.URL.Scheme != u.Scheme || next.URL.Host != u.Host || via[0].Method != http.MethodGet || len(via) > maxRedirects {
			return http.ErrUseLastResponse
		}
		return nil
	}
	return t, nil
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

func statusError(response *http.Response) error {
	code := response.StatusCode
	status := fmt.Sprintf("the server returned %d %s", code, http.StatusText(code))
	var body output
	if strings.HasPrefix(response.Header.Get("Content-Type"), "text/plain") { // Git shows only this type too.
		_, _ = io.CopyN(&body, response.Body, maxOutputBytes)
	}
	switch {
	case code >= http.StatusInternalServerError, code == http.StatusRequestTimeout, code == http.StatusTooManyRequests:
		return errors.New(status)
	case code < http.StatusBadRequest:
		return refused(status + ", a redirect that is not followed; set spec.url to the final address")
	case code == http.StatusUnauthorized:
		return refused(status + "; check the keys username and password, or bearerToken, of the Secret" + body.suffix())
	case code == http.StatusForbidden, code == http.StatusNotFound:
		return refused(status + "; check spec.url, and that the credentials have write access" + body.suffix())
	}
	return refused(status)
}
