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
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
)

// inheritCancellation keeps the next Rollout from starting if an earlier policy of the same name has stopped its target. With several
// versions, only its step counts as cancelled.
func (r *PolicyReconciler) inheritCancellation(ctx context.Context, p *fleetv1.RolloutPolicy, d *model.Steps) error {
	start := d.Start
	if start == nil || !start.Step && start.Number > 1 {
		return nil
	}
	why, last, err := r.inherited(ctx, p, start.Target)
	if why.Reason == "" {
		return err
	}
	if last == nil || !start.Step {
		d.Start = nil
		d.Problem = why
		return nil
	}
	i := slices.IndexFunc(d.Steps, func(step fleetv1.PolicyStep) bool { return step.Next == start.Target.Version })
	if i < 0 || isOwnRecord(p, last, start) {
		return nil
	}
	step := &d.Steps[i]
	step.Rollout = last.Spec.Rollout.Name
	step.Version = start.Target.Version
	step.Values = model.Fingerprint(start.Target)
	step.Phase = fleetv1.RolloutCancelled
	d.Start = nil
	d.Recheck = r.Clock.Now().Add(staleCacheDelay)
	return nil
}

// inherited returns why a target must not start because of an earlier policy with the same name and target. Either that
// policy's Rollout has not ended, or it was cancelled, in which case its record is returned too. Recreating a policy
// does not override a cancellation.
func (r *PolicyReconciler) inherited(ctx context.Context, p *fleetv1.RolloutPolicy, target fleetv1.Target) (policy.Waiting, *fleetv1.RolloutRecord, error) {
	all, err := kube.List[fleetv1.Rollout](ctx, r.Live, client.InNamespace(p.Namespace), client.MatchingLabels{model.PolicyLabel: p.Name})
	if err != nil {
		return policy.Waiting{}, nil, err
	}
	for _, ro := range all {
		if ro.Spec.Policy.UID != p.UID && isOpen(ro) && sameTarget(ro.Spec.Target, target) {
			message := fmt.Sprintf("waiting for Rollout %s, of a deleted policy with this name, to end", ro.Name)
			return policy.Waiting{Reason: policy.ReasonPlanning, Message: message}, nil, nil
		}
	}
	last, err := LastRecord(ctx, r.Live, client.ObjectKeyFromObject(p), target)
	if err != nil || last == nil || last.Spec.Phase != fleetv1.RolloutCancelled {
		return policy.Waiting{}, nil, err
	}
	name := p.Name
	if slices.ContainsFunc(all, func(ro *fleetv1.Rollout) bool { return ro.UID == last.Spec.Rollout.UID }) {
		name = last.Spec.Rollout.Name
	}
	message := fmt.Sprintf("an earlier policy of this name had the same target, and its Rollout %s was "+
		"cancelled at %s; to upgrade anyway: windlass restart %s -n %s", last.Spec.Rollout.Name, fleetv1.UntilText(last.Spec.EndedAt), name, p.Namespace)
	return policy.Waiting{Reason: string(fleetv1.RolloutCancelled), Message: message}, last, nil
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

// sameTarget reports whether two targets are the same. Both have their defaults filled in (see model.Resolve).
func sameTarget(a, b fleetv1.Target) bool { return equality.Semantic.DeepEqual(a, b) }
