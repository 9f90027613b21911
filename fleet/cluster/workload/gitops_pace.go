// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package workload

import (
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// The default syncTimeout is 15 minutes plus the time that the tool may take to notice a commit. With a GitRepository of 1m and a
// Kustomization of 10m, that is 26 minutes.

// Sync returns syncTimeout and onSyncTimeout of the ClusterRepository for this tool.
func (t Tool) Sync() fleetv1.SyncSettings {
	return t.repository.Sync(&fleetv1.GitOpsStatus{IntervalSeconds: t.intervalSeconds(), ManualSync: t.syncsByHand()})
}

// intervalSeconds is how long the source and the tool can take to notice a commit without any fault.
func (t Tool) intervalSeconds() int64 {
	if len(t.chain) == 0 {
		return 0
	}
	seconds := func(o object) int64 { return max(int64(o.Spec.Interval.Seconds()), 0) }
	var source int64
	for _, o := range t.chain {
		if o.Spec.URL != "" {
			source = max(source, seconds(o))
		}
	}
	return min(source+seconds(t.chain[0]), int64((24 * time.Hour).Seconds()))
}

func (t Tool) syncsByHand() bool { return slices.ContainsFunc(t.chain, object.syncsByHand) }

func (o object) syncsByHand() bool {
	return o.ref.Kind == application && o.Spec.SyncPolicy.Automated == nil
}
