// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// callFixture counts the calls of a fixture.
type callFixture struct {
	*fixture

	log  *callLog
	seen int
}

func withCalls(f *fixture) *callFixture {
	f.SkipIdlePolls = true
	return &callFixture{fixture: f, log: newCallLog(f.t, f.Env)}
}

// wantCalls lets time pass, and compares the new calls, each as "<source> <reason> <cluster>". It polls every ten minutes at first,
// and after six hours skips most of each two hours.
func (f *callFixture) wantCalls(d time.Duration, want ...string) {
	f.t.Helper()
	end := f.Clock.Now().Add(d)
	f.log.run(min(d, 6*time.Hour), 10*time.Minute)
	for f.Clock.Now().Before(end) {
		f.Jump(f.Clock.Now().Add(min(2*time.Hour, end.Sub(f.Clock.Now()))))
		f.log.run(2*time.Minute, time.Minute)
	}
	var got []string
	for _, c := range f.log.all[f.seen:] {
		f.t.Log(c.At.Format(time.DateTime), c.Source, c.Message)
		got = append(got, strings.TrimSpace(fmt.Sprint(c.Source, " ", c.Reason, " ", strings.ReplaceAll(c.Cluster, path(""), ""))))
	}
	f.seen = len(f.log.all)
	if diff := cmp.Diff(want, got); diff != "" {
		f.t.Fatalf("calls until %s (-want +got):\n%s", f.Clock.Now(), diff)
	}
}

// publishWatched publishes an image, and looks for a gap around each write of the next rollout's first minute.
func (f *callFixture) publishWatched(image string) {
	f.AtPoint = func(virtual.Point) { f.log.readItems() }
	f.setImages(image)
	f.Run(time.Minute)
	f.AtPoint = func(virtual.Point) {}
}

func endCatchUpAfter(d time.Duration) func(*fleetv1.RolloutPolicySpec) {
	return func(s *fleetv1.RolloutPolicySpec) {
		s.CatchUp = &fleetv1.CatchUp{Behind: fleetv1.BehindReport, Until: &metav1.Duration{Duration: d}}
	}
}

func TestAFaultThatLastsAcrossReleasesCallsOnce(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	for name, fault := range map[string]struct {
		cause func(*fixture)
		want  []string
	}{
		"a blocked drain":      {func(f *fixture) { f.setBudget("web", "eu2-md-1") }, []string{"status DrainBlocked eu2", "ActionRequired DrainBlocked eu2"}},
		"an unhealthy cluster": {func(f *fixture) { f.breakWorkers("eu2") }, []string{"status ClusterUnhealthy eu2", "Stalled ClusterUnhealthy eu2"}},
	} {
		for end, catchUp := range map[string]time.Duration{"superseded": 0, "ended": 28 * time.Hour} {
			t.Run(name+", "+end, func(t *testing.T) {
				t.Parallel()
				f := withCalls(trialFleet(t, "eu1", "eu2", "eu3"))
				if catchUp > 0 {
					f.edit(endCatchUpAfter(catchUp))
				}
				fault.cause(f.fixture)
				f.setImages("a")
				f.wantCalls(34*time.Hour, fault.want...)
				f.publishWatched("b")
				f.wantCalls(week + day)
				f.publishWatched("c")
				f.wantCalls(5 * time.Hour)
				f.wantAdvice("eu2-md-1")
				f.await(time.Second, "eu3", "^Succeeded")
			})
		}
	}
}

func TestEachFurtherFaultCalls(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	f := withCalls(trialFleet(t, "eu1", "eu2", "eu3", "eu4"))
	f.breakWorkers("eu2")
	f.setImages("a")
	f.wantCalls(6*time.Hour, "status ClusterUnhealthy eu2", "Stalled ClusterUnhealthy eu2")
	f.breakWorkers("eu3")
	f.setImages("b")
	f.wantCalls(6*time.Hour, "status ClusterUnhealthy eu3", "Stalled ClusterUnhealthy eu3")

	f.EditNode("eu2-md-1", func(n *virtual.Node) { n.NotReady = false })
	f.wantCalls(2 * time.Hour)
	f.wantAdvice("^ClusterUnhealthy; [^;]*eu3-md")
	f.breakWorkers("eu2")
	f.setImages("c")
	f.wantCalls(3 * time.Hour)
	f.wantCalls(3*time.Hour, "status ClusterUnhealthy eu2", "Stalled ClusterUnhealthy eu2")
}

