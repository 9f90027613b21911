// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package lenient turns off the safe defaults of a policy, for tests that are about something else. A test of limits, for example, is
// shorter and clearer without a soak, a check and an automatic retry. The years, the random fleets and the scenarios of the guarantees
// do not use it.
//
// Add a new default here, and to the judge's copy in test/virtual/guarantee_defaults.go.
package lenient

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Policy is Spec for a whole policy, which it returns.
func Policy(p *fleetv1.RolloutPolicy) *fleetv1.RolloutPolicy {
	Spec(&p.Spec)
	return p
}

// Spec writes the most lenient value into each setting that a policy omits.
func Spec(s *fleetv1.RolloutPolicySpec) {
	s.Recovery = cmp.Or(s.Recovery, fleetv1.RecoveryManual)
	s.Rollback = cmp.Or(s.Rollback, fleetv1.RollbackNever)
	s.CheckWorkloads = cmp.Or(s.CheckWorkloads, new(false))
	s.Announce = cmp.Or(s.Announce, new(false))
	if s.Canaries.None == nil {
		s.Canaries.SoakDuration = cmp.Or(s.Canaries.SoakDuration, &metav1.Duration{})
	}
	if f := s.Target.Follow; f != nil {
		f.MinAge = cmp.Or(f.MinAge, &metav1.Duration{})
		f.Revisions = cmp.Or(f.Revisions, new(false))
		s.CatchUp = cmp.Or(s.CatchUp, &fleetv1.CatchUp{})
		s.CatchUp.Behind = cmp.Or(s.CatchUp.Behind, fleetv1.BehindReport)
	}
	s.Upgrade = cmp.Or(s.Upgrade, &fleetv1.PolicyUpgrade{})
	s.Upgrade.FinishInWindow = cmp.Or(s.Upgrade.FinishInWindow, new(false))
	if s.Target.ClusterAPI != nil {
		s.Upgrade.ImageCheck = cmp.Or(s.Upgrade.ImageCheck, fleetv1.ImageCheckWarn)
		s.Clusters.ContinuouslyApplied = cmp.Or(s.Clusters.ContinuouslyApplied, fleetv1.ContinuouslyAppliedInclude)
	}
}
