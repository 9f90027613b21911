// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package model

import (
	"crypto/sha256"
	"encoding/base64"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The status of a policy records facts about single clusters under short keys. A restore brings that status back before any
// WorkloadCluster, and a management cluster may stay unreachable for days. A cluster that is missing therefore counts as deleted only
// while the inventory is complete.

// maxRecordedClusters limits the keys in one list of a status.
const maxRecordedClusters = 10000

// clusterKey identifies a WorkloadCluster in eight characters.
func clusterKey(workloadCluster string) string {
	hash := sha256.Sum256([]byte(workloadCluster))
	return base64.RawURLEncoding.EncodeToString(hash[:6])
}

// observedByKey returns the WorkloadClusters that have a status, by their keys.
func (s Snapshot) observedByKey() map[string]*fleetv1.WorkloadCluster {
	all := make(map[string]*fleetv1.WorkloadCluster, len(s.WorkloadClusters))
	for _, wc := range s.WorkloadClusters {
		if wc.Status.ObservedTime != nil {
			all[clusterKey(wc.Name)] = wc
		}
	}
	return all
}

// mayLackClusters reports whether a cluster may exist that has no WorkloadCluster with a status yet.
func (s Snapshot) mayLackClusters() bool {
	observed := map[string]int32{}
	for _, wc := range s.WorkloadClusters {
		if wc.Status.ObservedTime != nil {
			observed[wc.Spec.ManagementCluster]++
		}
	}
	for _, mc := range s.ManagementClusters {
		isReady := meta.IsStatusConditionTrue(mc.Status.Conditions, fleetv1.ReadyCondition)
		if !isReady || mc.Status.Clusters == nil || observed[mc.Name] < *mc.Status.Clusters {
			return true
		}
	}
	return len(s.ManagementClusters) == 0
}
