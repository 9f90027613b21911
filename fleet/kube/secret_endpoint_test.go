// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package kube

import (
	"testing"

	corev1 "k8s.io/api/core/v1"

	"github.com/windlass-dev/windlass/engine/outbound"
)

// Editors may name any Secret of their namespace in a Check or a catalog.
func TestTheCredentialsOfARepositoryAreNeverUsed(t *testing.T) {
	secret := &corev1.Secret{Data: map[string][]byte{}}
	for _, key := range []string{"identity", "known_hosts", "username", "password", "bearerToken"} {
		secret.Data[key] = []byte("private")
	}
	if _, err := ParseEndpoint(secret, outbound.Rules{}); err == nil {
		t.Error("a Secret without a URL is accepted")
	}
	secret.Data["url"] = []byte("https://git.example.com/clusters.git") // Argo CD's Secrets have one.
	if e, err := ParseEndpoint(secret, outbound.Rules{}); err != nil || len(e.Headers) > 0 || e.URL.User != nil {
		t.Errorf("got %+v, %v", e, err)
	}
}
