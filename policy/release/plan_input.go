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
	"github.com/windlass-dev/windlass/policy/version"
)

// The inventory shows v1.35.6 for all Nodes of eu-1, but one of its machines has not joined yet. If the plan omitted the cluster as up to
// date, no rollout would ever verify that machine. A plan therefore omits a cluster as up to date only if it is healthy and known to have
// the release.
//
// This file decides that, and also takes out the clusters that a rollout must leave alone: those of another step or policy, and those
// whose artifact has failed.

// Input returns the planner's input for a rollout.
func (s *State) Input(r *Record) (plan.Input, error) {
	if r.Behind {
		return s.BehindInput(r)
	}
	in, err := s.StepInput(r, s.Fleet.Selected(), s.Fleet.Upgrades())
	s.applyFindings(&in, r)
	s.applyIncidents(&in, r)
	repairs := s.Repairs(r)
	for i := range in.Candidates {
		c := &in.Candidates[i]
		c.First = repairs.goesFirst(c.ID, c.Path) || s.Fleet.Workload(c.ID).Changing // The latter already counts against the limits.
		c.Unchecked = c.Unchecked || repairs.MayBeCorrected(c.Path)
		if s.Policy.Recovers && s.Status.Lag != nil {
			c.LagSince = s.Status.Lag(c.ID).Since
		}
	}
	return in, err
}

// Candidates returns the planner's input for all of some clusters. The upgrades show where the inventory may lag behind a change.
func (s *State) Candidates(t Target, clusters []*Workload, upgrades []*Upgrade) (plan.Input, error) {
	return (&Record{Target: t}).candidates(clusters, upgrades)
}

func (r *Record) candidates(clusters []*Workload, upgrades []*Upgrade) (plan.Input, error) {
	t := r.Target
	in, err := t.Resolver.Input(clusters)
	if err != nil {
		return in, err
	}
	timelines := timelinesOf(nil, upgrades)
	// The inventory does not read every source of evidence that an upgrade does.
	contradicts := func(u *Upgrade) bool { return u.Contradicted && u.Version == t.Version }
	for i, w := range clusters {
		c := &in.Candidates[i]
		if !c.Known {
			continue
		}
		last, groups := timelines[w.ID].lastStarted(), w.Included(in.Order)
		c.Carried = t.carried(groups)
		c.LiftWorkers = w.MinorUpgrade.Accepted
		c.Refusal = cmp.Or(c.Refusal, w.wrongImageRefusal(t, in.Order))
		needless := r.draft && c.Unsupported == "" && !r.isNeededBy(w, c, groups, last)
		seemsDone := needless || t.isVerifiedIn(w, c, in.Order)
		if !seemsDone || w.mayPredate(last) {
			c.AtTarget = false
			continue
		}
		c.Kubelets = kubeletsByArchitecture(c)
		c.AtTarget = !slices.ContainsFunc(timelines[w.ID].upgrades, contradicts)
	}
	return in, nil
}

// inventoryDelay is how long after the start of an upgrade the inventory may still record the cluster as it was before.
const inventoryDelay = 10 * time.Second

// mayPredate reports whether the inventory may show a cluster as it was before an upgrade, which may be nil. If a user cancels a bad
// image in its first second, the next rollout would otherwise omit that cluster, because it still seems to have the previous image.
func (w *Workload) mayPredate(u *Upgrade) bool {
	switch {
	case u == nil:
		return false
	case u.Written && !u.succeeded():
		return !w.ObservedAt.After(u.StartedAt.Add(inventoryDelay))
	}
	return !w.ObservedAt.After(u.StartedAt)
}

// isVerifiedIn reports whether a plan may omit a cluster. It includes one that is Changing or Unknown, and one whose standing may be
// wrong because it is unhealthy or incomplete (invariant "Unknown is never success").
func (t Target) isVerifiedIn(w *Workload, c *plan.Candidate, order policy.Order) bool {
	if c.Unsupported != "" || slices.Contains(c.Architectures, Unreported) || !w.Ready || w.Claimed {
		return false
	}
	groups := w.Included(order)
	doubtful := func(g NodeGroup) bool {
		mixed := len(g.Kubelets) > 1 && version.OnlyMinor(t.Version)
		return mixed || g.Incomplete
	}
	return !slices.ContainsFunc(groups, doubtful) && StandingOf(groups, t, func() bool { return c.AtTarget }) == Has
}

