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

// stagingPolicy has verified v7 with eu-a, which its follower does not have yet.
func stagingPolicy() *fixture {
	f := upToDate()
	f.addFollower()
	f.Settings.Soak = time.Hour
	return f
}

func checkSince(result policy.CheckResult, hoursAgo float64) func() []policy.Check {
	return func() []policy.Check { return []policy.Check{{Name: "errors", Result: result, Since: ago(hoursAgo)}} }
}

func TestStagingIsObservedUntilProductionHasTheRelease(t *testing.T) {
	scenarios{
		"production lacks the release": {unchanged, "r1-eu-1; r1-eu-2"},
		"production has it, except for one cluster": {func(f *fixture) {
			f.Followers[0].Verified = []release.Verification{verified(v7, "eu-a")}
			f.Followers[0].Lags = []release.Lag{{Has: "v1.33.7 with image=eu-0"}}
		}, "r1-eu-1; r1-eu-2"},
		"production has it": {func(f *fixture) { f.Followers[0].Verified = []release.Verification{verified(v7, "eu-a")} }, ""},
		"production has a later one": {func(f *fixture) {
			f.Status.Verified = []release.Verification{verified(v8, "eu-b")}
			f.Followers[0].Verified = f.Status.Verified
		}, ""},
		"production has another image":                   {func(f *fixture) { f.Followers[0].Verified = []release.Verification{verified(v7, "eu-0")} }, "r1-eu-1; r1-eu-2"},
		"production recovers manually":                   {func(f *fixture) { f.Followers[0].Recovers = false }, "r1-eu-1; r1-eu-2"},
		"production runs another minor version":          {func(f *fixture) { f.Followers[0].Minors = []int{34} }, ""},
		"only the last upgrade of a cluster is observed": {func(f *fixture) { f.succeed(v8, "eu-b") }, "r2-eu-1; r2-eu-2"},
		"a deleted cluster is not observed":              {func(f *fixture) { f.clusters = f.clusters[:1] }, "r1-eu-1"},
		"a skipped cluster is not observed":              {func(f *fixture) { f.lastUpgrade().Skip = true }, "r1-eu-1"},
		"new machines behind a blocked drain are observed": {func(f *fixture) {
			f.lastUpgrade().Phase = policy.Deferred
			f.lastUpgrade().LocalFailure = policy.ReasonDrainBlocked
		}, "r1-eu-1; r1-eu-2"},
	}.run(t, stagingPolicy, func(f *fixture) (names []string) {
		for _, u := range f.ReviewStaging(noon).Observed {
			names = append(names, u.Name)
		}
		return names
	})
}

