// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"fmt"
	"strings"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
)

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

// awaitNextImage returns the wait of a Rollout that only failed artifacts have stopped, if all clusters that they have broken are
// rolled back. It requires no action: a rollback reports its own problems, and lag those of the catalog. Otherwise it returns nil.
func (h Hub) awaitNextImage(w *policy.Waiting, now time.Time) *policy.Waiting {
	byTrial := w.Reason == policy.ReasonCanaryFailed || w.Reason == policy.ReasonSoakCheckFailed
	if !byTrial || !rollsBack(h.Policy) || !h.usesCatalog() {
		return nil
	}
	var undone []string
	for _, cu := range OwnUpgrades(h) {
		artifact := h.Rollout.Status.Artifact(cu.Spec.Artifact)
		failed := artifact.Evidence == fleetv1.ArtifactFailed
		tried := failed && artifact.Cluster == cu.Path() && cu.Spec.Ineligible == nil
		if !tried && cu.Status.Phase != fleetv1.UpgradeFailed && soakFailure(h.Rollout, cu) == "" {
			continue
		}
		r := h.rollbackOf(cu, now)
		if r == nil || !failed {
			return nil
		}
		undone = append(undone, fmt.Sprintf("%s has failed in %s, which is rolled back to %s", cu.Spec.Artifact, cu.Path(), r.To))
	}
	if len(undone) == 0 {
		return nil
	}
	return &policy.Waiting{Reason: policy.ReasonRolledBack, Message: strings.Join(undone, "; ") + "; the next release starts as usual"}
}

// rollbackOf returns the rollback of an upgrade if it is due or was not cancelled, and otherwise nil.
func (h Hub) rollbackOf(cu *fleetv1.ClusterUpgrade, now time.Time) *fleetv1.RolloutRollback {
	if ro := ByName(h.Rollouts)[cu.Spec.RolledBackBy]; !wasCancelled(ro) {
		return ro.Spec.Rollback
	}
	s := Series{Policy: h.Policy, Rollouts: h.Rollouts, Inventory: Inventory{Members: h.Members, Clusters: h.WorkloadClusters, Upgrades: h.Upgrades}}
	return value(s.dueRollback(h.Rollout, cu, ByName(h.WorkloadClusters)[cu.Spec.WorkloadCluster.Name], now)).Rollback
}
