// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The plan of a rollout is fixed. A cluster that is created with v1.35.4 one day after the plan of v1.35.5 is therefore not upgraded by
// that rollout. This file finds such clusters, and prepares the catch-up rollout for them.

// catchUpWave is the only wave of the plan that counts the clusters which are behind.
const catchUpWave = "catch-up"

// Behind has the clusters that a rollout leaves behind.
type Behind struct{ Paths []string }

// leftBehind returns nil without a rollout that has a plan.
func (s *State) leftBehind(r *Record) *Behind {
	if r == nil || !r.Planned {
		return nil
	}
	paths, _ := s.Behind(r) // The rollout reports an invalid policy.
	if len(paths) == 0 {
		return &Behind{}
	}
	outlook, excused := s.Outlook(), map[string]bool{}
	for _, w := range s.Fleet.Selected() {
		excused[w.Path] = outlook.lacksOnlyAbandoned(w, r)
	}
	return &Behind{slices.DeleteFunc(paths, func(path string) bool { return excused[path] })}
}

// lacksOnlyAbandoned reports whether the release of a rollout is abandoned for a cluster that has the release before it.
func (o *Outlook) lacksOnlyAbandoned(w *Workload, r *Record) bool {
	if !o.Abandons(w, r) {
		return false
	}
	earlier := policy.First(o.rollouts, func(earlier *Record) bool { return r.Supersedes(earlier) && !o.Abandons(w, earlier) })
	return earlier == nil || o.state.standing(w, earlier.Target) != Lacks
}

// Behind returns the paths of the clusters that a rollout leaves behind: its policy selects them, they are eligible for the target,
// they need it, and the rollout will not upgrade them. A cluster that was selected after the plan was committed never joins it
// (invariant "Fixed membership").
func (s *State) Behind(r *Record) ([]string, error) {
	timelines := timelinesOf(s, s.upgradesOf(r))
	left := policy.Filter(s.withVerifiedPools(s.Fleet.Selected(), r.Version), func(w *Workload) bool {
		u := policy.First(timelines[w.ID].upgrades, func(u *Upgrade) bool { return u.ClusterUID == w.UID })
		return !r.willUpgrade(w, u) && s.isBehind(w, u, r.Target) && !w.requestsNewerThan(r.Target)
	})
	in, err := s.StepInput(r, left, nil)
	if err != nil {
		return nil, err
	}
	in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return !c.Known || lacksValues(c) })
	p, err := plan.Make(inOneWave(in, plan.WaveSpec{Name: catchUpWave}))
	if _, is := errors.AsType[*plan.Error](err); is {
		return nil, nil // No cluster can be planned at the moment.
	}
	var paths []string
	for _, w := range p.Waves {
		for _, c := range w.Clusters {
			paths = append(paths, c.Path)
		}
	}
	return paths, err
}

// catchUpExpeditedUntil returns Rollout.CatchUpExpeditedUntil. The clusters of a catch-up keep the pause before their next one, so
// that a cluster which stays behind does not cause one rollout after another.
func (r *Record) catchUpExpeditedUntil(s *State) time.Time {
	until := s.Status.Expedited[r.Target.Name()]
	if until.IsZero() || r.Running || r.RaisesMinor || !r.Planned {
		return time.Time{}
	}
	var included []*Upgrade
	if r.Behind {
		included = s.upgradesOf(r)
	}
	isUrgent := func(path string) bool {
		return !slices.ContainsFunc(included, func(u *Upgrade) bool { return u.Path == path && s.workloadOf(u) != nil })
	}
	if !slices.ContainsFunc(s.leftBehind(r).Paths, isUrgent) {
		return time.Time{}
	}
	return until
}

// willUpgrade reports whether the rollout will still upgrade a cluster, or has upgraded it since the inventory last observed it.
func (r *Record) willUpgrade(w *Workload, u *Upgrade) bool {
	switch {
	case u == nil:
		return false
	case u.succeeded():
		return !w.ObservedAt.After(u.EndedAt)
	}
	open := !u.Phase.Ended() || u.Phase == policy.Deferred
	return r.Running && open
}

// isBehind reports whether a cluster needs a target after its upgrade u, which may be nil.
func (s *State) isBehind(w *Workload, u *Upgrade, t Target) bool {
	succeeded := u != nil && u.succeeded()
	unfinished := u != nil && !succeeded
	if !t.Plan.RefreshedAfter.IsZero() && !succeeded {
		return true
	}
	switch s.standing(w, t) {
	case Lacks:
		return true
	case Changing:
		// A machine that is new or not ready leaves no cluster behind.
		replacing := t.writesVersion() && ImageStandingOf(w.Included(s.Settings.Order), true) == Changing
		return unfinished || replacing
	case Unknown:
		return unfinished && t.installsSnap()
	case Has:
	}
	return false
}

