// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// checkInventory rejects clusters that a plan would silently omit, or that are too large to simulate.
func checkInventory(s model.Snapshot) error {
	members := model.ByName(s.ManagementClusters)
	for _, wc := range s.WorkloadClusters {
		if members[wc.Spec.ManagementCluster] == nil {
			return fmt.Errorf("cluster %s belongs to ManagementCluster %s, which is not in the inventory; add it with -f",
				wc.Path(), wc.Spec.ManagementCluster)
		}
		machines := 0
		for _, group := range model.NodeGroupsOf(wc, policy.ControlPlaneFirst) {
			counted := 0
			for _, v := range group.ByKubelet {
				counted += max(0, int(v.Count))
			}
			machines += max(counted, int(group.Replicas))
		}
		if machines > simulate.MaxMachines {
			return fmt.Errorf("cluster %s has %d machines, which exceeds the limit of %d per cluster", wc.Path(), machines, simulate.MaxMachines)
		}
	}
	return nil
}

// Notes describes the input and the limits of a finished simulation, including the objects of the files that had no effect.
func (s *Series) Notes(fromFiles *model.Snapshot) []string {
	notes := slices.Concat(s.notes, s.omissions(), unused(s.chosen(), s.steps, fromFiles, s.state.HubNamespace), s.unusedRepositories(fromFiles))
	for _, c := range s.objects.Catalogs {
		if s.chosen().Spec.Target.Follow != nil && c.Spec.Source != "" && len(c.Status.Versions) == 0 && len(s.in.Events) == 0 {
			notes = append(notes, "VersionCatalog "+c.Name+": its source is not read here; use the catalog of the hub, or list releases in spec.versions")
		}
	}
	return notes
}

func (s *Series) unusedRepositories(fromFiles *model.Snapshot) (notes []string) {
	for _, repo := range fromFiles.Repositories {
		if namespace := s.chosen().Namespace; repo.Namespace != "" && repo.Namespace != namespace {
			notes = append(notes, fmt.Sprintf("ClusterRepository %s does not apply: it is in namespace %s, and the policy is in %s", repo.Name, repo.Namespace, namespace))
		} else if !findings.MatchesAny(repo, s.state.WorkloadClusters) {
			notes = append(notes, "ClusterRepository "+repo.Name+" does not apply: spec.clusters matches no cluster")
		}
	}
	return notes
}

func unused(p *fleetv1.RolloutPolicy, steps []*seriesStep, objects *model.Snapshot, hubNamespace string) []string {
	var notes []string
	namespace := p.Namespace
	for _, f := range objects.Freezes {
		scope := f.Spec.Scope
		switch {
		case !slices.Contains([]string{"", namespace, hubNamespace}, f.Namespace):
			notes = append(notes, fmt.Sprintf("Freeze %s does not apply: it is in namespace %s, and the policy is in %s", f.Name, f.Namespace, namespace))
		case slices.ContainsFunc(steps, func(s *seriesStep) bool { return s.covered(f.Name, f.Namespace+"/"+f.Name) }):
		case len(scope.Policies) > 0 && !slices.ContainsFunc(scope.Policies, func(name string) bool { return name == p.Name || slices.Contains(p.Spec.PatchedBy, name) }):
			notes = append(notes, fmt.Sprintf("Freeze %s does not apply: spec.scope.policies has %s, and the policy is named %s",
				f.Name, policy.JoinNames(scope.Policies), p.Name))
		case len(steps) > 0:
			notes = append(notes, fmt.Sprintf("Freeze %s does not apply: spec.scope matches no cluster of the plan", f.Name))
		}
	}
	for _, c := range objects.Calendars {
		if c.Namespace != "" && c.Namespace != namespace {
			notes = append(notes, fmt.Sprintf("MaintenanceCalendar %s does not apply: it is in namespace %s, and the policy is in %s",
				c.Name, c.Namespace, namespace))
		}
	}
	if others := len(objects.WorkloadClusters) - len(objects.In(namespace).WorkloadClusters); others > 0 {
		notes = append(notes, fmt.Sprintf("the policy in namespace %s cannot select the WorkloadClusters of other namespaces (%d)", namespace, others))
	}
	if len(objects.Approvals) > 0 && !slices.ContainsFunc(steps, func(s *seriesStep) bool { return s.continued }) {
		notes = append(notes, "Approvals in files have no effect: plan assumes all approvals, and simulate takes --approve or events")
	}
	return notes
}

// covered reports whether a Freeze with one of the names covers a cluster of the plan.
func (r *Rollout) covered(names ...string) bool {
	return slices.ContainsFunc(r.Fleet.Freezes, func(f policy.Freeze) bool {
		return slices.Contains(names, f.Name) && (f.All || len(f.Clusters) > 0)
	})
}
