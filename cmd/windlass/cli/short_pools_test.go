// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package cli

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/test/virtual"
)

// frozenShortPool scales a pool up during a freeze, and takes the step with a verb. The pool must then have its machines.
func frozenShortPool(c virtual.Cluster, verb string) func(*session, *virtual.Env) {
	return func(s *session, e *virtual.Env) {
		c.Name, c.Kind, c.ControlPlane, c.Pools = "eu-1", virtual.Kubeadm, 1, []int{2, 1}
		e.SkewBlocksScaling = true
		e.AddCluster(mgmt, c)
		e.Settle()
		s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave)
		awaitNode(e, "eu-1-cp-2")
		s.wantExit("freeze --all --for=4h --reason=test --timeout=1ms", 1)
		e.Run(20 * time.Minute)
		e.Owner(mgmt, "eu-1").ScalePool("MachineDeployment", "eu-1-md2", 2)
		if step := s.expect(31*time.Minute, "PoolHeld: upgrade-now "+verb)[verb]; step.Tool == advice.MemberKubectl {
			key, value, _ := strings.Cut(step.Args[1], "=")
			e.Annotate(mgmt, "MachineDeployment", "eu-1-md2", map[string]string{key: value})
		} else {
			s.take(step)
		}
		e.Run(30 * time.Minute)
		if nodes := slices.DeleteFunc(e.Nodes(), func(name string) bool { return !strings.HasPrefix(name, "eu-1-md2-") }); len(nodes) != 2 {
			s.t.Errorf("the pool has %q", nodes)
		}
		s.expect(5 * time.Hour)
	}
}

func TestTheCommandForAShortPoolAddsItsMachines(t *testing.T) {
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"short-pool-git":   frozenShortPool(virtual.Cluster{Git: virtual.MarkVersion}, "cleanup"),
		"short-pool-class": frozenShortPool(virtual.Cluster{Class: true}, "annotate"),
	})
}

func TestStatusNamesTheCureForARejectedSync(t *testing.T) {
	runScenarios(t, map[string]func(*session, *virtual.Env){
		"rejected-sync": func(s *session, e *virtual.Env) {
			c := virtual.Cluster{Name: "eu-1", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}, Class: true}
			e.AddCluster(mgmt, c)
			e.Settle()
			s.addPolicy("prod", replaceTarget, "clusters: {all: true}", oneWave)
			e.Run(time.Hour)
			c.Git, c.Tool = virtual.MarkVersion, virtual.Application
			e.Owner(mgmt, "eu-1").StartSyncing(c)
			s.expect(20*time.Minute, "SyncBlocked: get repository new")
			e.Owner(mgmt, "eu-1").Commit("version", "v1.33.9")
			s.expect(2 * time.Minute)
		},
	})
}
