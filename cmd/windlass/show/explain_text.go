// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/text"
)

// explanationPage accumulates the text of an explanation.
type explanationPage struct {
	Explanation
	program string
	b       strings.Builder
}

func (p *explanationPage) printf(layout string, args ...any) {
	p.b.WriteString(term.Wrap(term.Width(), "", "  ", text.WithTimes(fmt.Sprintf(layout, args...), p.now.UTC())))
}

// Text prints the explanation. program is the name of the CLI in printed commands.
func (c Explanation) Text(w io.Writer, program string) error {
	p := &explanationPage{Explanation: c, program: program}
	if c.Unread != "" {
		p.printf("Warning: %s", c.Unread)
	}
	p.head()
	for _, in := range c.Rollouts {
		p.printf("")
		p.inRollout(in)
		p.b.WriteString(term.Steps("", program, in.steps, c.HubFlags))
	}
	p.nextUpgrade()
	p.items("Action required", c.required)
	p.items("Warning", c.suspected)
	p.details()
	_, err := io.WriteString(w, p.b.String())
	return err
}

// head prints the state of the cluster with its sentence, what it runs, and its fault.
func (p *explanationPage) head() {
	own := p.status
	p.printf("%s", strings.TrimSuffix(p.Path+": "+term.StateLabel(own.State())+". "+term.Line(own.Now()), ". ")+".")
	runs := strings.Replace(cmp.Or(strings.Join(p.Kubelets, " and "), "unknown"), "unknown", "an unknown version", 1)
	if blocked := own.Release.Blocked; blocked == runs {
		runs += ", which is blocked"
	} else if blocked != "" {
		runs += "; " + term.Line(blocked) + " is blocked"
	}
	if own.Release.IsBehind() {
		runs += "; has lacked a newer release for " + duration.ShortHumanDuration(own.Lag())
	}
	p.row("runs", runs)
	// The sentence has only the most important fact.
	unsaid := func(fact string) string { return text.Unrepeated(strings.ToLower(own.Now()), strings.ToLower(fact)) }
	if stop := own.Stop(); unsaid(stop) != "" {
		p.row("delay", term.Line(stop))
	}
	upgradeSaysWhy := own.State() == status.StateUpgrading || own.Progress.Stage == status.StageFailed
	if fault := own.Fault; fault != nil && !upgradeSaysWhy && unsaid(text.WithTimes(fault.Message, p.now.UTC())) != "" {
		p.row("fault", term.Line(fault.Message))
	}
	p.incident()
	p.row("contact", term.Line(p.object.Status.Contact))
}

// incident prints when the cluster broke, and what happens next.
func (p *explanationPage) incident() {
	x := p.status.Incident
	if x == nil {
		return
	}
	when := text.At(x.Why.Since.UTC(), p.now) + ", after getting " + term.Line(x.Artifact)
	switch {
	case x.Broken:
		p.row("broke", when)
		p.row("outlook", term.Line(x.Outlook))
	case p.status.Progress.Stage == status.StageFailed:
		p.row("failed", when)
		p.row("outlook", term.Line(x.Outlook))
	default:
		p.row("had a fault", when)
		p.row("outlook", term.Line(x.Why.Message))
	}
}

// reason words a reason and its message, which states the cause by itself. Only --all has the name of the reason.
func (p *explanationPage) reason(name, message string) string {
	if p.All {
		return strings.TrimSuffix(name+": "+message, ": ")
	}
	return cmp.Or(message, policy.Phrase(name))
}

// nextUpgrade prints what comes next. The rollout of a cluster that has started has said that already.
func (p *explanationPage) nextUpgrade() {
	u, lines := p.summary.Next, p.policies
	switch {
	case u != nil && !u.Started && p.status.Runs(u.Release):
		lines = slices.Insert(lines, 0, "It already runs "+u.Release+". Policy "+u.Policy+" only verifies that.")
	case u != nil && !u.Started:
		answer := []string{"Next upgrade: " + term.Line(u.Describe(p.now))}
		if u.Window != "" {
			answer = append(answer, "That time is in its maintenance window.")
		}
		lines = slices.Concat(answer, lines)
	case u != nil, len(lines) > 0, len(p.omitted) > 0:
	case len(p.Behind) > 0:
		lines = []string{"It lacks the target of policy " + strings.Join(p.Behind, " and ") + ", whose last rollout does not upgrade it."}
	case len(p.status.Policies) == 0: // Its state says that.
	case len(p.Rollouts) == 0:
		lines = []string{"Policy " + p.status.Policies[0].Name + " selects it, and has planned no upgrade for it."}
	}
	if len(lines) > 0 {
		p.printf("")
	}
	for _, line := range lines {
		p.printf("%s", line)
	}
	for _, paragraph := range slices.Concat(p.findings, cmp.Or(u, &NextUpgrade{}).Warnings).Paragraphs(findings.Style{Program: p.program, HubFlags: p.HubFlags}) {
		p.b.WriteString("\n" + paragraph)
	}
}

// isAtRest reports whether the hub has upgraded the cluster, and nothing else needs the reader's attention.
func (p *explanationPage) isAtRest() bool {
	last := p.status.Progress.Current()
	hasNoProblem := p.status.Fault == nil && p.status.Incident == nil && len(p.summary.Required) == 0
	return hasNoProblem && last != nil && last.Status.Phase == fleetv1.UpgradeSucceeded
}

// details prints where the cluster is declared and what its file needs, or else the command that does.
func (p *explanationPage) details() {
	if !p.All {
		if len(p.omitted) > 0 {
			p.declarer()
		}
		if p.isAtRest() && p.repository == "" { // The admission policy that refuses an outdated manifest sends its owner here.
			p.manifestHint()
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
		p.originalFile(p.Explanation, p.program)
	}
}

func (p *explanationPage) declarer() {
	if declarer := findings.DescribeDeclarer(p.object); declarer != "" {
		p.printf("")
		p.printf("Its version is declared by %s.", declarer)
		p.b.WriteString(p.omitted.Text(findings.Style{Program: p.program, HubFlags: p.HubFlags}))
	}
}

func (p *explanationPage) items(title string, items []advice.Item) {
	for _, item := range items {
		p.printf("")
		p.printf("%s: %s.", title, item.What)
		isRevert := item.Reason == policy.ReasonWriteReverted && item.Kind != "Rollout"
		expires := item.Reason == fleetv1.ExpiresSoonReason || item.Reason == fleetv1.NotRenewableReason
		isKubeconfig := expires && item.Kind == "WorkloadCluster"
		isNotShownAbove := isRevert || isKubeconfig || item.Reason == advice.K8sdStopped || item.Kind == "Hub"
		if isNotShownAbove && len(item.Causes) > 0 {
			p.row("why", p.reason(item.Reason, term.Line(item.Causes[0].Why.Message)))
		}
		p.b.WriteString(term.Steps("", p.program, item.Steps, p.HubFlags))
	}
}

// row prints a named value, unless it is empty.
func (p *explanationPage) row(name, value string) {
	if value != "" {
		first := fmt.Sprintf("  %-12s", name)
		p.b.WriteString(term.Wrap(term.Width(), first, strings.Repeat(" ", len(first)), text.WithTimes(value, p.now.UTC())))
	}
}
