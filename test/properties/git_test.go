// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

func (f *randomFleet) drawGit() {
	if f.git = f.replace && f.oneIn(4, "Git"); !f.git {
		return
	}
	f.drawSyncDelay()
	f.reviews.mode = oneOf(f, "the hub", pushes, takesBack, proposes, proposes)
}

var syncDelays = []time.Duration{0, 20 * time.Second, time.Minute, 5 * time.Minute, 5 * time.Minute, 20 * time.Minute}

func (f *randomFleet) drawSyncDelay() {
	f.Git.SyncDelay = oneOf(f, "sync delay", syncDelays...)
	f.note("a sync takes %s", f.Git.SyncDelay)
}

// drawMarkers lets Git declare most clusters.
func (f *randomFleet) drawMarkers(c *virtual.Cluster) {
	if !f.git || f.oneIn(5, "direct") {
		return
	}
	if c.Git = virtual.MarkVersion; f.pipeline.field != "" {
		if c.Git = virtual.MarkVersionAndImage; c.Infrastructure != nil || f.oneIn(2, "chart") {
			c.Class, c.ImageVariable, c.Overrides = false, "", nil
		}
	}
	c.Tool = oneOf(f, "tool", virtual.HiddenTool, virtual.HiddenTool, virtual.Kustomization, virtual.Kustomization, virtual.HelmRelease, virtual.WaitingHelmRelease)
	if !c.Class && !f.oneIn(10, "a chart with MachinePools") { // with which it is refused
		c.MachinePools = nil
	}
}

func (f *randomFleet) isDeclared(cluster string) bool { return f.Owner(mgmt, cluster).IsDeclared() }

func (f *randomFleet) directClusters() []string { return slices.DeleteFunc(f.clusters(), f.isDeclared) }

func (f *randomFleet) declaredClusters() []string {
	return slices.DeleteFunc(f.clusters(), func(name string) bool { return !f.isDeclared(name) })
}

func (f *randomFleet) gitEvents() []fleetEvent {
	if !f.git {
		return nil
	}
	comment := func(name string) { f.CommitFile(virtual.FileOf(name), "# Edited\n"+f.Git.File(virtual.FileOf(name))) }
	return []fleetEvent{
		{"change the sync delay", 2, f.drawSyncDelay},
		{"suspend the sync", 5, func() { f.SuspendSync(true) }},
		{"resume the sync", 2, func() { f.SuspendSync(false) }},
		{"disconnect Git", 4, func() { f.Git.Unreachable = "i/o timeout" }},
		{"protect the branch", 3, func() { f.Git.Protected = "protected branch" }},
		{"repair Git", 3, func() { f.Git.Unreachable, f.Git.Protected = "", "" }},
		{"commit a comment", 3, f.with(f.declaredClusters, comment)},
		{"revert a commit", 8, f.with(f.declaredClusters, func(name string) {
			f.Owner(mgmt, name).Revert()
		})},
		{"revert a commit that the tool has stored", 6, f.with(f.declaredClusters, f.revertStoredArtifact)},
		{"add a neighbor", 3, f.with(f.declaredClusters, func(name string) { f.Owner(mgmt, name).SetNeighbor(true) })},
		{"time out a push", 6, func() {
			f.Git.Timeouts = append(f.Git.Timeouts, oneOf(f, "effect", appliedWrite, droppedWrite, delayedWrite(30*time.Second)).value)
			f.note("  %+v", f.Git.Timeouts)
		}},
		{"race with the next push", 6, f.with(f.declaredClusters, func(name string) {
			f.Git.BeforePush = func() { f.Git.BeforePush = nil; comment(name) }
		})},
	}
}

// revertStoredArtifact follows the runbook after SyncTimedOut, and resumes the tool before it has fetched the revert.
func (f *randomFleet) revertStoredArtifact(name string) {
	if o := f.Owner(mgmt, name); f.RunUntil(30*time.Minute, o.HasUnappliedCommit) {
		f.SuspendSync(true)
		f.Run(25 * time.Minute)
		o.Revert()
		f.Run(3 * time.Minute)
		f.SuspendSync(false)
	}
}

// repairGit also waits for the commits that the GitOps tool has yet to apply.
func (f *randomFleet) repairGit() {
	if !f.git {
		return
	}
	f.Git.Unreachable, f.Git.Protected, f.Git.Timeouts, f.Git.SyncDelay = "", "", nil, min(f.Git.SyncDelay, time.Minute)
	f.Git.RejectsProposals, f.Git.RejectsDeletions = "", ""
	for _, name := range f.declaredClusters() {
		f.Owner(mgmt, name).SetToolWait(false)
		f.Owner(mgmt, name).SetNeighbor(false)
	}
	f.CommitFile("README.md", "Repaired")
	f.SuspendSync(false)
	f.Run(f.Git.SyncDelay)
}

// checkGit requires that Git equals each cluster that has succeeded since the last commit to its file.
func (f *randomFleet) checkGit() {
	for _, cu := range virtual.List[*fleetv1.ClusterUpgrade](f.Env) {
		name := cu.Spec.Cluster.Name
		later := func(c virtual.GitCommit) bool { return !c.At.Before(fleetv1.Instant(cu.Status.Since)) }
		if cu.Status.Phase != fleetv1.UpgradeSucceeded || !f.isDeclared(name) || f.Object(mgmt, "Cluster", name) == nil ||
			slices.ContainsFunc(f.Git.History(virtual.FileOf(name)), later) {
			continue
		}
		if o := f.Owner(mgmt, name); o.DiffersFromGit() || o.GitLacks(f.rollouts[cu.Spec.Rollout.Name].target) != "" {
			f.violates("truth", "%s has succeeded, but its cluster or its target differs from Git:\n%s", cu.Name, f.Git.File(virtual.FileOf(name)))
		}
	}
}
