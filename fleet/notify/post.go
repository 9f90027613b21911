// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/log"
)

const (
	maxAttempts = 6
	// firstRetry doubles after each attempt, unless the chat names a time. maxRetry limits that time.
	firstRetry, maxRetry = 2 * time.Second, 15 * time.Minute
)

// chat is a webhook of a namespace.
type chat struct {
	namespace, address string
	format             format
}

// deliver posts a message, and retries while the error may be temporary.
func (r *Recorder) deliver(ctx context.Context, to chat, m message) {
	for attempt := 1; ; attempt++ {
		retry, err := r.post(ctx, to.address, to.format.body(m), firstRetry<<(attempt-1))
		if err == nil {
			return
		}
		if retry == 0 || attempt == maxAttempts {
			log.FromContext(ctx).Info("a notification was not delivered", "namespace", to.namespace, "attempts", attempt, "error", err.Error())
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-r.clock.After(retry):
		}
	}
}

var errAddress = errors.New("Secret " + SecretName + " must hold https URLs, one per line, for example https://chat.example.com/hooks/1") //nolint:staticcheck // a kind

// post makes one attempt. After an error it returns when to retry, which is backoff unless the chat asks for more; 0 means never.
func (r *Recorder) post(ctx context.Context, address, body string, backoff time.Duration) (retry time.Duration, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(body))
	if err != nil || req.URL.Scheme != "https" || req.URL.Host == "" {
		return 0, errAddress
	}
	req.Header.Set("Content-Type", "application/json")
	res, err := r.http.Do(req)
	if err != nil {
		if full, is := errors.AsType[*url.Error](err); is {
			err = full.Err // without the URL
		}
		return backoff, fmt.Errorf("%s: %w", req.URL.Host, err)
	}
	defer func() { _ = res.Body.Close() }()
	_, _ = io.CopyN(io.Discard, res.Body, 1<<10) // so that the connection is used again
	switch {
	case res.StatusCode/100 == 2:
		return 0, nil
	case res.StatusCode/100 == 5, res.StatusCode == http.StatusTooManyRequests:
		retry = min(max(backoff, r.retryAfter(res.Header.Get("Retry-After"))), maxRetry)
	}
	return retry, fmt.Errorf("%s returned %s", req.URL.Host, res.Status)
}

// retryAfter reads seconds or a date; anything else is 0.
func (r *Recorder) retryAfter(header string) time.Duration {
	if at, err := http.ParseTime(header); err == nil {
		return at.Sub(r.clock.Now())
	}
	seconds, _ := strconv.ParseInt(header, 10, 32)
	return time.Duration(seconds) * time.Second
}
