// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package input

import (
	"context"
	"errors"
	"reflect"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// This file reads objects from memory through the interface of a Kubernetes client.

// MemoryReader is a client.Reader. It returns shallow copies, whose maps and slices must not be modified.
type MemoryReader []client.Object

// AppendObjects adds objects of one kind.
func AppendObjects[T client.Object](r MemoryReader, objects []T) MemoryReader {
	for _, o := range objects {
		r = append(r, o)
	}
	return r
}

// Get reads one object.
func (r MemoryReader) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	for _, o := range r {
		if reflect.TypeOf(o) == reflect.TypeOf(into) && client.ObjectKeyFromObject(o) == key {
			reflect.ValueOf(into).Elem().Set(reflect.ValueOf(o).Elem())
			return nil
		}
	}
	return apierrors.NewNotFound(schema.GroupResource{Resource: reflect.TypeOf(into).Elem().Name()}, key.Name)
}

// List reads the objects of a kind. It supports namespaces and label selectors.
func (r MemoryReader) List(_ context.Context, list client.ObjectList, opts ...client.ListOption) error {
	options := (&client.ListOptions{}).ApplyOptions(opts)
	if options.FieldSelector != nil {
		return errors.New("field selectors are not supported")
	}
	item, err := NewItem(list)
	if err != nil {
		return err
	}
	var found []runtime.Object
	for _, o := range r {
		if reflect.TypeOf(o) == reflect.TypeOf(item) && (options.Namespace == "" || options.Namespace == o.GetNamespace()) &&
			(options.LabelSelector == nil || options.LabelSelector.Matches(labels.Set(o.GetLabels()))) {
			found = append(found, o)
		}
	}
	return meta.SetList(list, found)
}

// NewItem returns an empty object of the kind that a list contains.
func NewItem(list client.ObjectList) (client.Object, error) {
	items, err := meta.GetItemsPtr(list)
	if err != nil {
		return nil, err
	}
	item, is := reflect.TypeAssert[client.Object](reflect.New(reflect.TypeOf(items).Elem().Elem()))
	if !is {
		return nil, errors.New("the items of the list are not objects")
	}
	return item, nil
}
