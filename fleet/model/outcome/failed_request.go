// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package outcome

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// FailedRequest converts status.failedRequest, unless that is nil or a failed stop.
func FailedRequest(r *fleetv1.FailedRequest) cluster.FailedRequest {
	if r == nil || r.Reason != policy.ReasonRequestFailed {
		return cluster.FailedRequest{}
	}
	return cluster.FailedRequest{Message: r.Message, For: r.LastSeen.Sub(r.Since.Time)}
}

// RequestFailure returns the value of status.failedRequest after an error. It changes at most once a minute, since errors contain
// varying details and each status write causes another attempt. stop means that the error keeps the hub from stopping the cluster.
func RequestFailure(last *fleetv1.FailedRequest, err error, stop bool, now time.Time) *fleetv1.FailedRequest {
	at := *fleetv1.WholeSeconds(now)
	next := &fleetv1.FailedRequest{Reason: policy.ReasonRequestFailed, Message: "a request keeps failing: " + err.Error(), Since: at, LastSeen: at}
	if stop {
		next.Reason, next.Message = policy.ReasonStopFailed, "the hub cannot stop the upgrade, so further machines may start: "+err.Error()
	}
	next.Message = fleetv1.Bound(next.Message)
	switch {
	case last == nil, last.Reason != next.Reason:
	case now.Sub(last.LastSeen.Time) < time.Minute:
		return last
	default:
		next.Since = last.Since
	}
	return next
}

// FailureRequiresAction reports whether a request, which may be nil, was a stop or has failed for longer than its patience.
func FailureRequiresAction(r *fleetv1.FailedRequest) bool {
	return r != nil && r.LastSeen.Sub(r.Since.Time) >= policy.Patience(r.Reason)
}

// WithFailure returns a status that reports a failed request in place of the effect that the request would have had. An upgrade that
// has ended or failed locally keeps its result. stored has the conditions as they were last written.
func WithFailure(s, stored fleetv1.ClusterUpgradeStatus, r *fleetv1.FailedRequest) fleetv1.ClusterUpgradeStatus {
	ended := cluster.Final(policy.ClusterPhase(s.Phase))
	if r == nil || ended && s.Settled {
		return s
	}
	if s.FailedRequest = r; ended || IsDeferredLocally(&s) {
		return s
	}
	s.Phase, s.Reason, s.Message, s.Since = cmp.Or(s.Phase, fleetv1.UpgradePending), r.Reason, r.Message, &r.Since
	if s.Until = fleetv1.UntilEvent; FailureRequiresAction(r) {
		s.Until = fleetv1.UntilAct
	}
	if s.Summary = s.Summary.DeepCopy(); s.Summary != nil {
		s.Summary.Until = ""
	}
	s.Conditions = slices.Clone(stored.Conditions)
	setConditions(&s.Conditions, metav1.Condition{
		Reason: r.Reason, Message: r.Message, ObservedGeneration: s.ObservedGeneration, LastTransitionTime: r.LastSeen,
	}, false, true, FailureRequiresAction(r))
	return s
}

// Denied returns the status of a Rollout after the hub's own API server has denied a write for it.
func Denied(ro *fleetv1.Rollout, reason string, err error, now time.Time) fleetv1.RolloutStatus {
	s, at := *ro.Status.DeepCopy(), *fleetv1.WholeSeconds(now)
	if s.Waiting != nil && s.Waiting.Reason == reason { // Parallel writes fail in varying order.
		return s
	}
	why := &policy.Waiting{Reason: reason, Message: "the hub's API server denies a write: " + err.Error(), RequiresAction: true}
	s.Phase = cmp.Or(s.Phase, fleetv1.RolloutPlanning)
	s.Waiting, s.Until = waiting(why, s.Waiting, at)
	return s
}
