// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package upgrade

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	mcreconcile "sigs.k8s.io/multicluster-runtime/pkg/reconcile"

	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/kube"
	"github.com/windlass-dev/windlass/fleet/model"
	"github.com/windlass-dev/windlass/fleet/remote/drive"
	"github.com/windlass-dev/windlass/fleet/remote/member"
)

// A restored hub has the ID of the old one, so the upgrades of that look like deleted ones of its own. If the old hub still runs, it
// repeats each write that the cleanup removes until it gives up, and leaves the cluster half upgraded. The cleanup therefore waits for
// the end of the restore's Freeze, and stops as soon as something returns that it has removed.

// otherHubInterval is how often a cleanup checks whether it may continue. Orphans watches neither Freezes nor WorkloadClusters.
const otherHubInterval = 15 * time.Second

// awaitOtherHub returns how long a cleanup waits because its unknown upgrade may belong to another hub; 0 means that it continues.
func (o *Orphans) awaitOtherHub(ctx context.Context, req mcreconcile.Request, s *clusterSnapshot) (time.Duration, error) {
	freezes, err := kube.Shared[fleetv1.Freeze](ctx, o.Upgrades.Hub, o.HubNamespace)
	if err != nil {
		return 0, err
	}
	if isBeingRestored(freezes, o.Upgrades.Clock.Now()) {
		return otherHubInterval, nil
	}
	wc, err := o.readWorkloadCluster(ctx, req)
	if err != nil {
		return 0, err
	}
	claim, _, _ := drive.ClaimOf(s.State.Cluster) // An unreadable claim is held by nobody.
	claimedBy := fleetv1.BoundTo(fleetv1.MaxText, claim.By())
	switch {
	case !claim.HeldBy(s.Writer.Holder):
		return 0, o.recordOtherHub(ctx, wc, "")
	case wc != nil && wc.Annotations[fleetv1.OtherHubAnnotation] == claimedBy:
		o.removals.forget(s.State.Cluster.UID) // A user who removes the annotation gets a new attempt.
		return otherHubInterval, nil
	case !o.removals.haveReturned(s.Writer, s.State):
		return 0, o.recordOtherHub(ctx, wc, "")
	}
	current, err := s.readUncached(ctx)
	if err != nil {
		return 0, err
	}
	if !o.removals.haveReturned(s.Writer, current) { // The cache does not show the removal yet.
		return retryDelay, nil
	}
	log.FromContext(ctx).Info("another hub with this ID is upgrading the cluster, so it is not cleaned up", "claim", claimedBy)
	return otherHubInterval, o.recordOtherHub(ctx, wc, claimedBy)
}

// isBeingRestored reports whether the Freeze of a restore is among those of the hub's namespace, and has not been lifted.
func isBeingRestored(freezes []*fleetv1.Freeze, now time.Time) bool {
	return slices.ContainsFunc(freezes, func(f *fleetv1.Freeze) bool {
		_, until := model.FreezeSpan(&f.Spec)
		isActive := until.IsZero() || now.Before(until)
		return isActive && strings.HasPrefix(f.Name, fleetv1.RestoreFreezePrefix)
	})
}

// readWorkloadCluster reads without the cache, which may lack the last write of recordOtherHub. It returns nil if there is none yet.
func (o *Orphans) readWorkloadCluster(ctx context.Context, req mcreconcile.Request) (*fleetv1.WorkloadCluster, error) {
	cached, err := o.workloadCluster(ctx, req)
	if cached == nil {
		return nil, err
	}
	wc := &fleetv1.WorkloadCluster{}
	if err := o.Live.Get(ctx, client.ObjectKeyFromObject(cached), wc); err != nil {
		return nil, client.IgnoreNotFound(fmt.Errorf("reading WorkloadCluster %s: %w", cached.Name, err))
	}
	return wc, nil
}

// workloadCluster returns the WorkloadCluster of a request, or nil. It belongs to the cache.
func (o *Orphans) workloadCluster(ctx context.Context, req mcreconcile.Request) (*fleetv1.WorkloadCluster, error) {
	mc := member.Key(req.ClusterName)
	all, err := kube.Shared[fleetv1.WorkloadCluster](ctx, o.Upgrades.Hub, mc.Namespace)
	i := slices.IndexFunc(all, func(wc *fleetv1.WorkloadCluster) bool {
		return wc.Spec.ManagementCluster == mc.Name && wc.Spec.Cluster.Key() == req.NamespacedName
	})
	if i < 0 {
		return nil, err
	}
	return all[i], nil
}

// recordOtherHub sets fleetv1.OtherHubAnnotation, or removes it if the claim is empty. wc may be nil.
func (o *Orphans) recordOtherHub(ctx context.Context, wc *fleetv1.WorkloadCluster, claimedBy string) error {
	if wc == nil || wc.Annotations[fleetv1.OtherHubAnnotation] == claimedBy {
		return nil
	}
	next := wc.DeepCopy()
	delete(next.Annotations, fleetv1.OtherHubAnnotation)
	if claimedBy != "" {
		metav1.SetMetaDataAnnotation(&next.ObjectMeta, fleetv1.OtherHubAnnotation, claimedBy)
	}
	return client.IgnoreNotFound(o.Upgrades.Hub.Patch(ctx, next, client.MergeFrom(wc)))
}
