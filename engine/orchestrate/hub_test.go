// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"testing"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// The plan determines whether the engine in the management cluster or the one in a hub upgrades a node group.
func TestEngineIgnoresTheNodeGroupsOfAnotherEngine(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.grant("cp")
	w.annotate("cp", map[string]string{protocol.PlanKey: `{"expectedVersion":"v1.34","hub":"hub-eu-1"}`})
	w.settle("cp") // as the engine in the management cluster
	same(t, "marked by the engine of the member", []string(nil), w.marked())

	w.hub = "hub-eu-1"
	w.settle("cp")
	same(t, "marked by the engine of the hub", []string{"cp-0"}, w.marked())

	w.annotate("cp", nil, keys.To, protocol.PlanKey, protocol.HolderKey) // withdrawn
	w.hub = ""
	w.settle("cp")
	same(t, "marked, as the hub left it", []string{"cp-0"}, w.marked())
	w.hub = "hub-eu-1"
	w.settle("cp")
	same(t, "marked once the hub has looked", []string(nil), w.marked())
}
