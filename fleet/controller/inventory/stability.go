// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package inventory

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/policy"
)

// joinTimeout is how long a new machine may take to become ready, as in an upgrade by default.
const joinTimeout = 30 * time.Minute

// scaling tells the effects of scaling from ill health.
type scaling struct {
	last *fleetv1.WorkloadClusterStatus
	now  time.Time
	// expires is when the first of the machines that it has tolerated must be ready.
	expires time.Time
}

// addStability adds the condition Stable to the next status of a cluster, and returns when that changes without an event; zero for never.
func addStability(next, last *fleetv1.WorkloadClusterStatus, w workload.ClusterState, now time.Time) time.Time {
	s := scaling{last: last, now: now}
	settled := s.without(w.WithoutDeletedPools())
	c := healthy(settled)
	if c.Status == metav1.ConditionUnknown && slices.ContainsFunc(settled.Machines, func(m capi.Machine) bool { return m.NodeIsSilent }) {
		c.Status, c.Reason = metav1.ConditionFalse, fleetv1.UnhealthyReason // A dead machine is a fault.
	}
	if c.Status == metav1.ConditionTrue && s.awaitsReplacement(w.WithoutDeletedPools()) {
		c = *s.lastStable()
	}
	c.Type, next.JoinedUpTo = fleetv1.StableCondition, last.JoinedUpTo
	if w.Health().Good() {
		for _, m := range w.Machines {
			next.JoinedUpTo = fleetv1.WholeSeconds(policy.Later(fleetv1.Instant(next.JoinedUpTo), m.Created))
		}
	} else if c.Status == metav1.ConditionTrue {
		c.Reason = fleetv1.ScalingReason
	}
	// A soak that an earlier release has started must not restart when this condition first appears.
	if previous := meta.FindStatusCondition(last.Conditions, fleetv1.HealthyCondition); previous != nil && previous.Status == c.Status && s.lastStable() == nil {
		c.LastTransitionTime = previous.LastTransitionTime
	}
	next.Conditions = append(next.Conditions, c)
	return s.expires
}

func (s *scaling) lastStable() *metav1.Condition {
	return meta.FindStatusCondition(s.last.Conditions, fleetv1.StableCondition)
}

// awaitsReplacement reports whether an unstable cluster still lacks a healthy machine. Otherwise a MachineHealthCheck that rebuilds
// a machine every ten minutes would look like scaling.
func (s *scaling) awaitsReplacement(w workload.ClusterState) bool {
	if !meta.IsStatusConditionFalse(s.last.Conditions, fleetv1.StableCondition) {
		return false
	}
	return slices.ContainsFunc(w.Groups, func(g workload.NodeGroup) bool {
		if g.Summary != nil { // Its replicas may have no Machines.
			return false
		}
		missing := ptr.Deref(g.Replicas, 0)
		for _, m := range w.MachinesOf(g) {
			if m.Health().Good() {
				missing--
			}
		}
		return missing > 0
	})
}

// without returns a cluster without the machines that are coming or going, and without their effect on the counters of their node groups.
func (s *scaling) without(w workload.ClusterState) workload.ClusterState {
	w.Groups = slices.Clone(w.Groups)
	for i, g := range w.Groups {
		if !g.Health.Good() && s.explains(g, w.MachinesOf(g)) {
			w.Groups[i].Health = capi.Verdict{Status: capi.True}
		}
	}
	w.Machines = slices.DeleteFunc(slices.Clone(w.Machines), s.comesOrGoes)
	return w
}

// comesOrGoes is false for a machine that is remediated, that has been ready before, or that is overdue.
func (s *scaling) comesOrGoes(m capi.Machine) bool {
	switch {
	case m.HealthCheck == capi.False, m.Health().Good():
		return false
	case m.Deleting:
		return true
	}
	return s.last.JoinedUpTo != nil && m.Created.After(s.last.JoinedUpTo.Time) && s.tolerates(m.Created)
}

// explains reports whether a control plane or a MachinePool lacks ready replicas only because it is scaled.
func (s *scaling) explains(g workload.NodeGroup, machines []capi.Machine) bool {
	switch {
	case g.Unavailable, g.Deleting, g.Hosted():
		return false
	case slices.ContainsFunc(machines, s.comesOrGoes):
		return true
	}
	previous, replicas, stable := s.lastStatusOf(g), ptr.Deref(g.Replicas, 0), s.lastStable()
	if stable == nil || stable.Status != metav1.ConditionTrue || g.ReadyReplicas < min(previous.Ready, replicas) {
		return false
	}
	if stable.Reason == fleetv1.ScalingReason {
		unhealthy := meta.FindStatusCondition(s.last.Conditions, fleetv1.HealthyCondition)
		return unhealthy != nil && s.tolerates(unhealthy.LastTransitionTime.Time)
	}
	return replicas != previous.Replicas && s.tolerates(s.now)
}

func (s *scaling) lastStatusOf(g workload.NodeGroup) fleetv1.OwnerStatus {
	if g.ControlPlane {
		return ptr.Deref(s.last.ControlPlane, fleetv1.OwnerStatus{})
	}
	if i := slices.IndexFunc(s.last.Pools, func(o fleetv1.OwnerStatus) bool { return o.Name == g.Name }); i >= 0 {
		return s.last.Pools[i]
	}
	return fleetv1.OwnerStatus{}
}

// tolerates reports whether a machine that has been joining since a time is not overdue yet.
func (s *scaling) tolerates(since time.Time) bool {
	end := since.Add(joinTimeout)
	if s.now.Before(end) {
		s.expires = policy.Earlier(s.expires, end)
	}
	return s.now.Before(end)
}
