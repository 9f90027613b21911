// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestOnePolicyCoversChartsClassesAndDirectClusters(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false), inGit("us", true), regional("za"))
	f.edit(func(s *fleetv1.RolloutPolicySpec) { needsApproval(s); s.Change.Reference = "CHG-7" })
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.AuthorEmail = "platform@example.com" })
	f.wantFleet(time.Hour, 1, "new", "initial", "initial")
	f.wantCommits(1)
	f.wantNoRequests(time.Hour)
	f.approve("yes")
	f.wantDone(2)
	commits := f.Git.Pushed()
	want := fmt.Sprintf(`platform@example.com
Upgrade mgmt/shop/us to v1.33.9

To undo a node image, use windlass rollback. Reverting a new version
downgrades the control plane, so prefer a newer patch. With the guard of
Windlass, that revert also needs the annotation
fleet.windlass.dev/allow-version on each node group.

Rollout: fleet/%s
From: v1.33.4
To: v1.33.9
Value: image=new
Approved-by: approver
Change: CHG-7
Windlass-Upgrade: %s
`, f.rollout().Name, f.upgrade("us").UID)
	if diff := cmp.Diff(want, commits[1].Email+"\n"+commits[1].Message); diff != "" {
		t.Errorf("commit (-want +got):\n%s", diff)
	}
	var recorded []string
	for _, part := range virtual.List[*fleetv1.RolloutRecord](f.Env) {
		for _, c := range part.Spec.Clusters {
			recorded = append(recorded, c.Repository, c.Commit)
		}
	}
	if diff := cmp.Diff([]string{"clusters", commits[0].Hash, "clusters", commits[1].Hash, "", ""}, recorded); diff != "" {
		t.Errorf("record (-want +got):\n%s", diff)
	}
}

func TestEachShapeIsUpgradedThroughGit(t *testing.T) {
	virtual.RaiseBudget(t, 7_000) // It has many short cases.
	t.Parallel()
	listed := fleetv1.ClusterAPITarget{Values: []string{"image"}}
	for name, tt := range map[string]struct {
		cluster virtual.Cluster
		target  fleetv1.ClusterAPITarget
	}{
		"a chart":                     {virtual.Cluster{Kind: virtual.Kubeadm}, listed},
		"a chart without UpToDate":    {virtual.Cluster{Kind: virtual.Talos}, listed},
		"a chart without kubelets":    {virtual.Cluster{Kind: virtual.K0s}, listed},
		"a hosted chart":              {virtual.Cluster{Kind: virtual.Kamaji}, listed},
		"an unseen variable":          {virtual.Cluster{Kind: virtual.Kubeadm, ImageVariable: "disk"}, listed},
		"one without UpToDate":        {virtual.Cluster{Kind: virtual.Talos, ImageVariable: "disk"}, listed},
		"a hosted unseen variable":    {virtual.Cluster{Kind: virtual.Kamaji, ImageVariable: "disk"}, listed},
		"a class for each node image": {virtual.Cluster{Kind: virtual.Kubeadm, Class: true}, fleetv1.ClusterAPITarget{ClusterClass: "${values.image}"}},
	} {
		t.Run(name, func(t *testing.T) {
			withAndWithoutNewVersion(t, func(t *testing.T, version string) {
				c := tt.cluster
				c.Name, c.ControlPlane, c.Pools, c.Git = "eu", 3, []int{2, 1}, virtual.MarkVersionAndImage
				f := newGitFixture(t, version, c)
				f.AddImage(mgmt, "new", virtual.Image{})
				f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Target.ClusterAPI = &tt.target })
				f.wantSuccess()
				f.wantCommits(1)
			})
		})
	}
}

func TestAMachineFromBeforeTheSyncHasThePreviousImage(t *testing.T) {
	t.Parallel()
	c := inGit("eu", false)
	c.Kind = virtual.Talos
	f := newGitFixture(t, virtual.InitialVersion, c)
	f.pushUnapplied()
	f.Owner(mgmt, "eu").ScalePool(virtual.Talos, "eu-cp", 3)
	f.Run(10 * time.Minute)
	f.NoScaling = true
	f.SuspendSync(false)
	f.Run(5 * time.Minute)
	s := virtual.List[*fleetv1.ClusterUpgrade](f.Env)[0].Status
	if s.Commit.AppliedAt == nil || s.Summary.CP != "0/3" {
		t.Errorf("the control plane is at %s, want 0/3 after the sync: %s", s.Summary.CP, f.state("eu"))
	}
}

func TestAnInPlaceUpgradeIgnoresGit(t *testing.T) {
	t.Parallel()
	f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", ControlPlane: 1, Git: virtual.MarkVersion})
	f.apply(inPlace())
	if f.wantUpgradedOnce(); f.Git.Requests > 0 {
		t.Errorf("%d requests to Git", f.Git.Requests)
	}
}

