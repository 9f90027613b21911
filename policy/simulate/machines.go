// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate

import (
	"slices"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/window"
)

// startMachines starts the next machines if that is allowed.
func (rc *rolloutCluster) startMachines() {
	if !rc.mayStartMachine() {
		return
	}
	rc.runBatch(rc.now, rc.work[0].AtOnce)
}

// runBatch runs a number of machines that start now, or that started before the simulation.
func (rc *rolloutCluster) runBatch(start time.Time, machines int) {
	now := rc.now
	next := rc.work[0]
	machineDuration := next.Each
	if rc.machineDuration > 0 {
		machineDuration = next.Sync + rc.machineDuration
	}
	rc.running = &Batch{
		At: start, Until: policy.Later(now, start.Add(machineDuration)), ID: rc.result.ID, Work: rc.workIndex, Count: min(max(1, machines), next.Machines),
		Claimed: rc.holder == rc, LastContact: rc.lastContact(),
	}
	rc.stored.Blocked = policy.Clock{} // the controller observes the machine's start
	rc.rollout.newBatches = append(rc.rollout.newBatches, *rc.running)
	rc.lastChange, rc.idleDecisions = now, 0
	if rc.result.Began.IsZero() {
		rc.result.Began = now
	}
	rc.countWindow(start)
	rc.logMachines()
	rc.queue.schedule(rc.running.Until, rc.reconcile)
}

// mayStartMachine reports whether the management cluster starts another machine, which it decides without contacting the hub.
func (rc *rolloutCluster) mayStartMachine() bool {
	return rc.upgrading && rc.running == nil && rc.failure == "" && !rc.deleted && !rc.paused &&
		rc.health == policy.Healthy && rc.model().mayStart(rc)
}

// lastContact returns when the hub could last reach the cluster.
func (rc *rolloutCluster) lastContact() time.Time {
	at := rc.now
	if m := rc.fleet.Members[rc.member]; !m.Ready {
		at = m.Since
	}
	if rc.hubDown() && rc.hubDownSince.Before(at) {
		at = rc.hubDownSince
	}
	return at
}

// finishMachines records machines that have ended.
func (rc *rolloutCluster) finishMachines() {
	if rc.running == nil || rc.running.Until.After(rc.now) {
		return
	}
	ended := *rc.running
	rc.running = nil
	rc.lastChange, rc.idleDecisions = rc.now, 0
	rc.recordSpan(ended)
	if rc.failing {
		rc.failing = false
		rc.result.FailedMachine = rc.nextMachine()
		rc.model().fail(rc, ended)
		return
	}
	rc.done += ended.Count
	rc.result.DoneMachines += ended.Count
	rc.status.LastProgressAt = ended.Until
	rc.work = slices.Clone(rc.work)
	rc.work[0].Machines -= ended.Count
	workIndex := rc.workIndex
	rc.dropFinishedWork()
	if rc.workIndex != workIndex {
		rc.upgrading, rc.held = false, false
	}
}

// dropFinishedWork removes work that has no machines left.
func (rc *rolloutCluster) dropFinishedWork() {
	for len(rc.work) > 0 && rc.work[0].Machines <= 0 {
		rc.work = rc.work[1:]
		rc.workIndex++
		rc.result.DoneGroups = rc.workIndex
		rc.result.DoneMachines = 0
	}
}

// recordSpan records when machines were being upgraded.
func (rc *rolloutCluster) recordSpan(batch Batch) {
	spans := &rc.result.Spans
	if last := len(*spans) - 1; last >= 0 && (*spans)[last].End.Equal(batch.At) {
		(*spans)[last].End = batch.Until
		return
	}
	*spans = append(*spans, window.Span{Start: batch.At, End: batch.Until})
}

// countWindow counts the windows in which machines started.
func (rc *rolloutCluster) countWindow(start time.Time) {
	set := rc.windowSet(rc.fleet.Clusters[rc.index])
	_, lastWindow, open := set.Fits(start, 0)
	if set.Always() || !open || lastWindow == rc.lastWindow {
		return
	}
	rc.lastWindow = lastWindow
	if rc.result.Windows++; rc.result.Windows == 1 {
		rc.result.Window = lastWindow
	}
}
