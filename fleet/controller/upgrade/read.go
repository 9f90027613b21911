// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// readMember builds a snapshot from the management cluster and the related hub objects.
func (r *Reconciler) readMember(ctx context.Context, cu *fleetv1.ClusterUpgrade) (*clusterSnapshot, error) {
	mc := &fleetv1.ManagementCluster{}
	key := types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.ManagementCluster}
	if err := r.Hub.Get(ctx, key, mc); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	name := member.Name(cu.Namespace, cu.Spec.ManagementCluster)
	m, engaged := r.Members.Member(name)
	reach := reachOf(mc, engaged, r.Members.Health(name), cu.Spec.ClusterAPI)
	if reach.Ready && slices.Contains(mc.Status.ForbiddenNamespaces, cu.Spec.Cluster.Namespace) {
		reach.Ready = false
		reach.Message = "management cluster " + mc.Name + ": the hub may not read namespace " + cu.Spec.Cluster.Namespace
	}
	reach.UnreachableSince = unreachableSince(mc, cu)
	reach.ProviderAbsent, reach.EngineAbsent = providerAbsent(mc), engineAbsent(mc)
	reach.engineTooOld = engineTooOld(mc)
	reach.guarded = mc.Spec.GuardVersions && !mc.Status.GuardOutdated
	reach.drainNotPermitted = model.LacksDrainPermission(cu, mc)
	if mc.Spec.Engine != fleetv1.EngineAgent {
		reach.Hub = r.HubID
	}
	ro := &fleetv1.Rollout{}
	key.Name = cu.Spec.Rollout.Name
	if err := r.Hub.Get(ctx, key, ro); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	reach.WaveOpen = isWaveOpen(ro, cu)
	reach.batches = len(checksBetweenMachines(ro, cu, r.Clock.Now())) > 0
	reach, err := reach.withInventory(ctx, r.Hub, cu, ro)
	if err == nil {
		reach.deferredSince, err = earlierDeferral(ctx, r.Hub, cu, r.Clock.Now())
	}
	if err == nil {
		reach, err = reach.withSealer(ctx, r.Hub, r.Secrets, mc, cu)
	}
	if err != nil {
		return nil, err
	}
	d := drive.Member{MayWrite: r.MayWrite, Holder: drive.Holder{
		Hub: r.HubID, UID: cu.UID, Rollout: types.NamespacedName{Namespace: cu.Namespace, Name: cu.Spec.Rollout.Name},
	}}
	d.MinorUpgrade = minorRecordOf(ro, cu)
	w := workload.ClusterState{}
	if reach.Ready {
		d.Client, d.Live, d.Kinds = m.Cluster.GetClient(), m.Cluster.GetAPIReader(), m.Kinds
		if w, err = m.Read(ctx, cu.Spec.Cluster.Key(), cu.Spec.Cluster.UID); err != nil {
			reach.Ready, reach.Message = false, err.Error()
		}
	}
	return r.complete(ctx, observe(cu, reach, w, d).withTemplates(ctx, mc), ro)
}

// complete adds everything to a snapshot that is not in the cache of its management cluster.
func (r *Reconciler) complete(ctx context.Context, s *clusterSnapshot, ro *fleetv1.Rollout) (*clusterSnapshot, error) {
	s, err := r.commits().withRepository(ctx, s, ro)
	if err != nil {
		return nil, err
	}
	if s, err = s.refuseAdopted(ctx, r.Hub, ro, r.Clock.Now()); err != nil {
		return nil, err
	}
	if s, err = r.withNodes(ctx, s); err != nil {
		return nil, err
	}
	if err := s.markAbandoned(ctx, r.Hub); err != nil {
		return nil, err
	}
	if err := r.addRecovery(ctx, s, ro); err != nil {
		return nil, err
	}
	s.expireBypass(r.Clock.Now())
	s.overdue = isOverdue(ro, s.Object, r.Clock.Now())
	err = r.readChecks(ctx, s, ro, r.Clock.Now())
	if s.State.Present && err == nil {
		s.Observation, err = s.method.Inspect(ctx, s.Upgrade)
		s.addEvidence()
		s.refuseUnreadPools()
		err = cmp.Or(err, s.findObstacle(ctx, r.Hub, r.Clock.Now()))
	}
	return s, s.unlessDeferred(cmp.Or(err, s.templateError(r.Clock.Now())), r.Clock.Now())
}
