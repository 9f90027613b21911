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
	"github.com/windlass-dev/windlass/fleet/internal/nodeimage"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
	"github.com/windlass-dev/windlass/fleet/inventory"
	hubobserve "github.com/windlass-dev/windlass/fleet/observe"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// findObstacle sets Observation.Obstacle from the node groups that have not been given the target.
func (s *clusterSnapshot) findObstacle(ctx context.Context, hub client.Reader, now time.Time) error {
	cu, ids := s.Object, s.awaitingTarget()
	if len(ids) == 0 || hubobserve.Bypasses(cu, fleetv1.BypassObstacles, now) {
		return nil
	}
	mc, recorded, state := &fleetv1.ManagementCluster{}, &fleetv1.WorkloadCluster{}, s.State
	err := cmp.Or(
		client.IgnoreNotFound(hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.ManagementCluster}, mc)),
		client.IgnoreNotFound(hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, recorded)))
	checksImages := cu.Spec.Upgrade.ImageCheck == fleetv1.ImageCheckWait
	if hubobserve.Traits(cu).WritesVersion && (checksImages || state.Lacks(s.Groups[0].Version)) {
		state.ReadUnwatched(func(namespace string, ref capi.Ref) nodeimage.Facts {
			facts, readErr := s.Writer.Facts(ctx, namespace, ref, cu.Spec.ClusterAPI.ImageList())
			err = cmp.Or(err, readErr)
			return facts
		})
	}
	state.RegisteredVariables = workload.VariableFields(cu.Spec.ClusterAPI)
	current := &fleetv1.WorkloadCluster{Spec: fleetv1.WorkloadClusterSpec{Cluster: cu.Spec.Cluster}, Status: inventory.Status("", state)}
	current.Annotations = recorded.Annotations
	inventory.AddSourceHistory(&current.Status, &recorded.Status, nil)
	u := hubobserve.UpgradeOf(current, mc, cu, now)
	u.Groups = slices.DeleteFunc(u.Groups, func(g fleetv1.OwnerStatus) bool { return !slices.Contains(ids, g.Kind+"/"+g.Name) })
	s.Observation.Obstacle = hubobserve.FindObstacles(u).Certain()
	return err
}

// awaitingTarget returns the IDs of those node groups for a new plan, when the next one may start, and while there is an obstacle.
func (s *clusterSnapshot) awaitingTarget() (ids []string) {
	o := &s.Observation
	due := o.Intent == policy.Run || o.Reason == "" || o.Reason == policy.ReasonKnownObstacle
	if !due || !o.Access || cluster.Final(o.Phase) || slices.ContainsFunc(o.Owners, cluster.Owner.InProgress) {
		return nil
	}
	for _, g := range o.Owners {
		if !g.Upgraded() {
			ids = append(ids, g.ID())
		}
	}
	return ids
}
