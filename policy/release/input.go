// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// Policy is everything that the next rollout of a RolloutPolicy depends on.
type Policy struct {
	// Namespace and Catalog appear in messages.
	Namespace, Catalog string
	// Following is how the policy selects among the releases of its catalog. It is nil if the policy names its versions.
	Following *plan.Following
	// OneVersion means that the policy has one step, whose rollout reports on all its clusters even if none needs an upgrade.
	OneVersion bool
	// Sequential means that clusters move from one minor version to the next, so that one step runs at a time.
	Sequential bool
	// OnlyMinorUpgrade means that the policy has patchedBy.
	OnlyMinorUpgrade bool
	// Paused is spec.paused, Recovers is recovery: Automatic, and UpgradesBehind is catchUp.behind: Upgrade.
	Paused, Recovers, UpgradesBehind bool
	// Steps are in ascending order.
	Steps    []Step
	Clusters []Cluster
	// InventoryLags means that a cluster that was upgraded a moment ago is not yet recorded as such.
	InventoryLags bool
	// Preview plans a rollout without creating it. That reads the whole fleet, so Next asks only about one that it would start,
	// and about the first of a step.
	Preview func(Proposal) Preview
}

// Cluster is a selected cluster.
type Cluster struct {
	Path string
	// Minor is the minor version of its control plane, such as 34. If that is not known it is -1, and Unsupported may say why.
	Minor       int
	Unsupported string
}

// Step is one minor version of a policy.
type Step struct {
	// Minor is 34 for v1.34.
	Minor int
	// TakesMinorUpgrades means that the clusters of the previous minor version are upgraded to this one.
	TakesMinorUpgrades bool
	// Complete means that a policy with patchedBy has no cluster left to upgrade.
	Complete bool
	// Last is its last rollout, or the zero value if it has none with the current target of the policy.
	Last Rollout
	// TargetEdited means that an unfinished rollout still has an earlier target of a policy with one version.
	TargetEdited bool

	// Named is the version that the policy names, and why its catalog withholds that. It is unused with Policy.Following.
	Named Offer
	// Releases are the candidates for Policy.Following. Unpublished means that the catalog has never had one.
	Releases    []plan.Release
	Unpublished bool
	// Withdrawn is a release that the step would install if a user accepted it.
	Withdrawn Offer
	// AboveMax is the newest release that follow.maxVersions keeps from its clusters.
	AboveMax Offer
	// Unfinished are the versions that clusters with a ClusterClass must finish, the oldest first.
	Unfinished []Unfinished
	// Inherited takes the place of the next release after the loss of a hub. It either waits for a user, or is resumed.
	Inherited Offer
}

// Offer is a version, and why it cannot start yet. Either may be empty.
type Offer struct {
	Version string
	// Retained identifies the values if the catalog has replaced and retained them. It is empty for the current ones.
	Retained string
	Waiting  policy.Waiting
	// ExpeditedUntil is until when minAge is waived for the release.
	ExpeditedUntil time.Time
}

func (o Offer) qualifies() bool { return o.Version != "" && o.Waiting.Reason == "" }

// Rollout is the state of a rollout.
type Rollout struct {
	Name, Version string
	Phase         policy.Phase
	// Number counts the rollouts of the policy. It is zero if the Rollout was deleted.
	Number int64
	// Running means that it exists and has not ended. EndedAt is set if it exists and has.
	Running bool
	EndedAt time.Time
	// Planned means that its plan is committed, and Deleting that it is being deleted.
	Planned, Deleting bool
	// Manual means that only a user continues it once it has stopped, even if its policy recovers by default.
	Manual bool
	// Finishes means that it was started by the action Finish.
	Finishes bool
	// RaisesMinor means that its plan takes a cluster to another minor version.
	RaisesMinor bool
	// Reason is why it waits. RequiresAction means that this does not clear by itself.
	Reason         string
	RequiresAction bool
	// Done, Active, Pending and Deferred count its clusters.
	Done, Active, Pending, Deferred int
	// FrozenByName is the part of Pending that a Freeze lists by name.
	FrozenByName int
	// StartedAt is when its first cluster started. WaitingSince and WaitingUntil bound its wait, where they are known.
	StartedAt, WaitingSince, WaitingUntil time.Time
	// SoaksUntil is when its current soak ends, or zero unless the clock of one runs.
	SoaksUntil time.Time
	// SupersedableUntil is set while its remaining clusters wait for a distant window. A successor that starts by then reaches them in
	// time.
	SupersedableUntil time.Time

	// NewValues means that the catalog has replaced the values of one of its clusters.
	NewValues bool
	// Offered means that the catalog still has its version with its values, and that nothing blocks or suspends them.
	Offered bool
	// CatchUpExpeditedUntil is set if its release is expedited, and it has ended with clusters that catch up without BehindPause.
	CatchUpExpeditedUntil time.Time
	// Lapse has a reason if the release may be rolled out again.
	Lapse Lapse
	// MissingValues names the clusters that were selected after its end, and lack a value.
	MissingValues policy.Waiting
}

func (r Rollout) completed() bool {
	return r.Phase == policy.PhaseSucceeded || r.Phase == policy.PhaseCompletedWithFailures
}

// Preview summarizes the plan that a rollout would have.
type Preview struct {
	// Upgrades counts the clusters that it would upgrade.
	Upgrades int
	// RaisesMinor means that it would take a cluster to another minor version.
	RaisesMinor bool
	// AtTarget means that its clusters already have the release.
	AtTarget bool
	// Unplannable means that it has clusters, and would report why they cannot be planned.
	Unplannable bool
	Ineligible  []plan.Ineligible
}
