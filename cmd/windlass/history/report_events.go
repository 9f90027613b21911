// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package history

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

const (
	outsideWindow = "OutsideWindow"
	caveatKind    = "Caveat"
	ownerDefers   = "its owner defers upgrades"
	policyPaused  = "the policy is paused"
)

// lastingKinds are the kinds of events that have an end.
var lastingKinds = []fleetv1.EpisodeKind{fleetv1.EpisodeBroken, fleetv1.EpisodeReverted, fleetv1.EpisodeHold, fleetv1.EpisodePause, freezeKind, blockKind}

// events returns the failures and the exceptions in the period. Actions count if their rollout has a cluster of the report.
func (b *builder) events() (failures, exceptions []Event) {
	concerned := sets.New[*recordedRollout]()
	if b.policy == "" && b.selector.Empty() { // A restart may have found no cluster to plan.
		concerned.Insert(b.rollouts...)
	}
	for _, c := range b.clusters {
		own, granted := b.eventsOf(c)
		failures = append(failures, own...)
		exceptions = append(exceptions, granted...)
		for _, u := range b.upgradesOf(c) {
			concerned.Insert(u.in)
		}
	}
	for r := range concerned {
		for _, e := range b.inPeriod(append(r.actions(), r.objections(r.Approvals, b.zone)...)) {
			switch {
			case e.Kind == string(fleetv1.VerbRetry): // It is all that is left of a failure whose retry has succeeded.
				failures = append(failures, e)
			case e.Kind == string(fleetv1.VerbRollback) && r.Repair == "": // The Rollout that it has created has it too.
			default:
				exceptions = append(exceptions, e)
			}
		}
	}
	return b.inOrder(failures), b.inOrder(slices.Concat(exceptions, b.stopsOf(b.clusters...), b.blocksInPeriod()))
}

// upgradesOf returns all upgrades of a cluster. If it has left the requested policy, only the upgrades by that policy count.
func (b *builder) upgradesOf(c *cluster) []upgrade {
	if b.isInPolicy(c) {
		return c.upgrades
	}
	return slices.DeleteFunc(slices.Clone(c.upgrades), func(u upgrade) bool { return u.in.Policy != b.policy })
}

// eventsOf returns the events in the period whose subject is one cluster.
func (b *builder) eventsOf(c *cluster) (failures, exceptions []Event) {
	for _, u := range b.upgradesOf(c) {
		failures = append(failures, u.failures(c.episodes)...)
		if u.OutsideWindow != "" {
			exceptions = append(exceptions, u.outsideWindowEvent())
		}
	}
	failures = b.inPeriod(failures)
	exceptions = b.inPeriod(exceptions)
	holdIsKnown := false
	for _, e := range c.episodes {
		switch {
		case !e.overlaps(b.from, b.to):
		case e.Kind == fleetv1.EpisodeBroken:
			failures = append(failures, b.faultEvent(c, e))
		case e.Kind == fleetv1.EpisodeReverted:
			failures = append(failures, e.event(b.to))
		default:
			exceptions = append(exceptions, e.event(b.to))
		}
		if e.Kind == fleetv1.EpisodeHold && e.Until == nil {
			holdIsKnown = true
		}
	}
	if wc := c.object; !holdIsKnown && !b.isPast() && model.OwnerDefers(wc, b.now) { // No policy selects it, or has seen that yet.
		exceptions = append(exceptions, Event{Kind: string(fleetv1.EpisodeHold), Subject: c.path, Message: ownerDefers, Reason: cmp.Or(wc.Status.Hold, wc.Status.DeferReason)})
	}
	return failures, exceptions
}

// faultEvent describes a period in which a cluster was broken, together with the failed upgrade that it stands for.
func (b *builder) faultEvent(c *cluster, e episode) Event {
	for _, u := range c.upgrades {
		if u.failedDuring(e) {
			e.Message = "the upgrade to " + u.in.Version + " has failed: " + cmp.Or(u.Message, policy.Phrase(u.Reason))
		}
	}
	return e.event(b.to)
}

func (b *builder) inPeriod(all []Event) []Event {
	return slices.DeleteFunc(all, func(e Event) bool { return e.At.Before(b.from) || e.At.After(b.to) })
}

// actions returns an event for each action of a user, and for each retry.
func (r *recordedRollout) actions() (all []Event) {
	for _, a := range r.Actions {
		if a.Verb == fleetv1.VerbRetry || !a.Automatic {
			all = append(all, Event{At: a.At.Time, Kind: string(a.Verb), Subject: r.Rollout.Name, By: a.By, Message: a.Message, Reason: a.Reason, Reference: a.Reference})
		}
	}
	return all
}

