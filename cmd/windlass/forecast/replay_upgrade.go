// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// upgradeAt returns the i-th ClusterUpgrade of the plan at an instant, and updates the versions of its WorkloadCluster, which may be nil.
func (r *Recording) upgradeAt(at time.Time, i int, c policy.Cluster, wc *fleetv1.WorkloadCluster) *fleetv1.ClusterUpgrade {
	cu := *r.hub.ClusterUpgrades[i]
	cu.Spec.Intent = cmp.Or(fleetv1.Intent(c.Intent), fleetv1.IntentWait)
	cu.Status = statusOf(c)
	batches, final := r.batches[c.ID], r.clusters[i].last()
	if len(batches) > 0 && !batches[0].At.After(at) {
		cu.Status.StartedAt, cu.Status.Attempts = fleetv1.WholeSeconds(batches[0].At), 1
	}
	if started := r.hub.ClusterUpgrades[i].Status.StartedAt; started != nil && !started.After(r.start) { // it has started before the simulation
		cu.Status.StartedAt = started
	}
	if wc != nil && (cu.Status.StartedAt != nil || c.Phase == policy.Succeeded) {
		p := progress{at: at, cu: &cu, versions: final.Versions, target: r.hub.Rollout.Spec.Target.Version, failsAt: -1}
		planned := machinesOf(r.planned.Clusters[i].Work)
		if final.Phase == policy.Failed && len(final.Work) > 0 {
			p.failsAt = planned - machinesOf(final.Work)
		}
		p.apply(wc, batches, planned)
	}
	return &cu
}

// statusOf converts the state of a simulated cluster.
func statusOf(c policy.Cluster) fleetv1.ClusterUpgradeStatus {
	status := fleetv1.ClusterUpgradeStatus{
		Phase: fleetv1.UpgradePhase(c.Phase), Reason: c.Reason, Message: c.Message, LastError: c.LastError, Settled: c.Settled,
		Since: fleetv1.WholeSeconds(c.Since), EndedAt: fleetv1.WholeSeconds(c.EndedAt),
	}
	if c.Fault != "" {
		status.Conditions = []metav1.Condition{{Type: fleetv1.ReadyCondition, Status: metav1.ConditionFalse, Reason: c.Reason, Message: c.Fault}}
	}
	if c.RequiresAction || !c.Until.IsZero() {
		status.Until = fleetv1.UntilText(fleetv1.WholeSeconds(c.Until))
	}
	if c.Phase == policy.Progressing && !c.RequiresAction {
		status.Message = "" // it is not recorded for each machine
	}
	return status
}

func machinesOf(work []policy.Work) (n int) {
	for _, w := range work {
		n += w.Machines
	}
	return n
}

// progress derives the state of a cluster's machines from the batches in which they were upgraded.
type progress struct {
	at time.Time
	cu *fleetv1.ClusterUpgrade
	// versions are the kubelet versions of upgraded machines, by architecture. They default to target.
	versions map[string]string
	target   string
	// failsAt is the index of the first machine that is never upgraded, because the cluster fails; -1 if there is none.
	failsAt int
}

// version returns the kubelet version of the upgraded machines of a node group.
func (p progress) version(group *fleetv1.OwnerStatus) string {
	if len(group.ByArchitecture) == 0 {
		return p.target
	}
	return cmp.Or(p.versions[group.ByArchitecture[0].Name], p.target)
}

// apply assigns the planned machines to the node groups in order. Machines beyond that number were at the target before.
func (p progress) apply(wc *fleetv1.WorkloadCluster, batches []simulate.Batch, planned int) {
	var starts []simulate.Batch // one for each machine
	for _, b := range batches {
		starts = append(starts, slices.Repeat([]simulate.Batch{b}, b.Count)...)
	}
	groups, next := make([]*fleetv1.OwnerStatus, len(p.cu.Spec.Owners)), planned
	for i, o := range p.cu.Spec.Owners {
		groups[i] = nodeGroup(wc, o)
		next -= int(groups[i].Replicas)
	}
	next = min(next, 0)
	for i, o := range p.cu.Spec.Owners {
		group, done := groups[i], int32(0)
		for range group.Replicas {
			if next < 0 || p.addMachine(next, starts, o, group) {
				done++
			}
			next++
		}
		p.cu.Status.Owners = append(p.cu.Status.Owners, fleetv1.OwnerProgress{Kind: o.Kind, Name: o.Name, Role: o.Role, Total: group.Replicas, Done: done})
		group.ByKubelet, group.ByRelease = move(group.ByKubelet, p.version(group), done), move(group.ByRelease, o.Target, done)
		if done == group.Replicas {
			group.Version, group.Outdated = p.version(group), 0
		}
	}
	if p.cu.Status.Phase == fleetv1.UpgradeSucceeded {
		findings.ApplyImages(p.cu, wc)
	}
}

// addMachine adds the n-th machine to the status, with the name that the simulator gives it, and reports whether it is upgraded.
func (p progress) addMachine(n int, starts []simulate.Batch, o fleetv1.UpgradeOwner, group *fleetv1.OwnerStatus) (done bool) {
	s := &p.cu.Status
	m := fleetv1.MachineProgress{Name: fmt.Sprintf("%s-%d", p.cu.Spec.Cluster.Name, n+1), Owner: o.Name, State: string(protocol.Idle)}
	if len(group.ByKubelet) > 0 {
		m.Kubelet = group.ByKubelet[0].Name
	}
	if n < len(starts) && !starts[n].At.After(p.at) {
		m.StartedAt, m.Attempts = fleetv1.WholeSeconds(starts[n].At), 1
		switch failed := s.Phase == fleetv1.UpgradeFailed; {
		case !starts[n].Until.After(p.at) && (p.failsAt < 0 || n < p.failsAt):
			m.EndedAt, m.Release, m.Kubelet, done = fleetv1.WholeSeconds(starts[n].Until), o.Target, p.version(group), true
		case failed && n == p.failsAt:
			m.EndedAt, m.LastError, m.Attempts, s.CurrentMachine = s.EndedAt, s.LastError, p.cu.Spec.Upgrade.Machine.MaxAttempts, m.Name
		case failed:
			m.StartedAt, m.Attempts = nil, 0
		default:
			m.State, s.CurrentMachine = string(protocol.InProgress), cmp.Or(s.CurrentMachine, m.Name)
		}
	}
	s.Machines = append(s.Machines, m)
	return done
}

// move returns the counts in which at least n machines have the name. The others keep theirs.
func move(counts []fleetv1.VersionCount, name string, n int32) (moved []fleetv1.VersionCount) {
	missing := n
	if i := slices.IndexFunc(counts, func(c fleetv1.VersionCount) bool { return c.Name == name }); i >= 0 {
		n = max(n, counts[i].Count)
		missing = n - counts[i].Count
	}
	if n > 0 {
		moved = append(moved, fleetv1.VersionCount{Name: name, Count: n})
	}
	for _, c := range counts {
		if c.Name == name {
			continue
		}
		taken := min(missing, c.Count)
		if missing, c.Count = missing-taken, c.Count-taken; c.Count > 0 {
			moved = append(moved, c)
		}
	}
	slices.SortStableFunc(moved, func(a, b fleetv1.VersionCount) int { return cmp.Compare(b.Count, a.Count) })
	return moved
}
