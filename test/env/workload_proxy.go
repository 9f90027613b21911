// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package env

import (
	"encoding/json"
	"net/http"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	utilversion "k8s.io/apimachinery/pkg/util/version"
	"k8s.io/apimachinery/pkg/version"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// startProxy starts a proxy of the cluster's API server that reports the version of the simulated control plane, lists
// only the cluster's Nodes, and serves their Leases. The real server reports the version of its binary, and may be shared by several clusters.
func (c *Cluster) startProxy() (*Server, error) {
	upstream, err := rest.TLSConfigFor(c.Server.Config)
	if err != nil {
		return nil, err
	}
	// This transport uses HTTP/1.1, which a port-forward request can upgrade.
	proxy, err := ReverseProxy(c.Server.Config.Host, &http.Transport{TLSClientConfig: upstream})
	if err != nil {
		return nil, err
	}
	// If the API server is down, clients must see a broken connection instead of a 502.
	proxy.ErrorHandler = func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) }
	mux := http.NewServeMux()
	mux.Handle("/", proxy)
	mux.HandleFunc("GET /version", c.serveVersion)
	mux.HandleFunc("GET "+LeasePath, func(w http.ResponseWriter, r *http.Request) {
		ServeLease(w, r, c.world.table.lastRenewal(r.PathValue("node"), time.Now()))
	})
	mux.HandleFunc("/api/v1/nodes", func(w http.ResponseWriter, r *http.Request) {
		if query := r.URL.Query(); !query.Has("labelSelector") {
			query.Set("labelSelector", clusterv1.ClusterNameLabel+"="+c.Name)
			r.URL.RawQuery = query.Encode()
		}
		proxy.ServeHTTP(w, r)
	})
	cfg, err := c.world.serveProxy(c.Server, mux)
	if err != nil {
		return nil, err
	}
	return &Server{Name: c.Server.Name, Config: cfg}, nil
}

// serveVersion responds with the lowest kubelet version of the control plane Nodes.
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
