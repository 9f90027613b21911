// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package simulate_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

// TestTheCheckerFindsEachViolation runs a correct rollout, but shows changed steps to the checker. Each check must fail
// once.
func TestTheCheckerFindsEachViolation(t *testing.T) {
	fleets := func(edit func(*policy.Fleet)) func(*simulate.Step) {
		return func(step *simulate.Step) { edit(&step.Before); edit(&step.After) }
	}
	freezeAll := fleets(func(f *policy.Fleet) { f.Freezes = []policy.Freeze{{Name: "now", All: true}} })
	waves := func(edit func(*policy.Wave)) func(*simulate.Step) {
		return fleets(func(f *policy.Fleet) {
			for i := range f.Waves {
				edit(&f.Waves[i])
			}
		})
	}
	machines := func(edit func(*simulate.Batch)) func(*simulate.Step) {
		return func(step *simulate.Step) {
			step.Began = slices.Clone(step.Began)
			for i := range step.Began {
				edit(&step.Began[i])
			}
		}
	}
	for want, tamper := range map[string]func(*simulate.Step){
		"in flight in wave rest, and 1 may be":  waves(func(w *policy.Wave) { w.MaxConcurrency = 1 }),
		"goes on with 0 of 1 approvals":         waves(func(w *policy.Wave) { w.Approvals = 1 }),
		"soaks from":                            waves(func(w *policy.Wave) { w.Soak = time.Hour }),
		"before wave early is closed":           waves(func(w *policy.Wave) { w.ClosedAt = time.Time{} }),
		"closes and us/shop/1 is Progressing":   closeTooEarly,
		"is unreachable or is read only":        fleets(func(f *policy.Fleet) { f.Members = nil }),
		"begins in a rollout that is stopped":   fleets(func(f *policy.Fleet) { f.Paused = true }),
		"begins while it is closed":             fleets(func(f *policy.Fleet) { f.Calendars = nil }),
		"begins in freeze now":                  freezeAll,
		"canary eu/shop/1 is Failed":            showPhase("eu/shop/1", policy.Failed),
		"begins, and 1 failed in wave canaries": showPhase("eu/shop/1", policy.Failed),
		"clusters succeeded, the waves say":     showPhase("us/shop/1", policy.Removed),
		"begins without a claim":                machines(func(b *simulate.Batch) { b.Claimed = false }),
		"closing is at":                         machines(func(b *simulate.Batch) { b.At = b.At.Add(150 * time.Minute) }),
		"workers before the control plane":      machines(func(b *simulate.Batch) { b.Work = 1 - b.Work }),
		"2 machines at once":                    machines(func(b *simulate.Batch) { b.Count = 2 }),
		"two batches of machines are at work":   machines(func(b *simulate.Batch) { b.Until = b.Until.Add(time.Minute) }),
		"without a reason":                      func(step *simulate.Step) { step.Decision.Reason = "" },
		"nothing says why":                      hideWaits,
		"a wait until an instant that has":      showWaitUntil(time.Time{}.Add(1)),
		"and looks again at":                    showWaitUntil(noon.AddDate(1, 0, 0)),
		"was for good, now":                     resumeHalted,
	} {
		t.Run(want, func(t *testing.T) {
			s := sixClusters().calendar("nights", nightly("UTC", 4*time.Hour))
			ch := newChecker(&s.Input, map[string][]simulate.Batch{})
			s.Watch = func(step simulate.Step) {
				tamper(&step)
				ch.check(step)
			}
			r := simulate.Run(s.Input)
			if found := strings.Join(ch.violations(r), "\n"); !strings.Contains(found, want) {
				t.Errorf("the checker found:\n%s\n%s", found, r.Timeline())
			}
		})
	}
}

// closeTooEarly shows a wave that closes while one of its clusters is being upgraded.
func closeTooEarly(step *simulate.Step) {
	step.Before.Waves[1].ClosedAt = time.Time{}
	showPhase("us/shop/1", policy.Progressing)(step)
}

// showPhase shows an ended cluster in another phase.
func showPhase(path string, phase policy.ClusterPhase) func(*simulate.Step) {
	return func(step *simulate.Step) {
		for i, c := range step.Before.Clusters {
			if c.Path == path && c.Phase.Ended() {
				step.Before.Clusters[i].Phase = phase
			}
		}
	}
}

// hideWaits hides every wait and all clusters in progress.
func hideWaits(step *simulate.Step) {
	step.Decision = policy.Decision{Phase: policy.PhaseProgressing, Reason: "Progressing", Message: "on its way"}
	for i := range step.After.Clusters {
		c := &step.After.Clusters[i]
		c.Intent, c.Phase, c.ReleasingSlot = policy.Wait, policy.Pending, false
	}
}

// showWaitUntil shows waits that end at another time.
func showWaitUntil(at time.Time) func(*simulate.Step) {
	return func(step *simulate.Step) {
		if w := step.Decision.Waiting; w != nil {
			step.Decision.Waiting = &policy.Waiting{Reason: w.Reason, Message: w.Message, Until: at}
			step.Decision.Recheck = at.AddDate(1, 0, 0)
		}
	}
}

// resumeHalted shows a halted rollout that continues.
func resumeHalted(step *simulate.Step) {
	if step.Decision.Phase == policy.PhaseProgressing && step.At.Day() == 1 {
		step.Decision.Phase = policy.PhaseHalted
	}
}
