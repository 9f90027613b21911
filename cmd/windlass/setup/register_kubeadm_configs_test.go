// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/setup"
)

func TestKubeadmConfigsNeedWorkloadAccessUnlessTheyWereReadable(t *testing.T) {
	for title, c := range map[string]struct {
		earlierRelease bool
		// flags has --workload-access for each run, and want whether KubeadmConfigs are readable after it.
		flags []string
		want  []bool
	}{
		"a new registration":        {false, []string{"None", "", "Read", "", "None"}, []bool{false, false, true, true, false}},
		"one of an earlier release": {true, []string{"", "", "None", ""}, []bool{true, true, false, false}},
	} {
		t.Run(title, func(t *testing.T) {
			w := newFixture(t)
			if c.earlierRelease {
				role := &rbacv1.ClusterRole{
					Name:  "windlass-member-cluster-api" + suffix,
					Rules: []rbacv1.PolicyRule{{APIGroups: []string{"bootstrap.cluster.x-k8s.io"}, Resources: []string{"kubeadmconfigs"}, Verbs: []string{"get"}}},
				}
				if err := w.member.Create(t.Context(), role); err != nil {
					t.Fatal(err)
				}
			}
			var got []bool
			for _, level := range c.flags {
				given := setup.Settings{Access: "Upgrade", ClusterAPI: new(true), Namespaces: []string{"shop"}, WorkloadAccess: level}
				if _, err := w.register(setup.Options{Settings: given}); err != nil {
					t.Fatal(err)
				}
				got = append(got, slices.Contains(w.createdObjects(), "shop/windlass-member-kubeadm-configs"+suffix))
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
