// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package why

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/repositories"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	fleetreport "github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
)

// resultWidth is the width of the column with yes, no, or a time, with its gap.
const resultWidth = len(time.RFC3339) - len("07:00") + 2

// page accumulates the text of an explanation.
type page struct{ b strings.Builder }

func (p *page) printf(text string, args ...any) {
	p.b.WriteString(format.Wrap(format.Width, "", "  ", fmt.Sprintf(text, args...)))
}

// Text prints the explanation. program is the name of the CLI in printed commands.
func (c Cluster) Text(w io.Writer, program string) error {
	p := &page{}
	if c.Unread != "" {
		p.printf("Warning: %s", c.Unread)
	}
	for _, x := range c.incidents {
		p.incident(x)
	}
	p.nextUpgrade(c, program)
	for i, in := range c.Rollouts {
		if i > 0 {
			p.printf("")
		}
		p.inRollout(c.Path, in)
		p.b.WriteString(hint.Steps("", program, in.steps, c.HubFlags))
	}
	if len(c.Rollouts) == 0 {
		runs := cmp.Or(strings.Join(c.Kubelets, ", "), "an unknown version")
		p.printf("%s is in no rollout. It runs %s.", c.Path, runs)
	}
	if len(c.Rollouts)+len(c.Behind)+len(c.policies) == 0 && c.declaration.omittedBy == "" {
		p.printf("No policy selects it.")
	}
	for _, name := range c.Behind {
		p.printf("It is behind the target of policy %s, whose last rollout does not upgrade it.", name)
	}
	for _, line := range c.policies {
		p.printf("%s", line)
	}
	if c.repository != "" {
		p.printf("")
		p.printf("It is declared by ClusterRepository %s.", c.repository)
	}
	p.declaration(c)
	p.b.WriteString(c.sources)
	if c.repository == "" {
		p.originalFile(c, program)
	}
	p.items("Action required", c.required, program, c.HubFlags)
	p.items("Warning", c.suspected, program, c.HubFlags)
	_, err := io.WriteString(w, p.b.String())
	return err
}

// nextUpgrade prints the answer that most readers look for. The rollout of a cluster that has started says more.
func (p *page) nextUpgrade(c Cluster, program string) {
	u := c.summary.Next
	if u == nil {
		return
	}
	if !u.Started {
		p.printf("Next upgrade: %s", format.Line(u.Describe(c.now)))
		p.printf("")
	}
	for _, w := range u.Warnings {
		p.printf("Warning: %s.", format.Line(w.Message))
		p.b.WriteString(hint.Steps("", program, w.Steps, c.HubFlags))
		p.printf("")
	}
}

func (p *page) items(title string, items []advice.Item, program, hubFlags string) {
	for _, item := range items {
		p.printf("")
		p.printf("%s: %s.", title, item.What)
		isRevert := item.Reason == policy.ReasonWriteReverted && item.Kind != "Rollout"
		if (isRevert || item.Reason == advice.K8sdStopped) && len(item.Causes) > 0 { // No rollout above shows it.
			p.row("why", item.Reason+": "+format.Line(item.Causes[0].Why.Message))
		}
		p.b.WriteString(hint.Steps("", program, item.Steps, hubFlags))
	}
}

func (p *page) incident(x report.Incident) {
	state := "had a fault"
	if x.Broken {
		state = "is broken"
	}
	p.printf("%s %s after its upgrade to %s.", x.Cluster, state, x.Artifact)
	p.row("why", x.Why.Reason+": "+format.Line(x.Why.Message))
	p.row("since", x.Why.Since.UTC().Format(time.RFC3339))
	if x.Why.Until != fleetv1.UntilAct { // The required action is printed below.
		p.row("until", x.Why.Until)
	}
	p.printf("")
}

// row prints a named value, unless it is empty.
func (p *page) row(name, value string) {
	if value != "" {
		first := fmt.Sprintf("  %-12s", name)
		p.b.WriteString(format.Wrap(format.Width, first, strings.Repeat(" ", len(first)), value))
	}
}

func (p *page) inRollout(path string, in InRollout) {
	cu := in.Upgrade
	where := fmt.Sprintf("wave %s of rollout %s", cu.Spec.Wave, in.Rollout.Name)
	switch {
	case cu.Spec.Ineligible != nil:
		no := cu.Spec.Ineligible
		p.printf("%s is not upgraded by rollout %s. %s: %s", path, in.Rollout.Name, no.Reason, no.Message)
	case in.reverted:
		p.printf("%s was upgraded in %s, and another client has set it back since.", path, where)
	case in.recovered && cu.Status.Phase == fleetv1.UpgradeFailed:
		p.printf("%s has recovered: it is healthy at the target, after %s in %s.", path, cu.Status.Reason, where)
	case fleetreport.Ended(in.Rollout.Status.Phase) && cu.Status.StartedAt == nil && cu.Status.EndedAt == nil:
		p.printf("%s %s: rollout %s is %s, and does not continue.", path, in.omission(), in.Rollout.Name, in.Rollout.Status.Phase)
		if policy.ReasonIs(cu.Status.Reason, policy.ReleasesSlot) {
			p.printf("It was %s with %s: %s", cu.Status.Phase, cu.Status.Reason, cu.Status.Message)
		}
	case len(in.Conditions) == 0, in.rollback != nil:
		p.started(path, where, in)
	default:
		p.printf("%s %s.", path, in.wait(where))
		p.conditions(in.Conditions)
	}
}

