// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"regexp"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

// newDirectFixture has a cluster that the hub writes directly, and returns the function with which a tool starts to apply its first file.
func newDirectFixture(t *testing.T, tool virtual.Tool, class bool) (f gitFixture, sync func()) {
	t.Helper()
	t.Parallel()
	c := inGit("eu", class)
	c.Git = virtual.NotInGit
	f = gitFixture{newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, c), newVersion}
	f.Git.SyncDelay = time.Minute
	c.Git, c.Tool = virtual.MarkVersion, tool
	if class {
		c.Git = virtual.MarkVersionAndImage
		f.setValues(newVersion, "new")
		f.apply(fleetv1.Target{Version: newVersion, ValuesFrom: "upstream"}, imageFromValue)
	} else {
		f.apply(fleetv1.Target{Version: newVersion, ClusterAPI: &fleetv1.ClusterAPITarget{}})
	}
	return f, func() { f.eu().StartSyncing(c) }
}

// commitCurrentValues is the first step for a rejected sync.
func (f gitFixture) commitCurrentValues() {
	f.editFile(virtual.InitialVersion+" ", newVersion+" ", `"`+virtual.InitialImage+`"`, `"new"`)
}

func (f gitFixture) retry() {
	f.t.Helper()
	name := "retry-" + f.Clock.Now().Format("150405")
	f.request(name, fleetv1.VerbRetry, "eu")
	if f.Run(time.Second); f.action(name).Status.Result != fleetv1.ActionDone {
		f.t.Fatalf("the retry is %+v: %s", f.action(name).Status, f.state("eu"))
	}
}

func TestARejectedSyncNamesItsCure(t *testing.T) {
	t.Parallel()
	for name, tool := range map[string]virtual.Tool{"Argo CD": virtual.Application, "Flux": virtual.Kustomization} {
		t.Run(name, func(t *testing.T) {
			f, sync := newDirectFixture(t, tool, true)
			f.wantSuccess()
			sync()
			f.Run(20 * time.Minute)
			item := f.wantAdvice(`^SyncBlocked; kubectl [^;]* get clusters.cluster.x-k8s.io/eu [^;]*; windlass repository new[^;]*$`)[0]
			want := `rejects every sync of (Application|Kustomization) shop/eu\. Commit .*version v1.33.9, ClusterClass by-amiid, amiID=new, `
			if got := item.What + ". " + item.Steps[0].When; !regexp.MustCompile(want).MatchString(got) {
				t.Errorf("got %q, want %q", got, want)
			}
			f.AddRepository()
			f.Run(2 * time.Minute)
			f.wantAdvice(`^SyncBlocked; kubectl [^;]*$`)
			f.commitCurrentValues()
			f.Run(3 * time.Minute)
			f.wantAdvice("^$")
			f.wantUpgradedOnce()
		})
	}
}

func TestASyncThatCannotBeReadNamesTheCureToo(t *testing.T) {
	f, sync := newDirectFixture(t, virtual.Application, true)
	f.wantSuccess()
	sync()
	f.eu().HideTool()
	f.Run(20 * time.Minute)
	if got := f.wantAdvice("^SyncBlocked")[0].What; !regexp.MustCompile("every sync of Argo CD .* cannot read").MatchString(got) {
		t.Errorf("got %q", got)
	}
	f.commitCurrentValues()
	f.AddRepository()
	f.Run(3 * time.Minute)
	f.wantAdvice("^$")
}

