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

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/repositories"
	"github.com/windlass-dev/windlass/fleet/advice"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/next"
	fleetreport "github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/fleet/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
)

// page accumulates the text of an explanation.
type page struct {
	Cluster
	program string
	b       strings.Builder
}

func (p *page) printf(text string, args ...any) {
	p.b.WriteString(format.Wrap(format.Width, "", "  ", fmt.Sprintf(text, args...)))
}

// Text prints the explanation. program is the name of the CLI in printed commands.
func (c Cluster) Text(w io.Writer, program string) error {
	p := &page{Cluster: c, program: program}
	if c.Unread != "" {
		p.printf("Warning: %s", c.Unread)
	}
	p.release()
	p.fault()
	for _, in := range c.Rollouts {
		p.printf("")
		p.inRollout(in)
		p.b.WriteString(hint.Steps("", program, in.steps, c.HubFlags))
	}
	p.nextUpgrade()
	p.items("Action required", c.required)
	p.items("Warning", c.suspected)
	p.details()
	_, err := io.WriteString(w, p.b.String())
	return err
}

// release prints what the cluster runs and lacks.
func (p *page) release() {
	own := p.status
	health := map[status.Health]string{
		status.Healthy: "is healthy", status.Unhealthy: "is unhealthy", status.Broken: "is broken", status.HealthUnknown: "its health is unknown",
	}[own.Health]
	versions := strings.Replace(cmp.Or(strings.Join(p.Kubelets, " and "), "unknown"), "unknown", "an unknown version", 1)
	sentences := []string{p.Path + " runs " + versions + ", and " + health + "."}
	if blocked := own.Release.Blocked; blocked != "" {
		sentences = append(sentences, "Its release "+format.Line(blocked)+" is blocked.")
	}
	if own.Release.IsBehind() {
		sentences = append(sentences, "It has been behind for "+duration.ShortHumanDuration(own.Lag())+".")
	}
	if own.Release.State == status.AwaitingCorrection {
		sentences = append(sentences, "It awaits a correction of "+format.Line(own.Release.Wants)+".")
	}
	inNoRollout := own.Progress.Activity == status.Idle || own.Progress.Activity == status.AwaitingRollout
	if stop := own.Stop(); stop != "" && inNoRollout { // A rollout lists it among the start conditions.
		sentences = append(sentences, "It is "+format.Line(stop)+".")
	}
	p.printf("%s", strings.Join(sentences, " "))
}

// fault prints the incident of the cluster, or else why it is not healthy, unless its upgrade says that below.
func (p *page) fault() {
	x, fault := p.status.Incident, p.status.Fault
	if x == nil {
		if activity := p.status.Progress.Activity; fault != nil && !fault.Suspected && activity != status.Upgrading && activity != status.Failed {
			p.row("fault", format.Line(fault.Message))
		}
		return
	}
	switch {
	case x.Broken:
		p.printf("It broke after its upgrade to %s.", x.Artifact)
	case p.status.Progress.Activity == status.Failed:
		p.printf("Its upgrade to %s has failed.", x.Artifact)
	default:
		p.printf("It had a fault after its upgrade to %s.", x.Artifact)
	}
	p.row("why", x.Why.Reason+": "+format.Line(x.Why.Message))
	p.row("since", x.Why.Since.UTC().Format(time.RFC3339))
	if x.Why.Until != fleetv1.UntilAct { // The required action is printed below.
		p.row("until", x.Why.Until)
	}
}

// nextUpgrade prints what comes next. The rollout of a cluster that has started has said that already.
func (p *page) nextUpgrade() {
	u, lines := p.summary.Next, p.policies
	switch {
	case u != nil && !u.Started:
		lines = slices.Insert(slices.Clone(lines), 0, "Next upgrade: "+format.Line(u.Describe(p.now)))
	case u != nil, len(lines) > 0, p.declaration.omittedBy != "":
	case len(p.Behind) > 0:
		lines = []string{"It lacks the target of policy " + strings.Join(p.Behind, " and ") + ", whose last rollout does not upgrade it."}
	case len(p.status.Policies) == 0:
		lines = []string{"No policy selects it."}
	case len(p.Rollouts) == 0:
		lines = []string{"Policy " + p.status.Policies[0].Name + " selects it, and has planned no upgrade for it."}
	}
	if len(lines) > 0 {
		p.printf("")
	}
	for _, line := range lines {
		p.printf("%s", line)
	}
	for _, w := range cmp.Or(u, &next.Upgrade{}).Warnings {
		p.printf("")
		p.printf("Warning: %s.", format.Line(w.Message))
		p.b.WriteString(hint.Steps("", p.program, w.Steps, p.HubFlags))
	}
}

