// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package policy

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy/text"
)

// Verb is the operation that an Action requests.
type Verb string

// These are the supported verbs.
const (
	// VerbRetry retries failed clusters, and those that were deferred after a rejected push, a deleted proposal or a local failure.
	VerbRetry Verb = "Retry"
	// VerbSkip skips clusters.
	VerbSkip Verb = "Skip"
	// VerbResume continues a halted rollout.
	VerbResume Verb = "Resume"
	// VerbCancel ends a rollout.
	VerbCancel Verb = "Cancel"
	// VerbPromote ends the current soak.
	VerbPromote Verb = "Promote"
	// VerbRestart creates a new rollout with the same target.
	VerbRestart Verb = "Restart"
	// VerbUpgradeNow upgrades clusters next, regardless of their wave.
	VerbUpgradeNow Verb = "UpgradeNow"
)

// Action is a user's request to change a rollout.
type Action struct {
	// Name is unique in the rollout.
	Name string
	Verb Verb
	// Clusters are the paths of the clusters that the action applies to.
	Clusters []string
}

// Outcome is the result of an action.
type Outcome struct {
	// Refused means that nothing changes. Message then gives the reason and an alternative.
	Refused bool
	Message string
	// Clusters are the IDs of the clusters to update.
	Clusters []string
	// Waves are the names of the waves whose soak ends.
	Waves []string
	// Trials are the artifacts whose evidence changes: a promotion passes them, and a resume sets their failure aside.
	Trials []ArtifactState
	// Retrying means that the rollout is halted, and continues automatically once the retried clusters have finished.
	Retrying bool
}

// Act computes the outcome of an action without side effects. The caller stores the outcome, and the next decision is based
// on the stored state.
func Act(f Fleet, a Action, now time.Time) Outcome {
	s := newRolloutSnapshot(f, now)
	act := action{Action: a, rolloutSnapshot: s, status: s.state()}
	switch a.Verb {
	case VerbRetry:
		return act.retry()
	case VerbSkip:
		return act.skip()
	case VerbResume:
		return act.resume()
	case VerbCancel:
		return act.cancel()
	case VerbPromote:
		return act.promote()
	case VerbRestart:
		return act.restart()
	case VerbUpgradeNow:
		return act.upgradeNow()
	}
	return refuse("unknown verb %q", a.Verb)
}

// action is an action with the state of its rollout.
type action struct {
	Action
	*rolloutSnapshot
	status state
	// affected are the paths of the clusters that the action changes or has already changed.
	affected []string
}

func refuse(format string, args ...any) Outcome {
	return Outcome{Refused: true, Message: fmt.Sprintf(format, args...)}
}

// refuseEnded returns the refusal of an action on a rollout that has ended.
func (a *action) refuseEnded() Outcome {
	if a.status.phase == PhaseSuperseded || a.Superseded || a.Blocked != "" {
		return refuse("the rollout has ended (%s), and its target is superseded or blocked", a.status.phase)
	}
	return refuse("the rollout has ended (%s); a restart creates a new one with the same target", a.status.phase)
}

// continuationText returns a message suffix that explains how a paused or halted rollout continues.
func (a *action) continuationText() string {
	switch {
	case paused(a.rolloutSnapshot) != nil:
		return "; nothing starts before the pause ends"
	case a.status.phase == PhaseHalted:
		return "; the rollout then continues, unless too many clusters have failed"
	}
	return ""
}

