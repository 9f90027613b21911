// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestTheEndOfASuspensionIsRecordedAsContinued(t *testing.T) {
	suspended := release.Incident{Cluster: "m/shop/eu-1", Artifact: "v1.35.9", Witness: true, State: release.IncidentSuspended, Suspensions: 1}
	ended := suspended
	ended.State = release.IncidentEnded
	const message = "m/shop/eu-1 no longer halts v1.35.9"
	want := []outcome.Event{
		{Type: "Normal", What: "Continued", Action: "Observing", Message: message},
	}
	if diff := cmp.Diff(want, outcome.IncidentChanges([]release.Incident{suspended}, []release.Incident{ended})); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
