// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/show"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
)

// clusterView is the page of one workload cluster.
type clusterView struct {
	*cluster

	// Pending is the next patch that its policy has yet to start.
	Pending *nextVersion
	// Actions are the required actions that concern the cluster, without the one in Problem. RequiresAction counts that too.
	Actions        truncatedList[requiredAction]
	RequiresAction bool
	Commands       []advice.Step
	// Repository, Branch and Commit are empty unless Git declares the cluster.
	Repository, Branch, Commit string
	// Declarer is the client that declares its version, if there is one.
	Declarer string
	// Problem is nil unless it has failed or requires action.
	Problem   *problem
	Predicted *fleetv1.Prediction
	// NextUpgrade is nil in a simulation, and if no policy has a release for the cluster. Until it starts, Outlook describes
	// it, and Window its maintenance window.
	NextUpgrade     *show.NextUpgrade
	Outlook, Window string
	// Conditions are the start conditions. They are empty once the upgrade has started.
	Conditions []policy.Condition
	Checks     []*fleetv1.CheckRun
	// Findings come from Checks and from the inventory. Preflight is the command that looks for more.
	Findings  truncatedList[finding]
	Preflight string
	pastView
}

// finding is an obstacle to an upgrade, and the check that has found it.
type finding struct {
	fleetv1.Finding
	Source string
}

func (b *board) clusterPage(r *http.Request, s *hubView) (string, any, error) {
	ctx, namespace := r.Context(), r.PathValue("namespace")
	path := strings.Join([]string{r.PathValue("member"), r.PathValue("in"), r.PathValue("name")}, "/")
	c := s.fleet().byKey[clusterKey{namespace, path}]
	if c == nil {
		return b.deletedClusterPage(ctx, s, namespace, path)
	}
	preflight := advice.Step{Verb: "preflight", Args: []string{"--cluster", path}, Namespace: namespace}
	page := clusterView{
		cluster: c, Preflight: preflight.Command("", b.HubFlags), Commands: append(s.stepsForCluster(c), s.rollbackSteps(c)...),
		Repository: findings.Locate(s.State, c.Object), Declarer: findings.DescribeDeclarer(c.Object),
	}
	s.addActions(&page)
	if patch := c.Progress.NextPatch(); patch != nil {
		page.Pending = &nextVersion{PolicyStep: show.WithEarliestStart(patch.PolicyStep), NextImage: s.imageOf(patch.Policy, patch.Next)}
	}
	runs, err := kube.List[fleetv1.CheckRun](ctx, s.hub, client.InNamespace(namespace))
	page.pastView = b.pastOf(ctx, s, namespace, path, runs)
	page.Unread.add(err)
	if c.Rollout != nil {
		current := s.upgradeOf(c.Rollout, path)
		page.Branch = findings.DescribeProposal(current)
		page.Commit = findings.DescribeCommit(current)
		page.Checks = model.Latest(c.Rollout.Object.Status.Checks, runs, current)
		s.addStart(&page, current, runs)
	}
	known := s.addNextUpgrade(&page)
	page.Checks = append(page.Checks, manualChecks(c.Object, runs)...)
	page.Findings = first(page.findings(known, b.HubFlags), pageSize)
	return path, page, nil
}

// addActions adds the problem of a cluster in its rollout, and the other actions that concern it.
func (s *hubView) addActions(page *clusterView) {
	actions := page.Cluster.Actions()
	page.RequiresAction = len(actions) > 0
	if page.hasProblem() {
		page.Problem = new(s.problemWithSteps(page.cluster))
		actions = slices.DeleteFunc(actions, func(item advice.Item) bool { return item.Kind == "Rollout" && item.Name == page.Rollout.Name })
	}
	page.Actions = s.requiredActions(actions, overviewEntries, 2)
}

// upgradeOf returns the upgrade of a cluster that a rollout lists.
func (s *hubView) upgradeOf(ro *show.Rollout, path string) *fleetv1.ClusterUpgrade {
	return policy.First(s.UpgradesOf(ro.Namespace, path), func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Rollout.Name == ro.Name })
}

// stepsForCluster returns the optional steps for a cluster that has not finished. Those for a problem are part of it.
func (s *hubView) stepsForCluster(c *cluster) []advice.Step {
	switch freeze := (advice.Step{Verb: "freeze", Flags: []string{"--cluster=" + c.Name}}); {
	case c.Stage() == stageAction:
		return s.accepted(c.Namespace, freeze)
	case c.Stage().IsPlanned():
		return s.accepted(c.Namespace, advice.Step{Verb: "skip", Args: []string{c.Rollout.Name}, Clusters: []string{c.Name}}, freeze)
	}
	return nil
}

