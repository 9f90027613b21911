// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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

// soakFailures returns the failed soak checks that have halted a rollout, or have failed an artifact.
func soakFailures(step simulate.Step) (all []fleetv1.CheckFailure) {
	failed := map[string]bool{}
	for _, a := range step.Decision.Artifacts {
		if a.Evidence == policy.EvidenceFailed {
			failed[a.Name] = true
		}
	}
	halted := step.Decision.Reason == policy.ReasonSoakCheckFailed
	if !halted && len(failed) == 0 {
		return nil
	}
	for i := range step.After.Clusters {
		c := &step.After.Clusters[i]
		for _, check := range c.Checks {
			final := check.At == policy.DuringSoak && check.Result == policy.CheckFailed && check.Done
			if final && (halted || failed[c.Artifact]) {
				all = append(all, fleetv1.CheckFailure{
					Time: metav1.NewTime(check.Since), Cluster: c.Path,
					Name: check.Name, At: fleetv1.Soak, Result: fleetv1.CheckFailed, Message: check.Message,
				})
			}
		}
	}
	return all
}

// recordSoakFailures adds the failed soaks until now to the history of a Rollout, from which the hub's code decides on a rollback.
func (s *seriesStep) recordSoakFailures(now time.Time) {
	history := &s.Hub.Rollout.Status.CheckHistory
	for _, stop := range s.standstills {
		for _, f := range stop.soakFailures {
			same := func(other fleetv1.CheckFailure) bool {
				return other.Cluster == f.Cluster && other.RecordedCheck == f.RecordedCheck && !other.PassedLater
			}
			if !stop.at.After(now) && !slices.ContainsFunc(history.Failures, same) {
				history.Failures = append(history.Failures, f)
			}
		}
	}
}
