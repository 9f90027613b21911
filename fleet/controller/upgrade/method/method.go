// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package method defines the interface through which the hub upgrades a cluster. Each implementation is a package beside it, and
// registry.go of package upgrade lists them.
package method

import (
	"context"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/evidence"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/stored"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Method is a way to upgrade the machines of a cluster. It keeps no state. Each write requires the claim, is based on the objects in the
// Upgrade, and returns drive.ErrStale if they have changed.
type Method interface {
	// Observe completes the observation of an upgrade. It makes no request.
	Observe(Upgrade) cluster.Observation
	// Inspect adds the observations that need requests, such as a dry run. It changes nothing.
	Inspect(context.Context, Upgrade) (cluster.Observation, error)
	// Prepare carries out an action that only this method has.
	Prepare(context.Context, Upgrade, cluster.Step) error
	// Start starts or continues the upgrade of a node group.
	Start(context.Context, Upgrade, workload.NodeGroup) error
	// Stop keeps further machines of a node group from starting.
	Stop(context.Context, Upgrade, workload.NodeGroup) error
	// Finish removes the annotations and holds that are no longer needed at the end of an upgrade. It may take
	// several calls.
	Finish(context.Context, Upgrade, cluster.Step) error
	// Cleanup takes one step to stop a deleted upgrade and remove its leftovers, whichever method it used.
	// Upgrade.Object is nil. It returns when to be called again, or 0 when it is done.
	Cleanup(ctx context.Context, u Upgrade, now time.Time) (time.Duration, error)
}

// Committer is the part of a Method that commits a target to Git. It makes no request.
type Committer interface {
	// Edits returns the changes that give a cluster of the inventory its target, or why they must not be committed.
	Edits([]commit.Marker, *fleetv1.ClusterUpgrade, *fleetv1.WorkloadClusterStatus) ([]commit.Edit, error)
	// PlannedEdits is Edits for the cluster as it is now.
	PlannedEdits(Upgrade) ([]commit.Edit, error)
	// RevertEdits returns the changes that undo the stored commit, or why it must not be reverted.
	RevertEdits(Upgrade) ([]commit.Edit, error)
	// HasTarget reports whether the files were read, and a commit of the target would change no marked value.
	HasTarget(Upgrade) bool
	// ObserveTool adds the state of the GitOps tool to the observation of the commit.
	ObserveTool(Upgrade, workload.Tool)
	// NewCommit returns the status to store before a push.
	NewCommit(Upgrade) *fleetv1.CommitStatus
	// ConfirmedCommit returns status.commit with the result of its push. It is nil if no push has taken effect, and none can.
	ConfirmedCommit(Upgrade) *fleetv1.CommitStatus
}

// RetryDelay is when Cleanup is called again after a write.
const RetryDelay = 500 * time.Millisecond

// Upgrade is the input of a Method.
type Upgrade struct {
	Object *fleetv1.ClusterUpgrade
	// Groups are the planned node groups, and pools that were added since.
	Groups []fleetv1.UpgradeOwner
	State  workload.ClusterState
	// Observation holds the method-independent fields, and later the results of Observe and Inspect.
	Observation cluster.Observation
	Engine      Engine
	Writer      drive.Member
	// Templates is empty unless the target has images.
	Templates Templates
	// Repository is nil unless Git declares the cluster, or did at planning.
	Repository *Repository
	// NodeRevisions are the snap revisions that the Nodes report, by the name of their Machine. A Machine whose Node reports none has
	// no entry. It is nil unless the workload cluster was read.
	NodeRevisions map[string]string
}

// Templates has the current machine templates of a cluster.
type Templates struct {
	// Read lacks the templates that do not exist or could not be read. Err is the first error of a read that may succeed later.
	Read map[capi.Ref]*unstructured.Unstructured
	Err  error
	// Registration decides which kinds may be copied.
	Registration *fleetv1.ManagementCluster
}

// Repository describes the ClusterRepository of a cluster, and the last read of its files.
type Repository struct {
	commit.State
	// Name of the ClusterRepository. Deleted means that it no longer exists, and Deleting that it is only kept for commits that wait.
	Name              string
	Deleted, Deleting bool
	// Guarded means that the management cluster has a guard that refuses a reverted commit.
	Guarded bool
	// Spec is the current one of the ClusterRepository; zero if it is deleted.
	Spec fleetv1.ClusterRepositorySpec
	// Rollback means that the upgrade belongs to a rollback or a correction.
	Rollback bool
	// DeletionError is why the hub could not delete a branch of the repository.
	DeletionError string
	// VerifiedValues are read from fleetv1.CommittedValuesAnnotation.
	VerifiedValues map[string]string
	// ReplacedValues are read from fleetv1.ReplacedValuesAnnotation.
	ReplacedValues []string
	// Hub reads the ClusterRepository and its Secret.
	Hub client.Reader
}

// Engine describes the engine of a management cluster.
type Engine struct {
	// Hub is the ID of the hub in which it runs; empty for an agent.
	Hub string
	// Absent and ProviderAbsent mean that the agent or the provider that it needs is not running.
	Absent, ProviderAbsent bool
	// Batches means that each request names its machines, because a check runs between them.
	Batches bool
}

// Planned describes a node group in the terms of a plan.
func Planned(g workload.NodeGroup, target, version string) fleetv1.UpgradeOwner {
	role := fleetv1.RoleWorkers
	if g.ControlPlane {
		role = fleetv1.RoleControlPlane
	}
	return fleetv1.UpgradeOwner{Kind: g.GVK.Kind, Name: g.Name, Role: role, Target: target, Version: version}
}

// ObserveGroup finds a planned node group, and returns the observation that all methods share.
func (u Upgrade) ObserveGroup(p fleetv1.UpgradeOwner) (workload.NodeGroup, cluster.NodeGroup) {
	o := cluster.NodeGroup{Kind: p.Kind, Name: p.Name, Role: cluster.Role(p.Role), Target: p.Target, Version: p.Version}
	previous := u.Progress(o)
	o.GrantedAt, o.Write = fleetv1.Instant(previous.GrantedAt), stored.LoadWrite(&u.Object.Status, previous)
	o.MovedAt = fleetv1.Instant(u.Object.Status.LastProgressAt) // The status lists only some machines.
	for _, m := range u.Object.Status.Machines {
		for _, at := range [...]time.Time{fleetv1.Instant(m.StartedAt), fleetv1.Instant(m.EndedAt)} {
			if m.Owner == p.Name && at.After(o.MovedAt) {
				o.MovedAt = at
			}
		}
	}
	o.Gone = o.Role == cluster.Workers && u.State.Gone(p.Kind, p.Name)
	g, found := u.State.Group(o.ID())
	if !found || Planned(g, p.Target, p.Version).Role != p.Role {
		return workload.NodeGroup{}, o
	}
	o.Present, o.Deleting = true, g.Deleting
	if g.Paused {
		o.Paused = capi.PausedAnnotation
	}
	o.Replicas, o.Health = int(ptr.Deref(g.Replicas, 1)), Verdict(g.Health) // one is the API server's default
	return g, o
}

// Subject returns a node group as package evidence needs it.
func (u *Upgrade) Subject(g workload.NodeGroup, p fleetv1.UpgradeOwner) evidence.Subject {
	s := evidence.Subject{State: &u.State, Group: g, Version: p.Version, NewMachines: u.Observation.Method.Traits().WritesVersion}
	if s.NewMachines {
		s.NewTemplate = p.PreviousTemplate != "" || u.setsTopologyImage()
		if c := u.Object.Status.Commit; c != nil && g.TemplateChanged(c.Templates) {
			s.NewTemplate = true
		}
	}
	return s
}

// AllowsSingleControlPlane reports whether a control plane may be upgraded that loses its quorum when one machine is down.
func (u Upgrade) AllowsSingleControlPlane() bool {
	return u.Object.Spec.Upgrade.SingleControlPlane.Allows(u.State.Cluster.Annotations[fleetv1.AllowSingleControlPlaneAnnotation] == "true")
}

// Progress returns the stored progress of a node group.
func (u Upgrade) Progress(o cluster.NodeGroup) fleetv1.OwnerProgress {
	for _, p := range u.Object.Status.Owners {
		if p.Kind == o.Kind && p.Name == o.Name {
			return p
		}
	}
	return fleetv1.OwnerProgress{}
}

// Verdict converts a verdict for package cluster.
func Verdict(v capi.Verdict) cluster.Verdict {
	return cluster.Verdict{Status: cluster.Status(v.Status), Message: v.Message}
}

// Unfinished reports whether a node group that still exists is not upgraded yet.
func Unfinished(groups []cluster.NodeGroup) bool {
	return slices.ContainsFunc(groups, func(g cluster.NodeGroup) bool { return !g.Gone && !g.Upgraded() })
}

// setsTopologyImage reports whether the target has a ClusterClass or variables for the cluster.
func (u *Upgrade) setsTopologyImage() bool {
	t := u.Object.Spec.ClusterAPI
	return u.State.Cluster.Class != "" && (t.ClusterClass != "" || len(t.VariableList()) > 0)
}

// UnreadyFirst reports whether an upgrade starts with a machine that an earlier refresh has left NotReady. Otherwise a user's bypass of
// the cluster's health would have no effect on that machine.
func UnreadyFirst(cu *fleetv1.ClusterUpgrade) bool {
	isRequested := model.Traits(cu).InstallsSnap && cu.Spec.Urgent != nil && slices.Contains(cu.Spec.Urgent.Bypass, fleetv1.BypassHealth)
	return cu.Spec.UnreadyFirst || isRequested
}
