// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"cmp"
	"maps"
	"slices"
	"time"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/advice"
	"github.com/windlass-dev/windlass/policy"
)

// subject is what requires action: a cluster, a policy with all its rollouts, or another object.
type subject struct{ namespace, kind, name string }

// cause identifies a required action. It omits its text, which changes with counts and times.
type cause struct {
	subject
	reason string
}

const (
	clusterKind = "WorkloadCluster"
	// anyCause is the reason of a cluster that is listed for an effect, such as a held pool.
	anyCause = ""
)

// causesOf returns a cause for each cluster of an item that has one of its own, or else that of the item.
func causesOf(item advice.Item) (all []cause) {
	expires := item.Reason == fleetv1.ExpiresSoonReason || item.Reason == fleetv1.NotRenewableReason
	if expires && item.Kind == clusterKind { // A subject of its own, so that it neither hides a fault of the cluster nor is hidden by one.
		return []cause{{subject{item.Namespace, "Secret", item.Name}, item.Reason}}
	}
	for _, c := range item.Causes {
		reason := item.Reason
		if c.Why != nil {
			reason = c.Why.Reason
		}
		if c.Cluster != "" && !isShared(reason) {
			all = append(all, cause{subject{item.Namespace, clusterKind, c.Cluster}, clusterCause(reason)})
		}
	}
	switch {
	case len(all) > 0:
		return all
	case item.Kind == clusterKind:
		return []cause{{subject{item.Namespace, clusterKind, item.Name}, clusterCause(item.Reason)}}
	case item.Kind == "Rollout":
		return []cause{{subject{item.Namespace, "RolloutPolicy", cmp.Or(item.Policy, item.Name)}, item.Reason}}
	}
	return []cause{{subject{item.Namespace, item.Kind, item.Name}, item.Reason}}
}

// isShared reports whether the clusters that have a reason have it from their rollout or their repository.
func isShared(reason string) bool {
	return policy.LookupReason(reason).Of == policy.OfRollout || policy.ReasonIs(reason, policy.ForRepository)
}

// clusterCause returns one name for the reasons that a cause can have. Those that no status reports, such as LeftBehind, name effects.
func clusterCause(reason string) string {
	switch {
	case reason == advice.K8sdStopped:
	case policy.LookupReason(reason).Name == "", policy.ReasonIs(reason, policy.NamesEffect):
		return anyCause
	case reason == policy.ReasonChangedByOther:
		return policy.ReasonWriteReverted
	case policy.ReasonIs(reason, policy.ForHealth):
		return policy.ReasonClusterUnhealthy
	}
	return reason
}

// reportedCauses has the time at which each reported cause was last seen, by its reason.
type reportedCauses map[subject]map[string]time.Time

// has reports whether a cause was reported, also if that or this one names only its effect.
func (r reportedCauses) has(c cause) bool {
	reasons := slices.Collect(maps.Keys(r[c.subject]))
	if c.reason == anyCause {
		return len(reasons) > 0
	}
	return slices.Contains(reasons, c.reason) || slices.Contains(reasons, anyCause)
}

// keep records that a reported cause is still there.
func (r reportedCauses) keep(c cause, now time.Time) {
	if r[c.subject] == nil {
		r[c.subject] = map[string]time.Time{c.reason: now}
		return
	}
	if c.reason == anyCause {
		r.keepAll(c.subject, now)
		return
	}
	delete(r[c.subject], anyCause)
	r[c.subject][c.reason] = now
}

func (r reportedCauses) keepAll(s subject, now time.Time) {
	for reason := range r[s] {
		r[s][reason] = now
	}
}

// forget drops the causes that have been absent for forgetAfter.
func (r reportedCauses) forget(now time.Time) {
	for s, reasons := range r {
		maps.DeleteFunc(reasons, func(_ string, last time.Time) bool { return now.Sub(last) >= forgetAfter })
		if len(reasons) == 0 {
			delete(r, s)
		}
	}
}
