// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/release"
	"github.com/windlass-dev/windlass/policy/version"
)

// This file has the conditions under which a rollback lowers the patch version of a node group. They are checked on the live objects
// before the write.

// isTarget reports whether a spec has the version of the target. A later patch counts, except in the rollback of one.
func (g group) isTarget(spec string) bool {
	isUndone := g.planned.Undoes != "" && version.Downgrades(spec, g.observed.Version)
	return version.SpecFits(spec, g.observed.Version) && !isUndone
}

// joinedAfter returns a machine with a Node that was created for a later version, or an empty string.
func (g group) joinedAfter(previous string) string {
	joined := func(m capi.Machine) bool { return m.NodeName != "" && version.Downgrades(m.Version, previous) }
	if i := slices.IndexFunc(g.machines, joined); previous != "" && i >= 0 {
		return g.machines[i].Name
	}
	return ""
}

// undoCheck is the zero value if a version may be lowered. A wait clears by itself, and a refusal does not.
type undoCheck struct{ refusal, wait string }

// checkUndo checks the next node group that gets its target.
func checkUndo(u method.Upgrade, groups []cluster.NodeGroup) undoCheck {
	i := slices.IndexFunc(groups, func(o cluster.NodeGroup) bool { return !o.Gone && !o.Upgraded() })
	if i < 0 || groups[i].Replacement.Undoes == "" || groups[i].Replacement.Spec != cluster.SpecOutdated {
		return undoCheck{}
	}
	g, _ := plannedGroup(u, groups[i].ID())
	switch joined := g.joinedAfter(g.observed.Version); {
	case together(u):
		return undoCheck{refusal: "the cluster has got a ClusterClass or is declared in Git, so the hub does not lower its version"}
	case joined != "" && (g.ControlPlane || !g.planned.ReplacesNodes):
		return undoCheck{refusal: fmt.Sprintf("machine %s has joined with %s, so the hub does not abort that version", joined, g.planned.Undoes)}
	case g.versionWritten():
		return undoCheck{}
	case g.ControlPlane:
		return g.checkAbort()
	}
	return checkControlPlaneOf(g)
}

// checkAbort applies to a control plane. Its provider resets kubeadm-config only while an outdated machine exists.
func (g group) checkAbort() undoCheck {
	// The provider remediates before it reads the version.
	isStuck := func(m capi.Machine) bool { return !g.isTarget(m.Version) && !m.Deleting && !m.AwaitsRemediation }
	switch {
	case !keepsQuorum(g):
		return undoCheck{refusal: fmt.Sprintf("%s has fewer than %d healthy machines, and its stuck one may be an etcd "+
			"member. Publish a correction, or see docs/on-call.md#go-back-by-hand", g.ID(), release.MinOldMachines)}
	case !slices.ContainsFunc(g.machines, isStuck):
		return undoCheck{wait: fmt.Sprintf("waiting for %s to create its next machine, without which kubeadm-config would keep %s", g.ID(), g.Version)}
	}
	return undoCheck{}
}

// checkControlPlaneOf lets a pool return only under a control plane that has finished and is healthy.
func checkControlPlaneOf(pool group) undoCheck {
	state := pool.upgrade.State
	cp := state.Groups[0]
	unhealthy := func(m capi.Machine) bool { return !m.Health().Good() }
	switch {
	case !state.Idle(cp):
		return undoCheck{wait: fmt.Sprintf("%s returns to %s once %s has finished its own rollout", pool.ID(), pool.observed.Version, cp.ID())}
	case !cp.Health.Good(), slices.ContainsFunc(state.MachinesOf(cp), unhealthy):
		return undoCheck{wait: fmt.Sprintf("%s returns to %s once %s is healthy", pool.ID(), pool.observed.Version, cp.ID())}
	}
	return undoCheck{}
}
