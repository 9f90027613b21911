// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Input is a rollout to simulate, and the events that happen.
type Input struct {
	// Name of the rollout, needed only when several rollouts run together. The rollout with the higher Priority goes
	// first, then the earlier one in the list.
	Name     string
	Priority int
	// Step is the version of the rollout if it is one of several of its policy, which share their Name.
	Step string
	// Fleet at the time From: committed, and its clusters have calendars, work and groups. A cluster with unknown
	// health counts as healthy. A cluster without work counts as one machine that takes no time. Run does not change
	// the fleet.
	Fleet policy.Fleet
	// From is when the rollout begins. Until is when the simulation stops at the latest; zero means one year later.
	From, Until time.Time
	// Events in any order. Those before From have already happened.
	Events []Event
	// Versions that clusters get, by architecture. The default is v1.33.9 on amd64.
	Versions map[string]string
	// Approved gives every approval as soon as it is needed.
	Approved bool
	// BeforeStart decides about a cluster that has not begun and whose member does not answer.
	BeforeStart cluster.BeforeStart
	// MachineTimeout is how long Cluster API may make no progress before a cluster fails. The default is 30 minutes.
	MachineTimeout time.Duration
	// LogMachines adds an entry to the log for each machine.
	LogMachines bool
	// Lag is the longest delay until the hub sees a status, and until a cluster sees an intent. Delays are random, so
	// the order can change; Seed makes them repeatable. The hub always sees its own writes at once (law 4).
	Lag  time.Duration
	Seed uint64
	// Decisions is the highest number of decisions. Zero means no limit.
	Decisions int
	// Watch is called after every step, if it is set.
	Watch func(Step)
	// Brief logs only events, and allows incremental steps while all waits are routine. Step.Before is then empty, and Step.After
	// is valid only during the call of Watch.
	Brief bool
	// Progress, if set, is called whenever a cluster has reached a final phase.
	Progress func(done, total int)
	// Quiet turns the log off, and allows incremental steps.
	Quiet bool
}

// Step is one step of a rollout, for checks.
type Step struct {
	// Rollout is the Name of the input.
	Rollout string
	At      time.Time
	// Before is the fleet that was decided on. After is the fleet with the new intents. They must not be changed.
	Before, After policy.Fleet
	// Decision of this step. If Decided is false there was none, and only machines began.
	Decision policy.Decision
	Decided  bool
	// Incremental means that Decision has only its phase, wave and intents, and that only the clusters at the indexes Changed
	// differ from the last step.
	Incremental bool
	Changed     []int
	// Began are the machines that began since the last step, in order.
	Began []Batch
}

// Batch is a group of machines of one cluster that begin together.
type Batch struct {
	// At is when they begin. Until is when they end.
	At, Until time.Time
	// ID of the cluster. Work is the index in policy.Cluster.Work of the input: control plane before workers.
	ID   string
	Work int
	// Count is the number of machines.
	Count int
	// Claimed reports whether this rollout has claimed the cluster. LastContact is when the hub could last tell the
	// cluster to stop. It equals At while both are connected.
	Claimed     bool
	LastContact time.Time
}
