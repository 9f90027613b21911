// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func automatic(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryAutomatic }

// recoveringFleet has the canary eu and the cluster us, and rolls out an image for their version.
func recoveringFleet(t *testing.T, image string, edits ...func(*fleetv1.RolloutPolicySpec)) *fixture {
	t.Helper()
	f := regionalFleet(t)
	f.setValues(virtual.InitialVersion, image)
	f.apply(fleetv1.Target{Version: virtual.InitialVersion, ValuesFrom: "upstream"}, append(edits, imageFromValue)...)
	return f
}

func (f *fixture) breakNode(name string) {
	f.EditNode(name, func(n *virtual.Node) { n.NotReady = true })
}

// wantRecoveries compares the verbs of the hub's own actions in the newest Rollout.
func (f *fixture) wantRecoveries(want ...fleetv1.Verb) {
	f.t.Helper()
	var got []fleetv1.Verb
	for _, a := range f.rollout().Status.Recoveries() {
		got = append(got, a.Verb)
	}
	if !slices.Equal(got, want) {
		f.t.Errorf("got the recoveries %v, want %v", got, want)
	}
}

func TestACorrectedImageSupersedesAHaltOnlyWithAutomaticRecovery(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "bad")
	f.await(time.Hour, "eu", "^Failed")
	f.setValues(virtual.InitialVersion, "good")
	f.wantFleet(2*time.Hour, 1, "bad+initial", "initial")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { automatic(s); s.Paused = true })
	f.wantFleet(time.Hour, 1, "bad+initial", "initial")
	f.edit(func(s *fleetv1.RolloutPolicySpec) { s.Paused = false })
	f.wantFleet(time.Hour, 2, "good", "good")
	f.wantRecoveries(fleetv1.VerbRestart)
}

func TestASupersededHaltIsContinuedAndNotRecovered(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "bad", automatic)
	f.await(time.Hour, "eu", "^Failed")
	f.setValues(virtual.InitialVersion, "good")
	f.wantFleet(2*time.Hour, 2, "good", "good")
	name := f.rollout().Name
	messages := func(events []string, prefix string) (found []string) {
		for _, e := range events {
			if message, is := strings.CutPrefix(e, prefix); is {
				found = append(found, message)
			}
		}
		return found
	}
	continued := messages(f.Events[name], "Continued Deciding ")
	if len(continued) == 0 || len(messages(f.Events[name], "Recovered ")) > 0 {
		t.Errorf("chats get %q, want Continued and not Recovered", f.Events[name])
	}
	if recovered := messages(f.Progress[name], "Recovered Upgrading "); len(recovered) > 0 {
		t.Errorf("the events Recovered have %q, want none", recovered)
	}
}

func TestAFailedClusterTriesTheNextImageWithTheApprovalsOfItsOwnWave(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "good", automatic)
	f.setValues(virtual.InitialVersion, "bad us", "good")
	f.wantFleet(2*time.Hour, 1, "good", "bad+initial")
	f.edit(needsApproval)
	f.AddImage(mgmt, "worse", virtual.Image{NeverBoots: true})
	f.setValues(virtual.InitialVersion, "worse us", "good")
	f.wantFleet(time.Hour, 2, "good", "bad+initial")
	f.approve("rest")
	f.wantFleet(time.Hour, 2, "good", "initial+worse")
}

func TestALateMachineIsRetriedOnceDespiteACrash(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "good", automatic)
	f.NextBootTime = 35 * time.Minute
	f.await(time.Hour, "eu", "^Failed ProgressDeadlineExceeded")
	f.Run(time.Minute)
	f.wantAdvice("^$")
	for _, point := range f.crashPoints(func() { f.RunUntil(time.Hour, func() bool { return f.upgrade("eu").Spec.Retries > 0 }) }) {
		if !strings.Contains(point.text, "Rollout") {
			continue
		}
		f := point.fork(t)
		f.StartHub()
		f.wantFleet(time.Hour, 1, "good", "good")
		f.wantRecoveries(fleetv1.VerbRetry)
	}
	f.NextBootTime = 35 * time.Minute
	f.Run(2 * time.Hour)
	f.wantAdvice("^CanaryFailed")
	f.wantRecoveries(fleetv1.VerbRetry)
}

