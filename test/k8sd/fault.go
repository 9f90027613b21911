// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"net"
	"net/http"
)

// Fault is an error response, or the lack of a response.
type Fault struct {
	code  int
	text  string
	reset bool
}

// Unavailable is the 503 response of a k8sd that is starting.
func Unavailable() Fault {
	return Fault{code: http.StatusServiceUnavailable, text: "Database is not yet initialized"}
}

// Unauthorized is the 401 response to a token that differs from the one on the node.
func Unauthorized() Fault { return Fault{code: http.StatusUnauthorized, text: errInvalidToken} }

// Internal is an error inside k8sd: 500 with text.
func Internal(text string) Fault { return Fault{code: http.StatusInternalServerError, text: text} }

// SnapFailed is the response when the snap command fails, as during an outage of the store. It does not include the cause.
func SnapFailed() Fault { return Internal(errSnapCommand) }

// SnapConflict is the response while another change of the snap is running.
func SnapConflict() Fault { return Internal(errSnapConflict) }

// Reset resets the connection.
func Reset() Fault { return Fault{reset: true} }

// Mute never responds.
func Mute() Fault { return Fault{} }

type connKey struct{}

// serve applies the fault to r. It returns when the response is written, the client disconnects or done is closed.
func (f Fault) serve(w http.ResponseWriter, r *http.Request, done <-chan struct{}) {
	switch {
	case f.reset:
		reset(r)
	case f.code == 0:
		select {
		case <-r.Context().Done():
		case <-done:
		}
	default:
		fail(w, f.code, f.text)
	}
}

// reset aborts the TCP connection of r.
func reset(r *http.Request) {
	conn, ok := r.Context().Value(connKey{}).(net.Conn)
	if !ok {
		return
	}
	if t, ok := conn.(interface{ NetConn() net.Conn }); ok {
		conn = t.NetConn()
	}
	if t, ok := conn.(*net.TCPConn); ok {
		_ = t.SetLinger(0)
	}
	_ = conn.Close()
}
