// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// waves returns the planned waves with the current limits of the policy, and the catch-up wave once the plan is
// committed. The totals are those of the committed plan. A wave that was removed from the policy keeps its stored
// limits.
func (b *builder) waves() []policy.Wave {
	var list []policy.Wave
	covered, _ := plan.ParseSettings(b.hub.Rollout.Status.Settings) // Invalid settings are treated as empty.
	for i := range b.hub.Rollout.Status.Waves {
		w := &b.hub.Rollout.Status.Waves[i]
		if w.Name == fleetv1.WaveCatchUp {
			continue
		}
		list = append(list, b.wave(w, covered))
	}
	b.setMinApprovals(list)
	if oneWave := b.hub.Rollout.Spec.Behind || b.hub.Rollout.IsRollback(); oneWave && len(list) > 0 && b.hub.Policy != nil {
		b.addGatesOfPolicyWaves(&list[0])
	}
	for i := range list {
		if kept := keptApprovals(&b.hub.Rollout.Status, covered, list[i].Name); kept > list[i].Approvals {
			list[i].Approvals = kept
			list[i].ApprovalsLowered = true
		}
	}
	if b.hub.Rollout.Status.Plan != nil {
		list = append(list, b.catchUp(list))
	}
	return list
}

func (b *builder) wave(s *fleetv1.WaveStatus, covered plan.Settings) policy.Wave {
	w := storedWave(s)
	for _, c := range covered.Waves {
		if c.Name == s.Name {
			w.Soak, w.Approvals = c.Soak, max(w.Approvals, c.Approvals)
			w.Deadline, w.DeadlineContinue = c.Deadline, c.DeadlineContinue
		}
	}
	if b.hub.Policy == nil {
		return w
	}
	spec := &b.hub.Policy.Spec
	if s.Canary {
		if c := &spec.Canaries; !value(c.None) {
			setWaveLimits(&w, spec.CanarySoak(b.hub.Rollout), c.Deadline, c.Approval)
		}
		b.addLimitsOfOwnWaves(&w)
		b.addApprovalsOfMovedCanaries(&w)
		return w
	}
	for _, p := range spec.WavesOrDefault() {
		if p.Name == s.Name {
			setWaveLimits(&w, value(p.SoakDuration).Duration, p.Deadline, p.Approval)
			w.DeadlineContinue = p.OnDeadline == fleetv1.OnDeadlineContinue
			if a, err := concurrencyOf(&p); err == nil { // Otherwise the stored limit applies.
				w.MaxConcurrency = a.AtLeastOne(w.Planned)
			}
			if a, err := amount(p.MaxFailures, plan.Amount{}); err == nil {
				w.MaxFailures = a.Of(w.Planned)
			}
		}
	}
	return w
}

// addGatesOfPolicyWaves gives the only wave of a rollout for clusters that are behind the approvals and the soak of their own waves.
func (b *builder) addGatesOfPolicyWaves(w *policy.Wave) {
	spec := &b.hub.Policy.Spec
	canaries := fleetv1.Wave{Name: fleetv1.WaveCanaries, Approval: spec.Canaries.Approval, SoakDuration: &metav1.Duration{Duration: spec.CanarySoak(b.hub.Rollout)}}
	for _, own := range append([]fleetv1.Wave{canaries}, spec.Waves...) {
		if slices.ContainsFunc(b.ownUpgrades, func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.PolicyWave == own.Name }) {
			w.Approvals = max(w.Approvals, int(value(own.Approval).Count))
			w.Soak = max(w.Soak, value(own.SoakDuration).Duration)
		}
	}
}

// addApprovalsOfMovedCanaries gives the wave of the canaries the approvals of a cluster that has joined it from a later wave.
func (b *builder) addApprovalsOfMovedCanaries(w *policy.Wave) {
	for _, own := range b.hub.Policy.Spec.Waves {
		hasMoved := func(cu *fleetv1.ClusterUpgrade) bool { return cu.Spec.Canary && cu.Spec.PolicyWave == own.Name }
		if slices.ContainsFunc(b.ownUpgrades, hasMoved) {
			w.Approvals = max(w.Approvals, int(value(own.Approval).Count))
		}
	}
}

