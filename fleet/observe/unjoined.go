// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// HasUnjoinedControlPlane reports whether a cluster of Canonical Kubernetes is not healthy, and has a control plane machine without a Node.
func HasUnjoinedControlPlane(wc *fleetv1.WorkloadCluster) bool {
	cp := value(wc.Status.ControlPlane)
	return cp.Snap != nil && !meta.IsStatusConditionTrue(wc.Status.Conditions, fleetv1.HealthyCondition) &&
		slices.ContainsFunc(cp.ByKubelet, func(c fleetv1.VersionCount) bool { return c.Name == unknown })
}