// rollbackSteps offers the rollback of a cluster, if the hub would accept that.
func (s *hubView) rollbackSteps(c *cluster) []advice.Step {
	if c.Rollout == nil || s.simulated != nil {
		return nil
	}
	p := s.Policy(c.Namespace, c.Rollout.Policy)
	if p == nil {
		return nil
	}
	if _, refusal := s.Series(p).RequestedRollback(c.Name); refusal != "" {
		return nil
	}
	return []advice.Step{{Verb: "rollback", Clusters: []string{c.Name}, Namespace: c.Namespace}}
}

// addNextUpgrade replaces the stored prediction of a cluster that has not started. It returns what preflight would find for it.
func (s *hubView) addNextUpgrade(page *clusterView) findings.List {
	if s.simulated != nil {
		return nil
	}
	u, now := page.Next(), s.status.Time
	page.NextUpgrade = show.NextUpgradeOf(s.State, u, now)
	if u == nil || u.Started {
		return nil
	}
	page.Outlook = u.Describe(now)
	page.Window = windowOf(u, now)
	page.Predicted = nil
	return findings.Find(findings.Input{State: s.State, Now: now, Upgrades: []next.Planned{u.Planned}}, findings.Preflight)
}

// addStart adds when an upgrade is expected, and its start conditions.
func (s *hubView) addStart(page *clusterView, cu *fleetv1.ClusterUpgrade, runs []*fleetv1.CheckRun) {
	if !page.Report.Stage.IsPlanned() {
		return
	}
	if !page.Rollout.IsOver() {
		page.Predicted = cu.Spec.Predicted
	}
	if s.simulated != nil {
		page.Conditions = policy.Explain(s.simulated[page.Rollout.Name], cu.Name, s.status.Time)
		return
	}
	withRuns := s.WhatIf(s.Snapshot)
	withRuns.CheckRuns = runs
	page.Conditions = policy.Explain(withRuns.Fleet(page.Rollout.Object), cu.Name, s.status.Time)
}

// manualChecks returns the latest run of each check that a user has run in a cluster.
func manualChecks(wc *fleetv1.WorkloadCluster, runs []*fleetv1.CheckRun) []*fleetv1.CheckRun {
	manual := slices.DeleteFunc(slices.Clone(runs), func(run *fleetv1.CheckRun) bool {
		return run.Spec.At != fleetv1.Manual || run.Spec.WorkloadCluster != wc.Name || run.Status.ObservedAt == nil
	})
	slices.SortFunc(manual, func(a, b *fleetv1.CheckRun) int {
		return cmp.Or(cmp.Compare(checkName(a), checkName(b)), b.Status.ObservedAt.Compare(a.Status.ObservedAt.Time))
	})
	return slices.CompactFunc(manual, func(a, b *fleetv1.CheckRun) bool { return checkName(a) == checkName(b) })
}

func checkName(run *fleetv1.CheckRun) string { return cmp.Or(run.Spec.Check, string(run.Spec.Builtin)) }

// findings returns the obstacles to an upgrade, with blocking findings first.
func (page *clusterView) findings(known findings.List, hubFlags string) (all []finding) {
	for _, run := range page.Checks {
		for _, f := range run.Status.Findings {
			all = append(all, finding{f, checkName(run)})
		}
	}
	add := func(is bool, f fleetv1.Finding) {
		if f.Object = cmp.Or(f.Object, "Cluster "+page.Base()); is {
			all = append(all, finding{f, "Inventory"})
		}
	}
	s := &page.Object.Status
	add(s.Unsupported != "", fleetv1.Finding{Problem: "it cannot be upgraded: " + s.Unsupported})
	add(page.Report.Paused, fleetv1.Finding{Problem: "it is paused", Fix: "set spec.paused to false"})
	add(s.Hold != "", fleetv1.Finding{Problem: "its owner holds upgrades: " + s.Hold, Fix: "remove the annotation " + fleetv1.HoldAnnotation})
	undone := findings.UndoneByDeclarer(page.Object)
	add(undone != "" && page.Repository == "", fleetv1.Finding{Problem: undone, Warning: true})
	for _, f := range known {
		add(f.Severity != findings.Note, f.AsResult(hubFlags))
	}
	slices.SortStableFunc(all, func(a, b finding) int { return policy.CompareBools(a.Warning, b.Warning) })
	return all
}
