// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package properties_test

import (
	"encoding/json"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// This file draws the policies of a randomFleet. Each starts as the shortest one, with the required fields and a short timeout for its
// machines. A drawn value is written only if it differs from the default, so that each case tests the defaults that it has.

// longestSoak is the default soak of a policy that follows a catalog.
const longestSoak = 4 * time.Hour

// createPolicy creates the shortest policy for a target. In most fleets, it draws further settings.
func (f *randomFleet) createPolicy(name string, target fleetv1.Target, patchedBy ...string) {
	p := &fleetv1.RolloutPolicy{Name: name, Spec: fleetv1.RolloutPolicySpec{
		PatchedBy: patchedBy, Target: target, Clusters: fleetv1.ClusterSelection{All: new(true)},
		Canaries: fleetv1.Canaries{Names: []string{"mgmt/shop/" + canaryName}},
		Upgrade:  &fleetv1.PolicyUpgrade{Machine: &fleetv1.PolicyMachine{Timeout: &metav1.Duration{Duration: machineTimeout}}},
	}}
	f.selectTier(p)
	if !f.shortest {
		f.drawWaves(&p.Spec)
		f.drawRecovery(&p.Spec)
		f.drawAfterTimeout(p)
		f.drawLimits(&p.Spec)
		f.drawApprovals(&p.Spec)
		f.drawRelaxations(&p.Spec)
	}
	delete(f.stops.pausedAt, p.Name)
	f.stops.restrict(p)
	spec, _ := json.Marshal(p.Spec)
	f.note("policy %s: %s", p.Name, spec)
	f.Create(p)
}

// relaxes draws whether a policy writes the lenient value of a setting instead of omitting it.
func (f *randomFleet) relaxes(setting string) bool { return !f.oneIn(2, "default "+setting) }

func (f *randomFleet) drawWaves(p *fleetv1.RolloutPolicySpec) {
	soak := oneOf(f, "soak", nil, nil, &metav1.Duration{Duration: 20 * time.Minute})
	switch {
	case !f.oneIn(2, "canary"):
		p.Canaries = fleetv1.Canaries{None: new(true)}
	case soak != nil:
		p.Canaries.SoakDuration = soak
	case f.relaxes("soakDuration"):
		p.Canaries.SoakDuration = &metav1.Duration{}
	}
	// The default wave has no approval.
	if f.approvers.delay == 0 && f.oneIn(4, "default waves") {
		return
	}
	rest := fleetv1.Wave{Name: "rest", Rest: new(true), SoakDuration: soak}
	if n := oneOf(f, "maxFailures", 0, 1); n > 0 {
		rest.MaxFailures = new(intstr.FromInt(n))
	}
	if n := oneOf(f, "maxConcurrency", 1, 2, 3); n > 1 {
		rest.MaxConcurrency = new(intstr.FromInt(n))
	}
	p.Waves = []fleetv1.Wave{rest}
}

// drawRelaxations draws the remaining settings.
func (f *randomFleet) drawRelaxations(p *fleetv1.RolloutPolicySpec) {
	if priority := oneOf[int32](f, "priority", 0, 1, 2); priority > 0 {
		p.Priority = &priority
	}
	p.Checks = f.checks
	if f.relaxes("check") {
		p.CheckWorkloads = new(false)
	}
	p.CatchUp = &fleetv1.CatchUp{Until: &metav1.Duration{Duration: catchUp}}
	if f.relaxes("catchUp.behind") { // That is the default of a fixed target, but an event may change the target.
		p.CatchUp.Behind = fleetv1.BehindReport
	}
	if !f.settings.announce {
		p.Announce = new(false)
	}
	if !f.settings.finishInWindow {
		p.Upgrade.FinishInWindow = new(false)
	}
	if !f.replace {
		p.Upgrade.SingleControlPlane = fleetv1.SingleControlPlaneAllow
		p.Upgrade.NoDrain = f.relaxes("drain")
	} else if f.relaxes("imageCheck") {
		p.Upgrade.ImageCheck = fleetv1.ImageCheckWarn
	}
	if f.git && f.relaxes("continuouslyApplied") {
		p.Clusters.ContinuouslyApplied = fleetv1.ContinuouslyAppliedInclude
	}
}
