// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// isFailedRequest reports whether failedRequests has the items of a reason.
func isFailedRequest(reason string) bool {
	return reason == policy.ReasonStopFailed || reason == policy.ReasonRequestFailed
}

// failedRequests returns the items of requests that keep failing. They apply in any phase of a rollout and of its clusters.
func (a advisor) failedRequests(ro *fleetv1.Rollout) []Item {
	if ro.Status.EndedAt != nil {
		return nil
	}
	stops := a.requestsFailedWith(ro, policy.ReasonStopFailed, " cannot be stopped")
	return append(stops, a.requestsFailedWith(ro, policy.ReasonRequestFailed, " cannot continue")...)
}

// requestsFailedWith returns the item of the clusters whose requests fail with a reason, or else that of the rollout itself.
func (a advisor) requestsFailedWith(ro *fleetv1.Rollout, reason, problem string) []Item {
	s, own := a.rolloutSubject(ro), waitOf(ro)
	clusters := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool {
		return outcome.FailureRequiresAction(cu.Status.FailedRequest) && cu.Status.FailedRequest.Reason == reason && !outcome.IsDeferredLocally(&cu.Status)
	})
	var all []Cause
	for _, cu := range clusters {
		all = append(all, Cause{cu.Path(), action(reason, cu.Status.FailedRequest.Message, &cu.Status.FailedRequest.Since)})
	}
	switch {
	case len(all) > 0:
		return []Item{s.with(clusters...).item(reason, s.clustersText(clusters)+problem, all...)}
	case own.Reason == reason && own.Until == fleetv1.UntilAct:
		return s.itemsFor(own, "rollout "+s.label()+problem)
	}
	return nil
}

// failedCleanup returns the item of a cluster in which the hub cannot stop an upgrade that it has no object of.
func (a advisor) failedCleanup(wc *fleetv1.WorkloadCluster) []Item {
	message := wc.CleanupError()
	if message == "" && !wc.HasOtherHub() {
		return nil
	}
	s := a.subjectOf(wc).with(unplanned(wc))
	if wc.HasOtherHub() {
		message = wc.Status.ClaimedBy + " is unknown here, and its annotations have returned after their removal; this hub leaves the cluster alone"
		takeOver := kubectl("stop the other hub. If the cluster is still listed then, let this one take it over", "annotate",
			[]string{"workloadcluster", wc.Name}, fleetv1.OtherHubAnnotation+"-")
		return []Item{s.itemWith(s.offer(nil, fixed(takeOver...)), policy.ReasonClaimedByOther, "another hub with the same ID is upgrading cluster "+s.label(),
			Cause{Why: action(policy.ReasonClaimedByOther, message, nil)})}
	}
	return s.itemsFor(action(policy.ReasonStopFailed, message, nil), "the upgrade of cluster "+s.label()+" was deleted, and may still continue")
}

// inspectAdmission lists the usual causes of a failed write, in the management cluster or else on the hub.
func inspectAdmission(s subject) []Step {
	steps := kubectl("fix the cause, and the hub retries. List the admission policies and webhooks", "get",
		[]string{"validatingadmissionpolicies,validatingwebhookconfigurations"})
	if len(s.clusters) > 0 {
		steps[0].Tool = MemberKubectl
	}
	return steps
}
