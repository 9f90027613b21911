// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inplace

import (
	"cmp"
	"slices"
	"strings"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// nextBatch returns Plan.Only for a new request. observed has the state of each of the machines.
func nextBatch(machines []capi.Machine, observed []cluster.Machine, target string, size int) string {
	type candidate struct {
		name string
		rank int
	}
	var all []candidate
	for i, m := range observed {
		switch {
		case m.InFlight, m.Requested, machines[i].Annotations[protocol.RequestKey] != "":
			all = append(all, candidate{m.Name, 0})
		case m.Verified.Good(), machines[i].Deleting:
		case m.Unready == cluster.UnreadyBeforeRepair:
			all = append(all, candidate{m.Name, 1})
		case machines[i].Health().Good() && !machines[i].Paused:
			all = append(all, candidate{m.Name, 2})
		case m.Release != target:
			all = append(all, candidate{m.Name, 3})
		default:
			all = append(all, candidate{m.Name, 4})
		}
	}
	slices.SortFunc(all, func(a, b candidate) int { return cmp.Or(a.rank-b.rank, strings.Compare(a.name, b.name)) })
	var names []string
	for _, c := range all[:min(size, len(all))] {
		names = append(names, c.name)
	}
	return strings.Join(names, ",")
}

// observeBatch returns the value of Plan.Only, and records the end of the last batch. A request keeps its machines.
func observeBatch(u method.Upgrade, g workload.NodeGroup, o *cluster.NodeGroup, size int) (only string) {
	if u.Engine.Batches {
		only = nextBatch(u.State.MachinesOf(g), o.Machines, o.Target, size)
	}
	last, _ := protocol.ParsePlan(g.Annotations[protocol.PlanKey]) // An unreadable one is written again.
	switch {
	case !o.Ours, last.Only == "":
	case o.HasTo:
		return last.Only
	case g.Annotations[protocol.Own.Status] == protocol.StatusDone:
		o.Finished = true
		o.BatchFinished = only != last.Only
	}
	return only
}
