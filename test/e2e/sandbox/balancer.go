// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

//go:build e2e

package sandbox

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// probeClient calls the public endpoints of API servers.
var probeClient = &http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// Balance serves the control plane endpoint of a cluster until ctx ends, and returns its port. All connections go to one API server for
// as long as it is ready, or no other one is.
func (s *Sandbox) Balance(ctx context.Context, cluster string) (int, error) {
	listener, err := net.Listen("tcp", gateway+":0")
	if err != nil {
		return 0, err
	}
	f := &forwarder{}
	go f.serve(listener)
	var current string
	go wait.UntilWithContext(ctx, func(context.Context) {
		servers := s.addresses(func(m *machine) bool { return m.cluster == cluster && m.controlPlane })
		if slices.Contains(servers, current) && (len(servers) == 1 || isReady(current)) {
			return
		}
		if i := slices.IndexFunc(servers, func(address string) bool { return address != current && isReady(address) }); i >= 0 {
			current = servers[i]
			f.switchTo(current + ":6443")
		}
	}, time.Second)
	return listener.Addr().(*net.TCPAddr).Port, nil
}

func isReady(address string) bool { return probe(address, "/readyz") == "ok" }

// probe returns the response of an API server, or nothing.
func probe(address, path string) string {
	response, err := probeClient.Get("https://" + address + ":6443" + path)
	if err != nil {
		return ""
	}
	defer func() { _ = response.Body.Close() }()
	body, _ := io.ReadAll(response.Body)
	return string(body)
}

// forwarder is a TCP proxy.
type forwarder struct {
	mu      sync.Mutex
	backend string
	clients []net.Conn
}

// switchTo changes the backend, and closes the connections to the previous one.
func (f *forwarder) switchTo(backend string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, client := range f.clients {
		_ = client.Close()
	}
	f.backend, f.clients = backend, nil
}

func (f *forwarder) serve(listener net.Listener) {
	for {
		client, err := listener.Accept()
		if err != nil {
			return
		}
		f.mu.Lock()
		f.clients = append(f.clients, client)
		go forward(client, f.backend)
		f.mu.Unlock()
	}
}

func forward(client net.Conn, backend string) {
	defer func() { _ = client.Close() }()
	server, err := net.Dial("tcp", backend)
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.Close()
	}()
	_, _ = io.Copy(client, server)
}
