// SPDX-FileCopyrightText: The Windlass Authors
// SPDX-License-Identifier: Apache-2.0

package fakeapi

import (
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Store holds objects by kind. Neither objects nor slices are ever modified, so a copy of the map is a snapshot.
type Store map[string]Sorted

// Sorted holds the objects of one kind, ordered by name and namespace.
type Sorted []client.Object

// KindOf returns the kind of an object or list.
func KindOf(o runtime.Object) string {
	if kind := o.GetObjectKind().GroupVersionKind().Kind; kind != "" {
		return kind
	}
	return reflect.TypeOf(o).Elem().Name()
}

func (s Sorted) find(name client.ObjectKey) (int, bool) {
	return slices.BinarySearchFunc(s, name, func(o client.Object, name client.ObjectKey) int {
		if order := strings.Compare(o.GetName(), name.Name); order != 0 {
			return order
		}
		return strings.Compare(o.GetNamespace(), name.Namespace)
	})
}

// Get returns an object, or nil.
func (s Sorted) Get(name client.ObjectKey) client.Object {
	if i, found := s.find(name); found {
		return s[i]
	}
	return nil
}

// Set stores an object; nil removes it.
func (s Store) Set(kind string, name client.ObjectKey, o client.Object) {
	i, found := s[kind].find(name)
	all := slices.Clone(s[kind])
	if found {
		all = slices.Delete(all, i, i+1)
	}
	if o != nil {
		all = slices.Insert(all, i, o)
	}
	s[kind] = all
}
