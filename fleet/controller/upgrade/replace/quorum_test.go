// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package replace

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy/cluster"
)

func TestAMachineWithoutANodeGoesOnlyIfEtcdKeepsItsQuorum(t *testing.T) {
	started := capi.Machine{ProviderID: "vm-1"}
	for name, c := range map[string]struct {
		kind, infrastructure string
		healthy              int
		stuck                capi.Machine
		member, etcd         capi.Status
		want                 bool
	}{
		"three healthy machines":        {kind: "Talos", healthy: 3, stuck: started, want: true},
		"two healthy machines":          {kind: "Talos", healthy: 2, stuck: started},
		"no instance":                   {kind: "Talos", healthy: 1, want: true},
		"only an address":               {kind: "Talos", healthy: 1, stuck: capi.Machine{HasAddress: true}},
		"no providerID on KubeVirt":     {kind: "Talos", infrastructure: "Kubevirt", healthy: 1},
		"no providerID on Proxmox":      {kind: "Talos", infrastructure: "Proxmox", healthy: 1},
		"kubeadm finds no other member": {kind: "Kubeadm", infrastructure: "Proxmox", healthy: 1, stuck: started, member: capi.True, want: true},
		"kubeadm finds another member":  {kind: "Kubeadm", healthy: 1, stuck: started, member: capi.True, etcd: capi.False},
		"kubeadm cannot read etcd":      {kind: "Kubeadm", healthy: 1, stuck: started},
		"RKE2 reports no other member":  {kind: "RKE2", healthy: 1, stuck: started, member: capi.True},
	} {
		t.Run(name, func(t *testing.T) {
			old := capi.Machine{NodeName: "cp", NodeReady: capi.True, NodeHealthy: capi.True, EtcdMember: c.member}
			g := group{machines: append(slices.Repeat([]capi.Machine{old}, c.healthy), c.stuck)}
			g.GVK.Kind = c.kind + "ControlPlane"
			g.Template.Ref = capi.Ref{Group: capi.InfrastructureGroup, Kind: c.infrastructure + "MachineTemplate"}
			g.Etcd = capi.ControlPlane{EtcdHealthy: c.etcd}.Etcd()
			if diff := cmp.Diff(c.want, keepsQuorum(g)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestK0sNamesItsPlanOnlyInPlace(t *testing.T) {
	for _, recreates := range []bool{false, true} {
		g := group{Recreates: recreates}
		g.GVK.Kind = "K0sControlPlane"
		if got := withAutopilot(g, cluster.Blocker{}).Advice; strings.Contains(got, "Plan autopilot") == recreates {
			t.Errorf("with Recreate %t, the advice is %q", recreates, got)
		}
	}
}

func TestAStuckRebuildGetsThePatchOfItsPool(t *testing.T) {
	pool := workload.NodeGroup{Namespace: "shop", Name: "eu-md", Version: "v1.33.4+rke2r1"}
	pool.GVK.Kind = "MachineDeployment"
	state := &workload.ClusterState{Groups: []workload.NodeGroup{pool}}
	state.Cluster.TopologyVersion = "v1.33.4+rke2r2"
	state.Cluster.Topology.Reason = "ReconcileFailed"
	state.Cluster.Topology.Message = "error computing the desired state of the Cluster topology: failer to determine version v1.33.4+rke2r1 order"
	const want = `patch machinedeployment/eu-md -n shop --type=merge -p '{"spec":{"template":{"spec":{"version":"v1.33.4+rke2r2"}}}}'`
	if got := findBlocker(state, nil); !got.ActionRequired || !strings.HasSuffix(got.Advice, want) {
		t.Errorf("got %+v, want the advice %s", got, want)
	}
}
