// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package observe

import (
	"crypto/sha256"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// forgivenName is the name of the recovery with which an earlier release has recorded a forgiven check. It is the same in each Rollout of the artifact.
func forgivenName(cu *fleetv1.ClusterUpgrade) string {
	sum := sha256.Sum256([]byte(cu.Spec.WorkloadCluster.Name + " " + cu.Spec.Artifact))
	return fmt.Sprintf("recovery-check-%x", sum[:5])
}

// ForgivenAt returns when a Rollout has forgiven a check for the cluster and the artifact of an upgrade, or nil.
//
// Deprecated: Use status.incidents of the policy.
func ForgivenAt(ro *fleetv1.Rollout, cu *fleetv1.ClusterUpgrade) *metav1.Time {
	if a := findRecovery(&ro.Status, forgivenName(cu)); a != nil {
		return &a.At
	}
	return nil
}

// ForgivenText describes a forgiven run.
//
// Deprecated: Use status.incidents of the policy.
func ForgivenText(run *fleetv1.CheckRun, path string) string {
	return fmt.Sprintf("check %s had failed in %s, and passes again", run.Spec.Check, path)
}
