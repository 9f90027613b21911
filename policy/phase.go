// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/policy/text"
)

// The canary has failed, and a user has also paused the policy. A rollout has one phase, and Paused would hide the failure. This file has
// the order in which such facts count: a cancellation comes before each cause of a halt, and a pause comes last.

// state is the phase of a rollout with its reason.
type state struct {
	phase           Phase
	reason, message string
}

// state determines the phase of the rollout. The first rule that applies wins.
func (s *rolloutSnapshot) state() state {
	for _, rule := range []func(*rolloutSnapshot) *state{
		overtaken,          // no cluster is left to protect
		outlived,           // nor is one left to repair
		stopped,            // not planned yet, canceled, superseded or already halted
		versionBlocked,     // by the catalog
		canaryUnsuccessful, // invariant "Canaries go first"
		canaryTimedOut,     // invariant "Canaries go first"
		soakCheckFailed,    // invariant "Continuous soak"
		trialFailed,        // invariant "Canaries go first"
		overBudget,         // invariant "Failure budget"
		targetMoved,        // invariant "Canaries go first"
		deadlineExceeded,   // invariant "Every level has a deadline"
		nothingVerified,    // invariant "Fixed membership"
		finished,           // every wave is complete
		yielded,            // to an expedited release
		paused,             // by the policy, its catalog or an unknown field (invariant "No implicit widening")
	} {
		if found := rule(s); found != nil {
			return *found
		}
	}
	return s.progress()
}

// overtaken ends a rollout whose canaries are past the target, once all its other clusters are too.
func overtaken(s *rolloutSnapshot) *state {
	open := s.Stopped == "" || s.StoppedReason == ReasonCanaryFailed
	if !open || !s.Recovers || !s.Committed || !s.HasCanaries || s.Cancelled || s.Superseded || len(s.Clusters) == 0 {
		return nil
	}
	for i := range s.waves {
		if w := &s.waves[i]; w.seen < w.Planned || w.newerThanTarget < w.clusters || w.settled < w.clusters {
			return nil
		}
	}
	return s.nothingToDo()
}

// outlived ends a halted rollout whose clusters all run a later minor version by now. No release of its own minor version would ever
// supersede it, and no retry could succeed. After a failed Soak check, only the halt may show that its release is bad, so that one stays.
func outlived(s *rolloutSnapshot) *state {
	if s.Stopped != PhaseHalted || !s.Recovers || s.Cancelled || s.Superseded || s.incomplete != nil {
		return nil
	}
	remains := func(c *Cluster) bool { return c.InFlight() || !c.PastMinor }
	if len(s.Clusters) == 0 || s.StoppedReason == ReasonSoakCheckFailed || s.findCluster(remains) != nil {
		return nil
	}
	return &state{PhaseCompletedWithFailures, ReasonClustersNotUpgraded, "it had halted, and all its clusters now run a later minor version"}
}

func (s *rolloutSnapshot) nothingToDo() *state {
	return &state{PhaseSucceeded, ReasonNothingToDo, "no cluster needed this target" + s.skippedText()}
}

func stopped(s *rolloutSnapshot) *state {
	allWavesComplete := s.Committed && s.Stopped == "" && s.current == len(s.waves)
	switch {
	case s.Stopped == PhaseCancelled, s.Stopped == PhaseSuperseded:
		return &state{s.Stopped, s.StoppedReason, s.StoppedMessage}
	case s.Cancelled && !allWavesComplete:
		return &state{PhaseCancelled, ReasonCancelled, "the rollout was cancelled" + stoppedText(s.slots.taken, s.notStarted)}
	case s.Superseded && !allWavesComplete:
		return &state{PhaseSuperseded, ReasonSuperseded, "a newer rollout of the policy takes over" + stoppedText(s.slots.taken, s.notStarted)}
	case !s.Committed && s.PlanReason != "":
		return &state{PhasePlanning, s.PlanReason, s.PlanMessage}
	case !s.Committed:
		return &state{PhasePlanning, ReasonPlanning, "the plan is not committed yet"}
	case s.Stopped == PhaseHalted:
		return s.stillHalted()
	}
	return nil
}

// stoppedText returns a message suffix that counts the clusters that a rollout leaves unfinished when it ends early.
func stoppedText(inProgress, notStarted int) string {
	suffix := ""
	if inProgress > 0 {
		suffix += "; it stops " + text.Count(inProgress, "upgrade") + " in progress"
	}
	if notStarted > 0 {
		suffix += "; " + text.Count(notStarted, "cluster") + " had not started"
	}
	return suffix
}

func (s *rolloutSnapshot) stillHalted() *state {
	switch {
	case s.Blocked != "":
		return versionBlocked(s)
	case s.StoppedReason == ReasonRetrying:
		return s.retrying()
	}
	return &state{PhaseHalted, s.StoppedReason, s.StoppedMessage}
}

