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

// Verb is what a person asks for.
type Verb string

// The verbs.
const (
	// VerbRetry tries clusters again that failed.
	VerbRetry Verb = "Retry"
	// VerbSkip leaves clusters out.
	VerbSkip Verb = "Skip"
	// VerbResume continues a halted rollout.
	VerbResume Verb = "Resume"
	// VerbCancel ends a rollout.
	VerbCancel Verb = "Cancel"
	// VerbPromote ends the soak that runs now.
	VerbPromote Verb = "Promote"
	// VerbRestart makes a new rollout of the same target.
	VerbRestart Verb = "Restart"
	// VerbUpgradeNow upgrades clusters next, whatever their wave.
	VerbUpgradeNow Verb = "UpgradeNow"
)

// Action is what a person asks of a rollout.
type Action struct {
	// Name is unique in the rollout.
	Name string
	Verb Verb
	// Clusters that it is about, by path.
	Clusters []string
}

// Outcome is what comes of an action.
type Outcome struct {
	// Refused: nothing is changed, and Message says why and what to do instead.
	Refused bool
	Message string
	// Clusters that are changed, by ID.
	Clusters []string
	// Waves whose soak ends, by name.
	Waves []string
	// Retrying: the rollout is halted, and continues by itself when the clusters that are tried again have ended.
	Retrying bool
}

// Act says what comes of an action now. Nothing is changed by that: the caller stores the outcome, and the next decision
// follows from what is stored.
func Act(f Fleet, a Action, now time.Time) Outcome {
	s := newSnapshot(f, now)
	act := action{Action: a, snapshot: s, is: s.state()}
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
	*snapshot
	is state
	// affected are the paths of the clusters that it changes, or has changed.
	affected []string
}

func refuse(format string, args ...any) Outcome {
	return Outcome{Refused: true, Message: fmt.Sprintf(format, args...)}
}

// ended refuses what needs a rollout that has not ended.
func (a *action) ended() Outcome {
	if a.is.phase == PhaseSuperseded || a.Superseded || a.Blocked != "" {
		return refuse("the rollout has ended (%s), and its target is superseded or blocked", a.is.phase)
	}
	return refuse("the rollout has ended (%s); a restart creates a new one with the same target", a.is.phase)
}

// next says when clusters of the rollout begin, if that is not in their turn.
func (a *action) next() string {
	switch {
	case paused(a.snapshot) != nil:
		return "; nothing starts before the pause ends"
	case a.is.phase == PhaseHalted:
		return "; the rollout then continues automatically, unless the failures exceed maxFailures"
	}
	return ""
}

// each finds the clusters that the action names. why says what is against it for one cluster, and is empty if nothing
// is. All must qualify; but if the action was carried out for some of them before (the hub stopped half-way), the others
// are left as they are.
func (a *action) each(why func(*Cluster) string) (ids []string, refused *Outcome) {
	byPath := make(map[string]*Cluster, len(a.Fleet.Clusters))
	begun := false
	for i := range a.Fleet.Clusters {
		c := &a.Fleet.Clusters[i]
		byPath[c.Path] = c
		begun = begun || c.Action == a.Name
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
		case !begun:
			return nil, new(refuse("%s %s", path, problem))
		}
	}
	return ids, nil
}

func (a *action) retry() Outcome {
	switch {
	case a.is.phase == PhasePlanning:
		return refuse("nothing has failed: the rollout is being planned")
	case a.is.phase.final():
		return a.ended()
	}
	ids, refused := a.each(func(c *Cluster) string {
		if c.Phase == Failed {
			return ""
		}
		return "has not failed: it is " + string(cmp.Or(c.Phase, Pending))
	})
	if refused != nil {
		return *refused
	}
	return Outcome{
		Clusters: ids, Retrying: a.is.phase == PhaseHalted,
		Message: "retrying with new attempts: " + JoinNames(a.affected) + a.next(),
	}
}

func (a *action) skip() Outcome {
	switch {
	case a.is.phase == PhasePlanning:
		return refuse("the rollout is being planned: exclude clusters in spec.clusters of its policy")
	case a.is.phase.final():
		return a.ended()
	}
	finishes := ""
	ids, refused := a.each(func(c *Cluster) string {
		if c.InFlight() {
			finishes = "; a machine that is being upgraded finishes first"
		}
		switch {
		case c.final() && c.Phase != Failed:
			return "has ended: it is " + string(c.Phase)
		case !a.canary(c) || a.canaryLeft():
			return ""
		case c.retriable():
			return "is the last canary that could still succeed: retry it, or cancel the rollout"
		}
		return "is the last canary that could still succeed: wait for it, or cancel the rollout"
	})
	if refused != nil {
		return *refused
	}
	return Outcome{
		Clusters: ids, Retrying: a.is.phase == PhaseHalted,
		Message: "skipped: " + JoinNames(a.affected) + finishes,
	}
}

