// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package status

import (
	"cmp"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/policy"
)

// fromUpgrade builds the report of a cluster in a rollout. Its machines come from the ClusterUpgrade, and its counts from the inventory.
func (f *Fleet) fromUpgrade(cu *fleetv1.ClusterUpgrade, ofWave *advice.Why) RolloutCluster {
	s, wc := &cu.Status, f.State.ClusterOf(cu)
	c := f.fromInventory(key{cu.Namespace, cu.Spec.ManagementCluster}, wc)
	c.Name, c.Wave, c.Position = cu.Path(), cu.Spec.Wave, int(cu.Spec.Position)
	c.Phase = cmp.Or(string(s.Phase), string(fleetv1.UpgradePending))
	c.Why = UpgradeWhy(cu, ofWave)
	if cu.Spec.Ineligible != nil {
		c.Phase = string(fleetv1.UpgradeIneligible)
	}
	c.Deleted = isDeleted(cu, wc, policy.ClusterPhase(c.Phase))
	c.setRepair(f.State.Rollout(cu.Namespace, cu.Spec.RolledBackBy))
	c.Attempts, c.MaxAttempts = int(s.Attempts), int(cu.Spec.Upgrade.Machine.MaxAttempts)
	c.Machine, c.LastError = s.CurrentMachine, s.LastError
	if p := s.AwaitedProposal(); p != nil {
		c.Branch = p.Branch
	}
	c.AwaitsClaim = awaitsClaim(cu, f.State)
	c.StartedAt, c.EndedAt = s.StartedAt, s.EndedAt
	c.Groups = nodeGroups(cu, c.Groups)
	c.Machines = machines(cu, c.Groups)
	for i, m := range c.Machines {
		if m.State == MachineFailed && c.Broken { // k8sd reports no error for a node that does not become ready.
			c.Machines[i].LastError = cmp.Or(m.LastError, f.Cluster(cu.Namespace, c.Name).Fault.Message)
		}
	}
	hasChanged := s.Phase == fleetv1.UpgradeSucceeded && wc != nil && !model.Reached(cu, wc)
	if hasChanged || c.Repaired != "" {
		c.Machines = []Machine{} // some machines have been replaced since, so the upgrade's list is stale
	}
	c.countMachines(cu.Spec.Partial)
	all := c.Done()
	c.PartiallyUpgraded = model.Traits(cu).InstallsSnap && c.ControlPlane.Done > 0 && all.Done < all.Total && !changesMachines(cu)
	c.MachinesLeftOff = max(0, all.Total-len(c.Machines))
	return c
}

// awaitsClaim reports whether an upgrade has yet to start because another one of this hub has the claim.
func awaitsClaim(cu *fleetv1.ClusterUpgrade, s *hubstate.State) bool {
	hasClaim := func(other *fleetv1.ClusterUpgrade) bool { return other.Status.Claimed && other.Status.EndedAt == nil }
	isWaiting := cu.Status.Phase == fleetv1.UpgradePending && cu.Status.Reason == policy.ReasonClaimedByOther
	return isWaiting && slices.ContainsFunc(s.UpgradesOf(cu.Namespace, cu.Path()), hasClaim)
}

// setRepair records a rollback that has ended. ro may be nil.
func (c *RolloutCluster) setRepair(ro *fleetv1.Rollout) {
	if ro == nil || !ro.IsRollback() || ro.Status.EndedAt == nil || ro.Status.Done+ro.Status.Failed == 0 {
		return
	}
	c.Corrected = ro.Spec.Rollback.Correction
	c.RolledBack = !c.Corrected
	c.Repaired = ro.Spec.Rollback.Result()
	if c.Why.RequiresAction() && c.Why.Own() != nil { // It cannot be retried. An incident shows whether it is still broken.
		c.Why.Until = ""
	}
}

