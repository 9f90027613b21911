// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"testing"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

func TestAnExpiringKubeconfigAndAFaultOfItsClusterAreBothReported(t *testing.T) {
	causeOf := func(reason string) cause {
		return causesOf(advice.Item{Kind: clusterKind, Namespace: "fleet", Name: "a/shop/eu-1", Reason: reason})[0]
	}
	for first, second := range map[string]string{fleetv1.ExpiresSoonReason: "ClusterBroken", "ClusterBroken": fleetv1.NotRenewableReason} {
		reported := reportedCauses{}
		reported.keep(causeOf(first), noon)
		if reported.has(causeOf(second)) {
			t.Errorf("%s hides %s", first, second)
		}
	}
}
