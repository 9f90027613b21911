// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
)

// The hub is restored while Cluster API replaces a control plane. No ClusterUpgrade says so any more, but the other cluster of its site
// must still wait. This file finds such clusters from their machines.

// changingUntil returns until when a cluster counts as changing without further progress. That is in the past if it is at rest or stuck.
func changingUntil(w *workload.ClusterState) (until time.Time) {
	if w.Cluster.IsPaused() {
		return until
	}
	for _, g := range w.Groups {
		machines, hold := w.MachinesOf(g), w.HoldOn(g)
		isAtRest := g.Paused || g.OnDelete || g.Deleting || hold.Paused || hold.Foreign != ""
		if isAtRest || !slices.ContainsFunc(machines, g.Outdated) {
			continue
		}
		for _, m := range machines {
			until = policy.Later(until, lastProgress(g, m).Add(joinTimeout))
		}
	}
	return until
}

// lastProgress returns when a replacement has created a machine or started to delete it, or zero.
func lastProgress(g workload.NodeGroup, m capi.Machine) time.Time {
	if g.Outdated(m) {
		return m.DeletedAt
	}
	return m.Created
}
