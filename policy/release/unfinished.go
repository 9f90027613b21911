// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
)

// eu-1 has a ClusterClass, v1.35.6 in its control plane, and v1.35.5 in a pool. Cluster API would refuse v1.35.7 for it, so a plan must
// not include it yet. This file finds such clusters, omits them from the plan of a newer patch, and limits the rollout that finishes
// their version to them. finish.go decides when that starts.

// unfinishedVersion returns the version of a cluster with a ClusterClass if some of its nodes lack it.
func (w *Workload) unfinishedVersion() string {
	if !w.HasClass {
		return ""
	}
	started := w.controlPlane().Version
	// A machine without a Node has no version.
	older := func(v string) bool { return isVersion(v) && version.Newer(started, v) }
	if slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return older(g.Version) || slices.ContainsFunc(g.Kubelets, older) }) {
		return started
	}
	return ""
}

func (s *State) finishesVersions() bool { return s.Policy.Recovers && s.follows() && s.Catalog.Exists }

// versionToFinish returns the version that automatic recovery finishes in a cluster before any newer one; empty if there is none.
// The policy must have started it there, and its current values must be neither blocked, failed nor cancelled.
func (s *State) versionToFinish(w *Workload) string {
	v := w.unfinishedVersion()
	if v == "" || !s.finishesVersions() {
		return ""
	}
	r, u := s.timeline(w.ID).lastPlanned(v)
	if u == nil || u.Skip || u.succeeded() {
		return ""
	}
	target := r.Target.Resolver.Current()
	started := u.Repair || u.Written
	if started && s.Catalog.has(v) && s.findings(UseFinish, target).Allows(UseFinish, target.artifact(w), w.Path) {
		return v
	}
	return ""
}

// clustersToFinish returns the paths of the clusters that must finish a version, by that version.
func (s *State) clustersToFinish() map[string][]string {
	if !s.finishesVersions() {
		return nil
	}
	paths := map[string][]string{}
	for _, w := range s.Fleet.Workloads() {
		if v := s.versionToFinish(w); v != "" {
			paths[v] = append(paths[v], w.Path)
		}
	}
	return paths
}

// unfinishedReleases returns Step.Unfinished for the published versions of a step.
func (s *State) unfinishedReleases(published []plan.Release, now time.Time) (list []Unfinished) {
	clusters := s.clustersToFinish()
	for _, release := range slices.Backward(published) {
		if len(clusters[release.Version]) == 0 {
			continue
		}
		target := s.Target(release.Version)
		release.ValuesSince = s.Catalog.valuesSince(target, now)
		u := Unfinished{Releases: s.withEachValues(release, target, s.inputFor(target), pace{s}.installable(target))}
		for _, r := range s.Rollouts {
			if r.Finishes && r.Version == release.Version && !release.ValuesSince.After(r.CreatedAt.Add(time.Second)) {
				u.TriedAt = policy.Later(u.TriedAt, r.CreatedAt)
			}
		}
		list = append(list, u)
	}
	return list
}

// finishFirst limits a plan that finishes a version to its clusters, and omits them from the plan of a newer patch.
func (s *State) finishFirst(in *plan.Input, r *Record) {
	if r.Finishes {
		in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return !slices.Contains(r.First, c.Path) })
		return
	}
	if !s.Policy.Recovers {
		return
	}
	stopped := s.stoppedBeforeFinishing(r)
	for i := range in.Candidates {
		c := &in.Candidates[i]
		c.FailedBefore = stopped[c.ID]
		if v := s.versionToFinish(s.Fleet.Workload(c.ID)); v != "" && version.Newer(r.Version, v) {
			c.Refusal = refusal(policy.ReasonEarlierStepUnfinished, "Cluster API accepts no newer version before all its nodes have %s; "+
				"a rollout of its own finishes that first", v)
			c.CanaryMatch = false
		}
	}
}

// stoppedBeforeFinishing returns the clusters that have failed or were skipped with the target of a rollout, if that is repeated only
// because a version was finished in between.
func (s *State) stoppedBeforeFinishing(r *Record) map[string]bool {
	earlier := policy.Filter(s.Rollouts, func(other *Record) bool { return other.Number < r.Number })
	if last := lastOfStep(earlier, MinorNumber(r.Version)); last == nil || !last.Finishes || r.Restart {
		return nil
	}
	stopped := map[string]bool{}
	for cluster, t := range s.timelines() {
		if own, u := t.lastPlanned(r.Version); u != nil && own.Target.Fingerprint == r.Target.Fingerprint {
			stopped[cluster] = u.Skip || u.failed()
		}
	}
	return stopped
}
