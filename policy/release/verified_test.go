// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func verifications(list []release.Verification) (all []string) {
	for _, v := range list {
		all = append(all, strings.TrimSpace(v.Version+" "+v.Values+" "+v.Caveat))
	}
	return all
}

func TestARolloutVerifiesItsRelease(t *testing.T) {
	losePass := func(f *fixture) { f.lastRollout().Artifacts[0].Evidence = policy.EvidenceUntested }
	promote := func(f *fixture) {
		f.lastRollout().Phase = policy.PhaseCatchingUp
		f.lastRollout().PromotedAt = ago(1)
	}
	scenarios{
		"it has succeeded":                         {unchanged, "v1.33.7 eu-a"},
		"a release is listed once":                 {func(f *fixture) { f.Status.Verified = f.Verified() }, "v1.33.7 eu-a"},
		"each image is verified separately":        {func(f *fixture) { f.succeed(v7, "eu-b") }, "v1.33.7 eu-a; v1.33.7 eu-b"},
		"it had failures":                          {func(f *fixture) { end(f.lastRollout(), policy.PhaseCompletedWithFailures) }, ""},
		"an image has failed":                      {func(f *fixture) { f.lastRollout().Artifacts[0].Evidence = policy.EvidenceFailed }, ""},
		"an image was cancelled":                   {func(f *fixture) { f.lastRollout().Artifacts[0].Cancelled = true }, ""},
		"another client has upgraded its clusters": {func(f *fixture) { f.lastRollout().UpgradedElsewhere = 2 }, ""},
		"a rollback verifies nothing":              {func(f *fixture) { f.lastRollout().Undoes = &release.Undo{} }, ""},
		"only deferred clusters are left":          {promote, "v1.33.7 eu-a"},
		"a deferred cluster fails later": {func(f *fixture) {
			promote(f)
			f.lastRollout().Failed = 1
		}, ""},
		"an untested image is a caveat": {
			func(f *fixture) {
				r := f.lastRollout()
				r.Artifacts = append(r.Artifacts, policy.ArtifactState{Name: "v1.33.7 with image=us-a", Evidence: policy.EvidenceUntested})
			},
			"v1.33.7 eu-a none of its available clusters had got v1.33.7 with image=us-a",
		},
		"no image has passed": {losePass, ""},
		"a stored verification needs no pass": {func(f *fixture) {
			f.Status.Verified = f.Verified()
			losePass(f)
		}, "v1.33.7 eu-a"},
		"a rollout without artifacts needs no pass": {func(f *fixture) { f.lastRollout().Artifacts = nil }, "v1.33.7 eu-a"},
		"neither does one that has got them later": {func(f *fixture) {
			losePass(f)
			f.lastRollout().Migrated = true
		}, "v1.33.7 eu-a none of its available clusters had got v1.33.7 with image=eu-a"},
		"an accepted check failure is a caveat":               {func(f *fixture) { f.lastRollout().Checks.Caveat = "accepted" }, "v1.33.7 eu-a accepted"},
		"the newer patch that a channel has installed counts": {func(f *fixture) { f.lastRollout().VerifiedVersion = v8 }, "v1.33.8 eu-a"},
		"a channel without a known patch verifies nothing":    {func(f *fixture) { f.lastRollout().Target.Version = "v1.33" }, ""},
		"a restart accepts values that no cluster needs": {func(f *fixture) {
			f.Status.Verified = f.Verified()
			f.start(v7, "eu-a", "us-a").Restart = true
			end(f.lastRollout(), policy.PhaseSucceeded)
		}, "v1.33.7 eu-a; v1.33.7 eu-a,us-a a restart accepted its values without upgrading a cluster"},
		"a restart without a cluster verifies no new version": {func(f *fixture) {
			f.Status.Verified = f.Verified()
			f.start(v8, "eu-a").Restart = true
			end(f.lastRollout(), policy.PhaseSucceeded)
		}, "v1.33.7 eu-a"},
	}.run(t, upToDate, func(f *fixture) []string { return verifications(f.Verified()) })
}

