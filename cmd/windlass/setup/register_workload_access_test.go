// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package setup

import (
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestSecretsAreReadOnlyWhileWorkloadAccessNeedsThem(t *testing.T) {
	granted := fleetv1.ManagementCluster{
		Spec:   fleetv1.ManagementClusterSpec{Access: fleetv1.AccessUpgrade, Engine: fleetv1.EngineHub, WorkloadAccess: fleetv1.WorkloadAccessRead},
		Status: fleetv1.ManagementClusterStatus{Engine: &fleetv1.EngineStatus{Drain: true}},
	}
	for _, c := range []struct {
		old   fleetv1.ManagementCluster
		given Settings
		want  string
	}{
		{given: Settings{}, want: "Secrets: false"},
		{given: Settings{WorkloadAccess: "Read", Namespaces: []string{"shop"}}, want: "Secrets: true"},
		{given: Settings{WorkloadAccess: "RunJobs"}, want: "workload access, which --access Upgrade includes, lets the hub read Secrets: specify the " +
			"namespaces of the clusters, for example --namespaces shop, or --namespaces '*' for all"},
		{given: Settings{WorkloadAccess: "read"}, want: `--workload-access "read" is unknown; use None, Read or RunJobs`},
		{granted, Settings{}, "Secrets: true"},
		{granted, Settings{WorkloadAccess: "None"}, "Secrets: false"},
		{granted, Settings{WorkloadAccess: "None", Drain: new(true)}, "Secrets: true"},
	} {
		r, err := c.given.Registration(&c.old)
		got := fmt.Sprint("Secrets: ", slices.Contains(r.roles(), "windlass-member-secrets"))
		if err != nil {
			got = err.Error()
		}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%+v (-want +got):\n%s", c.given, diff)
		}
	}
}