func TestAMachineThatIsLateAfterItsWindowHasAnotherHourToJoin(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		boot       time.Duration
		wantAdvice string
	}{
		"it joins":       {35 * time.Minute, "^$"},
		"it never joins": {999 * time.Hour, "^ClusterBroken"},
	} {
		t.Run(name, func(t *testing.T) {
			f := recoveringFleet(t, "good", automatic)
			f.openDailyFor(10)
			f.NextBootTime = c.boot
			f.Run(33 * time.Minute)
			f.wantAdvice("^$")
			f.wantStatus("eu is broken. Action is required from 13:30 UTC, unless it recovers")
			f.Run(time.Hour)
			f.wantAdvice(c.wantAdvice)
		})
	}
}

func TestAnUnhealthyCanaryThatNoClusterCanReplaceRequiresActionAfterTwoHours(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "good", automatic)
	f.breakNode("eu-md-1")
	f.breakNode("us-md-1")
	f.await(time.Hour, "eu", "^Deferred ClusterUnhealthy")
	f.Run(policy.PassOverAfter - time.Minute)
	f.wantAdvice("^$")
	f.Run(2 * time.Minute)
	f.wantAdvice("^CanaryDeferred")
}

func TestAnotherClusterStandsInForACanaryThatHasNotStarted(t *testing.T) {
	t.Parallel()
	soak := func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(600) }
	for name, lose := range map[string]func(*fixture){
		"deleted before the plan": func(f *fixture) {
			f.setValues(virtual.InitialVersion)
			f.Run(time.Minute)
			f.RemoveCluster(mgmt, "eu")
			f.setValues(virtual.InitialVersion, "good")
		},
		"deleted after the plan": func(f *fixture) { gitFixture{fixture: f}.planFrozen(func() { f.RemoveCluster(mgmt, "eu") }) },
		"overtaken":              func(f *fixture) { gitFixture{fixture: f}.planFrozen(func() { f.overtake("eu") }) },
		"unhealthy":              func(f *fixture) { f.breakNode("eu-md-1"); f.Run(policy.StandInAfter - time.Hour) },
	} {
		t.Run(name, func(t *testing.T) {
			f := recoveringFleet(t, "good", automatic, soak)
			lose(f)
			f.await(3*time.Hour, "us", "^Succeeded")
			f.Run(time.Hour)
			if f.wantRecoveries(fleetv1.VerbUpgradeNow); ptr.Deref(f.rollout().Status.Waiting, fleetv1.Waiting{}).Reason != policy.ReasonSoaking {
				t.Errorf("the stand-in has no soak: %+v", f.rollout().Status)
			}
		})
	}
}

// overtake upgrades a cluster past the target of recoveringFleet, as the rollout of another minor version would.
func (f *fixture) overtake(cluster string) {
	if err := f.Owner(mgmt, cluster).Upgrade(newVersion); err != nil {
		f.t.Fatal(err)
	}
	f.Run(time.Hour)
}

func TestARolloutEndsOnceAllItsClustersArePastTheTarget(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "good", automatic)
	gitFixture{fixture: f}.planFrozen(func() {
		f.overtake("us")
		f.overtake("eu")
	})
	f.Run(time.Hour)
	f.wantAdvice("^$")
	if s := f.rollout().Status; s.Phase != fleetv1.RolloutSucceeded || s.EndedAt == nil {
		t.Errorf("it has not ended: %+v", s)
	}
}

func TestACanaryThatVanishesDuringItsUpgradeRequiresActionWithManualRecovery(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "good")
	f.awaitStart("-cp")
	f.RemoveCluster(mgmt, "eu")
	f.wantFleet(3*time.Hour, 1, "initial")
	f.wantAdvice("^CanaryRemoved")
}