// UpgradeWhy returns an upgrade's own reason, or that of its wave while it is queued.
func UpgradeWhy(cu *fleetv1.ClusterUpgrade, ofWave *advice.Why) *advice.Why {
	if no := cu.Spec.Ineligible; no != nil {
		return &advice.Why{Reason: no.Reason, Message: no.Message}
	}
	s := cu.Status
	if cu.Spec.RolledBackBy != "" {
		s.Message = s.Fault() // The rollback has outdated the advice.
	}
	turn := s.Reason == "" || s.Reason == policy.ReasonWaiting
	pending := s.Phase == "" || s.Phase == fleetv1.UpgradePending
	if turn && pending && ofWave != nil {
		return inheritedFrom(ofWave, advice.OfWave)
	}
	reason := string(s.Phase)
	if pending {
		reason = policy.ReasonWaiting
	}
	return &advice.Why{Reason: cmp.Or(s.Reason, reason), Message: s.Message, Since: s.Since, Until: s.Until}
}

// OutsideRollouts describes a cluster that is in none of the rollouts of a report.
func (c *Cluster) OutsideRollouts() RolloutCluster {
	described := c.fleet.fromInventory(key{c.Namespace, c.Object.Spec.ManagementCluster}, c.Object)
	described.Name = c.Name
	for _, o := range described.Groups {
		described.MachinesLeftOff += o.Total
	}
	return described
}

// Settled reports whether a cluster is at the target or deleted today, whatever the result of its upgrade was.
func (c RolloutCluster) Settled() bool { return c.AtTarget || c.Deleted }

// fromInventory builds the report of a cluster from the inventory. State that cannot currently be observed is Unknown (invariant
// "Unknown is never success").
func (f *Fleet) fromInventory(member key, wc *fleetv1.WorkloadCluster) RolloutCluster {
	unknown := string(metav1.ConditionUnknown)
	c := RolloutCluster{
		Namespace: member.namespace, ManagementCluster: member.name, Healthy: unknown, Reachable: unknown,
		Groups: []NodeGroup{}, Machines: []Machine{},
	}
	if mc := f.State.ManagementCluster(member.namespace, member.name); mc != nil {
		c.Reachable, _ = ConditionOf(mc.Status.Conditions, fleetv1.ReachableCondition)
		if wc != nil && slices.Contains(mc.Status.ForbiddenNamespaces, wc.Spec.Cluster.Namespace) {
			c.Reachable = string(metav1.ConditionFalse)
		}
	}
	if wc == nil {
		return c
	}
	if c.Reachable == string(metav1.ConditionTrue) {
		c.Healthy, _ = ConditionOf(wc.Status.Conditions, fleetv1.HealthyCondition)
	}
	c.Paused = meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition)
	c.ClaimedBy = wc.Status.ClaimedBy
	own := f.Cluster(wc.Namespace, wc.Path())
	c.Health = own.Health()
	c.IsUpgrading = own.Progress.Stage == StageUpgrading
	c.IsFrozen = own.Progress.activeFreeze() != nil
	if fault := own.Fault; fault != nil {
		c.Broken = fault.Breaks
		c.Suspected = fault.Suspected
	}
	if cp := wc.Status.ControlPlane; cp != nil {
		c.Groups = append(c.Groups, nodeGroupOf(*cp, fleetv1.RoleControlPlane))
	}
	for _, pool := range wc.Status.Pools {
		c.Groups = append(c.Groups, nodeGroupOf(pool, fleetv1.RoleWorkers))
	}
	return c
}

func nodeGroupOf(o fleetv1.OwnerStatus, role fleetv1.OwnerRole) NodeGroup {
	group := NodeGroup{
		Kind: o.Kind, Name: o.Name, Role: string(role), ByRelease: counts(o.ByRelease), ByKubelet: counts(o.ByKubelet),
	}
	if o.Snap != nil {
		group.RefreshedOutside = o.Snap.RefreshedOutside
	}
	for _, c := range group.ByKubelet {
		group.Total += int(c.Count)
	}
	return group
}

// counts is never nil, so that JSON has a list.
func counts(list []fleetv1.VersionCount) []fleetv1.VersionCount {
	return append([]fleetv1.VersionCount{}, list...)
}

