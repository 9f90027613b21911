// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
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
	notes := slices.Concat(s.notes, s.omissions(), s.unusedFreezes(fromFiles), s.unused(fromFiles))
	for _, c := range s.objects.Catalogs {
		if s.chosen().Spec.Target.Follow != nil && c.Spec.Source != "" && len(c.Status.Versions) == 0 && len(s.in.Events) == 0 {
			notes = append(notes, "VersionCatalog "+c.Name+": its source is not read here; use the catalog of the hub, or list releases in spec.versions")
		}
	}
	return notes
}

func (s *Series) unusedFreezes(fromFiles *model.Snapshot) (notes []string) {
	p := s.chosen()
	for _, f := range fromFiles.Freezes {
		covers := func(used policy.Freeze) bool {
			return slices.Contains([]string{f.Name, f.Namespace + "/" + f.Name}, used.Name) && (used.All || len(used.Clusters) > 0)
		}
		switch named := f.Spec.Scope.Policies; {
		case !slices.Contains([]string{"", p.Namespace, s.state.HubNamespace}, f.Namespace):
			notes = append(notes, s.inOtherNamespace("Freeze", f))
		case slices.ContainsFunc(s.steps, func(step *seriesStep) bool { return slices.ContainsFunc(step.Fleet.Freezes, covers) }):
		case len(named) > 0 && !slices.ContainsFunc(named, func(name string) bool { return name == p.Name || slices.Contains(p.Spec.PatchedBy, name) }):
			notes = append(notes, fmt.Sprintf("Freeze %s does not apply: spec.scope.policies has %s, and the policy is named %s", f.Name, policy.JoinNames(named), p.Name))
		case len(s.steps) > 0:
			notes = append(notes, "Freeze "+f.Name+" does not apply: spec.scope matches no cluster of the plan")
		}
	}
	return notes
}

func (s *Series) unused(fromFiles *model.Snapshot) (notes []string) {
	namespace := s.chosen().Namespace
	for _, c := range fromFiles.Calendars {
		if c.Namespace != "" && c.Namespace != namespace {
			notes = append(notes, s.inOtherNamespace("MaintenanceCalendar", c))
		}
	}
	if others := len(fromFiles.WorkloadClusters) - len(fromFiles.In(namespace).WorkloadClusters); others > 0 {
		notes = append(notes, fmt.Sprintf("the policy in namespace %s cannot select the WorkloadClusters of other namespaces (%d)", namespace, others))
	}
	if len(fromFiles.Approvals) > 0 && !slices.ContainsFunc(s.steps, func(step *seriesStep) bool { return step.continued }) {
		notes = append(notes, "Approvals in files have no effect: plan assumes all approvals, and simulate takes --approve or events")
	}
	for _, repo := range fromFiles.Repositories {
		if repo.Namespace != "" && repo.Namespace != namespace {
			notes = append(notes, s.inOtherNamespace("ClusterRepository", repo))
		} else if !findings.MatchesAny(repo, s.state.WorkloadClusters) {
			notes = append(notes, "ClusterRepository "+repo.Name+" does not apply: spec.clusters matches no cluster")
		}
	}
	return notes
}

func (s *Series) inOtherNamespace(kind string, o metav1.Object) string {
	return fmt.Sprintf("%s %s does not apply: it is in namespace %s, and the policy is in %s", kind, o.GetName(), o.GetNamespace(), s.chosen().Namespace)
}
