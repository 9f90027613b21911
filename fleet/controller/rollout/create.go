// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"
	"fmt"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/model"
)

// createRollout is the only function that creates a Rollout. The name follows from the target and the number, so repeating a
// request creates no duplicate: the error is then AlreadyExists, and the result has that name.
func createRollout(ctx context.Context, hub client.Writer, p *fleetv1.RolloutPolicy, spec fleetv1.RolloutSpec) (*fleetv1.Rollout, error) {
	spec.Policy = fleetv1.LocalRef{Name: p.Name, UID: p.UID}
	spec.Step = p.Spec.Target.HasSteps() && spec.Rollback == nil
	name := Name(p, spec.Target, spec.Number)
	if spec.Rollback != nil {
		name = model.RollbackName(spec)
	}
	ro := &fleetv1.Rollout{
		Namespace:   p.Namespace,
		Name:        name,
		Labels:      map[string]string{model.PolicyLabel: p.Name},
		Annotations: fleetv1.NotPruned(),
		Finalizers:  []string{fleetv1.RolloutFinalizer},
		Spec:        *spec.DeepCopy(), // The target may be that of a cached Rollout, and the response is decoded into it.
	}
	if err := hub.Create(ctx, ro); err != nil {
		return ro, fmt.Errorf("creating Rollout %s: %w", ro.Name, err)
	}
	return ro, nil
}

// Name returns the name of a Rollout (see model.RolloutName).
func Name(p *fleetv1.RolloutPolicy, target fleetv1.Target, number int64) string {
	return model.RolloutName(p, target, number)
}
