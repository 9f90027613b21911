// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package plan

import (
	"fmt"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/version"
)

// Candidate is the inventory data of a selected workload cluster. The caller has already matched its labels against the policy's selectors.
type Candidate struct {
	// ID is the name of the WorkloadCluster, Path is its user-facing name, such as "mgmt-a/shop/eu-1", and Member is the name of
	// its ManagementCluster.
	ID, Path, Member string
	// CanaryMatch is true if the policy names or selects the cluster as a canary.
	CanaryMatch bool
	// MovedAhead means that it has CanaryMatch only because a minor upgrade needs a result from its stage.
	MovedAhead bool
	// First means that it is upgraded first in its wave, because an earlier rollout has left it failed or partially upgraded.
	First bool
	// LagSince is since when it has lacked a release, if that is known. Within a wave, the longest lag goes first.
	LagSince time.Time
	// Manages counts the management clusters whose controllers it runs. With any, it goes last in its wave, and is no stand-in.
	Manages int
	// WaveMatches are the indices of the waves that name or select it, ascending. Waves with a percentage and those with
	// rest are not among them.
	WaveMatches []int
	// AtTarget is true if every machine is verified to be at the target, so that the cluster needs no upgrade.
	AtTarget bool
	// Unchecked means that it has not passed the checks after its last upgrade. It is then planned even if it is AtTarget.
	Unchecked bool
	// Known is true once the versions, architectures and replicas below have been read. Until then, the whole plan waits
	// (invariant "Unknown is never success").
	Known bool
	// ControlPlaneVersions and WorkerVersions are the distinct kubelet versions of its machines ("v1.33.4").
	ControlPlaneVersions, WorkerVersions []string
	// Carried indicates how many of the machines were last refreshed to this same target.
	Carried version.Carried
	// LiftWorkers lets its workers catch up with the minor version of the control plane, even if the policy refuses minor upgrades.
	LiftWorkers bool
	// Architectures are the distinct architectures of its machines.
	Architectures []string
	// Kubelets is the kubelet version per architecture of a cluster that is AtTarget. A canary's versions count as verified.
	Kubelets map[string]string
	// ControlPlaneReplicas is the number of control plane machines.
	ControlPlaneReplicas int
	// AllowSingleControlPlane has the effect of Input.AllowSingleControlPlane for this cluster only.
	AllowSingleControlPlane bool
	// Unsupported explains why the cluster cannot be upgraded in place. It is empty for a supported cluster.
	Unsupported string
	// Refusal has a reason if the cluster's provider cannot apply this target.
	Refusal policy.Waiting
	// MissingValues names the values that the release lacks for this cluster. If it is eligible, the whole plan waits.
	MissingValues []string
	// FailedBefore excludes a cluster that failed or was skipped in an earlier rollout of this target.
	FailedBefore bool
	// ClusterClass is the name of the cluster's ClusterClass, if it has one.
	ClusterClass string
	// DrainNotPermitted is true if the policy requires draining, but the hub lacks the permissions for it in the management cluster.
	DrainNotPermitted bool
}

// WaveSpec is one wave of the policy. Without Percent and Rest it takes the candidates that have its index in
// WaveMatches.
type WaveSpec struct {
	// Name is unique within the policy. The name of the catch-up wave is allowed only if it is the plan's only wave.
	Name string
	// Percent is the wave's share of the selected clusters other than canaries, rounded up. The clusters are taken from those that
	// are not in an earlier wave.
	Percent int
	// Rest assigns all remaining clusters to the wave.
	Rest bool
	// MaxConcurrency is the maximum number of clusters in progress. It defaults to 1.
	MaxConcurrency Amount
	// MaxFailures is the number of clusters that may fail without halting the rollout.
	MaxFailures Amount
}

// Counts resolves the limits of the wave against its number of planned clusters. That number is fixed once the plan is
// committed, while the limits can still be edited.
func (w WaveSpec) Counts(planned int) (maxConcurrency, maxFailures int) {
	return w.MaxConcurrency.AtLeastOne(planned), w.MaxFailures.Of(planned)
}