// lacksValues reports whether only a rollout with other values can upgrade a cluster. Its policy reports that as ValueMissing.
func lacksValues(c plan.Candidate) bool { return len(c.MissingValues) > 0 }

// inOneWave returns an input whose clusters are all in one wave.
func inOneWave(in plan.Input, wave plan.WaveSpec) plan.Input {
	wave.Percent = 0
	wave.Rest = true
	in.Waves = []plan.WaveSpec{wave}
	in.NoCanaries = true
	in.AbsentCanaries = nil
	in.AbsentNames = nil
	return in
}

// BehindInput returns the planner's input for a catch-up. All selected clusters are placed in the policy's last wave. Clusters that
// failed or were skipped in the previous rollout of this target are excluded.
func (s *State) BehindInput(r *Record) (plan.Input, error) {
	in, err := s.behindInput(r, s.withVerifiedPools(s.Fleet.Selected(), r.Version))
	if err != nil {
		return in, err
	}
	// A rollout that is needed anyway verifies all pools without versions again. Otherwise historyLimit would delete their last
	// upgrades, and each catch-up would cause another one.
	if p, err := plan.Make(in); err == nil && p.Patch+p.Minor > 0 {
		return s.behindInput(r, s.Fleet.Selected())
	}
	return in, nil
}

func (s *State) behindInput(r *Record, clusters []*Workload) (plan.Input, error) {
	in, err := s.StepInput(r, clusters, nil)
	if err != nil {
		return in, err
	}
	in = inOneWave(in, in.Waves[len(in.Waves)-1])
	in.Candidates = slices.DeleteFunc(in.Candidates, lacksValues)
	s.applyFindings(&in, r)
	omitContested(in.Candidates, s.timelines(), r)
	failed := s.failedBefore(r)
	for i := range in.Candidates {
		in.Candidates[i].FailedBefore = failed[in.Candidates[i].ID]
		in.Candidates[i].Unchecked = false // Otherwise each catch-up would repeat a check that an operator has overridden.
	}
	return in, nil
}

// omitContested refuses the clusters in which another policy has replaced the artifact of this one with another of the same version.
// Otherwise the catch-ups of the two policies would replace the machines in turns.
func omitContested(candidates []plan.Candidate, timelines map[string]timeline, r *Record) {
	for i := range candidates {
		c := &candidates[i]
		if other := timelines[c.ID].replacedByOtherPolicy(r); other != nil && !c.AtTarget {
			c.Refusal = refusal(policy.ReasonFailedBefore, "policy %s has since installed %s; select it in only one policy, and restart that",
				other.Policy, other.Artifact)
		}
	}
}

// failedBefore returns the clusters that failed, were skipped or were declined in the rollout before a catch-up, and those that it had
// already excluded for this reason.
func (s *State) failedBefore(r *Record) map[string]bool {
	last := policy.First(s.releases(), r.Supersedes)
	if last == nil {
		return nil
	}
	failed := map[string]bool{}
	for _, u := range s.upgradesOf(last) {
		failed[u.Cluster] = u.Ineligible == policy.ReasonFailedBefore || u.failed() || u.Phase == policy.Skipped || u.Declined
	}
	return failed
}

// withVerifiedPools gives a version to the MachinePools that report none, if the last upgrade to that version has verified their
// Nodes. They would otherwise be behind forever. Only catch-up relies on that: any other rollout reads the Nodes again.
func (s *State) withVerifiedPools(clusters []*Workload, v string) []*Workload {
	hasVersionless := func(w *Workload) bool {
		return slices.ContainsFunc(w.Groups, func(g NodeGroup) bool { return g.Versionless })
	}
	if !slices.ContainsFunc(clusters, hasVersionless) {
		return clusters
	}
	timelines := s.timelines()
	clusters = slices.Clone(clusters)
	for i, w := range clusters {
		ended := timelines[w.ID].where(func(u *Upgrade) bool { return u.ClusterUID == w.UID && u.Version == v && u.Phase.Ended() })
		u := ended.lastBy(func(u *Upgrade) time.Time { return cmp.Or(u.CreatedAt, u.EndedAt) })
		if u == nil || !u.succeeded() || !hasVersionless(w) {
			continue
		}
		next, verified := *w, u.Details().Verified
		next.Groups = slices.Clone(w.Groups)
		for j, g := range next.Groups {
			if g.Versionless && slices.Contains(verified, g.id()) {
				next.Groups[j].Versionless = false
				next.Groups[j].Kubelets = []string{v}
			}
		}
		clusters[i] = &next
	}
	return clusters
}
