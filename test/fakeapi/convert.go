// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"reflect"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func clone(o client.Object) client.Object { return o.DeepCopyObject().(client.Object) }

func fieldOf(o client.Object, name string) reflect.Value {
	return reflect.ValueOf(o).Elem().FieldByName(name)
}

func empty(like client.Object) client.Object {
	return reflect.New(reflect.TypeOf(like).Elem()).Interface().(client.Object)
}

// assign gives an object the content of another one, which it may share. Either can be typed or unstructured.
func (c *Client) assign(into, from client.Object) error {
	if reflect.TypeOf(into) == reflect.TypeOf(from) {
		reflect.ValueOf(into).Elem().Set(reflect.ValueOf(from).Elem())
		return nil
	}
	if partial, is := into.(*metav1.PartialObjectMetadata); is {
		partial.ObjectMeta = meta.AsPartialObjectMetadata(from).ObjectMeta
		return nil
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(from)
	if err != nil {
		return err
	}
	u, is := into.(*unstructured.Unstructured)
	if !is {
		return decode(content, into)
	}
	kind, err := c.GroupVersionKindFor(from)
	u.Object = content
	u.SetGroupVersionKind(kind)
	return err
}

// convert returns an object in the representation of another one.
func (c *Client) convert(o, like client.Object) (client.Object, error) {
	if reflect.TypeOf(o) == reflect.TypeOf(like) {
		return o, nil
	}
	next := empty(like)
	return next, c.assign(next, o)
}

// decode fills a typed object. Like a real client, it leaves apiVersion and kind empty.
func decode(content map[string]any, into client.Object) error {
	reflect.ValueOf(into).Elem().SetZero()
	err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, into)
	into.GetObjectKind().SetGroupVersionKind(schema.GroupVersionKind{})
	return err
}
