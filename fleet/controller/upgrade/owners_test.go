// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/runtime/schema"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

func TestPoolsThatJoinedAfterPlanningAreUpgradedToo(t *testing.T) {
	const target, version = "channel=1.33-classic/stable", "v1.33.9"
	group := func(kind, name string, role fleetv1.OwnerRole) fleetv1.UpgradeOwner {
		return fleetv1.UpgradeOwner{Kind: kind, Name: name, Role: role, Target: target, Version: version}
	}
	cp := group("CK8sControlPlane", "cp", fleetv1.RoleControlPlane)
	old := group("MachineDeployment", "old", fleetv1.RoleWorkers)
	late := group("MachineDeployment", "late", fleetv1.RoleWorkers)
	var w workload.ClusterState
	for _, name := range []string{"late", "old"} {
		w.Groups = append(w.Groups, workload.NodeGroup{
			Name: name, GVK: schema.GroupVersionKind{Kind: "MachineDeployment"},
		})
	}
	for name, test := range map[string]struct {
		order         fleetv1.Order
		planned, want []fleetv1.UpgradeOwner
	}{
		"control plane first": {
			fleetv1.OrderControlPlaneFirst, []fleetv1.UpgradeOwner{cp, old}, []fleetv1.UpgradeOwner{cp, old, late},
		},
		"workers only": {
			fleetv1.OrderWorkersOnly, []fleetv1.UpgradeOwner{old}, []fleetv1.UpgradeOwner{old, late},
		},
		"workers are skipped in a control-plane-only upgrade": {
			fleetv1.OrderControlPlaneOnly, []fleetv1.UpgradeOwner{cp}, []fleetv1.UpgradeOwner{cp},
		},
	} {
		t.Run(name, func(t *testing.T) {
			cu := &fleetv1.ClusterUpgrade{}
			cu.Spec.Owners, cu.Spec.Upgrade.Order = test.planned, test.order
			if diff := cmp.Diff(test.want, nodeGroups(cu, w)); diff != "" {
				t.Errorf("owners (-want +got):\n%s", diff)
			}
		})
	}
}
