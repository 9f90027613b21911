// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/policy"
)

func TestHoldReasonIsPropagated(t *testing.T) {
	until := time.Date(2026, 12, 5, 2, 0, 0, 0, time.UTC)
	cu := &fleetv1.ClusterUpgrade{}
	cu.Spec.Intent = fleetv1.IntentHold
	for name, c := range map[string]struct {
		told *fleetv1.Waiting
		want policy.Waiting
	}{
		"no reason is given": {nil, policy.Waiting{}},
		"until an instant": {
			&fleetv1.Waiting{Reason: "WindowClosed", Message: "closed", Until: new(metav1.NewTime(until))},
			policy.Waiting{Reason: "WindowClosed", Message: "closed", Until: until},
		},
		"until a user acts": {
			&fleetv1.Waiting{Reason: "Frozen", Message: "of alice"}, policy.Waiting{Reason: "Frozen", Message: "of alice"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			cu.Spec.Hold = c.told
			seen := observe(cu, Reach{}, workload.ClusterState{}, drive.Member{}).Observation.Hold
			if diff := cmp.Diff(c.want, seen); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

// The ten minutes until a blocked cluster is deferred start when its wave opens, which only a Rollout event
// signals (invariant "Fixed membership").
func TestBlockedUpgradeIsReconciledWhenItsWaveOpens(t *testing.T) {
	for reason, want := range map[string]string{
		policy.ReasonClusterUnhealthy: "k8s", policy.ReasonAccessReadOnly: "k8s", policy.ReasonDeferredByOwner: "k8s",
		policy.ReasonWaiting: "", policy.ReasonProven: "",
	} {
		cu := &fleetv1.ClusterUpgrade{}
		cu.Spec.Rollout.Name, cu.Status.Reason = "k8s", reason
		if got := rolloutToWatch(cu); got != want {
			t.Errorf("%s: watches %q, want %q", reason, got, want)
		}
	}
}
