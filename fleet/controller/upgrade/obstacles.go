// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"slices"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/controller/inventory"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// findObstacle sets Observation.Obstacle and Refused from the node groups that have not been given the target.
func (s *clusterSnapshot) findObstacle(ctx context.Context, hub client.Reader, now time.Time) error {
	cu, ids := s.Object, s.awaitingTarget()
	if len(ids) == 0 {
		return nil
	}
	bypassed := model.Bypasses(cu, fleetv1.BypassObstacles, now)
	mc, recorded, state := &fleetv1.ManagementCluster{}, &fleetv1.WorkloadCluster{}, s.State
	err := cmp.Or(
		client.IgnoreNotFound(hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.ManagementCluster}, mc)),
		client.IgnoreNotFound(hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, recorded)))
	needsTemplates := cu.Spec.Upgrade.ImageCheck.Waits() || state.Lacks(s.Groups[0].Version)
	if model.Traits(cu).WritesVersion && needsTemplates && !bypassed {
		state.ReadUnwatched(func(namespace string, ref capi.Ref) nodeimage.Facts {
			facts, readErr := s.Writer.Facts(ctx, namespace, ref, cu.Spec.ClusterAPI.ImageList())
			err = cmp.Or(err, readErr)
			return facts
		})
	}
	state.RegisteredVariables = workload.VariableFields(cu.Spec.ClusterAPI)
	current := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{Cluster: cu.Spec.Cluster}, Status: inventory.Status("", state)}
	current.Status.UnheldPools = nil // The method checks those whenever a write is due, and knows the commit.
	current.Annotations = recorded.Annotations
	state.Sealer.SealStatus(cu.Spec.Cluster.Name, &recorded.Status) // Other upgrades may disclose more values than this one.
	inventory.AddSourceHistory(&current.Status, &recorded.Status, nil)
	u := model.UpgradeOf(current, mc, cu, now)
	u.Groups = slices.DeleteFunc(u.Groups, func(g fleetv1.OwnerStatus) bool { return !slices.Contains(ids, g.Kind+"/"+g.Name) })
	if !bypassed {
		s.Observation.Obstacle = u.Causes(policy.ReasonKnownObstacle)
	}
	u.Groups = awaitingWrite(u.Groups, s.Observation.Groups)
	s.Observation.Refused = cmp.Or(s.Observation.Refused, u.Causes(policy.ReasonVersionRefused))
	return err
}

// awaitingWrite keeps the node groups whose spec lacks the target. While an earlier one is still rolling out, no write is due.
func awaitingWrite(groups []fleetv1.OwnerStatus, observed []cluster.NodeGroup) []fleetv1.OwnerStatus {
	var ids []string
	for _, o := range observed {
		if o.Replacement.Spec == cluster.SpecRollingOut && len(ids) == 0 {
			return nil
		}
		if o.Replacement.Spec == cluster.SpecOutdated {
			ids = append(ids, o.ID())
		}
	}
	return slices.DeleteFunc(groups, func(g fleetv1.OwnerStatus) bool { return !slices.Contains(ids, g.Kind+"/"+g.Name) })
}

// awaitingTarget returns the IDs of those node groups for a new plan, when the next one may start, and while there is an obstacle.
func (s *clusterSnapshot) awaitingTarget() (ids []string) {
	o := &s.Observation
	due := o.Intent == policy.Run || o.Reason == "" || o.Reason == policy.ReasonKnownObstacle || o.Reason == policy.ReasonVersionRefused
	if !due || !o.Access || cluster.Final(o.Phase) || slices.ContainsFunc(o.Groups, cluster.NodeGroup.InProgress) {
		return nil
	}
	for _, g := range o.Groups {
		if !g.Upgraded() {
			ids = append(ids, g.ID())
		}
	}
	return ids
}
