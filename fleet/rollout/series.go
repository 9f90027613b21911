// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/catalog"
	"github.com/windlass-dev/windlass/fleet/objects"
	"github.com/windlass-dev/windlass/fleet/observe"
)

// Catalogs is the controller that keeps VersionCatalogs up to date.
type Catalogs = catalog.Reconciler

// readSeries reads the objects of a policy, apart from its followers.
func readSeries(ctx context.Context, hub client.Reader, p *fleetv1.RolloutPolicy) (s observe.Series, err error) {
	s.Policy = p
	s.Inventory, err = inventory(ctx, hub, p.Namespace)
	if err := cmp.Or(err, readAll(ctx, hub, p.Namespace, &s.Inventory.Upgrades)); err != nil {
		return s, err
	}
	if s.Rollouts, err = rolloutsOf(ctx, hub, p); err != nil {
		return s, err
	}
	s.Rollouts, s.Inventory.Upgrades = observe.Migrate(s.Rollouts, s.Inventory.Upgrades, s.Inventory.Clusters)
	if s.Catalog, err = getOptional[fleetv1.VersionCatalog](ctx, hub, p.Namespace, p.Spec.Target.Catalog()); err != nil || p.Spec.Target.Follow == nil {
		return s, err
	}
	s.After, err = getOptional[fleetv1.RolloutPolicy](ctx, hub, p.Namespace, p.Spec.Target.Follow.After)
	return s, err
}

// readFollowers adds the policies that follow this one, and the checks with which it observes its clusters.
func readFollowers(ctx context.Context, hub client.Reader, s *observe.Series) error {
	p := s.Policy
	policies, err := objects.List[fleetv1.RolloutPolicy](ctx, hub, client.InNamespace(p.Namespace), client.UnsafeDisableDeepCopy)
	s.Followers = observe.Followers(p.Name, policies)
	if err != nil || !slices.ContainsFunc(s.Rollouts, func(ro *fleetv1.Rollout) bool { return len(ro.Status.Checks) > 0 }) {
		return err
	}
	return cmp.Or(readAll(ctx, hub, p.Namespace, &s.Checks), readAll(ctx, hub, p.Namespace, &s.CheckRuns))
}

// readStages adds the objects on which follow.afterTimeout depends.
func (r *PolicyReconciler) readStages(ctx context.Context, s *observe.Series) error {
	if f := s.Policy.Spec.Target.Follow; f == nil || f.AfterTimeout == nil {
		return nil
	}
	namespace, stages := s.Policy.Namespace, &s.Stages
	stages.RunningSince = r.runningSince
	err := cmp.Or(
		readAll(ctx, r.Hub, namespace, &stages.Policies),
		readAll(ctx, r.Hub, namespace, &stages.Rollouts),
		appendCopies(ctx, r.Hub, namespace, &stages.Freezes),
	)
	if err != nil || r.HubNamespace == "" || r.HubNamespace == namespace {
		return err
	}
	return appendCopies(ctx, r.Hub, r.HubNamespace, &stages.Freezes)
}

// rolloutsOf returns the Rollouts of a policy. A policy with another UID is another policy.
func rolloutsOf(ctx context.Context, c client.Reader, p *fleetv1.RolloutPolicy) ([]*fleetv1.Rollout, error) {
	all, err := objects.List[fleetv1.Rollout](ctx, c, client.InNamespace(p.Namespace), client.MatchingLabels{observe.PolicyLabel: p.Name})
	return slices.DeleteFunc(all, func(ro *fleetv1.Rollout) bool { return ro.Spec.Policy.UID != p.UID }), err
}

// getOptional returns the named object, or nil if the name is empty or the object does not exist.
func getOptional[T any, P object[T]](ctx context.Context, c client.Reader, namespace, name string) (o P, err error) {
	if name == "" {
		return o, nil
	}
	found := P(new(T))
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, found); err != nil {
		return o, client.IgnoreNotFound(err)
	}
	return found, nil
}

// followers returns requests for the policies that use a catalog or follow another policy.
func (r *PolicyReconciler) followers(ctx context.Context, o client.Object) []reconcile.Request {
	return objects.Requests(ctx, r.Hub, o.GetNamespace(), func(p *fleetv1.RolloutPolicy) bool {
		f := p.Spec.Target.Follow
		return p.Spec.Target.Catalog() == o.GetName() || f != nil && f.After == o.GetName()
	})
}
