// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// Record is a Rollout with all that later decisions need to know about it.
type Record struct {
	Rollout

	UID       string
	CreatedAt time.Time
	Target    Target
	// Step means that its policy has several versions, and Wanted that the policy still has its target, apart from the values.
	Step, Wanted bool
	// Behind means that it is a catch-up, and Restart that a user has requested it.
	Behind, Restart bool
	// Repeats and Resumes mean that it was started by the action Repeat or Resume.
	Repeats, Resumes bool
	// Undoes is set for a rollback.
	Undoes *Undo
	// Restores has the images, markers and node groups of a rollback that is no correction.
	Restores Restoration
	// First are the paths of the clusters that an earlier rollout has left unfinished.
	First []string

	// NoRollback means that only a user rolls its clusters back.
	NoRollback bool
	// Migrated means that it was planned before rollouts had artifacts.
	Migrated bool
	// Total, Failed and UpgradedElsewhere count its clusters.
	Total, Failed, UpgradedElsewhere int
	Artifacts                        []policy.ArtifactState
	// VerifiedVersion is the version that its first clusters have reached, if that is known.
	VerifiedVersion string
	// PromotedAt is when automatic recovery has verified its release despite deferred clusters.
	PromotedAt time.Time
	// UserPromotedAt is when a user last ended one of its soaks.
	UserPromotedAt time.Time
	// StoppedBy is the reason of a halt, a cancellation or a supersession.
	StoppedBy string
	Checks    CheckRecord

	// draft means that it does not exist, and is planned only to find out whether any cluster needs it.
	draft bool
}

// Undo names the upgrade that a rollback undoes.
type Undo struct {
	Rollout, Upgrade string
	// Retries is how often the upgrade had been retried when it failed.
	Retries int
	// Dropped counts the earlier rollbacks of the attempt that may have been dropped: after a recovery, or an edit of the policy.
	Dropped int
	// To names the previous images, or is the artifact of a Correction.
	To string
	// Requested means that a user has started the rollback, and Partial that it has Restoration.Groups.
	Correction, Requested, Partial bool
}

// CheckRecord is what has happened to the checks of a rollout.
type CheckRecord struct {
	// Edited means that a Check has changed while the rollout was running.
	Edited bool
	// Overridden describes a check that has not passed, and that no user has accepted. OverriddenIn has the Cluster of each
	// artifact to which that applies.
	Overridden   string
	OverriddenIn []string
	// Caveat describes a failure that a user has accepted.
	Caveat string
	// SoakFailures describes the checks that have finally failed during a soak, by the path of their cluster.
	SoakFailures map[string]string
}

// Supersedes reports whether the rollout takes the place of another one of its policy.
func (r *Record) Supersedes(other *Record) bool {
	if r.isRollback() || other.isRollback() {
		return false
	}
	if !r.Step || !other.Step {
		return r.Number > other.Number
	}
	later := cmp.Or(cmp.Compare(r.Number, other.Number), cmp.Compare(r.Name, other.Name)) > 0 // A restart may get the same number.
	return later && SameMinor(r.Version, other.Version)
}

// isRollback, isCorrection and isRequested are false for nil.
func (r *Record) isRollback() bool { return r != nil && r.Undoes != nil }

func (r *Record) isCorrection() bool { return r.isRollback() && r.Undoes.Correction }

func (r *Record) isRequested() bool { return r.isRollback() && r.Undoes.Requested }

// isAutomatic reports whether the catalog, a catch-up or a recovery has caused the rollout, rather than a user.
func (r *Record) isAutomatic() bool {
	return !r.Restart && (r.Behind || r.Repeats || r.Target.hasValues())
}

// wasCancelled is true for nil, since deleting a Rollout cancels it.
func (r *Record) wasCancelled() bool {
	return r == nil || r.Phase == policy.PhaseCancelled || r.Deleting
}

// artifact returns the worst evidence among the scopes of an artifact, or the zero value.
func (r *Record) artifact(name string) policy.ArtifactState {
	with := func(evidence policy.Evidence) policy.ArtifactState {
		return policy.First(r.Artifacts, func(a policy.ArtifactState) bool { return a.Name == name && a.Evidence == evidence })
	}
	return cmp.Or(with(policy.EvidenceFailed), with(policy.EvidenceUntested), with(policy.EvidencePassed))
}

// artifactOf returns the evidence about the scope of an upgrade, or the zero value.
func (r *Record) artifactOf(u *Upgrade) policy.ArtifactState {
	return policy.First(r.Artifacts, func(a policy.ArtifactState) bool { return a.Scope() == u.scope() })
}

// hasPassedFor reports whether the artifact of an upgrade has passed within its scope.
func (r *Record) hasPassedFor(u *Upgrade) bool {
	return r.artifactOf(u).Evidence == policy.EvidencePassed
}

func (r *Record) hasFailedArtifact() bool {
	return slices.ContainsFunc(r.Artifacts, func(a policy.ArtifactState) bool { return a.Evidence == policy.EvidenceFailed })
}