func TestAFailureThatEachAttemptRepeatsCallsOnce(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	f := withCalls(plainFleet(t, virtual.Canonical))
	f.setBudget("web", "us-md-1")
	f.apply(inPlace(), automatic, func(s *fleetv1.RolloutPolicySpec) { s.Upgrade.Drain = &fleetv1.Drain{Timeout: minutes(10)} })
	f.openDailyFor(240)
	f.log.run(30*time.Hour, 10*time.Minute)
	f.wantCalls(0, "status DrainBlocked us", "ActionRequired DrainBlocked us")
	f.log.run(2*day, 10*time.Minute)
	f.setBudget("", "us-md-1")
	f.await(3*day, "us", "^Succeeded")
	f.wantCalls(10 * time.Minute)
	f.wantAdvice("^$")
}

func TestAnOwnersStopCallsWhenTheLagIsOverdue(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	pause := func(f *fixture) { f.Owner(mgmt, "eu2").SetPaused(true) }
	for name, tc := range map[string]struct {
		stop  func(*fixture)
		names string
	}{
		"a paused cluster": {stop: pause, names: "the cluster is paused"},
		"whose rollout ends": {
			stop: func(f *fixture) {
				f.edit(endCatchUpAfter(time.Hour))
				pause(f)
			},
			names: "the cluster is paused",
		},
		"with a held pool": {
			stop: func(f *fixture) {
				f.edit(endCatchUpAfter(time.Hour))
				f.setImages("first")
				f.afterControlPlane("eu2", pause)
			},
			names: "the cluster is paused; the unfinished upgrade keeps its hold",
		},
		"a paused canary": {stop: func(f *fixture) {
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Canaries.Names = []string{path("eu2")} })
			pause(f)
			f.Run(time.Minute)
			f.Jump(f.Clock.Now().Add(day)) // Another cluster then stands in at once.
		}, names: "the cluster is paused"},
		"a paused pool": {stop: pausePool, names: "eu2-md is paused"},
		"a deferral": {stop: func(f *fixture) {
			f.edit(func(s *fleetv1.RolloutPolicySpec) {
				s.Deferral = &fleetv1.Deferral{Max: &metav1.Duration{Duration: 4 * week}}
			})
			f.Annotate(mgmt, "Cluster", "eu2", map[string]string{fleetv1.HoldAnnotation: "sale"})
		}, names: "deferred it without a date: sale"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := withCalls(trialFleet(t, "eu1", "eu2", "eu3"))
			tc.stop(f.fixture)
			f.setImages("a")
			f.wantCalls(3 * day)
			f.setImages("b")
			f.wantCalls(3 * day)
			f.wantCalls(2*day, "status PatchOverdue eu2", "ActionRequired PatchOverdue eu2")
			f.wantAdvice("^PatchOverdue; .*" + tc.names)
			f.publishWatched("c")
			f.wantCalls(6 * time.Hour)
			f.await(time.Second, "eu3", "^Succeeded")
		})
	}
}

func pausePool(f *fixture) {
	f.SetField(mgmt, machineDeployment, "eu2-md", true, "spec", "paused")
}

// afterControlPlane makes a change when a cluster has its new control plane, and the hub still holds its pool.
func (f *fixture) afterControlPlane(cluster string, change func(*fixture)) {
	f.t.Helper()
	f.await(3*time.Hour, cluster, "^Progressing Upgrading")
	freeze := f.freeze()
	f.Run(10 * time.Minute)
	change(f)
	f.Delete(freeze)
}

func TestAPausedClusterWithoutALagCallsAfterAWeek(t *testing.T) {
	t.Parallel()
	f := withCalls(plainFleet(t, virtual.Kubeadm))
	f.Owner(mgmt, "us").SetPaused(true)
	f.apply(replaceWith("good"), automatic)
	f.wantCalls(6 * day)
	f.wantCalls(2*day, "status ClusterPaused us", "ActionRequired ClusterPaused us")
}

func TestAPausedPoolCallsAfterADayIfTheHubHoldsOthers(t *testing.T) {
	t.Parallel()
	f := withCalls(trialFleet(t, "eu1", "eu2"))
	f.setImages("a")
	f.afterControlPlane("eu2", pausePool)
	f.wantCalls(20 * time.Hour)
	f.wantCalls(6*time.Hour, "status OwnerPaused eu2", "ActionRequired OwnerPaused eu2")
}

