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
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// readSeries reads the objects of a policy, which must not be modified. n has what the hub adds to those of its namespace.
func readSeries(ctx context.Context, hub client.Reader, p *fleetv1.RolloutPolicy, n model.Namespace) (s model.Series, err error) {
	ns := p.Namespace
	n.Inventory, err = inventory(ctx, hub, ns)
	err = cmp.Or(err, readAll(ctx, hub, ns, &n.Inventory.Upgrades), readAll(ctx, hub, ns, &n.Rollouts),
		readAll(ctx, hub, ns, &n.Policies), readAll(ctx, hub, ns, &n.Catalogs), appendCopies(ctx, hub, ns, &n.Freezes))
	if slices.ContainsFunc(n.Rollouts, func(ro *fleetv1.Rollout) bool { return len(ro.Status.Checks) > 0 }) {
		err = cmp.Or(err, readAll(ctx, hub, ns, &n.Checks), readAll(ctx, hub, ns, &n.CheckRuns))
	}
	s = n.Series(p)
	s.Rollouts, s.Inventory.Upgrades = model.Migrate(s.Rollouts, s.Inventory.Upgrades, s.Inventory.Clusters)
	return s, err
}

// readSeries includes the facts about the hub on which follow.afterTimeout depends.
func (r *PolicyReconciler) readSeries(ctx context.Context, p *fleetv1.RolloutPolicy) (model.Series, error) {
	n := model.Namespace{RunningSince: r.runningSince}
	if r.HubNamespace != "" && r.HubNamespace != p.Namespace {
		if err := appendCopies(ctx, r.Hub, r.HubNamespace, &n.Freezes); err != nil {
			return model.Series{}, err
		}
	}
	return readSeries(ctx, r.Hub, p, n)
}

// rolloutsOf returns the Rollouts of a policy. A policy with another UID is another policy.
func rolloutsOf(ctx context.Context, c client.Reader, p *fleetv1.RolloutPolicy) ([]*fleetv1.Rollout, error) {
	all, err := kube.List[fleetv1.Rollout](ctx, c, client.InNamespace(p.Namespace), client.MatchingLabels{model.PolicyLabel: p.Name})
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
