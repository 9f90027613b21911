// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package findings

import (
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
)

// DeclaredCluster is a cluster with the path of its files.
type DeclaredCluster struct {
	Cluster *fleetv1.WorkloadCluster
	Path    string
}

// CommitPrediction is a commit that a plan expects.
type CommitPrediction struct {
	DeclaredCluster

	// Earlier are the edits of the previous steps for this cluster, in order.
	Earlier, Edits []commit.Edit
	// Others are all clusters that are declared on the same branch.
	Others []DeclaredCluster
}

// Rendering is what the rendered objects show about a Prediction.
type Rendering struct {
	// Source is what was rendered, such as a Kustomization or a directory. It is empty if no rendered object shows the commit.
	Source string
	// Refusal names a setting with which the GitOps tool would not apply the commit.
	Refusal string
	// Warnings describe harm. Notes describe what is uncertain or was not checked.
	Warnings, Notes []string
}
