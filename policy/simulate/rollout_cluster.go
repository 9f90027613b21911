// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
	"github.com/windlass-dev/windlass/policy/window"
)

// rolloutCluster is a cluster in one rollout: its controller in the hub, which asks package cluster what to do, and its
// machines in the member.
type rolloutCluster struct {
	*rollout
	*sharedCluster

	// index of the cluster in the fleet.
	index int
	// written is what the hub has written for the controller; read is what the controller has read of that.
	written, read instructions
	// stored is what the controller has stored of its last steps. The rest of an observation is made anew each time.
	stored cluster.Observation
	// checkAt is when the controller looks again without an event. Zero means never.
	checkAt time.Time
	// checkDeadlines are the timeouts of checks for which it is woken.
	checkDeadlines []time.Time

	// planned is all the work, by owner: the control plane before the workers.
	planned []policy.Work
	// granted counts the owners that were given the target. upgrading is set while the last of them still has it.
	granted   int
	upgrading bool
	// startBefore is the permission: machines begin only before it.
	startBefore time.Time

	// work that is left. workIndex is the index of its first item in planned. total and done count machines.
	work                   []policy.Work
	workIndex, total, done int
	running                *Batch
	// failure says why the next machine is never upgraded.
	failure string
	// held is set while the hub keeps Cluster API from continuing with a pool.
	held bool

	// status that the controller reported last. reportNumber counts reports; lastReceived is the newest that the hub
	// saw.
	status       policy.Cluster
	lastReceived int
	reportNumber int

	result ClusterResult
	// lastWindow is the window in which machines last began.
	lastWindow window.Span
}

// instructions are what the hub writes for the controller of a cluster.
type instructions struct {
	// generation counts the changes.
	generation int
	intent     policy.Intent
	notAfter   time.Time
	// notAfterFor is the role that notAfter was calculated for.
	notAfterFor cluster.Role
	hold        policy.Waiting
	// waveOpen is only told to a cluster whose wait depends on it.
	waveOpen bool
}

func newRolloutCluster(r *rollout, index int, shared *sharedCluster) *rolloutCluster {
	c := r.fleet.Clusters[index]
	rc := &rolloutCluster{
		rollout: r, sharedCluster: shared, index: index, status: c, planned: c.Work, work: slices.Clone(c.Work),
		stored: cluster.Observation{
			Phase: c.Phase, Reason: c.Reason, Message: c.Message, LastError: c.LastError, Settled: c.Settled,
			Brief: true, // the plan has the warning
		},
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
	rc.result = ClusterResult{ID: c.ID, Path: c.Path, Member: c.Member, Phase: c.Phase}
	if c.Wave >= 0 && c.Wave < len(r.fleet.Waves) {
		rc.result.Wave = r.fleet.Waves[c.Wave].Name
	}
	return rc
}

// maxSteps is how many steps a controller may take at one instant. The longest way needs ten.
const maxSteps = 50

// reconcile does what the controller of the cluster does: it takes steps until there is none, and reports its status.
// Machines continue even while the hub is down.
func (rc *rolloutCluster) reconcile() {
	rc.finishMachines()
	defer rc.beginMachines()
	if rc.hubDown() {
		return
	}
	rc.read = rc.written
	if b := rc.blocked; b != nil && rc.holder != rc {
		rc.report(cluster.Step{
			Phase: b.Phase, Reason: b.Reason, Message: b.Message, WaitUntil: b.Until, NeedsPerson: b.NeedsPerson,
		})
		return
	}
	step := cluster.Next(rc.observe(), rc.now)
	for range maxSteps {
		if changed := rc.store(step); step.Action == cluster.None && !changed {
			break
		}
		rc.carryOut(step)
		step = cluster.Next(rc.observe(), rc.now)
	}
	rc.checkAgain(step.Recheck)
	if step.Reason != policy.ReasonWindowEnded { // at the next instant the hub says when the cluster goes on
		rc.report(step)
	}
}

// checkAgain reconciles the cluster at a time, and no longer at the one that was set before.
func (rc *rolloutCluster) checkAgain(at time.Time) {
	if at.Equal(rc.checkAt) {
		return
	}
	rc.checkAt = at
	if at.IsZero() {
		return
	}
	rc.queue.schedule(at, func() {
		if rc.checkAt.Equal(at) {
			rc.checkAt = time.Time{}
			rc.reconcile()
		}
	})
}

// report logs a changed status and sends it to the hub.
func (rc *rolloutCluster) report(step cluster.Step) {
	was, status := rc.status, rc.status
	status.Phase, status.Reason, status.Message = step.Phase, step.Reason, step.Message
	status.Until, status.NeedsPerson = step.WaitUntil, step.NeedsPerson
	status.LastError, status.Settled = step.LastError, step.Settled
	status.Work, status.Health, status.HealthSince = rc.work, rc.health, rc.healthSince
	if cluster.Final(status.Phase) && !cluster.Final(was.Phase) {
		status.EndedAt, rc.result.Ended = rc.now, rc.now
		if rc.finalClusters++; rc.in.Progress != nil {
			rc.in.Progress(rc.finalClusters, len(rc.clusters))
		}
		if status.Phase == policy.Succeeded {
			status.Versions = rc.versions
		}
	}
	if status.Phase != was.Phase || status.Reason != was.Reason {
		status.Since = rc.now
		rc.lastChange, rc.idleDecisions = rc.now, 0
		rc.logPhase(status)
	}
	rc.status = status
	rc.result.Phase, rc.result.Reason, rc.result.Message = status.Phase, status.Reason, status.Message
	rc.reportNumber++
	reportNumber, read := rc.reportNumber, rc.read
	released := rc.holder != rc && (read.intent == policy.Wait || read.intent == "")
	rc.afterLag(func() { rc.receive(status, reportNumber, released && read == rc.written) })
}

// receive stores a status in the hub, unless the hub is down or already has a newer one.
func (rc *rolloutCluster) receive(status policy.Cluster, reportNumber int, released bool) {
	if reportNumber <= rc.lastReceived || rc.hubDown() {
		return
	}
	rc.lastReceived = reportNumber
	c := &rc.fleet.Clusters[rc.index]
	was := *c
	*c = status
	c.Wave, c.Intent, c.NotAfter, c.Rival, c.Groups = was.Wave, was.Intent, was.NotAfter, was.Rival, was.Groups
	c.ReleasingSlot = was.ReleasingSlot && !released
	rc.changed(rc.index)
	rc.needsDecision = rc.needsDecision || differs(was, *c)
}

// differs reports whether a decision can depend on the difference.
func differs(a, b policy.Cluster) bool {
	waits := b.Phase != policy.Progressing && (a.Reason != b.Reason || a.Message != b.Message || !a.Until.Equal(b.Until))
	return a.Phase != b.Phase || waits || a.Settled != b.Settled || a.ReleasingSlot != b.ReleasingSlot ||
		a.Health != b.Health || nextMachineDuration(a) != nextMachineDuration(b) || len(a.Work) != len(b.Work)
}

func nextMachineDuration(c policy.Cluster) time.Duration {
	if len(c.Work) == 0 {
		return 0
	}
	return c.Work[0].Each
}
