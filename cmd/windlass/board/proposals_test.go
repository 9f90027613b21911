// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"strings"
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

func TestPagesListAProposalWithItsBranch(t *testing.T) {
	const branch = "windlass/<b>/v1.33.9-0a1b2c"
	in, others := sample()
	b, _ := newTest(t, in, others...)
	if got := visit(t, b, "/").texts("body")[0]; !strings.Contains(got, "Upgrading 1") || strings.Contains(got, "a merge") {
		t.Errorf("without a proposal: %s", got)
	}
	in, others = sample()
	var proposed *fleetv1.ClusterUpgrade
	for i, cu := range in.ClusterUpgrades {
		if cu.Status.Phase == fleetv1.UpgradeProgressing {
			proposed = &in.ClusterUpgrades[i]
		}
	}
	proposed.Spec.Repository = &fleetv1.UpgradeRepository{Name: "clusters"}
	proposed.Status.Reason = policy.ReasonWaitingForMerge
	proposed.Status.Commit = &fleetv1.CommitStatus{Proposal: &fleetv1.Proposal{Branch: branch, Hash: "4be1", Since: *proposed.Status.StartedAt}}
	b, _ = newTest(t, in, others...)
	for path, texts := range map[string][]string{
		"/": {"Awaiting a merge", branch, "Upgrading 0", "1 awaiting a merge"},
		rolloutLink(proposed.Namespace, proposed.Spec.Rollout.Name): {"Awaiting a merge", branch},
		clusterPath(proposed.Spec.Cluster.Name):                     {"Branch " + branch + ", awaits its merge"},
	} {
		got := visit(t, b, path).texts("body")[0]
		for _, text := range texts {
			if !strings.Contains(got, text) {
				t.Errorf("%s lacks %q: %s", path, text, got)
			}
		}
	}
}
