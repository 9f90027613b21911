// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package stored

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// LoadWrite returns the state of a node group in a status. If a release without the field write has stored it, the other fields determine it.
func LoadWrite(s *fleetv1.ClusterUpgradeStatus, p fleetv1.OwnerProgress) cluster.WriteState {
	switch {
	case p.Write != nil:
		return cluster.WriteState(p.Write.State)
	case p.GrantedAt == nil:
		return due
	case s.Commit != nil: // status.commit tells the rest.
		return sent
	case p.Written:
		return applied
	case s.StartedAt == nil, p.GrantedAt.Before(s.StartedAt):
		return abandoned
	case p.Phase != fleetv1.UpgradePending, s.Reason == policy.ReasonChangedByOther:
		return applied
	}
	return sent
}

// FirstWrite returns the stored state of the first node group whose write has started.
func FirstWrite(s *fleetv1.ClusterUpgradeStatus) cluster.WriteState {
	for _, p := range s.Owners {
		if state := LoadWrite(s, p); state.Started() {
			return state
		}
	}
	return due
}

// WriteStatus returns the stored form of a state. It keeps the time of the last one if the state is the same.
func WriteStatus(last *fleetv1.WriteStatus, state cluster.WriteState, now time.Time) *fleetv1.WriteStatus {
	switch {
	case state == due:
		return nil
	case last != nil && last.State == string(state):
		return last
	}
	return &fleetv1.WriteStatus{State: string(state), Since: metav1.NewTime(now.Truncate(time.Second))}
}

// StoreWrite sets the state of a node group, and clears the fields that it outdates.
func StoreWrite(p *fleetv1.OwnerProgress, state cluster.WriteState, now time.Time) {
	p.Write, p.Written = WriteStatus(p.Write, state, now), p.Written && state.Observed()
	if !state.Started() {
		p.GrantedAt = nil
	}
}

// WriteRecord applies an event to all node groups of a status. It replaces their list, which may be shared with a cache.
func WriteRecord(s *fleetv1.ClusterUpgradeStatus, e WriteEvent, now time.Time) {
	s.Owners = slices.Clone(s.Owners)
	for i, p := range s.Owners {
		StoreWrite(&s.Owners[i], NextWrite(LoadWrite(s, p), e), now)
	}
}
