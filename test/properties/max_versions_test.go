// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func (f *stagedFleet) certify(versions ...string) {
	f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Target.Follow.MaxVersions = versions })
}

// pass lets time pass in which nothing is in progress.
func (f *stagedFleet) pass(d time.Duration) {
	f.Jump(f.Clock.Now().Add(d))
	f.Run(10 * time.Minute)
}

func TestProductionWaitsForACertifiedVersion(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.certify("v1.32.1", olderPatch)
		f.publish(olderPatch)
		f.await(4*time.Hour, olderPatch, f.clusters...)
		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, "s1", "s2")
		f.want(expedite, "v1.33.9 is above v1.33.8 in follow.maxVersions of policy production, which expedite does not lift")
		f.pass(20 * 24 * time.Hour)
		f.wantOnly(time.Hour, urgentPatch, "s1", "s2")
		f.want("status", "^No action required", "v1.33.9 is above v1.33.8 in follow.maxVersions")

		f.certify(urgentPatch)
		f.Run(time.Minute)
		f.want("status", "^No action required")
		f.await(3*time.Hour, urgentPatch, f.clusters...)
	})
}

func TestALimitPausesTheRolloutOfANewerVersion(t *testing.T) {
	t.Parallel()
	onRoutes(t, routes, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration.Duration = time.Hour })
		f.publish(urgentPatch)
		f.await(3*time.Hour, urgentPatch, "p1")
		f.certify(olderPatch)
		f.wantOnly(2*time.Hour, urgentPatch, "s1", "s2", "p1")
		f.want("status", "VersionAboveMax.* kubectl edit rolloutpolicy production.* windlass cancel")

		f.certify()
		f.await(3*time.Hour, urgentPatch, f.clusters...)
		f.wantRollouts("production", urgentPatch)
	})
}

func TestTheCertifiedVersionReplacesARolloutAboveTheLimit(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Paused = true
			s.Canaries.SoakDuration.Duration = time.Hour
		})
		for _, v := range []string{olderPatch, urgentPatch} {
			f.publish(v)
			f.await(3*time.Hour, v, "s1", "s2")
			f.Run(10 * time.Minute)
		}
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
		f.await(3*time.Hour, urgentPatch, "p1")
		f.certify(olderPatch)
		f.await(4*time.Hour, olderPatch, "p2", "p3")
		f.wantOnly(2*time.Hour, urgentPatch, "s1", "s2", "p1")
	})
}

func TestAChannelTakesNoClusterAboveTheLimit(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{inPlace}, func(f *stagedFleet) {
		f.editBoth(atOnce)
		f.edit("production", func(s *fleetv1.RolloutPolicySpec) {
			s.Target.SnapsHeld = false
			s.Target.OnMoved = fleetv1.OnMovedContinue
			s.Canaries.SoakDuration.Duration = 3 * time.Hour
		})
		f.certify(olderPatch)
		f.publish(olderPatch)
		f.await(3*time.Hour, olderPatch, "p1")
		f.publish(urgentPatch)
		f.wantOnly(5*time.Hour, urgentPatch, "s1", "s2")
		f.pass(8 * 24 * time.Hour)
		f.want("status", "PatchOverdue")
	})
}

func TestAMinorUpgradeKeepsTheLimitsOfItsPatchPolicies(t *testing.T) {
	t.Parallel()
	onRoutes(t, []route{withImages}, func(f *stagedFleet) {
		f.certify("v1.34.1")
		f.offerMinor()
		f.createMinor("minor-1-34", linkedMinor)
		f.wantOnly(3*time.Hour, nextMinor)
		f.want("status", "v1.34.2 is above v1.34.1 in follow.maxVersions of policy production")
		f.certify(nextMinor)
		f.await(3*time.Hour, nextMinor, "s1")
	})
}
