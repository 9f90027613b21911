// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fleet

import (
	"context"
	"net/url"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/env"
	"github.com/windlass-dev/windlass/test/gitserver"
)

// AddRepository creates a ClusterRepository for the clusters with the given labels, and its Secret.
func (f *Fleet) AddRepository(ctx context.Context, name string, git gitserver.Endpoint, path string, labels map[string]string) error {
	secret := &corev1.Secret{
		Namespace: env.HubNamespace, Name: name, Labels: map[string]string{fleetv1.CredentialLabel: "true"},
		Data: git.Secret,
	}
	server, err := url.Parse(git.URL)
	if err != nil {
		return err
	}
	secret.Annotations = map[string]string{fleetv1.GitServerAnnotation: server.Host}
	if err := f.Hub.Create(ctx, secret); err != nil {
		return err
	}
	return f.Hub.Create(ctx, &fleetv1.ClusterRepository{
		Namespace: env.HubNamespace, Name: name,
		Spec: fleetv1.ClusterRepositorySpec{
			URL: git.URL, Branch: gitserver.Branch, SecretRef: fleetv1.SecretRef{Name: name},
			Clusters: &metav1.LabelSelector{MatchLabels: labels}, Path: path,
		},
	})
}
