// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package diagnose

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/term"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// members counts the management clusters that require no action.
func (d *Diagnosis) members(in *hubstate.State, required []advice.Item, hubFlags string) {
	if len(in.ManagementClusters) == 0 {
		where := "the hub has no ManagementCluster"
		if in.Namespace != "" {
			where = "namespace " + in.Namespace + " of the hub has no ManagementCluster; to check all namespaces use -A"
		}
		d.toDo(term.ForHub("windlass register", hubFlags)+" mgmt-eu -n "+cmp.Or(in.Namespace, config.FleetNamespace)+" --member-context=…", "%s", where)
		return
	}
	ready := 0
	for _, mc := range in.ManagementClusters {
		about := func(i advice.Item) bool {
			return i.Kind == "ManagementCluster" && i.Namespace == mc.Namespace && i.Name == mc.Name
		}
		if !slices.ContainsFunc(required, about) && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition) {
			ready++
		}
	}
	if ready > 0 {
		d.fine("%d of %s ready, with a token that is valid for at least two weeks", ready, countWithVerb(len(in.ManagementClusters), "management cluster"))
	}
}

// countWithVerb formats a count and a noun followed by "is" or "are".
func countWithVerb(n int, noun string) string {
	if n == 1 {
		return "1 " + noun + " is"
	}
	return term.Plural(n, noun) + " are"
}

// clusters records the clusters that no policy can upgrade. It skips those whose management cluster is not ready, since
// they are only waiting for it.
func (d *Diagnosis) clusters(in *hubstate.State, hubFlags string) {
	if len(in.WorkloadClusters) == 0 {
		return
	}
	missing := findMissingAccess(in)
	omitted := map[*fleetv1.WorkloadCluster]bool{}
	for _, p := range in.Policies {
		for _, wc := range advice.OmittedByAll(in, p) {
			omitted[wc] = true
		}
	}
	for _, wc := range in.WorkloadClusters {
		policies := slices.DeleteFunc(slices.Clone(in.Policies), func(p *fleetv1.RolloutPolicy) bool { return !in.Selects(p, wc) })
		why := missing.reason(in, wc, policies, hubFlags)
		if omitted[wc] {
			why = Clusters{Reason: "Omitted", Message: "a tool keeps applying their version, so they need a ClusterRepository (docs/platforms/gitops.md)"}
		}
		if why.Reason == "" {
			why = notUpgradedReason(in, wc, policies, hubFlags)
		}
		if why.Reason == "" {
			continue
		}
		at := slices.IndexFunc(d.NotUpgraded, func(c Clusters) bool { return c.Reason == why.Reason && c.Command == why.Command })
		if at < 0 {
			at, d.NotUpgraded = len(d.NotUpgraded), append(d.NotUpgraded, why)
		}
		d.NotUpgraded[at].Clusters = append(d.NotUpgraded[at].Clusters, wc.Path())
	}
	left := len(in.WorkloadClusters)
	for _, c := range d.NotUpgraded {
		left -= len(c.Clusters)
	}
	d.fine("policies select %d of %s", left, term.Plural(len(in.WorkloadClusters), "cluster"))
}

// notUpgradedReason returns why no policy can upgrade a cluster. The reason is empty if a policy can.
func notUpgradedReason(s *hubstate.State, wc *fleetv1.WorkloadCluster, policies []*fleetv1.RolloutPolicy, hubFlags string) Clusters {
	var planned *fleetv1.ClusterUpgrade // in a current rollout; ineligible only if there is no other
	for _, cu := range s.UpgradesOf(wc.Namespace, wc.Path()) {
		current := func(p *fleetv1.RolloutPolicy) bool {
			return slices.Contains(p.Status.CurrentRollouts(), cu.Spec.Rollout.Name)
		}
		if slices.ContainsFunc(policies, current) && (planned == nil || cu.Spec.Ineligible == nil) {
			planned = cu
		}
	}
	switch mc := s.ManagementCluster(wc.Namespace, wc.Spec.ManagementCluster); {
	case mc == nil:
		return Clusters{}
	case mc.Spec.Access != fleetv1.AccessUpgrade:
		flags := append([]string{"--member-context=…"}, advice.UpgradeFlags(mc, s.WorkloadClusters)...)
		step := advice.Step{Verb: "register", Args: []string{mc.Name}, Namespace: mc.Namespace, Flags: flags}
		return Clusters{Reason: policy.ReasonAccessReadOnly, Message: readOnlyMessage + mc.Name, Command: step.Command("", hubFlags)}
	case wc.Status.Unsupported != "":
		return Clusters{Reason: policy.ReasonUnsupported, Message: wc.Status.Unsupported}
	case meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition):
		c := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.PausedCondition)
		return Clusters{Reason: policy.ReasonClusterPaused, Message: c.Message}
	case wc.Status.Hold != "":
		return Clusters{Reason: policy.ReasonDeferredByOwner, Message: wc.Status.Hold}
	case len(policies) == 0:
		return Clusters{Reason: "NoPolicy", Message: "no RolloutPolicy selects them", Command: term.ForHub("windlass policy new", hubFlags) + " -n " + wc.Namespace}
	case planned != nil && planned.Spec.Ineligible != nil:
		return Clusters{Reason: planned.Spec.Ineligible.Reason, Message: planned.Spec.Ineligible.Message}
	}
	return Clusters{}
}