// omission describes a cluster that a rollout has ended without.
func (in InRollout) omission() string {
	switch {
	case in.unfinished:
		return "has an unfinished upgrade"
	case in.Rollout.IsRollback():
		return "was not rolled back"
	}
	return "was not upgraded"
}

// wait describes a cluster that waits for its start conditions.
func (in InRollout) wait(where string) string {
	switch {
	case in.Rollout.IsRollback():
		return "waits for its rollback to " + in.Rollout.Spec.Rollback.To + ", in rollout " + in.Rollout.Name
	case in.unfinished:
		return "has an unfinished upgrade, and waits in " + where
	}
	return "has not started. It is in " + where
}

// conditions prints a table. The first condition that is not met is why the cluster waits.
func (p *page) conditions(all []policy.Condition) {
	if unmet := slices.IndexFunc(all, func(c policy.Condition) bool { return c.Waiting != nil }); unmet < 0 {
		p.printf("All start conditions are met: it starts at the hub's next reconcile.")
	} else {
		p.printf("It is waiting because of %s, the first condition that is not met.", all[unmet].Waiting.Reason)
	}
	fmt.Fprintf(&p.b, "\n%-*s%s\n", resultWidth, "MET", "CONDITION")
	said := map[string]bool{}
	for _, c := range all {
		met := "yes"
		if c.Waiting != nil {
			met = "no"
			if !c.Waiting.Until.IsZero() {
				met = c.Waiting.Until.UTC().Format(time.RFC3339)
			}
		}
		fmt.Fprintf(&p.b, "%-*s%s\n", resultWidth, met, c.Name)
		if c.Waiting == nil {
			continue
		}
		text := c.Waiting.Reason + ": " + c.Waiting.Message
		if said[text] {
			text = c.Waiting.Reason + ", as above"
		}
		said[text] = true
		indent := strings.Repeat(" ", resultWidth+2)
		p.b.WriteString(format.Wrap(format.Width, indent, indent, text))
	}
}

// started prints the progress or result of an upgrade that has started.
func (p *page) started(path, where string, in InRollout) {
	s := &in.Upgrade.Status
	p.printf("%s is %s in %s.", path, cmp.Or(string(s.Phase), string(fleetv1.UpgradePending)), where)
	message := s.Message
	if in.Upgrade.Spec.RolledBackBy != "" {
		message = cluster.WithoutUnfinished(message)
	}
	p.row("why", strings.TrimSuffix(s.Reason+": "+message, ": "))
	if !s.Since.IsZero() {
		p.row("since", s.Since.UTC().Format(time.RFC3339))
	}
	if ro := in.rollback; ro != nil && ro.IsRollback() {
		p.row(ro.Spec.Rollback.Noun(), fmt.Sprintf("to %s, by rollout %s (%s)", ro.Spec.Rollback.To, ro.Name, cmp.Or(ro.Status.Phase, fleetv1.RolloutPlanning)))
	} else {
		p.row("until", until(in))
	}
	p.row("branch", repositories.Proposal(in.Upgrade))
	p.row("commit", repositories.Commit(in.Upgrade))
	if s.UnmergedProposal() == nil {
		p.row("machine", s.CurrentMachine)
	}
	p.row("last error", text.Unrepeated(s.Message, s.LastError))
	if sum := s.Summary; sum != nil {
		p.row("machines", fmt.Sprintf("%s of the control plane done, %s of the workers", sum.CP, sum.Workers))
	}
}

// until describes the end of the wait of an upgrade.
func until(in InRollout) string {
	switch phase, value := in.Rollout.Status.Phase, in.Upgrade.Status.Until; {
	case value == fleetv1.UntilAct && in.leftToHub:
		return "the hub's recovery has ended; no action is required yet"
	case value == fleetv1.UntilAct:
		return "action is taken"
	case value != fleetv1.UntilEvent:
		return value
	case fleetreport.Ended(phase):
		return "the hub has cleaned up; the rollout is " + string(phase) + ", so the upgrade does not continue"
	}
	return "that clears; then it continues automatically"
}
