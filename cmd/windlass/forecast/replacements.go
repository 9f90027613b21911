// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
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

// replacement is a planned cluster whose machines Cluster API replaces. Its target has the values of that cluster.
type replacement struct {
	cluster *fleetv1.WorkloadCluster
	upgrade *fleetv1.ClusterUpgrade
	target  plan.Target
}

func (r *Rollout) replaced() (all []replacement) {
	planned := map[string]*fleetv1.ClusterUpgrade{}
	for _, cu := range r.Hub.ClusterUpgrades {
		if cu.Spec.Ineligible == nil && model.Traits(cu).WritesVersion {
			planned[cu.Spec.WorkloadCluster.Name] = cu
		}
	}
	for _, wc := range r.Hub.WorkloadClusters {
		if cu := planned[wc.Name]; cu != nil {
			all = append(all, replacement{wc, cu, findings.UpgradeTarget(cu, r.Hub.Rollout.Spec.Target)})
		}
	}
	return all
}

// writtenDirectly omits the clusters that Git declares, whose markers decide which fields change.
func (r *Rollout) writtenDirectly() []replacement {
	return slices.DeleteFunc(r.replaced(), func(candidate replacement) bool { return candidate.upgrade.Spec.Repository != nil })
}

func (r *Rollout) templateChanges() []TemplateChange {
	var all []TemplateChange
	index := map[string]int{}
	add := func(c TemplateChange, object string) {
		key := fmt.Sprint(c)
		if _, found := index[key]; !found {
			index[key], all = len(all), append(all, c)
		}
		all[index[key]].Objects = append(all[index[key]].Objects, object)
	}
	for _, replaced := range r.writtenDirectly() {
		wc, target := replaced.cluster, replaced.target
		if changesClass(wc, target) {
			add(TemplateChange{Class: true, From: wc.Status.ClusterClass, To: target.ClusterClass}, wc.Path())
		}
		for _, o := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			if to := model.NewTemplate(&wc.Status, o, target); to != "" {
				add(TemplateChange{From: o.MachineTemplate, To: to}, wc.Path()+"/"+o.Name)
			}
		}
	}
	return all
}

func changesClass(wc *fleetv1.WorkloadCluster, t plan.Target) bool {
	return wc.Status.ClusterClass != "" && t.ClusterClass != "" && wc.Status.ClusterClass != t.ClusterClass
}

func (p *printer) templates(changes []TemplateChange) {
	const maxListed = 20
	for _, c := range changes[:min(len(changes), maxListed)] {
		kind := "Machine template"
		if c.Class {
			kind = "ClusterClass"
		}
		p.wrapped("  ", "    ", fmt.Sprintf("%s %s changes to %s in %s.", kind, c.From, c.To, policy.JoinNames(c.Objects)))
	}
	if more := len(changes) - maxListed; more > 0 {
		p.line("  Use -o json to see %s.", term.Plural(more, "more template change"))
	}
}
