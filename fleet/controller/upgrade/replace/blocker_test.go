// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestEtcdBlocksOnlyIfAReplacementDoesNotExplainIt(t *testing.T) {
	type outcome struct {
		Cause, Machine string
		Routine        bool
	}
	const ofCluster = "etcd of control plane cp is not healthy"
	for name, c := range map[string]struct {
		member, pod                        capi.Status
		deleting, unavailable, surge, lags bool
		want                               outcome
	}{
		"a machine is being deleted":           {member: capi.False, deleting: true, want: outcome{"machine cp-1 is still being deleted", "cp-1", true}},
		"a machine was just deleted":           {member: capi.True, want: outcome{ofCluster, "", true}},
		"a second member joins":                {member: capi.True, unavailable: true, surge: true, want: outcome{ofCluster, "", true}},
		"the status is from before a deletion": {member: capi.True, unavailable: true, lags: true, want: outcome{ofCluster, "", true}},
		"a member has no machine":              {member: capi.True, unavailable: true, want: outcome{ofCluster, "", false}},
		"only the Pod is not ready":            {member: capi.True, pod: capi.False, want: outcome{"the etcd pod of machine cp-1 is not healthy", "cp-1", true}},
		"a member is unhealthy":                {member: capi.False, want: outcome{"the etcd member of machine cp-1 is not healthy", "cp-1", false}},
	} {
		t.Run(name, func(t *testing.T) {
			cp := capi.ControlPlane{Name: "cp", EtcdHealthy: capi.False}
			g := group{Meta: cp.Meta, ControlPlane: true, Replicas: new(int32(1)), StatusReplicas: 1, Etcd: cp.Etcd(), Unavailable: c.unavailable}
			g.machines = []capi.Machine{{
				Name: "cp-1", Deleting: c.deleting, NodeName: "cp-1", NodeReady: capi.True, NodeHealthy: capi.True, EtcdMember: c.member,
				EtcdPod: c.pod,
			}}
			if c.lags {
				g.StatusReplicas++
			}
			if c.surge {
				g.machines = append(g.machines, capi.Machine{Name: "cp-2", NodeName: "cp-2", NodeReady: capi.True, NodeHealthy: capi.True})
			}
			b := findBlocker(&workload.ClusterState{}, []group{g})
			if diff := cmp.Diff(c.want, outcome{b.Cause, b.Machine, b.Routine}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestDeletionIsNotAdvisedIfEtcdNeedsTheMachine(t *testing.T) {
	unhealthy := capi.Machine{NodeName: "cp-1", NodeReady: capi.True, NodeHealthy: capi.True, EtcdMember: capi.False}
	for machines, want := range map[int]string{
		1: "If that persists, repair the member",
		2: "If that persists, repair the member",
		3: "If that persists, repair the member or delete the machine",
	} {
		g := group{ControlPlane: true, machines: make([]capi.Machine, machines)}
		if diff := cmp.Diff(want, unhealthyEtcd(g, unhealthy).Advice); diff != "" {
			t.Errorf("%d machines (-want +got):\n%s", machines, diff)
		}
	}
}
