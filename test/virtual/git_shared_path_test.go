// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// sharePath puts Helm values of the cluster us, which no repository declares, under the path of eu.
func (f gitFixture) sharePath(version string) {
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.Path = "clusters/shop" })
	f.CommitFile("clusters/shop/values-us.yaml", "kubernetesVersion: "+version+" # windlass: ${version}\n")
}

func TestHelmValuesOfAnotherClusterGetNoCommit(t *testing.T) {
	runChartScenarios(t, map[string]func(gitFixture){
		"before the commit": refusedUntil("CommitRefused .*values-us.yaml:1: .*cluster mgmt/shop/us",
			func(f gitFixture) { f.sharePath(virtual.InitialVersion) },
			func(f gitFixture) {
				f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.Path = "clusters/shop/eu" })
			}),
		"an earlier release has committed both": func(f gitFixture) {
			f.pushUnapplied()
			f.sharePath(newVersion)
			f.StartHub()
			f.Run(time.Minute)
			f.SuspendSync(false)
			f.wantDone(1)
		},
	}, regional("us"))
}

func TestTheNameOfAClusterWithItsOwnPathIsOnlyAWarningOfTheCommit(t *testing.T) {
	t.Parallel()
	const entry = ":\n  kubelet: " + virtual.InitialVersion + " # windlass: ${version}\n"
	f := gitFixture{newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, inGit("eu", false), inGit("us", false)), newVersion}
	f.CommitFile(virtual.FileOf("eu"), f.Git.File(virtual.FileOf("eu"))+"eu"+entry+"us"+entry)
	f.setValues(newVersion, "new")
	f.apply(fleetv1.Target{Version: newVersion, ValuesFrom: "upstream"}, imageFromValue, noCanaries)
	f.wantDone(2)
	if got := f.upgrade("eu").Status.Commit.Warnings; len(got) != 1 || !strings.Contains(got[0], "may be in the values of cluster mgmt/shop/us") {
		t.Errorf("the commit has the warnings %q", got)
	}
}
