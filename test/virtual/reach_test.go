// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestANewClassAtTheSameVersionIsRefusedWithAMachinePool(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{virtual.Kubeadm, virtual.Kamaji} {
		f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: kind, ControlPlane: 1, MachinePools: []int{1}, Class: true})
		f.apply(fleetv1.Target{Version: virtual.InitialVersion, ClusterAPI: &fleetv1.ClusterAPITarget{ClusterClass: "bad"}}, noCanaries)
		f.await(time.Hour, "eu", "^Deferred VersionRefused .*ClusterClass bad would reach MachinePool/eu-mp at once")
		f.wantGroupOrder()
		f.retarget(replaceWith("good"))
		f.wantSuccess()
	}
}

func TestAChangeWaitsUntilItCannotReachAnExcludedPool(t *testing.T) {
	t.Parallel()
	direct := inGit("eu", true)
	direct.Git = virtual.NotInGit
	deferred, paused := virtual.Exclusion{Deferred: true}, virtual.Exclusion{Paused: true}
	for name, tc := range map[string]struct {
		cluster         virtual.Cluster
		version, advice string
		unsafe, safe    virtual.Exclusion
	}{
		"a variable":        {direct, virtual.InitialVersion, "pause it", deferred, paused},
		"a version":         {direct, newVersion, "defer-upgrade to its entry md2", paused, deferred},
		"a variable in Git": {inGit("eu", true), virtual.InitialVersion, "pause it", deferred, paused},
		"a chart":           {inGit("eu", false), newVersion, "pause it", virtual.Exclusion{}, paused},
	} {
		t.Run(name, func(t *testing.T) {
			f := newGitFixture(t, tc.version, tc.cluster)
			f.planFrozen(func() { f.eu().Exclude("MachineDeployment", "eu-md2", tc.unsafe) })
			f.await(time.Hour, "eu", "^Deferred VersionRefused .*MachineDeployment/eu-md2, which is excluded.*"+tc.advice)
			f.wantGroupOrder()
			f.eu().Exclude("MachineDeployment", "eu-md2", tc.safe)
			f.await(time.Hour, "eu", "^Succeeded Proven .*excluded")
			f.wantGroupOrder("cp", "md")
		})
	}
}

func TestACommitToTheManifestOfAnotherGroupIsPushedDespiteAnExcludedPool(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false))
	f.Git.Protected = "protected" // The simulated tool renders each file like a chart, so the commit must not arrive.
	f.planFrozen(func() {
		f.editFile("\nversion: ", "\nkind: KubeadmControlPlane\nmetadata:\n  name: eu-cp\nversion: ")
		f.eu().Exclude("MachineDeployment", "eu-md2", virtual.Exclusion{})
	})
	f.await(time.Hour, "eu", "PushRejected")
}
