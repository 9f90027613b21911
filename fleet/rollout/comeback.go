// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/record"
)

// stoppedBefore says why a policy without a Rollout starts none: an earlier policy of its name had the same target, and
// that was cancelled. To delete a policy and to create it again is not a new intent.
func (r *PolicyReconciler) stoppedBefore(
	ctx context.Context, p *fleetv1.RolloutPolicy, target fleetv1.Target,
) (*notReady, error) {
	all, err := objects.List[fleetv1.Rollout](ctx, r.Live, client.InNamespace(p.Namespace),
		client.MatchingLabels{observe.PolicyLabel: p.Name})
	if err != nil {
		return nil, err
	}
	for _, ro := range all {
		if ro.Status.EndedAt == nil && equality.Semantic.DeepEqual(ro.Spec.Target, target) {
			return &notReady{string(fleetv1.RolloutPlanning), fmt.Sprintf(
				"waiting for Rollout %s, of a deleted policy with this name, to end", ro.Name)}, nil
		}
	}
	last, err := record.Last(ctx, r.Live, client.ObjectKeyFromObject(p), target)
	if err != nil || last == nil || last.Spec.Phase != fleetv1.RolloutCancelled {
		return nil, err
	}
	next := "to upgrade anyway: windlass restart " + p.Name + " -n " + p.Namespace
	if slices.ContainsFunc(all, func(ro *fleetv1.Rollout) bool { return ro.UID == last.Spec.Rollout.UID }) {
		next = "to upgrade anyway: windlass restart " + last.Spec.Rollout.Name + " -n " + p.Namespace
	}
	return &notReady{string(fleetv1.RolloutCancelled), fmt.Sprintf("an earlier policy of this name had the same target, and "+
		"its Rollout %s was cancelled at %s; %s", last.Spec.Rollout.Name, fleetv1.UntilText(last.Spec.EndedAt), next)}, nil
}
