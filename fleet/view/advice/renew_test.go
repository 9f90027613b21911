// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

func TestTheAdviceForAnExpiringTokenEnablesItsRenewal(t *testing.T) {
	for name, ready := range map[string]metav1.Condition{
		"it expires soon": {Type: fleetv1.ReadyCondition, Status: metav1.ConditionTrue, Reason: fleetv1.AvailableReason},
		"it has expired":  {Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: fleetv1.UnauthorizedReason},
	} {
		mc := &fleetv1.ManagementCluster{Namespace: "fleet", Name: "a"}
		mc.Status.Conditions = []metav1.Condition{ready, {Type: fleetv1.CredentialExpiresCondition, Status: metav1.ConditionTrue, Reason: fleetv1.ExpiresSoonReason}}
		state := &hubstate.State{ManagementClusters: []*fleetv1.ManagementCluster{mc}}
		var got []string
		for _, item := range Required(state, time.Date(2026, 12, 1, 0, 0, 0, 0, time.UTC)) {
			got = append(got, item.Steps[0].Command("", ""))
		}
		if diff := cmp.Diff([]string{"windlass register a -n fleet --member-context=… --renew-token"}, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
