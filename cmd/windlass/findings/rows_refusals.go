// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/obstacle"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/text"
	"github.com/windlass-dev/windlass/policy/version"
)

// The code in rows*.go has the questions that the table asks. This file has those about what keeps the hub from starting a cluster.

// AddOns and fixedKubelet are rules of the hub's own table.
const (
	AddOns       Rule = "AddOns"
	fixedKubelet Rule = "FixedKubelet"
)

// obstacleCommands names the commands that show an obstacle, for each rule that only some of them show.
var obstacleCommands = map[Rule]Command{
	"UpgradedByCloud":     Plan | Preflight | Draft,
	AddOns:                Plan | Preflight,
	"K0sRestartsInPlace":  Plan | Preflight | Doctor,
	"UncheckedFlags":      Preflight,
	"NotFullyChecked":     Preflight,
	"V1beta1Contract":     Doctor,
	"MachinePoolReached":  beforehand | Connect,
	"ExcludedPoolReached": beforehand | Connect,
}

// obstacleRows returns a row for each rule of the hub's own table.
func obstacleRows() (all []Row) {
	for _, r := range obstacle.Rules() {
		row := Row{Rule: Rule(r.Name), Severity: Severity(r.Severity.String()), In: beforehand, Summary: r.Summary}
		row.find = func(in *Input) List { return in.findObstacles()[row.Rule] }
		if row.Severity == Note { // A draft has enough to say.
			row.In &^= Draft
		}
		row.In = cmp.Or(obstacleCommands[row.Rule], row.In)
		all = append(all, row)
	}
	return all
}

// findObstacles evaluates that table once for each upgrade that has not started.
func (in *Input) findObstacles() map[Rule]List {
	if in.obstacles != nil {
		return in.obstacles
	}
	in.obstacles = map[Rule]List{}
	for _, u := range in.Upgrades {
		for _, o := range obstaclesOf(u, in.registrationOf(u.Cluster), in.Committed[u.Cluster.Name], in.Now) {
			f := ofObstacle(u.Cluster, o)
			if f.Severity == Refusal {
				f.Message = waits(u, o.Reason, f.Message)
			}
			in.obstacles[f.Rule] = append(in.obstacles[f.Rule], f)
		}
	}
	return in.obstacles
}

// obstaclesOf returns what the hub's table has for an upgrade that has yet to start.
func obstaclesOf(p next.Planned, mc *fleetv1.ManagementCluster, c Committed, now time.Time) []obstacle.Finding {
	// Without a plan for the cluster, its method and its image are unknown.
	isOmitted := p.Upgrade != nil && p.Upgrade.Spec.Ineligible != nil && p.Assumed == ""
	if p.Started || isOmitted {
		return nil
	}
	u := model.UpgradeOf(p.Cluster, mc, p.Upgrade, now)
	u.Start = p.Start
	u.Edits = commit.Reach(c.Edits)
	u.SkipsImageNames = len(p.MissingValues) > 0
	if p.Assumed != "" {
		u.Target = p.Assumed
		u.InPlace = !p.Traits().WritesVersion
	}
	bypassed := p.Upgrade != nil && model.Bypasses(p.Upgrade, fleetv1.BypassObstacles, now)
	return slices.DeleteFunc(u.Findings(), func(f obstacle.Finding) bool {
		isSettled := Rule(f.Rule) == fixedKubelet && c.settlesKubelets(p.Cluster)
		isBypassed := bypassed && f.Reason == policy.ReasonKnownObstacle
		return isSettled || isBypassed
	})
}

func ofObstacle(wc *fleetv1.WorkloadCluster, o obstacle.Finding) Finding {
	return Finding{Rule: Rule(o.Rule), Severity: Severity(o.Severity.String()), Object: wc.Path(), Message: o.String(), Obstacle: o}
}

// waits returns the message of a refusal, with the reason that the hub is going to report.
func waits(u next.Planned, reason, cause string) string {
	return withRelease(u) + "the upgrade waits (" + policy.Phrase(reason) + "), because " + cause
}

// withRelease introduces a refusal that no rollout has met yet.
func withRelease(u next.Planned) string {
	if u.Assumed == "" || u.Policy.Spec.Target.Follow == nil {
		return ""
	}
	return "with the next release of policy " + u.Policy.Name + ", "
}

