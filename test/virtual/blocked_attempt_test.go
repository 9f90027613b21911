// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual_test

import (
	"strings"
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestARequiredActionOutlastsTheRetriesOfABlockedUpgrade(t *testing.T) {
	t.Parallel()
	for name, edit := range map[string]func(*fixture){
		"at any time":      func(*fixture) {},
		"in daily windows": func(f *fixture) { f.openDailyFor(4 * 60) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newQuorumFixture(t, requester{refresh: fleetv1.RefreshK8sd})
			f.LeaderTime = 30 * 24 * time.Hour // Nothing marks the Node, so only the engine sees that it is switched off.
			f.requestAll(false)
			edit(f.fixture)
			f.awaitRequest(memberA)
			f.SwitchOff(memberC)
			f.RunUntil(4*time.Hour, func() bool { return f.upgrade("eu").Status.Until == fleetv1.UntilAct })

			phases := map[fleetv1.UpgradePhase]bool{}
			for range 3 * 60 {
				f.Run(time.Minute)
				f.wantAdvice("eu-cp-3")
				s := f.upgrade("eu").Status
				phases[s.Phase] = true
				if strings.Count(s.Message, policy.PartialUpgradeWarning) > 1 {
					t.Fatalf("the message repeats itself: %s", s.Message)
				}
			}
			if len(phases) < 2 {
				t.Fatalf("the cluster was not retried: %v", phases)
			}

			f.SwitchOn(memberC)
			f.RunUntil(2*day, func() bool { return len(f.Node(memberB).Requests) > 0 })
			f.Run(5 * time.Second)
			f.wantAdvice("^$")
			f.wantUpgraded(memberA, memberB, memberC)
		})
	}
}

func TestTheActionForAPausedMachineLastsUntilItIsUnpaused(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd}, canonicalCluster(virtual.AMD64))
	f.apply(inPlace(), func(s *fleetv1.RolloutPolicySpec) { s.Recovery = fleetv1.RecoveryAutomatic })
	f.await(time.Hour, "eu", `Upgrading \[eu-cp-2\]`)
	f.Owner(mgmt, "eu").SetMachinePaused("eu-md-1", true)
	f.await(time.Hour, "eu", "^Deferred OwnerPaused")
	deferredAt := f.Clock.Now()
	f.Run(day) // That long, a pause is left to the cluster owner.
	for range 6 * 12 {
		f.Run(5 * time.Minute)
		why := f.wantAdvice("eu-md-1.* is paused")[0].Causes[0].Why
		if strings.Count(why.Message, policy.PartialUpgradeWarning) != 1 {
			t.Fatalf("the message must have the warning once: %s", why.Message)
		}
		if why.Since.After(deferredAt) {
			t.Fatalf("the wait is reported since %s, but has started by %s", why.Since, deferredAt)
		}
	}
	f.Owner(mgmt, "eu").SetMachinePaused("eu-md-1", false)
	f.wantSuccess()
}

func TestAWorkerWithoutAProxyIsNamedInEachAttempt(t *testing.T) {
	t.Parallel()
	f := newCanonicalFleet(t, virtual.ManagementCluster{Refresh: fleetv1.RefreshK8sd}, single("us"), canonicalCluster(virtual.AMD64))
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.NoProxy = true })
	f.apply(inPlace())
	f.RunUntil(5*time.Hour, func() bool { return f.upgrade("eu").Status.Until == fleetv1.UntilAct })
	for range 80 {
		f.Run(time.Minute)
		f.wantAdvice("node eu-md-1 has no k8sd-proxy pod")
	}
	f.wantRefreshes("eu", 0, 0, 0, 0)
	f.EditNode("eu-md-1", func(n *virtual.Node) { n.NoProxy = false })
	f.wantSuccess()
}
