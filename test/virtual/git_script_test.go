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

func TestACommitThatKeepsTheVersionInAScriptIsRefused(t *testing.T) {
	const command = "KUBE=" + virtual.InitialVersion
	file := virtual.FileOf("eu")
	for name, wayOut := range map[string]func(gitFixture){
		"a marker": func(f gitFixture) { f.CommitFile(file, f.Git.File(file)+" # windlass: KUBE=${version}\n") },
		"another source": func(f gitFixture) {
			f.Annotate(mgmt, "Cluster", "eu", map[string]string{fleetv1.KubeletSourceAnnotation: "Download"})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := inGit("eu", false)
			c.Infrastructure = &virtual.Infrastructure{Kind: "RackMachineTemplate", Spec: `{os: "${image}"}`, Commands: []string{command, "apt-get install -y kubelet=$KUBE"}}
			f := gitFixture{newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, c), newVersion}
			f.Git.SyncDelay = time.Hour
			f.CommitFile(file, f.Git.File(file)+"preKubeadmCommands:\n- "+command)
			f.setValues(newVersion, "new")
			f.apply(fleetv1.Target{Version: newVersion, ValuesFrom: "upstream"}, imageFromValue, func(s *fleetv1.RolloutPolicySpec) {
				s.Upgrade.ImageCheck = fleetv1.ImageCheckWait
			})
			f.wantAfter(30*time.Minute, "CommitRefused .*values.yaml:6: the commit would keep")
			f.wantCommits(0)
			f.wantUntouched()

			wayOut(f)
			f.await(30*time.Minute, "eu", "WaitingForSync")
			if edited := strings.Contains(f.Git.File(file), "KUBE="+newVersion); edited != (name == "a marker") {
				t.Errorf("the script is now:\n%s", f.Git.File(file))
			}
		})
	}
}
