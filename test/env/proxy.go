// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Proxy is a reverse proxy that presents an API server as a different cluster.
type Proxy struct {
	*Server

	// Silent makes new requests hang until the client cancels them.
	Silent atomic.Bool
	// Probes counts the requests to /version.
	Probes atomic.Int64
}

// Proxy starts a proxy with its own cluster identity, so that one API server can simulate hundreds of management clusters.
func (w *World) Proxy(of *Server, name string) (*Proxy, error) {
	proxy, err := ReverseProxy(of.Config.Host, of.http.Transport) // The transport keeps a client's own token.
	if err != nil {
		return nil, err
	}
	proxy.ModifyResponse = func(r *http.Response) error { return rewriteClusterID(r, name) }
	p := &Proxy{Server: &Server{Name: name, Client: of.Client}}
	p.Config, err = w.serveProxy(of, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/version" {
			p.Probes.Add(1)
		}
		if p.Silent.Load() {
			<-r.Context().Done()
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	if err != nil {
		return nil, err
	}
	return p, nil
}

// rewriteClusterID replaces the UID of the kube-system namespace, which identifies a cluster.
func rewriteClusterID(r *http.Response, cluster string) error {
	if r.Request.Method != http.MethodGet || r.Request.URL.Path != "/api/v1/namespaces/kube-system" || r.StatusCode != http.StatusOK {
		return nil
	}
	system := &corev1.Namespace{}
	if err := json.NewDecoder(r.Body).Decode(system); err != nil {
		return fmt.Errorf("reading the namespace kube-system: %w", err)
	}
	system.UID = types.UID("uid-of-" + cluster)
	text, err := json.Marshal(system)
	if err != nil {
		return err
	}
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(text)), int64(len(text))
	r.Header.Set("Content-Length", strconv.Itoa(len(text)))
	r.Header.Set("Content-Type", "application/json")
	return nil
}
