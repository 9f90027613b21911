// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package hub_test

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/test/env"
)

// northProxy is the HTTP proxy through which the hub reaches north.
var northProxy connectProxy

type connectProxy struct {
	url string
	// private maps the addresses that work only through the proxy to those of their servers.
	private sync.Map
}

// start adds the proxy to the registration of a management cluster.
func (p *connectProxy) start(ctx context.Context, g Gomega, managementCluster string) (stop func()) {
	server, mc := httptest.NewServer(p), &fleetv1.ManagementCluster{}
	p.url = server.URL
	g.Expect(world.Hub.Get(ctx, client.ObjectKey{Namespace: env.HubNamespace, Name: managementCluster}, mc)).To(Succeed())
	editKubeconfigSecret(ctx, g, world.Hub, client.ObjectKey{Namespace: mc.Namespace, Name: mc.Spec.KubeconfigSecretRef.Name}, p.use)
	return server.Close
}

func (p *connectProxy) use(c *clientcmdapi.Cluster) { c.ProxyURL = p.url }

// hide gives a cluster an address that works only through the proxy.
func (p *connectProxy) hide(ctx context.Context, c *clientcmdapi.Cluster) {
	address := serve(ctx, http.NotFound).Listener.Addr().String()
	p.private.Store(address, strings.Trim(strings.TrimPrefix(c.Server, "https:"), "/"))
	c.Server = "https://" + address
}

func (p *connectProxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	address := r.Host
	if actual, is := p.private.Load(address); is {
		address = actual.(string)
	}
	server, err := net.Dial("tcp", address)
	if err != nil {
		w.WriteHeader(http.StatusBadGateway)
		return
	}
	defer func() { _ = server.Close() }()
	caller, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	_, _ = io.WriteString(caller, "HTTP/1.1 200 OK\r\n\r\n")
	go func() {
		_, _ = io.Copy(caller, server)
		_ = caller.Close()
	}()
	_, _ = io.Copy(server, caller)
}

func editKubeconfig(g Gomega, text []byte, edit func(*clientcmdapi.Cluster)) []byte {
	config, err := clientcmd.Load(text)
	g.Expect(err).NotTo(HaveOccurred())
	edit(config.Clusters[config.Contexts[config.CurrentContext].Cluster])
	text, err = clientcmd.Write(*config)
	g.Expect(err).NotTo(HaveOccurred())
	return text
}

func editKubeconfigSecret(ctx context.Context, g Gomega, in client.Client, name client.ObjectKey, edit func(*clientcmdapi.Cluster)) {
	secret := &corev1.Secret{}
	g.Expect(in.Get(ctx, name, secret)).To(Succeed())
	for _, k := range member.SecretKeys {
		if text, found := secret.Data[k]; found {
			secret.Data[k] = editKubeconfig(g, text, edit)
		}
	}
	g.Expect(in.Update(ctx, secret)).To(Succeed())
}
