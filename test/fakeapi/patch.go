// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

type jsonObject = map[string]any

// Patch implements client.Writer. Strategic merge patches are not supported.
func (c *Client) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.PatchOption) error {
	return c.patch(ctx, o, p, (&client.PatchOptions{}).ApplyOptions(opts), false)
}

func (c *Client) patch(ctx context.Context, o client.Object, p client.Patch, options *client.PatchOptions, status bool) error {
	w := writeOptions{manager: options.FieldManager, dryRun: len(options.DryRun) > 0, force: ptr.Deref(options.Force, false), status: status}
	body, err := p.Data(o)
	if err != nil {
		return err
	}
	return c.Hooks.Write(Request{Verb: "patches", Object: o, Patch: body, DryRun: w.dryRun}, func(o client.Object) error {
		if p.Type() == types.ApplyPatchType {
			return c.apply(ctx, o, body, w)
		}
		return c.replace(ctx, o, w, func(now client.Object) (client.Object, error) {
			next, err := patched(now, p.Type(), body)
			if err != nil {
				return nil, err
			}
			return c.tracked(now, next, w), nil
		})
	})
}

func patched(now client.Object, kind types.PatchType, body []byte) (client.Object, error) {
	if kind == types.JSONPatchType {
		return jsonPatched(now, body)
	}
	if kind != types.MergePatchType {
		return nil, apierrors.NewBadRequest(fmt.Sprintf("patch type %s is not supported; use %s", kind, types.MergePatchType))
	}
	change := jsonObject{}
	if err := utiljson.Unmarshal(body, &change); err != nil {
		return nil, err
	}
	if _, is := now.(*unstructured.Unstructured); is {
		return merged(now, change)
	}
	// Converting a typed object takes most of the time of a write, so the fields that the patch does not name are set aside.
	named, others := clone(now), empty(now)
	swapUnnamed(named, others, change)
	next, err := merged(named, change)
	if err == nil {
		swapUnnamed(next, others, change)
	}
	return next, err
}

// swapUnnamed exchanges the spec and the fields of the status of two typed objects, except for those that a merge patch names.
func swapUnnamed(a, b client.Object, change jsonObject) {
	if _, named := change["spec"]; !named && fieldOf(a, "Spec").IsValid() {
		swap(fieldOf(a, "Spec"), fieldOf(b, "Spec"))
	}
	left, right := fieldOf(a, "Status"), fieldOf(b, "Status")
	value, named := change["status"]
	status, isMap := value.(jsonObject)
	if left.Kind() != reflect.Struct || named && !isMap {
		return
	}
	for i := range left.NumField() {
		name, _, _ := strings.Cut(left.Type().Field(i).Tag.Get("json"), ",")
		if _, named := status[name]; !named && name != "" && name != "-" {
			swap(left.Field(i), right.Field(i))
		}
	}
}

func swap(a, b reflect.Value) {
	saved := reflect.New(a.Type()).Elem()
	saved.Set(a)
	a.Set(b)
	b.Set(saved)
}

func jsonPatched(now client.Object, body []byte) (client.Object, error) {
	patch, err := jsonpatch.DecodePatch(body)
	if err != nil {
		return nil, err
	}
	text, err := json.Marshal(now)
	if err != nil {
		return nil, err
	}
	if text, err = patch.Apply(text); err != nil {
		return nil, invalid(now, field.InternalError(nil, err))
	}
	next := empty(now)
	return next, json.Unmarshal(text, next)
}

// merged returns a copy of an object with a merge patch applied, with the precision of JSON.
func merged(o client.Object, change jsonObject) (client.Object, error) {
	if u, is := o.(*unstructured.Unstructured); is {
		u = u.DeepCopy()
		merge(u.Object, change)
		return u, nil
	}
	all, err := runtime.DefaultUnstructuredConverter.ToUnstructured(o)
	if err != nil {
		return nil, err
	}
	merge(all, change)
	next := empty(o)
	return next, decode(all, next)
}

func merge(into, change jsonObject) {
	for key, value := range change {
		inner, isMap := value.(jsonObject)
		switch {
		case value == nil:
			delete(into, key)
		case isMap:
			if _, wasMap := into[key].(jsonObject); !wasMap {
				into[key] = jsonObject{}
			}
			merge(into[key].(jsonObject), inner)
		default:
			into[key] = value
		}
	}
}
