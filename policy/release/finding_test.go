// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestAFindingStopsItsClusterItsArtifactOrItsRelease(t *testing.T) {
	const eu, us = "v1.33.7 with image=eu", "v1.33.7 with image=us"
	for name, tc := range map[string]struct {
		source release.FindingSource
		state  release.FindingState
		use    release.Use
		want   []string
	}{
		"a rollback keeps an artifact from its own cluster": {release.FromCluster, release.FoundRolledBack, release.UseStart, []string{"eu-1"}},
		"a failed trial keeps it from all":                  {release.FromLedger, release.FoundFailed, release.UseStart, []string{"eu-1", "eu-2"}},
		"staging stops other regions too":                   {release.FromStagingWitness, release.FoundSuspended, release.UseStart, []string{"eu-1", "eu-2", "us-1"}},
		"a suspension is no verdict":                        {release.FromWitness, release.FoundSuspended, release.UseKeep, nil},
		"a block selects no older image to return to":       {release.FromCatalog, release.FoundBlocked, release.UseReturnTo, nil},
		"none returns to one that has failed":               {release.FromWitness, release.FoundFailed, release.UseReturnTo, []string{"eu-1", "eu-2"}},
	} {
		t.Run(name, func(t *testing.T) {
			stored := map[release.FindingSource]release.Findings{tc.source: {{State: tc.state, Artifact: policy.ParseArtifact(eu), Cluster: "eu-1"}}}
			found := release.CollectFindings(tc.use, func(source release.FindingSource) release.Findings { return stored[source] })
			var stopped []string
			for _, c := range [][2]string{{eu, "eu-1"}, {eu, "eu-2"}, {us, "us-1"}} {
				if !found.Allows(tc.use, c[0], c[1]) {
					stopped = append(stopped, c[1])
				}
			}
			if diff := cmp.Diff(tc.want, stopped); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// The ledger depends on this use, so reading it for the answer would never end.
func TestOnlyWitnessesAreReadForKeep(t *testing.T) {
	var read []release.FindingSource
	release.CollectFindings(release.UseKeep, func(source release.FindingSource) release.Findings {
		read = append(read, source)
		return nil
	})
	if diff := cmp.Diff([]release.FindingSource{release.FromStagingWitness, release.FromWitness}, read); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