func TestOnlyIllHealthRestartsASoak(t *testing.T) {
	t.Parallel()
	scale := func(f *fixture, workers int) {
		f.Owner(mgmt, "eu").ScalePool("MachineDeployment", "eu-md", workers)
		f.Run(time.Second)
	}
	for name, tc := range map[string]struct {
		happen   func(*fixture)
		restarts bool
	}{
		"a node is removed":         {func(f *fixture) { scale(f, 1) }, false},
		"a node joins":              {func(f *fixture) { f.BootTime = 20 * time.Minute; scale(f, 3) }, false},
		"a MachinePool grows":       {func(f *fixture) { f.Owner(mgmt, "eu").ScalePool("MachinePool", "eu-mp", 2) }, false},
		"a node never joins":        {func(f *fixture) { scale(f, 3); f.breakNode("eu-md-5") }, true},
		"a new node was ready once": {func(f *fixture) { scale(f, 3); f.Run(5 * time.Minute); f.flap("eu-md-5") }, true},
		"an upgraded node flaps":    {func(f *fixture) { f.flap("eu-md-4") }, true},
		"an instance flaps":         {func(f *fixture) { f.flap("eu-mp-2") }, true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, virtual.ManagementCluster{}, virtual.Cluster{Name: "eu", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{2}, MachinePools: []int{1}})
			f.apply(replaceWith(""), func(s *fleetv1.RolloutPolicySpec) { s.Canaries.SoakDuration = minutes(45) })
			f.await(time.Hour, "eu", "^Succeeded")
			end := f.Clock.Now().Add(46 * time.Minute)
			f.Run(3 * time.Minute)
			tc.happen(f)
			if f.Run(end.Sub(f.Clock.Now())); (f.rollout().Status.EndedAt == nil) != tc.restarts {
				t.Errorf("want a restart: %t, got %+v", tc.restarts, f.rollout().Status.Waiting)
			}
		})
	}
}

func (f *fixture) flap(node string) {
	f.breakNode(node)
	f.Run(time.Minute)
	f.EditNode(node, func(n *virtual.Node) { n.NotReady = false })
}

func TestAReturnToVerifiedValuesStartsDespiteDeadWorkers(t *testing.T) {
	t.Parallel()
	f := recoveringFleet(t, "good")
	f.wantFleet(time.Hour, 1, "good", "good")
	f.setValues(virtual.InitialVersion, "panics")
	f.wantFleet(time.Hour, 2, "panics", "panics")
	f.breakNode("eu-md-5")
	f.BootTime, f.Created = 99*time.Hour, nil
	f.RemoveObject(mgmt, "Machine", "us-md-5") // Its replacement gets no Node.
	f.Run(time.Minute)
	f.BootTime = time.Minute
	f.setValues(virtual.InitialVersion, "good")
	f.wantFleet(time.Hour, 3, "good", "good")
}

func TestBypassingHealthNeverRisksTheQuorum(t *testing.T) {
	t.Parallel()
	for node, want := range map[string]string{"eu-md-1": "^Succeeded", "eu-cp-1": "^Deferred ClusterUnhealthy .*etcd could lose its quorum"} {
		f := variableFixture(t)
		f.breakNode(node)
		f.apply(variableTarget(virtual.InitialVersion, "new"))
		f.await(time.Hour, "eu", "^Deferred ClusterUnhealthy")
		f.Create(&fleetv1.RolloutAction{Name: "now", Spec: fleetv1.RolloutActionSpec{
			Rollout: f.rollout().Name, Verb: fleetv1.VerbUpgradeNow, By: f.User, Reason: "test", Clusters: []string{path("eu")},
			Bypass: []fleetv1.Bypass{fleetv1.BypassHealth},
		}})
		f.Run(time.Hour)
		f.await(time.Second, "eu", want)
	}
}

func TestNoVersionIsWrittenWhileTheControlPlaneIsStuckOnAnEarlierOne(t *testing.T) {
	t.Parallel()
	f := variableFixture(t, func(c *virtual.Cluster) { c.Overrides = nil })
	f.apply(variableTarget(newVersion, "bad"))
	f.await(time.Hour, "eu", "^Failed")
	f.Annotate(mgmt, "Cluster", "eu", map[string]string{capi.SkipVersionCheckAnnotation: ""})
	f.retarget(variableTarget("v1.33.10", "new"))
	f.await(time.Hour, "eu", "^Deferred ControlPlaneStuck .*working node image for "+newVersion)
	f.wantAdvice("edit clusters.cluster.x-k8s.io/eu .*delete machines.cluster.x-k8s.io/eu-cp-4")
	f.Owner(mgmt, "eu").SetVariable("", nodeImageField, "good")
	f.Run(time.Minute)
	f.RemoveObject(mgmt, "Machine", "eu-cp-4")
	f.await(2*time.Hour, "eu", "^Succeeded Proven")
}
