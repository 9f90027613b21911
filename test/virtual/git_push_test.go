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

var pushScenarios = map[string]func(gitFixture){
	"lost races": func(f gitFixture) {
		races := 0
		f.Git.BeforePush = func() {
			if races++; races <= 8 {
				f.editFile("# Created", "# Edited\n# Created")
			}
		}
		if f.wantDone(1); strings.Count(f.Git.File(virtual.FileOf("eu")), "Edited") != 8 {
			f.t.Errorf("a competing commit was lost:\n%s", f.Git.File(virtual.FileOf("eu")))
		}
	},
	"a race against the same change": func(f gitFixture) {
		f.beforePush(f.commitTarget)
		f.wantDone(0)
		f.wantGroupOrder("cp", "md", "md2")
	},
	"a race against a newer version": func(f gitFixture) {
		f.SuspendSync(true)
		f.beforePush(func() { f.eu().Commit("version", "v1.33.12") })
		f.wantAfter(5*time.Minute, "CommitRefused .*values.yaml:3: ")
		f.wantCommits(0)
	},
	"a race against the removal of markers": func(f gitFixture) {
		f.beforePush(func() { f.editFile("# windlass:", "#") })
		f.wantAfter(30*time.Minute, "CommitRefused")
		f.wantUntouched()
		f.eu().Revert()
		f.wantDone(1)
	},
	"a race, and then a paused Cluster": func(f gitFixture) {
		f.beforePush(func() { f.CommitFile("README.md", "Clusters"); f.eu().SetPaused(true) })
		f.Run(5 * time.Minute)
		f.wantCommits(0)
		f.eu().SetPaused(false)
		f.wantDone(1)
	},
	"a protected branch": func(f gitFixture) {
		f.Git.Protected = "GH006: protected branch"
		f.wantAfter(5*time.Minute, "PushRejected .*GH006")
		f.wantAdvice("GH006")
		f.wantAfter(25*time.Minute, "^Deferred PushRejected .*GH006")
		if f.wantUntouched(); f.Git.Requests > 90 {
			f.t.Errorf("%d requests in 30 minutes", f.Git.Requests)
		}
		f.Git.Protected = ""
		f.wantDone(1)
	},
	"a protected branch and a retry": func(f gitFixture) {
		f.Git.Protected = "protected branch"
		f.Run(15 * time.Minute)
		f.Git.Unreachable = "i/o timeout"
		f.StartHub()
		f.wantAfter(time.Second, "^Deferred PushRejected")
		f.Git.Unreachable, f.Git.Protected = "", ""
		f.request("again", fleetv1.VerbRetry, "eu")
		f.await(time.Minute, "eu", "WaitingForSync")
		f.wantDone(1)
	},
	"a race, and then a Freeze": func(f gitFixture) {
		f.beforePush(func() { f.CommitFile("README.md", "Clusters"); f.freeze() })
		f.Run(time.Hour)
		f.wantCommits(0)
		deleteAll[*fleetv1.Freeze](f.fixture)
		f.wantDone(1)
	},
	"a protected branch and a cancel": func(f gitFixture) {
		f.Git.Protected = "protected branch"
		f.await(5*time.Minute, "eu", "PushRejected")
		f.cancel()
		f.wantAfter(5*time.Minute, "^Skipped")
		f.wantUntouched()
	},
	"a revert before the hub knows of its commit": func(f gitFixture) {
		f.SuspendSync(true)
		f.AtPoint = func(p virtual.Point) {
			if strings.HasPrefix(p.Text, "after it pushes") {
				p.Process.Kill()
				f.eu().Revert()
			}
		}
		f.wantAfter(5*time.Minute, "^Failed ChangedByOther")
		f.wantCommits(1)
	},
}

func TestAPushIsRepeatedOnlyWhileItIsSafe(t *testing.T) { runGitScenarios(t, pushScenarios) }

// afterTimeout are scenarios that start when a push has timed out, and the server has become unreachable.
var afterTimeout = map[string]func(gitFixture){
	"the server returns": func(f gitFixture) {
		f.Git.Unreachable = ""
		if f.wantDone(1); f.recorded().Commit != f.Git.Pushed()[0].Hash {
			f.t.Errorf("the record has the commit %q", f.recorded().Commit)
		}
	},
	"a long outage": func(f gitFixture) {
		f.Run(3 * time.Hour)
		f.Git.Unreachable = ""
		f.wantDone(1)
		f.wantGroupOrder("cp", "md", "md2")
	},
	"a cancel": func(f gitFixture) {
		f.cancel()
		f.Settle()
		f.Git.Unreachable = ""
		if f.wantAfter(time.Hour, "^Skipped"); len(f.Git.Pushed()) == 0 {
			f.wantUntouched()
		} else {
			f.wantOnlyControlPlane()
		}
	},
}

func TestAPushWithoutAResponseMayHaveSucceeded(t *testing.T) {
	scenarios := map[string]func(gitFixture){}
	for effect, timeout := range map[string]virtual.WriteTimeout{"dropped": {Dropped: true}, "applied": {}, "late": {Delay: 90 * time.Second}} {
		for name, run := range afterTimeout {
			scenarios[effect+", "+name] = func(f gitFixture) {
				f.Git.Timeouts = []virtual.WriteTimeout{timeout}
				f.beforePush(func() { f.Git.Unreachable = "i/o timeout" })
				f.RunUntil(time.Hour, func() bool { return len(f.Git.Timeouts) == 0 })
				run(f)
			}
		}
	}
	runGitScenarios(t, scenarios)
}
