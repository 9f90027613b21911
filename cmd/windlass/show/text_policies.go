// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// policyRows has a row for each rollout and each next version. Policies that are at work come first, because a summary may cut the list.
func (p summary) policyRows() (rows []term.Row) {
	isAtRest := func(entry Policy) bool {
		return !slices.ContainsFunc(p.rolloutsOf(entry), func(ro Rollout) bool { return !ro.Ended() || ro.Stopping() })
	}
	policies := slices.Concat(p.Policies, p.deletedPolicies())
	slices.SortStableFunc(policies, func(a, b Policy) int { return policy.CompareBools(isAtRest(a), isAtRest(b)) })
	for _, entry := range policies {
		name := p.name(entry.Namespace, entry.Name)
		add := func(version, progress string) {
			rows = append(rows, term.Row{Cells: []string{name, term.Line(version), term.Line(progress)}})
			name = ""
		}
		for _, ro := range p.rolloutsOf(entry) {
			add(cmp.Or(ro.Version, ro.Target), p.progressOf(ro))
		}
		for _, n := range p.NextVersions() {
			if n.Policy == p.name(entry.Namespace, entry.Name) {
				add(cmp.Or(n.Next, none), p.outlookOf(n))
			}
		}
		if name != "" {
			add(none, cmp.Or(p.line(entry.Why), "Has nothing to install"))
		}
	}
	return rows
}

func (p summary) rolloutsOf(entry Policy) []Rollout {
	return slices.DeleteFunc(slices.Clone(p.Rollouts), func(ro Rollout) bool {
		isPast := !ro.Current && ro.Ended() && !ro.Stopping()
		return ro.Namespace != entry.Namespace || ro.Policy != entry.Name || isPast
	})
}

// deletedPolicies returns those that still have a rollout.
func (p summary) deletedPolicies() (deleted []Policy) {
	for _, ro := range p.Rollouts {
		isItsPolicy := func(entry Policy) bool { return entry.Namespace == ro.Namespace && entry.Name == ro.Policy }
		if !slices.ContainsFunc(p.Policies, isItsPolicy) && !slices.ContainsFunc(deleted, isItsPolicy) {
			deleted = append(deleted, Policy{Namespace: ro.Namespace, Name: ro.Policy, Why: &advice.Why{Message: "the policy was deleted"}})
		}
	}
	return deleted
}

// progressOf sums up a rollout, as in "4 of 6 upgraded; waits for its window until Sat 9 Jan 02:00 UTC".
func (p summary) progressOf(ro Rollout) string {
	u := ro.Upgrades
	u.Total += len(ro.without(p.policyWith(ro).Remaining))
	progress := fmt.Sprintf("%d of %d upgraded", u.Done, u.Total)
	if ro.Image != "" && strings.HasPrefix(ro.Target, "clusterAPI") { // In place, it is only a snap revision.
		progress += " to image " + ro.Image
	}
	progress = join(progress, unfinished(u))
	switch {
	case ro.RollbackOf != "" && u.Active > 0:
		progress = text.Capitalize(ro.Repair) + " is in progress"
	case ro.RollbackOf != "":
		progress = text.Capitalize(ro.Repair)
	case ro.Plan == nil && u.Total == 0:
		progress = "Not started"
	case u.Total == 0 && ro.Ended():
		return "No cluster needed it"
	}
	return progress + p.stateOf(ro)
}

// stateOf returns the end of the sentence about a rollout: when it has ended, or what it waits for.
func (p summary) stateOf(ro Rollout) string {
	why := ro.State()
	switch phase := fleetv1.RolloutPhase(ro.Phase); {
	case ro.Stopping():
		return "; " + strings.ToLower(ro.Phase) + ", but what has started finishes"
	case phase == fleetv1.RolloutCancelled, phase == fleetv1.RolloutSuperseded:
		return "; " + strings.ToLower(ro.Phase) + p.ago(fleetv1.Instant(ro.EndedAt))
	case ro.Ended():
		return "; ended" + p.ago(fleetv1.Instant(ro.EndedAt))
	case why.Reason == policy.ReasonPlanning:
		return "; the hub is planning its waves"
	case why.Reason == policy.ReasonProgressing, why.Reason == policy.ReasonCatchingUp:
		return ""
	case why.Reason == policy.ReasonWindowClosed: // It also stops the clusters in progress.
	case ro.Upgrades.Active > 0 && policy.ReasonIs(why.Reason, policy.Routine):
		return "" // The other clusters wait for those in progress.
	case phase == fleetv1.RolloutHalted:
		return "; halted" + p.ago(fleetv1.Instant(why.Since)) + ": " + p.waitOf(ro, why)
	}
	return "; " + p.waitOf(ro, why)
}

// waitOf has the message of a wait only if that is unusual, and if no required action and no row of a cluster has its cause.
func (p summary) waitOf(ro Rollout, why *advice.Why) string {
	wait := policy.Phrase(why.Reason)
	state, describesClusters := strings.CutPrefix(wait, "is ")
	if why.Reason == policy.ReasonPaused {
		wait = state
	} else if describesClusters {
		wait = "the rest " + wait
		affected := ro.count(func(c *status.RolloutCluster) bool { return waitsFor(why.Reason, c) })
		if affected > 0 && affected < ro.count(func(c *status.RolloutCluster) bool { return c.Stage.IsPlanned() }) {
			wait = counting(affected, "cluster", "is", "are") + " " + state
		}
	}
	// The time of a halt is not its end, but when it starts to require action.
	if until, err := time.Parse(time.RFC3339, why.Until); err == nil && ro.Phase != string(fleetv1.RolloutHalted) {
		return wait + ", until " + p.instant(until)
	}
	hasOtherLines := len(ro.Required) > 0 || why.Reason == policy.ReasonFrozen
	for _, trait := range []policy.Trait{policy.Routine, policy.ReleasesSlot, policy.NamesFailure, policy.CausedByCluster} {
		hasOtherLines = hasOtherLines || policy.ReasonIs(why.Reason, trait)
	}
	if hasOtherLines || why.Message == "" {
		return wait
	}
	return why.Message
}

// waitsFor reports whether a reason applies to a cluster itself. A Freeze also applies to one whose turn has not come.
func waitsFor(reason string, c *status.RolloutCluster) bool {
	if reason == policy.ReasonFrozen {
		return c.IsFrozen && c.Stage.IsPlanned()
	}
	return c.Why.Own() != nil && c.Why.Reason == reason
}

func (p summary) ago(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return " " + term.Ago(t, p.Time.Time)
}

// outlookOf says when a next version starts.
func (p summary) outlookOf(n NextVersion) string {
	switch {
	case n.Next == "":
		return "No next release: " + n.Message
	case n.NotBefore != nil && n.Reason == policy.ReasonVersionTooNew:
		return "Next, from " + p.instant(n.NotBefore.Time)
	}
	return "Next: " + n.Message
}
