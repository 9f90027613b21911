// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

// windowEnds returns a function that computes spec.windowEnd of an upgrade. Only a method that continues without the
// hub needs it.
func windowEnds(f policy.Fleet, now time.Time) func(*fleetv1.ClusterUpgrade) *metav1.Time {
	if f.Method.Traits().NeedsPermission {
		return func(*fleetv1.ClusterUpgrade) *metav1.Time { return nil }
	}
	ends := policy.WindowEnds(f, now)
	return func(cu *fleetv1.ClusterUpgrade) *metav1.Time {
		end, found := ends[cu.Name]
		stored := cu.Spec.WindowEnd
		switch {
		case cu.Spec.Intent == fleetv1.IntentWait, cu.Status.Settled && cu.Status.EndedAt != nil:
			return stored // The upgrade is not in progress.
		case !found:
			return nil
		case end.Equal(now) && stored != nil && !stored.After(now):
			return stored // The window closed earlier.
		}
		return fleetv1.WholeSeconds(end)
	}
}