func TestARetryFinishesOnceARepositoryIsAdded(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		tool virtual.Tool
		// cured means that a user has committed the current values before the retry.
		class, cured, automatic bool
		commits                 int
	}{
		"a ClusterClass and Argo CD":   {virtual.Application, true, false, false, 1},
		"a ClusterClass and Flux":      {virtual.Kustomization, true, false, false, 1},
		"a ClusterClass, after a cure": {virtual.Application, true, true, false, 0},
		"a deferred ClusterClass":      {virtual.Application, true, false, true, 1},
		"deferred plain manifests":     {virtual.Application, false, false, true, 1},
		"plain manifests":              {virtual.Application, false, false, false, 1},
	} {
		t.Run(name, func(t *testing.T) {
			f, sync := newDirectFixture(t, c.tool, c.class)
			if c.class {
				f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
			}
			if c.automatic {
				f.edit(automatic)
			}
			f.awaitStart("-cp")
			sync()
			f.await(3*time.Hour, "eu", "^(Failed|Deferred)")
			f.Run(time.Hour)
			if c.class {
				f.EditNode("eu-md-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
			}
			if f.AddRepository(); c.cured {
				f.commitCurrentValues()
			}
			f.retry()
			f.wantSuccess()
			f.wantCommits(c.commits)
			f.wantAdvice("^$")
		})
	}
}

// The hub reads the tool once a minute, so the time of the retry decides how old that read is at the success.
func TestARejectedSyncEndsWithTheCommitThatCuresIt(t *testing.T) {
	t.Parallel()
	for _, delay := range []time.Duration{0, 20 * time.Second, 40 * time.Second} {
		t.Run(delay.String(), func(t *testing.T) {
			f, sync := newDirectFixture(t, virtual.Application, true)
			f.Git.SyncDelay = 30 * time.Second
			f.EditNode("eu-md2-1", func(n *virtual.Node) { n.DisruptionBudget = "web" })
			f.awaitStart("-cp")
			sync()
			f.await(3*time.Hour, "eu", "^Failed")
			f.AddRepository()
			f.Run(delay)
			f.retry()
			f.EditNode("eu-md2-1", func(n *virtual.Node) { n.DisruptionBudget = "" })
			f.await(5*time.Minute, "eu", "^Succeeded")
			f.wantCommits(1)
			for range 60 {
				f.wantAdvice("^$")
				f.Run(time.Second)
			}
		})
	}
}

func TestARetryUsesTheRepositoryThatDeclaresTheClusterNow(t *testing.T) {
	removeAll := func(f gitFixture) { deleteAll[*fleetv1.ClusterRepository](f.fixture) }
	t.Parallel()
	for name, run := range map[string]func(gitFixture){
		"added": func(f gitFixture) {
			removeAll(f)
			f.planFrozen(f.AddRepository)
			f.wantAfter(3*time.Hour, "^Deferred CommitRefused .*retry")
			f.wantAdvice("windlass retry")
			f.retry()
			f.wantDone(1)
		},
		"replaced": func(f gitFixture) {
			f.planFrozen(func() {
				second := &fleetv1.ClusterRepository{Spec: *virtual.List[*fleetv1.ClusterRepository](f.Env)[0].Spec.DeepCopy()}
				second.Name = "second"
				removeAll(f)
				f.Create(second)
			})
			f.wantAfter(3*time.Hour, "^Deferred RepositoryRefused")
			f.wantAdvice("windlass retry")
			f.retry()
			f.wantDone(1)
		},
	} {
		t.Run(name, func(t *testing.T) { run(withTool(t, virtual.Application, true)) })
	}
}

func TestARetryWritesDirectlyOnlyIfNoToolAppliesTheCluster(t *testing.T) {
	t.Parallel()
	for name, tool := range map[string]virtual.Tool{"no tool": virtual.HiddenTool, "Flux": virtual.Kustomization} {
		t.Run(name, func(t *testing.T) {
			f := withTool(t, tool, true)
			f.planFrozen(func() { deleteAll[*fleetv1.ClusterRepository](f.fixture) })
			f.wantAfter(3*time.Hour, "^Deferred RepositoryRefused")
			if tool == virtual.Kustomization {
				f.retry()
				f.wantAfter(time.Hour, "^Deferred RepositoryRefused")
				f.wantUntouched()
				return
			}
			f.Git.SyncDelay = 0
			f.eu().StopSyncing()
			f.wantAdvice("windlass retry")
			f.retry()
			f.wantDone(0)
		})
	}
}