// isAtRest reports whether the hub has upgraded the cluster, and nothing else needs the reader's attention.
func (p *page) isAtRest() bool {
	last := p.status.Progress.Current()
	hasNoProblem := p.status.Fault == nil && p.status.Incident == nil && len(p.summary.Required) == 0
	return hasNoProblem && last != nil && last.Status.Phase == fleetv1.UpgradeSucceeded
}

// details prints where the cluster is declared and what its file needs, or else the command that does.
func (p *page) details() {
	if !p.All {
		if p.declaration.omittedBy != "" {
			p.declarer()
		}
		if p.isAtRest() && p.repository == "" { // The admission policy that refuses an outdated manifest sends its owner here.
			p.originalFile(p.Cluster, p.program)
		}
		p.printf("")
		p.printf("--all shows each start condition, the node groups and the manifest values.")
		return
	}
	if p.repository != "" {
		p.printf("")
		p.printf("It is declared by ClusterRepository %s.", p.repository)
	}
	p.declarer()
	p.b.WriteString(p.sources)
	if p.repository == "" {
		p.originalFile(p.Cluster, p.program)
	}
}

func (p *page) items(title string, items []advice.Item) {
	for _, item := range items {
		p.printf("")
		p.printf("%s: %s.", title, item.What)
		isRevert := item.Reason == policy.ReasonWriteReverted && item.Kind != "Rollout"
		if (isRevert || item.Reason == advice.K8sdStopped) && len(item.Causes) > 0 { // No rollout above shows it.
			p.row("why", item.Reason+": "+format.Line(item.Causes[0].Why.Message))
		}
		p.b.WriteString(hint.Steps("", p.program, item.Steps, p.HubFlags))
	}
}

// row prints a named value, unless it is empty.
func (p *page) row(name, value string) {
	if value != "" {
		first := fmt.Sprintf("  %-12s", name)
		p.b.WriteString(format.Wrap(format.Width, first, strings.Repeat(" ", len(first)), value))
	}
}

func (p *page) inRollout(in InRollout) {
	cu, path := in.Upgrade, p.Path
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
		p.started(where, in)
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
	return "waits in " + where
}

// conditions prints the gates that are not met, or else all. The first that is not met is why the cluster waits.
func (p *page) conditions(all []policy.Condition) {
	if !slices.ContainsFunc(all, func(c policy.Condition) bool { return c.Waiting != nil }) {
		p.printf("All start conditions are met: it starts at the hub's next reconcile.")
	}
	const indent = "             "
	said := map[string]bool{}
	for _, c := range all {
		if c.Waiting == nil {
			if p.All {
				fmt.Fprintf(&p.b, "  %-9s%s\n", "met", c.Name)
			}
			continue
		}
		why := c.Waiting.Reason + ": " + c.Waiting.Message
		if until := c.Waiting.Until; !until.IsZero() && text.Unrepeated(why, until.UTC().Format(time.RFC3339)) != "" {
			why += "; until " + until.UTC().Format(time.RFC3339)
		}
		if said[c.Waiting.Reason] && !p.All {
			continue
		}
		said[c.Waiting.Reason] = true
		fmt.Fprintf(&p.b, "  %-9s%s\n", "not met", c.Name)
		if said[why] {
			why = c.Waiting.Reason + ", as above"
		}
		said[why] = true
		p.b.WriteString(format.Wrap(format.Width, indent, indent, why))
	}
}

// started prints the progress or result of an upgrade that has started.
func (p *page) started(where string, in InRollout) {
	s := &in.Upgrade.Status
	p.printf("%s is %s in %s.", p.Path, cmp.Or(string(s.Phase), string(fleetv1.UpgradePending)), where)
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
		p.row("until", p.until(in))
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
func (p *page) until(in InRollout) string {
	switch phase, value := in.Rollout.Status.Phase, in.Upgrade.Status.Until; {
	case value == fleetv1.UntilAct && len(p.summary.Required) == 0 && in.Rollout.Status.EndedAt == nil:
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
