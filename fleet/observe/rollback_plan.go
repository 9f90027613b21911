// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"fmt"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/release"
)

// UndoneUpgrade returns the upgrade that the Rollout rolls back, or nil.
func (h Hub) UndoneUpgrade() *fleetv1.ClusterUpgrade {
	if !h.Rollout.IsRollback() {
		return nil
	}
	return ByName(h.Upgrades)[h.Rollout.Spec.Rollback.Upgrade]
}

// RollbackIsObsolete reports whether a retry, a later upgrade or another client has taken over the cluster of a rollback. A correction
// that is only planned has not, since its turn may be days away.
func (h Hub) RollbackIsObsolete() bool {
	if !h.Rollout.IsRollback() {
		return false
	}
	state, r := h.release(h.inventory())
	return state.RollbackIsObsolete(r)
}

// adaptToRollback removes the gates that protect clusters from an untested image, and ends a rollback that has nothing left to do.
func (b *builder) adaptToRollback(f *policy.Fleet, state *release.State, r *release.Record) {
	f.Trials = policy.Trials{}
	f.Superseded = state.RollbackIsObsolete(r)
	f.Cancelled = f.Cancelled || state.RollbackIsCancelled(r)
	for i := range f.Waves {
		f.Waves[i].Soak = 0
	}
	if why := state.WhyRollbackEnds(r); why != "" && !f.Cancelled && f.Stopped != policy.PhaseSuperseded {
		f.Stopped = policy.PhaseSuperseded
		f.StoppedReason = policy.ReasonSuperseded
		f.StoppedMessage = why
	}
	b.limitRepairs(f)
}

// limitRepairs lets the rollbacks of clusters that had succeeded share the concurrency of their wave: an image may have reached all of
// them before it broke one. Failed upgrades are already that few.
func (b *builder) limitRepairs(f *policy.Fleet) {
	undone, rollouts := b.hub.UndoneUpgrade(), ByName(b.hub.Rollouts)
	if undone == nil || undone.Status.Phase != fleetv1.UpgradeSucceeded || rollouts[undone.Spec.Rollout.Name] == nil {
		return
	}
	for _, cu := range b.elsewhere {
		if ro := rollouts[cu.Spec.Rollout.Name]; ro != nil && ro.IsRollback() && ro.Spec.Policy == b.hub.Rollout.Spec.Policy {
			f.OtherActive++
		}
	}
	waves := rollouts[undone.Spec.Rollout.Name].Status.Waves
	if own := slices.IndexFunc(waves, func(w fleetv1.WaveStatus) bool { return w.Name == undone.Spec.Wave }); own >= 0 {
		for i := range f.Waves {
			f.Waves[i].MaxConcurrency = int(waves[own].MaxConcurrency)
		}
	}
}

// rollbackInput returns the planner's input for a rollback.
func (h Hub) rollbackInput(inv Inventory) (plan.Input, error) {
	in, err := PlanInput(&h.Policy.Spec, h.Rollout.Spec.Target, inv)
	in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return c.Path != h.Rollout.Spec.Rollback.Cluster })
	for i := range in.Candidates {
		in.Candidates[i].AtTarget = false // The inventory does not show all values in Git.
	}
	in.NoCanaries = true
	in.Waves = []plan.WaveSpec{{Name: fleetv1.WaveRollback, Rest: true, MaxConcurrency: plan.Amount{Value: 1}}}
	return in, err
}

// planRollback gives the upgrade of a rollback the approvals and checks of the wave in which its cluster has failed.
func (h Hub) planRollback(cu *fleetv1.ClusterUpgrade) {
	undone := h.UndoneUpgrade()
	if undone == nil {
		return
	}
	rollback := h.Rollout.Spec.Rollback
	cu.Spec.Artifact += " with " + rollback.To
	cu.Spec.PolicyWave = cmp.Or(undone.Spec.PolicyWave, undone.Spec.Wave)
	cu.Spec.Repair = true
	cu.Spec.Failures = 0
	if cu.Spec.Repository != nil {
		cu.Spec.Repository.Restore = rollback.Markers
		cu.Spec.ClusterAPI.Values = undone.Spec.ClusterAPI.Values
	}
}

// rollbackPrefix starts the names of recorded rollbacks.
const rollbackPrefix = "recovery-rollback-"

// recordRollbacks records the start of a rollback in its own Rollout, and its success in the one that has failed.
func (h Hub) recordRollbacks(record func(name string, verb fleetv1.Verb, reason, message string)) {
	for _, ro := range h.Rollouts {
		switch r := ro.Spec.Rollback; {
		case r == nil:
		case ro.UID == h.Rollout.UID:
			record(rollbackPrefix+ro.Name, fleetv1.VerbRestart, r.Reason, fmt.Sprintf("rollout %s returns it to %s", ro.Name, r.To))
		case r.Rollout == h.Rollout.Name && h.hasRestored(ro):
			record(rollbackPrefix+ro.Name, fleetv1.VerbRestart, "a bad image was rolled back", fmt.Sprintf("%s runs %s again (rollout %s)", r.Cluster, r.To, ro.Name))
		}
	}
}

func (h Hub) hasRestored(rollback *fleetv1.Rollout) bool {
	h.Rollout = rollback
	own := OwnUpgrades(h)
	return len(own) == 1 && own[0].Status.Phase == fleetv1.UpgradeSucceeded
}
