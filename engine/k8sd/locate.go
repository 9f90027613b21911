// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package k8sd

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/types"
	utilnet "k8s.io/apimachinery/pkg/util/net"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	capisecret "sigs.k8s.io/cluster-api/util/secret"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// Names of the Secrets and pods that are needed to connect to a node (docs/development/in-place-upgrade-protocol.md, connecting to k8sd).
const (
	kubeconfigSuffix = "-" + string(capisecret.Kubeconfig)
	kubeconfigKey    = capisecret.KubeconfigDataName
	tokenSuffix      = "-token"
	tokenKeyPrefix   = "node-token-"
	proxyNamespace   = metav1.NamespaceSystem
	proxySelector    = "app=k8sd-proxy"
)

// workload has the clients of one workload API server, made from one version of its kubeconfig Secret.
type workload struct {
	uid             types.UID
	resourceVersion string

	base string
	core corev1client.CoreV1Interface
	// connection is the transport of core. upgrader opens tunnels. It uses HTTP/1.1, because HTTP/2 does not support upgrades.
	connection, upgrader http.RoundTripper
}

// close closes idle connections.
func (w *workload) close() {
	utilnet.CloseIdleConnectionsFor(w.connection)
	utilnet.CloseIdleConnectionsFor(w.upgrader)
}

// workload returns the clients for a cluster. It reads the Secret each time, and makes new clients only if the Secret
// has changed.
func (c *Client) workload(ctx context.Context, cluster types.NamespacedName) (*workload, error) {
	secret, err := c.secret(ctx, cluster, kubeconfigSuffix)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	w := c.workloads[cluster]
	if w != nil && w.uid == secret.UID && w.resourceVersion == secret.ResourceVersion {
		return w, nil
	}
	w, err = newWorkload(secret, c.opts)
	if err != nil {
		return nil, fmt.Errorf("secret %s: %w", client.ObjectKeyFromObject(secret), err)
	}
	c.workloads[cluster] = w
	return w, nil
}

// token returns the node's k8sd token. Never print it.
func (c *Client) token(ctx context.Context, node Node) (string, error) {
	secret, err := c.secret(ctx, node.Cluster, tokenSuffix)
	if err != nil {
		return "", err
	}
	token := strings.TrimSpace(string(secret.Data[tokenKeyPrefix+node.Machine])) // k8sd trims its token too
	if token == "" {
		return "", fmt.Errorf("node-token for machine %q not found: secret %s has no key %s%s",
			node.Machine, client.ObjectKeyFromObject(secret), tokenKeyPrefix, node.Machine)
	}
	return token, nil
}

func (c *Client) secret(ctx context.Context, cluster types.NamespacedName, suffix string) (*corev1.Secret, error) {
	secret := &corev1.Secret{}
	key := types.NamespacedName{Namespace: cluster.Namespace, Name: cluster.Name + suffix}
	if err := c.opts.Reader.Get(ctx, key, secret); err != nil {
		return nil, fmt.Errorf("reading secret %s: %w", key, err)
	}
	return secret, nil
}

func newWorkload(secret *corev1.Secret, opts Options) (*workload, error) {
	cfg, err := restConfig(secret, opts.Outbound)
	if err != nil {
		return nil, err
	}
	base, _, err := rest.DefaultServerUrlFor(cfg)
	if err != nil {
		return nil, err
	}
	upgrade := rest.CopyConfig(cfg)
	upgrade.NextProtos = []string{"http/1.1"}
	upgrader, err := rest.TransportFor(upgrade)
	if err != nil {
		return nil, err
	}
	cfg.Timeout = opts.DialTimeout
	cfg.QPS = -1 // no rate limit: the callers limit their calls
	connection, err := rest.HTTPClientFor(cfg)
	if err != nil {
		return nil, err
	}
	core, err := corev1client.NewForConfigAndClient(cfg, connection)
	if err != nil {
		return nil, err
	}
	return &workload{
		uid: secret.UID, resourceVersion: secret.ResourceVersion,
		base: base.String(), core: core, connection: connection.Transport, upgrader: upgrader,
	}, nil
}

// restConfig reads the kubeconfig in the Secret of a workload cluster.
func restConfig(secret *corev1.Secret, rules outbound.Rules) (*rest.Config, error) {
	kubeconfig := secret.Data[kubeconfigKey]
	if len(kubeconfig) == 0 {
		return nil, fmt.Errorf("no kubeconfig under key %s", kubeconfigKey)
	}
	cfg, err := rules.Config(kubeconfig)
	if err != nil {
		return nil, err
	}
	cfg.UserAgent = "windlass-engine"
	return cfg, nil
}

// proxyPod is the proxy pod of a node.
type proxyPod struct {
	name string
	// host is the node's address and the proxy's port. k8sd expects them in the Host header.
	host string
}

// locate finds the proxy pod of a node.
func (w *workload) locate(ctx context.Context, nodeName string, port int) (proxyPod, error) {
	node, err := w.core.Nodes().Get(ctx, nodeName, metav1.GetOptions{})
	if err != nil {
		return proxyPod{}, fmt.Errorf("reading node %s: %w", nodeName, err)
	}
	address := internalIP(node)
	if address == "" {
		return proxyPod{}, fmt.Errorf("node %s has no InternalIP", nodeName)
	}
	pods, err := w.core.Pods(proxyNamespace).List(ctx, metav1.ListOptions{
		LabelSelector: proxySelector,
		FieldSelector: fields.OneTermEqualSelector("spec.nodeName", nodeName).String(),
	})
	if err != nil {
		return proxyPod{}, fmt.Errorf("listing k8sd-proxy pods: %w", err)
	}
	if len(pods.Items) == 0 {
		return proxyPod{}, fmt.Errorf("missing k8sd-proxy pod for node %s", nodeName)
	}
	return proxyPod{name: bestPod(pods.Items), host: net.JoinHostPort(address, fmt.Sprint(port))}, nil
}

func internalIP(node *corev1.Node) string {
	for _, a := range node.Status.Addresses {
		if a.Type == corev1.NodeInternalIP {
			return a.Address
		}
	}
	return ""
}

// bestPod returns the name of a ready pod if there is one, else of a running one, else of any. If several are equal,
// it returns the first by name.
func bestPod(pods []corev1.Pod) string {
	return slices.MinFunc(pods, func(a, b corev1.Pod) int {
		return cmp.Or(cmp.Compare(rankOf(&b), rankOf(&a)), cmp.Compare(a.Name, b.Name))
	}).Name
}

func rankOf(p *corev1.Pod) int {
	if p.DeletionTimestamp != nil {
		return 0
	}
	for _, c := range p.Status.Conditions {
		if c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue {
			return 3
		}
	}
	if p.Status.Phase == corev1.PodRunning {
		return 2
	}
	return 1
}