// kubeletsByArchitecture returns nil unless all machines have one version.
func kubeletsByArchitecture(c *plan.Candidate) map[string]string {
	versions := policy.Distinct(slices.Concat(c.ControlPlaneVersions, c.WorkerVersions))
	if len(versions) != 1 {
		return nil
	}
	kubelets := map[string]string{}
	for _, architecture := range c.Architectures {
		kubelets[architecture] = versions[0]
	}
	return kubelets
}

// StepInput returns the planner's input for a rollout, without the clusters that are left to other policies. For a step, it includes only
// the clusters that run its minor version or are upgraded to it.
func (s *State) StepInput(r *Record, clusters []*Workload, upgrades []*Upgrade) (plan.Input, error) {
	in, err := r.candidates(clusters, upgrades)
	if err != nil {
		return in, err
	}
	if !r.Step {
		s.leaveToOtherPolicies(&in, r)
		return in, nil
	}
	in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return !inStep(&c, in.Target) })
	in.Candidates = slices.DeleteFunc(in.Candidates, s.hasLaterImage(r.Target))
	s.omitLeavingMinor(&in, r)
	s.leaveToOtherPolicies(&in, r)
	s.omitMoved(&in, r)
	s.finishFirst(&in, r)
	if s.Policy.OnlyMinorUpgrade {
		MinorPolicy{s}.limit(&in, r)
	}
	s.refuseUnfinishedStep(&in, r)
	in.NoCanaries = in.NoCanaries || !slices.ContainsFunc(in.Candidates, func(c plan.Candidate) bool { return c.CanaryMatch })
	return in, nil
}

// omitLeavingMinor removes the clusters in which any policy has started a later minor version, although no kubelet may show that yet.
func (s *State) omitLeavingMinor(in *plan.Input, r *Record) {
	leaving := map[string]bool{}
	for _, u := range s.Fleet.Upgrades() {
		onlyProposed := u.Declared && !u.Written
		if u.Phase == policy.Progressing && !onlyProposed && version.LaterMinor(u.Version, r.Version) {
			leaving[u.Cluster] = true
		}
		if r.Behind && u.hidesImage(r.Version, &s.Status) {
			leaving[u.Cluster] = true
		}
	}
	staying := slices.DeleteFunc(slices.Clone(in.Candidates), func(c plan.Candidate) bool { return leaving[c.ID] })
	if r.draft || len(staying) > 0 { // A rollout that exists needs a plan, with which it ends once its clusters have left.
		in.Candidates = staying
	}
}

// hidesImage reports whether an upgrade, which may be nil, commits a later minor version to a cluster that has lacked no release.
// From the merge or the push, that cluster no longer shows the image of a version, although its kubelets still have that version. The
// upgrade's status may report this only afterwards.
func (u *Upgrade) hidesImage(v string, status *Status) bool {
	if u == nil || !u.Declared || u.StartedAt.IsZero() || u.Phase.Ended() || !version.LaterMinor(u.Version, v) {
		return false
	}
	return status.Lag != nil && status.Lag(u.Cluster).Since.IsZero()
}

func inStep(c *plan.Candidate, t plan.Target) bool {
	isAhead := slices.ContainsFunc(c.ControlPlaneVersions, func(v string) bool { return version.Newer(v, t.Version) })
	if isAhead && !isHalfwayThroughChannel(c, t) {
		return false
	}
	below := MinorNumber(t.Version) - minorOf(c)
	climbs := below == 1 && t.MinorUpgrade
	return below == 0 || climbs
}

// isHalfwayThroughChannel reports whether only some machines of a cluster were refreshed from the channel of a target, and others lack
// its version. The channel of v1.35.6 may have installed v1.35.7 in the control plane, which is no reason to leave the workers on v1.35.5.
func isHalfwayThroughChannel(c *plan.Candidate, t plan.Target) bool {
	kubelets := slices.Concat(c.ControlPlaneVersions, c.WorkerVersions)
	isOlder := func(kubelet string) bool { return version.Newer(t.Version, kubelet) }
	isLaterMinor := func(kubelet string) bool { return version.LaterMinor(kubelet, t.Version) }
	return t.IsChannel() && c.Carried == version.CarriedBySome && slices.ContainsFunc(kubelets, isOlder) && !slices.ContainsFunc(kubelets, isLaterMinor)
}