// selectClusters returns the IDs of the clusters that the action names. why returns the reason to refuse a cluster, or "" to accept
// it. One refused cluster refuses the whole action, unless the action was partly applied before the hub restarted. In that
// case, refused clusters are left unchanged.
func (a *action) selectClusters(why func(*Cluster) string) (ids []string, refused *Outcome) {
	byPath := make(map[string]*Cluster, len(a.Fleet.Clusters))
	started := false
	for i := range a.Fleet.Clusters {
		c := &a.Fleet.Clusters[i]
		byPath[c.Path] = c
		started = started || c.Action == a.Name
	}
	for _, path := range a.Action.Clusters {
		c := byPath[path]
		if c != nil && c.Action == a.Name {
			a.affected = append(a.affected, path)
			continue
		}
		problem := "is not part of this rollout"
		switch {
		case c != nil && c.Skip && a.Verb != VerbSkip:
			problem = "was skipped"
		case c != nil:
			problem = why(c)
		}
		switch {
		case problem == "":
			ids, a.affected = append(ids, c.ID), append(a.affected, path)
		case !started:
			return nil, new(refuse("%s %s", path, problem))
		}
	}
	return ids, nil
}

func (a *action) retry() Outcome {
	switch {
	case a.status.phase == PhasePlanning:
		return refuse("nothing has failed: the rollout is being planned")
	case a.status.phase.final():
		return a.refuseEnded()
	}
	ids, refused := a.selectClusters(a.whyNotRetried)
	if refused != nil {
		return *refused
	}
	return Outcome{
		Clusters: ids, Retrying: a.status.phase == PhaseHalted,
		Message: "retrying with new attempts: " + JoinNames(a.affected) + a.continuationText(),
	}
}

// whyNotRetried is empty for a cluster that may be retried.
func (a *action) whyNotRetried(c *Cluster) string {
	switch {
	case c.RolledBack:
		return rolledBackText
	case a.Blocked != "":
		return "cannot be retried, because " + a.Blocked + ": cancel the rollout, or unblock the version"
	case c.Phase == Failed:
		return ""
	case c.deferredLocally() && !c.Settled:
		return "has not failed: the hub is still repeating a write"
	case c.Reason == ReasonWaitingForMerge, c.Reason == ReasonReviewTimedOut:
		return "has not failed: merge its proposal, or delete the branch and retry the cluster once it is deferred for that"
	case c.Reason != ReasonPushRejected && !c.deferredLocally() && !c.deferredForRepository() && !c.declined():
	case a.status.phase == PhaseHalted: // A retry would let it run in spite of the halt.
		return "has not failed, and the rollout is halted: resume it first"
	case c.deferredLocally(), c.declined(), c.Phase == Deferred && c.settled(): // Its next attempt may be hours away.
		return ""
	default:
		return "has not failed: the hub is still repeating the push"
	}
	return "has not failed: it is " + string(cmp.Or(c.Phase, Pending))
}

// deferredForRepository reports whether a cluster is refused by its repository. A retry lets it use the one that declares it now.
func (c *Cluster) deferredForRepository() bool {
	return c.Phase == Deferred && c.settled() && ReasonIs(c.Reason, ForRepository) && RequiresAction(c.Reason)
}

func (a *action) skip() Outcome {
	switch {
	case a.status.phase == PhasePlanning:
		return refuse("the rollout is being planned: exclude clusters in spec.clusters of its policy")
	case a.status.phase.final():
		return a.skipPendingCommits()
	}
	suffix := ""
	ids, refused := a.selectClusters(func(c *Cluster) string {
		switch {
		case c.PendingCommit:
			suffix = commitStays
		case c.Review == ReviewOpen:
			suffix = cmp.Or(suffix, "; the hub deletes the branch of its proposal")
		case c.InFlight():
			suffix = cmp.Or(suffix, "; a machine that is being upgraded finishes first")
		}
		switch {
		case a.artifacts.of(c).undoneBy(c):
			return rolledBackText
		case c.final() && c.Phase != Failed:
			return "has ended: it is " + string(c.Phase)
		case !a.inCanaryWave(c) || a.canaryLeft():
			return ""
		case a.Blocked != "":
			return "is the last canary that could still succeed: cancel the rollout, or unblock the version"
		case c.retriable():
			return "is the last canary that could still succeed: retry it, or cancel the rollout"
		}
		return "is the last canary that could still succeed: wait for it, or cancel the rollout"
	})
	if refused != nil {
		return *refused
	}
	return Outcome{
		Clusters: ids, Retrying: a.status.phase == PhaseHalted,
		Message: "skipped: " + JoinNames(a.affected) + suffix,
	}
}

