// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

const badArtifact = v7 + " with image=eu-b"

// recordFailure gives eu-1 the record of a failure.
func (f *fixture) recordFailure(artifact string, hoursAgo float64) release.Failure {
	w := f.Workload("eu-1")
	w.Failures = append(w.Failures, release.Failure{Cluster: w.Path, Artifact: artifact, BrokeAt: ago(hoursAgo)})
	return w.Failures[len(w.Failures)-1]
}

// withIncident returns a scenario in which eu-1 has failed an hour ago. Its record has an earlier failure of the same artifact.
func withIncident(x release.Incident, edits ...func(*release.Upgrade)) func(*fixture) {
	return func(f *fixture) {
		f.recordFailure(badArtifact, 50)
		f.fail(v7, "eu-b")
		u := f.lastUpgrade()
		for _, edit := range edits {
			edit(u)
		}
		x.Cluster, x.Artifact, x.Upgrade, x.BrokeAt = u.Path, u.Artifact, u.Name, ago(1)
		f.Status.Incidents = []release.Incident{x}
	}
}

func TestAClusterRecordsWhatHasFailedThere(t *testing.T) {
	type incident = release.Incident
	const renewed, kept = badArtifact + " 1h", badArtifact + " 50h"
	const suspended, failed, ended = release.IncidentSuspended, release.IncidentFailed, release.IncidentEnded
	rolledBack := func(u *release.Upgrade) { u.RolledBackBy = "undo" }
	reverted := func(u *release.Upgrade) { u.Reason = policy.ReasonChangedByOther }
	scenarios{
		"nothing has failed":             {unchanged, ""},
		"the hub knows nothing about it": {func(f *fixture) { f.recordFailure(badArtifact, 50) }, kept},
		"a fault has just started":       {withIncident(incident{Witness: true, State: release.IncidentBroken}), kept},
		"it is suspended":                {withIncident(incident{Witness: true, State: suspended}), renewed},
		"it has failed":                  {withIncident(incident{Witness: true, State: failed, Result: release.Healed}, rolledBack), renewed},
		"another cluster is healed":      {withIncident(incident{State: ended, Result: release.Healed}, rolledBack), renewed},
		"a correction has overtaken it":  {withIncident(incident{State: ended}), kept},
		"it is tried again":              {withIncident(incident{Witness: true, State: release.IncidentSoaking}), kept},
		"another client has reverted it": {withIncident(incident{Witness: true, State: suspended}, reverted), kept},
		"a rollback has not healed":      {withIncident(incident{Witness: true, State: suspended, Result: release.NotHealed}, rolledBack), ""},
		"a rollback gives no verdict":    {withIncident(incident{State: ended, Result: release.Inconclusive}, rolledBack), ""},
		"the second one does":            {withIncident(incident{Witness: true, State: failed, Result: release.Inconclusive}, rolledBack), renewed},
		"the cluster has recovered":      {withIncident(incident{Witness: true, State: release.IncidentRecovered}), ""},
		"the incident is dismissed":      {withIncident(incident{State: ended, Dismissed: true}), ""},
		"the record is dismissed": {func(f *fixture) {
			f.Settings.Dismissals = []string{f.recordFailure(badArtifact, 50).Dismissal()}
		}, ""},
		"it has worked since": {func(f *fixture) {
			f.recordFailure(badArtifact, 500)
			f.succeed(v7, "eu-b")
		}, ""},
		"it had worked before": {func(f *fixture) {
			f.succeed(v7, "eu-b")
			f.recordFailure(badArtifact, 0)
		}, badArtifact + " 0h"},
		"the cluster has a newer version": {func(f *fixture) { f.recordFailure("v1.33.1", 50) }, ""},
	}.run(t, upToDate, func(f *fixture) (all []string) {
		w := f.Workload("eu-1")
		for _, failure := range f.FailuresIn(w, w.Failures) {
			all = append(all, failure.Artifact+" "+age(failure.BrokeAt))
		}
		return all
	})
}