// setMinApprovals sets the minimum approvals of each wave to the highest minApprovals of its management clusters.
func (b *builder) setMinApprovals(waves []policy.Wave) {
	for _, cu := range b.ownUpgrades {
		mc := b.hub.Members[cu.Spec.ManagementCluster]
		i := slices.IndexFunc(waves, func(w policy.Wave) bool { return w.Name == cu.Spec.Wave })
		if mc != nil && i >= 0 && int(mc.Spec.MinApprovals) > waves[i].MinApprovals {
			waves[i].MinApprovals, waves[i].MinApprovalsOf = int(mc.Spec.MinApprovals), mc.Name
		}
	}
}

// storedWave converts the status of a wave.
func storedWave(s *fleetv1.WaveStatus) policy.Wave {
	w := policy.Wave{
		Name: s.Name, Canary: s.Canary, Planned: int(s.Planned), MaxConcurrency: int(s.MaxConcurrency),
		MaxFailures: int(s.MaxFailures), StartedAt: fleetv1.Instant(s.StartedAt), ClosedAt: fleetv1.Instant(s.ClosedAt),
		Promoted: s.PromotedAt != nil,
	}
	if s.Soak != nil {
		w.SoakClock = clockOf(s.Soak.ElapsedSeconds, s.Soak.Since)
	}
	if s.Deadline != nil {
		w.DeadlineClock = clockOf(s.Deadline.ElapsedSeconds, s.Deadline.Since)
	}
	if s.Approvals != nil {
		w.Approvals = int(s.Approvals.Needed)
	}
	return w
}

func clockOf(seconds int64, since *metav1.Time) policy.Clock {
	return policy.Clock{Elapsed: time.Duration(seconds) * time.Second, Since: fleetv1.Instant(since)}
}

// setWaveLimits sets the limits that canaries and waves have in common.
func setWaveLimits(w *policy.Wave, soak time.Duration, deadline *metav1.Duration, gate *fleetv1.ApprovalGate) {
	w.Soak, w.Deadline, w.Approvals = soak, value(deadline).Duration, int(value(gate).Count)
}

// catchUp returns the catch-up wave, with the limits of the last planned wave.
func (b *builder) catchUp(waves []policy.Wave) policy.Wave {
	w := policy.Wave{Name: fleetv1.WaveCatchUp}
	for i := range b.hub.Rollout.Status.Waves {
		if s := &b.hub.Rollout.Status.Waves[i]; s.Name == fleetv1.WaveCatchUp {
			w = storedWave(s)
		}
	}
	w.CatchUp, w.Planned, w.Approvals, w.MaxConcurrency, w.MaxFailures = true, 0, 0, 1, 0
	if len(waves) > 0 {
		last := waves[len(waves)-1]
		w.MaxConcurrency, w.MaxFailures = last.MaxConcurrency, last.MaxFailures
	}
	return w
}

// trials returns the gates of the canaries. Without a wave for them, they come from the policy.
func (b *builder) trials(waves []policy.Wave) policy.Trials {
	if i := slices.IndexFunc(waves, func(w policy.Wave) bool { return w.Name == fleetv1.WaveCanaries }); i >= 0 {
		return policy.Trials{Enabled: true, Soak: waves[i].Soak, Approvals: waves[i].Approvals}
	}
	if b.hub.Policy == nil {
		return policy.Trials{}
	}
	covered, _ := plan.ParseSettings(b.hub.Rollout.Status.Settings) // Invalid settings are treated as empty.
	kept := keptApprovals(&b.hub.Rollout.Status, covered, fleetv1.WaveCanaries)
	spec := &b.hub.Policy.Spec
	if value(spec.Canaries.None) && kept == 0 {
		return policy.Trials{}
	}
	return policy.Trials{Enabled: true, Soak: spec.CanarySoak(b.hub.Rollout), Approvals: max(kept, int(value(spec.Canaries.Approval).Count))}
}

// addLimitsOfOwnWaves keeps the gates of a plan in which an earlier release has moved clusters to the front: into the wave
// "recovery", or as a stand-in for the canaries. The plan does not record their own waves, so the strictest applies.
func (b *builder) addLimitsOfOwnWaves(w *policy.Wave) {
	recovers := w.Name != fleetv1.WaveCanaries
	if !recovers && value(b.hub.Rollout.Status.Plan).StandIn == "" {
		return
	}
	for _, own := range b.hub.Policy.Spec.Waves {
		if w.Approvals = max(w.Approvals, int(value(own.Approval).Count)); recovers {
			w.Soak = max(w.Soak, value(own.SoakDuration).Duration)
		}
	}
}
