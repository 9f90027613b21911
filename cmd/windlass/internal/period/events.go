// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package period

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// events returns the failures and the exceptions in the period. Actions count if their rollout has a cluster of the report.
func (b *builder) events() (failures, exceptions []Event) {
	concerned := sets.New[*rollout]()
	for _, c := range b.clusters {
		for _, u := range c.upgrades {
			if !b.isInPolicy(c) && u.in.Policy != b.policy {
				continue
			}
			concerned.Insert(u.in)
			failures = append(failures, u.failures()...)
			if u.OutsideWindow != "" {
				exceptions = append(exceptions, Event{At: u.at(), Kind: "OutsideWindow", Subject: u.Name, Message: u.OutsideWindow})
			}
		}
	}
	for r := range concerned {
		for _, a := range r.Actions {
			e := Event{At: a.At.Time, Kind: string(a.Verb), Subject: r.Rollout.Name, By: a.By, Message: a.Message, Reason: a.Reason, Reference: a.Reference}
			switch {
			case a.Verb == fleetv1.VerbRetry: // It is all that is left of a failure whose retry has succeeded.
				failures = append(failures, e)
			case !a.Automatic:
				exceptions = append(exceptions, e)
			}
		}
		exceptions = append(exceptions, r.objections()...)
	}
	isEarlier := func(e Event) bool { return e.At.Before(b.from) }
	exceptions = slices.Concat(slices.DeleteFunc(exceptions, isEarlier), b.freezes(concerned), b.currentStops())
	return inOrder(slices.DeleteFunc(failures, isEarlier)), inOrder(exceptions)
}

// inOrder sorts events by time, and puts those without one last.
func inOrder(all []Event) []Event {
	for i := range all {
		all[i].At = all[i].At.UTC()
	}
	slices.SortFunc(all, func(a, b Event) int {
		return cmp.Or(policy.CompareBools(a.At.IsZero(), b.At.IsZero()), a.At.Compare(b.At), cmp.Compare(a.Subject+a.Kind+a.Message, b.Subject+b.Kind+b.Message))
	})
	return all
}

func (u upgrade) failures() (all []Event) {
	if u.in.Repair != "" && u.started() {
		e := Event{At: u.at(), Kind: "Repair", Subject: u.Name, Message: u.in.Repair + " (" + string(u.Result) + ")"}
		if u.in.Undoes != "" {
			e.Kind = "Rollback"
		}
		if len(u.in.Actions) > 0 { // The first has created it.
			e.Reason = u.in.Actions[0].Reason
		}
		all = append(all, e)
	}
	wasGivenUp := u.Result == fleetv1.UpgradeSkipped && u.started()
	if u.Result == fleetv1.UpgradeFailed || wasGivenUp {
		at := cmp.Or(fleetv1.Instant(u.EndedAt), u.at())
		all = append(all, Event{At: at, Kind: string(u.Result), Subject: u.Name, Message: "upgrade to " + u.in.Version + ": " + cmp.Or(u.Message, u.Reason)})
	}
	return all
}

// objections returns the rejected waves of a rollout, and the checks that staging has overridden.
func (r *rollout) objections() (all []Event) {
	if r.Caveat != "" {
		all = append(all, Event{At: r.plannedAt(), Kind: "Caveat", Subject: r.Rollout.Name, Message: r.Caveat})
	}
	for _, a := range r.Approvals {
		if a.Decision == fleetv1.DecisionRejected {
			all = append(all, Event{
				At: fleetv1.Instant(a.At), Kind: "Rejection", Subject: r.Rollout.Name, By: a.By, Message: "wave " + a.Wave, Reason: a.Reason, Reference: a.Reference,
			})
		}
	}
	return all
}

// freezes returns those that have covered a rollout in the period, each in its latest known state.
func (b *builder) freezes(concerned sets.Set[*rollout]) (all []Event) {
	type identity struct {
		name string
		from int64
	}
	latest := map[identity]fleetv1.RecordedFreeze{}
	lastSeen := map[identity]time.Time{}
	for r := range concerned {
		seen := cmp.Or(fleetv1.Instant(r.EndedAt), b.now)
		for _, f := range r.Freezes {
			if id := (identity{f.Name, fleetv1.Instant(f.From).Unix()}); seen.After(lastSeen[id]) {
				latest[id] = f
				lastSeen[id] = seen
			}
		}
	}
	for id, f := range latest {
		if cmp.Or(fleetv1.Instant(f.Until), lastSeen[id]).Before(b.from) {
			continue
		}
		message := cmp.Or(f.Scope, "some clusters")
		if f.Until != nil {
			message += ", until " + f.Until.UTC().Format(timeLayout)
		}
		if f.LiftedBy != "" {
			message += ", lifted by " + f.LiftedBy
		}
		all = append(all, Event{At: fleetv1.Instant(f.From), Kind: "Freeze", Subject: f.Name, By: f.By, Message: message, Reason: f.Reason, Reference: f.Reference})
	}
	return all
}

// currentStops returns the holds and pauses that apply now. They are edits, whose times and authors the hub does not learn.
func (b *builder) currentStops() (all []Event) {
	policies := sets.New[string]()
	for _, c := range b.clusters {
		policies.Insert(b.policies[c.object]...)
		if wc := c.object; wc != nil && observe.OwnerDefers(wc, b.now) {
			all = append(all, Event{Kind: "Hold", Subject: c.path, Message: "its owner defers upgrades", Reason: cmp.Or(wc.Status.Hold, wc.Status.DeferReason)})
		}
	}
	for _, p := range b.state.Policies {
		if p.Spec.Paused && policies.Has(p.Name) {
			all = append(all, Event{Kind: "Pause", Subject: p.Name, Message: "the policy is paused"})
		}
	}
	return all
}
