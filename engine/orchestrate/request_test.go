// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package orchestrate_test

import (
	"testing"

	"github.com/windlass-dev/windlass/engine/protocol"
)

// mayRefresh marks a machine whose upgrade was abandoned while the providers may still refresh it.
func (w *fixture) mayRefresh(name string) {
	w.t.Helper()
	w.annotate(name, map[string]string{
		protocol.RequestKey: protocol.Request{Target: target}.Format(), providerKeys.ChangeID: "7", providerKeys.Status: "in-progress",
	})
}

func TestAMachineThatMayStillBeRefreshingGoesFirst(t *testing.T) {
	for _, owner := range []string{"cp", "a"} {
		t.Run(owner, func(t *testing.T) {
			w := newFixture(t, 3, 3)
			w.mayRefresh(owner + "-2")
			w.grant(owner)
			w.settle(owner)
			same(t, "marked", []string{owner + "-2"}, w.marked())
		})
	}
}

func TestNoControlPlaneMachineStartsWhileAnotherMayBeRefreshing(t *testing.T) {
	w := newFixture(t, 3, 0)
	w.mayRefresh("cp-2")
	w.setKubeletVersion("cp-2", "v1.35.0") // it cannot go back to the target
	w.grant("cp")
	w.settle("cp")
	same(t, "marked", []string(nil), w.marked())
}
