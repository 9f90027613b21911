// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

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

// markerCanSet reports whether a commit can give a variable a new value although the policy does not name it.
func (r replacement) markerCanSet(v fleetv1.ClusterVariable) bool {
	repo := r.upgrade.Spec.Repository
	return repo != nil && (len(repo.Values) > 0 || findings.HasVersion(r.cluster, v.Value))
}

// unsetVariables warns about each variable that may keep an old node image.
func unsetVariables(clusters []replacement) (warnings []string) {
	paths := map[string][]string{}
	for _, replaced := range clusters {
		seen := slices.Clone(replaced.upgrade.Spec.ClusterAPI.VariableList())
		for _, v := range append(findings.ImageVariables(replaced.cluster), findings.HiddenVariables(replaced.cluster)...) {
			if findings.HasImage(seen, v.Field()) || replaced.markerCanSet(v) || isStockImage(replaced.cluster, v) {
				continue
			}
			finding := describeUnset(replaced.cluster, v)
			seen, paths[finding] = append(seen, v), append(paths[finding], replaced.cluster.Path())
		}
	}
	for _, finding := range slices.Sorted(maps.Keys(paths)) {
		warnings = append(warnings, term.Line(policy.JoinNames(paths[finding])+": "+finding))
	}
	return warnings
}

// isStockImage reports whether a variable can keep its value, because all nodes download their kubelet.
func isStockImage(wc *fleetv1.WorkloadCluster, v fleetv1.ClusterVariable) bool {
	downloads := strings.EqualFold(wc.Labels[fleetv1.KubeletSourceLabel], string(fleetv1.KubeletDownload))
	return downloads && !findings.HasVersion(wc, v.Value)
}

func describeUnset(wc *fleetv1.WorkloadCluster, v fleetv1.ClusterVariable) string {
	finding, advice := "looks like a node image", "add it to target.clusterAPI.variables"
	switch {
	case v.Value == "":
		finding = "contains the current version or looks like a node image"
		advice += ", which can set a plain name or an integer up to six keys deep and outside lists, or let the ClusterClass derive it"
	case findings.HasVersion(wc, v.Value):
		finding = "contains the current version"
	}
	return fmt.Sprintf("variable %s %s, and the policy does not set it, so new machines may get the old image; %s", v.Field(), finding, advice)
}
