// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestPlanRendersARevertedCommitAgain(t *testing.T) {
	const (
		dir      = "clusters/shop/eu/"
		plan     = "plan prod --checkout ./"
		template = "apiVersion: infrastructure.cluster.x-k8s.io/v1beta2\nkind: DevMachineTemplate\nmetadata:\n  name: eu-v1.33.4"
		manifest = "apiVersion: controlplane.cluster.x-k8s.io/v1beta2\nkind: KubeadmControlPlane\nmetadata: {name: eu-cp}\nspec:\n" +
			"  version: v1.33.4 # windlass: ${version}\n---\n" + template + " # windlass: eu-${version}\n"
		broken = "after the commit,"
	)
	for name, c := range map[string]struct {
		revert func(*virtual.Env)
		reason string
	}{
		"by the hub": {func(*virtual.Env) {}, "FailedCommitReverted"},
		"by a user":  {func(e *virtual.Env) { e.Owner(mgmt, "eu").Revert() }, "ChangedByOther"},
	} {
		t.Run(name, func(t *testing.T) {
			eu := virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Git: virtual.MarkVersion, Tool: virtual.Kustomization}
			s := &gitSession{session: sessionWithClusters(t, eu)}
			s.env.Git.SyncDelay = time.Minute // The model of Flux meets this patch together with the hub's commit.
			s.env.CommitFile(virtual.PatchOf("eu"), "another image")
			s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave)
			s.env.RunUntil(time.Hour, func() bool { return len(s.env.Git.Pushed()) > 0 })
			s.env.Run(5 * time.Minute)
			hash := s.env.Git.Pushed()[0].Hash[:12]

			if err := os.MkdirAll(filepath.Join(s.dir, dir), 0o700); err != nil {
				t.Fatal(err)
			}
			s.write(dir+"cluster.yaml", manifest)
			s.write(dir+"patch.yaml", template+"\n  labels: {team: shop}\n")
			s.write(dir+"kustomization.yaml", "resources: [cluster.yaml]\npatches: [{path: patch.yaml}]\n")
			s.expect(plan, "eu: already committed as "+hash)

			c.revert(s.env)
			s.env.Run(time.Hour)
			if got := virtual.List[*fleetv1.ClusterUpgrade](s.env)[0].Status; got.Reason != c.reason {
				t.Fatalf("the upgrade is %s %s, want %s: %s", got.Phase, got.Reason, c.reason, got.Message)
			}
			s.expect(plan, "eu: commit "+hash+" was reverted", "cluster.yaml:5: v1.33.4 -> v1.33.9", broken, "!already committed")

			s.write(dir+"kustomization.yaml", "resources: [cluster.yaml]\npatches: [{path: patch.yaml, target: {kind: DevMachineTemplate}}]\n")
			s.expect(plan, "rendered from", "!"+broken)

			s.windlass("skip prod eu --reason test")
			s.env.Run(time.Minute)
			s.expect(plan, "!a retry commits")
		})
	}
}

func TestPlanShowsTheRetryOfARevertThatWasNotApplied(t *testing.T) {
	s := newGitSession(t)
	s.applyPolicy()
	s.env.Run(time.Minute)
	s.env.SuspendSync(true)
	s.env.Owner(mgmt, "eu-1").Revert()
	s.env.Run(5 * time.Minute)
	s.expect("plan production --checkout ./", "eu-1: commit "+s.env.Git.Pushed()[0].Hash[:12]+" was reverted", "!the version in Git is")
}
