// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

// awaitingStaging is upToDate with a timeout of 48 hours. The image eu-b has waited for staging for 50.
func awaitingStaging() *fixture {
	f := upToDate()
	f.followStaging(release.Verification{Version: v7, Values: "eu-a", At: ago(95)})
	f.Settings.AfterTimeout = 48 * time.Hour
	f.Stages = []release.Stage{{Status: *f.After}}
	f.publish(50, v7, "eu-b")
	f.waitedFor(50)
	return f
}

// waitedFor stores a clock that has run without a stop, and was last stored an hour ago.
func (f *fixture) waitedFor(hours float64) {
	clock := policy.Clock{Elapsed: ago(1).Sub(ago(hours)), Since: ago(1)}
	f.Status.Steps = []release.StepStatus{{Minor: 33, AfterClock: release.AfterClock{StartedAt: ago(hours), Clock: clock}}}
}

func (f *fixture) stagingRollout(phase policy.Phase, reason string, active int) *release.Record {
	r := &release.Record{Target: f.release(v7, "eu-b")}
	r.Rollout = release.Rollout{Name: "s1", Version: v7, Phase: phase, Reason: reason, Active: active, Running: true}
	f.Stages[0].Rollouts = append(f.Stages[0].Rollouts, r)
	return r
}

// nextWithTimeout adds to nextRollout the hours until the release starts, if that is known.
func nextWithTimeout(f *fixture) []string {
	all := nextRollout(f)
	if v := f.decide(); v.Start == nil && !v.Steps[0].Outcome.NotBefore.IsZero() {
		all = append(all, fmt.Sprintf("in %gh", v.Steps[0].Outcome.NotBefore.Sub(noon).Hours()))
	}
	return all
}

func TestProductionTriesAReleaseThatStagingHasNoResultFor(t *testing.T) {
	const starts, waits, artifact = "start v1.33.7@eu-b", "v1.33.7 VersionNotVerified", "v1.33.7 with image=eu-b"
	suspends := func(state release.SuspensionState) func(*fixture) {
		return func(f *fixture) {
			f.Stages[0].Status.Suspensions = []release.Suspension{{Artifact: artifact, State: state, Since: ago(60)}}
		}
	}
	scenarios{
		"the timeout has passed":  {unchanged, starts},
		"it has not":              {func(f *fixture) { f.waitedFor(40) }, waits + "; in 8h"},
		"the field was just set":  {func(f *fixture) { f.Status.Steps = nil }, waits + "; in 48h"},
		"the hub was not running": {func(f *fixture) { f.waitedFor(48); f.RunningSince = noon }, waits + "; in 1h"},
		"minAge is longer":        {func(f *fixture) { f.Policy.Following.MinAge = 72 * time.Hour }, "v1.33.7 VersionTooNew; in 22h"},
		"without the field":       {func(f *fixture) { f.Settings.AfterTimeout = 0 }, waits},
		"without canaries":        {func(f *fixture) { f.Settings.HasCanaries = false }, waits},
		"with manual recovery":    {func(f *fixture) { f.Policy.Recovers = false }, waits},

		"staging is paused":    {func(f *fixture) { f.Stages[0].Paused = true }, waits},
		"it is frozen":         {func(f *fixture) { f.Stages[0].Freezes = []policy.Freeze{{From: ago(1)}} }, waits},
		"its Freeze has ended": {func(f *fixture) { f.Stages[0].Freezes = []policy.Freeze{{Until: ago(60)}} }, starts},
		"it lacks an approval": {func(f *fixture) { f.stagingRollout(policy.PhaseAwaitingApproval, policy.ReasonAwaitingApproval, 0) }, waits},
		"it is upgrading":      {func(f *fixture) { f.stagingRollout(policy.PhaseProgressing, "", 1) }, waits},
		"it is soaking":        {func(f *fixture) { f.stagingRollout(policy.PhaseProgressing, policy.ReasonSoaking, 0) }, waits},
		"it is unreachable":    {func(f *fixture) { f.stagingRollout(policy.PhaseProgressing, policy.ReasonMemberUnreachable, 1) }, starts},
		"its cluster waits":    {func(f *fixture) { f.stagingRollout(policy.PhaseProgressing, policy.ReasonCanaryDeferred, 0) }, starts},

		"staging has suspended it": {suspends(release.Suspended), waits},
		"it has failed there":      {suspends(release.Failed), waits},
		"it is on trial there":     {suspends(release.OnTrial), waits},
		"its trial has failed": {func(f *fixture) {
			f.Stages[0].Status.Evidence = release.Ledger{{Artifact: artifact, Evidence: policy.EvidenceFailed}}
		}, waits},
		"it was cancelled": {func(f *fixture) { f.stagingRollout(policy.PhaseCancelled, "", 0) }, waits},
		"its Rollout was deleted": {func(f *fixture) {
			f.Stages[0].Status.Steps = []release.StepStatus{{Minor: 33, Version: v7, Values: "eu-b", Phase: policy.PhaseCancelled}}
		}, waits},
		"a check was overridden":  {func(f *fixture) { f.Stages[0].Status.Unverified = []release.Verification{verified(v7, "eu-b")} }, waits},
		"its catalog blocks it":   {func(f *fixture) { f.Stages[0].Excluded = []string{v7} }, waits},
		"a policy before staging": {func(f *fixture) { suspends(release.Failed)(f); f.Stages = []release.Stage{{}, f.Stages[0]} }, waits},

		"a newer image waits for its own turn": {func(f *fixture) { f.publish(1, v7, "eu-c") }, starts},
		"the newest that has waited":           {func(f *fixture) { f.publish(49, v7, "eu-c") }, "start v1.33.7@eu-c"},
		"a replacement inherits the clock":     {func(f *fixture) { f.publish(1, v7, "eu-c"); f.expire(v7) }, "start v1.33.7@eu-c"},
		"unless staging has had a result": {func(f *fixture) {
			f.publish(1, v7, "eu-c")
			f.expire(v7)
			f.Stages[0].Status.Suspensions = suspended(artifact, "test", 2)
		}, waits + "; in 48h"},
		"staging has failed a newer image": {func(f *fixture) {
			f.publish(49, v7, "eu-c")
			f.Stages[0].Status.Suspensions = suspended("v1.33.7 with image=eu-c", "test", 60)
		}, waits},
		"the next image after one that has timed out": {func(f *fixture) {
			f.succeed(v7, "eu-b").CreatedAt = ago(2)
			f.publish(1, v7, "eu-c")
		}, waits + "; in 48h"},
	}.run(t, awaitingStaging, nextWithTimeout)
}