// refuseUnfinishedStep keeps the clusters that have not completed the previous step from advancing.
func (s *State) refuseUnfinishedStep(in *plan.Input, r *Record) {
	minor := MinorNumber(r.Version) - 1
	previous := lastOfStep(s.Rollouts, minor)
	if previous == nil || !previous.Wanted {
		return
	}
	timelines := timelinesOf(s, s.upgradesOf(previous))
	for i := range in.Candidates {
		if c := &in.Candidates[i]; minorOf(c) == minor && !s.mayAdvance(c, cmp.Or(timelines[c.ID].upgrades...), previous.Version) {
			c.CanaryMatch = false
			c.Refusal = refusal(policy.ReasonEarlierStepUnfinished, "it has not completed the step to %s; windlass restart %s -n %s includes it",
				previous.Version, previous.Name, s.Policy.Namespace)
		}
	}
}

// mayAdvance reports whether a cluster may leave a step with a version. u is its upgrade in that step, or nil.
func (s *State) mayAdvance(c *plan.Candidate, u *Upgrade, want string) bool {
	finished := u == nil || u.succeeded() || u.Ineligible == policy.ReasonDowngrade
	if finished && s.runs(c, want) {
		return true
	}
	// It has missed that release, and no further one of its minor version may ever qualify.
	touched := u != nil && (u.Skip || u.Repair || u.Written)
	return !touched && s.Policy.Recovers && s.follows()
}

// runs reports whether the machines of a cluster that the policy upgrades have at least a version. In place, workers with an earlier
// minor version do not count: new ones keep joining with that, so waiting for them might never end.
func (s *State) runs(c *plan.Candidate, want string) bool {
	fits := func(v string) bool { return version.Fits(v, want) }
	workerFits := func(v string) bool {
		isNew := s.Settings.InstallsSnap && version.LaterMinor(want, v)
		return isNew || fits(v)
	}
	workersFit := s.Settings.Order == policy.ControlPlaneOnly || policy.Every(c.WorkerVersions, workerFits)
	return workersFit && policy.Every(c.ControlPlaneVersions, fits)
}

// applyFindings omits the clusters in which their artifact may not start, and lets unfinished trials continue. A user's restart or
// edit of the target tries such an artifact again. The rollout itself reports what stops its whole release.
func (s *State) applyFindings(in *plan.Input, r *Record) {
	var found Findings
	if r.isAutomatic() {
		found = s.findings(UseStart, r.Target, FromLedger, FromCluster, FromOtherWitness, FromOwner)
	}
	s.omitInherited(in, r)
	OwnersImages{s}.omit(in, r)
	id := r.Target.Resolver.ID()
	trials := slices.DeleteFunc(s.Evidence(), func(e Entry) bool { return e.Target != id || e.Evidence == policy.EvidencePassed })
	if len(found)+len(trials) == 0 {
		return // Naming the artifacts is costly.
	}
	for i := range in.Candidates {
		c := &in.Candidates[i]
		artifact := r.Target.artifact(s.Fleet.Workload(c.ID))
		isOwnTrial := func(e Entry) bool { return e.Artifact == artifact && e.Cluster == c.Path }
		switch f, stops := found.Stops(UseStart, artifact, c.Path); {
		case stops && f.Source != FromLedger && c.AtTarget: // Its owner has installed it again.
		case stops && f.Source == FromOwner:
			c.Refusal = refusal(policy.ReasonFailedBefore, "another client has undone its upgrade to %s; a restart includes it", artifact)
		case stops:
			c.AtTarget = false
			c.Refusal = refusal(policy.ReasonFailedBefore, "%s %s; publish a correction, or restart the rollout to try it again", artifact, f.Predicate())
		case s.Settings.HasCanaries && slices.ContainsFunc(trials, isOwnTrial):
			c.Unchecked = true
		}
	}
}

func refusal(reason, format string, args ...any) policy.Waiting {
	return policy.Waiting{Reason: reason, Message: fmt.Sprintf(format, args...)}
}
