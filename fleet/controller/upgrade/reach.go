// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/nodeimage"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/member"
	"github.com/windlass-dev/windlass/policy"
	"github.com/windlass-dev/windlass/policy/cluster"
)

// Reach describes the hub's access to a management cluster.
type Reach struct {
	// Ready means that it is reachable and accepted, and Access that the hub may write to it. Otherwise Message
	// gives the reason.
	Ready, Access bool
	Message       string
	// Connecting means that the ManagementCluster is Ready, but this process has no working connection: the hub
	// has just started, or is about to report an outage.
	Connecting bool
	// UnreachableSince is when it became unreachable or stopped being accepted, and zero otherwise.
	UnreachableSince time.Time
	// WaveOpen means that the wave of the cluster is open, so that its upgrade may start at any time.
	WaveOpen bool
	// guarded means that it has the current guard.
	guarded bool
	// deferredSince is the start of a deferral that the upgrade continues from an earlier one, or zero.
	deferredSince time.Time
	// ProviderAbsent means that a provider's controllers should refresh machines there, but none is running.
	ProviderAbsent bool
	// EngineAbsent means that windlass-engine should run there, and does not.
	EngineAbsent bool
	// engineTooOld means that it runs, and is of a release that the hub no longer works with.
	engineTooOld bool
	// drainNotPermitted means that the upgrade drains nodes, and the hub may not do so there.
	drainNotPermitted bool
	// batches means that a check runs between machines.
	batches bool
	// WorkloadAccess means that the hub may read the workload cluster. It is false if neverReached, since the upgrade would otherwise
	// wait for reads that cannot succeed, or blame the release for their failure.
	WorkloadAccess, neverReached bool
	// sealer gives hidden values the form that they have in the inventory.
	sealer *nodeimage.Sealer
	// Hub is the ID of this hub if its engine works there; empty if an agent does.
	Hub string

	// SetWorkerRelease and CompleteK8sdUpgrades are copied from the registration.
	SetWorkerRelease, CompleteK8sdUpgrades bool
	// Declared means that a ClusterRepository declares the cluster, and OpenUpgrade that the inventory has found an open Upgrade of k8sd.
	Declared, OpenUpgrade bool
	// WorkersHoldSnap means that the target has snapsHeld, and that the bootstrap configurations of all pools hold the snap.
	WorkersHoldSnap bool
}

// reachOf decides whether a management cluster may be read, and written to upgrade its clusters with the given
// method.
func reachOf(mc *fleetv1.ManagementCluster, engaged bool, h member.Health, replaced *fleetv1.ClusterAPITarget) Reach {
	readOnly := mc.WhyReadOnly(replaced)
	reach := Reach{Access: readOnly == "", WorkloadAccess: mc.Spec.WorkloadAccess.Allows(fleetv1.WorkloadAccessRead)}
	reach.SetWorkerRelease = mc.Spec.SetWorkerRelease
	reach.CompleteK8sdUpgrades = mc.Spec.CompleteK8sdUpgrades
	ready := meta.FindStatusCondition(mc.Status.Conditions, fleetv1.ReadyCondition)
	switch {
	case mc.UID == "":
		reach.Message = "its ManagementCluster does not exist"
	case ready == nil:
		reach.Message = "its ManagementCluster has not been reconciled yet"
	case mc.Status.ObservedGeneration != mc.Generation:
		reach.Message = "its ManagementCluster has not been reconciled since it was changed"
	case !member.Accepted(mc):
		reach.Message = fmt.Sprintf("management cluster %s is not ready: %s", mc.Name, cmp.Or(ready.Message, policy.Phrase(ready.Reason)))
	case !engaged || h.State != member.Ready:
		reach.Connecting = true
		reach.Message = fmt.Sprintf("management cluster %s is not ready: %s", mc.Name, cmp.Or(h.Message, "the hub is connecting to it"))
	case hasFormat1Agent(mc):
		reach.Message = "management cluster " + mc.Name + ": " + cluster.EngineTooOld
	case readOnly != "":
		reach.Ready, reach.Message = true, fmt.Sprintf("management cluster %s is read-only: %s", mc.Name, readOnly)
	default:
		reach.Ready = true
	}
	return reach
}