var gitStops = map[string]func(gitFixture){
	"a Freeze before the push": func(f gitFixture) {
		f.planFrozen(func() { f.wantNoRequests(time.Hour); f.wantCommits(0); f.wantUntouched() })
		f.wantDone(1)
	},
	"a Freeze between two pools": func(f gitFixture) {
		f.awaitStart("-md-4")
		freeze := f.freeze()
		f.wantWorkersStopped()
		f.wantGroupOrder("cp", "md")
		f.Delete(freeze)
		f.wantDone(1)
	},
	"a Freeze and a restart during an outage": func(f gitFixture) {
		f.awaitStart("-md-")
		f.Git.Unreachable = "i/o timeout"
		freeze := f.freeze()
		f.StartHub()
		f.wantWorkersStopped()
		f.Git.Unreachable = ""
		f.Delete(freeze)
		f.wantDone(1)
	},
	"a window without room for the sync": func(f gitFixture) {
		f.openDailyFor(14)
		f.Run(22 * time.Hour)
		f.wantCommits(0)
		f.wantUntouched()
		f.wantDone(1)
	},
	"a window with room for one sync": func(f gitFixture) {
		f.Git.SyncDelay = 10 * time.Minute
		f.openDailyFor(25)
		f.wantDone(1)
	},
	"a failing check": func(f gitFixture) {
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsUnreachable)
		f.Create(&fleetv1.Check{Name: "workloads", Spec: fleetv1.CheckSpec{Builtin: fleetv1.BuiltinWorkloads}})
		f.edit(func(s *fleetv1.RolloutPolicySpec) {
			s.Checks = []fleetv1.PolicyCheck{at(fleetv1.BeforeCluster, "workloads")}
		})
		f.wantAfter(5*time.Minute, "CheckBlocked")
		f.wantCommits(0)
		f.SetWorkloads(mgmt, "eu", virtual.WorkloadsAvailable)
		f.wantDone(1)
	},
	"an upgrade past the target": func(f gitFixture) {
		f.planFrozen(func() { f.eu().Commit("version", "v1.33.12"); f.Run(time.Hour) })
		f.wantAfter(time.Hour, "^Ineligible Downgrade")
		f.wantCommits(0)
	},
	"an idle hub": func(f gitFixture) {
		f.wantDone(1)
		f.wantNoRequests(2 * time.Hour)
		f.StartHub()
		f.wantNoRequests(2 * time.Hour)
	},
}

func TestStopsAndGuardsApplyToCommits(t *testing.T) { runGitScenarios(t, gitStops) }

var gitImages = map[string]func(gitFixture){
	"a new image and its undo": func(f gitFixture) {
		f.wantFleet(time.Hour, 1, "new")
		f.setValues(f.version, "newer")
		f.wantFleet(time.Hour, 2, "newer")
		f.setValues(f.version, "new")
		f.wantFleet(time.Hour, 3, "new")
		f.wantSuccess()
		f.wantCommits(3)
	},
	"an undo half-way": func(f gitFixture) {
		f.wantFleet(time.Hour, 1, "new")
		f.Created = nil
		f.setValues(f.version, "other")
		f.awaitStart("-md-")
		f.cancel()
		f.wantFleet(15*time.Minute, 2, "new+other")
		f.setValues(f.version, "new")
		f.wantFleet(time.Hour, 3, "new")
		f.wantSuccess()
	},
	"an undo before the sync": func(f gitFixture) {
		f.wantFleet(time.Hour, 1, "new")
		f.setValues(f.version, "other")
		f.pushUnapplied()
		f.cancel()
		f.setValues(f.version, "new")
		f.Run(5 * time.Minute)
		f.SuspendSync(false)
		f.wantFleet(time.Hour, 3, "new")
		f.wantSuccess()
	},
	"an undo of an image that does not boot": func(f gitFixture) {
		f.setValues(f.version, "bad")
		f.await(time.Hour, "eu", "^Failed .*eu-cp-2 has no Node")
		f.wantWorkersStopped()
		f.setValues(f.version, virtual.InitialImage)
		f.cancel()
		f.wantFleet(time.Hour, 2, virtual.InitialImage)
		f.wantSuccess()
	},
	"an image that the owner has changed since": func(f gitFixture) {
		f.wantDone(1)
		f.editFile("new", "other")
		f.Run(time.Hour)
		f.request("restart", fleetv1.VerbRestart)
		f.wantFleet(time.Hour, 2, "new")
	},
	"Git and the cluster have the target": func(f gitFixture) {
		f.planFrozen(func() { f.commitTarget(); f.Run(time.Hour) })
		f.wantDone(0)
	},
	"only Git has the target": func(f gitFixture) {
		f.SuspendSync(true)
		f.commitTarget()
		f.wantAfter(5*time.Minute, "^(Pending|Progressing)")
		f.SuspendSync(false)
		f.wantDone(0)
	},
	"no marker uses the image": func(f gitFixture) {
		f.editFile(" # windlass: ${values.image}", "")
		f.wantAfter(5*time.Minute, "CommitRefused")
		f.wantUntouched()
	},
}

func TestImagesChangeThroughGit(t *testing.T) { runGitScenarios(t, gitImages) }

func TestAGuardedNodeGroupRecordsTheVersionThatACommitHasVerified(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false))
	f.wantDone(1)
	want := func(version string) {
		t.Helper()
		f.Run(time.Minute)
		for _, group := range slices.Concat(f.Objects(mgmt, virtual.Kubeadm), f.Objects(mgmt, "MachineDeployment")) {
			if got := group.GetAnnotations()[fleetv1.VerifiedVersionAnnotation]; got != version {
				t.Errorf("%s has the verified version %q, want %q", group.GetName(), got, version)
			}
		}
	}
	want("")
	f.RegisterGuard(mgmt)
	want(newVersion)
}
