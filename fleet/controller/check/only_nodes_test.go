// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package check

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestTheDefaultCheckSkipsOnlyClustersThatItHasNoWayToRead(t *testing.T) {
	const (
		read     = fleetv1.WorkloadAccessRead
		noAccess = "management cluster mgmt is registered without workload access"
	)
	unread := onlyNodes("", BuiltinRequest{Spec: fleetv1.CheckRunSpec{RecordsBaseline: true}}).Baseline
	for name, tc := range map[string]struct {
		access   fleetv1.WorkloadAccess
		reached  metav1.ConditionStatus
		baseline *fleetv1.Baseline
		records  bool
		want     string
	}{
		"no value":                         {want: noAccess},
		"None":                             {access: fleetv1.WorkloadAccessNone, reached: metav1.ConditionTrue, want: noAccess},
		"not probed yet":                   {access: read},
		"reached before":                   {access: read, reached: metav1.ConditionTrue},
		"never reached":                    {access: read, reached: metav1.ConditionFalse, want: "the hub has never reached the API of the cluster"},
		"a restored hub during an outage":  {access: read, reached: metav1.ConditionFalse, baseline: &fleetv1.Baseline{}},
		"the next upgrade after the grant": {access: read, reached: metav1.ConditionTrue, baseline: unread, records: true},
		"granted during the upgrade": {
			access: read, reached: metav1.ConditionTrue, baseline: unread, want: "the hub could not read the workloads before the upgrade",
		},
	} {
		t.Run(name, func(t *testing.T) {
			mc := &fleetv1.ManagementCluster{Name: "mgmt", Spec: fleetv1.ManagementClusterSpec{WorkloadAccess: tc.access}}
			wc := &fleetv1.WorkloadCluster{}
			if tc.reached != "" {
				wc.Status.Conditions = []metav1.Condition{{Type: fleetv1.APIReachedCondition, Status: tc.reached}}
			}
			request := BuiltinRequest{Spec: fleetv1.CheckRunSpec{RecordsBaseline: tc.records}, Baseline: tc.baseline}
			if diff := cmp.Diff(tc.want, whyOnlyNodes(mc, wc, request)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
