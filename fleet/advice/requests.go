// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/report"
	"github.com/windlass-dev/windlass/policy"
)

var requestFailures = []string{policy.ReasonStopFailed, policy.ReasonRequestFailed}

// failedRequests returns the items of requests that keep failing. They apply in any phase of a rollout and of its clusters.
func (a advisor) failedRequests(ro *fleetv1.Rollout) (items []Item) {
	if ro.Status.EndedAt != nil {
		return nil
	}
	s, own := a.rolloutSubject(ro), waitOf(ro)
	for _, reason := range requestFailures {
		problem := " cannot continue"
		if reason == policy.ReasonStopFailed {
			problem = " cannot be stopped"
		}
		var all []Cause
		clusters := a.filter(ro, func(cu *fleetv1.ClusterUpgrade) bool {
			return report.FailureRequiresAction(cu.Status.FailedRequest) && cu.Status.FailedRequest.Reason == reason && !report.IsDeferredLocally(&cu.Status)
		})
		for _, cu := range clusters {
			all = append(all, Cause{cu.Path(), action(reason, cu.Status.FailedRequest.Message, &cu.Status.FailedRequest.Since)})
		}
		if len(all) > 0 {
			items = append(items, s.with(clusters...).item(reason, s.clustersText(clusters)+problem, all...))
		} else if own.Reason == reason && own.Until == fleetv1.UntilAct {
			items = append(items, s.itemsFor(own, "rollout "+s.label()+problem)...)
		}
	}
	return items
}

// failedCleanup returns the item of a cluster in which the hub cannot stop a deleted upgrade.
func (a advisor) failedCleanup(wc *fleetv1.WorkloadCluster) []Item {
	message := wc.CleanupError()
	if message == "" {
		return nil
	}
	deleted := &fleetv1.ClusterUpgrade{Spec: fleetv1.ClusterUpgradeSpec{ManagementCluster: wc.Spec.ManagementCluster, Cluster: wc.Spec.Cluster}}
	s := a.subjectOf(wc).with(deleted)
	s.name = wc.Path()
	return s.itemsFor(action(policy.ReasonStopFailed, message, nil), "the upgrade of cluster "+s.label()+" was deleted, and may still continue")
}

// pauseCluster stops Cluster API and the engine without the hub.
func pauseCluster(s subject) []Step {
	steps := inManagementCluster("stop it now by pausing the Cluster, which also stops its remediation until you unpause it", "patch")(s)
	for i := range steps {
		steps[i].Flags, steps[i].ReadOnly = []string{"--type=merge", "-p", `{"spec":{"paused":true}}`}, false
	}
	return steps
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
