// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"sync"

	"k8s.io/utils/clock"
)

// link is the connection to one node: a tunnel to its proxy pod, and HTTP connections inside it. One call at a time
// uses it. The first call opens the tunnel; it is closed when it has been idle.
type link struct {
	node     Node
	workload *workload
	opts     Options
	// semaphore holds one token. The caller that has received it may use the link.
	semaphore chan struct{}
	transport *http.Transport
	// idle is called after the link has closed itself.
	idle func()

	mu     sync.Mutex
	tunnel *tunnel
	proxy  proxyPod
	timer  clock.Timer
	done   bool
	// uses counts calls, so that an old timer does not close a link that was used again.
	uses int
}

func newLink(node Node, w *workload, opts Options, verify func(tls.ConnectionState) error) *link {
	l := &link{node: node, workload: w, opts: opts, semaphore: make(chan struct{}, 1)}
	l.semaphore <- struct{}{}
	l.transport = &http.Transport{
		DialContext: l.dial,
		// k8sd's certificate is self-signed, so it is pinned on first use (docs/development/in-place-upgrade-protocol.md).
		TLSClientConfig: &tls.Config{
			InsecureSkipVerify: true, //nolint:gosec // VerifyConnection checks the pin
			VerifyConnection:   verify,
			MinVersion:         tls.VersionTLS12,
		},
		TLSHandshakeTimeout: opts.DialTimeout,
		MaxIdleConns:        1,
		// A larger response is not from k8sd.
		MaxResponseHeaderBytes: maxHeader,
		IdleConnTimeout:        opts.Idle,
	}
	return l
}

// acquire waits until no other call uses the link.
func (l *link) acquire(ctx context.Context) error {
	select {
	case <-l.semaphore:
	case <-ctx.Done():
		return fmt.Errorf("waiting for another call to %s: %w", l.node, ctx.Err())
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.uses++
	if l.timer != nil {
		l.timer.Stop()
	}
	return nil
}

// release lets the next call use the link, and closes the link later if nobody uses it.
func (l *link) release() {
	l.mu.Lock()
	uses := l.uses
	l.timer = l.opts.Clock.AfterFunc(l.opts.Idle, func() {
		if l.closeIfIdle(uses) {
			l.idle()
		}
	})
	l.mu.Unlock()
	l.semaphore <- struct{}{}
}

// connect opens a tunnel if there is none and returns the Host header for requests.
func (l *link) connect(ctx context.Context, fresh bool) (string, error) {
	if fresh {
		l.transport.CloseIdleConnections()
	}
	l.mu.Lock()
	t, at := l.tunnel, l.proxy
	l.mu.Unlock()
	if t != nil && !t.lost() {
		return at.host, nil
	}
	l.transport.CloseIdleConnections() // connections in the lost tunnel
	at, err := l.workload.locate(ctx, l.node.NodeName, l.opts.Port)
	if err != nil {
		return "", err
	}
	t, err = l.workload.open(ctx, at.name)
	if err != nil {
		return "", fmt.Errorf("port-forward to pod %s/%s: %w", proxyNamespace, at.name, err)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.done { // Close was called in the meantime
		t.close()
		return "", fmt.Errorf("the connection to %s was closed", l.node)
	}
	l.tunnel, l.proxy = t, at
	return at.host, nil
}

// drop closes the tunnel. The next call opens a new one.
func (l *link) drop() {
	l.mu.Lock()
	t := l.tunnel
	l.tunnel = nil
	l.mu.Unlock()
	l.transport.CloseIdleConnections()
	if t != nil {
		t.close()
	}
}

// dial is the DialContext of the transport. It ignores the address, because the tunnel leads to only one node.
func (l *link) dial(ctx context.Context, _, _ string) (net.Conn, error) {
	l.mu.Lock()
	t := l.tunnel
	l.mu.Unlock()
	if t == nil {
		return nil, errTunnelLost
	}
	return t.dial(ctx, l.opts.Port)
}

func (l *link) closed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.done
}

// closeIfIdle closes the link if it was not used since.
func (l *link) closeIfIdle(uses int) bool {
	select {
	case <-l.semaphore:
		defer func() { l.semaphore <- struct{}{} }()
	default:
		return false
	}
	l.mu.Lock()
	current := l.uses == uses
	l.mu.Unlock()
	if current {
		l.close()
	}
	return current
}

func (l *link) close() {
	l.mu.Lock()
	l.done = true
	l.mu.Unlock()
	l.drop()
}
