// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// NodesWithProxy returns the nodes of a cluster that have a k8sd-proxy pod. Only those can be refreshed.
func (c *DrainClient) NodesWithProxy(ctx context.Context, cluster types.NamespacedName) (map[string]bool, error) {
	ctx, cancel := context.WithTimeout(ctx, c.opts.Timeout)
	defer cancel()
	workload, err := c.opts.Connect(ctx, cluster)
	if err != nil {
		return nil, fmt.Errorf("connecting to cluster %s: %w", cluster, err)
	}
	pods, err := workload.CoreV1().Pods(metav1.NamespaceSystem).List(ctx, metav1.ListOptions{LabelSelector: "app=k8sd-proxy"})
	if err != nil {
		return nil, fmt.Errorf("listing the k8sd-proxy pods of cluster %s: %w", cluster, err)
	}
	nodes := map[string]bool{}
	for i := range pods.Items {
		nodes[pods.Items[i].Spec.NodeName] = true
	}
	return nodes, nil
}
