// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package report

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
)

// Build makes the report of a fleet at a point in time. It fails only with an *UnknownPolicyError.
func Build(in Input, now time.Time) (Report, error) {
	x := newIndex(in)
	if names := x.policyNames(); in.Policy != "" && !slices.Contains(names, in.Policy) {
		return Report{}, &UnknownPolicyError{Policy: in.Policy, Namespace: in.Namespace, Known: names}
	}
	r := Report{
		APIVersion: APIVersion, Kind: Kind, Time: metav1.NewTime(now.UTC().Truncate(time.Second)),
		Namespace: in.Namespace, Policy: in.Policy, Hub: hubOf(in, now),
		ManagementClusters: []ManagementCluster{}, Policies: x.policies(), Rollouts: x.rollouts(),
	}
	if in.Policy == "" {
		r.OtherClusters = x.others(r.Rollouts)
	}
	r.Holds = x.holds(r)
	members, clusters := covered(r)
	for _, mc := range in.ManagementClusters {
		if in.Policy == "" || members[keyOf(&mc)] {
			r.ManagementClusters = append(r.ManagementClusters, managementCluster(mc))
		}
	}
	slices.SortFunc(r.ManagementClusters, func(a, b ManagementCluster) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	r.Fleet = sum(r, clusters)
	if f := &r.Fleet; r.Hub.Problem() != "" {
		f.Healthy, f.Unhealthy, f.Unknown = 0, 0, f.WorkloadClusters
	}
	return r, nil
}

// key names an object of one kind.
type key struct{ namespace, name string }

func keyOf(o metav1.Object) key { return key{o.GetNamespace(), o.GetName()} }

// index finds the objects of an input.
type index struct {
	Input
	members  map[key]*fleetv1.ManagementCluster
	clusters map[key]*fleetv1.WorkloadCluster
	// upgrades of a Rollout, in plan order.
	upgrades map[key][]*fleetv1.ClusterUpgrade
	// current is the name of the current Rollout of each policy that exists.
	current map[key]string
}

func newIndex(in Input) *index {
	x := &index{
		Input: in, members: map[key]*fleetv1.ManagementCluster{}, clusters: map[key]*fleetv1.WorkloadCluster{},
		upgrades: map[key][]*fleetv1.ClusterUpgrade{}, current: map[key]string{},
	}
	for i := range in.ManagementClusters {
		x.members[keyOf(&in.ManagementClusters[i])] = &in.ManagementClusters[i]
	}
	for i := range in.WorkloadClusters {
		x.clusters[keyOf(&in.WorkloadClusters[i])] = &in.WorkloadClusters[i]
	}
	for i := range in.ClusterUpgrades {
		cu := &in.ClusterUpgrades[i]
		of := key{cu.Namespace, cu.Spec.Rollout.Name}
		x.upgrades[of] = append(x.upgrades[of], cu)
	}
	for _, list := range x.upgrades {
		slices.SortFunc(list, func(a, b *fleetv1.ClusterUpgrade) int {
			return cmp.Or(cmp.Compare(a.Spec.Position, b.Spec.Position), cmp.Compare(a.Path(), b.Path()))
		})
	}
	for _, p := range in.Policies {
		x.current[keyOf(&p)] = x.currentOf(p)
	}
	return x
}

// currentOf names the current Rollout of a policy: the one its status names, else the newest.
func (x *index) currentOf(p fleetv1.RolloutPolicy) string {
	name, number := "", int64(-1)
	for _, ro := range x.Rollouts {
		if ro.Namespace != p.Namespace || ro.Spec.Policy.Name != p.Name || ro.Spec.Policy.UID != p.UID {
			continue
		}
		if ro.Name == p.Status.Rollout {
			return ro.Name
		}
		if ro.Spec.Number > number {
			name, number = ro.Name, ro.Spec.Number
		}
	}
	return name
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

func (x *index) chosen(policy string) bool { return x.Policy == "" || x.Policy == policy }

func (x *index) policies() []Policy {
	list := []Policy{}
	for _, p := range x.Policies {
		if x.chosen(p.Name) {
			list = append(list, policyOf(p, x.current[keyOf(&p)]))
		}
	}
	slices.SortFunc(list, func(a, b Policy) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return list
}

func policyOf(p fleetv1.RolloutPolicy, current string) Policy {
	ready, why := condition(p.Status.Conditions, fleetv1.ReadyCondition)
	if why != nil && policy.NeedsPerson(why.Reason) {
		why.Until = fleetv1.UntilAct
	}
	behind := ptr.Deref(p.Status.Behind, fleetv1.ClustersBehind{})
	return Policy{
		Namespace: p.Namespace, Name: p.Name, Target: cmp.Or(p.Status.Target, observe.Text(p.Spec.Target)),
		Ready: ready, Paused: p.Spec.Paused, Settled: p.Status.ObservedGeneration >= p.Generation, Why: why,
		Rollout: current, Selected: int(p.Status.Selected), Canaries: int(p.Status.Canaries),
		Steps: p.Status.Steps, Ineligible: p.Status.Ineligible, Catalog: ptr.Deref(p.Spec.Target.Follow, fleetv1.Follow{}).Catalog,
		Behind: int(behind.Count), BehindClusters: behind.Clusters,
		UpgradesBehind: p.Spec.CatchUp != nil && p.Spec.CatchUp.Behind == fleetv1.BehindUpgrade,
	}
}

// Problem is why a management cluster is not ready, or cannot be worked with as it is meant to be; nil if all is well.
func Problem(mc fleetv1.ManagementCluster) *Why {
	_, why := condition(mc.Status.Conditions, fleetv1.ReadyCondition)
	if why == nil { // it can be read, and may lack rights for upgrades
		_, why = condition(mc.Status.Conditions, fleetv1.AuthorizedCondition)
	}
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition); c != nil && why == nil &&
		c.Reason == fleetv1.TooManyClustersReason {
		why = &Why{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime}
	}
	if why != nil && why.Reason != fleetv1.UnreachableReason && why.Reason != fleetv1.ConnectingReason {
		why.Until = fleetv1.UntilAct
	}
	return why
}

func managementCluster(mc fleetv1.ManagementCluster) ManagementCluster {
	m := ManagementCluster{
		Namespace: mc.Namespace, Name: mc.Name, Engine: string(mc.Spec.Engine), Access: string(mc.Spec.Access),
		Why: Problem(mc), Seen: mc.Status.LastProbeTime, ServerVersion: mc.Status.ServerVersion,
		CredentialExpiry: mc.Status.CredentialExpiry,
	}
	m.Ready, _ = condition(mc.Status.Conditions, fleetv1.ReadyCondition)
	m.Reachable, _ = condition(mc.Status.Conditions, fleetv1.ReachableCondition)
	if c := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.CredentialExpiresCondition); c != nil && c.Status == metav1.ConditionTrue {
		m.Expires = &Why{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime, Until: fleetv1.UntilAct}
	}
	m.Clusters, m.Machines = int(ptr.Deref(mc.Status.Clusters, 0)), int(ptr.Deref(mc.Status.Machines, 0))
	return m
}

// condition reads one condition: its status, and why unless it is True. Absent is Unknown.
func condition(list []metav1.Condition, kind string) (string, *Why) {
	c := meta.FindStatusCondition(list, kind)
	switch {
	case c == nil:
		return string(metav1.ConditionUnknown), nil
	case c.Status == metav1.ConditionTrue:
		return string(c.Status), nil
	}
	return string(c.Status), &Why{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime}
}
