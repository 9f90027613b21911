// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/fleet/record"
	"github.com/windlass-dev/windlass/policy"
)

// inherited returns why a target must not start because of an earlier policy with the same name and target. Either that
// policy's Rollout has not ended, or it was cancelled, in which case its record is returned too. Recreating a policy
// does not override a cancellation.
func (r *PolicyReconciler) inherited(ctx context.Context, p *fleetv1.RolloutPolicy, target fleetv1.Target) (*notReady, *fleetv1.RolloutRecord, error) {
	all, err := objects.List[fleetv1.Rollout](ctx, r.Live, client.InNamespace(p.Namespace), client.MatchingLabels{observe.PolicyLabel: p.Name})
	if err != nil {
		return nil, nil, err
	}
	for _, ro := range all {
		if ro.Spec.Policy.UID != p.UID && isOpen(ro) && sameTarget(ro.Spec.Target, target) {
			return &notReady{policy.ReasonPlanning, fmt.Sprintf("waiting for Rollout %s, of a deleted policy with this name, to end", ro.Name)}, nil, nil
		}
	}
	last, err := record.Last(ctx, r.Live, client.ObjectKeyFromObject(p), target)
	if err != nil || last == nil || last.Spec.Phase != fleetv1.RolloutCancelled {
		return nil, nil, err
	}
	name := p.Name
	if slices.ContainsFunc(all, func(ro *fleetv1.Rollout) bool { return ro.UID == last.Spec.Rollout.UID }) {
		name = last.Spec.Rollout.Name
	}
	return &notReady{string(fleetv1.RolloutCancelled), fmt.Sprintf("an earlier policy of this name had the same target, and its Rollout %s was "+
		"cancelled at %s; to upgrade anyway: windlass restart %s -n %s", last.Spec.Rollout.Name, fleetv1.UntilText(last.Spec.EndedAt), name, p.Namespace)}, last, nil
}

// isOwnRecord reports whether a record with the target of the next Rollout belongs to this policy. The first Rollout is usually created in
// the same second as its policy, so only its name shows that.
func isOwnRecord(p *fleetv1.RolloutPolicy, r *fleetv1.RolloutRecord, next *fleetv1.RolloutSpec) bool {
	for number := range next.Number {
		if r.Spec.Rollout.Name == Name(p, next.Target, number) {
			return true
		}
	}
	return fleetv1.Instant(r.Spec.CreatedAt).After(p.CreationTimestamp.Time)
}
