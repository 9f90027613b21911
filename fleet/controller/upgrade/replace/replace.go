// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package replace upgrades a cluster by writing the version and the node image where Cluster API reads them. Cluster API then replaces
// the machines. For a cluster that Git declares, the files commit*.go and edits.go prepare and observe a commit instead of that write.
//
// Replacement counts and checks machines, because Cluster API's conditions lag and never report a failure. Holds use server-side apply
// with their own field manager, so that they can be removed without a trace; one that another manager owns, as after a restore, is
// removed by its value. The hub then removes its ownership of the deferred entries of spec.topology from managedFields, or their owner
// could not delete them by server-side apply. A control plane is not held, since pausing the Cluster would also stop its status updates
// and remediation. The admission policy requires the RBAC verb replace on Clusters for version changes.
//
// # Commits
//
// Git is a second writer of replacement. A commit changes all node groups at once and the hub cannot withdraw it, so its steps have a
// fixed order:
//
//   - Hold all pools, and annotate the Cluster with windlass.dev/pending-commit. After a crash: Repeated. The annotation keeps the
//     holds even if the Rollout is deleted.
//   - Store the head of the branch in status.commit. After a crash: The hub searches the later commits for its trailer. It pushes again
//     after two minutes without one, since a push without a response may still arrive.
//   - Decide again on the uncached cluster, and push. After a crash: The same. A push names the head that it expects, so of two on one
//     head at most one succeeds.
//   - Store the hash, and wait until the specs have the target. After a crash: The wait continues.
//
// fleet/remote/commit runs Git requests outside the controller's workers, with one queue and one in-memory copy for each repository.
// fleet/cluster/workload reads the objects of Flux or Argo CD where it can, but any tool can apply the commit. For a value that no spec
// shows, the hub waits for a template with a new name, and searches all of them for the previous value.
//
// # Proposals
//
// With pushBranch, the same commit goes to a branch of its own, and status.commit.proposal has its state. The upgrade has a claim and a
// slot, but until the merge its write is Due: it holds no pool, no deadline runs, and it has not changed the cluster for any rule about
// releases.
//
//   - Record the previous variables on the Cluster. After a crash: Repeated, also if they change during the review.
//   - Store the name of the branch, and push. After a crash: The hub looks for that branch, and pushes again after two minutes without
//     it. It never rewrites a commit that it has only found.
//   - Read the repository each minute. All reviews share one fetch. After a crash: The review continues.
//   - When the marked values or the specs change, store the head as the commit. Hold the pools, and announce the commit. After a crash:
//     Repeated. From here on it is a pushed commit, and other values than the target are a revert.
//
// These rules apply to a review:
//
//   - Windows do not apply before the merge. The rollout marks such an intent with notAfterFor and no notAfter, so that it cannot start
//     a pool or a direct push before it is decided again.
//   - Stops reach the upgrade in spec.hold, also after a timeout has freed its slot. A merge under any hold is unexpected. The pools of
//     a late merge get the next free slot.
//   - A rewrite happens only if a marked line or its neighbor has changed, since only then would the commit conflict or miss a marker.
//     The baseline of checks is recorded again every six hours.
//   - Only one controller deletes branches, that of the ClusterRepository. An upgrade first stores withdrawnAt, so a branch that is
//     missing without it was deleted by a user. Each name ends with a checksum of the hub's ID, by which the hub finds its branches
//     after their upgrades are gone.
//   - A deleted branch can be restored. An upgrade that has ended watches its cluster for another reviewTimeout, or until a later one
//     starts there. After a merge it holds the pools, which is the only write of an upgrade whose Rollout has ended.
package replace

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
)

// Method implements method.Method.
type Method struct{}