// whyNoWorkloadAccess returns the cause and the fix if WorkloadAccess is false.
func (reach Reach) whyNoWorkloadAccess() string {
	if reach.neverReached {
		return "the workload cluster could not be read: the hub has never reached its API, so its management cluster may need a proxy"
	}
	return "the hub may not read the workload cluster: register its management cluster with --workload-access Read --namespaces <all namespaces with clusters>"
}

// providerAbsent reports whether a provider's controllers should refresh machines there, but none is running.
func providerAbsent(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Refresher() != fleetv1.RefreshK8sd && !ptr.Deref(mc.Status.Engine, fleetv1.EngineStatus{}).ProviderPresent
}

// engineAbsent reports whether the engine should run there, and does not.
func engineAbsent(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Engine == fleetv1.EngineAgent && !ptr.Deref(mc.Status.Engine, fleetv1.EngineStatus{}).AgentPresent
}

// engineTooOld reports whether the agent there predates the records and the batches on which the hub relies.
func engineTooOld(mc *fleetv1.ManagementCluster) bool {
	return mc.Spec.Engine == fleetv1.EngineAgent && ptr.Deref(mc.Status.Engine, fleetv1.EngineStatus{}).AgentLacksBatches
}

// withSealer reads the key of the management cluster only for a cluster that has hidden values.
func (reach Reach) withSealer(ctx context.Context, hub, secrets client.Reader, mc *fleetv1.ManagementCluster, cu *fleetv1.ClusterUpgrade) (Reach, error) {
	if !model.Traits(cu).WritesVersion || !reach.Ready {
		return reach, nil
	}
	wc := &fleetv1.WorkloadCluster{}
	err := hub.Get(ctx, client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}, wc, client.UnsafeDisableDeepCopy)
	if client.IgnoreNotFound(err) != nil {
		return reach, err
	}
	var key []byte
	if nodeimage.NeedsKey(&wc.Status, cu) {
		if key, err = member.ReadHashKey(ctx, secrets, mc); err != nil {
			return reach, err
		}
	}
	reach.sealer = nodeimage.NewSealer(key, nil, cu)
	return reach, nil
}

// withInventory adds the fields that come from the WorkloadCluster and the ClusterRepositories.
func (reach Reach) withInventory(ctx context.Context, hub client.Reader, cu *fleetv1.ClusterUpgrade, ro *fleetv1.Rollout) (Reach, error) {
	if !reach.WorkloadAccess && !reach.SetWorkerRelease {
		return reach, nil
	}
	wc := &fleetv1.WorkloadCluster{}
	key := client.ObjectKey{Namespace: cu.Namespace, Name: cu.Spec.WorkloadCluster.Name}
	if err := hub.Get(ctx, key, wc, client.UnsafeDisableDeepCopy); client.IgnoreNotFound(err) != nil {
		return reach, err
	}
	repositories, err := kube.Shared[fleetv1.ClusterRepository](ctx, hub, cu.Namespace)
	reach.Declared = model.RepositoryOf(repositories, wc) != nil
	if reach.WorkloadAccess && wc.NeverReached() {
		reach.WorkloadAccess = false
		reach.neverReached = true
	}
	reach.OpenUpgrade = wc.Status.OpenUpgrade != ""
	reach.WorkersHoldSnap = ro.Spec.Target.SnapsHeld && !slices.ContainsFunc(wc.Status.Pools, func(o fleetv1.OwnerStatus) bool {
		return o.Snap == nil || o.Snap.Hold != fleetv1.SnapHeld
	})
	return reach, err
}
