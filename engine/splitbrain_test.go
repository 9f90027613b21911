// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	// maxInterleavedSteps bounds how long two engines are interleaved before one of them is left to finish.
	maxInterleavedSteps = 400
	// maxCrashes limits the crashes during the interleaving. A crash around a refresh costs its machine an attempt, sent or
	// not. Both engines crash once more at the end, and the refresh of eu-md-2 fails once.
	maxCrashes         = 4
	splitBrainAttempts = maxCrashes + 2 + 1 + 1
)

// splitBrainPlan allows enough attempts that crashes do not quarantine a machine.
var splitBrainPlan = protocol.Plan{
	ExpectedVersion: version, MaxConcurrentMachines: atOnce, AllowSingleControlPlane: true, MaxAttempts: splitBrainAttempts,
}.Format()

// splitBrain runs two engines that both act as the leader. Each sees changes late and in its own order, and can be paused
// at any call while the other continues.
type splitBrain struct {
	*fixture

	t *rapid.T
	// within allows pausing an engine during a reconcile, and not only between two.
	within  bool
	crashes int
	paused  map[*virtual.Engine]*pausedReconcile
}

// pausedReconcile is a reconciliation that has been stopped at a call.
type pausedReconcile struct {
	resume, stopped chan struct{}
	ended           bool
}

// The Lease lets one engine work. Should it fail to, resourceVersions and the lock still keep each machine to one refresh
// at a time, and the control plane to one machine. For pools that holds between reconciliations only: two engines that
// reconcile at the same moment may each start a machine.
func TestTwoEnginesWithStaleCachesRefreshNoMachineTwiceAtOnce(t *testing.T) {
	t.Parallel()
	for name, within := range map[string]bool{"between reconciliations": false, "within reconciliations": true} {
		t.Run(name, func(t *testing.T) {
			conflicts := 0
			rapid.Check(t, func(t *rapid.T) {
				r := newSplitBrain(t, within)
				defer r.end()
				r.interleave()
				r.end()
				r.Run(settleTimeout)
				r.wantUpgraded(splitBrainPlan)
				r.wantPosts(once("eu-md-2"))
				conflicts += r.Conflicts
			})
			if conflicts == 0 {
				t.Error("the engines never got in each other's way: this test tests nothing")
			}
		})
	}
}

func newSplitBrain(t *rapid.T, within bool) *splitBrain {
	r := &splitBrain{fixture: upgrade(t), t: t, within: within, paused: map[*virtual.Engine]*pausedReconcile{}}
	r.onlyControlPlane = within
	r.grant(splitBrainPlan)
	r.StartAgent(mgmt)
	for _, e := range r.Engines {
		r.prepare(e)
	}
	return r
}

// prepare makes an engine stop at its calls.
func (r *splitBrain) prepare(e *virtual.Engine) {
	if !r.within {
		return
	}
	e.BeforeCall = func() {
		if t := r.paused[e]; t != nil {
			t.stopped <- struct{}{}
			<-t.resume
		}
	}
}

// interleave runs random steps of randomly chosen engines.
func (r *splitBrain) interleave() {
	for range maxInterleavedSteps {
		i := rapid.IntRange(0, 1).Draw(r.t, "engine")
		e := r.Engines[i]
		r.SettleModels()
		switch rapid.SampledFrom([]string{"work", "work", "work", "see", "see", "time", "die"}).Draw(r.t, "does") {
		case "work":
			r.step(e)
		case "see":
			e.Sync(rapid.IntRange(0, e.Unseen()).Draw(r.t, "changes"))
		case "time":
			r.Advance(r.Clock.Now().Add(time.Hour))
		case "die":
			if rapid.IntRange(0, 9).Draw(r.t, "luck") == 0 && r.crashes < maxCrashes {
				r.crashes++
				r.kill(e)
				r.prepare(r.RestartEngine(i))
			}
		}
	}
}

// step runs an engine until its next call, or starts its next reconcile.
func (r *splitBrain) step(e *virtual.Engine) {
	if !r.within {
		e.Work()
		return
	}
	t := r.paused[e]
	switch {
	case t != nil:
		t.resume <- struct{}{}
	default:
		t = &pausedReconcile{resume: make(chan struct{}), stopped: make(chan struct{})}
		r.paused[e] = t
		go func() {
			e.Work()
			t.ended = true
			t.stopped <- struct{}{}
		}()
	}
	<-t.stopped
	if t.ended {
		delete(r.paused, e)
	}
}

// kill stops an engine without making its pending call.
func (r *splitBrain) kill(e *virtual.Engine) {
	e.Kill()
	for r.paused[e] != nil {
		r.step(e)
	}
}

// end kills both engines, so that no reconcile stays paused. The next run restarts them.
func (r *splitBrain) end() {
	for _, e := range r.Engines {
		r.kill(e)
	}
}
