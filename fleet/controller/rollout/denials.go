// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"errors"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// reportDenial returns an error unchanged. If it is a denied write, it first reports it in the status of the Rollout, which the failed
// reconcile would leave as it was. A halted Rollout keeps its reason, and requires action anyway.
func (r *Reconciler) reportDenial(ctx context.Context, ro *fleetv1.Rollout, reason string, err error) error {
	if !kube.IsDenied(err) || ro.Status.Phase == fleetv1.RolloutHalted {
		return err
	}
	return errors.Join(err, r.writer().writeStatus(ctx, ro, outcome.Denied(ro, reason, err, r.Clock.Now())))
}

// reportDenial is the same for a policy whose next Rollout cannot be created.
func (r *PolicyReconciler) reportDenial(ctx context.Context, p *fleetv1.RolloutPolicy, err error) error {
	if !kube.IsDenied(err) {
		return err
	}
	why := policy.Waiting{Reason: policy.ReasonRequestFailed, Message: "the hub's API server denies a write: " + err.Error()}
	return errors.Join(err, r.reportProblem(ctx, p, why))
}
