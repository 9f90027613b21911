// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// endpoint is how the hub reaches the API server of a management cluster.
type endpoint struct {
	Server     string `json:"server"`
	CA         []byte `json:"ca,omitempty"`
	ServerName string `json:"serverName,omitempty"`
	Insecure   bool   `json:"insecure,omitempty"`
	// Explicit means that the server was given with --member-server.
	Explicit bool `json:"explicit,omitempty"`
	// Proxied means that a proxy is used. Its URL may contain a password, so it is not recorded.
	Proxied  bool `json:"proxied,omitempty"`
	proxyURL string
}

// keptEndpoint returns the endpoint of an existing registration that a renewal keeps: one that was given explicitly, or that works.
// The administrator's own context may lead through a gateway, such as Rancher or Teleport, that rejects the hub's token.
func (h Hub) keptEndpoint(ctx context.Context, mc *fleetv1.ManagementCluster) endpoint {
	if mc.UID == "" {
		return endpoint{}
	}
	e := stateOf(mc).Endpoint
	if c := h.storedCluster(ctx, mc); c != nil {
		e = endpoint{
			Server: c.Server, CA: c.CertificateAuthorityData, ServerName: c.TLSServerName, Insecure: c.InsecureSkipTLSVerify,
			Explicit: e.Explicit && e.Server == c.Server, Proxied: c.ProxyURL != "", proxyURL: c.ProxyURL,
		}
	}
	if !e.Explicit && !meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReachableCondition) {
		return endpoint{}
	}
	return e
}

// storedCluster returns the cluster of the kubeconfig in a registration's Secret; nil if the caller cannot read it.
func (h Hub) storedCluster(ctx context.Context, mc *fleetv1.ManagementCluster) *clientcmdapi.Cluster {
	secret := &corev1.Secret{}
	if h.Get(ctx, client.ObjectKey{Namespace: mc.Namespace, Name: mc.Spec.KubeconfigSecretRef.Name}, secret) != nil {
		return nil
	}
	text, found := secret.Data["kubeconfig"]
	if !found {
		text = secret.Data["value"]
	}
	config, err := clientcmd.Load(text)
	if err != nil || config.Contexts[config.CurrentContext] == nil {
		return nil
	}
	return config.Clusters[config.Contexts[config.CurrentContext].Cluster]
}

// endpoint combines the flags, the endpoint that is kept, and the administrator's context, in this order of precedence.
func (m Member) endpoint() (endpoint, error) {
	server, err := m.Address()
	if err != nil {
		return endpoint{}, err
	}
	e, err := endpointLike(m.Config, server)
	if err != nil {
		return endpoint{}, err
	}
	if kept := m.kept; server == kept.Server && server != m.Config.Host {
		if kept.Proxied {
			kept.proxyURL = cmp.Or(kept.proxyURL, e.proxyURL)
		} else if m.Server != "" { // as at a first registration with that flag
			kept.Proxied, kept.proxyURL = e.Proxied, e.proxyURL
		}
		e = kept
	}
	e.Explicit = m.Server != "" || m.kept.Explicit
	if m.CertificateAuthority != nil {
		e.CA, e.Insecure = m.CertificateAuthority, false
		if server != m.Config.Host {
			e.ServerName = "" // that of the gateway
		}
	}
	return e, nil
}

// endpointLike reaches a server with the TLS settings and the proxy of a connection.
func endpointLike(like *rest.Config, server string) (endpoint, error) {
	like = rest.CopyConfig(like)
	if err := rest.LoadTLSFiles(like); err != nil {
		return endpoint{}, err
	}
	e := endpoint{Server: server, CA: like.CAData, ServerName: like.ServerName, Insecure: like.Insecure}
	if like.Proxy == nil {
		return e, nil
	}
	to, err := url.Parse(server)
	if err != nil {
		return endpoint{}, err
	}
	proxy, err := like.Proxy(&http.Request{URL: to})
	if proxy != nil {
		e.Proxied, e.proxyURL = true, proxy.String()
	}
	return e, err
}

func (e endpoint) kubeconfig(name, token string) ([]byte, error) {
	return clientcmd.Write(clientcmdapi.Config{
		Clusters: map[string]*clientcmdapi.Cluster{name: {
			Server: e.Server, CertificateAuthorityData: e.CA, TLSServerName: e.ServerName, InsecureSkipTLSVerify: e.Insecure, ProxyURL: e.proxyURL,
		}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{name: {Token: token}},
		Contexts:       map[string]*clientcmdapi.Context{name: {Cluster: name, AuthInfo: name}},
		CurrentContext: name,
	})
}

const verifyTimeout = 5 * time.Second

// verify returns an error if the API server rejects a new credential, or its certificate is not trusted. An address that only the
// hub can reach is no error: the hub's own connection then decides.
func (p *Registrar) verify(ctx context.Context, kubeconfig []byte) error {
	if p.Connect == nil {
		return nil
	}
	config, err := clientcmd.RESTConfigFromKubeConfig(kubeconfig)
	if err != nil {
		return err
	}
	config.Timeout = verifyTimeout
	c, err := p.Connect(config)
	if err == nil {
		err = c.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	}
	const advice = "specify the address of the API server itself with --member-server and its CA with --member-certificate-authority, " +
		"or use --skip-verify if the hub reaches another server at this address"
	if untrusted, is := errors.AsType[*tls.CertificateVerificationError](err); is {
		return fmt.Errorf("the certificate of %s is not trusted (%w); %s", config.Host, untrusted.Err, advice)
	}
	if apierrors.IsUnauthorized(err) {
		return fmt.Errorf("%s rejects the new token, as gateways such as Rancher and Teleport do; %s", config.Host, advice)
	}
	return ctx.Err()
}
