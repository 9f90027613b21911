// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// Proposed is a policy and its cluster in Provider. In the record, its proposal of NextMinor awaits a merge.
const Proposed = "proposed"

// createForProposal creates the cluster Proposed, and declares it in the repository.
func (f *Fleet) createForProposal(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Proposed) {
		return nil
	}
	f.Git.Commit("Declare "+Proposed, map[string]string{valuesFile(Proposed): initialValues})
	return f.createReplaceable(ctx, Proposed)
}

// awaitProposal waits until the hub has pushed the branch for Proposed.
func (f *Fleet) awaitProposal(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, Proposed) {
		return nil
	}
	if err := poll(ctx, func() bool { return f.Proposal(ctx) != nil }); err != nil {
		return fmt.Errorf("waiting for the proposal of %s: %w", Proposed, err)
	}
	return nil
}

// Proposal returns the proposal for Proposed; nil unless it awaits a merge and can be read.
func (f *Fleet) Proposal(ctx context.Context) *fleetv1.Proposal {
	var all fleetv1.ClusterUpgradeList
	if err := f.Hub.Client.List(ctx, &all); err != nil {
		return nil
	}
	for _, cu := range all.Items {
		if cu.Spec.Cluster.Name == Proposed {
			return cu.Status.AwaitedProposal()
		}
	}
	return nil
}

// Merge squashes a branch for Proposed into the main branch, as a reviewer does.
func (f *Fleet) Merge(branch string) {
	file := valuesFile(Proposed)
	f.Git.Commit("Merge "+branch, map[string]string{file: f.Git.Files(branch)[file]})
}
