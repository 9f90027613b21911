// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// TestAMergedMinorUpgradeStartsNoPatchRollout covers the time in which the kubelets still run the patch, and its image is no longer known.
func TestAMergedMinorUpgradeStartsNoPatchRollout(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, merge := range map[string]func(gitFixture, virtual.GitBranch){
		"the hub sees it first":  func(f gitFixture, b virtual.GitBranch) { f.Git.SyncDelay = 5 * time.Minute; f.squashAndDelete(b) },
		"the tool sees it first": func(f gitFixture, b virtual.GitBranch) { f.Git.SyncDelay = 0; f.squashAndDelete(b) },
		"the tool is late":       func(f gitFixture, b virtual.GitBranch) { f.Git.SyncDelay = 2 * time.Hour; f.squashAndDelete(b) },
		"the policy sees it before it is stored": func(f gitFixture, b virtual.GitBranch) {
			name := f.upgrade("eu").Spec.WorkloadCluster.Name
			virtual.Edit(f.Env, name, func(wc *fleetv1.WorkloadCluster) { delete(wc.Annotations, fleetv1.CommittedValuesAnnotation) })
			f.Run(10 * time.Second)
			f.squashAndDelete(b)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := gitFixture{newFixture(t, virtual.ManagementCluster{}, inGit("eu", false)), newVersion}
			const follower = `{metadata: {name: %s}, spec: {target: {follow: {catalog: upstream%s}, clusterAPI: {values: [image]}%s},
				clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}]%s}}`
			f.setValues(newVersion, "new")
			f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(follower, policyName, "", "", ", anyTime: true, catchUp: {behind: Upgrade}"))
			f.await(3*time.Hour, "eu", "^Succeeded")
			f.Run(3 * time.Hour)
			f.requireReviews()
			f.setValues("v1.34.2", "minor")
			f.CreateFromYAML(&fleetv1.RolloutPolicy{}, fmt.Sprintf(follower, "minor", ", upTo: v1.34", ", minorUpgrade: Allow", ", patchedBy: ["+policyName+"]"))
			f.Run(time.Hour)
			branch, found := f.Git.ProposalOf("eu")
			if !found {
				t.Fatalf("no proposal: %+v", f.policy("minor").Status)
			}
			merge(f, branch)
			lacksPatch := func() bool {
				lag := f.policy(policyName).Status.Lag
				return lag != nil && strings.Contains(fmt.Sprint(lag.Groups), newVersion+" with")
			}
			if f.RunUntil(6*time.Hour, lacksPatch) {
				t.Errorf("the cluster counts as behind: %+v", f.policy(policyName).Status.Lag)
			}
			f.wantFleet(time.Hour, 2, "minor")
		})
	}
}
