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

	"github.com/windlass-dev/windlass/cmd/windlass/internal/images"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/report"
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
		if at := step.simulation.EndedAt; !at.IsZero() && !at.After(s.now) {
			s.applyStandstill(step)
			step.finish()
			step.updateCheckHistory(s.in.Events)
			s.updateInventory(step)
		} else {
			s.applyStandstill(step)
		}
	}
}

// finish writes the result of the simulation to the Rollout and its ClusterUpgrades.
func (s *seriesStep) finish() {
	t, status := s.simulation, &s.Hub.Rollout.Status
	s.finished, status.Phase, status.Done, status.Proven = true, fleetv1.RolloutPhase(t.Phase), 0, nil
	status.Artifacts = report.Artifacts(t.Artifacts)
	if t.Phase != policy.PhaseHalted {
		status.EndedAt = fleetv1.WholeSeconds(t.EndedAt)
	} else {
		status.Waiting, status.Until = &fleetv1.Waiting{Reason: t.Reason}, fleetv1.UntilAct
	}
	for _, architecture := range slices.Sorted(maps.Keys(t.Proven)) {
		status.Proven = append(status.Proven, fleetv1.ProvenVersion{Architecture: architecture, Version: t.Proven[architecture]})
	}
	for i, c := range t.Clusters {
		cu := s.Hub.Upgrades[i]
		if cu.Status.Phase, cu.Status.Settled = fleetv1.UpgradePhase(c.Phase), true; c.Phase == policy.Succeeded {
			status.Done++
		}
	}
}

// updateInventory replaces the WorkloadClusters that a step has upgraded. It is the only place where a simulation changes them.
func (s *Series) updateInventory(step *seriesStep) {
	target, positions := step.Hub.Rollout.Spec.Target, map[string]int{}
	for i, c := range step.simulation.Clusters {
		if c.Phase == policy.Succeeded && !c.Ended.After(s.now) && step.Fleet.Clusters[i].Phase != policy.Succeeded {
			positions[step.Hub.Upgrades[i].Spec.WorkloadCluster.Name] = i
		}
	}
	t, order := observe.Target(target), policy.Order(step.Policy.Spec.Settings().Order)
	s.inv.Clusters = slices.Clone(s.inv.Clusters)
	for i, wc := range s.inv.Clusters {
		if n, upgraded := positions[wc.Name]; upgraded {
			s.inv.Clusters[i] = atTarget(wc, t, cmp.Or(step.simulation.Clusters[n].Version, target.Version), order)
			images.Apply(step.Hub.Upgrades[n], s.inv.Clusters[i])
			meta.RemoveStatusCondition(&s.inv.Clusters[i].Status.Conditions, fleetv1.StableCondition)
			meta.SetStatusCondition(&s.inv.Clusters[i].Status.Conditions, metav1.Condition{ // an upgrade succeeds only in a healthy cluster
				Type: fleetv1.HealthyCondition, Status: metav1.ConditionTrue, Reason: "Simulated", LastTransitionTime: metav1.NewTime(s.now),
			})
		}
	}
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
