// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/yaml"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestUncheckedWorkloadsRequireActionUntilTheRegistrationDecides(t *testing.T) {
	const (
		fleet = `
cluster: {spec: {cluster: {namespace: shop}}}
`
		optOut = "; --member-context=… --workload-access=None"
	)
	for name, tc := range map[string]struct {
		registration string
		reached      metav1.ConditionStatus
		isTurnedOff  bool
		want         string
	}{
		"no value":                  {registration: "access: Upgrade", want: "--member-context=… --workload-access=Read --namespaces=shop" + optOut},
		"no value, with namespaces": {registration: "access: Upgrade, namespaces: [shop]", want: "--member-context=… --workload-access=Read" + optOut},
		"None is written":           {registration: "access: Upgrade, workloadAccess: None", reached: metav1.ConditionFalse},
		"read-only":                 {registration: "access: ReadOnly"},
		"not probed yet":            {registration: "access: Upgrade, workloadAccess: Read"},
		"reached":                   {registration: "access: Upgrade, workloadAccess: Read", reached: metav1.ConditionTrue},
		"never reached":             {registration: "access: Upgrade, workloadAccess: Read", reached: metav1.ConditionFalse, want: "--member-context=…" + optOut},
		"checkWorkloads: false":     {registration: "access: Upgrade", isTurnedOff: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := expiringState(t, fleet)
			s.Policies[0].Spec.CheckWorkloads = new(!tc.isTurnedOff)
			mc := s.ManagementClusters[0]
			if err := yaml.Unmarshal([]byte("{"+tc.registration+"}"), &mc.Spec); err != nil {
				t.Fatal(err)
			}
			if tc.reached != "" {
				s.WorkloadClusters[0].Status.Conditions = []metav1.Condition{{Type: fleetv1.APIReachedCondition, Status: tc.reached}}
			}
			var got []string
			for _, item := range uncheckedWorkloads(s, mc) {
				for _, step := range item.Steps {
					got = append(got, strings.Join(step.Flags, " "))
				}
			}
			if diff := cmp.Diff(tc.want, strings.Join(got, "; ")); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
