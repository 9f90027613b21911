// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"net"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// This file recognizes a workload cluster as the hub or as a management cluster, without workload access. A cluster has the same
// endpoint and provider IDs in its Cluster API objects as in its kubeconfig and Nodes.

const (
	maxMachines, maxNodes = 3, 20
	// MaxFingerprints is the longest list in a status.
	MaxFingerprints = maxNodes + 1
)

func hashes(texts []string) (all []string) {
	for _, text := range texts {
		if sum := sha256.Sum256([]byte(strings.ToLower(text))); text != "" {
			all = append(all, hex.EncodeToString(sum[:8]))
		}
	}
	return all
}

// FingerprintsOverlap reports whether two lists are of the same cluster.
func FingerprintsOverlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(fingerprint string) bool { return slices.Contains(b, fingerprint) })
}

// ClusterFingerprints uses the machines of the control plane, or workers if there are none.
func ClusterFingerprints(c capi.Cluster, machines []capi.Machine) []string {
	texts, hasControlPlane := []string{c.Endpoint}, slices.ContainsFunc(machines, func(m capi.Machine) bool { return m.ControlPlane })
	for i := range machines {
		if m := &machines[i]; m.ControlPlane == hasControlPlane && m.ProviderID != "" && len(texts) <= maxMachines {
			texts = append(texts, m.ProviderID)
		}
	}
	return hashes(texts)
}

// NodeFingerprints is the counterpart of ClusterFingerprints. server is the URL in a kubeconfig, and may be empty.
func NodeFingerprints(server string, providerIDs []string) []string {
	endpoint := ""
	if u, err := url.Parse(server); err == nil && u.Host != "" && strings.Trim(u.Path, "/") == "" { // With a path, it is a proxy for many clusters.
		endpoint = net.JoinHostPort(u.Hostname(), cmp.Or(u.Port(), "443"))
	}
	return hashes(append([]string{endpoint}, providerIDs[:min(len(providerIDs), maxNodes)]...))
}

// ReadFingerprints is NodeFingerprints for a live cluster. Without the permission to list Nodes, it uses only the server.
func ReadFingerprints(ctx context.Context, live client.Reader, server string) ([]string, error) {
	var nodes corev1.NodeList
	err := live.List(ctx, &nodes, client.HasLabels{capi.ControlPlaneNodeLabel}, client.Limit(maxNodes))
	if err == nil && len(nodes.Items) == 0 {
		err = live.List(ctx, &nodes, client.Limit(maxNodes))
	}
	if err != nil && !apierrors.IsForbidden(err) {
		return nil, fmt.Errorf("listing Nodes: %w", err)
	}
	var ids []string
	for i := range nodes.Items {
		ids = append(ids, nodes.Items[i].Spec.ProviderID)
	}
	return NodeFingerprints(server, ids), nil
}