// Prepare announces a commit, searches templates for variables, disowns deferred pools, lets a pool replace a deleted machine, or deletes a machine that obstructs its control plane.
func (Method) Prepare(ctx context.Context, u method.Upgrade, step cluster.Step) error {
	if step.Action == cluster.AnnounceCommit {
		edits, _ := (Method{}).PlannedEdits(u) // The decision has seen no error.
		return u.Writer.MarkCluster(ctx, u.State.Cluster, announcement(u, edits))
	}
	if step.Action == cluster.RecordValues {
		return recordFindings(ctx, u)
	}
	if step.Action == cluster.DisownPools {
		return u.Writer.DisownPools(ctx, u.State.Cluster)
	}
	if g, found := u.State.Group(step.Group); found && step.Action == cluster.RefillPool {
		return releaseHold(ctx, u, g)
	}
	i := slices.IndexFunc(u.State.Machines, func(m capi.Machine) bool { return slices.Contains(step.Machines, m.Name) })
	if step.Action != cluster.DeleteMachine || i < 0 {
		return fmt.Errorf("unknown action %q", step.Action)
	}
	return u.Writer.DeleteMachine(ctx, u.State.Cluster, u.State.Machines[i])
}

// Start writes the target, and with the next call releases a hold: a pool must not continue with its previous spec.
func (Method) Start(ctx context.Context, u method.Upgrade, of workload.NodeGroup) error {
	g, found := plannedGroup(u, of.ID())
	if !found {
		return drive.ErrStale
	}
	if r := g.observed.Replacement; r.Spec != cluster.SpecOutdated && (r.Marked || g.observed.Ours) && g.observed.Held {
		return releaseHold(ctx, u, of)
	}
	if u.Repository != nil { // It continues a rollout that an earlier commit has started.
		return u.Writer.MarkCluster(ctx, u.State.Cluster, nil)
	}
	wanted := g.wanted()
	pools := inventory.Status("", u.State.WithoutDeletedPools()).Pools
	if len(pools) > 1 && !g.ControlPlane && u.Object.Spec.ClusterAPI.Templates.SharedByPools() {
		wanted.PreviousTemplate, _ = model.CommonTemplate(pools)
	}
	return g.writeTarget(ctx, wanted)
}

// Stop defers a pool in spec.topology while the version is not there yet. Later, Cluster API may propagate the version at any moment,
// and only a pause is certain to stop a MachineDeployment. A pause would not stop the provider of a MachinePool.
func (Method) Stop(ctx context.Context, u method.Upgrade, g workload.NodeGroup) error {
	c := u.State.Cluster
	if g.Summary != nil || getsVersionFromTopology(u, g) {
		return u.Writer.SetDeferred(ctx, c, writable(g), true)
	}
	return u.Writer.SetPaused(ctx, c, writable(g), true)
}

// Finish removes one obsolete hold, or one of the annotations that mark the upgrade's writes.
func (Method) Finish(ctx context.Context, u method.Upgrade, step cluster.Step) error {
	if g, found := u.State.Group(step.Group); found { // The upgrade continues, and needs its other annotations.
		return releaseHold(ctx, u, g)
	}
	if u.Observation.Replacement.ObsoleteRecord { // first, because removing a deferral makes the topology stale
		return u.Writer.ForgetVariables(ctx, u.State.Cluster)
	}
	for _, o := range u.Observation.Groups {
		if g, found := u.State.Group(o.ID()); found && holdMustGo(u, o) {
			return releaseHold(ctx, u, g)
		}
	}
	if c := u.State.Cluster; c.Annotations[workload.PendingCommitKey] != "" && marks(u, c.Meta) && !keepsAnnouncement(u) {
		return u.Writer.ForgetCommit(ctx, c)
	}
	_, err := unmark(ctx, u)
	return err
}

func holdMustGo(u method.Upgrade, o cluster.NodeGroup) bool {
	return o.HasObsoleteHold() || o.HoldBlocksDeletion(u.State.Cluster.Deleting)
}

// Cleanup holds the pools that the deleted upgrade has started, and removes its annotations and all obsolete holds. It does not wait
// for a control plane: the next upgrade does.
func (Method) Cleanup(ctx context.Context, u method.Upgrade, _ time.Time) (time.Duration, error) {
	state := u.State
	for _, g := range state.Groups {
		switch {
		case !marks(u, g.Meta) && !marks(u, state.Cluster.Meta), !mayContinue(state, g):
		case g.Summary == nil:
			return method.RetryDelay, u.Writer.SetPaused(ctx, state.Cluster, writable(g), true)
		case !state.HasTopology(g) && state.Cluster.Pool(g.Meta).Name != "":
			return method.RetryDelay, u.Writer.SetDeferred(ctx, state.Cluster, writable(g), true)
		}
	}
	if !u.Writer.Unclaimed && len(state.GroupsToSearch()) > 0 {
		return method.RetryDelay, recordFindings(ctx, u)
	}
	if wrote, err := unmark(ctx, u); wrote {
		return method.RetryDelay, err
	}
	if i := slices.IndexFunc(state.Groups, state.HoldIsObsolete); i >= 0 {
		return method.RetryDelay, releaseHold(ctx, u, state.Groups[i])
	}
	if u.Writer.Unclaimed && state.MayDisownPools() { // otherwise that follows the release of the claim
		return method.RetryDelay, u.Writer.DisownPools(ctx, state.Cluster)
	}
	return 0, nil
}