const (
	pushedCommitStays = "a pushed commit stays in Git and upgrades the control plane whenever it is applied, unless onSyncTimeout reverts it"
	commitStays       = "; the hub stops waiting after syncTimeout, but " + pushedCommitStays
)

// skipPendingCommits lets a rollout end that only waits for commits, for example after a cancel.
func (a *action) skipPendingCommits() Outcome {
	if a.Ended || !slices.ContainsFunc(a.Fleet.Clusters, func(c Cluster) bool { return c.PendingCommit || c.Skip && c.Action == a.Name }) {
		return a.refuseEnded()
	}
	ids, refused := a.selectClusters(func(c *Cluster) string {
		if c.PendingCommit {
			return ""
		}
		return "waits for no commit, and the rollout is " + string(a.status.phase)
	})
	if refused != nil {
		return *refused
	}
	return Outcome{Clusters: ids, Message: "skipped: " + JoinNames(a.affected) + commitStays}
}

// canaryLeft reports whether a canary that the action does not name has succeeded, or still can.
func (a *action) canaryLeft() bool {
	return slices.ContainsFunc(a.Fleet.Clusters, func(c Cluster) bool {
		return a.isCanary(&c) && (a.countsAsEvidence(&c) || !c.final() && !c.Skip) && !slices.Contains(a.Action.Clusters, c.Path)
	})
}

func (a *action) resume() Outcome {
	stopsArtifact := a.status.phase.continues() && a.artifacts.failed() != nil
	switch {
	case a.status.phase == PhasePaused:
		return refuse("the rollout is paused, not halted: %s", a.status.message)
	case a.status.phase.final():
		return a.refuseEnded()
	case a.status.phase != PhaseHalted && !stopsArtifact:
		return refuse("the rollout is not halted: it is %s", a.status.phase)
	case a.undoneArtifact() != nil:
		return refuse("%s %s", a.undoneArtifact().label(), rolledBackText)
	case a.Blocked != "":
		return refuse("%s: cancel the rollout, or unblock the version", a.Blocked)
	}
	return a.resumeWave()
}

// resumeWave refuses to resume a wave that would halt again at once.
func (a *action) resumeWave() Outcome {
	switch w := a.wave(); {
	case w == nil || w.succeeded > 0:
	case w.Canary && w.paths((*Cluster).retriable) != "":
		return refuse("no canary has succeeded: retry %s, or cancel the rollout", w.paths((*Cluster).retriable))
	case w.Canary && w.failed+w.gone > 0:
		return refuse("no canary has succeeded: cancel the rollout, and choose another canary than %s", w.paths((*Cluster).unsuccessful))
	}
	switch w := a.haltsAfterResume(); {
	case w == nil:
	case w.paths((*Cluster).retriable) != "":
		return refuse("no cluster of wave %s has succeeded: retry or skip %s", w.Name, w.paths((*Cluster).retriable))
	case w.failed > 0:
		return refuse("the failed clusters of wave %s are being skipped: wait for that, or cancel the rollout", w.Name)
	default:
		return refuse("no cluster of wave %s has succeeded, and none can be retried: cancel the rollout", w.Name)
	}
	o := Outcome{Message: "resumed: past failures, removed clusters, target moves and missed deadlines no longer halt it"}
	for _, artifact := range a.artifacts.all {
		if artifact.stored.Evidence == EvidenceFailed && !artifact.undone {
			o.Trials = append(o.Trials, artifact.Scope().With(EvidenceUntested, ""))
		}
	}
	return o
}

// haltsAfterResume returns the wave that would still lack a success after a resume, or nil.
func (a *action) haltsAfterResume() *wave {
	f := a.Fleet
	f.ResumedAt = a.now
	if s := newRolloutSnapshot(f, a.now); nothingVerified(s) != nil {
		return s.wave()
	}
	return nil
}

