// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/test/virtual"
)

const slowNode = "eu-cp-1"

// requested has one machine, whose node has just received its first request.
func requested(t *testing.T, mc virtual.ManagementCluster, outcomes ...virtual.Outcome) *fixture {
	t.Helper()
	f := newFixture(t, mc, single("eu"))
	f.RefreshTime = 2 * time.Minute
	f.script(slowNode, outcomes...)
	f.apply(inPlace())
	if !f.RunUntil(time.Hour, func() bool { return f.refreshes() > 0 }) {
		t.Fatalf("no refresh was requested; the cluster is %s", f.state("eu"))
	}
	return f
}

func TestASlowNodeIsUpgraded(t *testing.T) {
	t.Parallel()
	provider, k8sd := virtual.ManagementCluster{Refresh: fleetv1.RefreshProvider}, virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd}
	for name, c := range map[string]struct {
		mc      virtual.ManagementCluster
		outcome virtual.Outcome
		restart bool
		// wantChange is the engine's change ID 39 s and 41 s after the request.
		wantChange [2]string
	}{
		"the provider gets a late answer":      {provider, virtual.AnswersLate, false, [2]string{protocol.ChangeAsked, "1"}},
		"the provider outlives the hub":        {provider, virtual.AnswersLate, true, [2]string{protocol.ChangeAsked, "1"}},
		"the provider gets no answer":          {provider, virtual.NeverAnswers, false, [2]string{protocol.ChangeAsked, protocol.ChangeAsked}},
		"the engine gets a late answer":        {k8sd, virtual.AnswersLate, false, [2]string{"", "1"}},
		"the engine restarts before an answer": {k8sd, virtual.AnswersLate, true, [2]string{"", ""}},
		"the engine gets no answer":            {k8sd, virtual.NeverAnswers, false, [2]string{"", ""}},
	} {
		t.Run(name, func(t *testing.T) {
			f := requested(t, c.mc, c.outcome, virtual.Succeeds)
			if c.restart {
				f = &fixture{Env: f.Fork(t), t: t, canary: f.canary}
				f.StartHub()
			}
			var got [2]string
			for i, d := range []time.Duration{39 * time.Second, 2 * time.Second} {
				f.Run(d)
				got[i] = protocol.OnMachine.Read(f.Object(mgmt, "Machine", slowNode).GetAnnotations()).ChangeID
			}
			if diff := cmp.Diff(c.wantChange, got); diff != "" {
				t.Errorf("change IDs (-want +got):\n%s", diff)
			}
			f.await(5*time.Minute, "eu", "^Succeeded")
			f.wantSuccess()
		})
	}
}

const otherChannel = "1.33-classic/edge"

var refreshers = map[string]virtual.ManagementCluster{
	"Provider": {Refresh: fleetv1.RefreshProvider, ProviderWinsRace: true}, "K8sd": {Refresh: fleetv1.RefreshK8sd},
}

func (f *fixture) cancel() { f.request("stop", fleetv1.VerbCancel) }

func (f *fixture) switchChannel(version string) {
	f.Releases["channel="+otherChannel] = version
	f.retarget(fleetv1.Target{Channel: new(otherChannel), Version: version})
}

// runProtected lets time pass, at most until the rollout has succeeded. It fails if the node is refreshed without protection, or
// if its Machine has a release that it never got.
func (f *fixture) runProtected(d time.Duration) {
	f.t.Helper()
	f.RunUntil(d, func() bool {
		node, left := f.NodeState(slowNode), f.Leftovers(mgmt)
		for _, want := range []string{"Cluster eu: fleet.windlass.dev/claim", "Machine eu-cp-1: cluster.x-k8s.io/skip-remediation"} {
			if node.Refreshing && !slices.Contains(left, want) {
				f.t.Fatalf("at %s the node is refreshed without %s", f.Clock.Now(), want)
			}
		}
		release := f.Object(mgmt, "Machine", slowNode).GetAnnotations()[protocol.Provider.Release]
		if release != "" && release != node.Target {
			f.t.Fatalf("at %s the Machine has the release %q, and the node %q", f.Clock.Now(), release, node.Target)
		}
		return f.rollout().Status.Phase == fleetv1.RolloutSucceeded
	})
}

// wantReleased expects that nothing is left behind, and that a new target, if there is one, is installed.
func (f *fixture) wantReleased() {
	f.t.Helper()
	if left := f.Leftovers(mgmt); len(left) > 0 {
		f.t.Fatalf("the cluster is %s; left behind: %q", f.state("eu"), left)
	}
	if _, switched := f.Releases["channel="+otherChannel]; switched {
		f.wantSuccess()
	}
}

var interruptions = map[string]func(*fixture){
	"Cancel":                        (*fixture).cancel,
	"a channel of the same version": func(f *fixture) { f.switchChannel(newVersion) },
	"a channel of a newer version":  func(f *fixture) { f.switchChannel("v1.33.10") },
}

