// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/windlass-dev/windlass/engine/protocol"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A failed cluster may still be upgraded manually, so it is watched until it is retried or skipped.
func TestAClusterThatFailedIsStillWatched(t *testing.T) {
	for name, c := range map[string]struct {
		phase         fleetv1.UpgradePhase
		settled, skip bool
		retries       int32
		want          bool
	}{
		"in progress":      {phase: fleetv1.UpgradeProgressing},
		"deferred":         {phase: fleetv1.UpgradeDeferred, settled: true},
		"being cleaned up": {phase: fleetv1.UpgradeSucceeded},
		"succeeded":        {phase: fleetv1.UpgradeSucceeded, settled: true, want: true},
		"failed":           {phase: fleetv1.UpgradeFailed, settled: true},
		"failed, skipped":  {phase: fleetv1.UpgradeFailed, settled: true, skip: true, want: true},
		"failed, retried":  {phase: fleetv1.UpgradeFailed, settled: true, retries: 1, want: true},
	} {
		t.Run(name, func(t *testing.T) {
			cu := &fleetv1.ClusterUpgrade{}
			cu.Status.Phase, cu.Status.Settled = c.phase, c.settled
			cu.Spec.Skip, cu.Spec.Retries = c.skip, c.retries
			if got := isTerminal(cu); got != c.want {
				t.Errorf("over: %t", got)
			}
		})
	}
}

func TestEngineWaitReasonsArePropagated(t *testing.T) {
	for name, c := range map[string]struct {
		text string
		want [2]string
	}{
		"nothing": {},
		"a wait": {
			protocol.Waiting{Reason: "RolloutRunning", Message: "pool md is replacing its machines"}.Format(),
			[2]string{"RolloutRunning: pool md is replacing its machines", ""},
		},
		"a wait without a message": {protocol.Waiting{Reason: "NotReady"}.Format(), [2]string{"NotReady", ""}},
		"a plan that the engine cannot read": {
			protocol.Waiting{Reason: protocol.WaitingInvalid, Message: "annotation windlass.dev/plan: unknown field"}.Format(),
			[2]string{"", "annotation windlass.dev/plan: unknown field"},
		},
		"invalid JSON": {"{", [2]string{}},
	} {
		t.Run(name, func(t *testing.T) {
			w := stateWith()
			w.Groups[0].Annotations = by("hub-1/cu-1", map[string]string{protocol.WaitingKey: c.text})
			o := observe(planned("v1.33.9"), reachable, w, ours).Observation.Groups[0]
			if diff := cmp.Diff(c.want, [2]string{o.EngineWaits, o.EngineError}); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