func versionBlocked(s *rolloutSnapshot) *state {
	if s.Blocked == "" {
		return nil
	}
	return s.halt(ReasonVersionBlocked, "%s", s.Blocked)
}

func finished(s *rolloutSnapshot) *state {
	if s.current < len(s.waves) {
		return nil
	}
	var sum counts
	for i := range s.waves {
		w := &s.waves[i]
		sum.clusters += w.clusters
		sum.succeeded += w.succeeded
		sum.failed += w.failed
		sum.skipped += w.skipped + w.gone
		sum.failedBefore += w.failedBefore
		sum.newerThanTarget += w.newerThanTarget
	}
	partial := func(reason, note string) *state {
		return &state{PhaseCompletedWithFailures, reason, partialResult(s.Clusters, sum) + note}
	}
	switch {
	case sum.clusters == sum.newerThanTarget:
		return s.nothingToDo()
	case s.artifacts.failed() != nil:
		return partial(ReasonClustersNotUpgraded, "; "+s.artifacts.failed().failure.Message)
	case s.untestedText() != "":
		return partial(ReasonClustersNotUpgraded, s.untestedText())
	case sum.clusters > sum.final():
		return partial(ReasonClustersNotUpgraded, "")
	case sum.failedBefore > 0:
		return partial(ReasonFailuresWithinBudget, ", and a user resumed the rollout despite "+text.Count(sum.failedBefore, "failure"))
	case slices.ContainsFunc(s.waves, func(w wave) bool { return w.tolerated > 0 }):
		return partial(ReasonFailuresWithinBudget, "; clusters that had failed before do not count against maxFailures")
	case sum.failed > 0:
		return partial(ReasonFailuresWithinBudget, ", which maxFailures allows")
	}
	message := fmt.Sprintf("%d of %s succeeded", sum.succeeded, text.Count(sum.clusters, "cluster"))
	return &state{PhaseSucceeded, ReasonSucceeded, message + s.skippedText()}
}

// skippedText returns a message suffix that lists the clusters that the rollout does not upgrade, if any.
func (s *rolloutSnapshot) skippedText() string {
	if s.skipped == nil {
		s.skipped = new(s.listed("skipped", func(c *Cluster) bool { return c.Phase == Skipped }) +
			s.listed("already newer than the target", func(c *Cluster) bool { return c.Phase == Ineligible }) +
			s.listed("no longer selected", func(c *Cluster) bool { return c.Unselected }))
	}
	return *s.skipped
}

func (s *rolloutSnapshot) listed(label string, matches func(*Cluster) bool) string {
	var paths []string
	for i := range s.Clusters {
		if matches(&s.Clusters[i]) {
			paths = append(paths, s.Clusters[i].Path)
		}
	}
	if len(paths) == 0 {
		return ""
	}
	return fmt.Sprintf(", %d %s (%s)", len(paths), label, JoinNames(paths))
}

func paused(s *rolloutSnapshot) *state {
	switch {
	case s.UnknownField != "":
		return &state{PhasePaused, ReasonUnknownField, s.UnknownField}
	case s.CatalogHold != nil:
		return &state{PhasePaused, s.CatalogHold.Reason, s.CatalogHold.Message}
	case s.Paused:
		return &state{
			PhasePaused, ReasonPaused,
			fmt.Sprintf("the policy is paused: no further machine starts; %s in progress",
				text.Count(s.slots.taken, "cluster")),
		}
	}
	return channelMoved(s)
}

// activeText does not count a cluster that awaits a merge as being upgraded.
func (n *counts) activeText() string {
	if n.proposed == 0 {
		return fmt.Sprintf("%d in progress", n.active)
	}
	return fmt.Sprintf("%d in progress, %d awaiting a merge", n.active-n.proposed, n.proposed)
}

// progress returns the state of a rollout to which no other phase rule applies.
func (s *rolloutSnapshot) progress() state {
	w := s.wave()
	if why := s.soaking(); why != nil {
		return state{PhaseProgressing, why.Reason, why.Message}
	}
	// Missing approvals block only pending clusters. Clusters in progress continue.
	if why := s.awaitedApproval(); why != nil {
		return state{PhaseAwaitingApproval, why.Reason, why.Message}
	}
	if a := s.soakingTrial(); a != nil && s.slots.taken == 0 {
		return state{PhaseProgressing, a.soakWait.Reason, a.soakWait.Message}
	}
	if why := w.waitForFirstSuccess(s.schedules); why != nil {
		return state{PhaseProgressing, why.Reason, why.Message}
	}
	if w.isCatchUp {
		return s.catchingUp()
	}
	return state{
		PhaseProgressing, ReasonProgressing,
		fmt.Sprintf("wave %s: %d of %d done, %s", w.Name, w.succeeded, w.Planned, w.activeText()) + s.skippedText(),
	}
}
