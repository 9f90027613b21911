// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	engine "github.com/windlass-dev/windlass/engine/member"
	member "github.com/windlass-dev/windlass/fleet/remote/member"
)

// Reading a cluster costs the hub and its engine the same, however many other clusters are in its namespace.
func TestCostOfReadingAClusterDoesNotGrowWithTheNamespace(t *testing.T) {
	cost := func(clusters int) float64 {
		p, _ := started(t, member.Options{})
		s := serve(t, func(s *server) {
			s.machines = 5
			for i := range clusters {
				s.clusters = append(s.clusters, fmt.Sprint("eu-", i))
			}
		})
		if err := p.Connect(t.Context(), "fleet/a", to(s, "1")); err != nil {
			t.Fatal(err)
		}
		m, _ := p.Member("fleet/a")
		return testing.AllocsPerRun(20, func() {
			w, err := m.Read(t.Context(), types.NamespacedName{Namespace: "shop", Name: "eu-1"}, "")
			if err != nil || len(w.Machines) != 5 {
				t.Fatalf("%d machines, %v", len(w.Machines), err)
			}
			sets, err := engine.Member{Kinds: m.Kinds}.MachineSets(t.Context(), m.Cluster.GetCache(), "eu-1", w.Cluster.Key())
			if err != nil || len(sets) != 1 {
				t.Fatalf("%d MachineSets, %v", len(sets), err)
			}
		})
	}
	if few, many := cost(2), cost(400); many > 3*few { // Newly started watches allocate, too.
		t.Errorf("%.0f allocations among 2 clusters, %.0f among 400", few, many)
	}
}

// The cache finds the objects of a cluster through an index, but must still match the other labels.
func TestListMatchesEveryLabelOfTheSelector(t *testing.T) {
	p, _ := started(t, member.Options{})
	s := serve(t, func(s *server) { s.machines, s.clusters = 2, []string{"eu-1", "eu-2"} })
	if err := p.Connect(t.Context(), "fleet/a", to(s, "1")); err != nil {
		t.Fatal(err)
	}
	m, _ := p.Member("fleet/a")
	for _, test := range []struct {
		labels client.MatchingLabels
		want   int
	}{
		{client.MatchingLabels{}, 4},
		{client.MatchingLabels{capi.ClusterNameLabel: "eu-1"}, 2},
		{client.MatchingLabels{capi.DeploymentNameLabel: "eu-2"}, 2},
		{client.MatchingLabels{capi.ClusterNameLabel: "eu-1", capi.DeploymentNameLabel: "eu-1"}, 2},
		{client.MatchingLabels{capi.ClusterNameLabel: "eu-1", capi.DeploymentNameLabel: "eu-2"}, 0},
	} {
		list := capi.List(m.Kinds.Machine)
		err := m.Cluster.GetCache().List(t.Context(), list, client.InNamespace("shop"), test.labels)
		if err != nil || len(list.Items) != test.want {
			t.Errorf("%v: %d machines, want %d: %v", test.labels, len(list.Items), test.want, err)
		}
	}
}
