// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"cmp"
	"slices"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/history"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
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
	undone := h.UndoneUpgrade()
	if undone == nil {
		return h.Rollout.IsRollback()
	}
	changes := changesOf(undone.Spec.WorkloadCluster, h.Upgrades)
	wc := ByName(h.WorkloadClusters)[undone.Spec.WorkloadCluster.Name]
	switch {
	case wc == nil, len(changes) == 0, undone.Spec.Retries != h.Rollout.Spec.Rollback.Retries:
		return true
	case changes[0] != undone:
		return changes[0].Spec.Rollout.UID != h.Rollout.UID
	case h.Rollout.Status.StartedAt != nil:
		return false
	}
	_, remains := previousImages(Series{Policy: h.Policy, Rollouts: h.Rollouts}.sinceWorkingImage(changes), wc)
	return !remains
}

// adaptToRollback removes the gates that protect clusters from an untested image. Cancelling the failed Rollout stops its rollbacks too.
func (h Hub) adaptToRollback(f *policy.Fleet) {
	if !h.Rollout.IsRollback() {
		return
	}
	f.Trials = policy.Trials{}
	f.Superseded = h.RollbackIsObsolete()
	f.Cancelled = f.Cancelled || wasCancelled(ByName(h.Rollouts)[h.Rollout.Spec.Rollback.Rollout])
	for i := range f.Waves {
		f.Waves[i].Soak = 0
	}
}

// rollbackChecks omits the checks before an upgrade, which a broken cluster would fail, and those that clean up after them.
func rollbackChecks(rules []fleetv1.PolicyCheck) []fleetv1.PolicyCheck {
	return slices.DeleteFunc(slices.Clone(rules), func(r fleetv1.PolicyCheck) bool { return !history.AfterUpgrade(r.At) })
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

// omitRolledBack keeps an artifact from a cluster in which it was rolled back, even if it works elsewhere. A restart tries it again.
func (h Hub) omitRolledBack(in *plan.Input, inv Inventory) {
	spec := &h.Rollout.Spec
	if !isAutomatic(spec) {
		return
	}
	name := artifactNamer(spec.Target)
	for _, cu := range h.Upgrades {
		if cu.Spec.RolledBackBy == "" {
			continue
		}
		i := slices.IndexFunc(in.Candidates, func(c plan.Candidate) bool { return c.ID == cu.Spec.WorkloadCluster.Name && !c.AtTarget })
		if i >= 0 && name(ByName(inv.Clusters)[in.Candidates[i].ID], cu.Spec.Repository != nil) == cu.Spec.Artifact {
			in.Candidates[i].Refusal = refusal(policy.ReasonFailedBefore,
				"%s was rolled back in it; publish another image, or restart the rollout to try it again", cu.Spec.Artifact)
		}
	}
}
