// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/simulate"
)

func rollsBack(p *fleetv1.RolloutPolicy) bool {
	return p.Spec.RollbackOf(nil) != fleetv1.RollbackNever
}

// startRollback marks the upgrade that a Rollout undoes, and starts that. The series continues if it cannot be planned.
func (s *Series) startRollback(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) {
	if undone := model.Named(s.state.ClusterUpgrades, ro.Spec.Rollback.Upgrade); undone != nil {
		undone.Spec.RolledBackBy = ro.Name
	}
	if err := s.start(p, ro); err != nil {
		s.note(fmt.Sprintf("the forecast omits the rollback of %s: %v", ro.Spec.Rollback.Cluster, err))
	}
}

// shortenAfterCorrections removes the time for the machines of a cluster in which a running correction installs the same artifact. The
// hub only checks that cluster.
func (s *Series) shortenAfterCorrections(step *seriesStep) {
	for i := range step.Fleet.Clusters {
		c := &step.Fleet.Clusters[i]
		corrects := func(other *seriesStep) bool {
			undo := other.Hub.Rollout.Spec.Rollback
			return other != step && undo != nil && undo.Correction && undo.Cluster == c.Path && undo.To == c.Artifact
		}
		if !slices.ContainsFunc(s.overlapping, corrects) {
			continue
		}
		for j := range c.Work {
			c.Work[j].Each, c.Work[j].Sync = time.Second, 0
		}
	}
}

// repairEvents tell the simulator what a step changes for other rollouts, and that it replaces the machines that an earlier one has broken.
func (r *Rollout) repairEvents() (events []simulate.Event) {
	undo := r.Hub.Rollout.Spec.Rollback
	if undo != nil && !r.continued {
		events = append(events, simulate.Event{At: r.At, Kind: simulate.ClusterRolledBack, Cluster: undo.Cluster, Name: undo.Upgrade})
	}
	for i := range r.Fleet.Clusters {
		c := &r.Fleet.Clusters[i]
		repairs := undo != nil || c.Failures > 0
		if repairs && c.Health == policy.Unhealthy && !c.Phase.Ended() {
			events = append(events, simulate.Event{
				At: r.At, Kind: simulate.ClusterWell, Cluster: c.Path, Text: "the forecast assumes that replacing its machines repairs it",
			})
		}
	}
	return events
}

// afterPartial returns a cluster in which only the node groups of a rollback have changed, each to its own version.
func afterPartial(before *fleetv1.WorkloadCluster, cu *fleetv1.ClusterUpgrade) *fleetv1.WorkloadCluster {
	wc := before.DeepCopy()
	for _, o := range cu.Spec.Owners {
		group := nodeGroup(wc, o)
		setVersion(group, o.Version, 0)
		group.Ready = group.Replicas
		group.MachineTemplate = cmp.Or(o.Template, group.MachineTemplate)
	}
	return wc
}

// nextFailure returns when the next upgrade of a policy that rolls back fails, or zero. The hub's code then opens an incident, and
// reports when that changes.
func (s *Series) nextFailure(p *fleetv1.RolloutPolicy) (next time.Time) {
	if !rollsBack(p) {
		return next
	}
	for _, step := range s.overlapping {
		if step.Policy != p {
			continue
		}
		for _, c := range step.simulation.Clusters {
			if c.Phase == policy.Failed && c.Ended.After(s.now) {
				next = policy.Earlier(next, c.Ended)
			}
		}
	}
	return next
}

// applyRollbacks gives the Rollouts of a policy whose failures are all rolled back the wait that the hub reports, and ends a halted
// rollback that has nothing left to do.
func (s *Series) applyRollbacks(p *fleetv1.RolloutPolicy) {
	if !rollsBack(p) {
		return
	}
	runs := s.seriesOf(p).CheckRuns
	for _, step := range s.steps {
		ro := step.Hub.Rollout
		if step.Policy != p || ro.Status.EndedAt != nil {
			continue
		}
		h := s.hub(p, ro)
		h.CheckRuns = runs
		awaitNextImage(h, s.now)
		if w := ro.Status.Waiting; w != nil && w.Reason == policy.ReasonRolledBack {
			step.rolledBackAt = cmp.Or(step.rolledBackAt, s.now)
		}
		if ro.IsRollback() && step.finished && model.Fleet(h).Stopped == policy.PhaseSuperseded {
			ro.Status.Phase = fleetv1.RolloutSuperseded
			ro.Status.EndedAt = fleetv1.WholeSeconds(s.now)
		}
	}
}

// awaitNextImage replaces the wait of a simulated Rollout that requires action if the hub would report RolledBack instead.
func awaitNextImage(h model.Hub, now time.Time) {
	status := &h.Rollout.Status
	if status.Waiting == nil {
		return
	}
	reason := status.Waiting.Reason
	if reason == policy.ReasonRolledBack { // It has replaced the reason of a failure, and its message follows the rollback.
		reason = policy.ReasonCanaryFailed
	} else if status.Until != fleetv1.UntilAct {
		return
	}
	w := h.AwaitRecovery(&policy.Waiting{Reason: reason, RequiresAction: true}, now)
	if w.Reason == policy.ReasonRolledBack {
		status.Waiting = &fleetv1.Waiting{Reason: w.Reason, Message: w.Message, Since: status.Waiting.Since}
		status.Until = fleetv1.UntilEvent
	}
}
