// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"time"

	"k8s.io/client-go/rest"
)

// Serve runs an HTTP server on a free loopback port until it is closed. It uses TLS unless cert is nil.
func Serve(server *http.Server, cert *Certificate) (*net.TCPAddr, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, fmt.Errorf("listening on a free port: %w", err)
	}
	server.ReadHeaderTimeout = time.Minute
	server.ErrorLog = log.New(io.Discard, "", 0) // Tests break connections on purpose.
	if cert == nil {
		go func() { _ = server.Serve(l) }()
	} else {
		server.TLSConfig = &tls.Config{Certificates: []tls.Certificate{cert.tls}, MinVersion: tls.VersionTLS12}
		go func() { _ = server.ServeTLS(l, "", "") }()
	}
	return l.Addr().(*net.TCPAddr), nil
}

// ReverseProxy returns a handler that forwards requests to the API server at host.
func ReverseProxy(host string, transport http.RoundTripper) (*httputil.ReverseProxy, error) {
	target, err := url.Parse(host)
	if err != nil {
		return nil, err
	}
	return &httputil.ReverseProxy{
		Rewrite:       func(r *httputil.ProxyRequest) { r.SetURL(target) },
		Transport:     transport,
		FlushInterval: -1,                         // Watch events must not be buffered.
		ErrorLog:      log.New(io.Discard, "", 0), // A client that is killed aborts its requests.
	}, nil
}

// serveProxy serves a proxy of an API server until Close, and returns the administrator's config for the proxy's address.
func (w *World) serveProxy(of *Server, proxy http.Handler) (*rest.Config, error) {
	server := &http.Server{Handler: proxy}
	addr, err := Serve(server, w.cert)
	if err != nil {
		return nil, err
	}
	w.onClose(server.Close)
	cfg := rest.CopyConfig(of.Config)
	cfg.Host = "https://" + addr.String()
	return cfg, nil
}
