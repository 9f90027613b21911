// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// A policy with patchedBy takes the clusters of some patch policies to one minor version, and patches nothing. That takes weeks, so its
// release can change midway. Suppose that the staging canary has soaked on v1.36.2, and the channel then gets v1.36.3. The staging policy
// tries that as a patch. Once it has passed, a successor takes the remaining clusters to v1.36.3, without another long soak in staging.

// Link is a policy that patchedBy relates to this one.
type Link struct {
	Status Status
	// After is the policy in its follow.after, if patchedBy has that too.
	After string
	// Patches reports whether a cluster with this ID belongs to it. It is nil unless it is the patch policy.
	Patches func(cluster string) bool
}

// MinorPolicy has the rules of a policy with patchedBy.
type MinorPolicy struct{ State *State }

func (m MinorPolicy) minor() int { return MinorNumber(m.State.Settings.UpTo) }

// stageOf returns the patch policy of a cluster, or the zero value.
func (m MinorPolicy) stageOf(cluster string) Link {
	return policy.First(m.State.Links, func(l Link) bool { return l.Patches(cluster) })
}

// Remaining returns the clusters that are one minor version below, are unfinished, or have not finished their long soak.
func (m MinorPolicy) Remaining() []*Workload {
	unfinished, timelines := UnfinishedMinors(m.State), m.State.timelines()
	return policy.Filter(m.State.Fleet.Selected(), func(w *Workload) bool {
		switch MinorNumber(w.StepMinor()) {
		case m.minor() - 1:
			return true
		case m.minor():
			last := cmp.Or(timelines[w.ID].lastInstalled(), &Upgrade{})
			return last.OwesSoak || MinorNumber(unfinished[w.ID].Version) == m.minor()
		}
		return false
	})
}

// mayGet returns the remaining clusters. For a release without an expedited fix, those are only the ones that must finish it, if any must.
func (m MinorPolicy) mayGet(t Target) []*Workload {
	remaining := m.Remaining()
	stuck := policy.Filter(remaining, func(w *Workload) bool { return mustFinish(w, t.Version) })
	if len(stuck) > 0 && m.LacksFix(t).Reason == policy.ReasonYieldsToExpedited {
		return stuck
	}
	return remaining
}

// lacksMinor is false for a remaining cluster that only owes its soak. No catch-up includes that: its patch policy decides about its images,
// and if those of the two policies differ, they would replace its machines in turns.
func (m MinorPolicy) lacksMinor(w *Workload, unfinished MinorUpgrade) bool {
	return MinorNumber(w.StepMinor()) < m.minor() || unfinished.Version != ""
}

// limit restricts a plan to the remaining clusters, and lets a staging cluster go first if the release needs one.
func (m MinorPolicy) limit(in *plan.Input, r *Record) {
	remaining, unfinished := map[string]bool{}, UnfinishedMinors(m.State)
	for _, w := range m.mayGet(r.Target) {
		remaining[w.ID] = !r.Behind && !r.Planned || m.lacksMinor(w, unfinished[w.ID])
	}
	upgraded := policy.Filter(in.Candidates, func(c plan.Candidate) bool { return !remaining[c.ID] })
	left := slices.DeleteFunc(slices.Clone(in.Candidates), func(c plan.Candidate) bool { return !remaining[c.ID] })
	if len(left) == 0 && !r.draft && !r.Planned { // A rollout that exists needs a plan, with which it ends.
		for i := range in.Candidates {
			in.Candidates[i].AtTarget = true
			in.Candidates[i].Unchecked = false
		}
		return
	}
	in.Candidates = left
	for i := range left {
		c := &left[i]
		c.Unchecked = c.Unchecked || c.AtTarget // It still needs its checks or its soak.
		if earlier := unfinished[c.ID].Version; earlier != "" && !SameMinor(earlier, r.Version) {
			c.Refusal = refusal(policy.ReasonMinorUpgradeUnfinished, "it has not finished its minor upgrade to %s", earlier)
		}
	}
	if !r.Behind && !r.Finishes {
		m.addTesters(in, upgraded, r.Target)
	}
}

// mustFinish reports whether a cluster has a part of a version, and Cluster API accepts no other before it has finished that.
func mustFinish(w *Workload, v string) bool { return w.unfinishedVersion() == v }

// withVersionToFinish omits the releases that a restart or a new draft could not give to an unfinished cluster with a ClusterClass.
func (m MinorPolicy) withVersionToFinish(published []plan.Release) []plan.Release {
	s, remaining := m.State, m.Remaining()
	if last := lastOfStep(s.Rollouts, m.minor()); last != nil && !last.wasCancelled() {
		return published
	}
	for _, r := range published {
		needs := func(w *Workload) bool {
			if !mustFinish(w, r.Version) {
				return false
			}
			artifact := s.Target(r.Version).artifact(w)
			return s.Objection(artifact, w.Path) == "" && !slices.ContainsFunc(w.Failures, func(f Failure) bool { return f.Artifact == artifact })
		}
		if !r.Blocked && slices.ContainsFunc(remaining, needs) {
			return []plan.Release{r}
		}
	}
	return published
}

// NewerRelease returns the release with which a restart continues, if one has qualified since the last rollout.
func (m MinorPolicy) NewerRelease(now time.Time) (Target, bool) {
	s := m.State
	step := s.step(s.lastOfMinor(m.minor()), now)
	next, waiting := s.Policy.Following.Choose(step.Releases, step.Last.Version, now)
	if next.Version == "" || waiting.Reason != "" {
		return Target{}, false
	}
	return s.targetOf(&next), true
}

func isComplete(s *step) bool { return s.Complete && !s.Last.Running }

func awaitClusters(s *step) result {
	return result{Reason: policy.ReasonNoNewerVersion, Message: "no cluster is left on " + MinorName(s.Minor-1)}
}

func isCancelledMinorUpgrade(s *step) bool {
	return s.policy.OnlyMinorUpgrade && s.Last.Phase == policy.PhaseCancelled
}

func stayCancelled(s *step) result {
	message := fmt.Sprintf("rollout %s was cancelled; %s continues the minor upgrade", s.Last.Name, s.restartCommand())
	return result{Reason: policy.ReasonStepCancelled, Message: message}
}

// lateSoakResult is how long a successor waits for a rollout to store the result of a soak whose time is over. That is late if the hub
// was down, or if a check or a management cluster is slow. Without the result, the successor repeats the soak in another window.
const lateSoakResult = time.Hour

// isSoaking reports whether a successor would lose the soak of a minor upgrade, which continues while its rollout is paused.
func isSoaking(s *step) bool {
	awaitsResult := s.now.Before(s.Last.SoaksUntil.Add(lateSoakResult))
	return s.policy.OnlyMinorUpgrade && s.Last.Running && s.Last.Phase == policy.PhasePaused && hasQualified(s) && awaitsResult
}

func awaitSoak(s *step) result {
	outcome := s.awaitOffer().waitingFor(policy.ReasonWaitingForStep, "the soak of rollout "+s.Last.Name+" must end first")
	outcome.NotBefore = s.Last.SoaksUntil
	if !s.now.Before(outcome.NotBefore) { // The result causes no event.
		outcome.NotBefore = s.now.Truncate(time.Minute).Add(time.Minute)
	}
	return result{Outcome: outcome}
}

func keepsRelease(s *step) bool {
	return s.policy.OnlyMinorUpgrade && isBusy(s) && s.policy.WhyStopped(s.Last) == ""
}

func nothingNext(*step) result { return result{} }
