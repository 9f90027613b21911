// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/upgrade/method"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/commit"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// refuseAdopted keeps a cluster from starting that a tool has adopted since the planning, if its policy omits such clusters. One that has
// started is finished.
func (s *clusterSnapshot) refuseAdopted(ctx context.Context, hub client.Reader, ro *fleetv1.Rollout, now time.Time) (*clusterSnapshot, error) {
	cu, groups := s.Object, s.Observation.Groups
	isDirect := s.State.Present && s.Repository == nil && model.Traits(cu).WritesVersion
	if !isDirect || !method.Unfinished(groups) || cluster.Started(groups) {
		return s, nil
	}
	declarer := workload.DeclaredBy(&s.State)
	if !declarer.UndoesWrites() {
		return s, nil
	}
	p, wc := &fleetv1.RolloutPolicy{}, &fleetv1.WorkloadCluster{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: ro.Spec.Policy.Name}, p)
	if err != nil || !p.Spec.OmitsContinuouslyApplied() {
		return s, client.IgnoreNotFound(err)
	}
	if err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	if tool := wc.Status.GitOps; tool != nil && tool.IgnoresVersion {
		return s, nil
	}
	s.Repository = &method.Repository{Hub: hub}
	s.Repository.Reading = commit.Reading{At: now, Problem: policy.Waiting{
		Reason: policy.ReasonCommitRefused,
		Message: fmt.Sprintf("%s now keeps applying its version, and would undo a direct write; cancel and restart the rollout, which "+
			"then omits the cluster unless a ClusterRepository declares it", declarer.Name),
	}}
	return s.observeAgain(s.State), nil
}
