// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// ami-b breaks the canary, and is rolled back. The hub is then lost, and is rebuilt from Git with a catalog that still lists ami-b. With
// the failure recorded only in the hub, the new one would install that image again.
//
// A Cluster keeps the artifacts that have failed there, so that a failure survives the hub. This file derives that record, and
// lost_hub.go has what follows from it.

// Failure is an artifact that has failed in a cluster.
type Failure struct {
	// Cluster is a path.
	Cluster, Artifact string
	BrokeAt           time.Time
}

// Dismissal returns the entry with which a user declares the fault unrelated to the artifact.
func (f Failure) Dismissal() string {
	return Incident{Cluster: f.Cluster, BrokeAt: f.BrokeAt}.Dismissal()
}

// Pairs returns the values of the artifact as NAME=VALUE.
func (f Failure) Pairs() []string { return policy.ParseArtifact(f.Artifact).Pairs() }

func (f Failure) version() string { return policy.ParseArtifact(f.Artifact).Version }

// FailuresIn returns the stored failures of a cluster with what the policy has found since. The last result of each artifact counts.
// One of a version that the cluster has left is dropped.
func (s *State) FailuresIn(w *Workload, stored []Failure) []Failure {
	all := slices.Clone(stored)
	for _, u := range slices.Backward(s.timeline(w.ID).changes(w.UID)) {
		r := s.rollout(u.Rollout)
		if r == nil || r.isRollback() {
			continue
		}
		same := func(f Failure) bool { return f.Artifact == u.Artifact }
		switch x, found := policy.Last(s.Status.Incidents, func(x Incident) bool { return x.Upgrade == u.Name }); {
		case found && x.blames(u):
			all = append(slices.DeleteFunc(all, same), Failure{Cluster: w.Path, Artifact: u.Artifact, BrokeAt: x.BrokeAt})
		case found && x.clears(u):
			all = slices.DeleteFunc(all, same)
		case !found && u.hasSoakedIn(r):
			all = slices.DeleteFunc(all, func(f Failure) bool { return same(f) && f.BrokeAt.Before(u.EndedAt) })
		}
	}
	return slices.DeleteFunc(all, func(f Failure) bool {
		return slices.Contains(s.Settings.Dismissals, f.Dismissal()) || version.Newer(w.controlPlane().Version, f.version())
	})
}

// blames reports whether the artifact of an upgrade has failed, or is suspended and has no verdict yet.
func (x Incident) blames(u *Upgrade) bool {
	switch {
	case x.Dismissed, u.failed() && !u.MayBlameArtifact(), x.isLate(u) && x.IsOpen():
		return false
	case x.State == IncidentFailed, x.mayLackImage():
		return true
	case x.wasUndoneInVain():
		return false
	}
	isUndoneWithoutFailing := !x.Witness && u.RolledBackBy != "" // Only a witness fails an artifact.
	return x.State == IncidentSuspended || isUndoneWithoutFailing
}

// clears reports whether an incident that does not blame its artifact has a result. That of a cluster which is no witness also ends
// when a correction overtakes it, which shows nothing.
func (x Incident) clears(u *Upgrade) bool {
	if x.State == IncidentEnded && (x.Witness || u.succeeded()) {
		return true
	}
	return x.Dismissed || x.wasUndoneInVain() || x.State == IncidentRecovered
}
