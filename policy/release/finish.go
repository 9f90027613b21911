// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// The upgrade of eu-1 to v1.35.6 stops after its control plane, and v1.35.7 supersedes the rollout. If only the newest release were ever
// rolled out, eu-1 would get no patch again.
//
// With a ClusterClass, Cluster API accepts no newer version until all node groups have the current one. The rollout of a newer version
// therefore omits such a cluster. Once that has nothing left to do, a rollout of the earlier version finishes the cluster, with all the
// usual gates. The newer version then follows again like any other release.

// finishPause is the minimum time between two attempts to finish a release, unless another rollout has made progress in
// between. Otherwise two stopped rollouts would keep superseding each other.
const finishPause = 24 * time.Hour

// longestFinishWait is how long the other clusters wait for the window of one that finishes its version.
const longestFinishWait = 7 * 24 * time.Hour

// Unfinished is a version that the hub has started in some clusters.
type Unfinished struct {
	// Releases are that version with its current and its retained values.
	Releases []plan.Release
	// TriedAt is when the last rollout to finish it was created; zero if there was none, or if it has newer values.
	TriedAt time.Time
}

// finishesLate reports whether a rollout that finishes a version would keep the next release waiting for too long.
func (r Rollout) finishesLate() bool {
	return r.Finishes && !r.WaitingSince.IsZero() && r.WaitingUntil.Sub(r.WaitingSince) > longestFinishWait
}

func mayFinish(s *step) bool { return s.finishing() != nil }

func finish(s *step) result { return proposing(*s.finishing()) }

// finishing returns the rollout that finishes a version now, or nil.
func (s *step) finishing() *Proposal {
	hasUpgradedOthers := !s.Last.Finishes && s.Last.Done > 0
	for _, u := range s.Unfinished {
		r, waiting := s.policy.Following.Choose(u.Releases, "", s.now)
		pauses := s.now.Sub(u.TriedAt) < finishPause && !hasUpgradedOthers
		if r.Version == "" || waiting.Reason != "" || pauses || !s.yieldsTo(r.Version) {
			continue
		}
		proposal := Proposal{Action: Finish, Version: r.Version, Retained: r.Retained, Previous: s.Last.Name}
		if s.policy.Preview(proposal).Upgrades > 0 {
			return &proposal
		}
	}
	return nil
}

// yieldsTo reports whether the last rollout makes way for one that finishes a version.
func (s *step) yieldsTo(unfinished string) bool {
	last := s.Last
	stopped := s.givesWay()
	if last.Version == unfinished { // Without a newer version, corrected values get a rollout to all clusters.
		overtaken := hasQualified(s) && version.CompareReleases(s.offer.Version, unfinished) > 0
		corrected := stopped && last.NewValues
		return overtaken && (corrected || last.completed())
	}
	awaitsCanary := last.Reason == policy.ReasonCanaryDeferred && last.Active == 0
	if stopped {
		return last.onlyDeferredLeft() || awaitsCanary || !last.SupersedableUntil.IsZero()
	}
	return last.completed() && !last.Running
}
