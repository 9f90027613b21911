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
	// maxAnswer limits every answer that is no watch. Caches read lists in pages of 500 objects (see inPages), and the engine
	// reads all machines of one cluster at once: 5,000, the most that Kubernetes supports, at some 10 kB are 50 MB. Decoded
	// they take several times as much memory.
	maxAnswer = 64 << 20
	// maxValues limits the objects and lists in an answer: "{}" may become 1 kB of memory. A Machine has some 150.
	maxValues = 1_000_000
	// maxEvent limits one event of a watch. etcd stores no object of more than 1.5 MiB.
	maxEvent = 4 << 20
	// maxVersion limits the version that an API server says it has.
	maxVersion = 64
)

var (
	errAnswerTooLarge = fmt.Errorf("the response exceeds the limit of %d MiB", maxAnswer>>20)
	errTooManyValues  = fmt.Errorf("the response exceeds the limit of %d objects and lists", maxValues)
	errEventTooLarge  = fmt.Errorf("a watch event exceeds the limit of %d MiB", maxEvent>>20)
)

// notKubernetes stands for every text that no Kubernetes API has written: it may be that of an internal service.
const notKubernetes = "content that is not from a Kubernetes API"

// limited is a connection to an API server that may be hostile. It lets only answers of a Kubernetes API through, up to a
// size, and follows no redirect.
type limited struct{ http.RoundTripper }

func limit(connection http.RoundTripper) http.RoundTripper { return limited{connection} }

// WrappedRoundTripper lets client-go find the transport, to close its idle connections.
func (l limited) WrappedRoundTripper() http.RoundTripper { return l.RoundTripper }

// RoundTrip sends a request and reads its whole answer, unless that is a watch or a tunnel.
func (l limited) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := l.RoundTripper.RoundTrip(inPages(r))
	if err != nil {
		return nil, hide(r, err)
	}
	switch code := answer.StatusCode; {
	case code == http.StatusSwitchingProtocols:
		return answer, nil
	case code == http.StatusOK && r.URL.Query().Get("watch") != "":
		answer.Body = &events{ReadCloser: answer.Body}
		return answer, nil
	}
	defer func() { _ = answer.Body.Close() }()
	if answer.StatusCode >= 300 && answer.StatusCode < 400 {
		return nil, fmt.Errorf("it returned the redirect %d, which is not followed; set server to the final address",
			answer.StatusCode)
	}
	text, err := io.ReadAll(io.LimitReader(answer.Body, maxAnswer+1))
	switch {
	case err != nil:
		return nil, hide(r, err)
	case len(text) > maxAnswer:
		return nil, errAnswerTooLarge
	case bytes.Count(text, []byte("{"))+bytes.Count(text, []byte("[")) > maxValues:
		return nil, errTooManyValues
	case isKubernetes(r.URL.Path, answer.StatusCode, text):
	case answer.StatusCode < 300:
		return nil, fmt.Errorf("it returned %d with %s", answer.StatusCode, notKubernetes)
	default: // client-go quotes it and makes its error from the status code
		text = []byte(notKubernetes)
		answer.Header.Set("Content-Type", "text/plain")
	}
	answer.Body, answer.ContentLength = io.NopCloser(bytes.NewReader(text)), int64(len(text))
	return answer, nil
}

// inPages makes API servers apply the limit of a list. Where any resourceVersion will do they ignore it, and a cache would get
// all objects at once.
func inPages(r *http.Request) *http.Request {
	query := r.URL.Query()
	if r.Method != http.MethodGet || !query.Has("limit") || query.Get("resourceVersion") != "0" {
		return r
	}
	query.Del("resourceVersion")
	r = r.Clone(r.Context())
	r.URL.RawQuery = query.Encode()
	return r
}

// isKubernetes reports whether an answer is an object of Kubernetes, of those that are errors: a Status. Errors of decoders
// quote what is none.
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
	return o.Kind != "" && o.APIVersion != "" || o.Kind == "APIVersions" // the answer of /api has no version
}

// events is the body of a watch. An API server writes each event on a line of its own.
type events struct {
	io.ReadCloser

	line int
}

func (e *events) Read(p []byte) (int, error) {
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

// hidden is an error whose text would tell whoever wrote the kubeconfig what listens in the network of this process.
type hidden struct {
	text  string
	cause error
}

func (h *hidden) Error() string { return h.text }
func (h *hidden) Unwrap() error { return h.cause }

// hide returns an error that tells no more than whoever wrote the kubeconfig needs. The cause is logged.
func hide(r *http.Request, err error) error {
	log.FromContext(r.Context()).V(1).Info("a request has failed", "server", r.URL.Host, "error", err.Error())
	return &hidden{publicText(err), err}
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

// certificateProblem says it without the names in the certificate.
func certificateProblem(err error) string {
	if _, is := errors.AsType[x509.HostnameError](err); is {
		return "it is not valid for the server's name"
	}
	if invalid, is := errors.AsType[x509.CertificateInvalidError](err); is && invalid.Reason == x509.Expired {
		return "it has expired, or is not valid yet"
	}
	return "it is not signed by certificate-authority-data"
}

// Cause is the text of an error for the log of this process, with what hide has left out; empty if that is nothing.
func Cause(err error) string {
	if h, is := errors.AsType[*hidden](err); is {
		return h.cause.Error()
	}
	return ""
}
