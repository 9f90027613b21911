// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package process

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/client-go/transport"

	"github.com/windlass-dev/windlass/policy/text"
)

const (
	// listFactor is how much longer than other requests a list may take.
	listFactor = 6
	// longestWatch ends a watch that the API server should have closed: client-go requests a timeout of at most ten minutes.
	longestWatch = 11 * time.Minute
)

var requests = request.RequestInfoFactory{APIPrefixes: sets.NewString("api", "apis"), GrouplessAPIPrefixes: sets.NewString("api")}

// Timeouts limits each request to an API server. Unlike rest.Config.Timeout, it lets a watch continue once it is answered.
func Timeouts(limit time.Duration) transport.WrapperFunc {
	return func(next http.RoundTripper) http.RoundTripper { return timeouts{next, limit} }
}

type timeouts struct {
	next  http.RoundTripper
	limit time.Duration
}

// WrappedRoundTripper lets client-go close idle connections.
func (t timeouts) WrappedRoundTripper() http.RoundTripper { return t.next }

func (t timeouts) RoundTrip(r *http.Request) (*http.Response, error) {
	info, _ := requests.NewRequestInfo(r) // after an error it has no verb
	limit := t.limit
	if info.Verb == "list" {
		limit *= listFactor
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	expired := fmt.Errorf("no response within %s", text.Duration(limit))
	timer := time.AfterFunc(limit, func() { cancel(expired) })
	done := func() { timer.Stop(); cancel(nil) }
	response, err := t.next.RoundTrip(r.WithContext(ctx))
	if err != nil {
		if done(); errors.Is(context.Cause(ctx), expired) {
			return nil, expired
		}
		return nil, err
	}
	if info.Verb == "watch" {
		timer.Reset(longestWatch)
	}
	response.Body = body{response.Body, done}
	return response, nil
}

type body struct {
	io.ReadCloser
	done func()
}

func (b body) Close() error {
	defer b.done()
	return b.ReadCloser.Close()
}
