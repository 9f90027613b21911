// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

// refusedUntil returns a scenario in which a fault after the plan prevents every write, until it is fixed.
func refusedUntil(pattern string, fault, fix func(gitFixture)) func(gitFixture) {
	return func(f gitFixture) {
		before := f.Object(mgmt, "Cluster", "eu")
		f.SuspendSync(true)
		f.planFrozen(func() { fault(f) })
		f.wantAfter(5*time.Minute, "^Pending "+pattern)
		if f.wantCommits(0); f.Object(mgmt, "Cluster", "eu") != before {
			f.t.Error("the Cluster was written")
		}
		if s := f.upgrade("eu").Status; (s.Until == fleetv1.UntilAct) == (s.Reason == policy.ReasonRepositoryUnreachable) {
			f.t.Errorf("%s lasts until %s", s.Reason, s.Until)
		}
		fix(f)
		f.await(2*time.Minute, "eu", "WaitingForSync")
		f.Run(time.Minute)
		f.SuspendSync(false)
		f.wantDone(1)
	}
}

func refusedFile(pattern string, pairs ...string) func(gitFixture) {
	return refusedUntil("CommitRefused .*clusters/shop/eu"+pattern, func(f gitFixture) { f.editFile(pairs...) }, func(f gitFixture) { f.eu().Revert() })
}

func refusedSpec(pattern string, change func(*fleetv1.ClusterRepositorySpec)) func(gitFixture) {
	return func(f gitFixture) {
		good := virtual.List[*fleetv1.ClusterRepository](f.Env)[0].Spec
		refusedUntil(pattern, func(f gitFixture) { f.editRepository(change) },
			func(f gitFixture) { f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { *s = good }) })(f)
	}
}

var gitRefusals = map[string]func(gitFixture){
	"no marker":           refusedFile("", "# windlass: $", "#"),
	"a misspelled marker": refusedFile("/values.yaml:4: ", "windlass: ${values", "windlas: ${values"),
	"a false marker":      refusedFile("/values.yaml:4: .*does not describe", "${values.image}", "os-${values.image}", virtual.InitialImage, "gpu-os-1"),
	"a malformed marker":  refusedFile("/values.yaml:3: ", "${version", "${release"),
	"an unknown value":    refusedFile("/values.yaml:4: .*disk", "values.image", "values.disk"),
	"an older version":    refusedFile("/values.yaml:3: .*1.33.2", "1.33.4", "1.33.2"),
	"a newer version":     refusedFile("/values.yaml:3: .*1.33.12", "1.33.4", "1.33.12"),
	"a missing path":      refusedSpec("CommitRefused .*old/eu", func(s *fleetv1.ClusterRepositorySpec) { s.Path = "old/${cluster.name}" }),
	"a missing label":     refusedSpec("CommitRefused .*team", func(s *fleetv1.ClusterRepositorySpec) { s.Path = "${cluster.labels.team}" }),
	"a path outside":      refusedSpec("CommitRefused", func(s *fleetv1.ClusterRepositorySpec) { s.Path = "../${cluster.name}" }),
	"no longer declared":  refusedSpec("CommitRefused", func(s *fleetv1.ClusterRepositorySpec) { s.Clusters.MatchLabels["team"] = "other" }),
	"a missing branch":    refusedSpec("RepositoryRefused .*no branch trunk", func(s *fleetv1.ClusterRepositorySpec) { s.Branch = "trunk" }),
	"a missing Secret":    refusedSpec("RepositoryRefused .*absent", func(s *fleetv1.ClusterRepositorySpec) { s.SecretRef.Name = "absent" }),
	"a wrong URL":         refusedSpec("RepositoryUnreachable .*no such host", func(s *fleetv1.ClusterRepositorySpec) { s.URL += "x" }),
	"a Secret for another server": refusedUntil("RepositoryRefused .*has the server git.example.com, but Secret .* is only for",
		func(f gitFixture) { f.bindSecretTo("other.example.com") }, func(f gitFixture) { f.bindSecretTo("git.example.com") }),
	"a wrong password": refusedUntil("RepositoryRefused .*invalid credentials",
		func(f gitFixture) { f.setPassword("wrong") }, func(f gitFixture) { f.setPassword(virtual.Password) }),
	"a Secret without the label": refusedUntil("RepositoryRefused .*kubectl label secret",
		func(f gitFixture) {
			virtual.Edit(f.Env, virtual.RepositoryName, func(s *corev1.Secret) { s.Labels = nil })
		},
		func(f gitFixture) { deleteAll[*corev1.Secret](f.fixture); f.AddRepository() }),
	"two repositories": refusedUntil("CommitRefused .*second", func(f gitFixture) {
		f.Create(&fleetv1.ClusterRepository{Name: "second", Spec: *virtual.List[*fleetv1.ClusterRepository](f.Env)[0].Spec.DeepCopy()})
	}, func(f gitFixture) { f.Delete(virtual.List[*fleetv1.ClusterRepository](f.Env)[1]) }),
}