// label returns the kind in words.
func (e Event) label() string {
	labels := map[string]string{outsideWindow: "Outside a window", caveatKind: "Warning"}
	return cmp.Or(labels[e.Kind], text.Words(e.Kind))
}

// brief returns an event without its subject and its message.
func (e Event) brief() string {
	words := e.label() + " " + e.dates()
	if e.Reason != "" {
		words += " (" + e.Reason + ")"
	}
	return words
}

func (e Event) dates() string {
	from, until := text.Date(e.At), text.Date(e.Until)
	lasts := slices.Contains(lastingKinds, fleetv1.EpisodeKind(e.Kind))
	switch {
	case e.At.IsZero() && !e.Until.IsZero():
		return "until " + until
	case e.At.IsZero():
		return "now"
	case !lasts:
		return from
	case e.Until.IsZero():
		return "since " + from
	case until == from:
		return from + ", for " + duration.HumanDuration(e.Until.Sub(e.At))
	}
	return from + " to " + until
}

// details returns an event without its subject and its dates.
func (e Event) details() string {
	details := e.label()
	if e.By != "" {
		details += " by " + e.By
	}
	details += ": " + recordedMessage(e.Message, e.At.Location())
	if e.Reason != "" {
		details += ". Reason: " + e.Reason
	}
	if e.Reference != "" {
		details += ". Reference: " + e.Reference
	}
	return details
}

// inOrder sorts events by time, and puts those without one last. It moves them into the zone of the report.
func (b *builder) inOrder(all []Event) []Event {
	for i := range all {
		all[i].At = all[i].At.In(b.zone)
		all[i].Until = all[i].Until.In(b.zone)
	}
	slices.SortFunc(all, func(x, y Event) int {
		return cmp.Or(policy.CompareBools(x.At.IsZero(), y.At.IsZero()), x.At.Compare(y.At), cmp.Compare(x.Subject+x.Kind+x.Message, y.Subject+y.Kind+y.Message))
	})
	return all
}

// failures returns the events of an upgrade. It omits a failure that has broken the cluster, since one of its episodes stands for that.
func (u upgrade) failures(episodes []episode) (all []Event) {
	if u.in.Repair != "" && u.started() {
		e := Event{At: u.at(), Kind: "Repair", Subject: u.Name, Message: u.in.Repair + " (" + string(u.result()) + ")"}
		if u.in.Undoes != "" {
			e.Kind = "Rollback"
		}
		if len(u.in.Actions) > 0 { // The first has created it.
			e.Reason = u.in.Actions[0].Reason
		}
		all = append(all, e)
	}
	wasGivenUp := u.result() == fleetv1.UpgradeSkipped && u.started()
	hasOnlyFailed := u.Result == fleetv1.UpgradeFailed && !slices.ContainsFunc(episodes, u.failedDuring)
	if hasOnlyFailed || wasGivenUp {
		at := cmp.Or(fleetv1.Instant(u.EndedAt), u.at())
		all = append(all, Event{At: at, Kind: string(u.Result), Subject: u.Name, Message: "upgrade to " + u.in.Version + ": " + cmp.Or(u.Message, policy.Phrase(u.Reason))})
	}
	return all
}

// failedDuring reports whether an upgrade has failed, and an episode is the fault that it has left.
func (u upgrade) failedDuring(e episode) bool {
	isOwnFault := e.Kind == fleetv1.EpisodeBroken && e.Rollout == u.in.Rollout.Name
	at := fleetv1.Instant(u.EndedAt)
	return u.Result == fleetv1.UpgradeFailed && isOwnFault && !e.From.After(at) && !e.endsBefore(at)
}

// objections returns the rejections among some Approvals of a rollout, and the checks that staging has overridden.
func (r *recordedRollout) objections(approvals []fleetv1.RecordedApproval, zone *time.Location) (all []Event) {
	if r.Caveat != "" {
		all = append(all, Event{At: r.plannedAt(), Kind: caveatKind, Subject: r.Rollout.Name, Message: r.Caveat})
	}
	for _, a := range approvals {
		if a.Decision != fleetv1.DecisionRejected {
			continue
		}
		message := "wave " + a.Wave
		if at := withdrawnAt(a, r.Approvals); at != nil {
			message += ", withdrawn on " + recordedTime(at, zone)
		} else if a.Valid == fleetv1.ExpiredReason {
			message += ", which has expired"
		}
		all = append(all, Event{
			At: fleetv1.Instant(a.At), Kind: "Rejection", Subject: r.Rollout.Name, By: a.By, Message: message, Reason: a.Reason, Reference: a.Reference,
		})
	}
	return all
}

func (u upgrade) outsideWindowEvent() Event {
	return Event{At: policy.Later(u.at(), fleetv1.Instant(u.AppliedAt)), Kind: outsideWindow, Subject: u.Name, Message: u.OutsideWindow}
}
