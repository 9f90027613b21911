// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// A window closes in 40 minutes, and a cluster has six machines left. Whether another one starts depends on how long a machine takes.
// This file takes that from earlier machines of the cluster or of the rollout, or else from the policy.

// These constants bound the number of samples in a duration estimate.
const (
	minClusterSamples = 3
	minRolloutSamples = 5
	maxSamples        = 500
)

// machineCheckTime is how long an AfterMachine check waits until the status of workloads is current.
const machineCheckTime = 15 * time.Second

// workEstimator estimates the remaining work of clusters.
type workEstimator struct {
	// byRole is how long a machine of a role takes in this rollout; roles with too few samples are missing.
	byRole map[fleetv1.OwnerRole]time.Duration
	// fitCache caches which kubelets fit which version: thousands of clusters use only a few versions.
	fitCache map[[2]string]bool
	checks   []fleetv1.PolicyCheck
	members  map[string]*fleetv1.ManagementCluster
}

// workEstimator measures the machines of the rollout that succeeded, starting with its last clusters.
func (b *builder) workEstimator() workEstimator {
	samples := map[fleetv1.OwnerRole][]time.Duration{}
	for _, cu := range slices.Backward(b.ownUpgrades) {
		if cu.Status.StartedAt == nil {
			continue
		}
		roles := map[string]fleetv1.OwnerRole{}
		for _, o := range cu.Status.Owners {
			roles[o.Name] = o.Role
		}
		for i := range cu.Status.Machines {
			m := &cu.Status.Machines[i]
			role := roles[m.Owner]
			if m.StartedAt == nil || m.EndedAt == nil || m.LastError != "" || len(samples[role]) >= maxSamples {
				continue
			}
			samples[role] = append(samples[role], m.EndedAt.Sub(m.StartedAt.Time))
		}
	}
	found := workEstimator{byRole: map[fleetv1.OwnerRole]time.Duration{}, fitCache: map[[2]string]bool{}, members: b.hub.Members}
	if p := b.hub.Policy; p != nil {
		found.checks = p.Spec.ChecksOf(b.hub.Rollout, b.hub.Checks)
	}
	for role, list := range samples {
		if len(list) >= minRolloutSamples {
			found.byRole[role] = cluster.P90(list)
		}
	}
	return found
}

// work returns the remaining work in a cluster, by node group.
func (e workEstimator) work(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) []policy.Work {
	var list []policy.Work
	for _, p := range e.unfinishedGroups(cu, wc) {
		w := e.machinesOf(p, cu, wc)
		switch {
		case p.pool != "":
			w.Each *= time.Duration(w.Machines)
			w.Machines, w.Whole, w.Pool = 1, true, true
		case p.role == fleetv1.RoleWorkers:
			w.AtOnce = int(cu.Spec.Upgrade.MaxConcurrentMachines)
		case Traits(cu).AtomicControlPlane:
			w.Sync = syncAhead(cu)
			w.Each = w.Sync + w.Each*time.Duration(w.Machines)
			w.Machines, w.Whole = 1, true
		}
		// Once a control plane is half upgraded, waiting longer only prolongs that state.
		if within := cu.Spec.Upgrade.WorkersWithin; within != nil && p.role != fleetv1.RoleWorkers && (w.Whole || cu.Status.StartedAt == nil) {
			w.WorkersWithin = within.Duration
		}
		list = append(list, w)
	}
	return list
}

// machinesOf returns the work of a node group, one machine at a time. The checks after each add up to minutes, so they count too.
func (e workEstimator) machinesOf(p groupWork, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) policy.Work {
	w := policy.Work{Machines: int(p.machines), AtOnce: 1, Each: e.machineDuration(p.role, cu, wc)}
	w.Unmeasured = w.Each == cu.Spec.Upgrade.Machine.Timeout.Duration && cu.Spec.Upgrade.Machine.Expected == nil
	if !w.Unmeasured && e.checksMachines(cu) {
		w.Each += machineCheckTime
	}
	return w
}

// checksMachines reports whether a check runs after each machine of an upgrade. Without workload access, the default one passes at once.
func (e workEstimator) checksMachines(cu *fleetv1.ClusterUpgrade) bool {
	mc := e.members[cu.Spec.ManagementCluster]
	readsWorkloads := mc != nil && mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)
	return slices.ContainsFunc(e.checks, func(c fleetv1.PolicyCheck) bool {
		return c.At == fleetv1.AfterMachine && c.AppliesTo(cu.Spec.Wave) && (readsWorkloads || !c.Default)
	})
}

