// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// restoreInterval is how often a policy is read during its restore, since the restore of its status causes no event.
const restoreInterval = 2 * time.Second

// awaitRestore reports a policy that does not have its saved status yet. A Rollout that was created now would not know which
// releases have failed.
func (r *PolicyReconciler) awaitRestore(ctx context.Context, p *fleetv1.RolloutPolicy) (reconcile.Result, error) {
	why := policy.Waiting{
		Reason:  policy.ReasonPlanning,
		Message: "its restore from a backup has not finished; repeat that, or remove the annotation " + fleetv1.RestoringAnnotation,
	}
	before := p.DeepCopy()
	p.Status = outcome.NotReady(model.NewSnapshot(p.Namespace, r.HubNamespace).Series(p), why, r.Clock.Now())
	p.Status.ClusterNames = before.Status.ClusterNames // No cluster was read.
	var err error
	if !equality.Semantic.DeepEqual(before.Status, p.Status) {
		err = r.Hub.Status().Patch(ctx, p, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	}
	if apierrors.IsConflict(err) { // The saved status has arrived.
		err = nil
	}
	return reconcile.Result{RequeueAfter: restoreInterval}, client.IgnoreNotFound(err)
}
