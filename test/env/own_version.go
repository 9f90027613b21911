// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"

	corev1 "k8s.io/api/core/v1"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// ownAddress returns an address of the cluster's API server at which it has the version of its simulated control plane, and lists
// only its own Nodes. The real server has the version of its binary, and may be shared by several clusters.
func (c *Cluster) ownAddress(ctx context.Context) (*Server, error) {
	to, err := url.Parse(c.Server.Config.Host)
	if err != nil {
		return nil, err
	}
	upstream, err := rest.TLSConfigFor(c.Server.Config)
	if err != nil {
		return nil, err
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	quiet, mux := log.New(io.Discard, "", 0), http.NewServeMux()
	mux.HandleFunc("GET /version", c.serveVersion)
	mux.Handle("/", &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			if r.SetURL(to); r.In.URL.Path == "/api/v1/nodes" && !r.In.URL.Query().Has("labelSelector") {
				query := r.In.URL.Query()
				query.Set("labelSelector", clusterv1.ClusterNameLabel+"="+c.Name)
				r.Out.URL.RawQuery = query.Encode()
			}
		},
		Transport:     &http.Transport{TLSClientConfig: upstream}, // HTTP/1.1, which a port forward can upgrade
		FlushInterval: -1,
		ErrorHandler:  func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }, // as a server that is down
		ErrorLog:      quiet,
	})
	server := &http.Server{Handler: mux, ErrorLog: quiet, TLSConfig: &tls.Config{Certificates: []tls.Certificate{c.world.id.tls}, MinVersion: tls.VersionTLS12}}
	go func() { _ = server.ServeTLS(listener, "", "") }() // until it is closed
	c.world.onClose(server.Close)
	cfg := rest.CopyConfig(c.Server.Config)
	cfg.Host = "https://" + listener.Addr().String()
	return &Server{Name: c.Server.Name, Config: cfg}, nil
}

// serveVersion answers with the lowest version of the control plane's Nodes.
func (c *Cluster) serveVersion(w http.ResponseWriter, r *http.Request) {
	nodes, info := &corev1.NodeList{}, version.Info{}
	err := c.Server.Client.List(r.Context(), nodes, client.MatchingLabels{clusterv1.ClusterNameLabel: c.Name, "node-role.kubernetes.io/control-plane": ""})
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	for _, n := range nodes.Items {
		runs := n.Status.NodeInfo.KubeletVersion
		if strings.HasSuffix(n.Name, c.Node("")) && (info.GitVersion == "" || utilversion.MustParse(runs).LessThan(utilversion.MustParse(info.GitVersion))) {
			info.GitVersion = runs
		}
	}
	_ = json.NewEncoder(w).Encode(info) // the client may be gone
}