func TestStagingSuspendsAnImageThatBreaksACluster(t *testing.T) {
	const late = " (since 3 days after its upgrade, which need not be the cause)"
	const image = "v1.33.7 with image=eu-a"
	scenarios{
		"healthy clusters suspend nothing": {unchanged, ""},
		"a fault holds production at once": {func(f *fixture) { f.becomeUnhealthy("eu-2", 0.1) }, "OnTrial by eu-2: it has become unhealthy" + late},
		"a check fails for 30 minutes": {func(f *fixture) {
			f.lastUpgrade().Checks = checkSince(policy.CheckFailed, 0.5)
			f.watch(0.5, 0)
		}, "Suspended by eu-2: check errors fails" + late + "; r1-eu-2 is broken"},
		"a cluster fails to install it": {func(f *fixture) { f.fail(v7, "eu-b") }, "Suspended by eu-1: its upgrade has failed: no Node"},
		"a trial fails its soak": {
			func(f *fixture) { f.try(f.start(v7, "eu-b"), policy.Succeeded, policy.EvidenceFailed) }, "Suspended by eu-1: its soak has failed; r2-eu-1 is broken",
		},
		"a rollback does not clear it": {func(f *fixture) { f.rollBack(f.lastUpgrade()) }, "Failed by eu-2: it is rolled back"},
		"its rollout is cancelled":     {func(f *fixture) { cancel(f.lastRollout()) }, "Suspended by eu-1: rollout r1 was cancelled"},
		"a restart ends the cancellation": {func(f *fixture) {
			cancel(f.lastRollout())
			f.start(v7, "eu-a").Restart = true
		}, ""},
		"a late trial of a verified release holds production": {func(f *fixture) {
			f.start(v7, "eu-b").PromotedAt = ago(1)
			f.try(f.lastRollout(), policy.Progressing, policy.EvidenceUntested)
		}, "OnTrial by eu-1: it is being upgraded"},
		"a trial with a local failure holds nothing": {func(f *fixture) {
			f.start(v7, "eu-b").PromotedAt = ago(1)
			f.try(f.lastRollout(), policy.Deferred, policy.EvidenceUntested).LocalFailure = policy.ReasonDrainBlocked
		}, ""},
		"the cluster recovers": {func(f *fixture) { f.Status.Suspensions = suspended(image, "eu-2", 1) }, ""},
		"a check without data is no recovery": {func(f *fixture) {
			f.Status.Suspensions = suspended(image, "eu-2", 1)
			f.lastUpgrade().Checks = checkSince("", 1)
		}, "Suspended by eu-2: it is broken"},
		"a corrected image fails the suspended one": {func(f *fixture) {
			f.Status.Suspensions = suspended(image, "eu-2", 1)
			f.succeed(v7, "eu-b")
		}, "Failed by eu-2: it is broken"},
		"without followers nothing is reviewed": {func(f *fixture) {
			f.Status.Suspensions = suspended(image, "eu-2", 1)
			f.Followers = nil
		}, "Suspended by eu-2: it is broken"},
	}.run(t, stagingPolicy, func(f *fixture) (all []string) {
		staging := f.ReviewStaging(noon)
		for _, s := range staging.Suspensions {
			all = append(all, fmt.Sprintf("%s by %s: %s", s.State, s.Cluster, s.Message))
		}
		for _, u := range staging.Broken {
			all = append(all, u.Name+" is broken")
		}
		return all
	})
}

func TestASuspensionPausesProduction(t *testing.T) {
	production := func() *fixture {
		f := withImages()
		f.followStaging()
		f.After.Suspensions = suspended("v1.33.7 with image=eu-a", "test", 1)
		f.start(v7, "eu-a", "us-a")
		return f
	}
	scenarios{
		"the release has the image": {
			unchanged, "VersionSuspended; test of policy staging got v1.33.7 with image=eu-a, and it is broken; no further machine starts",
		},
		"it has another one":              {func(f *fixture) { f.start(v7, "eu-b") }, ""},
		"a user has accepted the release": {func(f *fixture) { f.Settings.Accepted = []string{"v1.33.7@eu-a,us-a"} }, ""},
		"production has verified it":      {func(f *fixture) { f.Status.Verified = []release.Verification{verified(v7, "eu-a,us-a")} }, ""},
		"production runs the image everywhere": {func(f *fixture) {
			f.succeed(v7, "eu-a")
			f.start(v7, "eu-a", "us-b")
		}, ""},
		"a cluster still lacks it, and staging has an incident": {func(f *fixture) {
			f.Status.Verified = []release.Verification{verified(v7, "eu-a,us-a")}
			f.images["eu-2"] = "eu-0"
			f.After.Incidents = []release.Incident{{
				Cluster: "test", Artifact: f.After.Suspensions[0].Artifact, Witness: true, State: release.IncidentSuspended, Message: "it is down",
			}}
		}, "VersionSuspended; test of policy staging got v1.33.7 with image=eu-a, and it is down; no further machine starts"},
		"a rollback may return to it": {func(f *fixture) { f.lastRollout().Undoes = &release.Undo{} }, ""},
	}.run(t, production, hold)
}
