// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package forecast

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/windlass-dev/windlass/cmd/windlass/findings"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
	"github.com/windlass-dev/windlass/policy/simulate"
	"github.com/windlass-dev/windlass/policy/version"
)

// endsAt returns when the simulation of a step ends, or zero if it does not. A halted rollout ends only when it is cancelled.
func (s *Series) endsAt(step *seriesStep) time.Time {
	t, cancelledAt := step.simulation, time.Time{}
	if t.Phase != policy.PhaseCancelled || t.EndedAt.IsZero() {
		return t.EndedAt
	}
	for _, e := range s.in.Events {
		applies := e.Version == "" || version.Same(e.Version, step.Hub.Rollout.Spec.Target.Version)
		if e.Kind == simulate.RolloutCancelled && applies && !e.At.Before(step.At) {
			cancelledAt = policy.Earlier(cancelledAt, e.At)
		}
	}
	return policy.Later(t.EndedAt, cancelledAt)
}

// finishSteps records the steps that have ended or halted, as the hub would.
func (s *Series) finishSteps() {
	for _, step := range s.overlapping {
		if step.finished || step.simulation == nil {
			continue
		}
		s.applyStandstill(step)
		if at := step.simulation.EndedAt; !at.IsZero() && !at.After(s.now) {
			step.finish()
			step.updateCheckHistory(s.in.Events)
		}
		step.recordSoakFailures(s.now)
		s.recordChecks(step)
		if step.finished || rollsBack(step.Policy) || s.chosen().HasPatchPolicies() { // A rollback or another policy does not wait for the other clusters.
			s.recordProgress(step)
		}
	}
}

// finish writes the result of the simulation to the Rollout and its ClusterUpgrades.
func (s *seriesStep) finish() {
	t, status := s.simulation, &s.Hub.Rollout.Status
	s.finished, status.Phase, status.Done, status.Proven = true, fleetv1.RolloutPhase(t.Phase), int32(t.count(policy.Succeeded)), nil
	// The simulation continues after a halt, where a check may pass again only because of a rollback or a recovery.
	keepsEvidence := t.Phase == policy.PhaseHalted && s.Fleet.Recovers && len(s.standstills) > 0
	if !keepsEvidence {
		status.Artifacts = outcome.Artifacts(t.Artifacts)
	}
	if t.Phase != policy.PhaseHalted {
		status.EndedAt = fleetv1.WholeSeconds(t.EndedAt)
	} else {
		status.Waiting, status.Until = &fleetv1.Waiting{Reason: t.Reason}, fleetv1.UntilAct
	}
	for _, architecture := range slices.Sorted(maps.Keys(t.Verified)) {
		status.Proven = append(status.Proven, fleetv1.ProvenVersion{Architecture: architecture, Version: t.Verified[architecture]})
	}
	for i, c := range t.Clusters {
		s.Hub.ClusterUpgrades[i].Status.Phase = fleetv1.UpgradePhase(c.Phase)
		s.Hub.ClusterUpgrades[i].Status.Settled = true
	}
}

// applyLaterStatus adds to the result of a step what has happened to its Rollout after it has stopped.
func (s *seriesStep) applyLaterStatus() {
	t, status := s.simulation, &s.Hub.Rollout.Status
	// A correction that supersedes the rollout at once causes no wait.
	hasWaited := status.EndedAt == nil || s.rolledBackAt.Before(status.EndedAt.Time)
	if w := status.Waiting; w != nil && w.Reason == policy.ReasonRolledBack && hasWaited {
		t.Reason = w.Reason
		t.Message = w.Message
		if t.Stopped != "" {
			t.Stopped = t.Message
		}
	}
	if t.Phase == policy.PhaseHalted && status.Phase == fleetv1.RolloutSuperseded {
		t.Phase = policy.PhaseSuperseded
		t.EndedAt = status.EndedAt.Time
	}
}

// recordProgress writes what a step has done until now to its ClusterUpgrades and to the inventory.
func (s *Series) recordProgress(step *seriesStep) {
	for i, c := range step.simulation.Clusters {
		if step.Fleet.Clusters[i].Phase.Ended() && step.Fleet.Clusters[i].Phase == c.Phase { // The hub has recorded it.
			continue
		}
		status := &step.Hub.ClusterUpgrades[i].Status
		if !c.Began.IsZero() && c.Began.Before(s.now) {
			status.StartedAt = fleetv1.WholeSeconds(c.Began)
			status.Owners = []fleetv1.OwnerProgress{{GrantedAt: status.StartedAt}}
		}
		if c.Ended.IsZero() || c.Ended.After(s.now) {
			continue
		}
		status.Phase = fleetv1.UpgradePhase(c.Phase)
		status.Reason = c.Reason
		status.Message = cmp.Or(c.Fault, c.Message) // The policy quotes only the fault.
		status.CurrentMachine = c.FailedMachine
		status.EndedAt = fleetv1.WholeSeconds(c.Ended)
		if cu := step.Hub.ClusterUpgrades[i]; !c.Began.IsZero() && step.repairsVersion(cu) {
			for _, o := range finishedGroups(cu, c) {
				status.Owners = append(status.Owners, fleetv1.OwnerProgress{Kind: o.Kind, Name: o.Name, Role: o.Role, Phase: fleetv1.UpgradeSucceeded})
			}
		}
	}
	s.updateInventory(step)
}

