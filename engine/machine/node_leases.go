// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// LeaseRenewals returns the Lease of each node.
func (c *DrainClient) LeaseRenewals(ctx context.Context, cluster types.NamespacedName, nodes []string) (map[string]protocol.NodeLease, error) {
	ctx, cancel := context.WithTimeout(ctx, c.opts.Timeout)
	defer cancel()
	workload, err := c.opts.Connect(ctx, cluster)
	if err != nil {
		return nil, fmt.Errorf("connecting to cluster %s: %w", cluster, err)
	}
	renewals := map[string]protocol.NodeLease{}
	for _, node := range nodes {
		switch lease, err := workload.CoordinationV1().Leases(corev1.NamespaceNodeLease).Get(ctx, node, metav1.GetOptions{}); {
		case err != nil && !apierrors.IsNotFound(err):
			return nil, fmt.Errorf("reading the Lease of node %s: %w", node, err)
		case err != nil, lease.Spec.RenewTime == nil:
			renewals[node] = protocol.NodeLease{}
		default:
			renewals[node] = protocol.NodeLease{
				Renewal:  lease.Spec.RenewTime.UTC().Format(time.RFC3339Nano),
				Duration: time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second,
			}
		}
	}
	return renewals, nil
}
