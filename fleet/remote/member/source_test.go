// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/event"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestProbeTimeUpdateTriggersNoReconcile(t *testing.T) {
	after := &fleetv1.ManagementCluster{ResourceVersion: "2", ManagedFields: make([]metav1.ManagedFieldsEntry, 1)}
	after.Status.LastProbeTime = new(metav1.Unix(1, 0))
	e := event.TypedUpdateEvent[*fleetv1.ManagementCluster]{ObjectOld: &fleetv1.ManagementCluster{}, ObjectNew: after}
	if changedBeyondProbeTime(e) {
		t.Error("it counts as a change")
	}
	after.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	if !changedBeyondProbeTime(e) {
		t.Error("that the management cluster is ready counts as none")
	}
}
