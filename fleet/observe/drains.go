// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// IsDrained reports whether one of the policies of a namespace selects a cluster and has upgrade.drain.
func IsDrained(wc *fleetv1.WorkloadCluster, mc *fleetv1.ManagementCluster, policies []*fleetv1.RolloutPolicy) bool {
	return slices.ContainsFunc(policies, func(p *fleetv1.RolloutPolicy) bool {
		if p.Spec.Settings().Drain == nil {
			return false
		}
		m, err := newMatcher(&p.Spec, policies)
		return err == nil && m.selects(wc, mc)
	})
}
