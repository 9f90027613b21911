// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"cmp"
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/version"
	"github.com/windlass-dev/windlass/policy/window"
)

// rolloutCluster simulates one cluster of one rollout: the upgrade controller on the hub, which calls cluster.Next, and the
// machines in the management cluster.
type rolloutCluster struct {
	*rollout
	*sharedCluster

	// index is the position of the cluster in fleet.Clusters.
	index int
	// written holds the latest instructions from the rollout, and read those that the controller has observed.
	written, read instructions
	// stored is the state that the controller persists between steps. The rest of an observation is rebuilt each time.
	stored cluster.Observation
	// nextReconcile is the time of the next scheduled reconcile, or zero if there is none.
	nextReconcile time.Time
	// checkDeadlines are the check timeouts for which a reconcile is scheduled.
	checkDeadlines []time.Time

	// planned is all the work, by node group: the control plane before the workers.
	planned    []policy.Work
	nodeGroups []NodeGroup
	// granted counts the node groups that were given the target. upgrading is set while the last of them still has it.
	granted   int
	upgrading bool
	// startBefore is the time at which the permission to start machines expires.
	startBefore time.Time

	// work is the remaining work. workIndex is the index of its first item in planned. total and done count machines.
	work                   []policy.Work
	workIndex, total, done int
	running                *Batch
	// failure is the error with which the next machine has permanently failed.
	failure string
	// held is set while the hub keeps Cluster API from continuing with a pool.
	held bool

	// review is the state of its proposal, which was pushed at proposedAt. A reconcile is scheduled for mergeAt.
	review              policy.Review
	proposedAt, mergeAt time.Time

	// status is the status that the controller reported last. reportNumber counts reports; lastReceived is the newest that the hub saw.
	status       policy.Cluster
	lastReceived int
	reportNumber int

	result ClusterResult
	// lastWindow is the window in which machines last started.
	lastWindow window.Span
}

// instructions correspond to the fields that the rollout controller writes to the spec of a ClusterUpgrade.
type instructions struct {
	// generation counts the changes.
	generation int
	intent     policy.Intent
	notAfter   time.Time
	// notAfterFor is the role that notAfter was calculated for.
	notAfterFor groupRole
	hold        policy.Waiting
	// waveOpen is only set for a cluster whose wait depends on it.
	waveOpen bool
}

func newRolloutCluster(r *rollout, index int, shared *sharedCluster) *rolloutCluster {
	c := r.fleet.Clusters[index]
	rc := &rolloutCluster{
		rollout: r, sharedCluster: shared, index: index, status: c, planned: c.Work, work: slices.Clone(c.Work),
		nodeGroups: r.in.Details[c.ID].NodeGroups,
		stored: cluster.Observation{
			Phase: c.Phase, Reason: c.Reason, Message: c.Message, Fault: c.Fault, LastError: c.LastError, Settled: c.Settled,
			Since: cmp.Or(c.Since, r.now), // A blocked cluster is deferred some time after that.
			Brief: true,                   // the plan has the warning
		},
	}
	if c.Reason == policy.ReasonWaiting { // That wait has an end only with refreshedAfter.
		rc.stored.NotBefore = c.Until
	}
	if len(rc.planned) == 0 {
		rc.planned = []policy.Work{{Machines: 1}}
		rc.work = slices.Clone(rc.planned)
	}
	for _, work := range rc.planned {
		rc.total += work.Machines
	}
	switch c.Phase {
	case policy.Verifying:
		rc.work, rc.workIndex = nil, len(rc.planned)
		fallthrough
	case policy.Progressing, policy.Holding:
		rc.stored.StartedAt, shared.holder, rc.upgrading = r.now, rc, c.Phase != policy.Verifying
	case policy.Failed:
		rc.failure = c.LastError
	case policy.Pending, policy.Deferred, policy.Succeeded, policy.Ineligible, policy.Skipped, policy.Removed, "":
	}
	rc.dropFinishedWork()
	if shared.holder == rc {
		rc.granted = min(rc.workIndex+1, len(rc.planned))
	}
	rc.written = instructions{intent: c.Intent, notAfter: c.NotAfter, notAfterFor: rc.nextRole(c)}
	if endsByGate(c) {
		rc.written.hold = reportedWait(c)
	}
	rc.result = ClusterResult{ID: c.ID, Path: c.Path, Member: c.Member, Phase: c.Phase, Trial: c.Trial}
	if c.Wave >= 0 && c.Wave < len(r.fleet.Waves) {
		rc.result.Wave = r.fleet.Waves[c.Wave].Name
	}
	rc.restoreReview(c)
	rc.restoreProgress(c)
	return rc
}

// restoreProgress continues an upgrade that started before the simulation. Without details, the machines in progress start again.
func (rc *rolloutCluster) restoreProgress(c policy.Cluster) {
	d := rc.in.Details[c.ID]
	if cluster.Final(c.Phase) {
		rc.result.Ended, rc.result.Version = c.EndedAt, oldestVersion(c.Versions)
	}
	if d.StartedAt.IsZero() {
		return
	}
	rc.result.Began = d.StartedAt
	rc.countWindow(d.StartedAt)
	switch {
	case !rc.upgrading:
	case len(c.Work) == 0 || len(rc.work) == 0: // only the verification is left
		rc.work, rc.workIndex, rc.upgrading = nil, len(rc.planned), false
	case d.Running == 0:
		rc.granted, rc.upgrading = rc.workIndex, false
	default:
		rc.runBatch(policy.Earlier(d.RunningSince, rc.now), d.Running)
	}
}

// maxSteps is how many steps a controller may take at one instant. The longest sequence needs ten.
const maxSteps = 50

