// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
)

const (
	portForwardProtocol = "portforward.k8s.io"
	// pingPeriod is the time between pings, so that load balancers do not close an idle tunnel.
	pingPeriod = 5 * time.Second
	// maxErrorBody limits how much is kept of the response to a failed upgrade, and of the reason that a kubelet reports.
	maxErrorBody = 4 << 10
	// resetReasonTimeout is how long to wait for the reason after a kubelet has reset the data stream.
	resetReasonTimeout = time.Second
)

var errTunnelLost = errors.New("the port-forward connection was lost")

// tunnel is a port-forward to one pod. It uses SPDY directly, not inside WebSocket: a lost backend is noticed at once
// instead of after a ping, and every API server that runs the proxy pods supports it.
type tunnel struct {
	conn   httpstream.Connection
	lastID atomic.Int64
}

// open opens a port-forward to a pod. client-go's dialers accept no context and would wait forever for an unresponsive
// kubelet; net/http stops when ctx is done.
func (w *workload) open(ctx context.Context, pod string) (*tunnel, error) {
	address, err := url.JoinPath(w.base, "api/v1/namespaces", proxyNamespace, "pods", url.PathEscape(pod), "portforward")
	if err != nil {
		return nil, err
	}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, address, http.NoBody)
	if err != nil {
		return nil, err
	}
	req.Header.Set(httpstream.HeaderConnection, httpstream.HeaderUpgrade)
	req.Header.Set(httpstream.HeaderUpgrade, spdy.HeaderSpdy31)
	req.Header.Set(httpstream.HeaderProtocolVersion, portForwardProtocol)
	resp, err := w.upgrader.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	stream, upgraded := resp.Body.(io.ReadWriteCloser)
	if resp.StatusCode != http.StatusSwitchingProtocols || !upgraded {
		defer func() { _ = resp.Body.Close() }()
		text, _ := io.ReadAll(io.LimitReader(resp.Body, maxErrorBody))
		return nil, refusedTunnel(resp.StatusCode, text)
	}
	conn, err := spdy.NewClientConnectionWithPings(&plainConn{ReadWriteCloser: stream}, pingPeriod)
	if err != nil {
		return nil, err
	}
	return &tunnel{conn: conn}, nil
}

// refusedTunnel describes the response to a port-forward that was not opened. Only a Status of the API server is quoted. It passes on
// the refusal of a kubelet as plain text, which package outbound withholds.
func refusedTunnel(code int, body []byte) error {
	var status metav1.Status
	cause := "a proxy in front of the API server may not support SPDY"
	switch {
	case json.Unmarshal(body, &status) == nil && status.Message != "":
		cause = status.Message
	case code == http.StatusUnauthorized, code == http.StatusForbidden, code == http.StatusInternalServerError:
		cause = "the kubelet has probably not authorized the API server, which can last for 30 seconds after a restart of the control plane"
	case code == http.StatusNotFound:
		cause = "the pod is probably not running on its node"
	case code > http.StatusInternalServerError:
		cause = "the API server or the kubelet is probably restarting or unreachable"
	}
	return fmt.Errorf("the port-forward was refused with status %d (%s): %s", code, http.StatusText(code), cause)
}

func (t *tunnel) lost() bool {
	select {
	case <-t.conn.CloseChan():
		return true
	default:
		return false
	}
}

func (t *tunnel) close() { _ = t.conn.Close() }

// dial opens a connection to a port of the pod. If that fails, it closes the tunnel, so that the next call opens a
// new one.
func (t *tunnel) dial(ctx context.Context, port int) (net.Conn, error) {
	type result struct {
		conn *streamConn
		err  error
	}
	response := make(chan result, 1)
	go func() { // CreateStream can wait for 30s and accepts no context
		conn, err := t.connect(port)
		response <- result{conn, err}
	}()
	select {
	case r := <-response:
		if r.err != nil {
			t.close()
			return nil, r.err
		}
		return r.conn, nil
	case <-ctx.Done():
		t.close() // this also ends the goroutine
		return nil, ctx.Err()
	}
}

