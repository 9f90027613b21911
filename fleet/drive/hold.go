// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/internal/workload"
)

// SetDeferred keeps a pool from getting the version of spec.topology, or ends that. It does not stop a pool that has the version.
func (m Member) SetDeferred(ctx context.Context, seen capi.Cluster, pool Owner, deferred bool) error {
	c, err := m.readForHold(ctx, seen, deferred)
	if err != nil {
		return err
	}
	this := c.Pool(pool.Meta)
	if this != seen.Pool(pool.Meta) {
		return fmt.Errorf("pool %s: %w", pool.Key(), ErrStale)
	}
	workers := object{} // List all our holds, because server-side apply removes the omitted ones.
	for _, p := range c.Pools {
		list := "machineDeployments"
		if p.MachinePool {
			list = "machinePools"
		}
		if held, _ := workers[list].([]any); p == this && deferred || p != this && p.Held {
			workers[list] = append(held, object{"name": p.Name, "metadata": object{"annotations": object{capi.DeferAnnotation: capi.DeferredByWindlass}}})
		}
	}
	var spec object
	if len(workers) > 0 {
		spec = object{"topology": object{"workers": workers}}
	}
	return m.applyHolds(ctx, m.Kinds.Cluster, c.Meta, nil, spec)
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
func (m Member) SetPaused(ctx context.Context, seen capi.Cluster, pool Owner, paused bool) error {
	if _, err := m.readForHold(ctx, seen, paused); err != nil {
		return err
	}
	if !paused {
		return m.applyHolds(ctx, pool.GVK, pool.Meta, nil, nil)
	}
	holder := m.Holder.String()
	err := m.applyHolds(ctx, pool.GVK, pool.Meta, map[string]string{workload.HeldKey: holder, capi.PausedAnnotation: capi.PausedByWindlass}, nil)
	if apierrors.IsForbidden(err) {
		return m.applyHolds(ctx, pool.GVK, pool.Meta, map[string]string{workload.HeldKey: holder}, object{"paused": true})
	}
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

// WasPaused reports whether a pool was paused by an upgrade. Another client may have resumed it since.
func WasPaused(pool capi.Meta) bool {
	_, held := pool.Annotations[workload.HeldKey]
	return held
}

// applyHolds makes these our only holds on an object that has not changed since it was read.
func (m Member) applyHolds(ctx context.Context, gvk schema.GroupVersionKind, seen capi.Meta, annotations map[string]string, spec object) error {
	if err := m.MayWrite(); err != nil {
		return fmt.Errorf("writing to %s %s: %w", gvk.Kind, seen.Key(), err)
	}
	o := capi.Named(gvk, seen.Namespace, seen.Name)
	o.SetUID(seen.UID)
	o.SetResourceVersion(seen.ResourceVersion)
	o.SetAnnotations(annotations)
	if spec != nil {
		o.Object["spec"] = spec
	}
	body, err := json.Marshal(o)
	if err != nil {
		return err
	}
	err = m.Client.Patch(ctx, o, client.RawPatch(types.ApplyPatchType, body), client.FieldOwner(fleetv1.HoldFieldManager), client.ForceOwnership)
	switch {
	case apierrors.IsConflict(err), apierrors.IsNotFound(err):
		return fmt.Errorf("%s %s: %w", gvk.Kind, seen.Key(), ErrStale)
	case err != nil:
		return fmt.Errorf("writing the holds of %s %s: %w", gvk.Kind, seen.Key(), err)
	case o.GetResourceVersion() == seen.ResourceVersion:
		return fmt.Errorf("the hold on %s %s now belongs to another field manager, possibly after a restore: remove it manually", gvk.Kind, seen.Key())
	}
	return nil
}
