// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// FailedArtifactsAnnotation holds JSON: the `cluster` as namespace and name, and up to 8 `artifacts` that have failed there. It stays
// after the upgrade, for a hub that is restored.
// +windlass:annotation=Windlass;Cluster
const FailedArtifactsAnnotation = "windlass.dev/failed-artifacts"

// FailedArtifact is a version with its values that has failed in a cluster.
type FailedArtifact struct {
	// name of the artifact, such as "v1.36.7 with image=ami-0b7".
	// +required
	// +kubebuilder:validation:MaxLength=512
	Name string `json:"name"`
	// brokeAt is when the fault started.
	// +required
	BrokeAt metav1.Time `json:"brokeAt"`
}
