// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// TemplateChange is the move of node groups to another machine template, or of clusters to another ClusterClass.
type TemplateChange struct {
	// Class means that From and To are ClusterClasses.
	Class bool   `json:"clusterClass,omitempty"`
	From  string `json:"from"`
	To    string `json:"to"`
	// Objects are the paths of the clusters, each followed by the name of the node group if there is one.
	Objects []string `json:"objects"`
}

// VariableChange is the change of a variable in several clusters. From is empty if the inventory does not have the variable.
type VariableChange struct {
	fleetv1.VariableChange `json:",inline"`

	// InTemplate means that Name is not a variable, but an image field of the machine templates.
	InTemplate bool `json:"inTemplate,omitempty"`
	// Clusters are their paths.
	Clusters []string `json:"clusters"`
}

// addReplacements adds what changes in the planned clusters whose machines Cluster API replaces.
func (h *Overview) addReplacements(hub model.Hub) {
	planned := map[string]*fleetv1.ClusterUpgrade{}
	for _, cu := range hub.ClusterUpgrades {
		if cu.Spec.Ineligible == nil && model.Traits(cu).WritesVersion {
			planned[cu.Spec.WorkloadCluster.Name] = cu
		}
	}
	index := map[string]int{} // Clusters with the same change share its entry.
	for _, wc := range hub.WorkloadClusters {
		cu := planned[wc.Name]
		if cu == nil {
			continue
		}
		class := wc.Status.ClusterClass
		for _, c := range findings.PlannedImages(cu, wc) {
			h.addVariable(index, VariableChange{VariableChange: c, InTemplate: class == ""}, wc.Path())
		}
		if cu.Spec.Repository != nil { // Its markers decide which other fields change.
			continue
		}
		target := findings.UpgradeTarget(cu, hub.Rollout.Spec.Target)
		if class != "" && target.ClusterClass != "" && class != target.ClusterClass {
			h.addTemplate(index, TemplateChange{Class: true, From: class, To: target.ClusterClass}, wc.Path())
		}
		for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			if to := model.NewTemplate(&wc.Status, o, target); to != "" {
				h.addTemplate(index, TemplateChange{From: o.MachineTemplate, To: to}, wc.Path()+"/"+o.Name)
			}
		}
	}
}

func (h *Overview) addTemplate(index map[string]int, c TemplateChange, object string) {
	key := fmt.Sprint(c)
	if _, found := index[key]; !found {
		index[key] = len(h.Templates)
		h.Templates = append(h.Templates, c)
	}
	h.Templates[index[key]].Objects = append(h.Templates[index[key]].Objects, object)
}

func (h *Overview) addVariable(index map[string]int, c VariableChange, cluster string) {
	key := fmt.Sprintf("%#v", c)
	if _, found := index[key]; !found {
		index[key] = len(h.Variables)
		h.Variables = append(h.Variables, c)
	}
	h.Variables[index[key]].Clusters = append(h.Variables[index[key]].Clusters, cluster)
}

// replacements prints the first changes of templates, and the first of variables.
func (p *printer) replacements(h Overview) {
	const shown = 20
	for _, c := range h.Templates[:min(len(h.Templates), shown)] {
		kind := "Machine template"
		if c.Class {
			kind = "ClusterClass"
		}
		p.sentence("  %s %s changes to %s in %s.", kind, c.From, c.To, policy.JoinNames(c.Objects))
	}
	for _, c := range h.Variables[:min(len(h.Variables), shown)] {
		kind := "Variable"
		if c.InTemplate {
			kind = "Image field"
		}
		p.wrapped("  ", "    ", term.Line(fmt.Sprintf("%s %s changes from %s to %s in %s.",
			kind, c.Label(), cmp.Or(c.From, "an unknown value"), c.To, policy.JoinNames(c.Clusters))))
	}
	if more := max(0, len(h.Templates)-shown) + max(0, len(h.Variables)-shown); more > 0 {
		p.line("  Use -o json to see %s.", term.Plural(more, "more change"))
	}
}
