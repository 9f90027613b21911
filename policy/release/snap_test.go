// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package release_test

import (
	"testing"

	"github.com/windlass-dev/windlass/policy/release"
)

func TestARevisionIsComparedWithEachMachine(t *testing.T) {
	installed := func() *fixture {
		f := withSnaps()
		f.start(v7, "100")
		return f
	}
	poolRuns := func(architecture, revision string) func(*fixture) {
		return func(f *fixture) {
			f.pool("eu-1").Snap.Revisions = []release.RevisionCount{{Architecture: architecture, Revision: revision, Machines: 3}}
		}
	}
	scenarios{
		"the same revision":                            {unchanged, "Has"},
		"a later one is not downgraded":                {poolRuns("amd64", "110"), "Has"},
		"an older one":                                 {poolRuns("amd64", "99"), "Lacks"},
		"a local file":                                 {poolRuns("amd64", "x1"), "Lacks"},
		"another architecture":                         {poolRuns("arm64", "99"), "Has"},
		"a later version with a lower revision":        {func(f *fixture) { f.install("eu-1", v8, "99") }, "Has"},
		"new machines do not make it lack the release": {poolRuns("amd64", ""), "Unknown"},
		"the inventory has no revisions for a pool":    {func(f *fixture) { f.pool("eu-1").Snap = nil }, "Unknown"},
		"no revision is known":                         {func(f *fixture) { f.install("eu-1", v7, "") }, "Lacks"},
		"a refresh by revision keeps the channel":      {func(f *fixture) { f.pool("eu-1").Refreshes = []string{"revision=100"} }, "Has"},
		"a machine has another channel":                {func(f *fixture) { f.pool("eu-1").Refreshes = []string{"channel=edge"} }, "Unknown"},
	}.run(t, installed, standingOf)
}

func TestAChannelWithoutAPatchIsComparedWithTheLastRefresh(t *testing.T) {
	refreshed := func() *fixture {
		f := withSnaps()
		f.start("v1.33")
		f.Workload("eu-1").Groups[0].Refreshes = []string{"channel=stable"}
		f.pool("eu-1").Refreshes = []string{release.Unreported}
		return f
	}
	scenarios{
		"all machines were refreshed":        {func(f *fixture) { f.pool("eu-1").Refreshes = []string{"channel=stable"} }, "Has"},
		"new machines have the same version": {unchanged, "Unknown"},
		"new machines have an older one":     {func(f *fixture) { f.pool("eu-1").Kubelets = []string{"v1.33.6"} }, "Lacks"},
		"a pool has another channel":         {func(f *fixture) { f.pool("eu-1").Refreshes = []string{"channel=edge"} }, "Lacks"},
		"no machine was refreshed":           {func(f *fixture) { f.Workload("eu-1").Groups[0].Refreshes = []string{release.Unreported} }, "Lacks"},
	}.run(t, refreshed, standingOf)
}

func TestAFixedRevisionIsComparedExactly(t *testing.T) {
	pinned := func() *fixture {
		f := withSnaps()
		target := &f.start(v7).Target
		target.Channel = ""
		target.Revision = "100"
		target.Plan.Text = "revision=100"
		f.Workload("eu-1").Groups[0].Refreshes = []string{"revision=100"}
		f.pool("eu-1").Refreshes = []string{release.Unreported}
		return f
	}
	scenarios{
		"the Nodes report it":     {unchanged, "Has"},
		"they report a later one": {func(f *fixture) { f.pool("eu-1").Snap.Revisions[0].Revision = "110" }, "Lacks"},
		"new machines install it": {func(f *fixture) { f.pool("eu-1").Snap = &release.Snap{Installs: "revision=100"} }, "Unknown"},
		"they install a channel":  {func(f *fixture) { f.pool("eu-1").Snap = &release.Snap{Installs: "channel=stable"} }, "Lacks"},
	}.run(t, pinned, standingOf)
}

func TestALaterPatchFromTheSameChannelIsNoDowngrade(t *testing.T) {
	workersAhead := func() *fixture {
		f := withSnaps()
		f.publish(100, v8)
		f.start(v8)
		f.pool("eu-2").Kubelets = []string{v9}
		return f
	}
	refreshedTo := func(last string) func(*fixture) {
		return func(f *fixture) { f.pool("eu-2").Refreshes = []string{last} }
	}
	scenarios{
		"the workers were refreshed to it": {refreshedTo("channel=stable"), "eu-1; eu-2"},
		"they have joined with it":         {refreshedTo(release.Unreported), "eu-1; eu-2"},
		"they have another channel":        {refreshedTo("channel=edge"), "eu-1; eu-2 is Downgrade"},
	}.run(t, workersAhead, planned)
}
