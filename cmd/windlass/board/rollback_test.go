// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package board

import (
	"testing"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
	"github.com/windlass-dev/windlass/test/snapshot"
	"github.com/windlass-dev/windlass/test/virtual"
)

func TestThePagesFollowTheRollbackOfAPool(t *testing.T) {
	e := virtual.NewFleet(t, noon.Add(-5*time.Hour), "mgmt-a", virtual.ManagementCluster{RollbackPatches: true},
		virtual.Cluster{Name: "eu-1", Version: "v1.33.4", Kind: virtual.Kubeadm, ControlPlane: 1, Pools: []int{1}})
	e.CreateFromYAML(&fleetv1.RolloutPolicy{}, `{metadata: {name: prod}, spec: {target: {version: v1.33.9, clusterAPI: {}},
		clusters: {all: true}, canaries: {none: true}, waves: [{name: rest, rest: true}], anyTime: true}}`)
	b, _ := newTest(t, snapshot.Hub{Namespace: virtual.Namespace})
	runAnHour := func() {
		e.Run(time.Hour)
		s, err := hubstate.Read(t.Context(), e.Operator(), hubstate.Scope{Namespace: virtual.Namespace, With: hubstate.Rollouts})
		if err != nil {
			t.Fatal(err)
		}
		b.show(newHubView(s, e.Operator(), e.Clock.Now()))
	}
	page := clusterPath("eu-1")

	runAnHour()
	links := visit(t, b, page).attributes(".heading a", "href")
	if len(links) != 1 || links[0] != actLink([]string{"rollback", "mgmt-a/shop/eu-1", "-n", virtual.Namespace}) {
		t.Fatalf("the buttons are %q, want that of the rollback", links)
	}
	wantTexts(t, b, [2]string{links[0], "Roll back the cluster"})

	upgrade := virtual.List[*fleetv1.Rollout](e)[0].Name
	e.CreateFromYAML(&fleetv1.RolloutAction{}, "{metadata: {name: back}, spec: {verb: Rollback, clusters: [mgmt-a/shop/eu-1], reason: volumes, "+
		"rollout: "+upgrade+", by: "+e.User+"}}")
	runAnHour()
	const repair = "rollback to v1.33.4 in eu-1-md"
	rollback := virtual.List[*fleetv1.ClusterUpgrade](e)[0].Spec.RolledBackBy + virtual.List[*fleetv1.ClusterUpgrade](e)[1].Spec.RolledBackBy
	wantTexts(t, b, [][2]string{
		{page, "Rollout " + rollback + ": " + repair},
		{page, rollback + " v1.33.9 " + repair + " Succeeded"},
		{page, "Rollback by " + e.User},
		{"/", "prod " + repair},
		{"/clusters", "Rolled back to v1.33.4 in eu-1-md"},
		{"/rollouts", rollback + " prod " + repair},
		{rolloutLink(virtual.Namespace, rollback), "Target " + repair + " after " + upgrade + ", requested by " + e.User},
		{"/clusters?rollout=" + virtual.Namespace + "/" + upgrade, "Rolled back to v1.33.4 in eu-1-md"},
	}...)
	if links := visit(t, b, page).attributes(".heading a", "href"); len(links) > 0 {
		t.Errorf("the buttons are %q, want none after the rollback", links)
	}
}
