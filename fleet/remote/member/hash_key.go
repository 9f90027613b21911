// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"context"
	"crypto/rand"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// hashKeyField is the key of the Secret.
const hashKeyField = "key"

// ReadHashKey returns the key that seals the hidden values of a management cluster. It is nil until the inventory has found one of those.
func ReadHashKey(ctx context.Context, secrets client.Reader, mc *fleetv1.ManagementCluster) ([]byte, error) {
	secret := &corev1.Secret{}
	err := secrets.Get(ctx, client.ObjectKey{Namespace: mc.Namespace, Name: mc.HashKeySecret()}, secret)
	if client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("reading Secret %s/%s: %w", mc.Namespace, mc.HashKeySecret(), err)
	}
	return secret.Data[hashKeyField], nil
}

// EnsureHashKey returns the key that seals the hidden values of a management cluster, and creates it if it is missing. Its Secret is
// garbage-collected with the ManagementCluster.
func EnsureHashKey(ctx context.Context, secrets client.Reader, hub client.Writer, mc *fleetv1.ManagementCluster) ([]byte, error) {
	if key, err := ReadHashKey(ctx, secrets, mc); len(key) > 0 || err != nil {
		return key, err
	}
	key := []byte(rand.Text())
	secret := &corev1.Secret{
		Namespace: mc.Namespace, Name: mc.HashKeySecret(), Annotations: fleetv1.NotPruned(),
		OwnerReferences: []metav1.OwnerReference{{APIVersion: fleetv1.GroupVersion.String(), Kind: "ManagementCluster", Name: mc.Name, UID: mc.UID}},
		Data:            map[string][]byte{hashKeyField: key},
	}
	// If another worker was first, the retry reads its key.
	if err := hub.Create(ctx, secret); err != nil {
		return nil, fmt.Errorf("creating Secret %s/%s: %w", secret.Namespace, secret.Name, err)
	}
	return key, nil
}