func TestAFaultDoesNotHideThePauseOfAnotherCluster(t *testing.T) {
	t.Parallel()
	f := withCalls(trialFleet(t, "eu1", "eu2", "eu3"))
	f.Owner(mgmt, "eu2").SetPaused(true)
	f.breakWorkers("eu3")
	f.setImages("a")
	f.wantCalls(6*day, "status ClusterUnhealthy eu3", "Stalled ClusterUnhealthy eu3")
	f.wantCalls(2*day, "status PatchOverdue eu2", "ActionRequired PatchOverdue eu2")
}

func TestTimeWithoutTheHubCountsTowardNoPatience(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		before func(*fixture)
		want   []string
	}{
		"a healthy soak": {before: func(*fixture) {}},
		"a broken canary": {
			func(f *fixture) { f.breakWorkers("eu1") },
			[]string{"status VersionSuspended", "status ClusterBroken eu1", "ActionRequired VersionSuspended eu1", "ActionRequired ClusterBroken eu1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := withCalls(trialFleet(t, "eu1", "eu2"))
			f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryManual })
			f.setImages("a")
			f.wantCalls(time.Hour)
			tc.before(f.fixture)
			f.wantCalls(10 * time.Minute)
			f.StopHub()
			f.Run(day)
			f.StartHub()
			f.wantCalls(100 * time.Minute)
			f.wantCalls(time.Hour, tc.want...)
		})
	}
}

func TestTheOutageOfAManagementClusterDoesNotStallASoak(t *testing.T) {
	t.Parallel()
	f := withCalls(plainFleet(t, virtual.Kubeadm))
	f.apply(replaceWith("good"), func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(120) })
	f.wantCalls(time.Hour)
	f.SetUnreachable(mgmt, "connection refused")
	f.wantCalls(20*time.Hour, "status Unreachable")
	f.wantCalls(6 * time.Hour)
	f.wantAdvice("^Unreachable; .*windlass promote[^;]*$")
	f.SetUnreachable(mgmt, "")
	f.wantCalls(4 * time.Hour)
	f.await(time.Second, "us", "^Succeeded")
}

func TestAMissingImageCallsWhenTheLagIsOverdue(t *testing.T) {
	sample.Long(t)
	t.Parallel()
	f := withCalls(trialFleet(t, "eu1", "eu2"))
	f.addStaging("eu2")
	f.setValues(newVersion)
	f.wantCalls(2 * day)
	f.setValues(newVersion, "a")
	f.wantCalls(time.Hour)
	f.log.run(10*time.Hour, 10*time.Minute)
	f.wantFleet(0, 2, "a", "a")

	f.setValues("v1.33.10")
	f.wantCalls(4 * day)
	f.setValues("v1.33.11")
	f.wantCalls(2 * day)
	f.wantCalls(2*day, "status ValueMissing", "ActionRequired ValueMissing eu2")
}

func TestAMissingImageOfANamedVersionCallsAtOnce(t *testing.T) {
	t.Parallel()
	f := withCalls(regionalFleet(t))
	f.setValues(newVersion)
	f.apply(fleetv1.Target{Version: newVersion, ValuesFrom: "upstream"}, imageFromValue, automatic)
	f.wantCalls(20*time.Minute, "status ValueMissing", "ActionRequired ValueMissing eu us")
}

func TestAHoldThatTheHubEndsCallsNobody(t *testing.T) {
	t.Parallel()
	source := newCatalogFixture(t, virtual.Kubeadm, fleetv1.SourceRKE2)
	f := withCalls(source.fixture)
	f.Owner(mgmt, "a").AddPool(machineDeployment, "a-md", 1)
	f.Run(10 * time.Minute)
	source.followAfter(0)
	f.await(time.Hour, "a", "^Progressing Upgrading")
	f.Hub.Stuck = []string{"VersionCatalog"}
	virtual.Edit(f.Env, "upstream", func(c *fleetv1.VersionCatalog) { c.Spec.Source = fleetv1.SourceK3s })
	f.wantCalls(time.Hour)
	f.await(time.Second, "a", "^Holding CatalogNotRead")
	f.wantCalls(2*time.Hour, "status CatalogNotRead", "Stalled CatalogNotRead")
}

func TestAHaltThatHoldsAPoolIsPostedOnce(t *testing.T) {
	t.Parallel()
	f := withCalls(trialFleet(t, "eu1", "eu2"))
	f.setImages("bad")
	f.wantCalls(4*time.Hour, "Halted Halted eu1", "status CanaryFailed eu1") //nolint:dupword // an event and its phase
}
