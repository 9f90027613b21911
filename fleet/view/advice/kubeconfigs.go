// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package advice

import (
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/view/hubstate"
)

// expiringKubeconfigs returns an item for each cluster whose kubeconfig no provider is going to renew in time.
func expiringKubeconfigs(s *hubstate.State) []Item {
	return each(s.WorkloadClusters, func(wc *fleetv1.WorkloadCluster) []Item {
		why := conditionProblem(wc.Status.Conditions, fleetv1.CredentialExpiresCondition, metav1.ConditionFalse)
		if why == nil {
			return nil
		}
		own := advisor{State: s}.subjectOf(wc)
		what := "the kubeconfig of cluster " + own.label() + " must be renewed"
		return []Item{own.itemWith([]Step{renewKubeconfig(wc, why.Reason)}, why.Reason, what, Cause{wc.Path(), why})}
	})
}

// renewKubeconfig deletes only a Secret that the provider has created. For another one, the provider may lack the key of the CA.
func renewKubeconfig(wc *fleetv1.WorkloadCluster, reason string) Step {
	step := Step{
		When: "Delete the Secret in management cluster " + wc.Spec.ManagementCluster + ". The provider creates a new one within 10 minutes",
		Tool: MemberKubectl, Verb: "delete", Args: []string{"secret/" + wc.Spec.Cluster.Name + "-kubeconfig"}, Namespace: wc.Spec.Cluster.Namespace,
	}
	switch {
	case reason != fleetv1.ExpiresSoonReason:
		step.When = "Write a new kubeconfig to the key value of the Secret in management cluster " + wc.Spec.ManagementCluster
		step.Verb = "edit"
	case meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.PausedCondition):
		step.When += ", but only if you unpause the Cluster first"
	}
	return step
}
