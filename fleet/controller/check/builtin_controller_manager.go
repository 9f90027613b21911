// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"context"
	"fmt"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/fleet/kube"
)

// controllerLease is the leader election Lease of kube-controller-manager, which writes the status of workloads.
type controllerLease struct {
	// Version changes with each renewal. It is empty if the Lease is absent, or if the kubeconfig may not read it.
	Version string
	// Held is false after a leader has released the Lease.
	Held bool
}

// readControllerLease reads that Lease in a workload cluster.
func readControllerLease(ctx context.Context, c client.Reader) (controllerLease, error) {
	lease := &coordinationv1.Lease{}
	switch err := c.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: "kube-controller-manager"}, lease); {
	case apierrors.IsNotFound(err), apierrors.IsForbidden(err):
		return controllerLease{}, nil
	case err != nil:
		return controllerLease{}, fmt.Errorf("reading the Lease of kube-controller-manager: %w", err)
	}
	return controllerLease{Version: lease.ResourceVersion, Held: ptr.Deref(lease.Spec.HolderIdentity, "") != ""}, nil
}

// limitToReadyPods corrects each workload whose status counts more Pods than are ready. Kubelets keep the conditions of Pods current
// while kube-controller-manager is down.
func limitToReadyPods(ctx context.Context, c client.Reader, workloads []judgedWorkload) error {
	readyPods := map[string][]labels.Set{}
	err := kube.Each(ctx, c, &corev1.PodList{}, func(p *corev1.Pod) error {
		if p.DeletionTimestamp == nil && isPodReady(p) {
			readyPods[p.Namespace] = append(readyPods[p.Namespace], p.Labels)
		}
		return nil
	})
	if err != nil {
		return err
	}
	for i, s := range workloads {
		selector, err := metav1.LabelSelectorAsSelector(s.selector)
		if err != nil {
			return fmt.Errorf("reading the selector of %s: %w", s.Object, err)
		}
		var ready int32
		for _, pod := range readyPods[s.namespace] {
			if selector.Matches(pod) {
				ready++
			}
		}
		if ready < s.pods.Available {
			workloads[i].pods.Available = ready
			workloads[i].Problem = missingPods(workloads[i].pods)
		}
	}
	return nil
}
