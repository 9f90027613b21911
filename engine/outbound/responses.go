// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outbound

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/json"
)

const (
	// maxResponseBytes limits every response except watches. Caches read lists in pages of 500 objects (see forcePagination),
	// and the engine reads all machines of one cluster at once: 5,000, the most that Kubernetes supports, at about 10 kB are
	// 50 MB. Decoded they take several times as much memory.
	maxResponseBytes = 64 << 20
	// maxValues limits the objects and lists in a response: "{}" may become 1 kB of memory. A Machine has about 150.
	maxValues = 1_000_000
	// maxEvent limits one event of a watch. etcd stores no object of more than 1.5 MiB.
	maxEvent = 4 << 20
	// maxVersion limits the length of the version that an API server reports.
	maxVersion = 64
)

var (
	errResponseTooLarge = fmt.Errorf("the response exceeds the limit of %d MiB", maxResponseBytes>>20)
	errTooManyValues    = fmt.Errorf("the response exceeds the limit of %d objects and lists", maxValues)
	errEventTooLarge    = fmt.Errorf("a watch event exceeds the limit of %d MiB", maxEvent>>20)
)

// notKubernetes replaces any response body that is not from a Kubernetes API, because it may come from an internal service.
const notKubernetes = "content that is not from a Kubernetes API"

// limitedTransport connects to an untrusted API server. It accepts only Kubernetes API responses of limited size, and does
// not follow redirects.
type limitedTransport struct{ http.RoundTripper }

// WrappedRoundTripper lets client-go find the transport, to close its idle connections.
func (l limitedTransport) WrappedRoundTripper() http.RoundTripper { return l.RoundTripper }

// RoundTrip sends a request and reads its whole response, unless that is a watch or a tunnel.
func (l limitedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := l.RoundTripper.RoundTrip(forcePagination(r))
	if err != nil {
		return nil, redact(r, err)
	}
	switch code := response.StatusCode; {
	case code == http.StatusSwitchingProtocols:
		return response, nil
	case code == http.StatusOK && r.URL.Query().Get("watch") != "":
		response.Body = &watchBody{ReadCloser: response.Body}
		return response, nil
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= 300 && response.StatusCode < 400 {
		return nil, fmt.Errorf("it returned the redirect %d, which is not followed; set server to the final address",
			response.StatusCode)
	}
	text, err := io.ReadAll(io.LimitReader(response.Body, maxResponseBytes+1))
	switch {
	case err != nil:
		return nil, redact(r, err)
	case len(text) > maxResponseBytes:
		return nil, errResponseTooLarge
	case bytes.Count(text, []byte("{"))+bytes.Count(text, []byte("[")) > maxValues:
		return nil, errTooManyValues
	case isKubernetes(r.URL.Path, response.StatusCode, text):
	case response.StatusCode < 300:
		return nil, fmt.Errorf("it returned %d with %s", response.StatusCode, notKubernetes)
	default: // client-go quotes it and makes its error from the status code
		text = []byte(notKubernetes)
		response.Header.Set("Content-Type", "text/plain")
	}
	response.Body, response.ContentLength = io.NopCloser(bytes.NewReader(text)), int64(len(text))
	return response, nil
}

// forcePagination makes the API server honor the limit of a list request. With resourceVersion=0 the limit is ignored, and
// a cache would receive all objects at once.
func forcePagination(r *http.Request) *http.Request {
	query := r.URL.Query()
	if r.Method != http.MethodGet || !query.Has("limit") || query.Get("resourceVersion") != "0" {
		return r
	}
	query.Del("resourceVersion")
	r = r.Clone(r.Context())
	r.URL.RawQuery = query.Encode()
	return r
}

// isKubernetes reports whether a response is a Kubernetes object, which must be a Status if the request failed. Other
// content must not reach a decoder, whose errors would quote it.
func isKubernetes(path string, code int, text []byte) bool {
	var o struct {
		Kind       string `json:"kind"`
		APIVersion string `json:"apiVersion"`
		GitVersion string `json:"gitVersion"`
	}
	switch err := json.UnmarshalCaseSensitivePreserveInts(text, &o); {
	case code == http.StatusOK && strings.HasSuffix(path, "/metrics") && bytes.Contains(text, []byte("\napiserver_request_total{")):
		return true
	case err != nil:
		return false
	case code >= 300:
		return o.Kind == "Status"
	case strings.HasSuffix(path, "/version"):
		return o.GitVersion != "" && len(o.GitVersion) <= maxVersion
	}
	return o.Kind != "" && o.APIVersion != "" || o.Kind == "APIVersions" // the response of /api has no version
}

// watchBody is the body of a watch. An API server writes each event on a line of its own.
type watchBody struct {
	io.ReadCloser

	line int
}

func (e *watchBody) Read(p []byte) (int, error) {
	n, err := e.ReadCloser.Read(p)
	e.line += n
	if end := bytes.LastIndexByte(p[:n], '\n'); end >= 0 {
		e.line = n - end - 1
	}
	if e.line > maxEvent {
		return 0, errEventTooLarge
	}
	return n, err
}

// redactedError wraps an error whose message would reveal the services in this process's network to the author of the kubeconfig.
type redactedError struct {
	text  string
	cause error
}

func (h *redactedError) Error() string { return h.text }
func (h *redactedError) Unwrap() error { return h.cause }

// redact logs an error, and returns one with only the details that the author of the kubeconfig needs.
func redact(r *http.Request, err error) error {
	log.FromContext(r.Context()).V(1).Info("a request has failed", "server", r.URL.Host, "error", err.Error())
	return &redactedError{publicText(err), err}
}

func publicText(err error) string {
	if refused, is := errors.AsType[*addressError](err); is {
		return refused.Error()
	}
	if _, is := errors.AsType[*tls.CertificateVerificationError](err); is {
		return "its certificate is not accepted: " + certificateProblem(err)
	}
	if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) {
		return "the request timed out"
	}
	return "it is unreachable, or does not use TLS"
}

// certificateProblem describes a certificate error without revealing the names in the certificate.
func certificateProblem(err error) string {
	if _, is := errors.AsType[x509.HostnameError](err); is {
		return "it is not valid for the server's name"
	}
	if invalid, is := errors.AsType[x509.CertificateInvalidError](err); is && invalid.Reason == x509.Expired {
		return "it has expired, or is not valid yet"
	}
	return "it is not signed by certificate-authority-data"
}

// ReadBody reads the body of a response up to a limit in bytes. Its errors reveal no more than those of Describe.
func ReadBody(response *http.Response, limit int) ([]byte, error) {
	data, err := io.ReadAll(io.LimitReader(response.Body, int64(limit)+1))
	switch {
	case err != nil:
		return nil, Describe(err)
	case len(data) > limit:
		return nil, fmt.Errorf("the response exceeds %d MiB", limit>>20)
	}
	return data, nil
}

// Cause returns the original message of a redacted error, for logging. It returns an empty string for other errors.
func Cause(err error) string {
	if h, is := errors.AsType[*redactedError](err); is {
		return h.cause.Error()
	}
	return ""
}
