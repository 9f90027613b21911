// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package member_test

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/types"

	engine "github.com/windlass-dev/windlass/engine/member"
	"github.com/windlass-dev/windlass/fleet/member"
)

// A look of the hub or of its engine at a cluster costs the same, however many others are in its namespace.
func TestTheCostOfALookDoesNotGrowWithTheNamespace(t *testing.T) {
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
	if few, many := cost(2), cost(400); many > 3*few { // watches that have just begun allocate, too
		t.Errorf("%.0f allocations among 2 clusters, %.0f among 400", few, many)
	}
}
