// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"time"
)

// startProbe serves /healthz until stop is called. It has a port of its own, because the kubelet cannot reach a loopback address,
// and nobody may reach the pages without the login of the proxy.
func startProbe(ctx context.Context, address string, b *board) (stop func(), err error) {
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("--health-probe-bind-address %q: %w; use a free port, for example :8766", address, err)
	}
	routes := http.NewServeMux()
	// The probe passes while the hub is unreachable: the pages then show why, and a restart would not help.
	routes.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) {
		b.current() // blocks if the pages are deadlocked
		_, _ = fmt.Fprintln(w, "ok")
	})
	server := &http.Server{Handler: routes, ReadTimeout: 10 * time.Second}
	go func() { _ = server.Serve(listener) }() // The probe reports a failure.
	return func() { _ = server.Close() }, nil
}
