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
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// clusterView is the page of one workload cluster.
type clusterView struct {
	*cluster

	// Replacing means that its machines are being upgraded, which is no ill health.
	Replacing bool
	// Fault explains the health. It is empty for a healthy cluster, and beside an incident, which has it too.
	Fault    string
	Incident *advice.Why
	// Pending is the next patch that its policy has yet to start.
	Pending *nextVersion
	// Actions are the required actions that concern the cluster, without the one in Problem. RequiresAction counts that too.
	Actions        []requiredAction
	RequiresAction bool
	Labels         map[string]string
	Commands       []advice.Step
	// Repository, Branch and Commit are empty unless Git declares the cluster.
	Repository, Branch, Commit string
	// Declarer is the client that declares its version, if there is one.
	Declarer string
	// Problem is nil unless it has failed or requires action.
	Problem   *problem
	Predicted *fleetv1.Prediction
	// NextUpgrade is nil in a simulation, and if no policy has a release for the cluster. Outlook describes it until it starts.
	NextUpgrade *show.NextUpgrade
	Outlook     string
	// Conditions are the start conditions. They are empty once the upgrade has started.
	Conditions []policy.Condition
	// Page has the machines that are shown.
	Page   []status.Machine
	Pager  pager
	Checks []*fleetv1.CheckRun
	// Findings come from Checks and from the inventory. Preflight is the command that looks for more.
	Findings  truncatedList[finding]
	Preflight string
	History   truncatedList[pastUpgrade]
	Events    truncatedList[string]
	Unread    unread
}

// finding is an obstacle to an upgrade, and the check that has found it.
type finding struct {
	fleetv1.Finding
	Source string
}

func (b *board) clusterPage(r *http.Request, s *hubView) (string, any, error) {
	ctx, namespace := r.Context(), r.PathValue("namespace")
	path := strings.Join([]string{r.PathValue("member"), r.PathValue("in"), r.PathValue("name")}, "/")
	c := s.findCluster(namespace, path)
	if c == nil {
		return b.deletedClusterPage(ctx, s, namespace, path)
	}
	preflight := advice.Step{Verb: "preflight", Args: []string{"--cluster", path}, Namespace: namespace}
	page := clusterView{cluster: c, Labels: c.labels(), Preflight: preflight.Command("", b.HubFlags), Unread: s.ReadErrors()}
	page.Commands = append(s.stepsForCluster(c), s.rollbackSteps(c)...)
	if c.Progress == progressFailed || c.Progress == progressAction {
		page.Problem = &s.problemsOf([]*cluster{c}).List[0]
	}
	if c.Status != nil {
		s.addStatus(&page)
	}
	runs, err := kube.List[fleetv1.CheckRun](ctx, s.hub, client.InNamespace(namespace))
	page.Unread.add(err)
	if c.Object != nil {
		page.Repository = findings.Locate(s.State, c.Object)
		page.Declarer = findings.DescribeDeclarer(c.Object)
	}
	current := s.upgradeOf(c)
	if current != nil {
		page.Branch = findings.DescribeProposal(current)
		page.Commit = findings.DescribeCommit(current)
		b.addStart(s, &page, current, runs)
	}
	known := b.addNextUpgrade(s, &page)
	page.Checks = s.checksOf(c, current, runs)
	page.Findings = first(page.findings(known, b.HubFlags), pageSize)
	page.addHistory(ctx, b.Options, s, runs)
	page.Page, page.Pager, err = paged(r, sortedMachines(c.Report), 2*pageSize)
	return path, page, err
}

func (s *hubView) addStatus(page *clusterView) {
	own := page.Status
	page.Replacing = own.Progress.Activity == status.Upgrading && page.State != status.StateUnknown && own.Health != status.Broken
	if own.Incident != nil {
		page.Incident = own.Incident.Why
	}
	showsFault := own.Incident != nil && own.Incident.Broken
	if own.Fault != nil && !showsFault {
		page.Fault = own.Fault.Message
	}
	if patch := own.Progress.NextPatch(); patch != nil {
		page.Pending = &nextVersion{PolicyStep: show.WithEarliestStart(patch.PolicyStep), Policy: patch.Policy.Name, NextImage: s.imageOf(patch.Policy, patch.Next)}
	}
	actions := own.Actions()
	page.RequiresAction = len(actions) > 0
	isOfProblem := func(item advice.Item) bool {
		return page.Problem != nil && item.Kind == "Rollout" && item.Name == page.Rollout.Name
	}
	page.Actions = s.requiredActions(first(slices.DeleteFunc(actions, isOfProblem), overviewEntries).List, 2)
}

// sortedMachines returns the machines by node group, and then with machine-2 before machine-10.
func sortedMachines(c *status.RolloutCluster) []status.Machine {
	group := map[string]int{}
	for i, o := range c.Groups {
		group[o.Name] = i
	}
	return slices.SortedFunc(slices.Values(c.Machines), func(a, b status.Machine) int {
		return cmp.Or(group[a.Group]-group[b.Group], compareNames(a.Name, b.Name))
	})
}

// findCluster also finds a deleted cluster that a rollout still lists. It returns nil if there is none.
func (s *hubView) findCluster(namespace, path string) *cluster {
	if c := s.fleet().byKey[clusterKey{namespace, path}]; c != nil && c.Report != nil {
		return c
	}
	for i := range s.report.Rollouts {
		for _, c := range s.fleet().in(&s.report.Rollouts[i]) {
			if c.Namespace == namespace && c.Path == path {
				return c
			}
		}
	}
	return nil
}

