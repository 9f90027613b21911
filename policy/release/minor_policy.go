// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/internal/lists"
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
	return lists.First(m.State.Links, func(l Link) bool { return l.Patches(cluster) })
}

// Remaining returns the clusters that are one minor version below, are unfinished, or have not finished their long soak.
func (m MinorPolicy) Remaining() []*Workload {
	unfinished, timelines := UnfinishedMinors(m.State), m.State.timelines()
	return lists.Filter(m.State.Fleet.Selected(), func(w *Workload) bool {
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

// limit restricts a plan to the remaining clusters, and lets a staging cluster go first if the release needs one.
func (m MinorPolicy) limit(in *plan.Input, r *Record) {
	remaining := map[string]bool{}
	for _, w := range m.Remaining() {
		remaining[w.ID] = true
	}
	left := slices.DeleteFunc(slices.Clone(in.Candidates), func(c plan.Candidate) bool { return !remaining[c.ID] })
	if len(left) == 0 && !r.draft && !r.Planned { // A rollout that exists needs a plan, with which it ends.
		for i := range in.Candidates {
			in.Candidates[i].AtTarget = true
			in.Candidates[i].Unchecked = false
		}
		return
	}
	in.Candidates = left
	unfinished := UnfinishedMinors(m.State)
	for i := range left {
		c := &left[i]
		c.Unchecked = c.Unchecked || c.AtTarget // It still needs its checks or its soak.
		if earlier := unfinished[c.ID].Version; earlier != "" && !SameMinor(earlier, r.Version) {
			c.Refusal = refusal(policy.ReasonMinorUpgradeUnfinished, "it has not finished its minor upgrade to %s", earlier)
		}
	}
	stage := m.untestedStage(in, r.Target)
	if stage == "" || m.patchesTo(stage, r.Target) {
		return
	}
	if i := slices.IndexFunc(left, func(c plan.Candidate) bool { return m.canTest(&c, stage) }); i >= 0 && m.stageOf(left[i].ID).After == "" {
		left[i].CanaryMatch = true
		in.NoCanaries = !m.State.Settings.HasCanaries
	}
}

func (m MinorPolicy) canTest(c *plan.Candidate, stage string) bool {
	return m.stageOf(c.ID).Status.Name == stage && c.Refusal.Reason == "" && c.Unsupported == ""
}

// untestedStage returns a stage whose result a cluster of a plan needs, and that has no cluster early enough in that plan.
func (m MinorPolicy) untestedStage(in *plan.Input, t Target) string {
	firstWave := func(matches func(*plan.Candidate) bool) int {
		first := len(in.Waves) + 1
		for i := range in.Candidates {
			switch c := &in.Candidates[i]; {
			case !matches(c):
			case c.CanaryMatch:
				return -1
			case len(c.WaveMatches) > 0:
				first = min(first, c.WaveMatches[0])
			default:
				first = min(first, len(in.Waves))
			}
		}
		return first
	}
	for _, l := range m.State.Links {
		stage := l.Status.Name
		needs := firstWave(func(c *plan.Candidate) bool { return m.stageOf(c.ID).After == stage })
		tests := firstWave(func(c *plan.Candidate) bool { return m.canTest(c, stage) })
		if needs < tests && !m.HasPassedIn(stage, t) {
			return stage
		}
	}
	return ""
}

// patchesTo reports whether a stage has a cluster that needs a release as a patch.
func (m MinorPolicy) patchesTo(stage string, t Target) bool {
	unfinished := UnfinishedMinors(m.State)
	l := m.link(stage)
	isRunning := slices.ContainsFunc(l.Status.Steps, func(step StepStatus) bool {
		hasEnded := (Rollout{Phase: step.Phase}).completed() || step.Phase == policy.PhaseCancelled
		return step.Version == t.Version && t.CoveredBy(step.Values) && !hasEnded
	})
	return isRunning || slices.ContainsFunc(m.State.Fleet.Workloads(), func(w *Workload) bool {
		hasMinor := l.Patches(w.ID) && MinorNumber(w.StepMinor()) == m.minor() && unfinished[w.ID].Version == ""
		return hasMinor && m.State.standing(w, t) == Lacks
	})
}

func (m MinorPolicy) link(name string) Link {
	return lists.First(m.State.Links, func(l Link) bool { return l.Status.Name == name })
}

// HasPassedIn reports whether a release has passed in a cluster of a patch policy, under either policy, or a user has accepted it.
func (m MinorPolicy) HasPassedIn(stage string, t Target) bool {
	s, l := m.State, m.link(stage)
	if s.Accepted(t) || isAmong(l.Status.Verified, t) || isAmong(s.Status.Verified, t) {
		return true
	}
	passes := lists.Filter(s.Evidence(), func(e Entry) bool { return e.Evidence == policy.EvidencePassed && t.has(e.Artifact) })
	return len(passes) > 0 && slices.ContainsFunc(s.Fleet.Upgrades(), func(u *Upgrade) bool {
		hasSoaked := u.succeeded() && !u.OwesSoak && s.rollout(u.Rollout) != nil && l.Patches(u.Cluster)
		return hasSoaked && slices.ContainsFunc(passes, func(e Entry) bool { return e.Artifact == u.Artifact })
	})
}

// whyNotYet returns why a release gets no rollout now. That would only wait, and would ask for approvals that a successor needs again.
func (m MinorPolicy) whyNotYet(t Target) policy.Waiting {
	if why := m.LacksFix(t); why.Reason == policy.ReasonYieldsToExpedited {
		return why
	}
	switch stage := m.untestedStage(new(m.State.inputFor(t)), t); {
	case stage == "":
		return policy.Waiting{}
	case m.patchesTo(stage, t):
		return refusal(policy.ReasonWaitingForTrial, "policy %s first tries %s as a patch", stage, t.Version)
	default:
		return refusal(policy.ReasonNotPassedInStaging, "%s has not passed in a cluster of policy %s, and none needs it", t.Version, stage)
	}
}

// InheritedEvidence returns the evidence with which a rollout starts for an artifact, given the policy's own. A pass as a patch counts once
// the minor upgrade itself has passed a trial. Without staging, each release has a trial.
func (m MinorPolicy) InheritedEvidence(own Entry) Entry {
	hasStaging := slices.ContainsFunc(m.State.Links, func(l Link) bool { return l.After != "" })
	hasPassedTrial := slices.ContainsFunc(m.State.Evidence(), func(e Entry) bool { return e.Evidence == policy.EvidencePassed })
	if own.Evidence != policy.EvidenceUntested || !hasStaging || !hasPassedTrial {
		return own
	}
	for _, l := range m.State.Links {
		if pass := l.passOf(own.Artifact); pass.Cleared() {
			return pass
		}
	}
	return own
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
	return result{Outcome: Outcome{Reason: policy.ReasonNoNewerVersion, Message: "no cluster is left on " + MinorName(s.Minor-1)}}
}

func isCancelledMinorUpgrade(s *step) bool {
	return s.policy.OnlyMinorUpgrade && s.Last.Phase == policy.PhaseCancelled
}

func stayCancelled(s *step) result {
	message := fmt.Sprintf("rollout %s was cancelled; %s continues the minor upgrade", s.Last.Name, s.restartCommand())
	return result{Outcome: Outcome{Reason: policy.ReasonStepCancelled, Message: message}}
}

// isSoaking reports whether a successor would lose the soak of a minor upgrade, which continues while its rollout is paused.
func isSoaking(s *step) bool {
	return s.policy.OnlyMinorUpgrade && s.Last.Running && s.Last.Phase == policy.PhasePaused && hasQualified(s) && s.now.Before(s.Last.SoaksUntil)
}

func awaitSoak(s *step) result {
	outcome := s.awaitOffer().waitingFor(policy.ReasonWaitingForStep, "the soak of rollout "+s.Last.Name+" must end first")
	outcome.NotBefore = s.Last.SoaksUntil
	return result{Outcome: outcome}
}
