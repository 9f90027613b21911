// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package finding_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy/internal/artifactname"
	"github.com/windlass-dev/windlass/policy/internal/finding"
)

func TestAFindingStopsItsClusterItsArtifactOrItsRelease(t *testing.T) {
	const eu, us = "v1.33.7 with image=eu", "v1.33.7 with image=us"
	for name, tc := range map[string]struct {
		source finding.Source
		state  finding.State
		use    finding.Use
		want   []string
	}{
		"a rollback keeps an artifact from its own cluster": {finding.Cluster, finding.RolledBack, finding.Start, []string{"eu-1"}},
		"a failed trial keeps it from all":                  {finding.Ledger, finding.Failed, finding.Start, []string{"eu-1", "eu-2"}},
		"staging stops other regions too":                   {finding.StagingWitness, finding.Suspended, finding.Start, []string{"eu-1", "eu-2", "us-1"}},
		"a suspension is no verdict":                        {finding.Witness, finding.Suspended, finding.Keep, nil},
		"a block selects no older image to return to":       {finding.Catalog, finding.Blocked, finding.ReturnTo, nil},
		"none returns to one that has failed":               {finding.Witness, finding.Failed, finding.ReturnTo, []string{"eu-1", "eu-2"}},
	} {
		t.Run(name, func(t *testing.T) {
			stored := map[finding.Source]finding.List{tc.source: {{State: tc.state, Artifact: artifactname.Parse(eu), Cluster: "eu-1"}}}
			found := finding.Collect(tc.use, func(source finding.Source) finding.List { return stored[source] })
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
	var read []finding.Source
	finding.Collect(finding.Keep, func(source finding.Source) finding.List {
		read = append(read, source)
		return nil
	})
	if diff := cmp.Diff([]finding.Source{finding.StagingWitness, finding.Witness}, read); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
