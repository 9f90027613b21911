// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/event"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

func TestOnlyRolloutChangesShownOnThePolicyEnqueueIt(t *testing.T) {
	type status = fleetv1.RolloutStatus
	plan, waiting := &fleetv1.RolloutPlan{Total: 3}, &fleetv1.Waiting{Message: "for something"}
	for name, c := range map[string]struct {
		before, after status
		wakes         bool
	}{
		"why it has no plan":   {status{}, status{Waiting: waiting}, true},
		"its plan":             {status{}, status{Plan: plan}, true},
		"why it waits then":    {status{Plan: plan}, status{Plan: plan, Waiting: waiting}, false},
		"that it is cancelled": {status{Plan: plan}, status{Plan: plan, Phase: fleetv1.RolloutCancelled}, true},
	} {
		e := event.UpdateEvent{ObjectOld: &fleetv1.Rollout{Status: c.before}, ObjectNew: &fleetv1.Rollout{Status: c.after}}
		if got := shownOnPolicy().Update(e); got != c.wakes {
			t.Errorf("%s: wakes it: %t", name, got)
		}
	}
}
