// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Input describes a rollout to simulate and the events that occur during it.
type Input struct {
	// Name identifies the rollout, and is needed only when several rollouts run together. The rollout with the higher Priority goes
	// first, then the earlier one in the list.
	Name     string
	Priority int
	// Step is the version of the rollout if it is one of several of its policy, which share their Name.
	Step string
	// PatchedBy has the Names of the rollouts that patch the clusters of this minor upgrade.
	PatchedBy []string
	// Fleet is the state at From. Its plan must be committed, and its clusters must have their calendars, work and groups. A
	// cluster with unknown health counts as healthy. A cluster without work counts as one machine that takes no time. Run does not
	// change the fleet.
	Fleet policy.Fleet
	// From is when the rollout starts. Until is when the simulation stops at the latest; zero means one year later.
	From, Until time.Time
	// Events can be in any order. Those before From have already happened.
	Events []Event
	// ChannelMoves are the releases that a following policy finds in its channel during this rollout.
	ChannelMoves []ChannelMove
	// Versions are the versions of upgraded clusters, by architecture. The default is the version that the canaries have verified or
	// reached, or else Target. If there is none, upgraded clusters report no version.
	Versions map[string]string
	Target   string
	// Details complement the clusters of Fleet, by ID. They are optional.
	Details map[string]Details
	// MaxAttempts is how often a machine that fails is refreshed. The default is 3.
	MaxAttempts int
	// MaxDeferral is how long a cluster owner's deferral is honored. By default there is no limit.
	MaxDeferral time.Duration
	// Approved gives every approval as soon as it is needed.
	Approved bool
	// ReviewTime is how long each proposal awaits its merge.
	ReviewTime time.Duration
	// BeforeStart determines how a cluster is handled if its management cluster is unreachable before the upgrade starts.
	BeforeStart cluster.BeforeStart
	// MachineTimeout is how long Cluster API may make no progress before a cluster fails. The default is 30 minutes.
	MachineTimeout time.Duration
	// LogMachines adds an entry to the log for each machine.
	LogMachines bool
	// FormatTime formats the times in Result.Log and Result.Stopped. The default is UTC without a year.
	FormatTime func(time.Time) string
	// Lag is the longest delay until the hub sees a status, and until a cluster sees an intent. Delays are random, so the order can
	// change; Seed makes them repeatable. The hub always sees its own writes at once (invariant "Intent before effect").
	Lag  time.Duration
	Seed uint64
	// Decisions limits the number of whole decisions. Zero means no limit.
	Decisions int
	// Watch is called after every step, if it is set.
	Watch func(Step)
	// Brief logs only events unless FullLog is set, and allows incremental steps with Watch. Step.Before is then empty, and Step.After
	// is valid only during the call of Watch.
	Brief, FullLog bool
	// Progress, if set, is called whenever a cluster has reached a final phase.
	Progress func(done, total int)
	// Quiet turns the log off, and allows incremental steps.
	Quiet bool
}

// Details is the state of a cluster at Input.From that no decision about the rollout depends on.
type Details struct {
	// Architectures are the CPU architectures of its machines.
	Architectures []string
	// NodeGroups name the items of its work in messages.
	NodeGroups []NodeGroup
	// StartedAt is when its upgrade started, or zero.
	StartedAt time.Time
	// Running counts the machines in progress. RunningSince is when the last of them started.
	Running      int
	RunningSince time.Time
	// Repository and Proposal describe an upgrade that needs a merge. Proposal.Since is zero unless its review has started.
	Repository string
	Proposal   cluster.Proposal
}

// NodeGroup identifies a control plane or a pool.
type NodeGroup struct{ Kind, Name string }

// Step is one step of a rollout, as passed to Input.Watch.
type Step struct {
	// Rollout is the Name of the input.
	Rollout string
	At      time.Time
	// Before is the fleet that was decided on. After is the fleet with the new intents. They must not be changed.
	Before, After policy.Fleet
	// Decision is valid only if Decided is true. Otherwise the step only reports machines that started.
	Decision policy.Decision
	Decided  bool
	// Incremental means that Decision comes from policy.Incremental, and that only the clusters at the indexes Changed
	// differ from the last step.
	Incremental bool
	Changed     []int
	// Began lists the batches that started since the last step, in order.
	Began []Batch
}

// Batch is a group of machines of one cluster that start together.
type Batch struct {
	// At and Until are the start and end of the batch.
	At, Until time.Time
	// ID identifies the cluster. Work is the index in policy.Cluster.Work of the input: control plane before workers.
	ID   string
	Work int
	// Count is the number of machines.
	Count int
	// Claimed reports whether this rollout has claimed the cluster. LastContact is when the hub could last have stopped the
	// upgrade. It equals At while both are connected.
	Claimed     bool
	LastContact time.Time
}
