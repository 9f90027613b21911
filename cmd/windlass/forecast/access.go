// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// registrations is what the management clusters must allow for a forecast to come true.
type registrations struct {
	missing []Missing
	// assumed are the commands that register those of an inventory without a hub.
	assumed []string
	// optional are the registrations that allow its upgrades, but not all of its rollbacks.
	optional []Missing
	// declarers are about the other clients that declare the clusters.
	declarers []findings.DeclarerNote
}

// registrations also covers releases that are not published yet. A command includes the needs of the Siblings, because its flags
// replace those of an earlier one.
func (s *Series) registrations() (r registrations) {
	unregistered := input.Unregistered(s.state)
	withSiblings := unregistered
	withSiblings.Namespace = ""
	withSiblings.Policies = slices.Concat(s.state.Policies, s.Siblings)
	own := map[string]string{}
	for _, step := range advice.MissingAccess(unregistered) {
		own[step.Args[0]] = step.When
	}
	for _, step := range advice.MissingAccess(withSiblings.In(s.state.Namespace)) {
		switch name, command := step.Args[0], step.Command("", s.HubFlags); {
		case own[name] == "", !s.mayUpgradeIn(name):
		case input.IsOffline(s.members[name]):
			r.assumed = append(r.assumed, command)
		default:
			r.missing = append(r.missing, Missing{ManagementCluster: name, Message: own[name], Command: command})
		}
	}
	for _, step := range advice.RollbackAccess(unregistered) {
		if name := step.Args[0]; s.mayUpgradeIn(name) {
			r.optional = append(r.optional, Missing{ManagementCluster: name, Message: step.When, Command: step.Command("", s.HubFlags)})
		}
	}
	for _, step := range s.steps {
		for _, m := range step.Missing {
			listed := slices.ContainsFunc(r.missing, func(other Missing) bool { return other.ManagementCluster == m.ManagementCluster })
			if !listed && own[m.ManagementCluster] == "" {
				r.missing = append(r.missing, m)
			}
		}
	}
	selection := findings.SelectDeclared(s.state, append(patchPolicies(s.chosen(), s.state.Policies), s.chosen())...)
	r.declarers = slices.Concat(selection.Files(), selection.Omission(), selection.Roles())
	return r
}

// mayUpgradeIn reports whether the policy follows releases, or has planned an upgrade in a management cluster.
func (s *Series) mayUpgradeIn(member string) bool {
	return s.chosen().Spec.Target.Follow != nil || slices.ContainsFunc(s.state.ClusterUpgrades, func(cu *fleetv1.ClusterUpgrade) bool {
		return cu.Spec.ManagementCluster == member && cu.Spec.Ineligible == nil
	})
}

// registrations prints the unmet prerequisites of a forecast, and the registrations that it assumes.
func (p *printer) registrations(r registrations) {
	for _, note := range r.declarers {
		p.b.WriteString("\n" + findings.DeclarerText("", []findings.DeclarerNote{note}))
	}
	p.missing("The hub is not yet allowed to upgrade %s of this plan:", r.missing)
	p.missing("Warning: rollbacks are limited in %s of this plan:", r.optional)
	p.b.WriteString(registerText(r.assumed))
}

// missing prints a list under a title, into which it formats the number of management clusters.
func (p *printer) missing(title string, missing []Missing) {
	if len(missing) > 0 {
		p.line("\n"+title, term.Plural(len(missing), "management cluster"))
	}
	for _, m := range missing {
		p.wrapped("  ", "    ", m.ManagementCluster+": "+m.Message)
		if m.Command != "" {
			p.b.WriteString(term.Command("    ", m.Command))
		}
	}
}

// registerText formats the commands of Overview.Register, without duplicates.
func registerText(commands []string) string {
	if len(commands) == 0 {
		return ""
	}
	var b strings.Builder
	for _, command := range slices.Compact(slices.Sorted(slices.Values(commands))) {
		b.WriteString(term.Command("  ", command))
	}
	return "\nA hub needs at least this access:\n" + b.String()
}
