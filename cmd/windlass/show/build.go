// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package show

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/fleet/view/status"
	"github.com/windlass-dev/windlass/policy"
)

// ReportOf builds the report of a fleet, or of one policy if policyName is set. It fails only with an *UnknownPolicyError.
func ReportOf(s *hubstate.State, policyName string, now time.Time) (Report, error) {
	return ReportFrom(status.Of(s, now), policyName)
}

// ReportFrom is Of for a caller that has the status of the fleet already.
func ReportFrom(fleet *status.Fleet, policyName string) (Report, error) {
	s, now := fleet.State, fleet.Time
	x := &index{s, fleet, policyName}
	if names := x.policyNames(); policyName != "" && !slices.Contains(names, policyName) {
		return Report{}, &UnknownPolicyError{Policy: policyName, Namespace: s.Namespace, Known: names}
	}
	r := Report{
		APIVersion: APIVersion, Kind: reportKind, Time: metav1.NewTime(now.UTC().Truncate(time.Second)), Namespace: s.Namespace, Policy: policyName,
		ManagementClusters: []ManagementCluster{}, Policies: x.policies(now), Rollouts: []Rollout{},
	}
	required := slices.Clone(fleet.Required())
	for _, ro := range s.Relevant() {
		if x.chosen(ro.Spec.Policy.Name) {
			r.Rollouts = append(r.Rollouts, RolloutFrom(fleet, ro))
		}
	}
	if policyName == "" {
		r.OtherClusters = x.others(r.Rollouts)
	}
	r.Incidents = slices.DeleteFunc(slices.Clone(fleet.Incidents), func(in status.Incident) bool { return !x.chosen(in.Policy) })
	members, clusters := covered(r)
	r.Hub = hubOf(s.Leader, required)
	proposals, unheld := x.openInGit(r.Rollouts, now)
	r.Proposals = proposals
	selected := x.selected()
	chosen := slices.DeleteFunc(slices.Clone(s.Policies), func(p *fleetv1.RolloutPolicy) bool { return !x.chosen(p.Name) })
	r.addFindings(append(unheld, findings.Find(findings.Input{State: s, Now: now, Chosen: chosen, Clusters: selected}, findings.Status)...))
	r.Suspected = advice.Suspected(s, selected)
	r.Required = slices.DeleteFunc(required, func(item advice.Item) bool {
		return policyName != "" && !x.concerns(item, members, clusters) && !isAboutAny(item, selected)
	})
	for _, item := range r.Required {
		if item.Hold != nil {
			r.Holds = append(r.Holds, *item.Hold)
		}
		r.Holds = append(r.Holds, item.CausedHolds...)
	}
	for _, mc := range s.ManagementClusters {
		if policyName == "" || members[key{mc.Namespace, mc.Name}] {
			r.ManagementClusters = append(r.ManagementClusters, managementCluster(mc))
		}
	}
	slices.SortFunc(r.ManagementClusters, func(a, b ManagementCluster) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	r.Fleet = sum(r, clusters)
	x.addStatus(&r, selected, clusters)
	r.Fleet.Omitted = x.omitted()
	return r, nil
}

// RolloutFrom makes the report of one rollout, also of one that is no longer current.
func RolloutFrom(fleet *status.Fleet, ro *fleetv1.Rollout) Rollout {
	return Rollout{fleet.Rollout(ro), findings.ImageLabel(ro.Spec.Target)}
}

// concerns reports whether an item affects the chosen policy.
func (x *index) concerns(item advice.Item, members map[key]bool, clusters []*status.RolloutCluster) bool {
	p := cmp.Or(x.Policy(item.Namespace, x.policy), &fleetv1.RolloutPolicy{})
	if item.Affects(p) {
		return true
	}
	switch item.Kind {
	case "ManagementCluster":
		return members[key{item.Namespace, item.Name}]
	case "WorkloadCluster":
		return item.Policy == x.policy || slices.ContainsFunc(clusters, func(c *status.RolloutCluster) bool { return c.Namespace == item.Namespace && c.Name == item.Name })
	case "VersionCatalog":
		return p.Spec.Target.Catalog() == item.Name
	case "Check":
		return slices.ContainsFunc(p.Spec.Checks, func(c fleetv1.PolicyCheck) bool { return c.Name == item.Name })
	}
	return item.Policy == "" || item.Policy == x.policy
}

// isAboutAny reports whether an item is about one of some clusters, or about its management cluster.
func isAboutAny(item advice.Item, clusters []*fleetv1.WorkloadCluster) bool {
	return slices.ContainsFunc(clusters, func(wc *fleetv1.WorkloadCluster) bool {
		switch {
		case item.Namespace != wc.Namespace:
			return false
		case item.Kind == "ManagementCluster":
			return item.Name == wc.Spec.ManagementCluster
		}
		return item.Kind == "WorkloadCluster" && item.Name == wc.Path()
	})
}

func hubOf(l *hubstate.Leader, required []advice.Item) *Hub {
	switch {
	case l == nil:
		return nil
	case len(required) > 0 && required[0].Kind == "Hub":
		return &Hub{l.Namespace, string(metav1.ConditionFalse), required[0].Causes[0].Why}
	case l.Lease == nil:
		return &Hub{Namespace: l.Namespace, Running: string(metav1.ConditionUnknown)}
	}
	return &Hub{Namespace: l.Namespace, Running: string(metav1.ConditionTrue)}
}

// key names an object of one kind.
type key struct{ namespace, name string }

// index is the objects of a report, and the policy that it is about, if any.
type index struct {
	*hubstate.State
	status *status.Fleet
	policy string
}

// policyNames are the names of the policies, and of deleted ones that have a Rollout.
func (x *index) policyNames() []string {
	var names []string
	for _, p := range x.Policies {
		names = append(names, p.Name)
	}
	for _, ro := range x.Rollouts {
		names = append(names, ro.Spec.Policy.Name)
	}
	return names
}

func (x *index) chosen(policy string) bool { return x.policy == "" || x.policy == policy }

// selected returns the clusters of the chosen policy, or all if there is none.
func (x *index) selected() (clusters []*fleetv1.WorkloadCluster) {
	if x.policy == "" {
		return x.WorkloadClusters
	}
	for _, p := range x.Policies {
		if x.chosen(p.Name) {
			clusters = append(clusters, x.Series(p).Selected()...)
		}
	}
	return clusters
}

func (x *index) policies(now time.Time) []Policy {
	list := []Policy{}
	for _, p := range x.Policies {
		if !x.chosen(p.Name) {
			continue
		}
		entry := policyOf(p, cmp.Or(x.Latest(p.Namespace, p.Name), &fleetv1.Rollout{}).Name)
		entry.Expedited = slices.DeleteFunc(slices.Clone(p.Status.Expedited), func(e fleetv1.ExpeditedRelease) bool { return !now.Before(e.Until.Time) })
		if p.Spec.Target.Follow != nil {
			entry.LackingSince = fleetv1.WholeSeconds(x.Series(p).LackingSince(now))
		}
		entry.Remaining, entry.Continues = advice.RemainingInMinorUpgrade(x.State, p, now)
		entry.Steps = releaseSteps(x.State, p)
		entry.PatchedBy = p.Spec.PatchedBy
		for _, c := range x.status.Clusters {
			if c.Release.IsBehind() && slices.Contains(c.Policies, p) {
				entry.Lagging++
			}
		}
		list = append(list, entry)
	}
	slices.SortFunc(list, func(a, b Policy) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return list
}

func policyOf(p *fleetv1.RolloutPolicy, current string) Policy {
	ready, why := status.ConditionOf(p.Status.Conditions, fleetv1.ReadyCondition)
	if why != nil && policy.RequiresAction(why.Reason) {
		why.Until = fleetv1.UntilAct
	}
	behind := ptr.Deref(p.Status.Behind, fleetv1.ClustersBehind{})
	return Policy{
		Namespace: p.Namespace, Name: p.Name, Target: cmp.Or(p.Status.Target, model.Text(p.Spec.Target)),
		Ready: ready, Paused: p.Spec.Paused, Settled: p.Status.ObservedGeneration >= p.Generation, Why: why,
		Rollout: current, Selected: int(p.Status.Selected), Canaries: int(p.Status.Canaries),
		Ineligible: p.Status.Ineligible, Catalog: p.Spec.Target.Catalog(),
		Behind: int(behind.Count), BehindClusters: behind.Clusters,
		UpgradesBehind: p.Spec.UpgradesBehind(),
	}
}

func managementCluster(mc *fleetv1.ManagementCluster) ManagementCluster {
	m := ManagementCluster{
		Namespace: mc.Namespace, Name: mc.Name, Engine: string(mc.Spec.Engine), Access: string(mc.Spec.Access),
		Why: advice.Problem(mc), Seen: mc.Status.LastProbeTime, ServerVersion: mc.Status.ServerVersion, ClusterAPIRelease: mc.Status.ClusterAPIRelease,
		CredentialExpiry: mc.Status.CredentialExpiry,
	}
	m.Ready, _ = status.ConditionOf(mc.Status.Conditions, fleetv1.ReadyCondition)
	m.Reachable, _ = status.ConditionOf(mc.Status.Conditions, fleetv1.ReachableCondition)
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.CredentialExpiresCondition); c != nil && c.Status == metav1.ConditionTrue {
		m.Expires = &advice.Why{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime, Until: fleetv1.UntilAct}
	}
	m.Clusters, m.Machines = int(ptr.Deref(mc.Status.Clusters, 0)), int(ptr.Deref(mc.Status.Machines, 0))
	return m
}

func (r *Report) addFindings(found findings.List) {
	r.Findings = append(r.Findings, found...)
	r.Warnings = r.Findings.Lines()
}
