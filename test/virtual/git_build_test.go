// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// withBrokenBuild has a commit that renames the target of a patch.
func withBrokenBuild(t *testing.T, edit func(*fleetv1.ClusterRepositorySpec)) gitFixture {
	t.Helper()
	f := withTool(t, virtual.Kustomization, false)
	f.editRepository(edit)
	f.CommitFile(virtual.PatchOf("eu"), virtual.InitialImage)
	f.await(5*time.Minute, "eu", "^Holding CommitFailed")
	f.wantAdvice("BuildFailed.*no matches for the target")
	return f
}

func TestACommitThatDoesNotBuildContinuesAfterItsFix(t *testing.T) {
	f := withBrokenBuild(t, waitOnTimeout)
	f.wantAfter(time.Hour, "^Holding CommitFailed")
	f.CommitFile(virtual.PatchOf("eu"), "new")
	f.wantDone(1)
	f.wantAdvice("^$")
}

func TestACommitThatDoesNotBuildRequiresActionAfterItsRevert(t *testing.T) {
	f := withBrokenBuild(t, func(*fleetv1.ClusterRepositorySpec) {})
	for range 25 {
		f.Run(time.Minute)
		f.wantAdvice("no matches for the target")
	}
	f.StartHub()
	f.wantAfter(26*time.Hour, "^Deferred FailedCommitReverted")
	f.wantAdvice("no matches for the target.*windlass retry")
	f.wantRestored(2)
	f.wantUntouched()
	f.CommitFile(virtual.PatchOf("eu"), "")
	f.request("again", fleetv1.VerbRetry, "eu")
	f.await(5*time.Minute, "eu", "WaitingForSync")
	f.wantDone(3)
}

const onlyTheFreeze = "^Frozen.*windlass thaw [^;]*$"

// freezeAfterSync lets a Kustomization that prunes apply the commit, and keeps the pools held.
func (f gitFixture) freezeAfterSync() *fleetv1.Freeze {
	f.t.Helper()
	f.await(5*time.Minute, "eu", "WaitingForSync")
	freeze := f.freeze()
	f.Run(time.Hour)
	return freeze
}

func TestAHeldPoolWithoutItsTemplateRequiresAction(t *testing.T) {
	f := withTool(t, virtual.Kustomization, false)
	templates := f.eu().EnablePruning()
	freeze := f.freezeAfterSync()
	if what := f.wantAdvice("^Frozen.*; PoolHeld; git diff [0-9a-f]+; kubectl --context=… create -n shop -f …; windlass upgrade-now")[1].What; !strings.Contains(what, templates[1]) {
		t.Errorf("%q does not name %s", what, templates[1])
	}
	f.eu().RestoreTemplates(virtual.InitialImage)
	f.Run(10 * time.Minute)
	f.wantAdvice(onlyTheFreeze)
	f.Delete(freeze)
	f.wantDone(1)
}

func TestARollbackWaitsUntilGitHasNoCopyOfTheOldTemplate(t *testing.T) {
	t.Parallel()
	const copied = "clusters/shop/eu/old.yaml"
	const template = "kind: DevMachineTemplate\nmetadata:\n  name: eu-" + virtual.InitialImage
	f := newGitShape(t, "chart image")
	marked := virtual.FileOf("eu")
	before := f.Git.File(marked) + "---\n" + template + " # windlass: eu-${values.image}\n"
	f.CommitFile(marked, before)
	f.wantDone(1)
	f.CommitFile(copied, template+"\n")
	f.requestRollback("eu", "^Done")
	f.Run(time.Hour)
	f.wantAdvice(copied + ":1 declares too.*remove that copy from Git")
	f.wantCommits(1)

	f.CommitFile(copied, "")
	f.awaitRollback(fleetv1.RolloutSucceeded)
	f.wantCommits(2)
	if diff := cmp.Diff(before, f.Git.File(marked)); diff != "" {
		t.Errorf("the template (-want +got):\n%s", diff)
	}
}

func TestAnUpgradeFinishesWithoutTheOldTemplates(t *testing.T) {
	f := withTool(t, virtual.Kustomization, false)
	f.eu().EnablePruning()
	f.wantDone(1)
	f.wantAdvice("^$")
}

func TestAnAnnotatedTemplateOutlastsItsCommit(t *testing.T) {
	f := withTool(t, virtual.Kustomization, false)
	for _, name := range f.eu().EnablePruning() {
		f.Annotate(mgmt, "DevMachineTemplate", name, map[string]string{virtual.PruneAnnotation: "disabled"})
	}
	f.freezeAfterSync()
	f.wantAdvice(onlyTheFreeze)
}

func TestATemplateThatACommitWouldDeleteIsReportedBeforeIt(t *testing.T) {
	f := withTool(t, virtual.Kustomization, false)
	f.freeze()
	templates := f.eu().EnablePruning()
	for _, name := range templates {
		f.SetField(mgmt, "DevMachineTemplate", name, virtual.InitialImage, "spec", "template", "spec", "backend", "docker", "customImage")
	}
	f.Run(20 * time.Minute)
	f.wantCommits(0)
	f.wantFinding("DevMachineTemplate/" + templates[1])
	f.wantFinding("add the annotation " + virtual.PruneAnnotation + ": disabled")
	for _, name := range templates[1:] { // The control plane is never held.
		f.Annotate(mgmt, "DevMachineTemplate", name, map[string]string{virtual.PruneAnnotation: "disabled"})
	}
	f.Run(20 * time.Minute)
	if got := findings.OfTool(virtual.List[*fleetv1.WorkloadCluster](f.Env)[0], nil); len(got) > 0 {
		t.Errorf("got the findings %q, want none", got.Lines())
	}
}
