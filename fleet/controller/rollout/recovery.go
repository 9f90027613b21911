// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// recoverOrDecide retries a cluster if that is due, and otherwise decides. As for a user's action, it writes the ClusterUpgrade first.
func (r *Reconciler) recoverOrDecide(ctx context.Context, h model.Hub) (reconcile.Result, error) {
	a, now := h.DueRetry(), r.Clock.Now()
	if a == nil {
		return r.decide(ctx, h)
	}
	o := policy.Act(fleetFor(h, a), policy.Action{Name: a.Name, Verb: policy.VerbRetry, Clusters: a.Spec.Clusters}, now)
	if o.Refused {
		return r.decide(ctx, h)
	}
	if err := r.actionRunner().actOnClusters(ctx, h, a, o.Clusters, false); err != nil {
		_, stopErr := r.decide(ctx, h) // A retry that cannot be written must not delay a stop.
		return reconcile.Result{}, errors.Join(err, stopErr)
	}
	status := outcome.Acted(h.Rollout, a, o, now)
	status.Actions[len(status.Actions)-1].Automatic = true
	return reconcile.Result{}, r.reportStatus(ctx, h.Rollout, status, policy.Fleet{}, policy.Decision{}) // The write triggers the next reconcile.
}

// withRecovery returns a decision whose wait requires no action if the hub expects to end it by itself.
func withRecovery(h model.Hub, f policy.Fleet, d policy.Decision, now time.Time) policy.Decision {
	if !h.Policy.RecoversAutomatically(h.Rollout) || d.Waiting == nil || !d.Waiting.RequiresAction {
		return d
	}
	decided := *h.Rollout
	decided.Status = outcome.Rollout(h.Rollout, f, d, now)
	h.Rollout = &decided
	if d.Waiting = h.AwaitRecovery(d.Waiting, now); !d.Waiting.RequiresAction {
		d.Recheck = policy.Earlier(d.Recheck, d.Waiting.Until)
	}
	return d
}