// nodeGroups merges the progress of an upgrade into the node groups of the inventory. It adds node groups that the inventory lacks.
func nodeGroups(cu *fleetv1.ClusterUpgrade, counted []NodeGroup) []NodeGroup {
	list := slices.Clone(counted)
	find := func(kind, name, role string) *NodeGroup {
		if i := slices.IndexFunc(list, func(o NodeGroup) bool { return o.Kind == kind && o.Name == name }); i >= 0 {
			return &list[i]
		}
		list = append(list, NodeGroup{Kind: kind, Name: name, Role: role, ByRelease: counts(nil), ByKubelet: counts(nil)})
		return &list[len(list)-1]
	}
	for _, o := range cu.Spec.Owners {
		find(o.Kind, o.Name, string(o.Role)).Target = o.Target
	}
	for _, p := range cu.Status.Owners {
		o := find(p.Kind, p.Name, string(p.Role))
		o.Done, o.Total = int(p.Done), int(p.Total)
	}
	return list
}

// machines lists the machines in the status of a ClusterUpgrade, sorted by node group and name.
func machines(cu *fleetv1.ClusterUpgrade, of []NodeGroup) []Machine {
	list := []Machine{}
	rank := map[string]int{}
	for i, o := range of {
		rank[o.Name] = i
	}
	for _, m := range cu.Status.Machines {
		row := Machine{
			Name: m.Name, Group: m.Owner, Release: m.Release, Kubelet: m.Kubelet, Architecture: m.Architecture,
			Attempts: int(m.Attempts), LastError: m.LastError,
			StartedAt: m.StartedAt, EndedAt: m.EndedAt,
		}
		want := ""
		if i, known := rank[m.Owner]; known {
			row.Role, want = of[i].Role, of[i].Target
		}
		row.State = machineState(m, want, cu)
		list = append(list, row)
	}
	slices.SortFunc(list, func(a, b Machine) int {
		return cmp.Or(cmp.Compare(rank[a.Group], rank[b.Group]), cmp.Compare(a.Group, b.Group), cmp.Compare(a.Name, b.Name))
	})
	return list
}

// machineState returns the state of a machine. A machine is quarantined if it finished without the requested release, or
// caused its cluster to fail.
func machineState(m fleetv1.MachineProgress, want string, cu *fleetv1.ClusterUpgrade) string {
	// A machine has no start if the hub has not seen its short refresh.
	wasAwaited := m.StartedAt != nil || cu.Status.Reason == policy.ReasonProgressDeadlineExceeded
	switch {
	case cu.GaveUp(m):
		return MachineQuarantined
	case m.EndedAt != nil && want != "":
		return MachineDone
	case cu.Status.Phase == fleetv1.UpgradeFailed && cu.Status.CurrentMachine == m.Name && wasAwaited:
		return MachineFailed
	case m.State == "":
		return MachineUnknown
	case m.State == string(protocol.Idle) && m.StartedAt == nil:
		return MachineWaiting
	case m.State == string(protocol.Idle): // Its refresh is not verified yet, or Cluster API replaces it, which writes no state.
		return string(protocol.InProgress)
	}
	return m.State
}

// countMachines adds up the node groups by role. A partial upgrade omits those that it does not change.
func (c *RolloutCluster) countMachines(partial bool) {
	for _, o := range c.Groups {
		if partial && o.Target == "" {
			continue
		}
		of := &c.Workers
		if o.Role == string(fleetv1.RoleControlPlane) {
			of = &c.ControlPlane
		}
		of.Done, of.Total = of.Done+o.Done, of.Total+o.Total
	}
}

// ConditionOf returns the status of a condition and, unless it is True, its reason. A missing condition is Unknown.
func ConditionOf(list []metav1.Condition, kind string) (string, *advice.Why) {
	c := meta.FindStatusCondition(list, kind)
	switch {
	case c == nil:
		return string(metav1.ConditionUnknown), nil
	case c.Status == metav1.ConditionTrue:
		return string(c.Status), nil
	}
	return string(c.Status), &advice.Why{Reason: c.Reason, Message: c.Message, Since: &c.LastTransitionTime}
}

// isDeleted reports whether the cluster of an upgrade that has ended no longer exists. wc may be nil.
func isDeleted(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster, phase policy.ClusterPhase) bool {
	return phase == policy.Removed && !cu.Spec.Unselected || wc == nil && phase.Ended()
}