func TestAnOverriddenCheckLeavesAReleaseUnverified(t *testing.T) {
	overridden := func() *fixture {
		f := upToDate()
		f.lastRollout().Checks.Overridden = "overridden"
		f.Status.Unverified = f.Unverified()
		return f
	}
	scenarios{
		"its rollout succeeds nevertheless":    {unchanged, "unverified:; v1.33.7 eu-a overridden"},
		"a catch-up does not repeat the check": {func(f *fixture) { f.succeed(v7, "eu-a").Behind = true }, "unverified:; v1.33.7 eu-a overridden"},
		"a restart repeats the check":          {func(f *fixture) { f.succeed(v7, "eu-a").Restart = true }, "v1.33.7 eu-a; unverified:"},
	}.run(t, overridden, func(f *fixture) []string {
		return slices.Concat(verifications(f.Verified()), []string{"unverified:"}, verifications(f.Unverified()))
	})
}

func TestAFullListKeepsTheLastReleaseOfEachMinorVersion(t *testing.T) {
	f := upToDate()
	for i := range release.MaxVerified {
		f.Status.Verified = append(f.Status.Verified, release.Verification{Version: fmt.Sprint("v1.32.", i), At: ago(float64(900 - i))})
	}
	f.Status.Verified[0].Version = "v1.31.0"
	want := slices.Concat(f.Status.Verified[:1], f.Status.Verified[2:], []release.Verification{{Version: v7, Values: "eu-a", At: ago(87)}})
	if diff := cmp.Diff(want, f.Verified()); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestFollowersTryTheImagesThatStagingCannot(t *testing.T) {
	const own = "v1.33.7 eu-a"
	newRegion := func() *fixture {
		f := stagingPolicy()
		f.publish(1, v7, "eu-a", "us-a")
		return f
	}
	deferredWith := func(reason string) func(*fixture) {
		return func(f *fixture) {
			f.addCluster("us-1", v7, "us-0")
			f.start(v7, "eu-a", "us-a").Deferred = 1
			f.upgrade(f.lastRollout(), "us-1", policy.Deferred).Reason = reason
		}
	}
	scenarios{
		"staging has no cluster in the region": {unchanged, own + "; v1.33.7 eu-a,us-a some of its values applied to none of that policy's clusters"},
		"a follower has no canaries":           {func(f *fixture) { f.Followers[0].HasCanaries = false }, own},
		"a follower recovers manually":         {func(f *fixture) { f.Followers[0].Recovers = false }, own},
		"staging's own image is new too":       {func(f *fixture) { f.publish(0, v7, "eu-b", "us-a") }, own},
		"its cluster there has failed locally": {
			deferredWith(policy.ReasonDrainBlocked),
			own + "; v1.33.7 eu-a,us-a its new values applied only to clusters that were deferred for faults of their own",
		},
		"its cluster there is only paused": {deferredWith(policy.ReasonPaused), own},
	}.run(t, newRegion, func(f *fixture) []string { return verifications(f.VerifiedForFollowers(noon)) })
}

func TestProductionRecordsTheCaveatOfStaging(t *testing.T) {
	scenarios{
		"without staging":   {unchanged, ""},
		"complete evidence": {func(f *fixture) { f.followStaging(verified(v7, "eu-a")) }, ""},
		"incomplete evidence": {
			func(f *fixture) {
				f.followStaging(release.Verification{Version: v7, Values: "eu-a", Caveat: "a check failed"})
			},
			"when policy staging verified v1.33.7, a check failed",
		},
	}.run(t, withImages, func(f *fixture) []string { return []string{f.Caveat(f.release(v7, "eu-a"))} })
}

func TestOnlyAnUndisputedPassCountsInLaterRollouts(t *testing.T) {
	scenarios{
		"the trial has passed":                            {unchanged, "Passed"},
		"its check was overridden":                        {func(f *fixture) { f.lastRollout().Checks.OverriddenIn = []string{"eu-1"} }, "Untested"},
		"a Check was edited, and the rollout is complete": {func(f *fixture) { f.lastRollout().Checks.Edited = true }, "Passed"},
		"a Check was edited, and the rollout is not": {func(f *fixture) {
			f.lastRollout().Checks.Edited = true
			f.lastRollout().Phase = policy.PhaseProgressing
		}, "Untested"},
		"a channel without a patch may install anything": {func(f *fixture) { f.lastRollout().Version = "v1.33" }, "Untested"},
	}.run(t, upToDate, func(f *fixture) []string {
		return []string{string(f.Evidence().Find(v7, "v1.33.7 with image=eu-a").Evidence)}
	})
}