// refusalFix returns the fix for a reason of IsRefused. A plan stores only the reason and the message.
func refusalFix(reason string) string {
	switch reason {
	case policy.ReasonSkewTooWide:
		return "upgrade it in the order that the problem names, with one rollout for each step"
	case policy.ReasonSingleControlPlane:
		return "scale its control plane to three machines, or accept its downtime"
	case policy.ReasonManagedTopology:
		return "upgrade it with target.clusterAPI, or set upgrade.managedTopology: Allow"
	case policy.ReasonDrainNotPermitted:
		return "register its management cluster with --drain, or set upgrade.noDrain: true"
	case policy.ReasonFailedBefore:
		return "publish a correction, or restart the rollout"
	case policy.ReasonVersionPinned:
		return "remove the field that pins the version"
	case policy.ReasonTemplatesDiffer:
		return "put ${pool} into the name of the workers' template, or set mergePools"
	case policy.ReasonVariableRefused:
		return "correct the variables or the images in target.clusterAPI of the policy"
	case policy.ReasonValueInvalid:
		return "correct the value in the VersionCatalog"
	}
	return ""
}

func ineligible(in *Input) (all List) {
	for _, u := range in.Upgrades {
		if !IsRefused(u.Upgrade) {
			continue
		}
		why := u.Upgrade.Spec.Ineligible
		cause := text.WithoutSubject(why.Message, u.Cluster.Path())
		f := Finding{Object: u.Cluster.Path(), Message: withRelease(u) + "the plan omits it (" + policy.Phrase(why.Reason) + "): " + cause}
		f.Obstacle.Finding = fleetv1.Finding{Object: "Cluster/" + u.Cluster.Spec.Cluster.Name, Problem: "is refused: " + cause, Fix: refusalFix(why.Reason)}
		all = append(all, f)
	}
	return all
}

// IsRefused reports whether a plan omits a cluster until a user changes something, and not because the target is not meant for it.
func IsRefused(cu *fleetv1.ClusterUpgrade) bool {
	if cu == nil || cu.Spec.Ineligible == nil {
		return false
	}
	reason := cu.Spec.Ineligible.Reason
	return reason == string(version.SkewTooWide) || policy.LookupReason(reason).Ends == policy.ByAction
}

// Wait returns why the hub would not start a planned upgrade: the first reason, and all causes. The reason is empty if it would.
func Wait(u next.Planned, mc *fleetv1.ManagementCluster, c Committed, now time.Time) policy.Waiting {
	var reasons, causes []string
	for _, f := range obstaclesOf(u, mc, c, now) {
		if f.Severity == obstacle.Refusal {
			reasons, causes = append(reasons, f.Reason), append(causes, f.String())
		}
	}
	if err := checkVariableTypes(u); err != nil {
		reasons, causes = append(reasons, policy.ReasonVersionRefused), append(causes, err.Error())
	}
	return policy.Waiting{Reason: cmp.Or(reasons...), Message: strings.Join(causes, "; ")}
}

func checkVariableTypes(u next.Planned) error {
	changes, _ := u.Upgrade.Spec.ClusterAPI.VariableChanges(u.Cluster.Status.Variables) // The planner reports the error.
	return model.CheckVariableTypes(u.Cluster, changes)
}

func wrongVariableType(_ *Input, u next.Planned) string {
	if err := checkVariableTypes(u); err != nil && !u.Started {
		return waits(u, policy.ReasonVersionRefused, err.Error())
	}
	return ""
}

func drainNotPermitted(in *Input, u next.Planned) List {
	mc := in.registrationOf(u.Cluster)
	if mc.Status.Engine == nil || !model.LacksDrainPermission(u.Upgrade, mc) { // An inventory from files does not show the permissions.
		return nil
	}
	step := register(mc, "To allow that:", append([]string{"--drain"}, advice.NamespacesFlag(mc, in.WorkloadClusters)...)...)
	return withSteps(u.Cluster.Path(), "the upgrade waits, because "+cluster.DrainNotPermitted, step)
}

func register(mc *fleetv1.ManagementCluster, when string, flags ...string) advice.Step {
	return advice.Step{When: when, Verb: "register", Args: []string{mc.Name}, Namespace: mc.Namespace, Flags: append([]string{"--member-context=…"}, flags...)}
}

func withoutCalendar(in *Input, p *fleetv1.RolloutPolicy) (all List) {
	s := in.Series(p)
	for _, wc := range s.WithoutCalendar() {
		cause := model.WhyNoCalendar(p, s.Calendars) + ". Correct its labels, or add a calendar for it"
		all = append(all, about(wc.Path(), waits(next.Planned{}, policy.ReasonNoCalendar, cause))...)
	}
	return all
}