// mayContinue reports whether a pool has machines to replace, and no hold.
func mayContinue(state workload.ClusterState, g workload.NodeGroup) bool {
	hold := state.HoldOn(g)
	return !g.ControlPlane && !hold.Any() && hold.Foreign == "" && !state.Idle(g) && !g.Deleting && !state.Cluster.Deleting
}

func marks(u method.Upgrade, o capi.Meta) bool {
	return o.Annotations[workload.ReplacingKey] == u.Writer.Holder.String()
}

// unmark removes the upgrade's annotation from one object, and reports whether there was one.
func unmark(ctx context.Context, u method.Upgrade) (bool, error) {
	if u.State.VariableRecordIsObsolete() {
		return true, u.Writer.ForgetVariables(ctx, u.State.Cluster)
	}
	if u.State.PendingCommitIsObsolete() {
		return true, u.Writer.ForgetCommit(ctx, u.State.Cluster)
	}
	if g, found := u.State.ObsoleteTemplateRecord(); found {
		return true, u.Writer.ForgetTemplate(ctx, u.State.Cluster, writable(g))
	}
	objects := []drive.NodeGroup{{Meta: u.State.Cluster.Meta, GVK: u.Writer.Kinds.Cluster}}
	for _, g := range u.State.Groups {
		objects = append(objects, writable(g))
	}
	for _, o := range objects {
		if marks(u, o.Meta) {
			return true, u.Writer.Unmark(ctx, u.State.Cluster, o)
		}
	}
	return false, nil
}

// releaseHold removes one hold from a pool. A pause outlasts a deferral, or the pool would continue with its previous spec.
func releaseHold(ctx context.Context, u method.Upgrade, g workload.NodeGroup) error {
	if hold := u.State.HoldOn(g); hold.Paused && (!hold.Deferred || g.Deleting || u.State.Cluster.Deleting) || hold.Released {
		return u.Writer.SetPaused(ctx, u.State.Cluster, writable(g), false)
	}
	return u.Writer.SetDeferred(ctx, u.State.Cluster, writable(g), false)
}

func plannedGroup(u method.Upgrade, id string) (group, bool) {
	for _, p := range u.Groups {
		if p.Kind+"/"+p.Name == id {
			g := newGroup(u, p)
			return g, g.observed.Present
		}
	}
	return group{}, false
}

func writable(g workload.NodeGroup) drive.NodeGroup { return drive.NodeGroup{Meta: g.Meta, GVK: g.GVK} }

func (g group) writable() drive.NodeGroup {
	return drive.NodeGroup{Meta: g.Meta, GVK: g.GVK, Template: g.newTemplate()}
}

// wanted returns the target to write. A version that is newer than the target stays, unless a rollback undoes it.
func (g group) wanted() drive.Version {
	v := drive.Version{Version: g.upgrade.State.Provider().Complete(g.observed.Version), Class: g.upgrade.Object.Spec.ClusterAPI.ClusterClass}
	v.Variables = wantedVariables(g.upgrade)
	if g.planned.Undoes != "" { // Another spelling of the previous version would replace the old machines.
		v.Version = g.observed.Version
	}
	if g.versionWritten() { // only the image changes
		v.Version = cmp.Or(g.upgrade.State.Cluster.TopologyVersion, g.Version)
	}
	return v
}

// getsVersionFromTopology reports whether a pool is in a spec.topology that has yet to get the version.
func getsVersionFromTopology(u method.Upgrade, g workload.NodeGroup) bool {
	c := u.State.Cluster
	return c.Pool(g.Meta).Name != "" && !version.SpecFits(c.TopologyVersion, u.Groups[0].Version)
}