// syncAhead returns how long a GitOps tool may take to apply a commit that is not pushed yet. Pools are held meanwhile, so only
// the control plane needs a window for it.
func syncAhead(cu *fleetv1.ClusterUpgrade) time.Duration {
	if c := cu.Status.Commit; cu.Spec.Repository == nil || c != nil && c.Hash != "" && !cu.TriedAgain() {
		return 0
	}
	return cu.Spec.Repository.SyncTimeout.Duration
}

// groupWork is the remaining work of one node group.
type groupWork struct {
	role     fleetv1.OwnerRole
	machines int32
	// pool is the name of a MachinePool.
	pool string
}

func newGroupWork(role fleetv1.OwnerRole, kind, name string, machines int32) groupWork {
	if kind != capi.MachinePoolKind {
		name = ""
	}
	return groupWork{role, machines, name}
}

// unfinishedGroups returns the node groups with remaining work, in order.
func (e workEstimator) unfinishedGroups(cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster) []groupWork {
	var list []groupWork
	for _, o := range cu.Status.Owners {
		list = append(list, newGroupWork(o.Role, o.Kind, o.Name, o.Total-o.Done))
	}
	if len(cu.Status.Owners) == 0 {
		for _, o := range cu.Spec.Owners {
			list = append(list, newGroupWork(o.Role, o.Kind, o.Name, e.machinesLeft(cu, o, wc)))
		}
	}
	return slices.DeleteFunc(list, func(p groupWork) bool { return p.machines <= 0 })
}

// nextRole returns the role of the machine that starts next in a cluster, or an empty string if unknown. The start
// deadline depends on how long such a machine takes.
func nextRole(h Hub, cu *fleetv1.ClusterUpgrade) fleetv1.OwnerRole {
	role, _ := NextGroup(h, cu)
	return role
}

// NextGroup returns the role of the machine that starts next in a cluster, and the name of its MachinePool if it has one. The role is
// empty if it is unknown.
func NextGroup(h Hub, cu *fleetv1.ClusterUpgrade) (role fleetv1.OwnerRole, pool string) {
	var wc *fleetv1.WorkloadCluster
	if len(cu.Status.Owners) == 0 {
		i := slices.IndexFunc(h.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) bool {
			return wc.Name == cu.Spec.WorkloadCluster.Name && wc.UID == cu.Spec.WorkloadCluster.UID
		})
		if i >= 0 {
			wc = h.WorkloadClusters[i]
		}
	}
	if left := (workEstimator{fitCache: map[[2]string]bool{}}).unfinishedGroups(cu, wc); len(left) > 0 {
		return left[0].role, left[0].pool
	}
	// A pool that was held before it deleted its last old machine has all its new ones, but needs a deadline to be released.
	for _, o := range cu.Status.Owners {
		if o.Hold != nil && o.Kind != capi.MachinePoolKind {
			return o.Role, ""
		}
	}
	return "", ""
}

// machinesLeft returns how many machines of a node group the inventory shows as not at the target. With refreshedAfter,
// all machines count.
func (e workEstimator) machinesLeft(
	cu *fleetv1.ClusterUpgrade, o fleetv1.UpgradeOwner, wc *fleetv1.WorkloadCluster,
) int32 {
	seen := GroupStatus(o, wc)
	if seen == nil {
		return 0
	}
	if cu.Spec.Upgrade.RefreshedAfter != nil {
		return seen.Replicas
	}
	target := release.Target{Version: o.Version, Plan: plan.Target{Text: o.Target}}
	if channel, is := strings.CutPrefix(o.Target, string(protocol.Channel)+"="); is {
		target.Channel = channel
	}
	releases := count(seen.ByRelease, func(name string) bool { return !target.NeedsRefreshAfter(name) })
	kubelets := count(seen.ByKubelet, func(name string) bool { return e.fits(name, o.Version) })
	switch {
	case Traits(cu).InstallsSnap:
	case changesImage(cu, *seen, wc):
		return seen.Replicas
	case release.ChangesOnlyBuild(seen.Version, o.Version): // Kubelets do not report that.
		return seen.Replicas
	default:
		return max(seen.Replicas-kubelets, seen.Outdated) // A replaced machine has no release.
	}
	return max(seen.Replicas-min(releases, kubelets), unverifiedRevisions(cu.Spec.Snap, o.Version, *seen))
}

