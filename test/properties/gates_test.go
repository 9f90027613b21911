// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// This file draws the approvals, the limits and the staging of a randomFleet.

const (
	// In a staged fleet, patchPolicy is that of staging, and productionPolicy follows it.
	productionPolicy, productionCanary = "second", "eu-2"
	tierLabel                          = "tier"
)

// approvers give the approvals that status requests.
type approvers struct {
	// delay is how long they take to notice a request; zero if the fleet has no approvals.
	delay time.Duration
	// notified means that the delay has started, and due that it has passed.
	notified, due bool
}

// drawGates draws what concerns all policies.
func (f *randomFleet) drawGates() {
	f.staged = f.oneIn(3, "staging and production")
	if !f.shortest && f.oneIn(3, "approvals") {
		f.approvers.delay = oneOf(f, "approvers take", 30*time.Second, 30*time.Second, 2*time.Minute, 15*time.Minute, 2*time.Hour)
	}
	virtual.Edit(f.Env, mgmt, func(mc *fleetv1.ManagementCluster) {
		if limit := oneOf[int32](f, "maxConcurrentClusters", 0, 0, 1, 2); limit > 0 {
			mc.Spec.MaxConcurrentClusters = &limit
		}
		if f.approvers.delay > 0 && f.oneIn(6, "minApprovals") {
			mc.Spec.MinApprovals = 1
		}
	})
}

// addTier labels a cluster with the name of its patch policy.
func (f *randomFleet) addTier(c *virtual.Cluster) {
	if !f.staged {
		return
	}
	tier := productionPolicy
	if c.Name == canaryName || c.Name != productionCanary && f.oneIn(3, "a second staging cluster") {
		tier = patchPolicy
	}
	f.tiers[c.Name] = tier
	c.Labels = labels.Merge(c.Labels, labels.Set{tierLabel: tier})
}

func (f *randomFleet) hasTier(policy string) bool {
	return f.staged && (policy == patchPolicy || policy == productionPolicy)
}

func (f *randomFleet) selects(policy, cluster string) bool {
	return !f.hasTier(policy) || f.tiers[cluster] == policy
}

func (f *randomFleet) drawProductionTarget() fleetv1.Target {
	t := f.drawFollowingTarget()
	t.Follow.After = patchPolicy
	if !f.shortest {
		t.Follow.MinAge = oneOf(f, "minAge", nil, nil, &metav1.Duration{Duration: 10 * time.Minute})
	}
	return t
}

// selectTier restricts a policy to its tier.
func (f *randomFleet) selectTier(p *fleetv1.RolloutPolicy) {
	if !f.hasTier(p.Name) {
		return
	}
	p.Spec.Clusters = fleetv1.ClusterSelection{Selector: &metav1.LabelSelector{MatchLabels: map[string]string{tierLabel: p.Name}}}
	if p.Name == productionPolicy {
		p.Spec.Canaries.Names = []string{"mgmt/shop/" + productionCanary}
	}
}

func (f *randomFleet) drawAfterTimeout(p *fleetv1.RolloutPolicy) {
	isProduction := f.staged && p.Name == productionPolicy
	if isProduction && len(p.Spec.Canaries.Names) > 0 && p.Spec.Recovery != fleetv1.RecoveryManual && f.oneIn(3, "afterTimeout") {
		p.Spec.Target.Follow.AfterTimeout = &metav1.Duration{Duration: time.Hour}
	}
}

func (f *randomFleet) drawLimits(p *fleetv1.RolloutPolicySpec) {
	switch oneOf(f, "limit", "none", "none", "one per management cluster", "two per management cluster", "one per region") {
	case "one per management cluster":
		p.Limits = []fleetv1.Limit{{Per: fleetv1.LimitPerManagementCluster, Max: 1}}
	case "two per management cluster":
		p.Limits = []fleetv1.Limit{{Per: fleetv1.LimitPerManagementCluster, Max: 2}}
	case "one per region":
		p.Limits = []fleetv1.Limit{{PerLabel: "region", Max: 1}}
	}
	if f.oneIn(4, "a reserved failure budget") {
		p.FailureBudget = fleetv1.BudgetReserved
	}
	if !f.replace && f.oneIn(3, "two machines at once") {
		p.Upgrade.MaxConcurrentMachines = new(int32(2))
	}
}

func (f *randomFleet) drawApprovals(p *fleetv1.RolloutPolicySpec) {
	if f.approvers.delay == 0 {
		return
	}
	gate := func(label string, counts ...int32) *fleetv1.ApprovalGate {
		if count := oneOf(f, label, counts...); count > 0 {
			return &fleetv1.ApprovalGate{Count: count}
		}
		return nil
	}
	p.Change = &fleetv1.Change{RequestedBy: "jane"}
	p.Waves[0].Approval = gate("approvals of the wave", 0, 1, 1, 2)
	if len(p.Canaries.Names) > 0 {
		p.Canaries.Approval = gate("approvals of the canary", 0, 0, 1, 2)
	}
}

// changeApproval raises, lowers or removes the approvals of a policy. The judge demands the highest count of each rollout.
func (f *randomFleet) changeApproval(policy string) {
	virtual.Edit(f.Env, policy, func(p *fleetv1.RolloutPolicy) { f.drawApprovals(&p.Spec) })
}

// notifyApprovers lets them read the status after their delay.
func (f *randomFleet) notifyApprovers() {
	if a := &f.approvers; a.delay > 0 && !a.notified {
		a.notified = true
		f.After(a.delay, func() { a.due = true })
	}
}

// Run is that of the Env, with approvers.
func (f *randomFleet) Run(d time.Duration) { f.RunUntil(d, func() bool { return false }) }

// RunUntil is that of the Env, with approvers. They cannot act in a timer, since a command lets time pass.
func (f *randomFleet) RunUntil(limit time.Duration, done func() bool) bool {
	until := f.Clock.Now().Add(limit)
	for f.Env.RunUntil(max(until.Sub(f.Clock.Now()), 0), func() bool { return done() || f.approvers.due }) {
		if done() {
			return true
		}
		f.approvers = approvers{delay: f.approvers.delay}
		if f.Hub != nil {
			f.approve()
		}
	}
	return false
}

// approve gives one approval wherever status requests some, each as another user.
func (f *randomFleet) approve() {
	defer func(operator string) { f.User = operator }(f.User)
	for _, item := range f.required() {
		if i := slices.IndexFunc(item.Steps, approves); i >= 0 {
			f.User = fmt.Sprint("reviewer-", f.commands)
			f.runCommand(item.Steps[i].Command("", ""))
			f.notifyApprovers()
		}
	}
}

func approves(step advice.Step) bool { return step.Verb == "approve" && isAction(step) }
