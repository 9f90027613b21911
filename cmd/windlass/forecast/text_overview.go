// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// overview prints the overview.
func (p *printer) overview(h Overview) {
	name := h.Policy
	if h.Namespace != "" {
		name = h.Namespace + "/" + name
	}
	if h.Repair != "" {
		p.sentence("RolloutPolicy %s: %s.", name, term.Line(h.Repair))
	} else {
		p.sentence("RolloutPolicy %s: upgrade to %s; the minimum kubelet version is %s.", name, findings.DescribeTarget(h.Target, h.Values), h.Version)
	}
	p.wrapped("", "  ", fmt.Sprintf("It selects %s in %s: %d to upgrade (%d patch, %d minor), %d at the target, %d ineligible.",
		term.Plural(h.Selected, "cluster"), term.Plural(h.Members, "management cluster"), h.Planned, h.Patch, h.Minor, h.AtTarget, h.Ineligible))
	if h.Continues != "" {
		p.sentence("The forecast continues Rollout %s with its committed plan.", term.Line(h.Continues))
	}
	rows := make([][]any, 0, len(h.Terms))
	for _, t := range h.Terms {
		rows = append(rows, []any{"  " + t.Name, term.Plural(t.Planned, "cluster"), t})
	}
	p.table(rows)
	for _, t := range h.Terms {
		if t.TakenBefore > 0 {
			p.sentence("  Wave %s also matches %s that an earlier wave already contains.", t.Name,
				term.Plural(t.TakenBefore, "cluster"))
		}
	}
	p.trials(h)
	p.limits(h)
	for _, c := range h.Calendars {
		p.calendar(c)
	}
	for _, f := range h.Freezes {
		p.freeze(f)
	}
	p.checks(h.Checks)
	if len(h.Values) > 0 {
		p.wrapped("  ", "    ", "The release has "+strings.Join(findings.ImageValues(h.Values), ", ")+".")
	}
	p.replacements(h)
	for _, text := range h.Notes {
		p.wrapped("  ", "    ", "Note: "+text)
	}
	for _, text := range h.Skewed {
		p.wrapped("  ", "    ", "Workers newer than their control plane: "+text)
	}
	p.line("")
}

// String formats the rules of a wave as text.
func (t Terms) String() string {
	words := []string{fmt.Sprintf("%d at once", t.MaxConcurrency)}
	if t.Canary || t.MaxFailures == 0 {
		words = append(words, "none may fail")
	} else {
		words = append(words, fmt.Sprintf("%d may fail", t.MaxFailures))
	}
	if t.Approvals > 0 {
		words = append(words, "starts after "+term.Plural(t.Approvals, "approval"))
	}
	if t.Deadline != "" {
		words = append(words, "must finish within "+t.Deadline)
	}
	if t.Soak != "" {
		words = append(words, "then soaks for "+t.Soak)
	}
	return strings.Join(words, ", ")
}

func (p *printer) limits(h Overview) {
	var words []string
	for _, l := range h.Limits {
		group := "management cluster"
		if l.Label != "" {
			group = "value of label " + l.Label
		}
		words = append(words, fmt.Sprintf("%d per %s", l.Max, group))
	}
	if len(words) > 0 {
		p.sentence("  Over all waves at most %s at once.", strings.Join(words, ", and "))
	}
	if h.ReserveBudget {
		p.sentence("  Clusters in progress count as failures until they are done (failureBudget: Reserved).")
	}
	if len(h.Calendars) == 0 {
		p.sentence("  No calendar applies: clusters are upgraded at any time.")
	}
}

func (p *printer) calendar(c Calendar) {
	text := fmt.Sprintf("  Calendar %s applies to %s", c.Name, term.Plural(c.Clusters, "cluster"))
	if c.Own {
		text += " by the selector of the calendar"
	}
	if len(c.Zones) > 0 {
		text += ", in " + strings.Join(c.Zones, ", ")
	}
	if c.Problem != "" {
		text += "; closed: " + c.Problem
	}
	p.wrapped("  ", "    ", text+".")
}

func (p *printer) freeze(f Freeze) {
	effect, scope := "no machine starts", "every cluster"
	if f.NewClustersOnly {
		effect = "no cluster starts"
	}
	if f.Clusters > 0 {
		scope = term.Plural(f.Clusters, "cluster")
	}
	span := ""
	if !f.From.IsZero() {
		span = " from " + p.formatTime(f.From)
	}
	if f.Until.IsZero() {
		span += " until further notice"
	} else {
		span += " until " + p.formatTime(f.Until)
	}
	text := fmt.Sprintf("Freeze %s covers %s: %s%s", f.Name, scope, effect, span)
	if f.Reason != "" {
		text += fmt.Sprintf(" (%s; %s)", f.Reason, f.By)
	}
	p.wrapped("  ", "    ", text+".")
}

func (p *printer) checks(rules []fleetv1.PolicyCheck) {
	var all []string
	for _, rule := range rules {
		text := rule.Name + " at " + string(rule.At)
		if len(rule.Waves) > 0 {
			text += " (" + strings.Join(rule.Waves, ", ") + ")"
		}
		all = append(all, text)
	}
	if len(all) > 0 {
		p.wrapped("  ", "    ", "Checks: "+strings.Join(all, "; ")+". The times assume that they pass at once.")
	}
}
