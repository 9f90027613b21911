// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
)

// State is everything that the decisions about one RolloutPolicy depend on.
type State struct {
	// Policy has the settings that Next reads. Decide adds its steps and clusters.
	Policy   Policy
	Settings Settings
	Catalog  Catalog
	// Rollouts belong to the policy, and are in any order.
	Rollouts []*Record
	// Status is what the policy has stored. After is the same for the policy in follow.after, and nil if there is none.
	Status Status
	After  *Status
	// Stages are the policy in follow.after and those that it follows, in that order. Only follow.afterTimeout needs them.
	Stages []Stage
	// OthersRollBack means that another policy of the namespace has a rollback. Only then does a rollout look for their findings.
	OthersRollBack bool
	// RunningSince is when this hub has started, or zero for one that has always run.
	RunningSince time.Time
	// Followers are the policies that name this one in follow.after.
	Followers []Follower
	// InMinorUpgrade returns the clusters of the namespace that record a minor upgrade. It may be nil.
	InMinorUpgrade func() []*Workload
	// Links are the policies in patchedBy, or for a patch policy those that name it there.
	Links []Link
	Fleet Fleet
}

// Settings are the fields of a policy that Policy does not have.
type Settings struct {
	CreatedAt time.Time
	// Versions lists the targets that the policy names. It is empty if the policy follows a catalog.
	Versions []string
	// UpTo and MaxMinorsBehind limit the minor upgrades of a policy that follows a catalog.
	UpTo            string
	MaxMinorsBehind *int
	// MaxVersions limit the versions that it installs within each minor version.
	MaxVersions MaxVersions
	// OnlyNewest means that the target is a channel, which installs the newest release of its minor version.
	OnlyNewest bool
	// FollowsRevisions means that snap revisions are the values of its releases. UsesValues includes that.
	FollowsRevisions, UsesValues bool
	InstallsSnap                 bool
	Order                        policy.Order
	// HasCanaries is false for canaries: {none: true}. RollsBack is rollback: Images or Patches, and RollsBackPatches only the latter.
	HasCanaries, RollsBack, RollsBackPatches bool
	// Soak is canaries.soakDuration.
	Soak time.Duration
	// Dismissals are the faults that a user has declared unrelated, as Incident.Dismissal returns them.
	Dismissals []string
	// AfterTimeout is follow.afterTimeout, or zero.
	AfterTimeout time.Duration
	// Accepted are the releases that a user has exempted from follow.after and follow.minAge, as Target.Name returns them.
	Accepted []string
}

// Status is what a policy has stored about its releases.
type Status struct {
	// Name identifies the policy.
	Name string
	// Number and Rollout identify its newest rollout, which may have been deleted since. HadTarget means that this had the
	// current target of a policy with one version.
	Number    int64
	Rollout   string
	HadTarget bool
	Steps     []StepStatus

	Verified, Unverified []Verification
	Suspensions          []Suspension
	Evidence             Ledger
	Incidents            []Incident
	// ObservedSince is when the hub first reviewed the clusters of the policy for incidents.
	ObservedSince time.Time
	// Lag returns the recorded lag of a cluster. It is nil if the policy has no records. Lags are the distinct ones.
	Lag  func(cluster string) Lag
	Lags []Lag
	// InheritedLag returns the lag that another policy with the same catalog has recorded for a cluster, or zero. It may be nil.
	InheritedLag func(cluster string) Lag
	// Expedited has until when releases are expedited, by Target.Name.
	Expedited map[string]time.Time
	// Fixes has the last expedited release of each minor version.
	Fixes []Fix
}

// StepStatus is the state of one minor version.
type StepStatus struct {
	Minor int
	// Rollout is the name of its last rollout, if it has one. Values is the Target.Fingerprint of that.
	Rollout, Version, Values string
	Phase                    policy.Phase
	// Behind is nil until that rollout has a plan.
	Behind *Behind
	// Withdrawn is a version that would start if a user accepted it.
	Withdrawn  string
	Outcome    Outcome
	AfterClock AfterClock
}

// Follower is a policy that installs what another one has verified.
type Follower struct {
	Recovers, HasCanaries bool
	// Minors has the minor version of each of its steps.
	Minors   []int
	Verified []Verification
	Lags     []Lag
	// Kinds returns the kinds of machines in its clusters that have the minor version of a release. It is costly.
	Kinds func(version string) []string
}

// Fleet converts the objects that are too many to convert for each decision. The rules call it only if the result matters.
type Fleet interface {
	// Target returns what the policy installs for a version, with the current values of its catalog.
	Target(version string, minorUpgrade bool) Target
	// Selected returns the clusters of the policy, and Workloads all of its namespace. Workload returns nil for an unknown ID.
	Selected() []*Workload
	Workloads() []*Workload
	Workload(id string) *Workload
	// Upgrades returns the ClusterUpgrades of all policies in the namespace.
	Upgrades() []*Upgrade
	// Accepts reports whether the distribution of any selected cluster has versions of this form, such as v1.34.2+rke2r1.
	Accepts(version string) bool
	// CanRestore reports whether a Rollout can have these images for a cluster as its target.
	CanRestore(w *Workload, r Restoration) bool
}

func (s *State) follows() bool { return s.Policy.Following != nil }

// rollout returns the Rollout of the policy with a name, or nil.
func (s *State) rollout(name string) *Record {
	return policy.First(s.Rollouts, func(r *Record) bool { return r.Name == name })
}

// releases returns the Rollouts that are no rollbacks, the newest first.
func (s *State) releases() []*Record {
	all := slices.DeleteFunc(slices.Clone(s.Rollouts), (*Record).isRollback)
	slices.SortStableFunc(all, func(a, b *Record) int { return cmp.Compare(b.Number, a.Number) })
	return all
}

// upgradesOf returns the upgrades of a rollout.
func (s *State) upgradesOf(r *Record) []*Upgrade {
	return policy.Filter(s.Fleet.Upgrades(), func(u *Upgrade) bool { return u.RolloutUID == r.UID })
}

// workloadOf returns the cluster of an upgrade, or nil if that was deleted, even if another one has its name now.
func (s *State) workloadOf(u *Upgrade) *Workload {
	if w := s.Fleet.Workload(u.Cluster); w != nil && w.UID == u.ClusterUID {
		return w
	}
	return nil
}

// NextNumber returns the number of the policy's next Rollout.
func (s *State) NextNumber() int64 {
	highest := s.Status.Number
	for _, r := range s.Rollouts {
		highest = max(highest, r.Number)
	}
	return highest + 1
}
