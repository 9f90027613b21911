// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package doctor

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/windlass-dev/windlass/cmd/windlass/format"
	"github.com/windlass-dev/windlass/cmd/windlass/report"
	"github.com/windlass-dev/windlass/config"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// members tells what the hub has found out about management clusters, and whose tokens expire soon.
func (d *Diagnosis) members(in report.Input) {
	if len(in.ManagementClusters) == 0 {
		where := "the hub has no ManagementCluster"
		if in.Namespace != "" {
			where = "namespace " + in.Namespace + " of the hub has no ManagementCluster; to check all namespaces use -A"
		}
		d.toDo("windlass register mgmt-eu -n "+cmp.Or(in.Namespace, config.FleetNamespace)+" --member-context=…", "%s", where)
		return
	}
	ready := 0
	for _, mc := range in.ManagementClusters {
		before := len(d.ToDo)
		d.member(&mc, slices.ContainsFunc(in.WorkloadClusters, func(wc fleetv1.WorkloadCluster) bool {
			return wc.Namespace == mc.Namespace && wc.Spec.ManagementCluster == mc.Name && observe.SupportsInPlace(&wc)
		}))
		if len(d.ToDo) == before && meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition) {
			ready++
		}
	}
	if ready > 0 {
		d.fine("%d of %s ready, with a token that is valid for at least two weeks", ready, are(len(in.ManagementClusters), "management cluster"))
	}
}

func (d *Diagnosis) member(mc *fleetv1.ManagementCluster, inPlace bool) {
	name, again := "management cluster "+mc.Name, register(mc)
	switch why := report.Problem(*mc); {
	case why == nil:
		d.refreshers(mc, inPlace)
	case why.Reason != fleetv1.ConnectingReason:
		d.toDo(cmp.Or(mc.Status.Command, mends(mc, why.Reason)), "%s: %s", name, strings.TrimSuffix(why.Reason+": "+why.Message, ": "))
	}
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.WriteConfinedCondition); c != nil && c.Reason == fleetv1.NotConfinedReason {
		d.toDo(again, "%s: %s: %s", name, c.Reason, c.Message)
	}
	if mc.Status.MachinePoolsUnread {
		d.toDo(again, "%s: the hub may not list MachinePools, and detects them only by the worker counts of a Cluster", name)
	}
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.CredentialExpiresCondition); c != nil {
		if mc.Spec.RenewToken {
			again += " --renew-token"
		}
		d.toDo(again, "%s: %s: %s", name, c.Reason, c.Message)
	}
}

// mends is the command for a management cluster that is not ready.
func mends(mc *fleetv1.ManagementCluster, reason string) string {
	switch reason {
	case fleetv1.KubeconfigInvalidReason, fleetv1.UnauthorizedReason, fleetv1.UpgradeNotPermittedReason:
		return register(mc)
	case fleetv1.MigrationRequiredReason:
		return "windlass migrate"
	case fleetv1.UnreachableReason: // the log has the cause
		return "kubectl logs deployment/" + program + " -n " + config.Namespace
	}
	return "kubectl describe mc " + mc.Name + " -n " + mc.Namespace
}

// refreshers reports a missing agent, and missing providers if the management cluster has a cluster that can be upgraded in place.
func (d *Diagnosis) refreshers(mc *fleetv1.ManagementCluster, inPlace bool) {
	e := mc.Status.Engine
	switch {
	case e == nil || mc.Spec.Access != fleetv1.AccessUpgrade:
	case mc.Spec.Engine == fleetv1.EngineAgent && !e.AgentPresent:
		d.toDo(register(mc), "management cluster %s: %s: windlass-engine is not running there",
			mc.Name, policy.ReasonEngineAbsent)
	case inPlace && mc.Spec.Refresher() == fleetv1.RefreshProvider && !e.ProviderPresent:
		d.toDo(register(mc)+" --refresh=K8sd --namespaces=…", "management cluster %s: %s: the Canonical Kubernetes providers are not "+
			"running; start them, or let the hub call k8sd directly", mc.Name, policy.ReasonProviderAbsent)
	}
}

// register is the command that renews a registration, with its rights and its token.
func register(mc *fleetv1.ManagementCluster) string {
	return "windlass register " + mc.Name + " -n " + mc.Namespace + " --member-context=…"
}

// are counts something, with its verb.
func are(n int, noun string) string {
	if n == 1 {
		return "1 " + noun + " is"
	}
	return format.Plural(n, noun) + " are"
}

// clusters tells which clusters no policy can upgrade. Those of a management cluster that is not ready only wait for that.
func (d *Diagnosis) clusters(in report.Input) {
	if len(in.WorkloadClusters) == 0 {
		return
	}
	f := fleetOf(in)
	for i := range in.WorkloadClusters {
		wc := &in.WorkloadClusters[i]
		for _, h := range in.Holds(wc) {
			d.toDo(h.Command, "cluster %s: an upgrade has stopped, and %s; retry it, start a new rollout, or release the hold in the management "+
				"cluster. %s", h.Cluster, h.Describe(), h.Effect())
		}
		why := f.whyNot(wc)
		if why.Reason == "" {
			continue
		}
		at := slices.IndexFunc(d.NotUpgraded, func(c Clusters) bool { return c.Reason == why.Reason && c.Command == why.Command })
		if at < 0 {
			at, d.NotUpgraded = len(d.NotUpgraded), append(d.NotUpgraded, why)
		}
		d.NotUpgraded[at].Clusters = append(d.NotUpgraded[at].Clusters, wc.Path())
	}
	d.gitOps(in, f)
	d.externalChanges(in)
	left := len(in.WorkloadClusters)
	for _, c := range d.NotUpgraded {
		left -= len(c.Clusters)
	}
	d.fine("policies select %d of %s", left, format.Plural(len(in.WorkloadClusters), "cluster"))
}

