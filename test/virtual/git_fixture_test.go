// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// syncTimeout is the default of a ClusterRepository.
const syncTimeout = 15 * time.Minute

// gitFixture has a policy that gives all clusters a version and the image "new". The first cluster is eu.
type gitFixture struct {
	*fixture
	version string
}

// inGit returns a cluster that a chart renders, or one with a ClusterClass.
func inGit(name string, class bool) virtual.Cluster {
	c := virtual.Cluster{Name: name, Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2, 1}, Git: virtual.MarkVersionAndImage}
	if class {
		c.ImageVariable, c.Overrides = "amiID", map[string]string{"md2": virtual.InitialImage}
	}
	return c
}

func newGitFixture(t *testing.T, version string, clusters ...virtual.Cluster) gitFixture {
	t.Helper()
	f := gitFixture{newFixture(t, virtual.ManagementCluster{Variables: []string{"amiID"}}, clusters...), version}
	f.Git.SyncDelay = time.Minute
	f.setValues(version, "new")
	f.apply(fleetv1.Target{Version: version, ValuesFrom: "upstream"}, imageFromValue)
	return f
}

// gitShapes are a chart and a ClusterClass, each with and without a new version.
var gitShapes = []string{"chart version", "class image", "chart image", "class version"}

func newGitShape(t *testing.T, shape string) gitFixture {
	t.Helper()
	version := newVersion
	if strings.HasSuffix(shape, "image") {
		version = virtual.InitialVersion
	}
	return newGitFixture(t, version, inGit("eu", strings.HasPrefix(shape, "class")))
}

// runGitScenarios runs each scenario with each of gitShapes. The sample has one for each scenario, in turn.
func runGitScenarios(t *testing.T, scenarios map[string]func(gitFixture)) {
	t.Helper()
	t.Parallel()
	for i, name := range slices.Sorted(maps.Keys(scenarios)) {
		for j, shape := range gitShapes {
			if sample.Runs(t, i%len(gitShapes) == j) {
				t.Run(name+"/"+shape, func(t *testing.T) { scenarios[name](newGitShape(t, shape)) })
			}
		}
	}
}

// runChartScenarios runs scenarios whose result does not depend on the shape of the cluster.
func runChartScenarios(t *testing.T, scenarios map[string]func(gitFixture), others ...virtual.Cluster) {
	t.Helper()
	t.Parallel()
	for name, run := range scenarios {
		t.Run(name, func(t *testing.T) {
			run(newGitFixture(t, newVersion, append([]virtual.Cluster{inGit("eu", false)}, others...)...))
		})
	}
}

func (f gitFixture) eu() virtual.Owner { return f.Owner(mgmt, "eu") }

// editFile commits replacements in the file of eu.
func (f gitFixture) editFile(pairs ...string) {
	f.CommitFile(virtual.FileOf("eu"), strings.NewReplacer(pairs...).Replace(f.Git.File(virtual.FileOf("eu"))))
}

// commitTarget makes the change of the hub as another author.
func (f gitFixture) commitTarget() {
	f.editFile(virtual.InitialVersion[1:]+" ", f.version[1:]+" ", virtual.InitialImage, "new")
}

func (f gitFixture) editRepository(change func(*fleetv1.ClusterRepositorySpec)) {
	virtual.Edit(f.Env, virtual.RepositoryName, func(r *fleetv1.ClusterRepository) { change(&r.Spec) })
}

func (f gitFixture) bindSecretTo(server string) {
	virtual.Edit(f.Env, virtual.RepositoryName, func(s *corev1.Secret) { s.Annotations[fleetv1.GitServerAnnotation] = server })
}

func (f gitFixture) setPassword(password string) {
	virtual.Edit(f.Env, virtual.RepositoryName, func(s *corev1.Secret) { s.Data["password"] = []byte(password) })
}

// beforePush calls a function when the next push arrives.
func (f gitFixture) beforePush(do func()) {
	f.Git.BeforePush = func() { f.Git.BeforePush = nil; do() }
}

// planFrozen makes a change between the plan and the start.
func (f gitFixture) planFrozen(change func()) {
	freeze := f.freeze()
	f.Run(5 * time.Minute)
	change()
	f.Delete(freeze)
}

// pushUnapplied runs until eu has a commit, which the suspended GitOps tool does not apply, and which stays in Git.
func (f gitFixture) pushUnapplied() {
	f.t.Helper()
	f.editRepository(waitOnTimeout)
	f.SuspendSync(true)
	f.await(5*time.Minute, "eu", "^Progressing WaitingForSync")
}

// wantAfter lets time pass, and matches the state of eu.
func (f gitFixture) wantAfter(d time.Duration, pattern string) {
	f.t.Helper()
	f.Run(d)
	f.await(0, "eu", pattern)
}

func (f *fixture) wantCommits(want int) {
	f.t.Helper()
	if got := len(f.Git.Pushed()); got != want {
		f.t.Fatalf("%d commits, want %d: %s", got, want, f.state(f.canary))
	}
}

// wantDone requires a success with that many commits, which replaces each machine once.
func (f gitFixture) wantDone(commits int) {
	f.t.Helper()
	f.wantUpgradedOnce()
	f.wantCommits(commits)
}

func (f gitFixture) wantClaimed(want bool) {
	f.t.Helper()
	if got := f.Object(mgmt, "Cluster", "eu").GetAnnotations()[claimKey] != ""; got != want {
		f.t.Fatalf("claimed: %t, want %t: %s", got, want, f.state("eu"))
	}
}

// wantUntouched requires that no machine was replaced, and that nothing is left behind.
func (f gitFixture) wantUntouched() {
	f.t.Helper()
	if f.wantGroupOrder(); len(f.Leftovers(mgmt)) > 0 {
		f.t.Fatalf("left behind: %q: %s", f.Leftovers(mgmt), f.state("eu"))
	}
}

// wantOnlyControlPlane resumes the GitOps tool after an upgrade has stopped. The pools must stay held.
func (f gitFixture) wantOnlyControlPlane() {
	f.t.Helper()
	f.wantHoldsListedAs("PoolHeld")
}

// wantFailureWithHolds is wantOnlyControlPlane for an upgrade that has failed. Its holds are steps of the action for that failure.
func (f gitFixture) wantFailureWithHolds() {
	f.t.Helper()
	f.wantHoldsListedAs("^CanaryFailed[^\n]*$")
}

func (f gitFixture) wantHoldsListedAs(advice string) {
	f.t.Helper()
	f.SuspendSync(false)
	f.Run(time.Hour)
	f.wantGroupOrder("cp")
	f.wantClaimed(false)
	f.wantOnlyListedHolds()
	f.wantAdvice(advice)
}

func (f gitFixture) wantNoRequests(d time.Duration) {
	f.t.Helper()
	before := f.Git.Requests
	if f.Run(d); f.Git.Requests != before {
		f.t.Errorf("%d requests to Git: %s", f.Git.Requests-before, f.state("eu"))
	}
}
