// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/cmd/windlass/forecast"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/next"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// A user runs a preflight for a policy whose next release is v1.35.6 with a new node image. If each selected cluster were checked against
// the version alone, the result would describe an upgrade that never happens: it would miss the image that the policy supplies, and
// include clusters that the rollout omits.
//
// This file therefore takes the upgrades from the forecast of the policy's rollouts. If there is none, or the user asks about another
// version, it derives the upgrade that the policy would plan, so that problems show before the release exists.

// UpgradesOf returns the last upgrade that a policy plans for each cluster, by name. If it has no release to install, those are the
// upgrades to the next patch. To replaces their version.
func (f Fleet) UpgradesOf(name, hubNamespace string) (map[string]Upgrade, error) {
	rollouts, err := forecast.Rollouts(f.objects, name, hubNamespace, f.now)
	if err != nil {
		return nil, err
	}
	p, upgrades := model.ByName(f.objects.Policies)[name], f.planned(rollouts)
	for _, wc := range f.objects.WorkloadClusters {
		planned, isPlanned := upgrades[wc.Name]
		follows := p.Spec.Target.Follow != nil && slices.Contains(f.policies[wc], p) && wc.Status.Unsupported == ""
		var u Upgrade
		switch {
		case !isPlanned && !follows:
			continue
		// The user asks about another version than the planned one. v1.35 names a planned v1.35.6 too.
		case f.To != "" && planned.Target != f.To && version.MinorOf(planned.Target) != f.To:
			u = f.upgradeBy(p, wc, f.To)
		// There is nothing to install today, so the check is for the patch that comes next.
		case len(rollouts) == 0:
			patch := findings.Upgrade(f.objects.Series(p), wc, f.now)
			u = Upgrade{Upgrade: patch, ineligible: whyIneligible(patch), Budgets: f.budgetsOf(p)}
		default:
			continue
		}
		u.NoDrain = u.InPlace && p.Spec.DrainOf(wc, version.LaterMinor(u.Target, model.StepMinor(wc))) == nil
		upgrades[wc.Name] = u
	}
	return upgrades, nil
}

func (f Fleet) planned(rollouts []*forecast.Rollout) map[string]Upgrade {
	clusters, upgrades := model.ByName(f.objects.WorkloadClusters), map[string]Upgrade{}
	for _, r := range rollouts {
		checks := r.Hub.RolloutChecks()
		for _, cu := range r.Hub.ClusterUpgrades {
			wc, omitted := clusters[cu.Spec.WorkloadCluster.Name], cu.Spec.Ineligible
			u := Upgrade{
				Upgrade: model.UpgradeOf(wc, f.members[wc.Spec.ManagementCluster], cu, f.now),
				NoDrain: model.NoDrain(cu), Budgets: budgetsCheck(checks, cu.Spec.Wave),
			}
			switch _, hasEarlier := upgrades[wc.Name]; {
			case cu.Spec.Recheck && len(r.Hub.Policy.Spec.PatchedBy) > 0: // It only soaks.
			case omitted == nil:
				upgrades[wc.Name] = u
			// The plan omits the cluster, but hiding it would hide the very problem that a preflight is to find.
			case needsFix(omitted.Reason) && !hasEarlier:
				u.Target = r.Hub.Rollout.Spec.Target.Version
				u.Groups = nil // Without a plan, the method and the image are unknown.
				u.ineligible = policy.Waiting{Reason: omitted.Reason, Message: omitted.Message}
				upgrades[wc.Name] = u
			}
		}
	}
	return upgrades
}

type planKey struct{ policy, version string }

// planOf returns the upgrades, by cluster, that a policy would plan for a release if it allowed minor upgrades. There are none if the
// version has no patch, or if no plan can be made yet.
func (f Fleet) planOf(s model.Series, to string) map[string]*fleetv1.ClusterUpgrade {
	key := planKey{s.Policy.Name, to}
	if f.plans[key] != nil || version.OnlyMinor(to) {
		return f.plans[key]
	}
	// A plan covers all clusters, so it is made once. The empty map also remembers that none could be made.
	f.plans[key] = map[string]*fleetv1.ClusterUpgrade{}
	target := s.Target(to)
	target.MinorUpgrade = fleetv1.MinorUpgradeAllow
	ro := next.Unstored(s.Policy, fleetv1.RolloutSpec{Target: target, Number: 1})
	fresh := s.Snapshot
	fresh.Policies = model.With(fresh.Policies, s.Policy)
	if h, err := next.Plan(fresh.Hub(ro), f.now); err == nil {
		for _, cu := range model.OwnUpgrades(h) {
			f.plans[key][cu.Spec.WorkloadCluster.Name] = cu
		}
	}
	return f.plans[key]
}

// needsFix reports whether a plan omits a cluster until a user changes something, and not because the target is not meant for it.
func needsFix(reason string) bool {
	return reason == string(version.SkewTooWide) || policy.LookupReason(reason).Ends == policy.ByAction
}

func (f Fleet) budgetsOf(p *fleetv1.RolloutPolicy) string {
	return budgetsCheck(model.NewChecks(nil, p.Spec.Checks, f.objects.Checks, nil), "")
}

// budgetsCheck returns the name of the first Check of a wave that exempts budgets, if there is one.
func budgetsCheck(checks model.Checks, wave string) string {
	for _, rule := range checks.Rules {
		if spec := checks.Specs[rule.Name]; spec != nil && len(spec.ExemptBudgets) > 0 && rule.AppliesTo(wave) {
			return rule.Name
		}
	}
	return ""
}
