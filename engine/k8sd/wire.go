// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strings"
	"sync/atomic"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	refreshPath = "/1.0/snap/refresh"
	statusPath  = "/1.0/snap/refresh-status"
	// tokenHeader must be sent in lower case.
	tokenHeader = "node-token"
	// maxResponseBytes limits the uncompressed size of a response. Real responses are smaller than 1 KiB.
	maxResponseBytes = 1 << 20
	maxHeader        = 16 << 10
	// maxText limits the length of k8sd's messages, maxChangeID that of a change ID. Real IDs are numbers.
	maxText     = 1 << 10
	maxChangeID = 256
	// masked replaces the token in k8sd's responses. Tokens shorter than minTokenLength are not replaced, because they could
	// be ordinary words.
	masked, minTokenLength = "[node token]", 8
)

// refreshRequest always has all three fields. Exactly one is not empty.
type refreshRequest struct {
	Channel   string `json:"channel"`
	Revision  string `json:"revision"`
	LocalPath string `json:"localPath"`
}

func refreshRequestFor(t protocol.Target) refreshRequest {
	switch t.Option {
	case protocol.Channel:
		return refreshRequest{Channel: t.Value}
	case protocol.Revision:
		return refreshRequest{Revision: t.Value}
	case protocol.LocalPath:
		return refreshRequest{LocalPath: t.Value}
	}
	return refreshRequest{}
}

type refreshResponse struct {
	ChangeID string `json:"changeId"`
}

type statusRequest struct {
	ChangeID string `json:"changeId"`
}

// Status is the status of a change. When Completed is true, Status is the result: StatusDone means success.
type Status struct {
	Status       string `json:"status"`
	Completed    bool   `json:"completed"`
	ErrorMessage string `json:"errorMessage"`

	// ChangeID is set if another change is followed now instead of the requested one.
	ChangeID string `json:"-"`
}

// Results of a change. Every result but StatusDone is a failure.
const (
	StatusDone  = "Done"
	StatusError = "Error"
	// StatusFailed is reported by the providers. The reason may follow later.
	StatusFailed = "Failed"
)

// envelope is the outer object of every response.
type envelope struct {
	Error    string          `json:"error"`
	Metadata json.RawMessage `json:"metadata"`
}

type endpoint struct{ host, token string }

func (e endpoint) masksToken() bool { return len(e.token) >= minTokenLength }

// maskToken returns the error without the token.
func (e endpoint) maskToken(err error) error {
	if !e.masksToken() || !strings.Contains(err.Error(), e.token) {
		return err
	}
	return errors.New(strings.ReplaceAll(err.Error(), e.token, masked))
}

type request struct {
	path string
	body any
	// fresh requires a new connection. On a reused one, a restart of k8sd would leave it unclear whether the request was received.
	fresh bool
}

// send sends the request and reads the response. It checks in the same order as k8sd's own client: body, HTTP status, error, metadata.
func (r request) send(ctx context.Context, transport http.RoundTripper, to endpoint, into any) error {
	body, err := json.Marshal(r.body)
	if err != nil {
		return notSent(err)
	}
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connected.Store(true) },
	})
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://"+to.host+r.path, bytes.NewReader(body))
	if err != nil {
		return notSent(err)
	}
	req.Header[tokenHeader] = []string{to.token}
	resp, err := transport.RoundTrip(req) // an http.Client would follow redirects and so send the request again
	switch {
	case err != nil && !connected.Load():
		return notSent(err)
	case err != nil:
		return unknown(0, to.maskToken(err))
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode == http.StatusSwitchingProtocols { // reading its body would not stop with ctx
		return unknown(resp.StatusCode, errors.New("k8sd switched protocols"))
	}
	text, err := io.ReadAll(io.LimitReader(resp.Body, maxResponseBytes))
	if err != nil {
		return unknown(resp.StatusCode, fmt.Errorf("reading the response: %w", err))
	}
	if to.masksToken() {
		text = bytes.ReplaceAll(text, []byte(to.token), []byte(masked))
	}
	return decode(resp.StatusCode, text, into)
}

func decode(code int, text []byte, into any) error {
	var e envelope
	err := json.Unmarshal(text, &e)
	e.Error = truncated(e.Error)
	if err != nil {
		if code != http.StatusOK {
			return rejected(code, "", "failed to parse HTTP response with status code %d: %w", code, err)
		}
		return unknown(code, fmt.Errorf("failed to parse HTTP response: %w", err))
	}
	switch {
	case code != http.StatusOK:
		return rejected(code, e.Error, "HTTP request failed with status code: %d (%s)", code, e.Error)
	case e.Error != "":
		return rejected(code, e.Error, "k8sd request failed: %s", e.Error)
	case len(e.Metadata) == 0, string(e.Metadata) == "null":
		return nil
	}
	if err := json.Unmarshal(e.Metadata, into); err != nil {
		return unknown(code, errors.Join(errors.New("failed to parse the metadata of the HTTP response"), err))
	}
	return nil
}

// truncated limits the length of a text from k8sd.
func truncated(s string) string { return text.Truncate(s, maxText+len("..."), "...") }