// updateInventory replaces the WorkloadClusters that a step has changed, each once. It is the only place where a simulation does.
func (s *Series) updateInventory(step *seriesStep) {
	positions := map[string]int{}
	for i, c := range step.simulation.Clusters {
		replaced := c.Phase == policy.Failed && !c.Began.IsZero() && step.Fleet.Method.Traits().WritesVersion
		changed := (c.Phase == policy.Succeeded || replaced) && step.Fleet.Clusters[i].Phase != c.Phase
		if changed && !c.Ended.After(s.now) && !step.installed[i] {
			step.installed[i] = true
			positions[step.Hub.ClusterUpgrades[i].Spec.WorkloadCluster.Name] = i
		}
	}
	s.state.WorkloadClusters = slices.Clone(s.state.WorkloadClusters)
	for i, wc := range s.state.WorkloadClusters {
		// A patch may end after a minor upgrade that has run beside it.
		if n, changed := positions[wc.Name]; changed && !version.LaterMinor(model.OldestKubelet(wc), step.Hub.Rollout.Spec.Target.Version) {
			s.state.WorkloadClusters[i] = step.afterUpgrade(n, wc, s.now)
			s.state.WorkloadClusters[i].Status.ClaimedBy = "" // The forecast may have begun during the upgrade.
		}
	}
}

// afterUpgrade returns the n-th cluster of a step after its upgrade. One that has failed specifies the new image.
func (s *seriesStep) afterUpgrade(n int, before *fleetv1.WorkloadCluster, now time.Time) *fleetv1.WorkloadCluster {
	result, target := s.simulation.Clusters[n], s.Hub.Rollout.Spec.Target
	if result.Phase == policy.Failed && s.repairsVersion(s.Hub.ClusterUpgrades[n]) {
		return afterFailedVersion(before, s.Hub.ClusterUpgrades[n], result)
	}
	if result.Phase == policy.Failed {
		wc := before.DeepCopy()
		findings.ApplyImages(s.Hub.ClusterUpgrades[n], wc)
		if len(s.Hub.ClusterUpgrades[n].Spec.Variables) > 0 { // Otherwise its kubelets show which machines are left.
			for _, o := range s.Hub.ClusterUpgrades[n].Spec.Owners {
				group := nodeGroup(wc, o)
				group.Outdated = group.Replicas
			}
		}
		return wc
	}
	wc := atTarget(before, model.Target(target), cmp.Or(result.Version, target.Version), policy.Order(s.Policy.Spec.Settings().Order))
	if cu := s.Hub.ClusterUpgrades[n]; cu.Spec.Partial {
		wc = afterPartial(before, cu)
	}
	findings.ApplyImages(s.Hub.ClusterUpgrades[n], wc)
	meta.RemoveStatusCondition(&wc.Status.Conditions, fleetv1.StableCondition)
	meta.SetStatusCondition(&wc.Status.Conditions, metav1.Condition{ // an upgrade succeeds only in a healthy cluster
		Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue, Reason: "Simulated", LastTransitionTime: metav1.NewTime(now),
	})
	return wc
}

// atTarget returns a cluster with the versions that it has after its upgrade.
func atTarget(before *fleetv1.WorkloadCluster, t plan.Target, kubelet string, order policy.Order) *fleetv1.WorkloadCluster {
	wc := before.DeepCopy()
	upgrade := func(o *fleetv1.OwnerStatus) {
		o.Ready = o.Replicas
		if o.ByKubelet, o.Outdated = []fleetv1.VersionCount{{Name: kubelet, Count: o.Replicas}}, 0; t.Traits().WritesVersion {
			o.Version, o.CertificatesExpire = t.Version, nil
		} else {
			o.ByRelease = []fleetv1.VersionCount{{Name: t.Text, Count: o.Replicas}}
		}
	}
	if order != policy.WorkersOnly && wc.Status.ControlPlane != nil {
		upgrade(wc.Status.ControlPlane)
	}
	for i := 0; order != policy.ControlPlaneOnly && i < len(wc.Status.Pools); i++ {
		upgrade(&wc.Status.Pools[i])
	}
	return wc
}
