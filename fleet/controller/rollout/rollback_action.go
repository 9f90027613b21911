// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/model/outcome"
	"github.com/windlass-dev/windlass/policy"
)

// rollBack applies a Rollback action. It creates the Rollout, then ends the upgrade that this undoes, and then records the action.
// After a crash it finds that Rollout, and makes the remaining writes.
func (r actionRunner) rollBack(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction, now time.Time) (*fleetv1.RecordedAction, error) {
	ro, refusal, err := r.createRollback(ctx, h, a)
	if err != nil {
		return nil, err
	}
	if refusal != "" {
		return nil, r.writeResult(ctx, a, fleetv1.ActionRefused, refusal, now)
	}
	if undone := model.ByName(h.ClusterUpgrades)[ro.Spec.Rollback.Upgrade]; undone != nil {
		spec := undone.Spec
		spec.RolledBackBy = ro.Name
		if err := r.writer.writeSpecs(ctx, []desiredSpec{{undone, spec}}); err != nil {
			return nil, err
		}
	}
	message := describeRollback(ro)
	if h.Rollout.Status.EndedAt == nil {
		err = r.writer.writeStatus(ctx, h.Rollout, outcome.Acted(h.Rollout, a, policy.Outcome{Message: message}, now))
	}
	return &fleetv1.RecordedAction{Message: message, At: metav1.NewTime(now)}, err
}

func (r actionRunner) createRollback(ctx context.Context, h model.Hub, a *fleetv1.RolloutAction) (ro *fleetv1.Rollout, refusal string, err error) {
	switch {
	case h.Policy == nil:
		return nil, fmt.Sprintf("RolloutPolicy %s no longer exists", h.Rollout.Spec.Policy.Name), nil
	case len(a.Spec.Clusters) != 1:
		return nil, "spec.clusters: must be one cluster with Rollback, for example [mgmt-a/shop/eu-1]", nil
	}
	s, err := withLiveRollouts(ctx, r.live, h.OwnSeries())
	if err != nil {
		return nil, "", err
	}
	if i := slices.IndexFunc(s.OwnRollouts, func(ro *fleetv1.Rollout) bool { return ro.IsRollback() && createdFor(ro, a) }); i >= 0 {
		return s.OwnRollouts[i], "", nil
	}
	spec, refusal := s.RequestedRollback(a.Spec.Clusters[0])
	if refusal != "" {
		return nil, refusal, nil
	}
	spec.Action = a.Name
	spec.Rollback.By = a.Spec.By
	spec.Rollback.Reason = fleetv1.BoundTo(fleetv1.MaxText, a.Spec.Reason)
	ro, err = createRollout(ctx, r.hub, h.Policy, spec)
	if apierrors.IsAlreadyExists(err) {
		return nil, fmt.Sprintf("an earlier action with this name has created rollout %s; to repeat it, use another name", ro.Name), nil
	}
	return ro, "", err
}

func describeRollback(ro *fleetv1.Rollout) string {
	undo := ro.Spec.Rollback
	if undo.Correction {
		return fmt.Sprintf("%s cannot go back, so rollout %s corrects it to %s", undo.Cluster, ro.Name, undo.To)
	}
	return fmt.Sprintf("rollout %s returns %s to %s", ro.Name, undo.Cluster, undo.To)
}
