// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package virtual

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// withDefaults returns a copy of a policy with the defaults that the manual promises. It calls none of the product's functions, so a
// default that the hub loses is a violation.
func (h *history) withDefaults(written *fleetv1.RolloutPolicy) *fleetv1.RolloutPolicy {
	p := written.DeepCopy()
	s := &p.Spec
	s.Recovery = cmp.Or(s.Recovery, fleetv1.RecoveryAutomatic)
	if s.Recovery == fleetv1.RecoveryAutomatic {
		s.Rollback = cmp.Or(s.Rollback, fleetv1.RollbackPatches)
	}
	soak := 30 * time.Minute
	if s.Target.Follow != nil {
		soak = 4 * time.Hour
	}
	s.Canaries.SoakDuration = cmp.Or(s.Canaries.SoakDuration, &metav1.Duration{Duration: soak})
	if len(s.Waves) == 0 {
		s.Waves = []fleetv1.Wave{{Name: "rest", Rest: new(true), MaxConcurrency: new(intstr.FromString("10%")), MinConcurrency: 2}}
	}
	keepsMinor := s.Target.MinorUpgrade != fleetv1.MinorUpgradeAllow
	if s.Target.Follow != nil && (keepsMinor || len(s.PatchedBy) > 0) {
		s.CatchUp = cmp.Or(s.CatchUp, &fleetv1.CatchUp{})
		s.CatchUp.Behind = cmp.Or(s.CatchUp.Behind, fleetv1.BehindUpgrade)
	}
	if s.CheckWorkloads == nil || *s.CheckWorkloads {
		s.Checks = append(s.Checks, h.defaultChecks(s)...)
	}
	return p
}

// defaultChecks returns the default check at the points at which a policy has no Check with builtin Workloads.
func (h *history) defaultChecks(s *fleetv1.RolloutPolicySpec) []fleetv1.PolicyCheck {
	name := "workloads"
	if slices.ContainsFunc(s.Checks, func(c fleetv1.PolicyCheck) bool { return c.Name == name }) {
		name = "default-workloads"
	}
	all := []fleetv1.PolicyCheck{{Name: name, At: fleetv1.AfterCluster}}
	if s.Canaries.None == nil {
		all = append(all, fleetv1.PolicyCheck{Name: name, At: fleetv1.Soak, Waves: []string{canaryWave}})
	}
	return slices.DeleteFunc(all, func(c fleetv1.PolicyCheck) bool {
		return slices.ContainsFunc(s.Checks, func(own fleetv1.PolicyCheck) bool {
			check, found := h.env.objects.get(key{hubServer, "Check", Namespace, own.Name}).(*fleetv1.Check)
			return found && check.Spec.Builtin == fleetv1.BuiltinWorkloads && own.RunsAt(c.At)
		})
	})
}
