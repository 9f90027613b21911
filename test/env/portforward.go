// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"time"

	"k8s.io/cri-streaming/pkg/streaming/portforward"
)

// proxyPort is where k8sd-proxy pods listen.
const proxyPort = 2380

// ServePortForward serves a tunnel to a k8sd-proxy Pod until either side closes it. It calls k8sd for each connection, and
// refuses the connection if the address is nil.
func ServePortForward(w http.ResponseWriter, r *http.Request, pod string, k8sd func() net.Addr) {
	const idle, creation = 4 * time.Hour, 30 * time.Second // These are the kubelet's defaults.
	opts, err := portforward.NewV4Options(r)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	portforward.ServePortForward(w, r, forwarder(k8sd), pod, "", opts, idle, creation, portforward.SupportedProtocols)
}

type forwarder func() net.Addr

// PortForward forwards one connection of a tunnel. Its context is never canceled, so only the end of the stream shows that
// the client has disconnected.
func (f forwarder) PortForward(ctx context.Context, _, _ string, port int32, stream io.ReadWriteCloser) error {
	addr := f()
	if port != proxyPort || addr == nil {
		return fmt.Errorf("dial tcp4 127.0.0.1:%d: connect: connection refused", port)
	}
	var d net.Dialer
	conn, err := d.DialContext(ctx, addr.Network(), addr.String())
	if err != nil {
		return nil // The real proxy accepts the connection and closes it if k8sd is unreachable.
	}
	defer func() { _ = conn.Close() }()
	go func() {
		_, _ = io.Copy(conn, stream) // This returns when the client closes or resets the stream.
		if half, ok := conn.(*net.TCPConn); ok {
			_ = half.CloseWrite()
		}
	}()
	_, _ = io.Copy(stream, conn)
	return nil
}