func (t *tunnel) connect(port int) (*streamConn, error) {
	h := http.Header{}
	h.Set(corev1.PortHeader, strconv.Itoa(port))
	h.Set(corev1.PortForwardRequestIDHeader, strconv.FormatInt(t.lastID.Add(1), 10))
	h.Set(corev1.StreamType, corev1.StreamTypeError)
	failure, err := t.conn.CreateStream(h.Clone())
	if err != nil {
		return nil, fmt.Errorf("opening the error stream: %w", err)
	}
	_ = failure.Close() // we only read this stream
	c := &streamConn{tunnel: t, failure: failure, errorRead: make(chan struct{}), done: make(chan struct{})}
	go c.readErrorStream()
	h.Set(corev1.StreamType, corev1.StreamTypeData)
	if c.data, err = t.conn.CreateStream(h); err != nil {
		return nil, c.openError(err)
	}
	return c, nil
}

// openError returns the reason why the data stream could not be opened. A kubelet that fails early writes the reason
// to the error stream and resets the data stream.
func (c *streamConn) openError(err error) error {
	stop := time.AfterFunc(resetReasonTimeout, func() { _ = c.failure.Reset() })
	defer stop.Stop()
	<-c.errorRead
	if c.errorText != "" {
		return errors.New(c.errorText)
	}
	return fmt.Errorf("opening the data stream: %w", err)
}

// streamConn is a port-forward as a net.Conn. Its errors include the reason that the kubelet reports.
type streamConn struct {
	noDeadlines
	tunnel        *tunnel
	data, failure httpstream.Stream

	errorRead chan struct{} // closed when the error stream has ended
	errorText string        // the kubelet's reason; read it only after errorRead is closed

	once sync.Once
	done chan struct{}
}

// readErrorStream reads the error stream. If nobody read it, it would block other streams of the tunnel.
func (c *streamConn) readErrorStream() {
	defer close(c.errorRead)
	text, _ := io.ReadAll(io.LimitReader(c.failure, maxErrorBody))
	c.errorText = string(text)
	_, _ = io.Copy(io.Discard, c.failure)
}

// Read returns the kubelet's reason if the stream ended with an error.
func (c *streamConn) Read(p []byte) (int, error) {
	n, err := c.data.Read(p)
	if err == nil {
		return n, nil
	}
	select {
	case <-c.done:
		return n, net.ErrClosed
	case <-c.errorRead: // the error stream ends when the data stream ends
	}
	switch {
	case c.errorText != "":
		return n, errors.New(c.errorText)
	case c.tunnel.lost():
		return n, errTunnelLost
	}
	return n, err
}

func (c *streamConn) Write(p []byte) (int, error) { return c.data.Write(p) }

// Close resets both streams and removes them from the tunnel. Closing them normally would leave a Read blocked.
func (c *streamConn) Close() error {
	c.once.Do(func() {
		close(c.done)
		_ = c.data.Reset()
		_ = c.failure.Reset()
		c.tunnel.conn.RemoveStreams(c.data, c.failure)
	})
	return nil
}

// plainConn is an upgraded HTTP connection.
type plainConn struct {
	io.ReadWriteCloser
	noDeadlines
}

// noDeadlines has the other methods of net.Conn. A stream has no deadline of its own, only the whole tunnel has.
// net/http and crypto/tls work without: Close ends a blocked Read.
type noDeadlines struct{}

func (noDeadlines) LocalAddr() net.Addr              { return address{} }
func (noDeadlines) RemoteAddr() net.Addr             { return address{} }
func (noDeadlines) SetDeadline(time.Time) error      { return os.ErrNoDeadline }
func (noDeadlines) SetReadDeadline(time.Time) error  { return os.ErrNoDeadline }
func (noDeadlines) SetWriteDeadline(time.Time) error { return os.ErrNoDeadline }

type address struct{}

func (address) Network() string { return "port-forward" }
func (address) String() string  { return "port-forward" }
