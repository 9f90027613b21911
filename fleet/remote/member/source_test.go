// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestProbeTimeUpdateTriggersNoReconcile(t *testing.T) {
	after := &fleetv1.ManagementCluster{ResourceVersion: "2", ManagedFields: make([]metav1.ManagedFieldsEntry, 1)}
	after.Status.LastProbeTime = new(metav1.Unix(1, 0))
	before := &fleetv1.ManagementCluster{}
	if changedBeyondProbeTime(before, after) {
		t.Error("it counts as a change")
	}
	after.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue}}
	if !changedBeyondProbeTime(before, after) {
		t.Error("that the management cluster is ready counts as none")
	}
}