// failedItsTrial reports whether an upgrade was the first with its artifact, and has failed that.
func (r *Record) failedItsTrial(u *Upgrade) bool {
	a := r.artifactOf(u)
	return a.Evidence == policy.EvidenceFailed && a.Cluster == u.Path
}

// Upgrade is a ClusterUpgrade.
type Upgrade struct {
	Name, Rollout, RolloutUID string
	// Cluster and ClusterUID are the ID and the UID of its Workload.
	Cluster, ClusterUID, Path string
	// Version is its target, and empty if it has no node group. From are the kubelet versions at planning.
	Version, Artifact string
	From              []string
	// Lookup and Coverage complete its policy.Scope.
	Lookup   string
	Coverage policy.Coverage
	// EmptyPool keeps the cluster from showing that it works.
	EmptyPool policy.EmptyPool
	// WritesVersion means that Cluster API replaces the machines, and Declared that the target is committed to Git.
	WritesVersion, Declared bool
	// Ineligible is the reason if the plan omits the cluster.
	Ineligible                                       string
	Canary, Trial, Repair, Skip, TriedAgain, LeftOut bool
	// Policy is the name of its policy. AllowsMinor means that its target has minorUpgrade: Allow, and RaisesMinor that it uses that.
	Policy                   string
	AllowsMinor, RaisesMinor bool
	// OwesSoak means that it has succeeded in a policy with patchedBy, and has not finished a soak that other clusters depend on.
	OwesSoak bool
	// Declined means that a user has deleted the branch of its proposal, and has not retried it.
	Declined bool
	// BypassesChecks means that a user has let it succeed without its checks.
	BypassesChecks bool
	// Failures is how often the cluster has failed in earlier rollouts.
	Retries, Failures int
	RolledBackBy      string

	Phase policy.ClusterPhase
	// Summary is Message without advice about a machine.
	Reason, Message, Summary      string
	CreatedAt, StartedAt, EndedAt time.Time
	// EarlierStartedAt is the start of an attempt that has changed the cluster, once a retry or a deferral has cleared StartedAt.
	EarlierStartedAt time.Time
	// Since is when it got its reason, and Machine the one at which it works or has failed.
	Since   time.Time
	Machine string
	// Written means that the target may have reached the cluster, and Verified that all its machines were verified.
	Written, Verified bool
	// Settled means that its cleanup has ended.
	Settled bool
	// Contradicted means that a source of evidence shows another version.
	Contradicted bool
	// LocalFailure is the reason of one that has deferred the cluster.
	LocalFailure string
	// NoInstance means that it has failed because a new Machine got no instance.
	NoInstance bool
	// FinalAt is set while a check fails beyond its timeout, and RetryUntil is how long a late machine may still join.
	FinalAt, RetryUntil time.Time
	// FailedJob reports whether a Job or a webhook has failed after the upgrade.
	FailedJob func() bool

	// Details and Checks are costly. The latter returns the results of the checks that observe the cluster after its upgrade.
	Details func() Details
	Checks  func() []policy.Check
}

// Details are the changes of an Upgrade.
type Details struct {
	// Changes are edits of variables and image fields. Markers are edits in Git, whose Field is the ID of the marker.
	Changes, Markers []Change
	// Ineffective means that its commit was never applied, or was reverted.
	Ineffective bool
	// Previous are the values and machine templates that the cluster had before, and Installed those that it gets.
	Previous, Installed []string
	// Verified are its node groups that have succeeded, as KIND/NAME.
	Verified []string
	// Reached are those in which it has verified at least one machine.
	Reached []string
	// Groups are what its node groups had before.
	Groups []GroupHistory
}

// GroupHistory is what a node group had before an upgrade.
type GroupHistory struct {
	// ID is KIND/NAME.
	ID string
	// Version is empty if it was not recorded. Template is set if the upgrade names another one.
	Version, Template string
	// Joined means that a machine with a later version has had a Node since.
	Joined bool
}

// Change is the edit of one field. An empty Pool stands for all without a change of their own.
type Change struct{ Field, Pool, From, To string }

func (u *Upgrade) scope() policy.Scope {
	return policy.Scope{Artifact: u.Artifact, Lookup: u.Lookup, Coverage: u.Coverage}
}

func (u *Upgrade) succeeded() bool { return u.Phase == policy.Succeeded }

func (u *Upgrade) wentFirst() bool { return u.Canary || u.Trial }

func (u *Upgrade) failed() bool { return u.Phase == policy.Failed }

// MayBlameArtifact reports whether the upgrade has failed in a way that its version or its image could have caused.
func (u *Upgrade) MayBlameArtifact() bool {
	unrelated := u.Reason == policy.ReasonChangedByOther || u.Reason == policy.ReasonMemberUnreachable || policy.IsLocalFailure(u.Reason)
	return u.failed() && !unrelated
}
