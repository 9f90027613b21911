// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fleet

import (
	"context"
	"fmt"
	"strings"

	authenticationv1 "k8s.io/api/authentication/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/config"
	"github.com/windlass-dev/windlass/test/env"
)

// HubsAccount applies the RBAC objects of the chart and returns a kubeconfig for the hub, which thus runs with
// exactly the shipped permissions.
func HubsAccount(ctx context.Context, hub *env.Server) ([]byte, error) {
	chart, err := config.Chart("", "windlass-hub@sha256:"+strings.Repeat("0", 64), "")
	if err != nil {
		return nil, err
	}
	text, err := config.Manifests(chart, nil)
	if err != nil {
		return nil, err
	}
	manifests, err := env.Documents(text)
	if err != nil {
		return nil, err
	}
	if err := apply(ctx, hub, manifests); err != nil {
		return nil, fmt.Errorf("applying the chart to %s: %w", hub.Name, err)
	}
	return ServiceAccount(ctx, hub, "windlass-hub")
}

// ServiceAccount returns a kubeconfig for a ServiceAccount in the Windlass system namespace.
func ServiceAccount(ctx context.Context, s *env.Server, name string) ([]byte, error) {
	c, err := kubernetes.NewForConfig(s.Config)
	if err != nil {
		return nil, err
	}
	month := int64(30 * 24 * 60 * 60)
	token, err := c.CoreV1().ServiceAccounts(config.Namespace).CreateToken(ctx, name, &authenticationv1.TokenRequest{
		Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: &month},
	}, metav1.CreateOptions{})
	if err != nil {
		return nil, fmt.Errorf("asking %s for a token of %s: %w", s.Name, name, err)
	}
	return kubeconfig(s.Name, s.Config, token.Status.Token)
}

// apply creates the ServiceAccounts, roles and bindings among the manifests. Namespaces come first.
func apply(ctx context.Context, s *env.Server, manifests []*unstructured.Unstructured) error {
	var later []*unstructured.Unstructured
	for _, o := range manifests {
		switch o.GetKind() {
		case "Namespace":
			if err := client.IgnoreAlreadyExists(s.Client.Create(ctx, o)); err != nil {
				return err
			}
		case "ServiceAccount", "Role", "RoleBinding", "ClusterRole", "ClusterRoleBinding":
			later = append(later, o)
		}
	}
	for _, o := range later {
		if err := client.IgnoreAlreadyExists(s.Client.Create(ctx, o)); err != nil {
			return fmt.Errorf("%s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}

func kubeconfig(name string, cfg *rest.Config, token string) ([]byte, error) {
	c := clientcmdapi.NewConfig()
	c.Clusters[name] = &clientcmdapi.Cluster{Server: cfg.Host, CertificateAuthorityData: cfg.CAData}
	c.AuthInfos[name] = &clientcmdapi.AuthInfo{Token: token}
	c.Contexts[name] = &clientcmdapi.Context{Cluster: name, AuthInfo: name}
	c.CurrentContext = name
	return clientcmd.Write(*c)
}