func unusableChecks(in *Input, p *fleetv1.RolloutPolicy) (all List) {
	checks := model.ByName(in.In(p.Namespace).Checks)
	for _, rule := range p.Spec.Checks {
		found := about("Check "+rule.Name, "Check "+rule.Name+" does not exist, so the rollout would wait for it")
		if c := checks[rule.Name]; c != nil {
			found = checkProblems(c)
		} else if in.Lacks(model.KindCheck) {
			continue
		}
		for _, f := range found {
			if rule.At != fleetv1.BeforeWave && rule.At != fleetv1.BeforeCluster { // The hub starts a cluster, and waits then.
				f.Severity = Warning
			}
			all = append(all, f)
		}
	}
	return all
}

func invalidChecks(in *Input, policies []*fleetv1.RolloutPolicy) (all List) {
	for _, c := range in.In(policies[0].Namespace).Checks {
		isNamed := func(p *fleetv1.RolloutPolicy) bool {
			return slices.ContainsFunc(p.Spec.Checks, func(rule fleetv1.PolicyCheck) bool { return rule.Name == c.Name })
		}
		if !slices.ContainsFunc(policies, isNamed) {
			all = append(all, checkProblems(c)...)
		}
	}
	return all
}

func checkProblems(c *fleetv1.Check) (all List) {
	for _, problem := range check.Problems(&c.Spec) {
		all = append(all, about("Check "+c.Name, "Check "+c.Name+" is invalid, so it cannot pass: "+problem)...)
	}
	return all
}

// checkNotPermitted also covers the checks of single waves, whose clusters only a plan knows.
func checkNotPermitted(in *Input, u next.Planned) (all List) {
	for _, rule := range u.Policy.Spec.Checks {
		mc, c := in.registrationOf(u.Cluster), model.ByName(in.Checks)[rule.Name]
		if c == nil || !rule.Gates(u.Upgrade) || input.IsOffline(mc) || mc.Spec.WorkloadAccess.Allows(c.Spec.NeedsAccess()) {
			continue
		}
		flags := append([]string{"--workload-access=" + string(c.Spec.NeedsAccess())}, advice.NamespacesFlag(mc, in.WorkloadClusters)...)
		message := "the upgrade waits, because Check " + rule.Name + " cannot run there without workload access"
		all = append(all, withSteps(u.Cluster.Path(), message, register(mc, "To allow that:", flags...))...)
	}
	return all
}

// missingAccess also covers releases that are not published yet. Its command includes the needs of all policies of the namespace,
// because its flags replace those of an earlier one.
func missingAccess(in *Input, policies []*fleetv1.RolloutPolicy) (all List) {
	lacking, steps := map[string]string{}, map[string][]advice.Step{}
	for _, step := range advice.MissingAccess(in.withOnly(policies)) {
		lacking[step.Args[0]] = step.When
	}
	for _, step := range advice.MissingAccess(in.In(policies[0].Namespace)) {
		if step.When = "To allow these upgrades:"; lacking[step.Args[0]] != "" {
			steps[step.Args[0]] = []advice.Step{step}
		}
	}
	for _, u := range in.Upgrades {
		if u.Upgrade == nil || u.Upgrade.Spec.Ineligible != nil && u.Assumed == "" {
			continue
		}
		mc := in.registrationOf(u.Cluster)
		if why := cmp.Or(lacking[mc.Name], mc.WhyReadOnly(u.Upgrade.Spec.ClusterAPI)); why != "" && !input.IsOffline(mc) {
			all = append(all, withSteps("management cluster "+mc.Name, "the hub is not yet allowed to upgrade its clusters: "+why, steps[mc.Name]...)...)
		}
	}
	return all
}

// withOnly returns the namespace of some policies without the others.
func (in *Input) withOnly(policies []*fleetv1.RolloutPolicy) model.Snapshot {
	s := in.In(policies[0].Namespace)
	s.Policies = policies
	return s
}

// unknownNames also works for a policy from a file, which lacks the history of its names.
func unknownNames(in *Input, p *fleetv1.RolloutPolicy) List {
	s := in.Series(p)
	unmatched := outcome.UnmatchedNames(s)
	if len(unmatched.Never) == 0 {
		return nil
	}
	f, effect := Finding{Object: in.name("policy", p)}, "plans no rollout"
	isOpen := func(ro *fleetv1.Rollout) bool { return ro.Status.Digest != "" && ro.Status.EndedAt == nil }
	switch {
	case !unmatched.Blocks:
		effect = "requires action"
		f.Severity = Warning
	case slices.ContainsFunc(s.OwnRollouts, isOpen):
		effect = "continues the current rollout, but plans no other"
	}
	f.Message = strings.Join(unmatched.Never, "; ") + ". If the name has never matched, the hub " + effect + " until you correct or remove it"
	return List{f}
}