func TestAClusterIsRefusedBeforeTheFirstWrite(t *testing.T) {
	virtual.RaiseBudget(t, 7_000) // It has many short cases.
	runChartScenarios(t, gitRefusals)
}

func TestAMarkerOfAnotherClusterIsRefused(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false), regional("us"))
	refusedUntil("CommitRefused .*neighbor.yaml:5: .*cluster mgmt/shop/us",
		func(f gitFixture) { f.eu().SetNeighbor(true) }, func(f gitFixture) { f.eu().SetNeighbor(false) })(f)
}

func TestASharedPathIsRefused(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false), inGit("us", true))
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.Path = "clusters/${cluster.namespace}" })
	f.wantAfter(5*time.Minute, "CommitRefused .*mgmt/shop/us")
	f.wantUntouched()
}

func TestAPathThatAnUndeclaredClusterSharesIsRefused(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false), regional("us"))
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.Path = "clusters/${cluster.namespace}" })
	f.wantAfter(5*time.Minute, "CommitRefused .*mgmt/shop/us")
	f.editRepository(func(s *fleetv1.ClusterRepositorySpec) { s.Path = "clusters/shop" })
	f.wantDone(1)
}

func TestReadOnlyCredentialsAreReportedBeforeTheClusterMayStart(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", false))
	wantReady := func(want string) {
		t.Helper()
		if got := virtual.List[*fleetv1.ClusterRepository](f.Env)[0].Status.Conditions; len(got) != 1 || got[0].Type+" "+string(got[0].Status)+" "+got[0].Reason != want {
			t.Fatalf("got %+v, want %s", got, want)
		}
	}
	f.Git.ReadOnly = true
	f.planFrozen(func() {
		f.wantAfter(0, "^Pending RepositoryRefused .*read-only")
		wantReady("Ready False RepositoryRefused")
		f.Git.ReadOnly = false
		f.Run(2 * time.Minute)
		wantReady("Ready True Available")
	})
	f.awaitStart("-cp")
	f.Git.ReadOnly = true // The rest only needs reads.
	f.wantDone(1)
	f.wantNoRequests(24 * time.Hour)
}

func TestAMachinePoolThatCannotBeHeldIsRefused(t *testing.T) {
	t.Parallel()
	c := inGit("eu", false)
	c.MachinePools = []int{1}
	f := newGitFixture(t, newVersion, c)
	f.edit(noCanaries)
	f.wantAfter(5*time.Minute, "VersionRefused .*MachinePool eu-mp cannot be held")
	f.wantUntouched()
}

func TestAClusterThatIsDeclaredAfterThePlanNeedsARestart(t *testing.T) {
	t.Parallel()
	f := newGitFixture(t, newVersion, inGit("eu", true))
	deleteAll[*fleetv1.ClusterRepository](f.fixture)
	f.planFrozen(f.AddRepository)
	f.wantAfter(5*time.Minute, "CommitRefused .*restart")
	f.wantUntouched()
	f.cancelAndRestart()
	f.wantDone(1)
}

// slotScenarios have the direct cluster us, which waits for the slot of eu.
var slotScenarios = map[string]func(gitFixture){
	"an outage": func(f gitFixture) {
		f.edit(noCanaries)
		f.Git.Unreachable = "i/o timeout"
		f.wantFleet(15*time.Minute, 1, "initial", "new")
		f.Git.Unreachable = ""
		f.wantDone(1)
	},
	"a protected branch": func(f gitFixture) {
		f.edit(noCanaries)
		f.Git.Protected = "protected branch"
		f.wantFleet(30*time.Minute, 1, "initial", "new")
		f.Git.Protected = ""
		f.wantDone(1)
	},
	"an unapplied commit": func(f gitFixture) {
		f.edit(noCanaries)
		f.pushUnapplied()
		f.wantFleet(3*time.Hour, 1, "initial", "initial")
		f.SuspendSync(false)
		f.wantDone(1)
	},
}

func TestOnlyAClusterWithACommitKeepsItsSlot(t *testing.T) {
	runChartScenarios(t, slotScenarios, regional("us"))
}
