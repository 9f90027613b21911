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

func (t Tool) syncTimeout() time.Duration {
	return t.repository.TimeoutOfSync(&fleetv1.GitOpsStatus{IntervalSeconds: t.intervalSeconds()})
}

// FollowsEachPush reports whether the hub has read that the tool applies the branch of the ClusterRepository by itself. Otherwise a commit
// can be on its way to the tool, for example through a mirror, or be waiting for a user's sync.
func (t Tool) FollowsEachPush() bool { return t.reachesBranch() && !t.syncsByHand() }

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