// reconcile simulates the upgrade controller: it takes steps until there is none, and reports its status. Machines continue
// even while the hub is down.
func (rc *rolloutCluster) reconcile() {
	rc.finishMachines()
	defer rc.startMachines()
	if rc.hubDown() {
		rc.followReview()
		return
	}
	rc.read = rc.written
	rc.followReview()
	if b := rc.blocked; b != nil && b.Phase == policy.Deferred && rc.holder != rc {
		rc.report(cluster.Step{
			Phase: b.Phase, Reason: b.Reason, Message: b.Message, WaitUntil: b.Until, RequiresAction: b.RequiresAction,
		})
		return
	}
	step := cluster.Next(rc.observe(), rc.now)
	for range maxSteps {
		if changed := rc.store(step); step.Action == cluster.None && !changed {
			break
		}
		rc.applyStep(step)
		step = cluster.Next(rc.observe(), rc.now)
	}
	rc.requeueAt(step.Recheck)
	if step.Reason != policy.ReasonWindowEnded { // the next decision reports when the cluster continues
		rc.report(step)
	}
}

// requeueAt schedules the next reconcile, replacing any that it scheduled before.
func (rc *rolloutCluster) requeueAt(at time.Time) {
	if at.Equal(rc.nextReconcile) {
		return
	}
	rc.nextReconcile = at
	if at.IsZero() {
		return
	}
	rc.queue.schedule(at, func() {
		if rc.nextReconcile.Equal(at) {
			rc.nextReconcile = time.Time{}
			rc.reconcile()
		}
	})
}

// report logs a changed status and sends it to the hub.
func (rc *rolloutCluster) report(step cluster.Step) {
	previous, status := rc.status, rc.status
	status.Phase, status.Reason, status.Message = step.Phase, step.Reason, step.Message
	status.Fault = step.Fault
	status.Until, status.RequiresAction = step.WaitUntil, step.RequiresAction
	status.LastError, status.Settled = step.LastError, step.Settled
	status.Changed = status.Changed || rc.granted > 0
	status.Review = rc.review
	status.Work, status.Health, status.HealthSince = rc.work, rc.health, rc.healthSince
	status.PausedSince = rc.pausedSince
	status.UnpausedAt = rc.unpausedAt
	status.Removed = status.Removed || rc.deleted && rc.fleet.Recovers
	if cluster.Final(status.Phase) && !cluster.Final(previous.Phase) {
		rc.recordEnd(&status)
	}
	if status.Phase != previous.Phase || status.Reason != previous.Reason {
		status.Since = policy.Later(rc.now, rc.in.From) // A later step has not waited before it exists.
		rc.lastChange, rc.idleDecisions = rc.now, 0
		rc.logPhase(status)
	}
	rc.status = status
	rc.result.Fault = status.Fault
	rc.result.Phase, rc.result.Reason, rc.result.Message = status.Phase, status.Reason, status.Message
	rc.reportNumber++
	reportNumber, read := rc.reportNumber, rc.read
	keepsClaim := rc.review == policy.ReviewOpen && status.Phase == policy.Deferred // It needs no slot for that.
	released := (rc.holder != rc || keepsClaim) && (read.intent == policy.Wait || read.intent == "")
	if rc.lag <= 0 { // The closure would move each status to the heap.
		rc.receive(status, reportNumber, released && read == rc.written)
		return
	}
	delayed, seen := status, read
	rc.afterLag(func() { rc.receive(delayed, reportNumber, released && seen == rc.written) })
}

// receive stores a status in the hub, unless the hub is down or already has a newer one.
func (rc *rolloutCluster) receive(status policy.Cluster, reportNumber int, released bool) {
	if reportNumber <= rc.lastReceived || rc.hubDown() {
		return
	}
	rc.lastReceived = reportNumber
	c := &rc.fleet.Clusters[rc.index]
	previous := *c
	*c = status
	c.Trial = previous.Trial
	c.AnyTime = previous.AnyTime
	c.Others = previous.Others
	if c.Phase == policy.Ineligible {
		c.LeftMinor = previous.LeftMinor || version.LaterMinor(rc.startedTarget, rc.in.Target)
	}
	c.Wave, c.Intent, c.NotAfter, c.Rival, c.Groups = previous.Wave, previous.Intent, previous.NotAfter, previous.Rival, previous.Groups
	c.ReleasingSlot = previous.ReleasingSlot && !released
	rc.changed(rc.index)
	rc.needsDecision = rc.needsDecision || affectsDecision(previous, *c)
}

// affectsDecision reports whether a decision can depend on the difference.
func affectsDecision(a, b policy.Cluster) bool {
	waits := b.Phase != policy.Progressing && (a.Reason != b.Reason || a.Message != b.Message || !a.Until.Equal(b.Until))
	ownerActed := a.Removed != b.Removed || !a.PausedSince.Equal(b.PausedSince)
	return a.Phase != b.Phase || waits || ownerActed || a.Settled != b.Settled || a.ReleasingSlot != b.ReleasingSlot ||
		a.Health != b.Health || a.Review != b.Review || nextMachineDuration(a) != nextMachineDuration(b) || len(a.Work) != len(b.Work)
}

func nextMachineDuration(c policy.Cluster) time.Duration {
	if len(c.Work) == 0 {
		return 0
	}
	return c.Work[0].Each
}

// recordEnd completes the first final status of a cluster, and its result.
func (rc *rolloutCluster) recordEnd(status *policy.Cluster) {
	status.EndedAt, rc.result.Ended = rc.now, rc.now
	if rc.finalClusters++; rc.in.Progress != nil {
		rc.in.Progress(rc.finalClusters, len(rc.clusters))
	}
	if status.Phase == policy.Succeeded {
		status.Versions = rc.reachedVersions()
		rc.result.Version = oldestVersion(status.Versions)
	}
}
