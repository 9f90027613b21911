// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"slices"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The minor upgrade has taken all staging clusters to v1.36.2, and v1.36.3 is published before production starts. No staging cluster is
// left on v1.35, so production would either get v1.36.3 untested, or wait for ever.
//
// Production gets a release of the new minor version only after that has passed in a staging cluster. The first release needs the long
// soak of the minor upgrade there. Later ones may pass as a patch, because the staging clusters are on the new minor version by then.

// addTesters adds a canary for each stage whose result a plan needs and would not get. That is a cluster of a later wave, or else one
// that already runs the release, and only has to pass its checks and its soak.
func (m MinorPolicy) addTesters(in *plan.Input, upgraded []plan.Candidate, t Target) {
	for range m.State.Links {
		stage := m.untestedStage(in, t)
		if stage == "" {
			return
		}
		// A cluster of a later stage would lose its approval.
		mayMove := func(c plan.Candidate) bool { return m.canTest(&c, stage) && m.link(stage).After == "" }
		hasRelease := func(c plan.Candidate) bool {
			return m.canTest(&c, stage) && m.State.standing(m.State.Fleet.Workload(c.ID), t) != Lacks
		}
		switch later, running := slices.IndexFunc(in.Candidates, mayMove), slices.IndexFunc(upgraded, hasRelease); {
		case m.hasPassedTrial() && m.patchesTo(stage, t):
			return
		case running >= 0:
			tester := upgraded[running]
			tester.CanaryMatch = true
			tester.Unchecked = true
			in.Candidates = append(in.Candidates, tester)
		case later >= 0:
			in.Candidates[later].CanaryMatch = true
			in.Candidates[later].MovedAhead = true
		default:
			return
		}
		in.NoCanaries = !m.State.Settings.HasCanaries
	}
}

// hasPassedTrial reports whether a cluster has passed the long soak of the policy, with any release.
func (m MinorPolicy) hasPassedTrial() bool {
	s := m.State
	passed := func(a policy.ArtifactState) bool { return a.Evidence == policy.EvidencePassed }
	inRollout := slices.ContainsFunc(s.releases(), func(r *Record) bool { return slices.ContainsFunc(r.Artifacts, passed) })
	return inRollout || len(s.Status.Verified) > 0 || slices.ContainsFunc(s.Evidence(), Entry.Cleared)
}

// awaitsPatch returns a working staging cluster that owes its soak, and that its patch policy brings to a release first; nil if there is none.
func (m MinorPolicy) awaitsPatch(t Target) *Workload {
	unfinished := UnfinishedMinors(m.State)
	return policy.First(m.Remaining(), func(w *Workload) bool {
		stage := m.stageOf(w.ID)
		isPatched := slices.ContainsFunc(stage.Status.Steps, func(step StepStatus) bool {
			return step.Version == t.Version && step.Phase == policy.PhaseProgressing
		})
		isUpgraded := MinorNumber(w.StepMinor()) == m.minor() && unfinished[w.ID].Version == ""
		isDue := w.Health == policy.Healthy && m.State.standing(w, t) == Lacks
		return stage.After == "" && isPatched && isUpgraded && (w.Claimed || isDue)
	})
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
	return policy.First(m.State.Links, func(l Link) bool { return l.Status.Name == name })
}

// HasPassedIn reports whether a release has passed in a cluster of a patch policy, under either policy, or a user has accepted it.
func (m MinorPolicy) HasPassedIn(stage string, t Target) bool {
	s, l := m.State, m.link(stage)
	asPatch := isAmong(l.Status.Verified, t) && m.hasPassedTrial()
	if s.Accepted(t) || asPatch || isAmong(s.Status.Verified, t) {
		return true
	}
	passes := policy.Filter(s.Evidence(), func(e Entry) bool { return e.Evidence == policy.EvidencePassed && t.has(e.Artifact) })
	if len(passes) == 0 {
		return false
	}
	// The evidence outlasts the ClusterUpgrades, but names only the cluster that went first.
	wentFirst := func(w *Workload) bool {
		return l.Patches(w.ID) && slices.ContainsFunc(passes, func(e Entry) bool { return e.Cluster == w.Path })
	}
	return slices.ContainsFunc(s.Fleet.Workloads(), wentFirst) || slices.ContainsFunc(s.Fleet.Upgrades(), func(u *Upgrade) bool {
		hasSoaked := u.succeeded() && !u.OwesSoak && s.rollout(u.Rollout) != nil && l.Patches(u.Cluster)
		return hasSoaked && slices.ContainsFunc(passes, func(e Entry) bool { return e.Artifact == u.Artifact })
	})
}

// whyNotYet returns why a release gets no rollout now. That would only wait, and would ask for approvals that a successor needs again.
func (m MinorPolicy) whyNotYet(t Target) policy.Waiting {
	isStarted := func(w *Workload) bool { return mustFinish(w, t.Version) }
	if why := m.LacksFix(t); why.Reason == policy.ReasonYieldsToExpedited && !slices.ContainsFunc(m.Remaining(), isStarted) {
		return why
	}
	if w := m.awaitsPatch(t); w != nil {
		return refusal(policy.ReasonWaitingForTrial, "%s first gets %s as a patch", w.Path, t.Version)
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

// InheritedPasses returns the passes of its patch policies with which a rollout starts, for an artifact that the policy itself has not
// tested. They count once the minor upgrade has passed a trial. Without staging, each release has a trial.
func (m MinorPolicy) InheritedPasses(own Entry) (passes Ledger) {
	hasStaging := slices.ContainsFunc(m.State.Links, func(l Link) bool { return l.After != "" })
	if own.Evidence != policy.EvidenceUntested || !hasStaging || !m.hasPassedTrial() {
		return nil
	}
	for _, l := range m.State.Links {
		passes = append(passes, l.passesOf(own.Artifact, own.Lookup)...)
	}
	return passes
}
