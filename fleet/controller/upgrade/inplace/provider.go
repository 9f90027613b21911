// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// foreignMachine returns a machine that another client is upgrading through a provider's controllers.
func foreignMachine(w workload.ClusterState) string {
	for _, m := range w.Machines {
		if protocol.Foreign(m.Annotations) {
			return m.Name
		}
	}
	return ""
}

// providerOrders returns the instructions for a provider's controllers on the node groups of a cluster.
func providerOrders(cu *fleetv1.ClusterUpgrade, w workload.ClusterState) []cluster.ProviderOrders {
	var all []cluster.ProviderOrders
	for _, o := range w.Groups {
		all = append(all, ordersOf(cu, o, w.MachinesOf(o)))
	}
	return all
}

func ordersOf(cu *fleetv1.ClusterUpgrade, o workload.NodeGroup, machines []capi.Machine) cluster.ProviderOrders {
	marks := protocol.Provider.Read(o.Annotations)
	orders := cluster.ProviderOrders{
		Group: o.ID(), HasTo: marks.HasTo, Status: marks.Status, Release: marks.Release, CanReturn: len(machines) > 0,
	}
	for _, p := range cu.Status.Owners {
		if p.Kind == o.GVK.Kind && p.Name == o.Name {
			orders.Previous = p.PreviousRelease
		}
	}
	if o.TemplateRelease != "" && o.TemplateRelease != orders.Previous { // the providers would refresh its machines forever
		orders.CanReturn = false
	}
	for _, m := range machines {
		release := protocol.OnMachine.Read(m.Annotations).Release // the providers go by it
		orders.Stale = orders.Stale || orders.Release != "" && release != orders.Release
		orders.CanReturn = orders.CanReturn && release == orders.Previous && m.Verify(capi.Want{Target: release}, "").Good()
	}
	return orders
}
