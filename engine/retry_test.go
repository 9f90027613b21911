// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestANodeThatAlwaysFailsIsRefreshedThreeTimesInAnHour(t *testing.T) {
	for name, outcome := range map[string]virtual.Outcome{
		"its change fails at once": virtual.FailsAtOnce, "its change fails": virtual.Fails, "k8sd refuses": virtual.Refused,
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t, 1, 1)
			s.script("eu-md-1", outcome)
			s.StartAgent(mgmt)
			s.grant(defaultPlan)
			s.Run(time.Hour)
			s.wantNoViolations()
			if got := len(s.Node("eu-md-1").Requests); got != protocol.DefaultMaxAttempts {
				t.Errorf("%d refreshes, want %d", got, protocol.DefaultMaxAttempts)
			}
			if got := len(s.Events["eu-md-1"]); got > 2*protocol.DefaultMaxAttempts {
				t.Errorf("%d events of %d attempts: %q", got, protocol.DefaultMaxAttempts, s.Events["eu-md-1"])
			}
			posts := s.Node("eu-md-1").Requests
			for i := 1; i < len(posts); i++ {
				if pause := posts[i].At.Sub(posts[i-1].At); pause < protocol.DefaultBackoff<<(i-1) {
					t.Errorf("attempt %d came %s after the one before", i+1, pause)
				}
			}
			if got := s.marks(pool)[keys.Status]; got != protocol.StatusFailed {
				t.Errorf("the owner's status is %q", got)
			}
			writes := s.Points
			s.Run(24 * time.Hour)
			if s.Points != writes {
				t.Errorf("%d writes and refreshes after the last attempt", (s.Points-writes)/2)
			}
		})
	}
}

func TestOtherNodeFailuresNeverCauseConcurrentRefreshes(t *testing.T) {
	for name, outcome := range map[string]virtual.Outcome{
		"the answer to its refresh is lost": virtual.LosesResponse, "snapd does not know its change": virtual.Forgotten,
	} {
		t.Run(name, func(t *testing.T) {
			s := newFixture(t, 3, 3)
			for _, name := range s.Nodes() {
				s.script(name, outcome)
			}
			s.StartAgent(mgmt)
			s.grant(defaultPlan)
			s.Run(time.Hour)
			s.wantUpgraded(defaultPlan)
			s.wantPosts(once())
		})
	}
}

func TestLaggingStatusStartsNoMachineTwice(t *testing.T) {
	s := upgrade(t)
	s.StatusLag = 30 * time.Second // longer than a refresh
	s.Run(settleTimeout)
	s.wantUpgraded(defaultPlan)
	events := map[string]int{}
	for name, about := range s.Events {
		events[name] = len(about)
	}
	want := map[string]int{controlPlane: 7, pool: 7, "eu-cp-1": 2, "eu-cp-2": 2, "eu-cp-3": 2, "eu-md-1": 2, "eu-md-2": 4, "eu-md-3": 2}
	if diff := cmp.Diff(want, events); diff != "" {
		t.Errorf("events (-want +got):\n%s", diff)
	}
}
