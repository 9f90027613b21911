// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy/release"
)

// MaxVersions returns follow.maxVersions of a policy, and of those among some policies that it names in patchedBy.
func MaxVersions(p *fleetv1.RolloutPolicy, policies []*fleetv1.RolloutPolicy) (limits release.MaxVersions) {
	for _, v := range value(p.Spec.Target.Follow).MaxVersions {
		limits = append(limits, release.MaxVersion{Version: v, Policy: p.Name})
	}
	for _, name := range p.Spec.PatchedBy {
		if patches := Named(policies, name); patches != nil {
			limits = append(limits, MaxVersions(patches, nil)...)
		}
	}
	return limits
}
