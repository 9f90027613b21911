// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/check/runs"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// storeStaging stores the suspensions of a policy with followers, and observes its clusters for them. That precedes its next Rollout,
// which may replace a suspended artifact.
func storeStaging(ctx context.Context, hub client.Client, s observe.Series, staging observe.Staging) error {
	if len(s.Followers) == 0 {
		return nil
	}
	p := s.Policy
	status := *p.Status.DeepCopy()
	status.Suspensions = staging.Suspensions
	if _, err := objects.WriteStatus(ctx, hub, p, &p.Status, status); err != nil {
		return client.IgnoreNotFound(err)
	}
	existing := slices.DeleteFunc(slices.Clone(s.CheckRuns), func(run *fleetv1.CheckRun) bool {
		return !run.Spec.Observes || run.Labels[observe.PolicyLabel] != p.Name
	})
	return cmp.Or(runs.Sync(ctx, hub, staging.Runs, existing), keepBaselines(ctx, hub, s, staging.Broken))
}

// keepBaselines makes the next upgrade of a broken cluster compare with its state before the damage. Otherwise an image with the
// same fault would pass. While its rollout runs, that maintains the annotation.
func keepBaselines(ctx context.Context, hub client.Writer, s observe.Series, broken []*fleetv1.ClusterUpgrade) error {
	clusters, rollouts, baselines := observe.ByName(s.Inventory.Clusters), observe.ByName(s.Rollouts), lastBaselines(s.CheckRuns)
	for _, cu := range broken {
		wc := clusters[cu.Spec.WorkloadCluster.Name]
		if _, marked := wc.Annotations[fleetv1.UncheckedAnnotation]; marked || isOpen(rollouts[cu.Spec.Rollout.Name]) {
			continue
		}
		if err := (uncheckedChange{cluster: wc, baseline: baselines[cu.Name]}).write(ctx, hub); err != nil {
			return err
		}
	}
	return nil
}