// changesImage reports whether an upgrade may replace the machines of a node group regardless of their version.
func changesImage(cu *fleetv1.ClusterUpgrade, o fleetv1.OwnerStatus, wc *fleetv1.WorkloadCluster) bool {
	t := fleetv1.Target{ClusterAPI: cu.Spec.ClusterAPI}
	return getsTemplate(t, wc, o) || wc.Status.ClusterClass != "" && !HasImages(t, wc, false) ||
		cu.Spec.Repository != nil && !hasCommitted(wc, t.ClusterAPI, cu.Spec.Repository.Values)
}

func (e workEstimator) fits(kubelet, want string) bool {
	key := [2]string{kubelet, want}
	fits, known := e.fitCache[key]
	if !known {
		fits = release.Target{Version: want}.IsMetBy(kubelet)
		e.fitCache[key] = fits
	}
	return fits
}

// GroupStatus returns what the inventory has of a node group, or nil. wc may be nil.
func GroupStatus(o fleetv1.UpgradeOwner, wc *fleetv1.WorkloadCluster) *fleetv1.OwnerStatus {
	if wc == nil {
		return nil
	}
	if o.Role == fleetv1.RoleControlPlane {
		return wc.Status.ControlPlane
	}
	for i := range wc.Status.Pools {
		if p := &wc.Status.Pools[i]; p.Kind == o.Kind && p.Name == o.Name {
			return p
		}
	}
	return nil
}

func count(counts []fleetv1.VersionCount, ok func(string) bool) int32 {
	sum := int32(0)
	for _, c := range counts {
		if ok(c.Name) {
			sum += c.Count
		}
	}
	return sum
}

// machineDuration returns how long a machine of a role takes (invariant "Stop between machines"), rounded up to whole
// seconds.
func (e workEstimator) machineDuration(
	role fleetv1.OwnerRole, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster,
) time.Duration {
	return max(time.Second, (e.estimate(role, cu, wc) + time.Second - 1).Truncate(time.Second))
}

func (e workEstimator) estimate(
	role fleetv1.OwnerRole, cu *fleetv1.ClusterUpgrade, wc *fleetv1.WorkloadCluster,
) time.Duration {
	var measured []fleetv1.RoleDuration
	switch {
	case wc == nil:
	case role == fleetv1.RoleControlPlane && wc.Status.ControlPlane != nil && wc.Status.ControlPlane.Hosted:
		// Machine durations do not apply to a hosted control plane.
		return cmp.Or(cu.Spec.Upgrade.Machine.Expected, &metav1.Duration{Duration: cu.Spec.Upgrade.TimeoutOfHosted()}).Duration
	default:
		measured = *MeasuredDurations(&wc.Status, cu)
	}
	for _, d := range measured {
		if d.Role == role && d.Samples >= minClusterSamples && d.P90.Duration > 0 {
			return d.P90.Duration
		}
	}
	if d := e.byRole[role]; d > 0 {
		return d
	}
	machine := &cu.Spec.Upgrade.Machine
	return cmp.Or(machine.Expected, &machine.Timeout).Duration
}

// health returns the health of a cluster apart from scaling, and since when it is known. It is unknown while its management cluster is not
// reachable (invariant "Unknown is never success").
func health(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster) (policy.Health, time.Time) {
	seen, since := isReachable(mc)
	if wc == nil || !seen {
		return policy.HealthUnknown, since
	}
	c := cmp.Or(meta.FindStatusCondition(wc.Status.Conditions, fleetv1.StableCondition), meta.FindStatusCondition(wc.Status.Conditions, fleetv1.HealthyCondition))
	if c == nil {
		return policy.HealthUnknown, since
	}
	since = policy.Later(since, c.LastTransitionTime.Time)
	switch c.Status {
	case metav1.ConditionTrue:
		return policy.Healthy, since
	case metav1.ConditionFalse:
		return policy.Unhealthy, since
	case metav1.ConditionUnknown:
	}
	return policy.HealthUnknown, since
}

// isReachable reports whether a management cluster is reachable, and since when that is so.
func isReachable(mc *fleetv1.ManagementCluster) (seen bool, since time.Time) {
	if mc == nil {
		return false, time.Time{}
	}
	conditions := mc.Status.Conditions
	c := cmp.Or(meta.FindStatusCondition(conditions, fleetv1.ReachableCondition), meta.FindStatusCondition(conditions, fleetv1.ReadyCondition))
	if c == nil {
		return false, time.Time{}
	}
	return c.Status == metav1.ConditionTrue, c.LastTransitionTime.Time
}
