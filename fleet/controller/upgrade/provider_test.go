// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// The provider refreshes a machine without a request from our engine.
func TestForeignProviderUpgradeIsDetected(t *testing.T) {
	theirs := protocol.Provider
	for name, c := range map[string]struct {
		machine capi.Machine
		want    string
	}{
		"requested by another client": {healthy("cp-1", "", "v1", map[string]string{theirs.To: "channel=9/edge"}), "cp-1"},
		"in no node group":            {healthy("m", "other", "v1", map[string]string{theirs.To: "channel=9/edge"}), "m"},
		"a change alone":              {healthy("cp-1", "", "v1", map[string]string{theirs.ChangeID: ""}), "cp-1"},
		"requested by our engine": {
			healthy("cp-1", "", "v1", map[string]string{
				theirs.To: "channel=9/edge", keys.To: "channel=9/edge",
				protocol.RequestKey: protocol.Request{Target: "channel=9/edge"}.Format(),
			}), "",
		},
		"a change that our engine left behind": {
			healthy("cp-1", "", "v1", map[string]string{theirs.ChangeID: "7", protocol.RequestKey: "{}"}), "",
		},
		"under our own keys":                          {healthy("cp-1", "", "v1", map[string]string{keys.To: "channel=9/edge"}), ""},
		"a release annotation alone is not a request": {healthy("m", "other", "v1", release("x")), ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := observe(planned("v1.33.9"), reachable, stateWith(c.machine), ours)
			if got := s.Observation.ForeignMachine; got != c.want {
				t.Errorf("it is %q", got)
			}
		})
	}
}

// All node groups are included, planned or not.
func TestProviderRequestsOnNodeGroupsAreObserved(t *testing.T) {
	cu := planned("v1.33.9")
	cu.Spec.Owners = cu.Spec.Owners[:1]
	cu.Spec.Upgrade.Order = fleetv1.OrderControlPlaneOnly
	cu.Status.Owners = []fleetv1.OwnerProgress{{Kind: "CK8sControlPlane", Name: "cp", PreviousRelease: target}}
	w := stateWith(
		healthy("cp-1", "", "v1.33.9", release(target)), healthy("md-1", "md", "v1.33.4", release("channel=1.31/stable")),
		healthy("md-2", "md", "v1.33.4", nil),
	)
	w.Groups[1].Annotations = map[string]string{
		protocol.Provider.Release: "channel=1.31/stable", protocol.Provider.Status: "done", protocol.Provider.To: "",
	}
	want := []cluster.ProviderOrders{
		{Group: "CK8sControlPlane/cp", Previous: target, CanReturn: true},
		{Group: "MachineDeployment/md", HasTo: true, Status: "done", Release: "channel=1.31/stable", Stale: true},
	}
	s := observe(cu, reachable, w, ours)
	if diff := cmp.Diff(want, s.Observation.ProviderOrders); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for _, orders := range want {
		if _, found := s.State.Group(orders.Group); !found {
			t.Errorf("%s cannot be written to", orders.Group)
		}
	}
}

func TestMissingAgentIsReported(t *testing.T) {
	for name, c := range map[string]struct {
		engine fleetv1.Engine
		status *fleetv1.EngineStatus
		want   bool
	}{
		"the agent is running":       {fleetv1.EngineAgent, &fleetv1.EngineStatus{AgentPresent: true}, false},
		"the agent is not running":   {fleetv1.EngineAgent, &fleetv1.EngineStatus{}, true},
		"no engine status yet":       {fleetv1.EngineAgent, nil, true},
		"the engine runs in the hub": {fleetv1.EngineHub, &fleetv1.EngineStatus{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			mc := &fleetv1.ManagementCluster{}
			mc.Spec.Engine, mc.Status.Engine = c.engine, c.status
			if got := engineAbsent(mc); got != c.want {
				t.Errorf("absent: %t", got)
			}
		})
	}
}

func TestMissingProviderIsReported(t *testing.T) {
	alive := &fleetv1.EngineStatus{ProviderPresent: true}
	for name, c := range map[string]struct {
		refresh fleetv1.Refresh
		status  *fleetv1.EngineStatus
		want    bool
	}{
		"a provider is alive":    {fleetv1.RefreshProvider, alive, false},
		"a provider was alive":   {fleetv1.RefreshProvider, &fleetv1.EngineStatus{}, true},
		"no engine status yet":   {fleetv1.RefreshProvider, nil, true},
		"k8sd needs no provider": {fleetv1.RefreshK8sd, &fleetv1.EngineStatus{}, false},
	} {
		t.Run(name, func(t *testing.T) {
			mc := &fleetv1.ManagementCluster{}
			mc.Spec.Refresh, mc.Status.Engine = c.refresh, c.status
			if got := providerAbsent(mc); got != c.want {
				t.Errorf("absent: %t", got)
			}
		})
	}
}
