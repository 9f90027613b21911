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
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/windlass-dev/windlass/engine/outbound"
)

const (
	// maxAge is how long after its event a message is retried.
	maxAge = 24 * time.Hour
	// firstRetry doubles after each attempt, unless Retry-After requires a longer delay. maxRetry limits both.
	firstRetry, maxRetry = 2 * time.Second, 15 * time.Minute
	// lastPost limits the post of held messages while the hub shuts down.
	lastPost = 3 * time.Second
)

// chat is a webhook of a namespace.
type chat struct {
	namespace, address string
	format             format
	// isTeam means that it gets only the announcements about the clusters that selector matches.
	isTeam   bool
	selector string
}

// deliver posts a message, and to people those that come with it, unless the chat was removed while they waited.
func (r *Recorder) deliver(ctx context.Context, to chat, m message) {
	all := []message{m}
	if to.format != generic {
		all = r.gather(ctx, to, m)
	}
	if ctx.Err() != nil {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(context.WithoutCancel(ctx), lastPost)
		defer cancel()
	}
	r.retry(ctx, to.namespace, m, func(backoff time.Duration) (time.Duration, error) {
		if r.clock.Since(m.at) >= firstRetry {
			if chats, _, err := r.chatsOf(ctx, to.namespace); err == nil && !slices.Contains(chats, to) {
				return 0, errors.New("its URL was removed from Secret " + SecretName)
			}
		}
		var parts []message
		for _, whole := range all {
			own, err := to.partOf(whole)
			if err != nil {
				return 0, err
			}
			if own.text != "" {
				parts = append(parts, own)
			}
		}
		if len(parts) == 0 {
			return 0, nil
		}
		return r.post(ctx, to.address, to.format.body(parts, r.clock.Now()), backoff)
	})
}

// retry repeats an attempt, which has the results of post, until it succeeds, its error is permanent or the message is too old.
func (r *Recorder) retry(ctx context.Context, namespace string, m message, attempt func(backoff time.Duration) (time.Duration, error)) {
	wait, err := attempt(firstRetry)
	if err == nil {
		return
	}
	log.FromContext(ctx).Info("sending a notification failed", "namespace", namespace, "error", err.Error())
	// The error is omitted, because it could reveal details of the hub's network to a tenant.
	r.EventRecorder.Eventf(&corev1.ObjectReference{APIVersion: "v1", Kind: "Secret", Namespace: namespace, Name: SecretName}, nil,
		corev1.EventTypeWarning, "NotificationFailed", "Notifying", "sending a notification failed: check the webhook URLs; the hub's log has the cause")
	r.retrying.WithLabelValues(namespace).Inc()
	defer r.retrying.WithLabelValues(namespace).Dec()
	for err != nil && wait > 0 && r.clock.Since(m.at) < maxAge {
		select {
		case <-ctx.Done():
			return
		case <-r.clock.After(wait):
		}
		wait, err = attempt(min(2*wait, maxRetry))
	}
	if err != nil {
		r.drop(namespace, err.Error())
	}
}

func (r *Recorder) drop(namespace, cause string) {
	log.Log.Info("a notification was dropped", "namespace", namespace, "error", cause)
	r.lastDrop.WithLabelValues(namespace).Set(float64(r.clock.Now().Unix()))
}

var errAddress = errors.New("Secret " + SecretName + " must hold https URLs, one per line, for example https://chat.example.com/hooks/1") //nolint:staticcheck // a kind

// post sends one request. After an error it returns the retry delay, which is backoff unless Retry-After is longer.
// Zero means that the error is permanent.
func (r *Recorder) post(ctx context.Context, address, body string, backoff time.Duration) (retry time.Duration, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, strings.NewReader(body))
	if err != nil || req.URL.Scheme != "https" || req.URL.Host == "" {
		return 0, errAddress
	}
	if r.Outbound != nil {
		if err := r.Outbound.CheckHost(req.URL.Hostname()); err != nil {
			return 0, err
		}
	}
	req.Header.Set("Content-Type", "application/json")
	sender := *r.http
	if r.Transport != nil {
		sender.Transport = r.Transport
	}
	res, err := sender.Do(req)
	if err != nil {
		if full, is := errors.AsType[*url.Error](err); is {
			err = full.Err // Omit the URL, which may contain a token.
		}
		return backoff, fmt.Errorf("%s: %w", req.URL.Host, err)
	}
	defer func() { _ = res.Body.Close() }()
	_, _ = io.CopyN(io.Discard, res.Body, 1<<10) // Drain the body so that the connection is reused.
	switch {
	case res.StatusCode/100 == 2:
		return 0, nil
	case res.StatusCode/100 == 5, res.StatusCode == http.StatusTooManyRequests:
		retry = min(max(backoff, outbound.RetryAfter(res.Header)), maxRetry)
	}
	return retry, fmt.Errorf("%s returned %s", req.URL.Host, res.Status)
}