func (a *action) cancel() Outcome {
	if a.status.phase.final() {
		return Outcome{Message: "it has already ended: " + string(a.status.phase)}
	}
	message := fmt.Sprintf("cancelled: %s stopping after the current machine, %d not started", text.Count(a.slots.taken, "cluster"), a.notStarted)
	if slices.ContainsFunc(a.Fleet.Clusters, func(c Cluster) bool { return c.PendingCommit }) {
		message += "; " + pushedCommitStays
	}
	return Outcome{Message: message}
}

func (a *action) promote() Outcome {
	switch {
	case a.status.phase == PhaseHalted:
		if resume := a.resume(); resume.Refused {
			return refuse("the rollout is halted, and %s", resume.Message)
		}
		return refuse("the rollout is halted: resume it first")
	case a.status.phase.final():
		return a.refuseEnded()
	}
	o := Outcome{}
	complete := a.current
	if a.waitsOnlyForLostTrial() {
		complete++
	}
	for i := range a.waves[:complete] {
		w := &a.waves[i]
		if w.soak.over {
			continue
		}
		o.Waves = append(o.Waves, w.Name)
		o.Message = fmt.Sprintf("the soak of wave %s has ended; approvals, calendars and Freezes still apply", w.Name)
		if unhealthy := w.soak.stoppedBy; unhealthy != nil {
			o.Message += "; " + unhealthy.Path + " is not known to be healthy"
		}
	}
	var tried []string
	for _, artifact := range a.artifacts.all {
		if artifact.soakWait != nil {
			o.Trials = append(o.Trials, artifact.Scope().With(EvidencePassed, artifact.Cluster))
			tried = append(tried, artifact.Cluster)
		}
	}
	switch {
	case len(o.Waves) == 0 && len(tried) == 0:
		return refuse("no wave is soaking")
	case len(o.Waves) == 0:
		o.Message = fmt.Sprintf("the soak of %s has ended; approvals, calendars and Freezes still apply", JoinNames(tried))
	case len(tried) > 0:
		o.Message += "; the soak of " + JoinNames(tried) + " has ended too"
	}
	return o
}

func (a *action) restart() Outcome {
	if !a.Fleet.Ended && !a.status.phase.final() {
		return refuse("the rollout has not ended: it is %s; cancel it first", a.status.phase)
	}
	return Outcome{Message: "a new rollout of the same target is planned"}
}

func (a *action) upgradeNow() Outcome {
	switch {
	case a.status.phase == PhasePlanning:
		return refuse("the rollout is being planned: repeat the action when its plan is committed")
	case a.status.phase == PhaseHalted, a.status.phase.final():
		return refuse("the rollout is %s: upgrade the clusters with a separate policy (docs/on-call.md)", a.status.phase)
	}
	ids, refused := a.selectClusters(func(c *Cluster) string {
		switch {
		case c.final():
			return "has ended: it is " + string(c.Phase)
		case a.artifacts.of(c).failure != nil:
			return "would get a release that has failed in " + a.artifacts.of(c).failedIn + ": retry that cluster, or resume the rollout"
		case c.Review == ReviewOpen: // The action lets its workers follow the merge.
		// A cluster that is held or waits for a check or for its health is accepted, because the action may let it continue.
		case c.InFlight() && c.intent() != Hold && !c.awaitsCheckOrHealth():
			return "is already being upgraded"
		}
		return ""
	})
	if refused != nil {
		return *refused
	}
	return Outcome{Clusters: ids, Message: "next: " + JoinNames(a.affected) + a.continuationText()}
}

func (c *Cluster) awaitsCheckOrHealth() bool {
	return c.Reason == ReasonCheckBlocked || ReasonIs(c.Reason, RunsChecks) || ReasonIs(c.Reason, ForHealth)
}

func (c *Cluster) retriable() bool { return c.Phase == Failed && !c.Skip }

// unsuccessful reports whether the cluster has failed, was removed or became ineligible.
func (c *Cluster) unsuccessful() bool {
	return c.Phase == Failed || c.Phase == Removed || c.Phase == Ineligible
}
