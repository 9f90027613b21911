// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package notify

import (
	"context"
	"errors"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/view/advice"
)

// storeInPolicies keeps status.actionRequired current. A generation gets it only in its second poll, so that the health check of a
// GitOps tool passes for the sync that carries a correction.
func (r *RequiredActions) storeInPolicies(ctx context.Context, policies []*fleetv1.RolloutPolicy, items []advice.Item) error {
	if r.Writer == nil {
		return nil
	}
	var errs []error
	pending := map[types.UID]int64{}
	for _, cached := range policies {
		var action *fleetv1.RequiredAction
		if i := slices.IndexFunc(items, func(item advice.Item) bool { return item.Affects(cached) }); i >= 0 {
			pending[cached.UID] = cached.Generation
			if r.pending[cached.UID] != cached.Generation {
				continue
			}
			action = &fleetv1.RequiredAction{Reason: items[i].Reason, Message: fleetv1.Bound(items[i].What), ObservedGeneration: cached.Generation}
		}
		p := cached.DeepCopy()
		_, err := kube.WriteStatus(ctx, r.Writer, p, &p.Status.ActionRequired, action)
		errs = append(errs, client.IgnoreNotFound(err))
	}
	r.pending = pending
	return errors.Join(errs...)
}