// gitOps warns of clusters whose version a policy would write although a GitOps tool owns it.
func (d *Diagnosis) gitOps(in report.Input, f fleet) {
	for i := range in.WorkloadClusters {
		if wc := &in.WorkloadClusters[i]; f.replaced[key{wc.Namespace, wc.Path()}] && wc.Status.GitOpsManager != "" {
			d.Warnings = append(d.Warnings, observe.GitOpsWarning(wc))
		}
	}
}

// externalChanges warns of clusters that snapd may have upgraded by itself.
func (d *Diagnosis) externalChanges(in report.Input) {
	var paths []string
	for i := range in.WorkloadClusters {
		wc := &in.WorkloadClusters[i]
		if wc.Status.NotInPlace == "" && meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.ExternalChangeCondition) {
			paths = append(paths, wc.Path())
		}
	}
	if len(paths) > 0 {
		d.Warnings = append(d.Warnings, "machines of "+policy.JoinNames(paths)+" changed their version outside a rollout. snapd installs "+
			"patches automatically unless each node has run: snap refresh k8s --hold (docs/engine.md)")
	}
}

// key names an object, or a cluster by its path.
type key struct{ namespace, name string }

// fleet is what the hub has decided about clusters.
type fleet struct {
	members map[key]*fleetv1.ManagementCluster
	// selected clusters, by path.
	selected map[key]bool
	// replaced are those that a policy selects which writes versions.
	replaced map[key]bool
	// planned are the upgrades of clusters in current rollouts, by path; one that is ineligible only if there is no other.
	planned map[key]*fleetv1.ClusterUpgrade
}

func fleetOf(in report.Input) fleet {
	f := fleet{map[key]*fleetv1.ManagementCluster{}, map[key]bool{}, map[key]bool{}, map[key]*fleetv1.ClusterUpgrade{}}
	inventories := map[string]observe.Inventory{}
	for i := range in.ManagementClusters {
		mc := &in.ManagementClusters[i]
		f.members[key{mc.Namespace, mc.Name}] = mc
		if _, known := inventories[mc.Namespace]; !known {
			inventories[mc.Namespace] = observe.Inventory{Members: map[string]*fleetv1.ManagementCluster{}}
		}
		inventories[mc.Namespace].Members[mc.Name] = mc
	}
	for i := range in.WorkloadClusters {
		wc := &in.WorkloadClusters[i]
		inv := inventories[wc.Namespace]
		inv.Clusters = append(inv.Clusters, wc)
		inventories[wc.Namespace] = inv
	}
	current := map[key]bool{}
	for _, p := range in.Policies {
		for _, name := range p.Status.CurrentRollouts() {
			current[key{p.Namespace, name}] = true
		}
		plan, err := observe.PlanInput(&p.Spec, p.Spec.Target, inventories[p.Namespace])
		if err != nil {
			continue // the policy cannot be used, and windlass status says so
		}
		for _, c := range plan.Candidates {
			of := key{p.Namespace, c.Path}
			f.selected[of], f.replaced[of] = true, f.replaced[of] || plan.Target.Traits().CreatesMachines
		}
	}
	for i := range in.ClusterUpgrades {
		cu := &in.ClusterUpgrades[i]
		of := key{cu.Namespace, cu.Path()}
		if current[key{cu.Namespace, cu.Spec.Rollout.Name}] && (f.planned[of] == nil || cu.Spec.Ineligible == nil) {
			f.planned[of] = cu
		}
	}
	return f
}

// whyNot says why no policy can upgrade a cluster; without a reason if one can.
func (f fleet) whyNot(wc *fleetv1.WorkloadCluster) Clusters {
	of, mc := key{wc.Namespace, wc.Path()}, f.members[key{wc.Namespace, wc.Spec.ManagementCluster}]
	switch cu := f.planned[of]; {
	case mc == nil:
		return Clusters{}
	case mc.Spec.Access != fleetv1.AccessUpgrade:
		return Clusters{
			Reason: policy.ReasonAccessReadOnly, Message: "the hub has read-only access to management cluster " + mc.Name,
			Command: register(mc) + " --access=Upgrade",
		}
	case wc.Status.Unsupported != "":
		return Clusters{Reason: policy.ReasonUnsupported, Message: wc.Status.Unsupported}
	case meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition):
		c := meta.FindStatusCondition(wc.Status.Conditions, fleetv1.PausedCondition)
		return Clusters{Reason: policy.ReasonClusterPaused, Message: c.Message}
	case wc.Status.Hold != "":
		return Clusters{Reason: policy.ReasonDeferredByOwner, Message: wc.Status.Hold}
	case !f.selected[of]:
		return Clusters{Reason: "NoPolicy", Message: "no RolloutPolicy selects them", Command: "windlass policy new -n " + wc.Namespace}
	case cu != nil && cu.Spec.Ineligible != nil:
		return Clusters{Reason: cu.Spec.Ineligible.Reason, Message: cu.Spec.Ineligible.Message}
	}
	return Clusters{}
}
