// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
)

// A failed refresh can leave k8sd half started, while its cluster looks healthy. Suppose that a control plane node is refreshed from
// revision 4100 to 4200, and snapd undoes that. The k8sd of 4100 runs its post-refresh step again, and tries to create the Upgrade object
// for 4100. If that still exists from last month, the step fails, and this k8sd never starts its controllers.
//
// No status reports that, so this file infers it: from the Machine's record of the undo, from k8sd's Upgrade objects, and from whether
// its leader election Lease is still renewed. The result is status.undoneRefresh of the WorkloadCluster.

// leaseStaleAfter is how long k8sd's Lease must stay the same. A leader renews it within seconds, and k8sd restarts within a minute.
const leaseStaleAfter = 3 * time.Minute

// undoWatch finds out whether k8sd has started its controllers after the last undone refresh of a control plane. The previous k8sd
// runs its post-refresh step again, which fails if a finished Upgrade has its revision.
type undoWatch struct {
	// machine is empty if no control plane machine has such a record.
	machine, node string
	sentAt        time.Time
	// alone means that no other node could hold the Lease.
	alone bool

	// state is the last read of the workload cluster since the undo, or nil.
	state *evidence.SnapState
	// leaseSince is when its Lease was first seen with that renewal. Reads are compared with each other, because the clocks may differ.
	leaseSince               time.Time
	leaseRenewed, leaseStale bool
}

// observeMachines starts over if the last undo is another one.
func (u *undoWatch) observeMachines(machines []capi.Machine) {
	var last undoWatch
	nodes := 0
	for _, m := range machines {
		if !m.ControlPlane || m.KubeletVersion == "" {
			continue
		}
		nodes++
		undo := protocol.ParseInstalled(m.Annotations[protocol.InstalledKey]).Undone
		if undo.Version == m.KubeletVersion && undo.SentAt.After(last.sentAt) {
			last = undoWatch{machine: m.Name, node: m.NodeName, sentAt: undo.SentAt}
		}
	}
	if last.machine != u.machine || !last.sentAt.Equal(u.sentAt) {
		*u = last
	}
	u.alone = nodes == 1
}

// observeWorkload adds a read of the workload cluster.
func (u *undoWatch) observeWorkload(state evidence.SnapState, now time.Time) {
	if u.machine == "" {
		return
	}
	switch {
	case u.state == nil, u.state.Lease.Renewed.IsZero(), state.Lease.Renewed.IsZero():
		u.leaseSince = now
		u.leaseRenewed, u.leaseStale = false, false
	case !state.Lease.Renewed.Equal(u.state.Lease.Renewed):
		u.leaseSince = now
		u.leaseRenewed, u.leaseStale = true, false
	case now.Sub(u.leaseSince) >= leaseStaleAfter:
		u.leaseRenewed, u.leaseStale = false, true
	}
	u.state = &state
}

// status returns the next value of status.undoneRefresh. readable means that the registration allows reading the workload cluster,
// and restarted that previous is from before a restart of the hub, and nothing has changed the cluster since.
func (u *undoWatch) status(previous *fleetv1.UndoneRefresh, readable, restarted bool) *fleetv1.UndoneRefresh {
	if u.machine == "" {
		return nil
	}
	next := &fleetv1.UndoneRefresh{
		Machine: u.machine, Time: metav1.NewTime(u.sentAt.Truncate(time.Second)), Controllers: fleetv1.K8sdControllersUnknown,
	}
	known := fleetv1.K8sdControllersUnknown
	same := previous != nil && previous.Machine == next.Machine && previous.Time.Equal(&next.Time)
	if same {
		known = previous.Controllers
	}
	switch {
	case !readable:
		return next
	case u.state != nil:
		return u.conclude(next, known)
	case same, previous == nil && restarted:
		return previous
	}
	return next
}

// conclude completes a status from the workload cluster, or returns nil if nothing suggests the fault. known is the last conclusion,
// which a deletion of the Upgrade does not end: only a restart of k8sd repeats the step.
func (u *undoWatch) conclude(next *fleetv1.UndoneRefresh, known fleetv1.K8sdControllers) *fleetv1.UndoneRefresh {
	obstacle := u.finishedUpgrade()
	next.Upgrade = obstacle.Name
	switch leads := u.alone || u.state.Lease.Holder == u.node; {
	case u.leaseStale:
		next.Controllers = fleetv1.K8sdControllersStopped
	case u.leaseRenewed && leads:
		return nil
	case known == fleetv1.K8sdControllersStopped && !u.leaseRenewed && !u.state.Lease.Renewed.IsZero():
		next.Controllers = known
	case slices.ContainsFunc(u.state.Upgrades, u.showsSuccess):
		return nil
	case obstacle.Name != "", known != fleetv1.K8sdControllersUnknown:
		next.Controllers = fleetv1.K8sdControllersLikelyStopped
	default:
		return nil
	}
	return next
}

// finishedUpgrade returns k8sd's finished Upgrade that has the revision of the node, or the newest if the Node reports none.
func (u *undoWatch) finishedUpgrade() (found evidence.K8sdUpgrade) {
	revision := u.state.Revisions[u.node]
	for _, upgrade := range u.state.Upgrades {
		fits := revision == "" || upgrade.Revision() == revision
		if fits && !upgrade.Open() && !upgrade.Created.Before(found.Created) {
			found = upgrade
		}
	}
	return found
}

// showsSuccess reports whether the post-refresh step has created an Upgrade, or has added the node to an open one.
func (u *undoWatch) showsSuccess(upgrade evidence.K8sdUpgrade) bool {
	return slices.Contains(upgrade.UpgradedNodes, u.node) && (upgrade.Open() || upgrade.Created.After(u.sentAt))
}
