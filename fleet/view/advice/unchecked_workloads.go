// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// The default check stops no upgrade of a cluster that the hub cannot read, so a release that breaks its workloads would go unnoticed.
// That requires action until the registration has workload access and a route to the cluster, or its user has chosen None.

// uncheckedWorkloads returns an item if a policy would check the workloads of some clusters of a management cluster, but cannot.
func uncheckedWorkloads(state *hubstate.State, mc *fleetv1.ManagementCluster) []Item {
	if mc.Spec.Access != fleetv1.AccessUpgrade || mc.Spec.WorkloadAccess == fleetv1.WorkloadAccessNone {
		return nil
	}
	hasAccess := mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	var paths []string
	var why *Why
	for _, wc := range state.WorkloadClusters {
		isOwn := wc.Namespace == mc.Namespace && wc.Spec.ManagementCluster == mc.Name
		isRead := hasAccess && !wc.NeverReached()
		if !isOwn || isRead || !hasDefaultCheck(state, wc) {
			continue
		}
		paths = append(paths, wc.Path())
		if why == nil && hasAccess {
			c := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.APIReachedCondition)
			why = action(workloadsUnchecked, "the hub has never reached the API of "+wc.Path()+": "+c.Message, &c.LastTransitionTime)
		}
	}
	if len(paths) == 0 {
		return nil
	}
	if why == nil {
		why = action(workloadsUnchecked, "its registration has no workload access, so a release that breaks workloads is not stopped", nil)
	}
	s := advisor{State: state}.subjectOf(mc)
	return s.itemsFor(why, "management cluster "+s.label()+": only the nodes of "+policy.JoinNames(union(paths))+" are checked")
}

// hasDefaultCheck reports whether a policy with the default check selects a cluster.
func hasDefaultCheck(s *hubstate.State, wc *fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(s.Policies, func(p *fleetv1.RolloutPolicy) bool {
		isDefault := func(rule fleetv1.PolicyCheck) bool { return rule.Default }
		return slices.ContainsFunc(p.Spec.ChecksOf(nil, s.In(p.Namespace).Checks), isDefault) && s.Selects(p, wc)
	})
}

// allowWorkloadChecks offers the access or the route that a registration lacks, and the choice to do without.
func allowWorkloadChecks(s subject) []Step {
	mc := s.ManagementCluster(s.namespace, s.member)
	if mc == nil {
		return nil
	}
	allow := register("if only the management cluster has a route to them, give it a proxy-url in your kubeconfig, and register it again")
	if !mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead) {
		flags := append([]string{"--workload-access=Read"}, NamespacesFlag(mc, s.In(s.namespace).WorkloadClusters)...)
		allow = register("let the hub check workloads; it may then read the Secrets of those namespaces", flags...)
	}
	return append(allow(s), register("accept that only nodes are checked", "--workload-access=None")(s)...)
}
