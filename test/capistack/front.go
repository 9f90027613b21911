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

// Names of the pods that lead to a node's k8sd.
const (
	proxyNamespace = metav1.NamespaceSystem
	proxyName      = "k8sd-proxy"
)

// front stands before the in-memory API servers, which forward ports to themselves only. It has a k8sd-proxy pod on
// every node, whose port leads to the simulated k8sd, and passes on all else.
type front struct {
	nodes  *nodes
	server http.Server
	addr   string
}

func newFront(n *nodes) (*front, error) {
	f := &front{nodes: n}
	const cluster = "/{clusterNamespace}/{cluster}"
	const pods = cluster + "/api/v1/namespaces/" + proxyNamespace + "/pods"
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+pods, f.list)
	mux.HandleFunc("POST "+pods+"/{pod}/portforward", f.portForward)
	mux.HandleFunc(cluster+"/", f.pass)
	f.server.Handler = mux
	addr, err := env.Serve(&f.server, nil)
	if err != nil {
		return nil, fmt.Errorf("starting the proxy for workload clusters: %w", err)
	}
	f.addr = addr.String()
	return f, nil
}

func (f *front) close() { _ = f.server.Close() }

// kubeconfig is what leads to a cluster through the front.
func (f *front) kubeconfig(cluster types.NamespacedName) ([]byte, error) {
	c := clientcmdapi.NewConfig()
	c.Clusters[cluster.Name] = &clientcmdapi.Cluster{Server: "http://" + f.addr + "/" + cluster.String()}
	c.Contexts[cluster.Name] = &clientcmdapi.Context{Cluster: cluster.Name}
	c.CurrentContext = cluster.Name
	return clientcmd.Write(*c)
}

func clusterOf(r *http.Request) types.NamespacedName {
	return types.NamespacedName{Namespace: r.PathValue("clusterNamespace"), Name: r.PathValue("cluster")}
}

// list answers with the k8sd-proxy pods; other lists of pods are passed on.
func (f *front) list(w http.ResponseWriter, r *http.Request) {
	if r.URL.Query().Get("labelSelector") != "app="+proxyName {
		f.pass(w, r)
		return
	}
	selector, err := fields.ParseSelector(r.URL.Query().Get("fieldSelector"))
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return
	}
	list := corev1.PodList{TypeMeta: metav1.TypeMeta{APIVersion: "v1", Kind: "PodList"}}
	for _, name := range f.nodes.names(clusterOf(r)) {
		if selector.Matches(fields.Set{"spec.nodeName": name}) && f.nodes.sim.Addr(name) != nil {
			list.Items = append(list.Items, corev1.Pod{
				ObjectMeta: metav1.ObjectMeta{Namespace: proxyNamespace, Name: proxyName + "-" + name},
				Spec:       corev1.PodSpec{NodeName: name},
				Status: corev1.PodStatus{Phase: corev1.PodRunning, Conditions: []corev1.PodCondition{
					{Type: corev1.PodReady, Status: corev1.ConditionTrue},
				}},
			})
		}
	}
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(list) // a caller that has gone needs no answer
}

// pass hands a request on to the API server of its cluster.
func (f *front) pass(w http.ResponseWriter, r *http.Request) {
	cluster := clusterOf(r)
	cfg, err := f.nodes.config(r.Context(), cluster)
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

// portForward holds one tunnel until either side ends it.
func (f *front) portForward(w http.ResponseWriter, r *http.Request) {
	name, ours := strings.CutPrefix(r.PathValue("pod"), proxyName+"-")
	if !ours || f.nodes.sim.Addr(name) == nil {
		http.Error(w, "pod does not exist", http.StatusNotFound)
		return
	}
	env.ServePortForward(w, r, name, func() net.Addr { return f.nodes.sim.Addr(name) })
}

// Secrets reads a management cluster as the engine does, but that kubeconfig Secrets lead through the front: Cluster
// API owns the Secrets themselves.
func (s *Stack) Secrets(live client.Reader) client.Reader { return fronted{live, s.front} }

type fronted struct {
	client.Reader

	front *front
}

// Get reads one object.
func (f fronted) Get(ctx context.Context, key client.ObjectKey, o client.Object, opts ...client.GetOption) error {
	if err := f.Reader.Get(ctx, key, o, opts...); err != nil {
		return err
	}
	secret, ok := o.(*corev1.Secret)
	name, isKubeconfig := strings.CutSuffix(key.Name, "-kubeconfig")
	if !ok || !isKubeconfig {
		return nil
	}
	kubeconfig, err := f.front.kubeconfig(types.NamespacedName{Namespace: key.Namespace, Name: name})
	if err != nil {
		return err
	}
	secret.Data = map[string][]byte{"value": kubeconfig}
	return nil
}
