// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func withTool(t *testing.T, tool virtual.Tool, class bool) gitFixture {
	t.Helper()
	t.Parallel()
	c := inGit("eu", class)
	c.Tool = tool
	return newGitFixture(t, newVersion, c)
}

func TestAHelmReleaseThatWouldRollBackIsRefused(t *testing.T) {
	f := withTool(t, virtual.WaitingHelmRelease, false)
	f.planFrozen(func() { f.wantAfter(0, "^Pending CommitRefused .*HelmRelease shop/eu .*spec.upgrade.disableWait") })
	f.wantAfter(time.Hour, "CommitRefused")
	f.wantUntouched()
	f.eu().SetToolWait(false)
	f.await(2*time.Minute, "eu", `WaitingForSync .*HelmRelease shop/eu reports ReconciliationSucceeded: "Applied"`)
	f.wantDone(1)
}

func TestACommitThatFluxWouldNotPackageIsRefused(t *testing.T) {
	f := withTool(t, virtual.HelmRelease, false)
	f.eu().SetChartStrategy("ChartVersion", virtual.FileOf("eu"))
	f.wantAfter(time.Hour, "CommitRefused .*HelmRelease shop/eu ignores a commit to .*reconcileStrategy to Revision")
	f.wantCommits(0)
	f.wantUntouched()
	f.eu().SetChartStrategy("Revision", virtual.FileOf("eu"))
	f.wantDone(1)
}

func TestAPackagedFileThatTheCommitDoesNotEditRefusesNothing(t *testing.T) {
	f := withTool(t, virtual.HelmRelease, false)
	packaged := strings.Replace(virtual.FileOf("eu"), "values.yaml", "minor.yaml", 1)
	minor := virtual.InitialVersion[1:strings.LastIndex(virtual.InitialVersion, ".")]
	f.CommitFile(packaged, "track: "+minor+"-classic # windlass: ${minor}-classic\n")
	f.eu().SetChartStrategy("ChartVersion", packaged)
	f.wantDone(1)
}

func TestNothingIsPushedWhileTheToolIsSuspended(t *testing.T) {
	f := withTool(t, virtual.Kustomization, true)
	f.SuspendSync(true)
	f.wantAfter(5*time.Minute, "^Pending SyncBlocked .*Kustomization shop/eu is suspended")
	f.wantAdvice("^$")
	f.Run(3 * time.Hour)
	f.wantAdvice("Kustomization shop/eu is suspended")
	f.wantUntouched()
	f.wantCommits(0)
	f.SuspendSync(false)
	f.await(2*time.Minute, "eu", "WaitingForSync")
	f.wantDone(1)
}

func TestTheToolIsReadAgainBeforeEachPush(t *testing.T) {
	f := withTool(t, virtual.HelmRelease, false)
	f.beforePush(func() { f.eu().SetToolWait(true); f.CommitFile("README.md", "Clusters") })
	f.wantAfter(time.Hour, "CommitRefused")
	f.wantCommits(0)
	f.wantUntouched()
}

func TestARetryOverwritesTheRevertOnWhichTheToolFails(t *testing.T) {
	revertDuring("-cp", false)(withTool(t, virtual.Kustomization, true))
}

func TestHoldsOutlastARevertUntilTheToolHasIt(t *testing.T) {
	resumeAndWantReleased := func(after time.Duration) func(gitFixture) {
		return func(f gitFixture) {
			f.Run(5 * time.Minute)
			f.SuspendSync(false)
			f.Run(after - 2*time.Minute)
			f.wantClaimed(true)
			f.Run(2 * time.Minute)
			f.wantUntouched()
		}
	}
	for name, tc := range map[string]struct {
		tool  virtual.Tool
		fetch time.Duration
		then  func(gitFixture)
	}{
		"a stale artifact":                   {virtual.HiddenTool, 10 * time.Minute, gitFixture.wantFailureWithHolds},
		"a stale artifact after syncTimeout": {virtual.Kustomization, 2 * time.Hour, func(f gitFixture) { f.Run(time.Hour); f.wantFailureWithHolds() }},
		"a tool that reports the revert":     {virtual.Kustomization, time.Minute, resumeAndWantReleased(2 * time.Minute)},
		"a tool that cannot be read":         {virtual.HiddenTool, time.Minute, resumeAndWantReleased(syncTimeout - 5*time.Minute - 30*time.Second)},
	} {
		t.Run(name, func(t *testing.T) {
			f := withTool(t, tc.tool, true)
			f.editRepository(waitOnTimeout)
			f.await(5*time.Minute, "eu", "WaitingForSync")
			f.SuspendSync(true)
			f.wantAfter(time.Hour, "SyncTimedOut")
			f.Git.SyncDelay = tc.fetch
			f.eu().Revert()
			f.wantAfter(2*time.Minute, "^Failed ChangedByOther")
			f.StartHub()
			tc.then(f)
		})
	}
}

func TestALaterCommitDoesNotHoldARevertedClusterAgain(t *testing.T) {
	f := withTool(t, virtual.Kustomization, true)
	f.edit(automatic)
	f.await(5*time.Minute, "eu", "WaitingForSync")
	f.eu().Revert()
	f.await(5*time.Minute, "eu", "^Deferred WriteReverted")
	f.Run(time.Minute)
	f.Git.SyncDelay = time.Hour
	f.CommitFile("README.md", "Clusters")
	f.StartHub()
	f.wantAfter(3*time.Minute, "^Deferred WriteReverted")
	f.wantClaimed(false)
}

func TestAValueThatImpliesTheVersionNeedsNoVersionMarker(t *testing.T) {
	t.Parallel()
	c := inGit("eu", false)
	c.Git = virtual.MarkVersion
	f := gitFixture{newFixture(t, virtual.ManagementCluster{}, c), newVersion}
	f.CommitFile(virtual.FileOf("eu"), "release: "+virtual.ReleaseOf(virtual.InitialVersion)+" # windlass: ${values.release}\nimage: "+virtual.InitialImage+"\n")
	listed := func(version string) fleetv1.ListedVersion {
		return fleetv1.ListedVersion{Version: version, Values: []fleetv1.ReleaseValue{{Name: "release", Value: virtual.ReleaseOf(version)}}}
	}
	f.Create(&fleetv1.VersionCatalog{Name: "vendor", Spec: fleetv1.VersionCatalogSpec{Versions: []fleetv1.ListedVersion{listed(newVersion)}}})
	f.apply(fleetv1.Target{Version: newVersion, ValuesFrom: "vendor", ClusterAPI: &fleetv1.ClusterAPITarget{Values: []string{"release"}}}, noCanaries)
	f.wantAfter(5*time.Minute, "CommitRefused .*values.yaml:1: .*list the value under the version that the cluster runs")
	virtual.Edit(f.Env, "vendor", func(c *fleetv1.VersionCatalog) {
		c.Spec.Versions = append(c.Spec.Versions, listed(virtual.InitialVersion))
	})
	f.wantDone(1)
}

func TestACommitReportsTheLinesThatItLeavesBehind(t *testing.T) {
	f := withTool(t, virtual.HiddenTool, false)
	f.eu().UnmarkPool("md")
	f.await(5*time.Minute, "eu", "WaitingForSync")
	if got := f.upgrade("eu").Status.Commit.Warnings; len(got) != 1 || !strings.Contains(got[0], `values.yaml:5 keeps "initial"`) {
		t.Errorf("got the warnings %q", got)
	}
}
