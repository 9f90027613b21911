// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"fmt"
	"strings"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/plan"
)

// The image of v1.35.6 is part of a ClusterClass, and does not boot, so the upgrade of eu-1 times out. A user corrects the class. No
// catalog and no target has changed, so no new rollout would ever reach eu-1. This file detects the correction, and retries the cluster
// once.

// classRetryPrefix starts the name of a retry after a correction of a ClusterClass.
const classRetryPrefix = "recovery-class-"

// TemplatesID identifies the machine templates of a cluster. The hub may not read ClusterClasses, but a correction renames these.
func TemplatesID(s *fleetv1.WorkloadClusterStatus) string {
	names := []string{value(s.ControlPlane).MachineTemplate}
	for _, pool := range s.Pools {
		names = append(names, pool.MachineTemplate)
	}
	return plan.ContentHash(names)[:32]
}

// dueClassRetry returns the retry of a cluster whose ClusterClass was corrected after it timed out, or nil. Each correction allows one.
func (h Hub) dueClassRetry() *fleetv1.RolloutAction {
	for _, cu := range OwnUpgrades(h) {
		name := cu.Spec.Action
		running := cu.TriedAgain() || !policy.ClusterPhase(cu.Status.Phase).Ended()
		switch {
		case running && strings.HasPrefix(name, classRetryPrefix) && findRecovery(&h.Rollout.Status, name) == nil: // interrupted by a crash
		case !running && h.hasCorrectedClass(cu):
			name = fmt.Sprintf("%s%s-%d", classRetryPrefix, cu.Name, cu.Spec.Retries)
		default:
			continue
		}
		retry := retryOf(cu)
		retry.Name = name
		retry.Spec.Reason = "a cluster had timed out, and its ClusterClass has generated other machine templates since"
		return retry
	}
	return nil
}

func (h Hub) hasCorrectedClass(cu *fleetv1.ClusterUpgrade) bool {
	if cu.Status.FailedTemplates == "" {
		return false
	}
	c := h.OwnSeries().convert()
	if !c.state.MayRetryWithOtherTemplates(c.record(h.Rollout), c.upgrade(cu)) {
		return false
	}
	wc := c.clusters()[cu.Spec.WorkloadCluster.Name]
	// Another value or class in the Cluster is a decision of its owner, which a retry would overwrite.
	keepsTarget := hasVariables(wc, cu.Spec.ClusterAPI) && hasTemplates(wc, Target(fleetv1.Target{ClusterAPI: cu.Spec.ClusterAPI}))
	return keepsTarget && TemplatesID(&wc.Status) != cu.Status.FailedTemplates
}
