// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"context"
	"reflect"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Get implements client.Reader.
func (c *Client) Get(_ context.Context, name client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	all, _, err := c.Hooks.Read(Query{Into: into, Kind: KindOf(into), Name: name})
	if err != nil {
		return err
	}
	found := all.Get(name)
	if found == nil {
		return apierrors.NewNotFound(c.resourceOf(into), name.Name)
	}
	return c.assign(into, shared(found, (&client.GetOptions{}).ApplyOptions(opts).UnsafeDisableDeepCopy))
}

// List implements client.Reader. It returns one page, whatever the limit is.
func (c *Client) List(_ context.Context, into client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	found, revision, err := c.selected(into, options)
	if err != nil {
		return err
	}
	items := reflect.ValueOf(into).Elem().FieldByName("Items")
	items.Set(reflect.MakeSlice(items.Type(), len(found), len(found)))
	for i, o := range found {
		item := items.Index(i).Addr().Interface().(client.Object)
		if _, is := item.(*metav1.PartialObjectMetadata); is {
			o = meta.AsPartialObjectMetadata(o)
			o.GetObjectKind().SetGroupVersionKind(into.GetObjectKind().GroupVersionKind().GroupVersion().WithKind(itemKind(into)))
		}
		if err := c.assign(item, shared(o, options.UnsafeDisableDeepCopy)); err != nil {
			return err
		}
	}
	into.SetResourceVersion(strconv.Itoa(revision))
	return nil
}

func (c *Client) selected(into runtime.Object, options *client.ListOptions) (found []client.Object, revision int, err error) {
	kind := itemKind(into)
	s, err := c.selector(kind, options)
	if err != nil {
		return nil, 0, err
	}
	all, revision, err := c.Hooks.Read(Query{Into: into, Kind: kind, Options: options})
	for _, o := range all {
		if s.matches(o) {
			found = append(found, o)
		}
	}
	return found, revision, err
}

func itemKind(list runtime.Object) string { return strings.TrimSuffix(KindOf(list), "List") }

func shared(o client.Object, unsafe *bool) client.Object {
	if ptr.Deref(unsafe, false) {
		return o
	}
	return clone(o)
}
