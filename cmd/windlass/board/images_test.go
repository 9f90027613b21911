// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestAClusterWithAnImageThatNoPolicyInstallsIsNotUpToDate(t *testing.T) {
	in, others := sample()
	ref, values := fleetv1.VariableRef{Name: "amiID"}, []fleetv1.ReleaseValue{{Name: "image", Value: "ami-2"}}
	in.WorkloadClusters[0].Status.Variables = []fleetv1.ClusterVariable{{VariableRef: ref, Value: "ami-1"}}
	in.ClusterUpgrades[0].Spec.Start.Variables = []fleetv1.VariableChange{{VariableRef: ref, From: "ami-0", To: "ami-1"}}
	in.Rollouts[0].Spec.Target.Values = []fleetv1.ReleaseValue{{Name: "image", Value: "ami-1"}}
	listed := &fleetv1.VersionCatalog{ObjectMeta: named("images")}
	listed.Spec.Versions = []fleetv1.ListedVersion{{Version: "v1.33.9", Values: values}}
	b, _ := newTest(t, in, append(others, listed)...)
	for _, c := range [][2]string{
		{"/clusters?patch=behind", "5 clusters"},
		{"/", "prod v1.33.9 ami-1"},
		{"/rollouts", "v1.33.9 ami-1"},
		{rolloutPath, "Values image=ami-1"},
		{"/versions", "1 on an old image"},
		{"/versions", "v1.33.9 ami-1"},
		{"/clusters?patch=unknown&search=ami-1", "v1.33.9 old image ami-1"},
		{clusterPath("done"), "Image ami-1 behind ami-2"},
		{clusterPath("done"), "amiID from ami-0 to ami-1"},
	} {
		if got := visit(t, b, c[0]).texts("body")[0]; !strings.Contains(got, c[1]) {
			t.Errorf("%s lacks %q: %s", c[0], c[1], got)
		}
	}
}
