// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// VariableChange is the change of a variable in several clusters. From is empty if the inventory does not have the variable.
type VariableChange struct {
	fleetv1.VariableChange `json:",inline"`

	// InTemplate means that Name is not a variable, but an image field of the machine templates.
	InTemplate bool `json:"inTemplate,omitempty"`
	// Clusters are their paths.
	Clusters []string `json:"clusters"`
}

func (r *Rollout) variableChanges() (all []VariableChange) {
	type key struct {
		change     fleetv1.VariableChange
		inTemplate bool
	}
	index := map[key]int{}
	for _, replaced := range r.replaced() {
		for _, c := range findings.PlannedImages(replaced.upgrade, replaced.cluster) {
			k := key{c, replaced.cluster.Status.ClusterClass == ""}
			if _, found := index[k]; !found {
				index[k] = len(all)
				all = append(all, VariableChange{VariableChange: c, InTemplate: k.inTemplate})
			}
			all[index[k]].Clusters = append(all[index[k]].Clusters, replaced.cluster.Path())
		}
	}
	return all
}

func (p *printer) variables(changes []VariableChange) {
	const maxListed = 20
	for _, c := range changes[:min(len(changes), maxListed)] {
		subject := "Variable"
		if c.InTemplate {
			subject = "Image field"
		}
		p.wrapped("  ", "    ", term.Line(fmt.Sprintf("%s %s changes from %s to %s in %s.",
			subject, c.Label(), cmp.Or(c.From, "an unknown value"), c.To, policy.JoinNames(c.Clusters))))
	}
	if more := len(changes) - maxListed; more > 0 {
		p.line("  Use -o json to see %s.", term.Plural(more, "more change"))
	}
}
