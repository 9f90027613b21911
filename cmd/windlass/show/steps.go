// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// NextVersion is the next step for one minor version of a policy with several versions.
type NextVersion struct {
	Policy string
	fleetv1.PolicyStep
}

// NextVersions returns the steps that have a next version, or that get none although they need one.
func (r Report) NextVersions() (all []NextVersion) {
	for _, p := range r.Policies {
		for _, step := range p.Steps {
			if step.Next != "" || step.Reason == policy.ReasonStepCancelled || step.Reason == policy.ReasonReleaseFailed {
				all = append(all, NextVersion{r.name(p.Namespace, p.Name), WithEarliestStart(step)})
			}
		}
	}
	return all
}

// HasPendingStep reports whether a step starts as soon as the running ones have ended.
func (p Policy) HasPendingStep() bool {
	return slices.ContainsFunc(p.Steps, func(s fleetv1.PolicyStep) bool { return s.Reason == policy.ReasonWaitingForStep })
}

// dangers returns a paragraph for each warning that a reader must not miss, with its steps.
func (p *page) dangers() (all []string) {
	all = p.Findings.Where(isDanger).Paragraphs(p.style())
	for _, item := range p.Suspected[:min(len(p.Suspected), shown)] {
		all = append(all, p.wrapped("", "  ", "Warning: "+term.Line(item.What)+".")+term.Steps("  ", "", item.Steps, p.HubFlags))
	}
	if more := len(p.Suspected) - shown; more > 0 {
		all = append(all, wrap("", "", fmt.Sprintf("Such a warning also applies to %s; -o json lists all.", term.Plural(more, "other cluster"))))
	}
	return all
}

// warningTexts returns a paragraph for each other warning.
func (p *page) warningTexts() (all []string) {
	found := p.Findings.Where(func(f findings.Finding) bool { return !isDanger(f) })
	for _, u := range p.NextUpgrades {
		found = append(found, u.Warnings...)
	}
	all = found.Paragraphs(p.style())
	for _, entry := range p.Policies {
		if ineligible := entry.Ineligible; ineligible != nil {
			count := term.Plural(int(ineligible.Count), "selected cluster")
			lines := []string{wrap("", "", "Policy "+p.name(entry.Namespace, entry.Name)+" cannot upgrade "+count+":")}
			for _, message := range ineligible.Messages {
				lines = append(lines, p.wrapped("  ", "    ", term.Line(message)))
			}
			all = append(all, strings.Join(lines, ""))
		}
	}
	return all
}

// isDanger reports whether an upgrade may do harm soon. A summary never omits such a finding.
func isDanger(f findings.Finding) bool {
	return f.Rule == findings.PossibleRollback || f.Rule == findings.FreezeDoesNotHold
}

func (p *page) style() findings.Style { return findings.Style{HubFlags: p.HubFlags} }
