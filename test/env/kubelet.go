// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"sync"
)

// kubelet is the port-forward endpoint of one node, which has one pod: k8sd-proxy.
type kubelet struct {
	server http.Server
	addr   *net.TCPAddr
	pod    string   // namespace/name
	k8sd   net.Addr // address to which the Pod forwards

	mu    sync.Mutex
	conns map[net.Conn]struct{} // hijacked connections, which http.Server.Close leaves open
}

// newKubelet listens on a port of its own and forwards the pod's proxy port to k8sd.
func newKubelet(cert *Certificate, pod string, k8sd net.Addr) (*kubelet, error) {
	k := &kubelet{pod: pod, k8sd: k8sd, conns: map[net.Conn]struct{}{}}
	mux := http.NewServeMux()
	mux.HandleFunc("/portForward/{namespace}/{pod}", k.portForward)
	k.server.Handler = mux
	k.server.ConnState = k.track
	var err error
	if k.addr, err = Serve(&k.server, cert); err != nil {
		return nil, fmt.Errorf("starting a kubelet: %w", err)
	}
	return k, nil
}

// close stops listening and closes all tunnels, to simulate a node failure.
func (k *kubelet) close() {
	_ = k.server.Close()
	k.mu.Lock()
	defer k.mu.Unlock()
	for c := range k.conns {
		_ = c.Close()
	}
	clear(k.conns)
}

func (k *kubelet) track(c net.Conn, s http.ConnState) {
	if s != http.StateHijacked {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.conns[c] = struct{}{}
}

func (k *kubelet) untrack(c net.Conn) {
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.conns, c)
}

// portForward serves one tunnel until either side closes it.
func (k *kubelet) portForward(w http.ResponseWriter, r *http.Request) {
	pod := r.PathValue("namespace") + "/" + r.PathValue("pod")
	if pod != k.pod {
		http.Error(w, "pod does not exist", http.StatusNotFound)
		return
	}
	var conn net.Conn
	ServePortForward(hijackRecorder{w, &conn}, r, pod, func() net.Addr { return k.k8sd })
	if conn != nil {
		k.untrack(conn)
	}
}

// hijackRecorder records the connection that a tunnel hijacks.
type hijackRecorder struct {
	http.ResponseWriter
	conn *net.Conn
}

// Hijack implements http.Hijacker.
func (r hijackRecorder) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	conn, buffered, err := http.NewResponseController(r.ResponseWriter).Hijack()
	*r.conn = conn
	return conn, buffered, err
}
