// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// In these scenarios, one cluster of a site has no slot, but is changing or may do so at any time. The judge objects if its partner starts.

func oneOfEachSite(s *fleetv1.RolloutPolicySpec) {
	s.Limits = []fleetv1.Limit{{PerLabel: "site", Max: 1}}
	s.Canaries = fleetv1.Canaries{None: new(true)}
	s.Waves[0].MaxConcurrency = new(intstr.FromInt32(2))
}

func atSite(c virtual.Cluster) virtual.Cluster {
	c.Labels = map[string]string{"site": "north"}
	return c
}

// restoreDuringReplacement loses the hub while Cluster API replaces the control plane of b, and restores a policy for some clusters.
func restoreDuringReplacement(t *testing.T, clusters ...string) *fixture {
	t.Helper()
	large := atSite(regional("b"))
	large.ControlPlane = 5
	f := newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, atSite(regional("a")), large)
	f.Run(time.Hour)
	f.publish(newVersion)
	onlyB := func(s *fleetv1.RolloutPolicySpec) { s.Clusters = fleetv1.ClusterSelection{Names: []string{path("b")}} }
	f.apply(fleetv1.Target{Follow: &fleetv1.Follow{Catalog: "upstream"}, ClusterAPI: &fleetv1.ClusterAPITarget{}}, oneOfEachSite, onlyB)
	f.awaitStart("b-cp")
	spec := *f.policy(policyName).Spec.DeepCopy()
	spec.Clusters.Names = clusters
	f.StopHub()
	lose[*fleetv1.RolloutPolicy](f.Env)
	lose[*fleetv1.Rollout](f.Env)
	lose[*fleetv1.ClusterUpgrade](f.Env)
	lose[*fleetv1.WorkloadCluster](f.Env)
	f.Run(4 * time.Minute)
	f.StartHub()
	f.Run(10 * time.Second)
	f.Create(&fleetv1.RolloutPolicy{Name: policyName, Spec: spec})
	f.Run(time.Minute)
	if f.started("b-cp") == large.ControlPlane || f.started("a-") > 0 {
		t.Fatalf("new machines: %q, want only some of the control plane of b", f.Created)
	}
	return f
}

func TestAChangingClusterGoesFirstAfterARestore(t *testing.T) {
	t.Parallel()
	f := restoreDuringReplacement(t, path("a"), path("b"))
	f.await(0, "b", "^Progressing")
	f.await(3*time.Hour, "a", "^Succeeded")
	f.await(0, "b", "^Succeeded")
}

func TestThePartnerOfAChangingClusterWaitsUntilThatIsAtRest(t *testing.T) {
	t.Parallel()
	f := restoreDuringReplacement(t, path("a"))
	f.await(time.Hour, "a", "^Succeeded")
}

func TestThePartnerOfAnOverdueProposalWaitsUntilThatIs(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(gitFixture, virtual.GitBranch){
		"merged":  gitFixture.squashAndDelete,
		"deleted": func(f gitFixture, b virtual.GitBranch) { f.DeleteBranch(b.Name) },
		"skipped": func(f gitFixture, _ virtual.GitBranch) { f.request("skip", fleetv1.VerbSkip, "us") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newGitFixture(t, newVersion, inGit("eu", false), atSite(inGit("us", false)), atSite(inGit("za", false)))
			f.requireReviews()
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Limits = []fleetv1.Limit{{PerLabel: "site", Max: 1}} })
			f.squashAndDelete(f.awaitProposal("eu"))
			branch := f.awaitProposal("us")
			f.await(reviewTimeout+time.Minute, "us", "^Deferred ReviewTimedOut")
			f.await(time.Hour, "za", "^Deferred PartnerBroken .*mgmt/shop/us .*overdue proposal")
			f.wantBranches(1)
			end(f, branch)
			f.squashAndDelete(f.awaitProposal("za"))
			f.await(time.Hour, "za", "^Succeeded")
		})
	}
}