// canaryLeft reports whether a canary that the action does not name has succeeded, or still can.
func (a *action) canaryLeft() bool {
	return slices.ContainsFunc(a.Fleet.Clusters, func(c Cluster) bool {
		return a.canary(&c) && (a.proves(&c) || !c.final() && !c.Skip) && !slices.Contains(a.Action.Clusters, c.Path)
	})
}

func (a *action) resume() Outcome {
	switch {
	case a.is.phase == PhasePaused:
		return refuse("the rollout is paused, not halted: %s", a.is.message)
	case a.is.phase.final():
		return a.ended()
	case a.is.phase != PhaseHalted:
		return refuse("the rollout is not halted: it is %s", a.is.phase)
	case a.Blocked != "":
		return refuse("%s: cancel the rollout, or unblock the version", a.Blocked)
	}
	switch w := a.wave(); {
	case w == nil || w.succeeded > 0:
	case w.Canary && w.paths((*Cluster).retriable) != "":
		return refuse("no canary has succeeded: retry %s, or cancel the rollout", w.paths((*Cluster).retriable))
	case w.Canary && w.failed+w.gone > 0:
		return refuse("no canary has succeeded: cancel the rollout, and choose another canary than %s", w.paths((*Cluster).lost))
	case w.failed == 0 || nothingProven(a.snapshot) == nil:
	case w.paths((*Cluster).retriable) == "":
		return refuse("the failed clusters of wave %s are being skipped: wait for that, or cancel the rollout", w.Name)
	default:
		return refuse("no cluster of wave %s has succeeded: retry or skip %s", w.Name, w.paths((*Cluster).retriable))
	}
	return Outcome{Message: "resumed: past failures, removed clusters, target moves and missed deadlines no longer halt it"}
}

func (a *action) cancel() Outcome {
	if a.is.phase.final() {
		return Outcome{Message: "it has already ended: " + string(a.is.phase)}
	}
	return Outcome{Message: fmt.Sprintf("cancelled: %s stopping after the current machine, %d not started", text.Count(a.slots.taken, "cluster"), a.notStarted)}
}

func (a *action) promote() Outcome {
	switch {
	case a.is.phase == PhaseHalted:
		if resume := a.resume(); resume.Refused {
			return refuse("the rollout is halted, and %s", resume.Message)
		}
		return refuse("the rollout is halted: resume it first")
	case a.is.phase.final():
		return a.ended()
	}
	o := Outcome{}
	for i := range a.waves[:a.current] {
		w := &a.waves[i]
		if w.soak.over {
			continue
		}
		o.Waves = append(o.Waves, w.Name)
		o.Message = fmt.Sprintf("the soak of wave %s has ended; approvals, calendars and Freezes still apply", w.Name)
		if sick := w.soak.stoppedBy; sick != nil {
			o.Message += "; " + sick.Path + " is not known to be healthy"
		}
	}
	if len(o.Waves) == 0 {
		return refuse("no wave is soaking")
	}
	return o
}

func (a *action) restart() Outcome {
	if !a.Fleet.Ended && !a.is.phase.final() {
		return refuse("the rollout has not ended: it is %s; cancel it first", a.is.phase)
	}
	return Outcome{Message: "a new rollout of the same target is planned"}
}

func (a *action) upgradeNow() Outcome {
	switch {
	case a.is.phase == PhasePlanning:
		return refuse("the rollout is being planned: repeat the action when its plan is committed")
	case a.is.phase == PhaseHalted, a.is.phase.final():
		return refuse("the rollout is %s: upgrade the clusters with a separate policy (docs/on-call.md)", a.is.phase)
	}
	ids, refused := a.each(func(c *Cluster) string {
		switch {
		case c.final():
			return "has ended: it is " + string(c.Phase)
		case c.InFlight() && c.intent() != Hold && !slices.Contains([]string{ReasonChecking, ReasonCheckBlocked, ReasonCheckUnknown}, c.Reason): // a held or checking one may continue
			return "is already being upgraded"
		}
		return ""
	})
	if refused != nil {
		return *refused
	}
	return Outcome{Clusters: ids, Message: "next: " + JoinNames(a.affected) + a.next()}
}

func (c *Cluster) retriable() bool { return c.Phase == Failed && !c.Skip }

// lost: it has ended, and its upgrade was not a success.
func (c *Cluster) lost() bool {
	return c.Phase == Failed || c.Phase == Removed || c.Phase == Ineligible
}
