// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package released

import (
	"context"
	"errors"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
)

// A scenario with the policy WithIncident has waiting policies whose status a new hub could not derive again.
const (
	// WithIncident has a canary of its name, whose first new machine has the wrong kubelet. That Cluster records the failed artifact.
	WithIncident = WaitPrefix + "incident"
	// WithTimeout waits for slowStaging, and its clock for follow.afterTimeout runs.
	WithTimeout = WaitPrefix + "timeout"
	slowStaging = WaitPrefix + "slow-staging"
)

// createForIncident creates the clusters of WithIncident and slowStaging.
func (f *Fleet) createForIncident(ctx context.Context, scenario []*unstructured.Unstructured) error {
	if !hasPolicy(scenario, WithIncident) {
		return nil
	}
	return errors.Join(f.createReplaceable(ctx, WithIncident), f.createWithImage(ctx, slowStaging))
}

// breakCanary starts a policy, fails the upgrade of the cluster of its name, and waits until that Cluster records the failure.
func (f *Fleet) breakCanary(ctx context.Context, name string) error {
	if err := f.unpause(ctx, name); err != nil {
		return err
	}
	if err := f.awaitControlPlane(ctx, name, NextMinor); err != nil {
		return err
	}
	if err := f.replaceWithWrongKubelet(ctx, name); err != nil {
		return err
	}
	return poll(ctx, func() bool {
		failed, err := f.FailedArtifacts(ctx, name)
		return err == nil && failed != ""
	})
}

func (f *Fleet) replaceWithWrongKubelet(ctx context.Context, cluster string) error {
	return f.replaceMachine(ctx, cluster+"-cp-0", NextMinor, clusterSpec(cluster).Version())
}

// FailedArtifacts returns the value of fleetv1.FailedArtifactsAnnotation on a Cluster of Provider.
func (f *Fleet) FailedArtifacts(ctx context.Context, cluster string) (string, error) {
	all, err := f.Annotations(ctx, Provider, cluster)
	return all["Cluster/"+cluster][fleetv1.FailedArtifactsAnnotation], err
}
