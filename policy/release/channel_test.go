// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"
	"time"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestARefreshByRevisionRequiresHoldsAndNodes(t *testing.T) {
	rolling := func() *fixture {
		f := withSnaps()
		f.start(v7, "110")
		return f
	}
	scenarios{
		"all requirements are met":    {unchanged, ""},
		"the policy declares no hold": {func(f *fixture) { f.lastRollout().Target.SnapsHeld = false }, "target.snapsHeld is not set"},
		"a pool has none":             {func(f *fixture) { f.pool("eu-1").Snap = &release.Snap{Unheld: true} }, "a bootstrap configuration does not hold the snap"},
		"its hold is unknown":         {func(f *fixture) { f.pool("eu-1").Snap.Held = false }, "a bootstrap configuration could not be read"},
		"the hub has no workload access": {
			func(f *fixture) { f.Workload("eu-1").Groups[0].Snap.NodesRead = false },
			"no revisions were read from the Nodes, which requires workload access and a recent snap",
		},
		"a minor upgrade": {func(f *fixture) { f.start("v1.34.2", "200") }, "the minor version changes"},
	}.run(t, rolling, func(f *fixture) []string {
		return []string{release.WhyByChannel(f.lastRollout().Target, f.Workload("eu-1"))}
	})
}

func TestARolloutByChannelStartsMachinesOnlyWhileTheChannelHasItsRelease(t *testing.T) {
	const expires = "known for 10m0s"
	rolling := func() *fixture {
		f := withSnaps()
		f.start(v7, "100")
		return f
	}
	continues := func(f *fixture) {
		f.publish(1, v8, "200")
		f.lastRollout().Target.Plan.OnMovedHalt = false
	}
	scenarios{
		"it has the release":                {unchanged, expires},
		"an accepted version needs no read": {func(f *fixture) { f.accept(v7) }, ""},
		"it has a new revision":             {func(f *fixture) { f.publish(1, v7, "110") }, expires + "; channel stable now has revision 110 instead of 100 for amd64"},
		"it has a new version":              {func(f *fixture) { f.publish(1, v8, "200") }, expires + "; channel stable now has v1.33.8 instead of v1.33.7"},
		"a version for another architecture has qualified with it": {func(f *fixture) {
			f.Settings.FollowsRevisions = false
			f.publish(95, v8)
			f.Catalog.Seen[1].Offered = true
			f.Workload("eu-1").Architectures = nil
		}, expires},
		"onMoved is Continue": {continues, ""},
		"a block stops that too": {func(f *fixture) {
			continues(f)
			f.block(v8, "200")
		}, expires + "; channel stable now has v1.33.8 instead of v1.33.7"},
		"a policy without follow is not bound": {func(f *fixture) {
			f.publish(1, v8, "200")
			f.name(v7)
		}, ""},
	}.run(t, rolling, func(f *fixture) (all []string) {
		channel := f.Channel(f.lastRollout())
		if !channel.KnownUntil.IsZero() {
			all = append(all, "known for "+channel.KnownUntil.Sub(noon).String())
		}
		if moved := channel.Moved(func() []string { return f.Workload("eu-1").Architectures }); moved != "" {
			all = append(all, moved)
		}
		return all
	})
}

// afterTheChannelHasMoved has revision 110, which has reached minAge, and 120, which has not.
func afterTheChannelHasMoved() *fixture {
	f := withSnaps()
	f.succeed(v7, "100")
	f.Policy.Following.MinAge = 72 * time.Hour
	f.publish(80, v7, "110")
	f.publish(1, v7, "120")
	return f
}

func TestOnlyARefreshByRevisionInstallsWhatTheChannelNoLongerHas(t *testing.T) {
	scenarios{
		"one cluster is refreshed by revision": {func(f *fixture) { f.pool("eu-2").Snap.Held = false }, "start v1.33.7@110"},
		"all are refreshed by channel": {func(f *fixture) {
			f.pool("eu-1").Snap.Held = false
			f.pool("eu-2").Snap.Held = false
		}, "v1.33.7 VersionTooNew"},
	}.run(t, afterTheChannelHasMoved, nextRollout)

	scenarios{
		"a plan omits the clusters by channel":               {func(f *fixture) { f.start(v7, "110") }, "eu-1"},
		"it includes them while the channel has its release": {func(f *fixture) { f.start(v7, "120") }, "eu-1; eu-2"},
	}.run(t, afterTheChannelHasMoved, func(f *fixture) []string {
		f.pool("eu-2").Snap.Held = false
		return planned(f)
	})
}
