// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package engine_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/engine/protocol"
	"github.com/windlass-dev/windlass/test/fakeapi"
	"github.com/windlass-dev/windlass/test/virtual"
)

const (
	mgmt, controlPlane, pool = "mgmt", "eu-cp", "eu-md"
	// atOnce is how many workers may be upgraded at once.
	atOnce = 2
)

var defaultPlan = protocol.Plan{ExpectedVersion: version, MaxConcurrentMachines: atOnce, AllowSingleControlPlane: true}.Format()

// failer is the interface that tests and property checks share.
type failer interface {
	virtual.T
	Errorf(format string, args ...any)
}

// fixture is the cluster eu in virtual time, without a hub. It checks the engine's invariants at each write and each refresh.
type fixture struct {
	*virtual.Env

	t        failer
	machines map[string]capi.Machine
	// violations are the invariants that did not hold, in the order of time.
	violations []string
	// onlyControlPlane disables the checks of a pool's limit and of the lock.
	onlyControlPlane bool
}

func newFixture(t failer, controlPlanes, workers int) *fixture {
	t.Helper()
	s := &fixture{Env: virtual.New(t, fakeapi.Start), t: t, machines: map[string]capi.Machine{}}
	s.RestartTime, s.StatusLag, s.NoScaling, s.Releases[target] = 3*time.Second, time.Second, true, version
	s.OnChange, s.OnRefresh = s.checkWrite, s.checkRefresh
	s.AddManagementCluster(mgmt, virtual.ManagementCluster{})
	s.AddCluster(mgmt, virtual.Cluster{Name: "eu", ControlPlane: controlPlanes, Pools: []int{workers}})
	return s
}

func kindOf(name string) string {
	switch name {
	case controlPlane:
		return fakeapi.ControlPlane.Kind
	case pool:
		return "MachineDeployment"
	}
	return "Machine"
}

func (s *fixture) script(node string, outcomes ...virtual.Outcome) {
	s.EditNode(node, func(n *virtual.Node) { n.Outcomes = outcomes })
}

// grant requests the upgrade of both node groups, with a permission for a day.
func (s *fixture) grant(plan string) {
	s.permit(24 * time.Hour)
	for _, owner := range []string{controlPlane, pool} {
		s.Annotate(mgmt, kindOf(owner), owner, map[string]string{keys.To: target, protocol.PlanKey: plan, protocol.HolderKey: "hub/1"})
	}
}

func (s *fixture) withdraw() {
	for _, owner := range []string{pool, controlPlane} {
		s.Annotate(mgmt, kindOf(owner), owner, nil, keys.To, protocol.PlanKey, protocol.HolderKey)
	}
}

func (s *fixture) permit(d time.Duration) {
	s.Annotate(mgmt, "Cluster", "eu", map[string]string{protocol.StartBeforeKey: protocol.FormatStartBefore(s.Clock.Now().Add(d))})
}

// lockHolder names the machine that holds the lock.
func (s *fixture) lockHolder() string {
	lock := &corev1.ConfigMap{}
	if s.Client(mgmt).Get(context.Background(), client.ObjectKey{Namespace: virtual.ClusterNamespace, Name: protocol.LockName("eu")}, lock) != nil {
		return ""
	}
	r, err := protocol.ParseLock(lock.Data[protocol.LockDataKey])
	if err != nil {
		s.t.Fatalf("the lock: %v", err)
	}
	return r.MachineName
}

func (s *fixture) recordViolation(format string, args ...any) {
	s.violations = append(s.violations, s.Clock.Now().Format(time.TimeOnly)+" "+fmt.Sprintf(format, args...))
}

func (s *fixture) checkWrite(before, after client.Object) {
	if after == nil {
		delete(s.machines, before.GetName())
	} else if o := s.Object(mgmt, "Machine", after.GetName()); o != nil {
		s.machines[o.GetName()] = capi.ParseMachine(o)
	}
	busy, holder := map[bool]int{}, s.lockHolder()
	for _, m := range s.machines {
		if member.Busy(m) {
			busy[m.ControlPlane]++
		}
		if m.ControlPlane && keys.Read(m.Annotations).HasTo && holder != m.Name && !s.onlyControlPlane {
			s.recordViolation("machine %s is asked to upgrade and the lock is held by %q", m.Name, holder)
		}
	}
	if busy[true] > 1 || busy[false] > atOnce && !s.onlyControlPlane {
		s.recordViolation("%d control plane machines and %d workers are being upgraded", busy[true], busy[false])
	}
}

func (s *fixture) checkRefresh(node, to string) {
	if to != target || s.NodeState(node).Refreshing {
		s.recordViolation("machine %s is refreshed to %s in state %+v", node, to, s.NodeState(node))
	}
	workers := 0
	for _, other := range s.Nodes() {
		switch state := s.NodeState(other); {
		case strings.HasPrefix(node, pool) && strings.HasPrefix(other, pool) && (state.Refreshing || other == node):
			workers++
		case strings.HasPrefix(node, controlPlane) && strings.HasPrefix(other, controlPlane) && other != node && (!state.Ready || state.Refreshing):
			s.recordViolation("machine %s is refreshed while %s is not ready", node, other)
		}
	}
	if workers > atOnce && !s.onlyControlPlane {
		s.recordViolation("%d workers are refreshed at once", workers)
	}
}
