// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package draft

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// awaitsConsent reports whether a cluster loses its quorum while a control plane machine is upgraded in place, and lacks the annotation
// that accepts this.
func awaitsConsent(wc *fleetv1.WorkloadCluster) bool {
	const smallestWithQuorum = 3
	cp := wc.Status.ControlPlane
	if cp == nil || cp.Replicas >= smallestWithQuorum || wc.Status.SingleControlPlaneAllowed {
		return false
	}
	return model.SupportsInPlace(wc) || cp.RestartsInPlace
}

// allowDowntime returns a step for each of the clusters that is upgraded only once its owner accepts downtime of its API.
func allowDowntime(clusters []*fleetv1.WorkloadCluster) (steps []Step) {
	for _, wc := range clusters {
		if !awaitsConsent(wc) {
			continue
		}
		annotate := advice.Step{
			Tool: advice.MemberKubectl, Verb: "annotate", Args: []string{"clusters.cluster.x-k8s.io/" + wc.Spec.Cluster.Name},
			Namespace: wc.Spec.Cluster.Namespace, Flags: []string{"--overwrite", fleetv1.AllowSingleControlPlaneAnnotation + "=true"},
		}
		steps = append(steps, Step{
			Reason: "With fewer than 3 control plane machines, the Kubernetes API is down while one is upgraded, so such a cluster is not " +
				"upgraded until you accept that in its management cluster " + wc.Spec.ManagementCluster,
			Command: annotate.Command("", ""),
		})
	}
	return steps
}
