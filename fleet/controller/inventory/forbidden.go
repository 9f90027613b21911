// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"context"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// recordForbidden sets the health of a cluster that the hub may not read to Unknown. Its record stays, since it may still exist.
func (r *Reconciler) recordForbidden(ctx context.Context, mc *fleetv1.ManagementCluster, key types.NamespacedName) error {
	recorded, err := kube.List[fleetv1.WorkloadCluster](ctx, r.Hub, client.InNamespace(mc.Namespace),
		client.MatchingFields{pathField: clusterPath(mc.Name, key)})
	if err != nil {
		return err
	}
	unknown := metav1.Condition{
		Type: fleetv1.HealthyCondition, Status: metav1.ConditionUnknown, Reason: fleetv1.NamespaceForbiddenReason,
		Message: "the hub may not read namespace " + key.Namespace, LastTransitionTime: metav1.NewTime(r.Clock.Now()),
	}
	for _, wc := range recorded {
		if !meta.SetStatusCondition(&wc.Status.Conditions, unknown) {
			continue
		}
		if err := r.replaceStatus(ctx, wc, &wc.Status); err != nil {
			return client.IgnoreNotFound(err)
		}
	}
	return nil
}