// upgradeOf returns nil for a cluster that is in no rollout.
func (s *hubView) upgradeOf(c *cluster) *fleetv1.ClusterUpgrade {
	for _, cu := range s.UpgradesOf(c.Namespace, c.Path) {
		if cu.Spec.Rollout.Name == rolloutName(c) {
			return cu
		}
	}
	return nil
}

// stepsForCluster returns the optional steps for a cluster that has not finished. Those for a problem are part of it.
func (s *hubView) stepsForCluster(c *cluster) []advice.Step {
	switch freeze := (advice.Step{Verb: "freeze", Flags: []string{"--cluster=" + c.Path}}); {
	case c.Progress == progressAction:
		return s.accepted(c.Namespace, freeze)
	case c.Progress.planned():
		return s.accepted(c.Namespace, advice.Step{Verb: "skip", Args: []string{c.Rollout.Name}, Clusters: []string{c.Path}}, freeze)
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
	if _, refusal := s.Series(p).RequestedRollback(c.Path); refusal != "" {
		return nil
	}
	return []advice.Step{{Verb: "rollback", Clusters: []string{c.Path}, Namespace: c.Namespace}}
}

// addNextUpgrade replaces the stored prediction of a cluster that has not started. It returns what preflight would find for it.
func (b *board) addNextUpgrade(s *hubView, page *clusterView) findings.List {
	if s.simulated != nil || page.Status == nil {
		return nil
	}
	planned := page.Status.Next()
	u := show.NextUpgradeOf(s.State, planned, b.Now())
	page.NextUpgrade = u
	if u == nil || u.Started {
		return nil
	}
	page.Outlook = u.Describe(b.Now())
	page.Predicted = nil
	if !u.Expected.IsZero() {
		page.Predicted = &fleetv1.Prediction{StartAt: fleetv1.WholeSeconds(u.Expected)}
	}
	return findings.Find(findings.Input{State: s.State, Now: b.Now(), Upgrades: []next.Planned{planned.Planned}}, findings.Preflight)
}

// addStart adds when an upgrade is expected, and its start conditions.
func (b *board) addStart(s *hubView, page *clusterView, cu *fleetv1.ClusterUpgrade, runs []*fleetv1.CheckRun) {
	phase := policy.ClusterPhase(page.Report.Phase)
	if page.Rollout.EndedAt != nil || phase.Ended() && phase != policy.Deferred {
		return
	}
	if !page.Rollout.IsOver() {
		page.Predicted = cu.Spec.Predicted
	}
	if s.simulated != nil {
		page.Conditions = policy.Explain(s.simulated[page.Rollout.Name], cu.Name, b.Now())
		return
	}
	withRuns := s.WhatIf(s.Snapshot)
	withRuns.CheckRuns = runs
	page.Conditions = policy.Explain(withRuns.Fleet(s.Rollout(cu.Namespace, page.Rollout.Name)), cu.Name, b.Now())
}

// checksOf returns the latest run of each check of a cluster's upgrade, which may be nil, and then of each check that a user has run.
func (s *hubView) checksOf(c *cluster, cu *fleetv1.ClusterUpgrade, runs []*fleetv1.CheckRun) (checks []*fleetv1.CheckRun) {
	if cu != nil {
		checks = model.Latest(s.Rollout(c.Namespace, c.Rollout.Name).Status.Checks, runs, cu)
	}
	manual := slices.DeleteFunc(slices.Clone(runs), func(run *fleetv1.CheckRun) bool {
		return c.Object == nil || run.Spec.At != fleetv1.Manual || run.Spec.WorkloadCluster != c.Object.Name || run.Status.ObservedAt == nil
	})
	slices.SortFunc(manual, func(a, b *fleetv1.CheckRun) int {
		return cmp.Or(cmp.Compare(checkName(a), checkName(b)), b.Status.ObservedAt.Compare(a.Status.ObservedAt.Time))
	})
	return append(checks, slices.CompactFunc(manual, func(a, b *fleetv1.CheckRun) bool { return checkName(a) == checkName(b) })...)
}

func checkName(run *fleetv1.CheckRun) string { return cmp.Or(run.Spec.Check, string(run.Spec.Builtin)) }

// findings returns the obstacles to an upgrade, with blocking findings first.
func (page *clusterView) findings(known findings.List, hubFlags string) (all []finding) {
	c := page.cluster
	for _, run := range page.Checks {
		for _, f := range run.Status.Findings {
			all = append(all, finding{f, checkName(run)})
		}
	}
	add := func(is bool, f fleetv1.Finding) {
		if f.Object = cmp.Or(f.Object, "Cluster "+c.Name()); is {
			all = append(all, finding{f, "Inventory"})
		}
	}
	if c.Object != nil {
		s := &c.Object.Status
		add(s.Unsupported != "", fleetv1.Finding{Problem: "it cannot be upgraded: " + s.Unsupported})
		add(c.Report.Paused, fleetv1.Finding{Problem: "it is paused", Fix: "set spec.paused to false"})
		add(s.Hold != "", fleetv1.Finding{Problem: "its owner holds upgrades: " + s.Hold, Fix: "remove the annotation " + fleetv1.HoldAnnotation})
		undone := findings.UndoneByDeclarer(c.Object)
		add(undone != "" && page.Repository == "", fleetv1.Finding{Problem: undone, Warning: true})
	}
	for _, f := range known {
		add(f.Severity != findings.Note, f.AsResult(hubFlags))
	}
	slices.SortStableFunc(all, func(a, b finding) int { return policy.CompareBools(a.Warning, b.Warning) })
	return all
}
