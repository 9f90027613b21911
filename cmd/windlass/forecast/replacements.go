// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/version"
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

// replacementWarnings each name all the planned clusters that they apply to.
var replacementWarnings = [...]struct {
	applies func(*fleetv1.WorkloadCluster, plan.Target) bool
	text    string
}{
	{
		func(wc *fleetv1.WorkloadCluster, _ plan.Target) bool {
			return !wc.Status.ControlPlane.Hosted && wc.Status.ControlPlane.Replicas < 3
		},
		"the control plane has fewer than 3 machines, so one failed machine can cost etcd its quorum during the replacement",
	},
	{
		func(wc *fleetv1.WorkloadCluster, t plan.Target) bool {
			pool := func(o fleetv1.OwnerStatus) bool { return o.Kind == capi.MachinePoolKind }
			return slices.ContainsFunc(wc.Status.Pools, pool) && (changesClass(wc, t) || wc.Status.ClusterClass == "" && t.WorkerTemplate != "")
		},
		"templates.workers does not apply to a MachinePool, and only its kubelet versions are verified, not its node image",
	},
	{
		func(wc *fleetv1.WorkloadCluster, t plan.Target) bool {
			return capi.ProviderOf(wc.Status.ControlPlane.Kind).ChoosesPatch && !version.Fits(version.MinorOf(t.Version)+".0", t.Version)
		},
		"the provider chooses the patch version, so only the minor version is verified",
	},
}

func (r *Rollout) warnings() []string {
	clusters := r.replaced()
	all := slices.Concat(r.recoveryWarnings(), r.checkWarnings(), r.partialUpgrades(), r.missingDrain(), r.snapWarnings(), unsetVariables(clusters))
	var direct []*fleetv1.WorkloadCluster
	for _, replaced := range r.writtenDirectly() {
		direct = append(direct, replaced.cluster)
		if warning := findings.UndoneByDeclarer(replaced.cluster); warning != "" {
			all = append(all, warning)
		}
	}
	all = append(all, model.TemplateMerges(r.Hub.Rollout.Spec.Target, direct)...)
	for _, w := range replacementWarnings {
		var paths []string
		for _, replaced := range clusters {
			if replaced.cluster.Status.ControlPlane != nil && w.applies(replaced.cluster, replaced.target) {
				paths = append(paths, replaced.cluster.Path())
			}
		}
		if len(paths) > 0 {
			all = append(all, policy.JoinNames(paths)+": "+w.text)
		}
	}
	return all
}
