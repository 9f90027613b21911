// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"context"
	"reflect"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var errSubresource = apierrors.NewBadRequest("only updates and patches of the status subresource are served; use an interceptor")

// Status implements client.StatusClient.
func (c *Client) Status() client.SubResourceWriter { return c.SubResource("status") }

// SubResource implements client.SubResourceClientConstructor.
func (c *Client) SubResource(name string) client.SubResourceClient { return subresource{c, name} }

type subresource struct {
	c    *Client
	name string
}

// Update implements client.SubResourceWriter.
func (s subresource) Update(ctx context.Context, o client.Object, opts ...client.SubResourceUpdateOption) error {
	if s.name != "status" {
		return errSubresource
	}
	return s.c.update(ctx, o, &(&client.SubResourceUpdateOptions{}).ApplyOptions(opts).UpdateOptions, true)
}

// Patch implements client.SubResourceWriter.
func (s subresource) Patch(ctx context.Context, o client.Object, p client.Patch, opts ...client.SubResourcePatchOption) error {
	if s.name != "status" {
		return errSubresource
	}
	return s.c.patch(ctx, o, p, &(&client.SubResourcePatchOptions{}).ApplyOptions(opts).PatchOptions, true)
}

// Get is not supported.
func (subresource) Get(context.Context, client.Object, client.Object, ...client.SubResourceGetOption) error {
	return errSubresource
}

// Create is not supported.
func (subresource) Create(context.Context, client.Object, client.Object, ...client.SubResourceCreateOption) error {
	return errSubresource
}

// Apply is not supported.
func (subresource) Apply(context.Context, runtime.ApplyConfiguration, ...client.SubResourceApplyOption) error {
	return errSubresource
}

// CreateWithStatus is an interceptor for the client of a test. It creates an object and then writes its status, which a create drops.
func CreateWithStatus(ctx context.Context, c client.WithWatch, o client.Object, opts ...client.CreateOption) error {
	want := clone(o)
	if err := c.Create(ctx, o, opts...); err != nil {
		return err
	}
	if _, is := o.(*unstructured.Unstructured); !is && !fieldOf(o, "Status").IsValid() {
		return nil
	}
	copyStatus(o, want)
	return client.IgnoreNotFound(c.Status().Update(ctx, o)) // not found: the kind has no status subresource
}

func (c *Client) hasStatus(o client.Object) bool {
	return fieldOf(o, "Status").IsValid() || slices.Contains(c.StatusKinds, KindOf(o))
}

// withStatus returns a stored object with the status of another one. The setters of its metadata do not affect the original.
func withStatus(stored, from client.Object) client.Object {
	next := empty(stored)
	if u, is := stored.(*unstructured.Unstructured); is {
		next = u.DeepCopy()
	} else {
		reflect.ValueOf(next).Elem().Set(reflect.ValueOf(stored).Elem())
	}
	copyStatus(next, from)
	return next
}

func copyStatus(into, from client.Object) {
	u, is := into.(*unstructured.Unstructured)
	if !is {
		fieldOf(into, "Status").Set(fieldOf(from, "Status"))
		return
	}
	delete(u.Object, "status")
	if status, found := from.(*unstructured.Unstructured).Object["status"]; found {
		u.Object["status"] = status
	}
}
