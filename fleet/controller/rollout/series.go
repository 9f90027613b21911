// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// readSeries reads the objects of a policy, which must not be modified.
func (r *PolicyReconciler) readSeries(ctx context.Context, p *fleetv1.RolloutPolicy) (model.Series, error) {
	s, err := load.Snapshot(ctx, r.Hub, p.Namespace, r.HubNamespace, model.SeriesKinds)
	s.RunningSince = r.runningSince
	return s.Migrated().Series(p), err
}

// withLiveRollouts reads the Rollouts of the policy again without the cache, which may lack one that was just created.
func withLiveRollouts(ctx context.Context, live client.Reader, series model.Series) (model.Series, error) {
	s, p := series.Snapshot, series.Policy
	own, err := rolloutsOf(ctx, live, p)
	others := slices.DeleteFunc(slices.Clone(s.Rollouts), func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.UID == p.UID })
	s.Rollouts = slices.Concat(others, own)
	return s.Migrated().Series(p), err
}

// rolloutsOf returns the Rollouts of a policy. A policy with another UID is another policy.
func rolloutsOf(ctx context.Context, c client.Reader, p *fleetv1.RolloutPolicy) ([]*fleetv1.Rollout, error) {
	all, err := kube.List[fleetv1.Rollout](ctx, c, client.InNamespace(p.Namespace), client.MatchingLabels{model.PolicyLabel: p.Name})
	return slices.DeleteFunc(all, func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.UID != p.UID }), err
}

// followers returns requests for the policies that use a catalog, or that follow or are linked to another policy.
func (r *PolicyReconciler) followers(ctx context.Context, o client.Object) []reconcile.Request {
	return kube.Requests(ctx, r.Hub, o.GetNamespace(), func(p *fleetv1.RolloutPolicy) bool {
		if other, is := o.(*fleetv1.RolloutPolicy); is && slices.Contains(other.Spec.PatchedBy, p.Name) {
			return true
		}
		f := p.Spec.Target.Follow
		return p.Spec.Target.Catalog() == o.GetName() || slices.Contains(p.Spec.PatchedBy, o.GetName()) || f != nil && f.After == o.GetName()
	})
}
