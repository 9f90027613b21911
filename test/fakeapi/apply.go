// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/kube-openapi/pkg/validation/spec"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Apply implements client.Writer.
func (c *Client) Apply(ctx context.Context, config runtime.ApplyConfiguration, opts ...client.ApplyOption) error {
	body, err := json.Marshal(config)
	if err != nil {
		return err
	}
	o, options := &unstructured.Unstructured{}, (&client.ApplyOptions{}).ApplyOptions(opts)
	if err := o.UnmarshalJSON(body); err != nil {
		return err
	}
	err = c.Patch(ctx, o, client.RawPatch(types.ApplyPatchType, body),
		&client.PatchOptions{DryRun: options.DryRun, Force: options.Force, FieldManager: options.FieldManager})
	if err != nil {
		return err
	}
	if body, err = o.MarshalJSON(); err != nil {
		return err
	}
	return json.Unmarshal(body, config)
}

func (c *Client) apply(ctx context.Context, into client.Object, body []byte, w writeOptions) error {
	want, live := &unstructured.Unstructured{}, &unstructured.Unstructured{}
	if err := want.UnmarshalJSON(body); err != nil {
		return err
	}
	if w.manager == "" {
		return invalid(into, field.Required(field.NewPath("fieldManager"), "is required for apply patch"))
	}
	if c.Storage.get(into) == nil && !w.status {
		if want.GetUID() != "" {
			return c.conflict(into, "uid mismatch: no existing object was found")
		}
		live.SetGroupVersionKind(want.GroupVersionKind())
		next, err := fieldManager(want).Apply(live, want, w.manager, w.force)
		if err != nil {
			return err
		}
		return c.create(into, next.(client.Object), w.dryRun)
	}
	return c.replace(ctx, into, w, func(now client.Object) (client.Object, error) {
		if err := c.assign(live, clone(now)); err != nil {
			return nil, err
		}
		next, err := fieldManager(live).Apply(live, want, w.manager, w.force)
		if err != nil {
			return nil, err
		}
		return c.convert(next.(client.Object), now)
	})
}

// tracked records an update in managedFields. Only unstructured objects are tracked, from their first server-side apply.
func (c *Client) tracked(now, next client.Object, w writeOptions) client.Object {
	if slices.Equal(next.GetManagedFields(), []metav1.ManagedFieldsEntry{{}}) {
		next.SetManagedFields(nil)
		return next
	}
	u, is := now.(*unstructured.Unstructured)
	if !is || c.TrackSpecOnly && sameSpec(now, next) || len(now.GetManagedFields()) == 0 {
		return next
	}
	return fieldManager(u).UpdateNoErrors(u.DeepCopy(), next, cmp.Or(w.manager, "unknown")).(client.Object)
}

// converters caches the result of newConverter by kind.
var converters sync.Map

func fieldManager(o *unstructured.Unstructured) *managedfields.FieldManager {
	kind := o.GroupVersionKind()
	converter, found := converters.Load(kind)
	if !found {
		converter, _ = converters.LoadOrStore(kind, newConverter(kind))
	}
	return managedfieldstest.NewFakeFieldManager(converter.(managedfields.TypeConverter), kind)
}

// newConverter returns a schema in which the pools of a Cluster are merged by name. All other lists are atomic. It declares labels and
// annotations, because a manager that applies one key of an undeclared map owns the map, and removes it together with the key.
func newConverter(kind schema.GroupVersionKind) managedfields.TypeConverter {
	const (
		metadata = `"metadata": {"type": "object", "properties": {"labels": {"type": "object"}, "annotations": {"type": "object"}}}`
		byName   = `{"type": "array", "x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": ["name"],
			"items": {"type": "object", "properties": {"name": {"type": "string"}, ` + metadata + `}}}`
		format = `{"type": "object", "x-kubernetes-group-version-kind": [{"group": %q, "version": %q, "kind": %q}],
			"properties": {` + metadata + `, "spec": {"type": "object", "properties": {"topology": {"type": "object", "properties": {
			"workers": {"type": "object", "properties": {"machineDeployments": ` + byName + `, "machinePools": ` + byName + `}}}}}}}}`
	)
	var s spec.Schema
	utilruntime.Must(json.Unmarshal(fmt.Appendf(nil, format, kind.Group, kind.Version, kind.Kind), &s))
	converter, err := managedfields.NewTypeConverter(map[string]*spec.Schema{kind.Kind: &s}, true)
	utilruntime.Must(err)
	return converter
}
