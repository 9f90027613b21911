// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

func (p *explanationPage) inRollout(in InRollout) {
	cu := in.Upgrade
	where := fmt.Sprintf("wave %s of rollout %s", cu.Spec.Wave, in.Rollout.Name)
	switch {
	case cu.Spec.Ineligible != nil:
		no := cu.Spec.Ineligible
		p.printf("It is not upgraded by rollout %s: %s", in.Rollout.Name, p.reason(no.Reason, no.Message))
	case in.reverted:
		p.printf("It was upgraded in %s, and another client has set it back since.", where)
	case in.recovered && cu.Status.Phase == fleetv1.UpgradeFailed:
		p.printf("It has recovered: it is healthy at the target, after it failed in %s (%s).", where, p.reason(cu.Status.Reason, ""))
	case cu.Status.Reason == policy.ReasonProven && cu.Status.EndedAt != nil && in.rollback == nil && !p.All:
		p.printf("It was %s %s, in %s.", in.result(), text.At(cu.Status.EndedAt.UTC(), p.now), where)
		p.row("commit", findings.DescribeCommit(cu))
	case outcome.Ended(in.Rollout.Status.Phase) && cu.Status.StartedAt == nil && cu.Status.EndedAt == nil:
		p.printf("Rollout %s %s, and does not upgrade it.", in.Rollout.Name, policy.Phrase(string(in.Rollout.Status.Phase)))
		if policy.ReasonIs(cu.Status.Reason, policy.ReleasesSlot) {
			p.row("why", p.reason(cu.Status.Reason, cu.Status.Message))
		}
	case len(in.Conditions) == 0, in.rollback != nil:
		p.started(where, in)
	default:
		p.printf("It %s.", in.wait(where))
		p.conditions(in.Conditions)
	}
}

// wait describes a cluster that waits for its start conditions.
func (in InRollout) wait(where string) string {
	if in.Rollout.IsRollback() {
		return "waits for its rollback to " + in.Rollout.Spec.Rollback.To + ", in rollout " + in.Rollout.Name
	}
	return "waits in " + where
}

// result describes an upgrade that has succeeded.
func (in InRollout) result() string {
	if in.Rollout.IsRollback() {
		return in.Rollout.Spec.Rollback.Result()
	}
	return strings.TrimSuffix("upgraded to "+in.Rollout.Spec.Target.Version, " to ")
}

// conditions prints the gates that are not met, or else all. The first that is not met is why the cluster waits.
func (p *explanationPage) conditions(all []policy.Condition) {
	if !slices.ContainsFunc(all, func(c policy.Condition) bool { return c.Waiting != nil }) {
		p.printf("All start conditions are met: it starts at the hub's next reconcile.")
	}
	if !p.All {
		p.waits(all)
		return
	}
	const indent = "             "
	said := map[string]bool{}
	for _, c := range all {
		if c.Waiting == nil {
			fmt.Fprintf(&p.b, "  %-9s%s\n", "met", c.Name)
			continue
		}
		why := p.wait(c.Waiting)
		fmt.Fprintf(&p.b, "  %-9s%s\n", "not met", c.Name)
		if said[why] {
			why = c.Waiting.Reason + ", as above"
		}
		said[why] = true
		p.b.WriteString(term.Wrap(term.Width(), indent, indent, text.WithTimes(why, p.now.UTC())))
	}
}

// waits prints each reason once. It has only the first of those that every rollout has, such as the wait for a wave.
func (p *explanationPage) waits(all []policy.Condition) {
	// A stop of this cluster outlasts the waits that it shares with others, so it comes first.
	isShared := func(c policy.Condition) bool {
		return c.Waiting == nil || !policy.ReasonIs(c.Waiting.Reason, policy.UserStop) || policy.ReasonIs(c.Waiting.Reason, policy.HoldsRollout)
	}
	all = slices.SortedStableFunc(slices.Values(all), func(a, b policy.Condition) int { return policy.CompareBools(isShared(a), isShared(b)) })
	label, said := "why", map[string]bool{}
	for _, c := range all {
		if c.Waiting == nil || said[c.Waiting.Reason] {
			continue
		}
		if len(said) > 0 && policy.ReasonIs(c.Waiting.Reason, policy.Routine) {
			continue
		}
		said[c.Waiting.Reason] = true
		p.row(label, p.wait(c.Waiting))
		label = "also"
	}
}

// wait words a start condition that is not met, with its end.
func (p *explanationPage) wait(w *policy.Waiting) string {
	why, until := p.reason(w.Reason, w.Message), w.Until.UTC().Format(time.RFC3339)
	if w.Until.IsZero() || text.Unrepeated(why, until) == "" {
		return why
	}
	return why + "; until " + until
}

// phases describe the upgrade of a cluster by its phase.
var phases = map[fleetv1.UpgradePhase]string{
	fleetv1.UpgradeProgressing: "It is being upgraded", fleetv1.UpgradeVerifying: "Its upgrade is being verified",
	fleetv1.UpgradeHolding: "Its upgrade is paused midway", fleetv1.UpgradeDeferred: "It is deferred", fleetv1.UpgradeFailed: "Its upgrade has failed",
	fleetv1.UpgradeSucceeded: "Its upgrade has succeeded", fleetv1.UpgradeSkipped: "It was skipped", fleetv1.UpgradeRemoved: "It was removed",
}

// started prints the progress or result of an upgrade that has started.
func (p *explanationPage) started(where string, in InRollout) {
	s := &in.Upgrade.Status
	p.printf("%s in %s.", cmp.Or(phases[s.Phase], "Its upgrade is starting"), where)
	message := s.Message
	if in.Upgrade.Spec.RolledBackBy != "" {
		message = s.Fault() // The rollback has outdated the advice.
	}
	p.row("why", p.reason(s.Reason, message))
	if !s.Since.IsZero() {
		p.row("since", s.Since.UTC().Format(time.RFC3339))
	}
	if ro := in.rollback; ro != nil && ro.IsRollback() {
		p.row(ro.Spec.Rollback.Noun(), fmt.Sprintf("to %s, by rollout %s (%s)", ro.Spec.Rollback.To, ro.Name, cmp.Or(ro.Status.Phase, fleetv1.RolloutPlanning)))
	} else {
		p.row("until", p.until(in))
	}
	p.row("branch", findings.DescribeProposal(in.Upgrade))
	p.row("commit", findings.DescribeCommit(in.Upgrade))
	if s.UnmergedProposal() == nil {
		p.row("machine", s.CurrentMachine)
	}
	p.row("last error", text.Unrepeated(s.Message, s.LastError))
	if sum := s.Summary; sum != nil {
		p.row("machines", fmt.Sprintf("%s of the control plane done, %s of the workers", sum.CP, sum.Workers))
	}
}

// until describes the end of the wait of an upgrade.
func (p *explanationPage) until(in InRollout) string {
	switch phase, value := in.Rollout.Status.Phase, in.Upgrade.Status.Until; {
	case value == fleetv1.UntilAct && len(p.summary.Required) == 0 && in.Rollout.Status.EndedAt == nil:
		return "it recovers; no action is required yet"
	case value == fleetv1.UntilAct:
		return "action is taken"
	case value != fleetv1.UntilEvent:
		return value
	case outcome.Ended(phase):
		return "the hub has cleaned up; the rollout is " + string(phase) + ", so the upgrade does not continue"
	}
	if policy.ReasonIs(in.Upgrade.Status.Reason, policy.NormalProgress) {
		return ""
	}
	return "that clears; then it continues automatically"
}
