// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/hint"
	"github.com/windlass-dev/windlass/cmd/windlass/internal/releases"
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
			if step.Next != "" || step.Reason == policy.ReasonStepCancelled {
				all = append(all, NextVersion{r.name(p.Namespace, p.Name), releases.WithEarliestStart(step)})
			}
		}
	}
	return all
}

// HasPendingStep reports whether a step starts as soon as the running ones have ended.
func (p Policy) HasPendingStep() bool {
	return slices.ContainsFunc(p.Steps, func(s fleetv1.PolicyStep) bool { return s.Reason == policy.ReasonWaitingForStep })
}

func (p *page) nextVersions() {
	var rows []format.Row
	for _, n := range p.NextVersions() {
		start := none
		if n.NotBefore != nil {
			start = n.NotBefore.UTC().Format("2006-01-02 15:04Z")
		}
		rows = append(rows, format.Row{Cells: []string{n.Policy, cmp.Or(n.Next, n.Version, n.Minor), start, format.Line(n.Message)}})
	}
	p.table("NEXT VERSIONS", "POLICY VERSION EARLIEST WHY", rows)
	p.remainingClusters()
	p.lags()
	p.warnings()
	for _, entry := range p.Policies {
		if all := entry.Ineligible; all != nil {
			p.wrap("\n", "", fmt.Sprintf("Policy %s cannot upgrade %s:", p.name(entry.Namespace, entry.Name), format.Plural(int(all.Count), "selected cluster")))
			for _, message := range all.Messages {
				p.wrap("  ", "    ", format.Line(message))
			}
		}
	}
}

func (p *page) warnings() {
	p.surprises()
	for _, warning := range p.Warnings {
		p.wrap("\n", "  ", "Warning: "+format.Line(warning)+".")
	}
	for _, item := range p.Suspected[:min(len(p.Suspected), shown)] {
		p.wrap("\n", "  ", "Warning: "+format.Line(item.What)+".")
		p.text.WriteString(hint.Steps("  ", "", item.Steps, p.HubFlags))
	}
	if more := len(p.Suspected) - shown; more > 0 {
		p.wrap("\n", "", fmt.Sprintf("Such a warning also applies to %s; -o json lists all.", format.Plural(more, "other cluster")))
	}
}

// lags prints the patch lags of a day or more.
func (p *page) lags() {
	var lags []string
	for _, entry := range p.Policies {
		if entry.LackingSince == nil {
			continue
		}
		if days := int(p.Time.Sub(entry.LackingSince.Time).Hours() / 24); days > 0 {
			lags = append(lags, format.Plural(days, "day")+" in policy "+p.name(entry.Namespace, entry.Name))
		}
	}
	if len(lags) > 0 {
		p.wrap("\n", "  ", "Longest patch lag: "+strings.Join(lags, ", ")+".")
	}
}

// stepOf returns the text that distinguishes the rollouts of a policy with several versions or images.
func (p *page) stepOf(ro Rollout) string {
	switch {
	case ro.Correction:
		return " correction"
	case ro.RollbackOf != "": // Its version may be that of one pool.
		return " rollback"
	case ro.Image != "":
		return " " + ro.Version + " " + ro.Image
	}
	if slices.ContainsFunc(p.Policies, func(of Policy) bool { return of.Namespace == ro.Namespace && of.Name == ro.Policy && len(of.Steps) > 0 }) {
		return " " + ro.Version
	}
	return ""
}
