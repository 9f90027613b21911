// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/cmd/windlass/input"
	"github.com/windlass-dev/windlass/cmd/windlass/term"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/check"
	"github.com/windlass-dev/windlass/policy"
)

// checkWarnings names the checks of the policy whose result would be unknown, and all invalid Checks of its namespace.
func (r *Rollout) checkWarnings() (warnings []string) {
	warnings = invalidChecks(r.Hub.Checks)
	specs, mayTry := r.Hub.RolloutChecks().Specs, r.needTrials()
	for _, rule := range r.Policy.Spec.Checks {
		spec, lacking := specs[rule.Name], map[string]bool{}
		if spec == nil {
			warnings = append(warnings, missingCheck(rule.Name))
			continue
		}
		needs := spec.NeedsAccess()
		for _, cu := range r.Hub.ClusterUpgrades {
			applies := rule.Gates(cu) || mayTry[policy.WithLookup(cu.Spec.Artifact, cu.Spec.Lookup)] && rule.AppliesTo(fleetv1.WaveCanaries)
			if name := cu.Spec.ManagementCluster; cu.Spec.Ineligible == nil && applies && !r.Hub.Members[name].Spec.WorkloadAccess.Allows(needs) {
				lacking[name] = true
			}
		}
		if len(lacking) > 0 {
			register := term.ForHub("windlass register", r.HubFlags) + " <name> -n " + r.Hub.Rollout.Namespace +
				" --member-context=… --workload-access=" + string(needs) + " --namespaces=…"
			warnings = append(warnings, fmt.Sprintf("Check %s cannot run in the clusters of %s, so those that need it do not start until you run %s",
				rule.Name, policy.JoinNames(slices.Sorted(maps.Keys(lacking))), register))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(warnings)))
}

// withoutWorkloadAccess returns the management clusters for which the hub would require action, because they allow upgrades, but not the
// default check. A user who has registered one with None has accepted that, and a read-only one gets the access together with upgrades.
func (r *Rollout) withoutWorkloadAccess() []string {
	if !slices.ContainsFunc(r.Hub.CheckRules(), func(rule fleetv1.PolicyCheck) bool { return rule.Default }) {
		return nil
	}
	lacking := map[string]bool{}
	for _, cu := range r.Hub.ClusterUpgrades {
		mc := r.Hub.Members[cu.Spec.ManagementCluster]
		if cu.Spec.Ineligible != nil || mc == nil || input.IsOffline(mc) {
			continue
		}
		if mc.Spec.Access == fleetv1.AccessUpgrade && mc.Spec.WorkloadAccess == "" {
			lacking[mc.Name] = true
		}
	}
	return slices.Sorted(maps.Keys(lacking))
}

func missingCheck(name string) string {
	return fmt.Sprintf("Check %s does not exist, so the rollout would wait for it", name)
}

// unusableChecks names the checks of the policies that cannot pass, although a simulation assumes that they do.
func (s *Series) unusableChecks() (problems []string) {
	checks := s.objects.Checks
	for _, p := range s.state.Policies {
		for _, rule := range p.Spec.Checks {
			if check := findByName(checks, rule.Name); check == nil {
				problems = append(problems, missingCheck(rule.Name))
			} else {
				problems = append(problems, invalidChecks([]*fleetv1.Check{check})...)
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(problems)))
}

func invalidChecks(checks []*fleetv1.Check) (warnings []string) {
	for _, c := range checks {
		for _, problem := range check.Problems(&c.Spec) {
			warnings = append(warnings, fmt.Sprintf("Check %s is invalid, so it cannot pass: %s", c.Name, problem))
		}
	}
	return warnings
}

func (p *printer) checks(rules []fleetv1.PolicyCheck) {
	var all []string
	for _, rule := range rules {
		text := rule.Name + " at " + string(rule.At)
		if len(rule.Waves) > 0 {
			text += " (" + strings.Join(rule.Waves, ", ") + ")"
		}
		all = append(all, text)
	}
	if len(all) > 0 {
		p.wrapped("  ", "    ", "Checks: "+strings.Join(all, "; ")+". The times assume that they pass at once.")
	}
}

func (p *printer) uncheckedWorkloads(members []string) {
	if len(members) > 0 {
		p.wrapped("  ", "    ", "Warning: the hub has no workload access in "+policy.JoinNames(members)+", so it checks only nodes there. "+
			"Register with --workload-access Read, or accept that with None.")
	}
}
