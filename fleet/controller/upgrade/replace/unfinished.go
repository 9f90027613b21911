// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"context"
	"fmt"
	"slices"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// Cluster API's webhook refuses another spec.topology.version until all pools have the current one, and blames a pending hook first.
// Its topology controller does not need that: it moves deferred pools straight to the newest version. It does wait for a pool that has
// machines of two versions, before it upgrades the control plane again.

// refusalOfWrite returns why the next write cannot be made. Where the holds of an earlier upgrade are the cause, it names the choices.
func refusalOfWrite(ctx context.Context, u method.Upgrade, outdated []group) (string, error) {
	state, c := u.State, u.State.Cluster
	if c.Class == "" || outdated[0].versionWritten() || !state.HasTopology(state.Groups[0]) {
		return dryRun(ctx, u, outdated)
	}
	earlier, next := c.TopologyVersion, outdated[0].observed.Version
	if i := slices.IndexFunc(state.Groups, func(g workload.NodeGroup) bool { return pausedHalfway(state, g) }); i >= 0 {
		return fmt.Sprintf("an earlier upgrade stopped while %s was being upgraded to %s. Cluster API has no safe way to start %s before "+
			"that pool has finished. Either skip this cluster, or release the hold of that pool alone, which installs %[2]s on its "+
			"remaining machines even if that version is blocked: windlass status -n <namespace> has the command", state.Groups[i].ID(), earlier, next), nil
	}
	why, err := dryRun(ctx, u, outdated)
	if why == "" || !defersVersion(state) {
		return why, err
	}
	return fmt.Sprintf("an earlier upgrade to %s stopped before the workers, and Cluster API refuses another version until they have it. "+
		"To upgrade them straight to %s, turn off that check until the hub has written the version, in the management cluster: %s=. "+
		"Releasing their hold instead installs %[1]s on them, even if that version is blocked", earlier, next, annotateCommand(c)), nil
}

// halfwayVersion returns the version that a cluster must finish before its minor upgrade; empty if there is none. A patch does not
// wait like that: it may be the fix for that version, so refusalOfWrite names the ways past it.
func halfwayVersion(u method.Upgrade) string {
	state, c := u.State, u.State.Cluster
	if c.Class == "" || len(u.Groups) == 0 || !version.LaterMinor(u.Groups[0].Version, c.TopologyVersion) {
		return ""
	}
	if defersVersion(state) || slices.ContainsFunc(state.Groups, func(g workload.NodeGroup) bool { return pausedHalfway(state, g) }) {
		return c.TopologyVersion
	}
	return ""
}

// defersVersion reports whether a hold keeps spec.topology.version from a pool, and Cluster API therefore refuses another version.
func defersVersion(state workload.ClusterState) bool {
	isDeferred := func(g workload.NodeGroup) bool { return state.HoldOn(g).Any() && !state.HasTopology(g) }
	return !skipsVersionCheck(state.Cluster) && slices.ContainsFunc(state.Groups, isDeferred)
}

// stuckOnEarlierVersion describes a control plane that is still upgrading, with a machine that has no Node. Even without its version check,
// Cluster API would store another spec.topology.version and never act on it, nor on a corrected image.
func (g group) stuckOnEarlierVersion() cluster.Blocker {
	upgrading := slices.ContainsFunc(g.machines, func(m capi.Machine) bool { return !g.HasVersion(m) })
	machine := g.machineWithoutNode()
	if !g.ControlPlane || g.upgrade.State.Cluster.Class == "" || g.versionWritten() || !upgrading || machine == "" {
		return cluster.Blocker{}
	}
	return cluster.Blocker{
		Machine: machine,
		Cause: fmt.Sprintf("%s has not finished its upgrade to %s, because machine %s has no Node, and Cluster API starts no other version before that",
			g.ID(), g.Version, machine),
		Advice: fmt.Sprintf("Give the Cluster a working node image for %s, even if that version is blocked, and then delete that machine. "+
			"For a mistyped version, see docs/on-call.md#go-back-by-hand", g.Version),
	}
}

// machineWithoutNode keeps the machine in the status while a MachineHealthCheck replaces it, so that the wait does not start again.
func (g group) machineWithoutNode() string {
	if i := slices.IndexFunc(g.machines, func(m capi.Machine) bool { return m.NodeName == "" }); i >= 0 {
		return g.machines[i].Name
	}
	if s := &g.upgrade.Object.Status; s.Reason == policy.ReasonControlPlaneStuck && len(g.machines) <= g.observed.Replicas {
		return s.CurrentMachine
	}
	return ""
}

// revertedControlPlane describes a control plane whose own version was set back while a pool was being upgraded. Cluster API restores it
// only after that pool, and the hub releases a held pool only after the control plane.
func revertedControlPlane(state *workload.ClusterState, rolling []group) cluster.Blocker {
	cp := slices.IndexFunc(rolling, func(g group) bool { return g.ControlPlane && !state.HasTopology(g.NodeGroup) })
	pool := slices.IndexFunc(state.Groups, func(g workload.NodeGroup) bool { return pausedHalfway(*state, g) })
	if cp < 0 || pool < 0 {
		return cluster.Blocker{}
	}
	return cluster.Blocker{
		Cause: fmt.Sprintf("%s was set back to %s, and Cluster API does not correct that while %s is partly upgraded",
			rolling[cp].ID(), rolling[cp].Version, state.Groups[pool].ID()),
		Advice:         fmt.Sprintf("Set spec.version of %s to %s", rolling[cp].ID(), state.Cluster.TopologyVersion),
		ActionRequired: true,
	}
}

func pausedHalfway(state workload.ClusterState, g workload.NodeGroup) bool {
	old := func(m capi.Machine) bool { return !g.HasVersion(m) && !m.Deleting }
	return state.HoldOn(g).Paused && !g.Deleting && state.HasTopology(g) && slices.ContainsFunc(state.MachinesOf(g), old)
}

func skipsVersionCheck(c capi.Cluster) bool {
	_, skips := c.Annotations[capi.SkipVersionCheckAnnotation]
	return skips
}

// annotateCommand sets the annotation if "=" is appended, and removes it with "-".
func annotateCommand(c capi.Cluster) string {
	return fmt.Sprintf("kubectl --context=… annotate clusters.%s %s -n %s %s", capi.Group, c.Name, c.Namespace, capi.SkipVersionCheckAnnotation)
}

// reminder returns advice to re-enable the version check, which the hub may not do itself. It is empty if the
// check is enabled.
func reminder(c capi.Cluster) string {
	if c.Class == "" || !skipsVersionCheck(c) {
		return ""
	}
	return "; Cluster API does not check the versions of this Cluster until you run " + annotateCommand(c) + "-"
}
