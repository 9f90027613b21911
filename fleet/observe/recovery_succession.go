// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"fmt"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/write"
)

// With spec.recovery: Automatic, a new Rollout takes over from one that cannot continue. Plans stay fixed, and the new one
// passes all gates from the start.

func mayRecover(p *fleetv1.RolloutPolicy, ro *fleetv1.Rollout) bool {
	return p.RecoversAutomatically() && !p.Spec.Paused && ro != nil && ro.Status.Plan != nil && ro.Status.EndedAt == nil && ro.DeletionTimestamp.IsZero()
}

// Succession returns spec.recovery for a Rollout of a newer release that supersedes another one; nil if it must wait for that.
func (s Series) Succession(ro *fleetv1.Rollout) *fleetv1.RolloutRecovery {
	if ro == nil || s.Policy == nil {
		return nil
	}
	p := s.releasePolicy()
	why := p.WhyStopped(rolloutState(ro))
	if why == "" {
		return nil
	}
	r := &fleetv1.RolloutRecovery{Supersedes: ro.Name, Reason: fmt.Sprintf("rollout %s %s", ro.Name, why)}
	for _, cu := range OwnUpgrades(s.hub(ro)) {
		if leavesUnfinished(ro, cu) {
			r.First = append(r.First, cu.Path())
		}
	}
	r.First = boundPaths(r.First)
	return r
}

// leavesUnfinished reports whether a cluster has failed, is partially upgraded, or has not finished its trial.
func leavesUnfinished(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) bool {
	switch artifact := ro.Status.Artifact(cu.Spec.Artifact); {
	case cu.Spec.Skip, cu.Spec.RolledBackBy != "", cu.Spec.Ineligible != nil, cu.Status.Phase == fleetv1.UpgradeRemoved:
		return false
	case cu.Status.Phase == fleetv1.UpgradeSucceeded:
		return artifact.Cluster == cu.Path() && artifact.Evidence != fleetv1.ArtifactPassed
	}
	return cu.Status.Phase == fleetv1.UpgradeFailed || cu.Spec.Repair || write.First(&cu.Status).Started()
}

func boundPaths(all []string) []string {
	all = slices.Compact(slices.Sorted(slices.Values(all)))
	return all[:min(len(all), fleetv1.MaxRecoveryClusters)]
}

// CanaryReplacement returns nil.
//
// Deprecated: policy.Decide passes over an unavailable canary within the same Rollout.
func (h Hub) CanaryReplacement() (r *fleetv1.RolloutRecovery, due time.Time) { return nil, time.Time{} }

// DueCanaryReplacement returns nil.
//
// Deprecated: policy.Decide passes over an unavailable canary within the same Rollout.
func (s Series) DueCanaryReplacement(*fleetv1.Rollout, time.Time) (*fleetv1.RolloutRecovery, time.Time) {
	return nil, time.Time{}
}
