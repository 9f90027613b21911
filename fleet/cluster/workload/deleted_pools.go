// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
)

// Gone reports whether a MachineDeployment or a MachinePool was deleted or is being deleted, with its machines. That is not known in
// a paused Cluster, from which clusterctl move removes objects while their nodes keep running.
func (w *ClusterState) Gone(kind, name string) bool {
	if w.Cluster.IsPaused() || kind == capi.MachinePoolKind && w.MachinePoolsUnread {
		return false
	}
	g, found := w.Group(kind + "/" + name)
	if found {
		return g.Deleting
	}
	g.GVK.Kind, g.Name = kind, name
	return !slices.ContainsFunc(w.Machines, func(m capi.Machine) bool { return g.Owns(m) && !m.Deleting })
}

// WithoutDeletedPools returns the state without the pools that are being deleted, and without their machines.
func (w *ClusterState) WithoutDeletedPools() ClusterState {
	rest := *w
	for _, g := range w.Groups {
		if g.Deleting && !g.ControlPlane && !w.MachinePoolsUnread { // otherwise Unaccounted counts the replicas of all pools
			rest.Machines = slices.DeleteFunc(slices.Clone(rest.Machines), g.Owns)
			rest.Groups = slices.DeleteFunc(slices.Clone(rest.Groups), func(o NodeGroup) bool { return o.ID() == g.ID() })
			rest.Cluster.Pools = slices.DeleteFunc(slices.Clone(rest.Cluster.Pools), func(p capi.TopologyPool) bool {
				return p == w.Cluster.Pool(g.Meta)
			})
		}
	}
	return rest
}
