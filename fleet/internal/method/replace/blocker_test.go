// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
)

func TestEtcdBlocksOnlyIfAReplacementDoesNotExplainIt(t *testing.T) {
	type outcome struct {
		Cause, Machine string
		Routine        bool
	}
	const ofCluster = "etcd of control plane cp is not healthy"
	for name, c := range map[string]struct {
		member                capi.Status
		deleting, unavailable bool
		want                  outcome
	}{
		"a machine is being deleted": {member: capi.False, deleting: true, want: outcome{"machine cp-1 is still being deleted", "cp-1", true}},
		"a machine was just deleted": {member: capi.True, want: outcome{ofCluster, "", true}},
		"a member has no machine":    {member: capi.True, unavailable: true, want: outcome{ofCluster, "", false}},
		"a member is unhealthy":      {member: capi.False, want: outcome{"the etcd member of machine cp-1 is not healthy", "cp-1", false}},
	} {
		t.Run(name, func(t *testing.T) {
			cp := capi.ControlPlane{Meta: capi.Meta{Name: "cp"}, EtcdHealthy: capi.False}
			b := findBlocker(capi.Cluster{}, []group{{
				NodeGroup: workload.NodeGroup{Meta: cp.Meta, ControlPlane: true, Etcd: cp.Etcd(), Unavailable: c.unavailable},
				machines: []capi.Machine{{
					Meta: capi.Meta{Name: "cp-1", Deleting: c.deleting}, NodeName: "cp-1", NodeReady: capi.True, NodeHealthy: capi.True, EtcdMember: c.member,
				}},
			}})
			if diff := cmp.Diff(c.want, outcome{b.Cause, b.Machine, b.Routine}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