// Target is the desired state of the upgraded machines. Its JSON is part of Plan.Hash.
type Target struct {
	// Text is the target in the format of the annotation protocol, such as "channel=1.33-classic/stable".
	Text string `json:"Text"`
	// Version is the required kubelet version. "v1.33.9" accepts that patch or a later one, and "v1.33" any patch of 1.33.
	Version string `json:"Version"`
	// Architecture restricts the target to one architecture. It is required for a snap revision.
	Architecture string `json:"Architecture"`
	// MinorUpgrade allows upgrading clusters from an older minor version.
	MinorUpgrade bool `json:"MinorUpgrade"`
	// OnMovedHalt halts the rollout if a cluster reaches a version that no canary verified.
	OnMovedHalt bool `json:"OnMovedHalt"`
	// RefreshedAfter, if set, forces a refresh of machines that were last refreshed before this time, regardless of their version.
	RefreshedAfter time.Time `json:"RefreshedAfter,omitzero"`
	// Replaces is true if Cluster API replaces the machines. It then also moves the cluster to ClusterClass, if that is set.
	Replaces     bool   `json:"Replaces,omitzero"`
	ClusterClass string `json:"ClusterClass,omitzero"`
	// ControlPlaneTemplate and WorkerTemplate are the machine templates to which Cluster API moves a cluster without a ClusterClass,
	// if they are given.
	ControlPlaneTemplate string `json:"ControlPlaneTemplate,omitzero"`
	WorkerTemplate       string `json:"WorkerTemplate,omitzero"`
	// MergePools allows pools with different templates to get the same one.
	MergePools bool `json:"MergePools,omitzero"`
	// Values is a hash of the variables and of the values of the release, if there are any.
	Values string `json:"Values,omitzero"`
}

// Input is everything that a plan depends on.
type Input struct {
	Target Target
	// Order is the order in which the node groups of a cluster are upgraded. It defaults to policy.ControlPlaneFirst.
	Order policy.Order
	// AllowSingleControlPlane allows upgrading control planes of one or two machines, which are unavailable during the upgrade.
	AllowSingleControlPlane bool
	// AllowManagedTopology allows in-place upgrades of clusters with a ClusterClass, although Cluster API then rejects every other
	// version for them.
	AllowManagedTopology bool
	// Candidates are the selected clusters, in any order.
	Candidates []Candidate
	// NoCanaries omits the wave of the canaries.
	NoCanaries bool
	// AbsentCanaries are the canaries of the policy that are not among the selected clusters, as written.
	AbsentCanaries []string
	// Waves are the waves of the policy in order, excluding the canaries.
	Waves []WaveSpec
	// AbsentNames are the cluster names in spec.waves or spec.clusters that match no cluster, as written.
	AbsentNames []string
	// Omitted are the paths of the clusters that are no candidates because a tool keeps applying them.
	Omitted []string
}

// check validates the target, the waves and the cluster selection.
func (in Input) check() error {
	if _, err := version.Parse(in.Target.Version); err != nil {
		return &Error{Reason: policy.ReasonInvalid, Message: fmt.Sprintf("target.version: %v", err)}
	}
	if err := in.checkWaves(); err != nil {
		return err
	}
	switch {
	case len(in.AbsentCanaries) > 0:
		return planError(policy.ReasonClusterNotFound, "canaries %s are not among the selected clusters: correct them",
			policy.JoinNames(in.AbsentCanaries))
	case len(in.AbsentNames) > 0:
		return planError(policy.ReasonClusterNotFound, "no cluster is named %s: correct the name",
			policy.JoinNames(in.AbsentNames))
	case len(in.Candidates) == 0 && len(in.Omitted) > 0:
		return planError(policy.ReasonNoClusters, "the policy selects no cluster, since it omits those whose version a tool keeps applying: "+
			"declare %s in a ClusterRepository", policy.JoinNames(in.Omitted))
	case len(in.Candidates) == 0:
		return planError(policy.ReasonNoClusters, "the policy selects no cluster: change spec.clusters")
	}
	return nil
}

// checkWaves rejects conflicting waves and limits that are out of range.
func (in Input) checkWaves() error {
	names := map[string]bool{}
	for i, w := range in.Waves {
		if w.Percent < 0 || w.Percent > 100 || !w.MaxConcurrency.inRange(1) || !w.MaxFailures.inRange(0) {
			return planError(policy.ReasonInvalid, "wave %s: percent %d, maxConcurrency %s and maxFailures %s: use percentages from 1 to "+
				"100 (maxFailures from 0) and counts that are not negative", w.Name, w.Percent,
				w.MaxConcurrency, w.MaxFailures)
		}
		switch {
		case w.Name == CanaryWave || w.Name == catchUpWave && len(in.Waves) > 1:
			return planError(policy.ReasonInvalid, "waves[%d]: %s is a reserved name: choose another name", i,
				w.Name)
		case names[w.Name]:
			return planError(policy.ReasonInvalid, "waves[%d]: two waves are named %s: choose different names", i, w.Name)
		case w.Rest && i+1 < len(in.Waves):
			return planError(policy.ReasonInvalid, "waves[%d]: %s has rest: true, and %s comes after it: only the last wave may "+
				"have that", i, w.Name, in.Waves[i+1].Name)
		}
		names[w.Name] = true
	}
	return nil
}
