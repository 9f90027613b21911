// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// SetDeferred keeps a pool from getting the version of spec.topology, or ends that. It does not stop a pool that has the version.
func (m Member) SetDeferred(ctx context.Context, seen capi.Cluster, pool NodeGroup, deferred bool) error {
	c, err := m.readForHold(ctx, seen, deferred)
	if err != nil {
		return err
	}
	this := c.Pool(pool.Meta)
	if this != seen.Pool(pool.Meta) {
		return fmt.Errorf("pool %s: %w", pool.Key(), ErrStale)
	}
	o, err := m.applyHolds(ctx, m.Kinds.Cluster, c.Meta, deferrals(c, this, deferred))
	if err != nil || deferred {
		return err
	}
	return m.removeByValue(ctx, o, func(h HeldField) bool { return h.Pool == this.Name && h.MachinePool == this.MachinePool })
}

// deferrals returns all our holds on a Cluster after a change, because server-side apply removes the omitted ones.
func deferrals(c capi.Cluster, changed capi.TopologyPool, deferred bool) (h holds) {
	workers := object{}
	for _, p := range c.Pools {
		if p == changed {
			p.Held = deferred
		}
		if list := poolList(p.MachinePool); p.Held {
			held, _ := workers[list].([]object)
			workers[list] = append(held, object{"name": p.Name, "metadata": object{"annotations": object{capi.DeferAnnotation: capi.DeferredByWindlass}}})
		}
	}
	if len(workers) > 0 {
		h.spec = object{"topology": object{"workers": workers}}
	}
	if deferred {
		h.fits = func(o *unstructured.Unstructured) bool {
			now := capi.ParseCluster(o)
			return now.TopologyVersion == c.TopologyVersion && slices.Equal(now.Pools, c.Pools)
		}
	}
	return h
}

// DisownPools gives up the entries of deferred pools in spec.topology, and keeps their annotations. A server-side apply cannot own a
// field of a list entry without the entry, which then stays when the cluster owner removes the pool from a manifest.
func (m Member) DisownPools(ctx context.Context, seen capi.Cluster) error {
	o := capi.Object(m.Kinds.Cluster)
	if err := m.Live.Get(ctx, seen.Key(), o); err != nil {
		return client.IgnoreNotFound(fmt.Errorf("reading cluster %s: %w", seen.Key(), err))
	}
	if o.GetUID() != seen.UID || !capi.DisownPools(o) {
		return nil
	}
	body, err := json.Marshal(object{"metadata": object{
		"uid": o.GetUID(), "resourceVersion": o.GetResourceVersion(), "managedFields": o.GetManagedFields(),
	}})
	if err = cmp.Or(err, m.MayWrite()); err == nil {
		err = m.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, body), client.FieldOwner(fieldOwner))
	}
	switch {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
		return fmt.Errorf("cluster %s: %w", seen.Key(), ErrStale)
	case err != nil:
		return fmt.Errorf("editing the managedFields of cluster %s: %w", seen.Key(), err)
	}
	return nil
}

// SetPaused keeps Cluster API from replacing further machines of a pool, or ends that. The machine in progress is finished. With
// spec.paused Cluster API would still scale the pool up to its surge, so that field is only the fallback for registrations whose admission
// policy rejects the annotation.
func (m Member) SetPaused(ctx context.Context, seen capi.Cluster, pool NodeGroup, paused bool) error {
	if _, err := m.readForHold(ctx, seen, paused); err != nil {
		return err
	}
	if paused {
		return m.pause(ctx, pool)
	}
	o, err := m.applyHolds(ctx, pool.GVK, pool.Meta, holds{})
	if err != nil {
		return err
	}
	return m.removeByValue(ctx, o, func(HeldField) bool { return true })
}

func (m Member) pause(ctx context.Context, pool NodeGroup, options ...client.PatchOption) error {
	h := holds{annotations: map[string]string{workload.HeldKey: m.Holder.String(), capi.PausedAnnotation: capi.PausedByWindlass}}
	h.fits = func(o *unstructured.Unstructured) bool {
		paused, _, _ := unstructured.NestedBool(o.Object, "spec", "paused")
		return !paused
	}
	_, err := m.applyHolds(ctx, pool.GVK, pool.Meta, h, options...)
	if apierrors.IsForbidden(err) {
		delete(h.annotations, capi.PausedAnnotation)
		h.spec = object{"paused": true}
		_, err = m.applyHolds(ctx, pool.GVK, pool.Meta, h, options...)
	}
	return err
}

// TryPause returns the error that pausing a pool would have. It changes nothing.
func (m Member) TryPause(ctx context.Context, pool NodeGroup) error {
	return m.pause(ctx, pool, client.DryRunAll)
}

// TryDeferral returns the error that deferring a pool would have. It changes nothing.
func (m Member) TryDeferral(ctx context.Context, c capi.Cluster, pool NodeGroup) error {
	_, err := m.applyHolds(ctx, m.Kinds.Cluster, c.Meta, deferrals(c, c.Pool(pool.Meta), true), client.DryRunAll)
	return err
}

// readForHold reads the cluster before a hold is set or removed. A removal is stale if the cluster was paused since it was read: the
// cache may show the deletions of clusterctl move before the pause that precedes them.
func (m Member) readForHold(ctx context.Context, seen capi.Cluster, hold bool) (capi.Cluster, error) {
	c, err := m.readClaimed(ctx, seen)
	if err == nil && !hold && c.IsPaused() && !seen.IsPaused() {
		return c, fmt.Errorf("cluster %s was paused: %w", c.Key(), ErrStale)
	}
	return c, err
}
