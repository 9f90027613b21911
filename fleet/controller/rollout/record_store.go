// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package rollout

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
)

// +kubebuilder:rbac:groups=fleet.windlass.dev,resources=rolloutrecords,verbs=get;list;create

// WriteRecord creates the parts of a record. Existing parts are left unchanged, so it can be repeated after a crash. Part 1
// is created last, so its existence means that the record is complete.
func WriteRecord(ctx context.Context, hub client.Writer, parts []*fleetv1.RolloutRecord) error {
	if err := kube.Create(ctx, hub, parts[1:]...); err != nil {
		return err
	}
	return kube.Create(ctx, hub, parts[0])
}

// LastRecord returns part 1 of the record of the last rollout with a target that a policy of this name had, or nil. The target
// must be resolved.
func LastRecord(
	ctx context.Context, hub client.Reader, policy client.ObjectKey, target fleetv1.Target,
) (*fleetv1.RolloutRecord, error) {
	all, err := kube.List[fleetv1.RolloutRecord](ctx, hub, client.InNamespace(policy.Namespace),
		client.MatchingLabels(labels(policy.Name, target, 1)))
	var last *fleetv1.RolloutRecord
	for _, r := range all {
		if last == nil || fleetv1.Instant(r.Spec.EndedAt).After(fleetv1.Instant(last.Spec.EndedAt)) {
			last = r
		}
	}
	return last, err
}
