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
	"github.com/windlass-dev/windlass/fleet/controller/load"
	"github.com/windlass-dev/windlass/fleet/model"
)

// controlKinds are the kinds with which users stop a rollout, besides RolloutActions.
const controlKinds = model.KindPolicy | model.KindCatalog | model.KindCalendar | model.KindFreeze | model.KindHubFreeze

// gather reads the inputs of a decision. current is false while the cache lacks this controller's last write.
func (r *Reconciler) gather(ctx context.Context, ro *fleetv1.Rollout) (h model.Hub, current bool, err error) {
	s := model.NewSnapshot(ro.Namespace, r.HubNamespace)
	if ro, current, err = r.readOwnObjects(ctx, &s, ro); err != nil || !current {
		return h, false, err
	}
	if h, err = r.inputs().read(ctx, s, ro, model.HubKinds); err != nil {
		return h, false, err
	}
	h.PlanReason, h.PlanMessage = "", "" // The planner finds them again.
	h.Compiled = &r.compiled
	h.AuthorsVerified = r.verifiedAuthors(ctx, h)
	h.HealthAsOf = r.healthAsOf(h)
	return h, true, nil
}

// readOwnObjects reads the objects that this controller writes, and reports whether all its writes are included. A new leader lists
// them once without the cache (invariant "Intent before effect"), and then returns the live version of the Rollout.
func (r *Reconciler) readOwnObjects(ctx context.Context, s *model.Snapshot, ro *fleetv1.Rollout) (_ *fleetv1.Rollout, current bool, err error) {
	reader, known := client.Reader(r.Hub), r.fresh.isKnown(ro.Namespace)
	if !known {
		reader = r.Live
	}
	if err := load.Into(ctx, reader, s, model.KindRollout|model.KindClusterUpgrade); err != nil {
		return nil, false, err
	}
	seen := make(map[types.UID]string, len(s.ClusterUpgrades)+len(s.Rollouts))
	for _, cu := range s.ClusterUpgrades {
		seen[cu.UID] = cu.ResourceVersion
	}
	for _, other := range s.Rollouts {
		seen[other.UID] = other.ResourceVersion
	}
	if known {
		seen[ro.UID] = ro.ResourceVersion
		current, err = r.fresh.fresh(ro.Namespace, seen)
		return ro, current, err
	}
	r.fresh.reset(ro.Namespace, seen)
	for _, live := range s.Rollouts {
		if live.UID == ro.UID {
			return live, true, nil
		}
	}
	return nil, false, nil
}

// inputs finds the cached objects that a Rollout depends on, and the Rollouts that depend on an object. It is safe for
// concurrent use.
type inputs struct {
	hub          client.Reader
	hubNamespace string
}

// read adds some kinds to a Snapshot, and relates that and the pending actions to a Rollout.
func (in inputs) read(ctx context.Context, s model.Snapshot, ro *fleetv1.Rollout, kinds model.Kinds) (model.Hub, error) {
	actions, err := pendingActions(ctx, in.hub, client.ObjectKeyFromObject(ro))
	if err = cmp.Or(err, load.Into(ctx, in.hub, &s, kinds)); err != nil {
		return model.Hub{}, err
	}
	h := s.Hub(ro)
	h.PendingActions = actions
	err = in.dropDeletedExpedites(ctx, &h)
	return h, err
}

// verifiedAuthors returns a function that reports whether the API server verified the author of an Approval. If that is
// not known, no author counts as verified: waves that need approval wait, and everything else continues
// (invariant "Unknown is never success").
func (r *Reconciler) verifiedAuthors(ctx context.Context, h model.Hub) func(*fleetv1.Approval) bool {
	approvals := slices.DeleteFunc(slices.Clone(h.Approvals), func(a *fleetv1.Approval) bool { return a.Spec.Rollout != h.Rollout.Name })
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
