// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

// Package drive makes the writes of a step in a management cluster. It makes no decisions and writes only known
// annotations. Each write contains the uid and resourceVersion that the decision was based on: after a conflict, read
// and decide again. No write is made when this hub may no longer be the leader.
package drive

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/windlass-dev/windlass/engine/capi"
)

// These errors occur in normal operation.
var (
	// ErrStale means that the object has changed since it was read. Read it again.
	ErrStale = errors.New("the object has changed since it was read")
	// ErrClaimLost means that the claim on the cluster is not ours. Claim it again before the next write.
	ErrClaimLost = errors.New("the claim belongs to another upgrade")
)

// changes are annotations to set, or to remove where the value is nil.
type changes map[string]*string

func set(key, value string) changes { return changes{key: &value} }

func remove(keys ...string) changes {
	c := changes{}
	for _, k := range keys {
		c[k] = nil
	}
	return c
}

// withoutUnchanged omits annotations that already have the new value.
func (c changes) withoutUnchanged(now map[string]string) changes {
	small := changes{}
	for k, v := range c {
		old, found := now[k]
		if (v == nil && found) || (v != nil && (!found || old != *v)) {
			small[k] = v
		}
	}
	return small
}

// patchGroup writes annotations to a node group, if the claim on its cluster is still ours.
func (m Member) patchGroup(ctx context.Context, seen capi.Cluster, o NodeGroup, c changes) error {
	if _, err := m.readClaimed(ctx, seen); err != nil {
		return err
	}
	return m.patch(ctx, o.GVK, o.Meta, c)
}

// patch writes annotations to an object that has not changed since it was read. Without changes it writes nothing.
func (m Member) patch(ctx context.Context, gvk schema.GroupVersionKind, seen capi.Meta, c changes) error {
	c = c.withoutUnchanged(seen.Annotations)
	if len(c) == 0 {
		return nil
	}
	if err := m.MayWrite(); err != nil {
		return fmt.Errorf("writing to %s %s: %w", gvk.Kind, seen.Key(), err)
	}
	err := m.merge(ctx, gvk, seen, c, nil)
	if isStale(err) {
		return fmt.Errorf("%s %s: %w", gvk.Kind, seen.Key(), ErrStale)
	}
	if err != nil {
		return fmt.Errorf("patching %s %s: %w", gvk.Kind, seen.Key(), err)
	}
	return nil
}

type object = map[string]any

// merge writes annotations and a part of the spec to an object. The API server refuses it when the object has changed since it was read.
func (m Member) merge(ctx context.Context, gvk schema.GroupVersionKind, seen capi.Meta, c changes, spec object, options ...client.PatchOption) error {
	metadata := object{"uid": seen.UID, "resourceVersion": seen.ResourceVersion}
	if len(c) > 0 { // null would remove the annotations of others
		metadata["annotations"] = c
	}
	change := object{"metadata": metadata}
	if len(spec) > 0 {
		change["spec"] = spec
	}
	body, err := json.Marshal(change)
	if err != nil {
		return err
	}
	o := capi.Named(gvk, seen.Namespace, seen.Name)
	return m.Client.Patch(ctx, o, client.RawPatch(types.MergePatchType, body),
		append([]client.PatchOption{client.FieldOwner(fieldOwner)}, options...)...)
}

// isStale reports whether a write was refused because the object has changed or is gone. Admission policies deny with the reason Invalid
// too, so that counts only for the UID of an object that was created again.
func isStale(err error) bool {
	cause, _ := apierrors.StatusCause(err, metav1.CauseTypeFieldValueInvalid)
	return apierrors.IsConflict(err) || apierrors.IsNotFound(err) || cause.Field == "metadata.uid"
}

// fieldOwner is the field manager of our writes, so that GitOps tools leave them alone.
const fieldOwner = "windlass-hub"
