// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// settleTimeout is more than any single wait of the engine: an attempt's timeout and all back-offs.
const settleTimeout = 12 * time.Hour

// upgrade returns the fixture of the crash tests. It has three control plane machines and three workers, which are
// upgraded two at a time. The first refresh of one worker fails.
func upgrade(t failer) *fixture {
	t.Helper()
	s := newFixture(t, 3, 3)
	s.script("eu-md-2", virtual.Fails, virtual.Succeeds)
	s.StartAgent(mgmt)
	s.grant(defaultPlan)
	return s
}

// countCrashPoints counts the crash points of an undisturbed upgrade, which are before and after each write and each refresh.
func countCrashPoints(t *testing.T) int {
	t.Helper()
	s := upgrade(t)
	s.Run(settleTimeout)
	s.wantUpgraded(defaultPlan)
	s.wantPosts(once("eu-md-2"))
	if s.Points < 80 || s.Points%2 != 0 {
		t.Fatalf("%d points: the upgrade is not what this test is about", s.Points)
	}
	return s.Points
}

// marks are the annotations of an object that the engine or the hub may have written.
func (s *fixture) marks(name string) map[string]string {
	found := maps.Clone(s.Object(mgmt, kindOf(name), name).GetAnnotations())
	if found == nil {
		found = map[string]string{}
	}
	return found
}

// wantUpgraded asserts that everything is at the target and that nothing else is left behind.
func (s *fixture) wantUpgraded(plan string) {
	s.t.Helper()
	got, want := map[string]any{}, map[string]any{}
	for _, m := range s.machines {
		got[m.Name], want[m.Name] = s.marks(m.Name), finished(protocol.OnMachine)
		got[m.Name+" runs"], want[m.Name+" runs"] = m.KubeletVersion, version
	}
	for _, owner := range []string{controlPlane, pool} {
		got[owner] = s.marks(owner)
		end := finished(keys)
		end[protocol.PlanKey], end[protocol.HolderKey] = plan, "hub/1"
		want[owner] = end
	}
	got["lock"], want["lock"] = s.lockHolder(), ""
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Errorf("end of the upgrade (-want +got):\n%s", diff)
	}
	s.wantNoViolations()
}

func (s *fixture) wantNoViolations() {
	s.t.Helper()
	if len(s.violations) > 0 {
		s.t.Errorf("broken:\n%s", strings.Join(s.violations, "\n"))
	}
}

func (s *fixture) posts() map[string]int {
	posts := map[string]int{}
	for _, name := range s.Nodes() {
		posts[name] = len(s.Node(name).Requests)
	}
	return posts
}

func (s *fixture) wantPosts(want map[string]int) {
	s.t.Helper()
	if diff := cmp.Diff(want, s.posts()); diff != "" {
		s.t.Errorf("refreshes (-want +got):\n%s", diff)
	}
}

// The process crashes once at each point, and a new one takes over. A crash never causes an extra refresh, even if a
// response is lost: the node's version shows the result, or else the attempt times out.
func TestUpgradeFinishesAfterACrashAroundAnyWrite(t *testing.T) {
	t.Parallel()
	for _, point := range sample.Below(t, countCrashPoints(t)) {
		t.Run(fmt.Sprintf("point %d", point+1), func(t *testing.T) {
			s, died := upgrade(t), 0
			s.AtPoint = func(at virtual.Point) {
				p := s.Points
				if p == point+1 {
					at.Process.Kill()
					died++
				}
			}
			s.Run(settleTimeout)
			s.wantUpgraded(defaultPlan)
			s.wantPosts(once("eu-md-2"))
			if died != 1 {
				t.Errorf("the engine died %d times", died)
			}
		})
	}
}

// Each process crashes at a random point soon after it starts. An attempt counts even if its refresh was never sent, so
// the plan allows more attempts here.
func TestUpgradeFinishesDespiteRepeatedCrashes(t *testing.T) {
	t.Parallel()
	plan := protocol.Plan{ExpectedVersion: version, MaxConcurrentMachines: atOnce, MaxAttempts: 1000}.Format()
	for _, seed := range sample.Below(t, 20) {
		random := rand.New(rand.NewPCG(uint64(seed), 0)) // the same crashes in each run
		s, born, life := upgrade(t), 0, 0
		s.grant(plan)
		s.AtPoint = func(at virtual.Point) {
			p := s.Points
			if p-born > life {
				at.Process.Kill()
				born, life = p, random.IntN(30)
			}
		}
		s.Run(1000 * time.Hour)
		s.wantUpgraded(plan)
		s.wantPosts(once("eu-md-2"))
		if t.Failed() {
			t.Fatalf("with seed %d", seed)
		}
	}
}

// once is one refresh of each machine, and another one of those that fail once.
func once(failing ...string) map[string]int {
	posts := map[string]int{"eu-cp-1": 1, "eu-cp-2": 1, "eu-cp-3": 1, "eu-md-1": 1, "eu-md-2": 1, "eu-md-3": 1}
	for _, name := range failing {
		posts[name] = 2
	}
	return posts
}
