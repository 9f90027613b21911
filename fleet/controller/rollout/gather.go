// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
)

// gather reads the inputs of a decision. current is false while the cache lacks this controller's last write. A new
// leader lists the Rollouts and ClusterUpgrades once without the cache (invariant "Intent before effect").
func (r *Reconciler) gather(ctx context.Context, ro *fleetv1.Rollout) (h model.Hub, inv model.Inventory, current bool, err error) {
	h = model.Hub{Rollout: ro, Compiled: &r.compiled}
	if current, err = r.readOwnObjects(ctx, &h); err != nil || !current {
		return h, inv, false, err
	}
	if err := cmp.Or(r.inputs().readControls(ctx, &h), r.readApprovals(ctx, &h), r.inputs().readChecks(ctx, &h)); err != nil {
		return h, inv, false, err
	}
	inv, err = inventory(ctx, r.Hub, ro.Namespace)
	h.Members, h.WorkloadClusters, h.HealthAsOf = inv.Members, inv.Clusters, r.healthAsOf(inv)
	h.Repositories = inv.Repositories
	err = cmp.Or(err, readAll(ctx, r.Hub, ro.Namespace, &h.Catalogs))
	return h, inv, true, err
}

// readOwnObjects reads the objects that this controller writes, and reports whether all its writes are included.
func (r *Reconciler) readOwnObjects(ctx context.Context, h *model.Hub) (current bool, err error) {
	ro, reader := h.Rollout, client.Reader(r.Hub)
	known := r.fresh.isKnown(ro.Namespace)
	if !known {
		reader = r.Live
	}
	seen := map[types.UID]string{}
	if h.Upgrades, err = listWithVersions[fleetv1.ClusterUpgrade](ctx, reader, ro.Namespace, seen); err != nil {
		return false, err
	}
	if h.Rollouts, err = listWithVersions[fleetv1.Rollout](ctx, reader, ro.Namespace, seen); err != nil {
		return false, err
	}
	if known {
		seen[ro.UID] = ro.ResourceVersion
		return r.fresh.fresh(ro.Namespace, seen)
	}
	r.fresh.reset(ro.Namespace, seen)
	for _, live := range h.Rollouts {
		if live.UID == ro.UID {
			h.Rollout, current = live, true
		}
	}
	return current, nil
}

// listWithVersions returns the objects of a kind, and adds their resourceVersions to seen. They must not be modified, because
// copying a whole fleet for each decision would cost more than the decision.
func listWithVersions[T any, P object[T]](ctx context.Context, c client.Reader, namespace string, seen map[types.UID]string) ([]P, error) {
	all, err := kube.Shared[T, P](ctx, c, namespace)
	for _, o := range all {
		seen[o.GetUID()] = o.GetResourceVersion()
	}
	return all, err
}

// inputs finds the cached objects that a Rollout depends on, and the Rollouts that depend on an object. It is safe for
// concurrent use.
type inputs struct {
	hub          client.Reader
	hubNamespace string
}

// readControls reads the objects with which users stop a rollout: actions, policies, calendars, Freezes and the catalog.
func (in inputs) readControls(ctx context.Context, h *model.Hub) (err error) {
	namespace := h.Rollout.Namespace
	h.Actions, err = pendingActions(ctx, in.hub, client.ObjectKeyFromObject(h.Rollout))
	err = cmp.Or(err, appendCopies(ctx, in.hub, namespace, &h.Policies), appendCopies(ctx, in.hub, namespace, &h.Calendars),
		appendCopies(ctx, in.hub, namespace, &h.Freezes))
	if err == nil && in.hubNamespace != "" && in.hubNamespace != namespace {
		err = appendCopies(ctx, in.hub, in.hubNamespace, &h.Freezes)
	}
	if h.Relate(); err == nil && h.Policy != nil {
		h.Catalog, err = getOptional[fleetv1.VersionCatalog](ctx, in.hub, namespace, h.Policy.Spec.Target.Catalog())
		err = cmp.Or(err, in.dropDeletedExpedites(ctx, h.Policy))
	}
	return err
}

func (r *Reconciler) readApprovals(ctx context.Context, h *model.Hub) (err error) {
	if h.Approvals, err = kube.List[fleetv1.Approval](ctx, r.Hub, client.InNamespace(h.Rollout.Namespace)); err != nil {
		return err
	}
	another := func(a *fleetv1.Approval) bool { return a.Spec.Rollout != h.Rollout.Name }
	h.Approvals = slices.DeleteFunc(h.Approvals, another)
	h.AuthorsVerified = r.verifiedAuthors(ctx, h.Approvals)
	return nil
}

// verifiedAuthors returns a function that reports whether the API server verified the author of an Approval. If that is
// not known, no author counts as verified: waves that need approval wait, and everything else continues
// (invariant "Unknown is never success").
func (r *Reconciler) verifiedAuthors(ctx context.Context, approvals []*fleetv1.Approval) func(*fleetv1.Approval) bool {
	r.authorsUnknown = false
	if r.AuthorsVerified == nil || len(approvals) == 0 {
		return nil
	}
	verified, err := r.AuthorsVerified(ctx, approvals)
	r.authorsUnknown = err != nil
	if err != nil {
		log.FromContext(ctx).Error(err, "checking whether the authors of Approvals are verified")
		return nil
	}
	return verified
}

func inventory(ctx context.Context, hub client.Reader, namespace string) (inv model.Inventory, err error) {
	members, err := kube.Shared[fleetv1.ManagementCluster](ctx, hub, namespace)
	inv.Members = model.ByName(members)
	err = cmp.Or(err, readAll(ctx, hub, namespace, &inv.Clusters), readAll(ctx, hub, namespace, &inv.Repositories))
	return inv, err
}

type object[T any] interface {
	*T
	client.Object
}

// readAll reads the objects of a kind without copying them.
func readAll[T any, P object[T]](ctx context.Context, c client.Reader, namespace string, into *[]P) (err error) {
	*into, err = kube.Shared[T, P](ctx, c, namespace)
	return err
}

func appendCopies[T any, P object[T]](ctx context.Context, c client.Reader, namespace string, to *[]P) error {
	all, err := kube.List[T, P](ctx, c, client.InNamespace(namespace))
	*to = append(*to, all...)
	return err
}
