// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"time"

	"sigs.k8s.io/multicluster-runtime/pkg/multicluster"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
)

// HealthSource reports how current the inventory of each management cluster is.
type HealthSource interface {
	// ConfirmedAt returns when the management cluster last responded while all its watches were healthy.
	ConfirmedAt(multicluster.ClusterName) time.Time
	// Confirm probes the management cluster asynchronously.
	Confirm(context.Context, multicluster.ClusterName)
}

func (r *Reconciler) healthAsOf(h model.Hub) map[string]time.Time {
	if r.Health == nil {
		return nil
	}
	all := make(map[string]time.Time, len(h.Members))
	for name, mc := range h.Members {
		all[name] = r.Health.ConfirmedAt(member.Name(mc.Namespace, name))
	}
	return all
}

// confirmHealth probes the management clusters that a soak is waiting for. It returns when to decide again, or the zero
// time if there are none.
func (r *Reconciler) confirmHealth(ctx context.Context, ro *fleetv1.Rollout, d policy.Decision, now time.Time) time.Time {
	if len(d.AwaitsHealthOf) == 0 {
		return time.Time{}
	}
	for _, name := range d.AwaitsHealthOf {
		r.Health.Confirm(ctx, member.Name(ro.Namespace, name))
	}
	return now.Add(staleCacheDelay)
}
