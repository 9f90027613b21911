// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/release"
)

func TestARolloutLeavesBehindTheClustersThatItWillNotUpgrade(t *testing.T) {
	const old = "v1.33.6"
	unfinished := func(phase policy.ClusterPhase) func(*fixture) {
		return func(f *fixture) {
			f.upgrade(f.start(v7, "eu-a"), "eu-2", phase)
			f.install("eu-2", old, "eu-0")
		}
	}
	hideVersions := func(f *fixture) {
		f.pool("eu-2").Versionless = true
		f.pool("eu-2").Kubelets = []string{release.Unreported}
	}
	scenarios{
		"all clusters have the release": {unchanged, ""},
		"a cluster was selected later":  {func(f *fixture) { f.addCluster("eu-3", old, "eu-0") }, "eu-3"},
		"it already has the release":    {func(f *fixture) { f.addCluster("eu-3", v7, "eu-a") }, ""},
		"it has a later version":        {func(f *fixture) { f.addCluster("eu-3", v8, "eu-x") }, ""},
		"it has another minor version":  {func(f *fixture) { f.addCluster("eu-3", "v1.32.9", "eu-0") }, ""},
		"the release has no image for it": {func(f *fixture) {
			f.addCluster("eu-3", old, "eu-0")
			f.addCluster("us-1", old, "us-0")
		}, "eu-3"},
		"an upgraded cluster has lost the image": {func(f *fixture) { f.images["eu-2"] = "eu-0" }, "eu-2"},
		"the inventory has not seen the upgrade yet": {func(f *fixture) {
			f.images["eu-2"] = "eu-0"
			f.Workload("eu-2").ObservedAt = f.lastUpgrade().EndedAt
		}, ""},
		"a cluster waits for its turn": {unfinished(policy.Pending), ""},
		"it is deferred":               {unfinished(policy.Deferred), ""},
		"it was skipped":               {unfinished(policy.Skipped), "eu-2"},
		"it was still deferred at the end": {func(f *fixture) {
			unfinished(policy.Deferred)(f)
			end(f.lastRollout(), policy.PhaseSucceeded)
		}, "eu-2"},
		"a pool reports no versions": {hideVersions, "eu-2"},
		"the upgrade has verified its Nodes": {func(f *fixture) {
			hideVersions(f)
			f.lastUpgrade().Details = details(release.Details{Verified: []string{"MachinePool/pool"}})
		}, ""},
	}.run(t, upToDate, clustersBehind)
}

func TestACatchUpRepeatsTheLastRollout(t *testing.T) {
	const catchesUp, none = "start v1.33.7@eu-a; catch up", "NoNewerVersion"
	behind := func() *fixture {
		f := upToDate()
		f.Policy.UpgradesBehind = true
		f.images["eu-2"] = "eu-0"
		return f
	}
	scenarios{
		"a cluster is behind":           {unchanged, catchesUp},
		"no cluster is behind":          {func(f *fixture) { f.images["eu-2"] = "eu-a" }, none},
		"the policy only reports it":    {func(f *fixture) { f.Policy.UpgradesBehind = false }, none},
		"it has failed in that rollout": {func(f *fixture) { f.lastUpgrade().Phase = policy.Failed }, none},
		"it was skipped there":          {func(f *fixture) { f.lastUpgrade().Phase = policy.Skipped }, none},
		"that rollout has excluded it for such a reason": {func(f *fixture) {
			f.lastUpgrade().Phase = policy.Ineligible
			f.lastUpgrade().Ineligible = policy.ReasonFailedBefore
		}, none},
		"the image is blocked":     {func(f *fixture) { f.block(v7, "eu-a") }, none},
		"the version is withdrawn": {func(f *fixture) { f.Catalog.Seen[0].Withdrawn = true }, "v1.33.7 VersionWithdrawn"},
	}.run(t, behind, nextRollout)
}

func TestNewMachinesOfAnUnknownRevisionAreNotBehind(t *testing.T) {
	scaledUp := func() *fixture {
		f := withSnaps()
		f.succeed(v7, "100")
		f.pool("eu-2").Snap.Revisions[0].Revision = ""
		return f
	}
	scenarios{
		"the upgrade has succeeded":    {unchanged, ""},
		"it may not have reached them": {func(f *fixture) { f.lastUpgrade().Phase = policy.Failed }, "eu-2"},
	}.run(t, scaledUp, clustersBehind)
}

func clustersBehind(f *fixture) []string {
	paths, err := f.Behind(f.lastRollout())
	if err != nil {
		return []string{err.Error()}
	}
	return paths
}
