// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/sample"
	"github.com/windlass-dev/windlass/test/virtual"
)

// The request is withdrawn once at each point. Started machines finish, no others start, and no request, change, plan,
// holder, attempt or lock remains. The hub also ends the start permission. A user only removes the node group's request,
// which stops an already annotated machine too (invariant "Nothing is left behind").
func TestAWithdrawalAtAnyPointStopsAtAMachineBoundaryAndLeavesNothing(t *testing.T) {
	virtual.RaiseBudget(t, 8_000) // It has many short cases.
	t.Parallel()
	points := countCrashPoints(t)
	for name, c := range map[string]struct {
		byHand, dies bool
		every        int // test every nth point
	}{
		"by the hub":                      {false, false, 1},
		"by the hub, and the engine dies": {false, true, 2},
		"by hand":                         {true, false, 2},
		"by hand, and the engine dies":    {true, true, 3},
	} {
		for point := c.every - 1; point < points; point += c.every {
			if !sample.Runs(t, point%5 == 0) {
				continue
			}
			t.Run(fmt.Sprintf("%s, point %d", name, point+1), func(t *testing.T) {
				s := upgrade(t)
				var before map[string]int
				started := map[string]bool{}
				attempted := map[string]bool{}
				s.AtPoint = func(at virtual.Point) {
					for name, hasAttempt := range s.started() {
						attempted[name] = attempted[name] || hasAttempt
					}
					p := s.Points
					if p != point+1 {
						return
					}
					s.withdraw()
					if !c.byHand {
						s.permit(0)
					}
					if c.dies {
						at.Process.Kill()
					}
					before, started = s.posts(), s.started()
					started[at.Object] = true // decided before
				}
				s.Run(settleTimeout)
				s.wantWithdrawn(before, started, attempted)
			})
		}
	}
}

// started returns the machines that have an attempt, whose refresh may have been sent.
func (s *fixture) started() map[string]bool {
	started := map[string]bool{}
	for _, m := range s.machines {
		a, err := protocol.ParseAttempt(m.Annotations[protocol.AttemptKey])
		if err != nil {
			s.t.Fatalf("machine %s: %v", m.Name, err)
		}
		started[m.Name] = a.Count > 0
	}
	return started
}

// wantWithdrawn asserts the expected state after a withdrawal. A machine that has ever had an attempt keeps a record.
func (s *fixture) wantWithdrawn(before map[string]int, started, attempted map[string]bool) {
	s.t.Helper()
	got, want := map[string]any{}, map[string]any{}
	for _, m := range s.machines {
		got[m.Name], want[m.Name] = s.marks(m.Name), map[string]string{}
		if m.KubeletVersion == version {
			want[m.Name] = finished(protocol.OnMachine)
		} else if attempted[m.Name] {
			want[m.Name] = map[string]string{protocol.InstalledKey: protocol.Installed{}.Format()}
		}
		if s.NodeState(m.Name).Refreshing {
			s.t.Errorf("machine %s is still being refreshed", m.Name)
		}
		if posts := len(s.Node(m.Name).Requests); posts > before[m.Name] && !started[m.Name] {
			s.t.Errorf("machine %s began after the withdrawal: %d refreshes before, %d now", m.Name, before[m.Name], posts)
		}
	}
	for _, owner := range []string{controlPlane, pool} {
		got[owner], want[owner] = s.marks(owner), map[string]string{}
		if s.marks(owner)[keys.Status] == protocol.StatusDone { // it had ended before
			want[owner] = finished(keys)
		}
	}
	got["lock"], want["lock"] = s.lockHolder(), ""
	if diff := cmp.Diff(want, got); diff != "" {
		s.t.Errorf("after the withdrawal (-want +got):\n%s", diff)
	}
	s.wantNoViolations()
}

// At each point, an upgrading machine is deleted and replaced. Its lock must not block the upgrade.
func TestDeletingAMachineAtAnyPointFreesItsLockAndSlot(t *testing.T) {
	t.Parallel()
	for points, point := countCrashPoints(t), 1; point < points; point += 2 { // after each write
		if !sample.Runs(t, point%5 == 0) {
			continue
		}
		s := upgrade(t)
		gone, replacement := "", ""
		s.AtPoint = func(virtual.Point) {
			p := s.Points
			if p != point+1 {
				return
			}
			gone = s.upgradingMachine()
			if gone == "" {
				return
			}
			s.RemoveObject(mgmt, "Machine", gone)
			s.After(s.RefreshTime, func() {
				if holder := s.lockHolder(); holder == gone {
					t.Errorf("point %d: the lock is held by %s, which is gone", p, gone)
				}
				replacement = s.AddMachine(mgmt, "eu", gone[:strings.LastIndex(gone, "-")])
			})
		}
		s.Run(settleTimeout)
		if gone == "" {
			continue
		}
		if !t.Run(fmt.Sprintf("point %d, machine %s", point+1, gone), func(t *testing.T) {
			s.t = t
			s.wantUpgraded(defaultPlan)
			if got := len(s.Node(replacement).Requests); got != 1 {
				t.Errorf("%d refreshes of the machine that took its place", got)
			}
		}) {
			return
		}
	}
}

// upgradingMachine returns a machine with an upgrade request, preferring the control plane.
func (s *fixture) upgradingMachine() string {
	name := ""
	for _, node := range s.Nodes() {
		if m := s.machines[node]; protocol.OnMachine.Read(m.Annotations).Busy() && (name == "" || m.ControlPlane) {
			name = m.Name
		}
	}
	return name
}
