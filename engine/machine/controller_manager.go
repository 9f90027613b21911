// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package machine

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
)

// awaitsControllerManager reports whether kube-controller-manager has yet to taint a cordoned node.
//
// After the refresh of a control plane node, the controllers may be idle until the Lease of their previous leader expires. A pod
// that is evicted meanwhile is not replaced, and its Services keep sending requests to it. The taint shows that the controllers
// run, without comparing clocks. Without the Lease there is no election to wait for. A kubeconfig that may not read the Lease
// skips the wait too, so that a drain requires no additional permission.
func awaitsControllerManager(ctx context.Context, workload kubernetes.Interface, node string) (bool, error) {
	_, err := workload.CoordinationV1().Leases(metav1.NamespaceSystem).Get(ctx, "kube-controller-manager", metav1.GetOptions{})
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return false, nil
	}
	if err != nil {
		return false, fmt.Errorf("reading the Lease of kube-controller-manager: %w", err)
	}
	n, err := workload.CoreV1().Nodes().Get(ctx, node, metav1.GetOptions{})
	if err != nil {
		return false, fmt.Errorf("reading the taints of the node: %w", err)
	}
	return !slices.ContainsFunc(n.Spec.Taints, func(t corev1.Taint) bool { return t.Key == corev1.TaintNodeUnschedulable }), nil
}