func TestAnInterruptedRefreshIsProtectedAndCountsOnlyForItsOwnTarget(t *testing.T) {
	virtual.RaiseBudget(t, 8_000) // It has many short cases.
	t.Parallel()
	for scenario, c := range map[string]struct {
		outcomes []virtual.Outcome
		// after is the time from the first request to the interruption, and cancelWithin from there to the release.
		after, cancelWithin time.Duration
	}{
		"a late answer":             {[]virtual.Outcome{virtual.AnswersLate}, 2 * time.Second, 170 * time.Second},
		"no answer":                 {[]virtual.Outcome{virtual.NeverAnswers}, 2 * time.Second, 4 * time.Minute},
		"a lost answer":             {[]virtual.Outcome{virtual.LosesResponse}, 2 * time.Second, 4 * time.Minute},
		"a repeated refresh":        {[]virtual.Outcome{virtual.Fails, virtual.Succeeds}, 130 * time.Second, 2 * time.Minute},
		"a late answer to a repeat": {[]virtual.Outcome{virtual.Fails, virtual.AnswersLate}, 130 * time.Second, 170 * time.Second},
		"no answer to a repeat":     {[]virtual.Outcome{virtual.Fails, virtual.NeverAnswers}, 130 * time.Second, 4 * time.Minute},
	} {
		for refresher, mc := range refreshers {
			for interruption, interrupt := range interruptions {
				t.Run(refresher+", "+scenario+", "+interruption, func(t *testing.T) {
					f := requested(t, mc, append(c.outcomes, virtual.Succeeds)...)
					f.runProtected(c.after)
					interrupt(f)
					f.runProtected(c.cancelWithin)
					if interruption != "Cancel" {
						f.runProtected(4 * time.Minute)
					}
					f.wantReleased()
				})
			}
		}
	}
}

func TestALateResponseIsTrackedAfterACrashAtAnyPoint(t *testing.T) {
	t.Parallel()
	for refresher, mc := range refreshers {
		t.Run(refresher, func(t *testing.T) {
			f := requested(t, mc, virtual.AnswersLate, virtual.Succeeds)
			f.switchChannel(newVersion)
			for _, point := range samplePoints(t, f.crashPoints(func() { f.Run(160 * time.Second) })) {
				f := point.fork(t)
				f.Run(50 * time.Second)
				f.StartHub()
				f.runProtected(40 * time.Minute) // if the second response of k8sd is lost too, its attempt times out
				f.wantReleased()
			}
		})
	}
}

func TestALateRefreshStaysProtectedWhenTheHubReturnsMuchLater(t *testing.T) {
	t.Parallel()
	f := newFixture(t, refreshers["Provider"], single("eu"))
	f.RefreshTime = 20 * time.Minute
	f.script(slowNode, virtual.AnswersLate)
	f.apply(inPlace())
	f.Run(time.Second)
	f.cancel()
	f.Run(20 * time.Second)
	f = &fixture{Env: f.Fork(t), t: t, canary: f.canary}
	f.Run(10 * time.Minute)
	f.StartHub()
	f.runProtected(11 * time.Minute)
	f.wantReleased()
}

func TestALostRefreshToTheSameVersionLeavesNoOldRelease(t *testing.T) {
	t.Parallel()
	f := requested(t, refreshers["K8sd"], virtual.Succeeds, virtual.LosesResponse, virtual.Succeeds)
	f.await(5*time.Minute, "eu", "^Succeeded")
	f.switchChannel(newVersion)
	f.Run(time.Minute)
	f.cancel()
	f.runProtected(time.Hour)
	if left := f.Leftovers(mgmt); f.refreshes() != 2 || len(left) > 0 {
		t.Errorf("%d refreshes, want 2; left behind: %q", f.refreshes(), left)
	}
}

// The refresh to the first channel is still running when the engine has stopped waiting for it, and then installs the expected version.
func TestTheVersionOfAnUnansweredRefreshDoesNotCountForAnotherTarget(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		refresher   string
		refreshTime time.Duration
		outcomes    []virtual.Outcome
	}{
		"the provider is refused":         {"Provider", 5 * time.Minute, []virtual.Outcome{virtual.NeverAnswers, virtual.Refused}},
		"the provider's refresh fails":    {"Provider", 4 * time.Minute, []virtual.Outcome{virtual.NeverAnswers, virtual.Fails}},
		"the engine's response gets lost": {"K8sd", 30 * time.Minute, []virtual.Outcome{virtual.NeverAnswers, virtual.Refused, virtual.LosesResponse}},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, refreshers[c.refresher], single("eu"))
			f.RefreshTime = c.refreshTime
			f.script(slowNode, c.outcomes...)
			f.apply(inPlace())
			f.Run(time.Second)
			f = &fixture{Env: f.Fork(t), t: t, canary: f.canary} // without the judge: a refresh this long outlasts its protection
			f.StartHub()
			f.switchChannel(newVersion)
			f.RunUntil(2*time.Hour, func() bool { return f.rollout().Status.Phase == fleetv1.RolloutSucceeded })
			if f.rollout().Status.Phase == fleetv1.RolloutSucceeded {
				f.wantSuccess()
			}
		})
	}
}
