// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// LocalFailure converts status.localFailure, which may be nil.
func LocalFailure(f *fleetv1.LocalFailure) cluster.LocalFailure {
	if f == nil {
		return cluster.LocalFailure{}
	}
	return cluster.LocalFailure{
		Reason: f.Reason, Message: f.Message, Since: f.Since.Time, LastAt: f.LastAt.Time, Count: int(f.Count), PodsUnread: f.PodsUnread,
	}
}

// IsDeferredLocally reports whether a local failure has deferred an upgrade.
func IsDeferredLocally(s *fleetv1.ClusterUpgradeStatus) bool {
	return s.Phase == fleetv1.UpgradeDeferred && policy.IsLocalFailure(s.Reason)
}

// IsReverted reports whether an upgrade has stopped because another client has reverted its writes.
func IsReverted(s *fleetv1.ClusterUpgradeStatus) bool {
	return s.Reason == policy.ReasonChangedByOther || LocalFailure(s.LocalFailure).Reason == policy.ReasonWriteReverted
}

// setLocalFailure keeps a local failure until a later attempt has upgraded a machine.
func setLocalFailure(s *fleetv1.ClusterUpgradeStatus, f *cluster.LocalFailure) {
	s.LocalFailure = nil
	if f == nil {
		return
	}
	if restarted := !fleetv1.Instant(s.StartedAt).Before(f.LastAt); restarted && s.StartedAt.Before(s.LastProgressAt) {
		return
	}
	s.LocalFailure = &fleetv1.LocalFailure{
		Reason: f.Reason, Message: fleetv1.Bound(f.Message), Since: metav1.NewTime(f.Since), LastAt: metav1.NewTime(f.LastAt),
		Count: int32(f.Count), PodsUnread: f.PodsUnread,
	}
}
