// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Annotations are converted only in a management cluster that is ready. Such an agent would lose the refresh that it has started.
func TestAManagementClusterIsNotReadyUntilItsFormat1AgentIsUpgraded(t *testing.T) {
	type result struct {
		Ready   bool
		Message string
	}
	for name, tc := range map[string]struct {
		keyPrefix string
		want      result
	}{
		"an agent of format 1": {protocol.ProviderPrefix, result{Message: "management cluster mgmt: " + cluster.EngineTooOld}},
		"an upgraded agent":    {"", result{Ready: true}},
	} {
		mc := &fleetv1.ManagementCluster{Name: "mgmt", UID: "uid"}
		mc.Spec = fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: fleetv1.EngineAgent}
		mc.Status.Engine = &fleetv1.EngineStatus{AgentPresent: true, KeyPrefix: tc.keyPrefix}
		mc.Status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AvailableReason}}
		reach := reachOf(mc, true, member.Health{State: member.Ready}, nil)
		if diff := cmp.Diff(tc.want, result{reach.Ready, reach.Message}); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
