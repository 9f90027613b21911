// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// wantGuarded compares the values that the guard refuses for a variable of eu, and for its override in md2.
func (f *fixture) wantGuarded(field string, values ...string) {
	f.t.Helper()
	var want []string
	for _, label := range []string{field + " of md2", field} {
		for _, value := range values {
			want = append(want, label+"="+value)
		}
	}
	f.Run(time.Minute)
	if diff := cmp.Diff(strings.Join(want, ","), f.Object(mgmt, "Cluster", "eu").GetAnnotations()[fleetv1.EarlierVariablesAnnotation]); diff != "" {
		f.t.Fatalf("earlier variables (-want +got):\n%s", diff)
	}
}

func TestTheGuardKnowsTheVariablesThatDirectUpgradesHaveReplaced(t *testing.T) {
	t.Parallel()
	f := variableFixture(t)
	f.apply(variableTarget(virtual.InitialVersion, "new"))
	f.wantSuccess()
	f.wantGuarded(nodeImageField)
	f.RegisterGuard(mgmt)
	f.wantGuarded(nodeImageField, virtual.InitialImage)

	f.retarget(variableTarget(virtual.InitialVersion, "newer"))
	f.await(time.Hour, "eu", "^Progressing")
	f.wantGuarded(nodeImageField, virtual.InitialImage, "new")
	f.wantFleet(3*time.Hour, 2, "newer")
	f.wantGuarded(nodeImageField, virtual.InitialImage, "new")

	f.request("back", fleetv1.VerbRollback, "eu")
	f.wantFleet(3*time.Hour, 3, "new")
	f.wantGuarded(nodeImageField, virtual.InitialImage)
	f.wantActions("")
}

// guardedInGit returns a guarded cluster that a commit has upgraded.
func guardedInGit(t *testing.T, shape string, tool virtual.Tool) gitFixture {
	t.Helper()
	t.Parallel()
	c, version := inGit("eu", strings.HasPrefix(shape, "class")), newVersion
	if strings.HasSuffix(shape, "image") {
		version = virtual.InitialVersion
	}
	c.Tool = tool
	f := newGitFixture(t, version, c)
	f.RegisterGuard(mgmt)
	f.wantDone(1)
	f.Run(5 * time.Minute)
	return f
}

func TestTheGuardAdmitsARollbackThroughGit(t *testing.T) {
	f := guardedInGit(t, "class image", virtual.Kustomization)
	f.wantGuarded("amiID", virtual.InitialImage)
	f.request("back", fleetv1.VerbRollback, "eu")
	f.wantFleet(2*time.Hour, 2, virtual.InitialImage)
	f.wantCommits(2)
	f.wantGuarded("amiID")
	f.wantActions("")
}

func TestTheGuardAdmitsARollbackByPullRequest(t *testing.T) {
	f := guardedInGit(t, "class image", virtual.Kustomization)
	f.requireReviews()
	f.request("back", fleetv1.VerbRollback, "eu")
	f.awaitBranch()
	f.wantGuarded("amiID") // The merge can come at any time, also while the hub is down.
	f.mergeOpen(virtual.Squash)
	f.wantFleet(2*time.Hour, 2, virtual.InitialImage)
	f.wantActions("")
}

func TestTheGuardAdmitsTheHubsRevertOfACommitThatArrivesLate(t *testing.T) {
	t.Parallel()
	f := behindSyncWindow(t, "class image")
	f.RegisterGuard(mgmt)
	f.await(time.Hour, "eu", "was reverted")
	f.setSyncWindow(true)
	f.wantLateArrivalReported()
	f.wantGuarded("amiID", virtual.InitialImage)
}

// revertAndAwaitRefusal reverts the hub's commit, and returns the last step of the required action.
func (f gitFixture) revertAndAwaitRefusal(actions string) advice.Step {
	f.t.Helper()
	nodes := f.Nodes()
	f.eu().Revert()
	f.Run(20 * time.Minute)
	f.wantActions(actions)
	if diff := cmp.Diff(nodes, f.Nodes()); diff != "" {
		f.t.Errorf("nodes (-want +got):\n%s", diff)
	}
	steps := f.wantAdvice("")[0].Steps
	return steps[len(steps)-1]
}

func TestARefusedRevertRequiresActionUntilGitHasTheUpgradeAgain(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		shape   string
		tool    virtual.Tool
		actions string
	}{
		"a version with Flux":         {"chart version", virtual.Kustomization, "SyncBlocked: get annotate"},
		"a variable with Argo CD":     {"class image", virtual.Application, "SyncBlocked: get annotate"},
		"the version of its topology": {"class version", virtual.Kustomization, "SyncBlocked: get"},
	} {
		t.Run(name, func(t *testing.T) {
			f := guardedInGit(t, c.shape, c.tool)
			f.revertAndAwaitRefusal(c.actions)
			f.eu().Revert()
			f.Run(3 * time.Minute)
			f.wantActions("")
			f.wantUpgradedOnce()
		})
	}
}

func TestTheCommandForARefusedRevertLetsTheClusterGoBack(t *testing.T) {
	t.Parallel()
	kinds := map[string]string{
		"kubeadmcontrolplane": virtual.Kubeadm, "machinedeployments.cluster.x-k8s.io": machineDeployment, "clusters.cluster.x-k8s.io": "Cluster",
	}
	for _, shape := range []string{"chart version", "class image"} {
		t.Run(shape, func(t *testing.T) {
			f := guardedInGit(t, shape, virtual.Kustomization)
			step := f.revertAndAwaitRefusal("SyncBlocked: get annotate")
			if !slices.Contains(step.Flags, "--field-manager=flux-client-side-apply") {
				t.Errorf("Flux would remove the annotation of %q", step.Command("", ""))
			}
			key, value, _ := strings.Cut(step.Flags[1], "=")
			for _, object := range step.Args {
				resource, name, _ := strings.Cut(object, "/")
				f.Annotate(mgmt, kinds[resource], name, map[string]string{key: value})
			}
			f.eu().Sync()
			f.wantFleet(3*time.Hour, 1, virtual.InitialImage)
			f.wantActions("")
		})
	}
}
