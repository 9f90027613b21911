// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package capistack

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/test/env"
)

// Namespace and name prefix of the Pods that forward to a node's k8sd.
const (
	proxyNamespace = metav1.NamespaceSystem
	proxyName      = "k8sd-proxy"
)

// workloadProxy is a proxy for the in-memory API servers, which forward ports only to themselves. It simulates a
// k8sd-proxy Pod on each node, whose port is forwarded to the simulated k8sd, and a Lease that each node keeps renewing. It passes all
// other requests through.
type workloadProxy struct {
	nodes  *nodes
	server http.Server
	addr   string
}

func newWorkloadProxy(n *nodes) (*workloadProxy, error) {
	p := &workloadProxy{nodes: n}
	const cluster = "/{clusterNamespace}/{cluster}"
	const pods = cluster + "/api/v1/namespaces/" + proxyNamespace + "/pods"
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+pods, p.list)
	mux.HandleFunc("POST "+pods+"/{pod}/portforward", p.portForward)
	mux.HandleFunc("GET "+cluster+env.LeasePath, func(w http.ResponseWriter, r *http.Request) { env.ServeLease(w, r, time.Now()) })
	mux.HandleFunc(cluster+"/apis/k8sd.io/", http.NotFound) // As an API server without the CRD does; the in-memory one may not.
	mux.HandleFunc(cluster+"/", p.forward)
	p.server.Handler = mux
	addr, err := env.Serve(&p.server, nil)
	if err != nil {
		return nil, fmt.Errorf("starting the proxy for workload clusters: %w", err)
	}
	p.addr = addr.String()
	return p, nil
}

func (p *workloadProxy) close() { _ = p.server.Close() }

// kubeconfig returns a kubeconfig that connects to a cluster through the proxy.
func (p *workloadProxy) kubeconfig(cluster types.NamespacedName) ([]byte, error) {
	c := clientcmdapi.NewConfig()
	c.Clusters[cluster.Name] = &clientcmdapi.Cluster{Server: "http://" + p.addr + "/" + cluster.String()}
	c.Contexts[cluster.Name] = &clientcmdapi.Context{Cluster: cluster.Name}
	c.CurrentContext = cluster.Name
	return clientcmd.Write(*c)
}

func clusterOf(r *http.Request) types.NamespacedName {
	return types.NamespacedName{Namespace: r.PathValue("clusterNamespace"), Name: r.PathValue("cluster")}
}

// list responds with the k8sd-proxy Pods, and forwards requests for other Pods.
func (p *workloadProxy) list(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Get("labelSelector") != "app="+proxyName {
		p.forward(w, r)
		return
	}
	selector, err := fields.ParseSelector(r.URL.Query().Get("fieldSelector"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	list := corev1.PodList{APIVersion: "v1", Kind: "PodList"}
	for _, name := range p.nodes.names(clusterOf(r)) {
		if selector.Matches(fields.Set{"spec.nodeName": name}) && p.nodes.sim.Addr(name) != nil {
			list.Items = append(list.Items, corev1.Pod{
				Namespace: proxyNamespace, Name: proxyName + "-" + name,
				Spec: corev1.PodSpec{NodeName: name},
				Status: corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{
					{Type: corev1.PodReady, Status: corev1.ConditionTrue},
				}},
			})
		}
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(list) // The client may have disconnected.
}

// forward sends a request to the API server of its cluster.
func (p *workloadProxy) forward(w http.ResponseWriter, r *http.Request) {
	cluster := clusterOf(r)
	cfg, err := p.nodes.config(r.Context(), cluster)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	transport, err := rest.TransportFor(cfg)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	proxy, err := env.ReverseProxy(cfg.Host, transport)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	http.StripPrefix("/"+cluster.String(), proxy).ServeHTTP(w, r)
}

// portForward serves one tunnel until either side closes it.
func (p *workloadProxy) portForward(w http.ResponseWriter, r *http.Request) {
	name, ours := strings.CutPrefix(r.PathValue("pod"), proxyName+"-")
	if !ours || p.nodes.sim.Addr(name) == nil {
		http.Error(w, "pod does not exist", http.StatusNotFound)
		return
	}
	env.ServePortForward(w, r, name, func() net.Addr { return p.nodes.sim.Addr(name) })
}

// Secrets wraps a reader so that kubeconfig Secrets point to the workload proxy. The stored Secrets are not changed,
// because Cluster API owns them.
func (s *Stack) Secrets(live client.Reader) client.Reader {
	return proxiedReader{live, s.workloadProxy}
}

type proxiedReader struct {
	client.Reader

	workloadProxy *workloadProxy
}

// Get implements client.Reader.
func (p proxiedReader) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if err := p.Reader.Get(ctx, key, o, opts...); err != nil {
		return err
	}
	secret, ok := o.(*corev1.Secret)
	name, isKubeconfig := strings.CutSuffix(key.Name, "-kubeconfig")
	if !ok || !isKubeconfig {
		return nil
	}
	kubeconfig, err := p.workloadProxy.kubeconfig(types.NamespacedName{Namespace: key.Namespace, Name: name})
	if err != nil {
		return err
	}
	secret.Data = map[string][]byte{"value": kubeconfig}
	return nil
}
