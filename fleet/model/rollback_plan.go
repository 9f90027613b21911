// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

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
	return ByName(h.ClusterUpgrades)[h.Rollout.Spec.Rollback.Upgrade]
}

// RollbackIsObsolete reports whether a retry, a later upgrade or another client has taken over the cluster of a rollback. An upgrade
// that is only planned has not, since its turn may be days away.
func (h Hub) RollbackIsObsolete() bool {
	if !h.Rollout.IsRollback() {
		return false
	}
	state, r := h.release()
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
	if b.hub.Rollout.Spec.Rollback.Correction { // It is untested, so one cluster at a time gets it.
		f.OtherActive += b.activeRollbacks(func(r *fleetv1.RolloutRollback) bool { return r.Correction })
		return
	}
	if undone == nil || undone.Status.Phase != fleetv1.UpgradeSucceeded || rollouts[undone.Spec.Rollout.Name] == nil {
		return
	}
	f.OtherActive += b.activeRollbacks(func(*fleetv1.RolloutRollback) bool { return true })
	waves := rollouts[undone.Spec.Rollout.Name].Status.Waves
	if own := slices.IndexFunc(waves, func(w fleetv1.WaveStatus) bool { return w.Name == undone.Spec.Wave }); own >= 0 {
		for i := range f.Waves {
			f.Waves[i].MaxConcurrency = int(waves[own].MaxConcurrency)
		}
	}
}

// activeRollbacks counts some of the policy's other rollbacks that are in progress.
func (b *builder) activeRollbacks(counts func(*fleetv1.RolloutRollback) bool) (active int) {
	rollouts := ByName(b.hub.Rollouts)
	for _, cu := range b.elsewhere {
		ro := rollouts[cu.Spec.Rollout.Name]
		if ro != nil && ro.IsRollback() && ro.Spec.Policy == b.hub.Rollout.Spec.Policy && counts(ro.Spec.Rollback) {
			active++
		}
	}
	return active
}

// rollbackInput returns the planner's input for a rollback.
func (h Hub) rollbackInput() (plan.Input, error) {
	in, err := PlanInput(&h.Policy.Spec, h.Rollout.Spec.Target, h.Snapshot)
	in.Candidates = slices.DeleteFunc(in.Candidates, func(c plan.Candidate) bool { return c.Path != h.Rollout.Spec.Rollback.Cluster })
	for i := range in.Candidates {
		c := &in.Candidates[i]
		c.AtTarget = false                               // The inventory does not show all values in Git.
		if len(h.Rollout.Spec.Rollback.NodeGroups) > 0 { // Each has its own version, which its upgrade checks.
			c.ControlPlaneVersions = []string{in.Target.Version}
			c.WorkerVersions = nil
		}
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
	cu.Spec.PolicyWave = cmp.Or(undone.Spec.PolicyWave, undone.Spec.Wave)
	cu.Spec.Repair = true
	cu.Spec.Failures = 0
	cu.Spec.Restores = !rollback.Correction
	switch {
	case rollback.Correction:
		return
	case len(rollback.NodeGroups) > 0:
		planNodeGroups(cu, rollback)
		return
	}
	cu.Spec.Artifact += " with " + rollback.To
	if cu.Spec.Repository != nil {
		cu.Spec.Repository.Restore = rollback.Markers
		cu.Spec.ClusterAPI.Values = undone.Spec.ClusterAPI.Values
	}
}

// planNodeGroups limits an upgrade to the node groups that return.
func planNodeGroups(cu *fleetv1.ClusterUpgrade, rollback *fleetv1.RolloutRollback) {
	all := cu.Spec.Owners
	cu.Spec.Artifact = rollback.To
	cu.Spec.Partial = true
	cu.Spec.Owners = nil
	for _, g := range rollback.NodeGroups {
		o := fleetv1.UpgradeOwner{Kind: g.Kind, Name: g.Name, Role: fleetv1.RoleWorkers} // The upgrade finds that it was deleted.
		if i := slices.IndexFunc(all, func(o fleetv1.UpgradeOwner) bool { return o.Kind == g.Kind && o.Name == g.Name }); i >= 0 {
			o = all[i]
		}
		o.Version = g.Version
		o.Target = Text(fleetv1.Target{Version: g.Version, ClusterAPI: cu.Spec.ClusterAPI})
		o.PreviousVersion = ""
		o.OwnerUndo = g.OwnerUndo
		cu.Spec.Owners = append(cu.Spec.Owners, o)
	}
}

// rollbackPrefix starts the names of recorded rollbacks.
const rollbackPrefix = "recovery-rollback-"

// recordRollbacks records the start of a rollback in its own Rollout, and its success in the one that has failed.
func (h Hub) recordRollbacks(record func(name string, verb fleetv1.Verb, reason, message string)) {
	for _, ro := range h.Rollouts {
		switch r := ro.Spec.Rollback; {
		case r == nil, ro.Spec.Action != "":
		case r.Correction && ro.UID == h.Rollout.UID:
			record(rollbackPrefix+ro.Name, fleetv1.VerbRestart, r.Reason, fmt.Sprintf("rollout %s corrects it to %s", ro.Name, r.To))
		case ro.UID == h.Rollout.UID:
			record(rollbackPrefix+ro.Name, fleetv1.VerbRestart, r.Reason, fmt.Sprintf("rollout %s returns it to %s", ro.Name, r.To))
		case r.Rollout != h.Rollout.Name || !h.hasRestored(ro):
		case r.Correction:
			record(rollbackPrefix+ro.Name, fleetv1.VerbRestart, "a bad image was corrected", fmt.Sprintf("%s runs %s (rollout %s)", r.Cluster, r.To, ro.Name))
		default:
			record(rollbackPrefix+ro.Name, fleetv1.VerbRestart, "a bad image was rolled back", fmt.Sprintf("%s runs %s again (rollout %s)", r.Cluster, r.To, ro.Name))
		}
	}
}

func (h Hub) hasRestored(rollback *fleetv1.Rollout) bool {
	h.Rollout = rollback
	own := OwnUpgrades(h)
	return len(own) == 1 && own[0].Status.Phase == fleetv1.UpgradeSucceeded
}

// recordRequest records the action that has created a rollback in that Rollout, since the one that it names may have ended.
func (h Hub) recordRequest(s *fleetv1.RolloutStatus) {
	spec := &h.Rollout.Spec
	isRecorded := slices.ContainsFunc(s.Actions, func(a fleetv1.RecordedAction) bool { return a.Verb == fleetv1.VerbRollback })
	if spec.Rollback == nil || spec.Action == "" || isRecorded {
		return
	}
	s.Actions = append(s.Actions, fleetv1.RecordedAction{
		Name: spec.Action, Verb: fleetv1.VerbRollback, By: spec.Rollback.By, At: h.Rollout.CreationTimestamp, Reason: spec.Rollback.Reason,
		Message: fleetv1.Bound(fmt.Sprintf("rollout %s gives %s %s", h.Rollout.Name, spec.Rollback.Cluster, spec.Rollback.To)),
	})
}
