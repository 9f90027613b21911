// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package drive

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
	fleetv1 "github.com/windlass-dev/windlass/fleet/api/v1alpha1"
	"github.com/windlass-dev/windlass/fleet/cluster/workload"
)

// holdAttempts is how often a hold is sent in one call. Cluster API updates the status of a pool many times for each machine.
const holdAttempts = 10

// applyHolds makes these our only holds on an object that has not changed since it was read, and returns the result. Holds that are
// only added do not depend on its status, so a conflict with a status update is retried at once.
func (m Member) applyHolds(
	ctx context.Context, gvk schema.GroupVersionKind, seen capi.Meta, holds holds, options ...client.PatchOption,
) (*unstructured.Unstructured, error) {
	o, err := m.sendHolds(ctx, gvk, seen, holds, options)
	for n := 1; n < holdAttempts && holds.fits != nil && apierrors.IsConflict(err); n++ {
		now := capi.Object(gvk)
		if m.Live.Get(ctx, seen.Key(), now) != nil || !sameHolders(seen, now) || !holds.fits(now) {
			break
		}
		seen.ResourceVersion = now.GetResourceVersion()
		o, err = m.sendHolds(ctx, gvk, seen, holds, options)
	}
	return o, holdError(o, err)
}

// holds is the content of a server-side apply.
type holds struct {
	annotations map[string]string
	spec        object
	// fits reports whether they are still right for a newer spec. It is nil if they release a pool.
	fits func(*unstructured.Unstructured) bool
}

func (m Member) sendHolds(ctx context.Context, gvk schema.GroupVersionKind, seen capi.Meta, h holds, options []client.PatchOption) (*unstructured.Unstructured, error) {
	o, sent := capi.Named(gvk, seen.Namespace, seen.Name), capi.Named(gvk, seen.Namespace, seen.Name)
	sent.SetUID(seen.UID)
	sent.SetResourceVersion(seen.ResourceVersion)
	sent.SetAnnotations(h.annotations)
	if h.spec != nil {
		sent.Object["spec"] = h.spec
	}
	body, err := json.Marshal(sent)
	if err := cmp.Or(err, m.MayWrite()); err != nil {
		return o, err
	}
	return o, m.Client.Patch(ctx, o, client.RawPatch(types.ApplyPatchType, body),
		append([]client.PatchOption{client.FieldOwner(fleetv1.HoldFieldManager), client.ForceOwnership}, options...)...)
}

// sameHolders reports whether an object still has the claim and the pauses on which a decision was based.
func sameHolders(seen capi.Meta, now *unstructured.Unstructured) bool {
	for _, key := range []string{ClaimKey, workload.HeldKey, capi.PausedAnnotation} {
		previous, had := seen.Annotations[key]
		if current, has := now.GetAnnotations()[key]; current != previous || has != had {
			return false
		}
	}
	return now.GetUID() == seen.UID && now.GetDeletionTimestamp() == nil
}

// removeByValue removes the holds that a server-side apply has left, because another field manager owns them. After a restore without
// managedFields, that is the backup tool.
func (m Member) removeByValue(ctx context.Context, o *unstructured.Unstructured, released func(HeldField) bool) error {
	var paths []string
	for _, h := range HeldFields(o) {
		if released(h) {
			paths = append(paths, h.Path)
		}
	}
	if len(paths) == 0 {
		return nil
	}
	err := m.MayWrite()
	if err == nil {
		err = m.Client.Patch(ctx, o, RemovalPatch(o, paths), client.FieldOwner(fieldOwner))
	}
	return holdError(o, err)
}

func holdError(o *unstructured.Unstructured, err error) error {
	switch {
	case isStale(err):
		return fmt.Errorf("%s %s: %w", o.GetKind(), client.ObjectKeyFromObject(o), ErrStale)
	case err != nil:
		return fmt.Errorf("writing the holds of %s %s: %w", o.GetKind(), client.ObjectKeyFromObject(o), err)
	}
	return nil
}
