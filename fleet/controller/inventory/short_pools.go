// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"slices"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// shortPools returns the held MachineDeployments that lack a working machine. It counts their Machines, because Cluster API does not update
// the status of a paused one. It omits those that another client has paused too, which a release would not help.
func shortPools(w *workload.ClusterState, last []fleetv1.ShortPool, now time.Time) (all []fleetv1.ShortPool) {
	if w.Cluster.IsPaused() || w.Cluster.Deleting {
		return nil
	}
	for _, g := range w.Groups {
		hold := w.HoldOn(g)
		if !hold.Paused && !hold.Deferred || hold.Foreign != "" || g.Summary != nil || g.Deleting {
			continue
		}
		missing := int(max(ptr.Deref(g.Replicas, 0), w.Cluster.Pool(g.Meta).HeldReplicas)) - len(w.MachinesOf(g))
		missing = max(0, missing)
		unready := countUnready(w.MachinesOf(g))
		if missing+unready == 0 || len(all) == fleetv1.MaxPools {
			continue
		}
		pool := fleetv1.ShortPool{Name: g.Name, Missing: int32(missing), Unready: int32(unready), Since: *fleetv1.WholeSeconds(now)}
		if i := slices.IndexFunc(last, func(p fleetv1.ShortPool) bool { return p.Name == g.Name }); i >= 0 {
			pool.Since = last[i].Since
		}
		_, pending := w.PendingCommit()
		if hold.Deferred {
			pool.Holds = append(pool.Holds, fleetv1.Hold{APIVersion: g.GVK.GroupVersion().String(), Kind: "Cluster", Name: w.Cluster.Name, PendingCommit: pending})
		}
		if hold.Paused {
			pool.Holds = append(pool.Holds, fleetv1.Hold{APIVersion: g.GVK.GroupVersion().String(), Kind: g.GVK.Kind, Name: g.Name, PendingCommit: pending})
		}
		all = append(all, pool)
	}
	return all
}

// countUnready omits the machines that are joining or leaving.
func countUnready(machines []capi.Machine) (n int) {
	for _, m := range machines {
		if m.NodeName != "" && !m.Deleting && m.Health().Status != capi.True {
			n++
		}
	}
	return n
}
